//! Runs a single Kafka node, which is both the broker and the controller.

mod admin;
mod java;

use std::path::{Path, PathBuf};

use backlings_base::supervise::Launch;

pub(super) use java::find_java;

use super::recipe::Recipe;
use super::script::Script;
use crate::EnvironmentError;
use crate::external::tool::{Program, Version};
use crate::external::{free_ports, secret};
use admin::SUPERUSER;

/// Kafka's own scripts aren't used, because they enable JMX, which listens on every interface, and
/// write logs into the installation.
///
/// Log4j looks up the machine's name, which can take seconds without the `hosts` file.
const SCRIPT: &str = r#"
exec 2>&1
printf '%s\n' "$SETTINGS" > server.properties
printf '%s\n' "$LOGGING" > log4j2.properties
printf '127.0.0.1 localhost %s\n' "$(uname -n)" > hosts
"$JAVA" $FLAGS kafka.tools.StorageTool format --cluster-id "$CLUSTER_ID" --config server.properties
exec "$JAVA" $FLAGS kafka.Kafka server.properties
"#;

/// Any 16 bytes in Base64 will do, because the node never meets another one.
const CLUSTER_ID: &str = "YmFja2xpbmdzLWxhYi0wMQ";

const JVM_FLAGS: &[&str] = &[
    "-Xms64m",
    "-Xmx256m",
    "-XX:+ExitOnOutOfMemoryError",
    // A quick start matters more than throughput.
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    // A killed JVM would leave its statistics and unpacked compression libraries in `/tmp`.
    "-XX:-UsePerfData",
    "-Djava.io.tmpdir=.",
    "-Djava.awt.headless=true",
    "-Djava.net.preferIPv4Stack=true",
    "-Djdk.net.hosts.file=hosts",
    "-Dlog4j2.configurationFile=log4j2.properties",
    // Clients need no password, so they must not be able to read files through a setting.
    "-Dorg.apache.kafka.automatic.config.providers=none",
];

const SETTINGS: &str = "
process.roles=broker,controller
node.id=1
controller.listener.names=CONTROLLER
log.dirs=data
auto.create.topics.enable=false

# Clients need no password, so they may only do what an ACL allows. The controller requires one.
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
listener.name.controller.sasl.enabled.mechanisms=PLAIN
sasl.mechanism.controller.protocol=PLAIN

# The internal topics default to three replicas and 50 partitions.
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1

# Groups form at once, and can notice a dead member quickly, with either rebalance protocol.
group.initial.rebalance.delay.ms=0
group.min.session.timeout.ms=500
group.consumer.min.session.timeout.ms=500
group.consumer.session.timeout.ms=6000
group.consumer.min.heartbeat.interval.ms=200
group.consumer.heartbeat.interval.ms=500

# The controller must not fence its only broker on a busy machine.
broker.session.timeout.ms=600000
initial.broker.registration.timeout.ms=180000

# By default, each partition reserves 20 MB for indexes, and the log cleaner takes 128 MB of heap.
log.index.size.max.bytes=65536
log.cleaner.dedupe.buffer.size=2097152
log.segment.delete.delay.ms=1000
num.network.threads=2
num.io.threads=2
background.threads=2
";

/// Logs only errors and the startup message, so that the last lines say why a node has stopped.
const LOGGING: &str = "
rootLogger.level=ERROR
rootLogger.appenderRef.console.ref=console
logger.server.name=kafka.server.KafkaRaftServer
logger.server.level=INFO
appender.console.type=Console
appender.console.name=console
appender.console.layout.type=PatternLayout
appender.console.layout.pattern=%level %message %throwable{short.message}%n
";

pub(super) fn recipe(program: &Program) -> Result<Recipe, EnvironmentError> {
    let java = find_java(&program.path)?;
    let [port, controller_port] = free_ports()?;
    let password = secret();
    let settings = format!(
        "listeners=PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller_port}\n\
         controller.quorum.voters=1@127.0.0.1:{controller_port}\n\
         super.users=User:{SUPERUSER}\n\
         listener.name.controller.plain.sasl.jaas.config=\
         org.apache.kafka.common.security.plain.PlainLoginModule required \
         username=\"{SUPERUSER}\" password=\"{password}\" user_{SUPERUSER}=\"{password}\";{SETTINGS}"
    );

    let env = vec![
        ("JAVA", java.path.into()),
        ("FLAGS", JVM_FLAGS.join(" ").into()),
        ("CLASSPATH", libs_dir(&program.path).join("*").into()),
        ("CLUSTER_ID", CLUSTER_ID.into()),
        ("SETTINGS", settings.into()),
        ("LOGGING", LOGGING.into()),
        // In the C locale, Java can only open files whose paths are ASCII.
        ("LC_ALL", "C.UTF-8".into()),
    ];

    Ok(Recipe {
        scripts: vec![Script {
            name: "Kafka",
            text: SCRIPT,
            env,
            ready: "Kafka Server started",
            launch: Launch::default(),
        }],
        urls: vec![format!("kafka://127.0.0.1:{port}")],
        tools: Vec::new(),
        warm_up: Some(Box::new(move |_, cancel| {
            admin::authorize_clients(controller_port, &password, cancel)?;
            admin::wait_for_coordinator(port, cancel)
        })),
        reset: Some(Box::new(move |_, cancel| {
            admin::delete_all_topics(port, cancel)
        })),
    })
}

/// Returns the directory with the JAR files that belong to a `kafka-server-start` script.
pub(super) fn libs_dir(launcher: &Path) -> PathBuf {
    let resolved = launcher.canonicalize().unwrap_or_else(|_| launcher.into());
    let root = resolved.ancestors().nth(2).unwrap_or(&resolved);

    let homebrew_libs = root.join("libexec/libs");
    if homebrew_libs.is_dir() {
        homebrew_libs
    } else {
        root.join("libs")
    }
}

/// Reads the version from a name such as `kafka_2.13-4.3.1.jar`, where 2.13 is Scala's version.
pub(super) fn version(libs: &Path) -> Option<Version> {
    libs.read_dir().ok()?.flatten().find_map(|entry| {
        let name = entry.file_name();
        let versions = name.to_str()?.strip_prefix("kafka_")?;
        let (_scala, kafka) = versions.split_once('-')?;
        Version::find(kafka)
    })
}

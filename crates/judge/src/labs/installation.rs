//! Finds the installed servers.

use std::collections::BTreeMap;
use std::process::Command;
use std::sync::Mutex;

use backlings_base::supervise::{self, User};
use backlings_base::sync::lock;
use backlings_course::LabServer;

use super::{kafka, kubernetes, postgres, prometheus, rabbitmq, terraform};
use crate::EnvironmentError;
use crate::external::inventory;
use crate::external::tool::{Program, Tool, Version, tool};

/// If this variable is set, only the directories that it lists are searched for servers.
const SEARCH_PATH: &str = "BACKLINGS_SERVER_PATH";

const POSTGRES: Tool = Tool {
    fallback_dirs: &[
        "/usr/lib/postgresql/*/bin",
        "/usr/pgsql-*/bin",
        "/opt/homebrew/opt/postgresql*/bin",
        "/usr/local/opt/postgresql*/bin",
        "/home/linuxbrew/.linuxbrew/opt/postgresql*/bin",
        "/Applications/Postgres.app/Contents/Versions/latest/bin",
    ],
    upgrade: Some("Install a newer one with `micromamba install -c conda-forge postgresql`."),
    ..tool(
        &["postgres"],
        Version(14, 0, 0),
        "Install it with `micromamba install -c conda-forge postgresql` or \
         `brew install postgresql@17`.",
    )
};

const REDIS: Tool = Tool {
    fallback_dirs: &[
        "/opt/homebrew/bin",
        "/usr/local/bin",
        "/home/linuxbrew/.linuxbrew/bin",
    ],
    upgrade: Some("Install a newer one with `micromamba install -c conda-forge redis-server`."),
    ..tool(
        &["redis-server", "valkey-server"],
        Version(7, 0, 0),
        "Install it with `micromamba install -c conda-forge redis-server` or \
         `brew install redis`.",
    )
};

const RABBITMQ: Tool = Tool {
    fallback_dirs: &[
        "/usr/lib/rabbitmq/bin",
        "/opt/homebrew/sbin",
        "/usr/local/sbin",
        "/home/linuxbrew/.linuxbrew/sbin",
    ],
    upgrade: Some("Install a newer one with `micromamba install -c conda-forge rabbitmq-server`."),
    ..tool(
        &["rabbitmq-server"],
        Version(3, 10, 0),
        "Install it with `micromamba install -c conda-forge rabbitmq-server` or \
         `brew install rabbitmq`.",
    )
};

const KAFKA: Tool = Tool {
    fallback_dirs: &[
        "kafka*/bin",
        "/opt/kafka*/bin",
        "/usr/local/kafka*/bin",
        "/opt/homebrew/opt/kafka/bin",
        "/usr/local/opt/kafka/bin",
        "/home/linuxbrew/.linuxbrew/opt/kafka/bin",
    ],
    upgrade: Some(
        "Run `brew upgrade kafka`, or unpack a newer binary download from \
         https://kafka.apache.org/downloads in your home directory.",
    ),
    ..tool(
        &["kafka-server-start.sh", "kafka-server-start"],
        Version(4, 0, 0),
        "Install it with `brew install kafka`, or install Java 17 or later and unpack the binary \
         download from https://kafka.apache.org/downloads in your home directory.",
    )
};

/// Returns the first usable installation. For a lab with several tools, all of them must be usable.
pub fn find_server(server: LabServer) -> Result<Program, EnvironmentError> {
    let product = server.product();
    if cfg!(windows) {
        return Err(EnvironmentError::new(
            format!("backlings can't start {product} on Windows"),
            "Run backlings in WSL to do the labs.",
        ));
    }

    match server {
        LabServer::Postgres | LabServer::PostgresReplica => {
            cached(product, || search(product, &POSTGRES, probe_postgres))
        }
        LabServer::Redis => find_program(product, &REDIS),
        LabServer::Rabbitmq => cached(product, || search(product, &RABBITMQ, probe_rabbitmq)),
        LabServer::Kafka => cached(product, || {
            let program = search(product, &KAFKA, probe_kafka)?;
            kafka::find_java(&program.path)?;
            Ok(program)
        }),
        LabServer::Kubernetes => kubernetes::TOOLSET.find(),
        LabServer::Prometheus => prometheus::TOOLSET.find(),
        LabServer::Terraform => terraform::find(),
    }
}

/// Finds a program that needs nothing but its own executable.
pub fn find_program(product: &'static str, tool: &Tool) -> Result<Program, EnvironmentError> {
    cached(product, || {
        search(product, tool, |program| version(program, tool, None))
    })
}

/// Remembers a successful search. A failed one is repeated, so that a server can be installed while
/// watch mode is running.
pub(super) fn cached(
    product: &'static str,
    search: impl FnOnce() -> Result<Program, EnvironmentError>,
) -> Result<Program, EnvironmentError> {
    static CACHE: Mutex<BTreeMap<&str, Program>> = Mutex::new(BTreeMap::new());

    let mut cache = lock(&CACHE);
    if let Some(program) = cache.get(product) {
        return Ok(program.clone());
    }

    let program = search()?;
    cache.insert(product, program.clone());
    Ok(program)
}

/// `probe` returns an installation's version, or the reason that it can't be used.
pub(super) fn search(
    product: &str,
    tool: &Tool,
    probe: impl Fn(&Program) -> Result<Option<Version>, String>,
) -> Result<Program, EnvironmentError> {
    let candidates = match std::env::var_os(SEARCH_PATH) {
        Some(path) => {
            let dirs = std::env::split_paths(&path).filter(|dir| !dir.as_os_str().is_empty());
            tool.candidates_in(dirs).collect()
        }
        None => tool.candidates(),
    };

    tool.first_usable(product, candidates, probe)
}

/// Returns the command that opens an interactive session when it is followed by a URL. It names the
/// client that came with the server, by its full path if it isn't on the `PATH`.
pub fn client_command(server: LabServer) -> Option<String> {
    let usual = server.client()?;
    let Ok(program) = find_server(server) else {
        return Some(usual.into());
    };
    let command = if program.name == "valkey-server" {
        "valkey-cli -u"
    } else {
        usual
    };

    let name = command.split(' ').next()?;
    let dir = program.path.parent()?;
    let is_hidden = which::which(name).is_err() && dir.join(name).exists();
    Some(if is_hidden {
        format!("{}/{command}", dir.display())
    } else {
        command.into()
    })
}

fn probe_postgres(program: &Program) -> Result<Option<Version>, String> {
    let bin = postgres::bin_dir(&program.path);
    let needed = ["initdb", "pg_basebackup", "psql"];
    if let Some(name) = needed.iter().find(|name| !bin.join(name).exists()) {
        return Err(format!("{} has no {name}", bin.display()));
    }

    let user = User::instead_of_root();
    version(program, &POSTGRES, user).map_err(|what| match user {
        Some(_) => format!(
            "{what}. PostgreSQL refuses to run as root, so it has to be installed where the user \
             `nobody` can run it"
        ),
        None => what,
    })
}

fn probe_rabbitmq(program: &Program) -> Result<Option<Version>, String> {
    match rabbitmq::epmd(&program.path) {
        Some(_) => Ok(rabbitmq::version(&program.path)),
        None => Err("RabbitMQ needs Erlang's epmd, which was not found on the PATH".into()),
    }
}

fn probe_kafka(program: &Program) -> Result<Option<Version>, String> {
    let libs = kafka::libs_dir(&program.path);
    match kafka::version(&libs) {
        Some(version) => Ok(Some(version)),
        None => Err(format!("Kafka's JAR files are not in {}", libs.display())),
    }
}

pub(super) fn version(
    program: &Program,
    tool: &Tool,
    user: Option<User>,
) -> Result<Option<Version>, String> {
    inventory::version(&program.path, || ask_for_version(program, tool, user))
}

fn ask_for_version(
    program: &Program,
    tool: &Tool,
    user: Option<User>,
) -> Result<Option<Version>, String> {
    let mut command = Command::new(&program.path);
    command.args(tool.version_args).current_dir("/").env_clear();
    // Terraform would check for updates.
    command.env("CHECKPOINT_DISABLE", "1");
    command.envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
    if let Some(user) = user {
        user.apply(&mut command);
    }

    let path = program.path.display();
    let args = tool.version_args.join(" ");
    match supervise::probe(&mut command) {
        Ok(output) if output.status.success() => {
            Ok(Version::find(&String::from_utf8_lossy(&output.stdout)))
        }
        Ok(output) => Err(format!("`{path} {args}` failed ({})", output.status)),
        Err(error) => Err(format!("cannot run {path}: {error}")),
    }
}

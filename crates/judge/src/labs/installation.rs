//! Finds the installed servers.

use std::collections::BTreeMap;
use std::sync::Mutex;

use backlings_base::supervise::User;
use backlings_base::sync::lock;
use backlings_course::LabServer;

use super::{kafka, kubernetes, postgres, probe, prometheus, rabbitmq, terraform};
use crate::EnvironmentError;
use crate::external::install::{SEE_DOCTOR, directory};
use crate::external::tool::{Program, Tool, Version, tool};

const POSTGRES: Tool = Tool {
    fallback_dirs: &[
        "/usr/lib/postgresql/*/bin",
        "/opt/homebrew/opt/postgresql*/bin",
        "/usr/local/opt/postgresql*/bin",
        "/home/linuxbrew/.linuxbrew/opt/postgresql*/bin",
    ],
    ..tool(&["postgres"], Version(14, 0, 0))
};

const REDIS: Tool = Tool {
    fallback_dirs: &[
        "/opt/homebrew/bin",
        "/usr/local/bin",
        "/home/linuxbrew/.linuxbrew/bin",
    ],
    ..tool(&["redis-server", "valkey-server"], Version(7, 0, 0))
};

const RABBITMQ: Tool = Tool {
    fallback_dirs: &[
        "/usr/lib/rabbitmq/bin",
        "/opt/homebrew/sbin",
        "/usr/local/sbin",
        "/home/linuxbrew/.linuxbrew/sbin",
    ],
    ..tool(&["rabbitmq-server"], Version(3, 10, 0))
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
    ..tool(
        &["kafka-server-start.sh", "kafka-server-start"],
        Version(4, 0, 0),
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
        LabServer::Kubernetes => kubernetes::find(),
        LabServer::Prometheus => prometheus::TOOLSET.find(),
        LabServer::Terraform => terraform::find(),
    }
}

/// Like [`find_server`], but also runs the programs that a search skips to save time.
pub fn try_server(server: LabServer) -> Result<Program, EnvironmentError> {
    let program = find_server(server)?;
    let tried = match server {
        LabServer::Postgres | LabServer::PostgresReplica => try_postgres_utilities(&program),
        LabServer::Rabbitmq => rabbitmq::try_erlang(&program.path),
        LabServer::Terraform => terraform::try_provider_and_moto(),
        LabServer::Redis | LabServer::Kafka | LabServer::Kubernetes | LabServer::Prometheus => {
            Ok(())
        }
    };

    tried.map_err(|what| EnvironmentError::new(what, SEE_DOCTOR))?;
    Ok(program)
}

/// Finds a program that needs nothing but its own executable.
pub fn find_program(product: &'static str, tool: &Tool) -> Result<Program, EnvironmentError> {
    cached(product, || {
        search(product, tool, |program| probe::version(program, tool, None))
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
    let candidates = match directory::chosen_dirs() {
        Some(dirs) => tool.candidates_in(dirs.into_iter()).collect(),
        None => tool.candidates(),
    };

    tool.first_usable(product, candidates, probe)
}

fn probe_postgres(program: &Program) -> Result<Option<Version>, String> {
    let bin = postgres::bin_dir(&program.path);
    if let Some(name) = postgres::UTILITIES
        .iter()
        .find(|name| !bin.join(name).exists())
    {
        return Err(format!("{} has no {name}", bin.display()));
    }

    let user = User::instead_of_root();
    probe::version(program, &POSTGRES, user).map_err(|what| match user {
        Some(_) => format!(
            "{what}. PostgreSQL refuses to run as root, so it has to be installed where the user \
             `nobody` can run it"
        ),
        None => what,
    })
}

fn try_postgres_utilities(program: &Program) -> Result<(), String> {
    let bin = postgres::bin_dir(&program.path);
    for name in postgres::UTILITIES {
        probe::run(
            &bin.join(name),
            &["--version"],
            &[],
            User::instead_of_root(),
        )?;
    }
    Ok(())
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

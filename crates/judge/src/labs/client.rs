//! The command that opens an interactive session on a lab's server.

use backlings_course::LabServer;

use super::installation::find_server;

/// Returns the shell command that connects to `url`, if the server has a command-line client.
///
/// The password goes in an environment variable, because other users can read a command's arguments.
pub fn client_command(server: LabServer, url: &str) -> Option<String> {
    let (scheme, rest) = url.split_once("://")?;
    let (login, location) = rest.split_once('@')?;
    let (user, password) = login.split_once(':')?;

    match server {
        LabServer::Postgres | LabServer::PostgresReplica => {
            let psql = locate(server, "psql");
            Some(format!(
                "PGPASSWORD={password} {psql} {scheme}://{user}@{location}"
            ))
        }
        LabServer::Redis => {
            let is_valkey = find_server(server).is_ok_and(|it| it.name == "valkey-server");
            let name = if is_valkey { "valkey-cli" } else { "redis-cli" };
            let cli = locate(server, name);
            // The client would take a lone username for the password.
            Some(format!(
                "REDISCLI_AUTH={password} {cli} -u {scheme}://{location}"
            ))
        }
        LabServer::Rabbitmq
        | LabServer::Kafka
        | LabServer::Kubernetes
        | LabServer::Prometheus
        | LabServer::Terraform => None,
    }
}

/// Returns `name` if that client is on the `PATH`, and otherwise the one that came with the server.
fn locate(server: LabServer, name: &str) -> String {
    let Ok(program) = find_server(server) else {
        return name.into();
    };

    let path = program.path.with_file_name(name);
    if which::which(name).is_err() && path.exists() {
        path.display().to_string()
    } else {
        name.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_password_is_in_the_environment_and_not_in_the_arguments() {
        for (server, url, variable, argument) in [
            (
                LabServer::Postgres,
                "postgres://me:s3cret@127.0.0.1:1/shop",
                "PGPASSWORD=s3cret ",
                " postgres://me@127.0.0.1:1/shop",
            ),
            (
                LabServer::Redis,
                "redis://default:s3cret@127.0.0.1:1",
                "REDISCLI_AUTH=s3cret ",
                " -u redis://127.0.0.1:1",
            ),
        ] {
            let command = client_command(server, url).unwrap();

            assert!(command.starts_with(variable), "{command}");
            assert!(command.ends_with(argument), "{command}");
        }
    }
}

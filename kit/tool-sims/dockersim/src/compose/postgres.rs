//! A model of the official PostgreSQL image, up to version 17.

use sim_common::yaml::{self, among};

use super::health::Check;
use super::schema::is_true;
use super::{Service, Storage};
use crate::commands::postgres_clients::Server;
use crate::commands::probes::{CONTAINER_ADDRESS, LOCAL, Serving};
use crate::error::{Error, Result, refused, unsupported};
use crate::filesystem::File;
use crate::shell::Shell;
use crate::{base_images, path};

const DATA: &str = "/var/lib/postgresql/data";
const POSTGRES_UID: u32 = 999;

/// The phases of the container's first start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// No server is listening.
    Down,
    /// A temporary server is listening on the Unix socket only.
    SettingUp,
    /// The server accepts TCP connections.
    Ready,
}

/// A view of a service as a PostgreSQL container.
#[derive(Clone, Copy, Debug)]
pub struct Postgres<'s>(pub &'s Service);

/// Returns whether a command starts the server with settings that leave its address, data
/// directory and authentication unchanged.
fn only_tunes(command: &[String]) -> bool {
    let relevant =
        "port listen_addresses data_directory config_file hba_file unix_socket_directories";
    let is_program = |word: &&String| among(path::name(word), "docker-entrypoint.sh postgres");
    let mut words = command.iter().skip_while(is_program);
    while let Some(word) = words.next() {
        let setting = match word.split_at_checked(2) {
            Some(("-c", "")) => words.next().map(String::as_str),
            Some(("-c" | "--", setting)) => Some(setting),
            Some(("-N" | "-B" | "-d", "")) if words.next().is_some() => continue,
            _ => None,
        };
        match setting.and_then(|setting| setting.split_once('=')) {
            Some(("listen_addresses", "*" | "0.0.0.0") | ("port", "5432")) => {}
            Some((name, _)) if !among(&name.replace('-', "_"), relevant) => {}
            _ => return false,
        }
    }
    true
}

impl Postgres<'_> {
    fn var(&self, name: &str) -> Option<&str> {
        self.0
            .environment
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    }

    /// Returns a setting from the variable `name`, or from the file in `{name}_FILE`.
    fn setting(&self, name: &str) -> Result<Option<String>> {
        let given = self.var(name);
        let Some(file) = self.var(&format!("{name}_FILE")) else {
            return Ok(given.map(String::from));
        };
        if given.is_some() {
            return refused(format!(
                "error: both {name} and {name}_FILE are set (but are exclusive)"
            ));
        }
        match self.0.secrets.get(file) {
            Some(contents) => Ok(Some(contents.clone()?).filter(|text| !text.is_empty())),
            None if self.0.has_unread_file(file) => unsupported(
                format!("reading the mounted file {file}"),
                &format!("Set {name}, or use a secret that comes from `environment`."),
            ),
            None => refused(format!("{file}: No such file or directory")),
        }
    }

    fn check_supported(&self) -> Result {
        let command = self.0.command();
        if !only_tunes(&command) {
            return unsupported(
                format!("starting PostgreSQL with `{}`", command.join(" ")),
                "Remove `entrypoint`, and use `command` only for tuning, as in `postgres -c \
                 max_connections=200`.",
            );
        }
        if self.var("PGPORT").is_some_and(|port| port != "5432") {
            return unsupported("PostgreSQL on a non-default port", "Remove PGPORT.");
        }
        if !yaml::list(&self.0.settings["volumes_from"]).is_empty() {
            return unsupported("`volumes_from`", "List the volumes under `volumes`.");
        }
        Ok(())
    }

    /// Checks that the entrypoint can switch from root to `postgres` and create the Unix socket.
    fn check_permissions(&self) -> Result {
        let settings = &self.0.settings;
        let lists = |key: &str, capability: &str| {
            let names = yaml::texts(&settings[key]).join(" ").to_uppercase();
            among(capability, &names.replace("CAP_", "")) || among("ALL", &names)
        };
        let is_lost = |capability| lists("cap_drop", capability) && !lists("cap_add", capability);
        if settings["user"].is_null() && (is_lost("SETUID") || is_lost("SETGID")) {
            return refused(
                "failed switching to \"postgres\": operation not permitted. With `cap_drop`, set \
                 `user: postgres`.",
            );
        }
        let sockets = "/var/run/postgresql /run/postgresql /var/run /run";
        let has_socket_mount = self.0.mounts.keys().any(|target| among(target, sockets));
        if is_true(&settings["read_only"]) && !has_socket_mount {
            return refused(
                "could not create lock file in /var/run/postgresql: Read-only file system. With \
                 `read_only`, add that directory to `tmpfs`.",
            );
        }
        Ok(())
    }

    fn check(&self) -> Result<&Check> {
        self.0.health.as_ref().map_or_else(
            || refused(format!("{} has no healthcheck configured", self.0.name)),
            Ok,
        )
    }

    /// Starts the container for the first time. Returns the password that the server requires, if
    /// any.
    pub fn start(&self) -> Result<Option<String>> {
        self.check_supported()?;
        self.check_permissions()?;
        match (
            self.var("POSTGRES_HOST_AUTH_METHOD"),
            self.setting("POSTGRES_PASSWORD")?,
        ) {
            (Some("trust"), _) => Ok(None),
            (_, Some(password)) => Ok(Some(password)),
            _ => refused(
                "Database is uninitialized and superuser password is not specified (POSTGRES_PASSWORD)",
            ),
        }
    }

    /// Returns where the data is stored. The image declares an anonymous volume at the default
    /// path, and the most specific mount wins.
    pub fn storage(&self) -> Storage {
        let mut mounts = self.0.mounts.clone();
        mounts.entry(DATA.into()).or_insert(Storage::Temporary);
        let data = self.var("PGDATA").unwrap_or(DATA);
        mounts
            .into_iter()
            .rfind(|(target, _)| path::below(target, data).is_some())
            .map_or(Storage::Temporary, |(_, storage)| storage)
    }

    /// Runs the health check once.
    pub fn check_health(&self, phase: Phase) -> Result {
        self.check_supported()?;
        let command = self.check()?.command.join(" ");
        let mut words = command.split_whitespace();
        if let Some(file) = words.find(|word| self.0.has_unread_file(word)) {
            return unsupported(
                format!("a health check that uses the mounted file {file}"),
                "Write the command directly in `healthcheck.test`.",
            );
        }

        let mut shell = self.shell()?;
        shell.serving = match phase {
            Phase::Down => Serving::Nothing,
            Phase::SettingUp => Serving::Postgres(self.server(Vec::new())?),
            Phase::Ready => Serving::Postgres(self.server(self.hostnames())?),
        };
        match shell.start(&self.check()?.command) {
            Err(Error::Refused(_)) if shell.events.skipped_query => unsupported(
                "a health check that depends on the result of this query",
                "Use `SELECT 1`, or pg_isready.",
            ),
            result => result.map(drop),
        }
    }

    /// Returns the environment in which the health check runs.
    fn shell(&self) -> Result<Shell> {
        let is_alpine = self.0.image().1.contains("alpine");
        let image = if is_alpine {
            "postgres:alpine"
        } else {
            "postgres"
        };

        let mut shell = Shell::new(&base_images::image(image)?)?;
        shell.vars.insert("HOSTNAME".into(), self.0.name.clone());
        shell.vars.extend(self.0.environment.clone());
        for (path, contents) in &self.0.secrets {
            shell
                .files
                .put(path, File::text(contents.as_deref().unwrap_or_default()))?;
        }

        let user = yaml::text(&self.0.settings["user"]);
        if !matches!(user.split(':').next(), Some("" | "0" | "root")) {
            shell.user.uid = POSTGRES_UID;
        }
        Ok(shell)
    }

    fn hostnames(&self) -> Vec<String> {
        let names = self.0.networks.values().flatten().map(String::as_str);
        let addresses = LOCAL.into_iter().chain(["::1", CONTAINER_ADDRESS]);
        names.chain(addresses).map(String::from).collect()
    }

    fn server(&self, hosts: Vec<String>) -> Result<Server> {
        let user = self.setting("POSTGRES_USER")?.unwrap_or("postgres".into());
        let database = self.setting("POSTGRES_DB")?.unwrap_or(user.clone());

        // By default, initdb trusts the loopback address. The image adds a rule for all others.
        let initdb = self.var("POSTGRES_INITDB_ARGS").unwrap_or_default();
        let sets_method = ["--auth=", "--auth-host"]
            .iter()
            .any(|it| initdb.contains(it));

        Ok(Server {
            hosts,
            user,
            database,
            password: self.start().ok().flatten(),
            trusts_loopback: !sets_method || initdb.contains("trust"),
        })
    }

    /// Returns the time at which the container becomes healthy, given that its check starts passing
    /// at `ready` seconds.
    pub fn healthy_at(&self, ready: f64) -> Result<f64> {
        self.check()?.healthy_at(ready)
    }
}

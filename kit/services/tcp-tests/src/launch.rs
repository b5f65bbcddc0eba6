//! Describes a server's settings, and starts its process.

use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use subprocess::{Log, NotReady, Port, Probe, Process, TempDir, start_command};

use crate::Server;
use crate::replay::FIRST_PORT;

/// An environment variable.
#[derive(Clone)]
pub(crate) struct Setting {
    pub(crate) name: String,
    value: String,
    /// The value in the commands that reproduce a failure.
    pub(crate) shown: String,
}

/// A server that hasn't started yet. It already has its port, so that the nodes of a cluster can be told
/// about each other.
pub struct Launch {
    pub(crate) name: String,
    pub(crate) settings: Vec<Setting>,
    pub(crate) data_dir: TempDir,
    pub(crate) log: Log,
    port: Arc<Port>,
    second_port: Option<Port>,
}

impl Default for Launch {
    fn default() -> Self {
        Self::named("the server")
    }
}

impl Launch {
    /// Reserves a port and an empty `DATA_DIR`.
    pub fn new() -> Self {
        Self::default()
    }

    /// Like [`Launch::new`], with a name for the reports of a test that has several servers.
    pub fn named(name: &str) -> Self {
        Self {
            name: name.into(),
            settings: Vec::new(),
            data_dir: TempDir::create(),
            log: Log::default(),
            port: Port::reserve().into(),
            second_port: None,
        }
    }

    /// Returns the address that the server will listen on: 127.0.0.1, unless the `HOST` setting is another
    /// loopback address, which only Linux has by default.
    pub fn address(&self) -> SocketAddr {
        let host = self.settings.iter().find(|it| it.name == "HOST");
        let host = host.and_then(|it| it.value.parse().ok());
        let host = host.filter(Ipv4Addr::is_loopback);
        (host.unwrap_or(Ipv4Addr::LOCALHOST), self.port.number()).into()
    }

    /// Returns the server's `DATA_DIR`, so that a test can put files there first.
    pub fn data_dir(&self) -> &Path {
        self.data_dir.path()
    }

    /// Reserves another port for the server to listen on, and passes it in the variable `name`. The
    /// commands that reproduce a failure use 8081 for it, so the test must have only one server.
    pub fn second_port(mut self, name: &str) -> Self {
        let number = self.second_port.insert(Port::reserve()).number();
        self.env_shown_as(name, number, FIRST_PORT + 1)
    }

    pub(crate) fn second_address(&self) -> Option<SocketAddr> {
        Some((self.address().ip(), self.second_port.as_ref()?.number()).into())
    }

    /// Sets an environment variable.
    pub fn env(self, name: &str, value: impl ToString) -> Self {
        let value = value.to_string();
        self.env_shown_as(name, &value, &value)
    }

    /// Sets a variable whose value won't outlive the test, such as a temporary directory or a proxy's
    /// address. The commands that reproduce a failure use `shown` instead, or leave the variable out
    /// if `shown` is empty.
    pub fn env_shown_as(mut self, name: &str, value: impl ToString, shown: impl ToString) -> Self {
        self.set(name, &value.to_string(), &shown.to_string());
        self
    }

    /// Starts the server, and waits until it accepts connections.
    #[track_caller]
    pub fn start(self) -> Server {
        Server::launch(self)
    }

    pub(crate) fn set(&mut self, name: &str, value: &str, shown: &str) {
        self.settings.retain(|it| it.name != name);
        self.settings.push(Setting {
            name: name.into(),
            value: value.into(),
            shown: shown.into(),
        });
    }

    pub(crate) fn spawn(&self) -> Result<Arc<Process>, String> {
        let mut command = start_command();
        command.env("HOST", "127.0.0.1");
        command.env("DATA_DIR", self.data_dir.path());
        command.envs(self.settings.iter().map(|it| (&it.name, &it.value)));
        Process::spawn_on(command, self.port.clone(), &self.log).map(Arc::new)
    }

    pub(crate) fn wait_until_ready(&self, process: &Process) -> Result<(), NotReady<()>> {
        let probe = || match TcpStream::connect_timeout(&self.address(), Duration::from_secs(1)) {
            Ok(_) => Probe::<()>::Ready,
            Err(_) => Probe::NotYet,
        };
        process.wait_until_ready(probe)
    }
}

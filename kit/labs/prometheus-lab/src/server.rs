//! A running Prometheus or Alertmanager.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use serde_json::Value;
use subprocess::{Port, poll_for};
use test_events::Kind;
use tool_runner::{Process, Tool, variable};

use crate::http::{self, Response};
use crate::{nearby_port, tools};

/// Every wait is for a state that a working server is certain to reach, so this is generous.
const PATIENCE: Duration = Duration::from_secs(50);

/// The process, which is killed on drop.
pub(crate) struct Server {
    name: &'static str,
    pub(crate) address: SocketAddr,
    process: Process,
    _port: Port,
}

impl Server {
    /// Runs backlings' script for the server, in a directory that has `files`. In `serve`, it
    /// listens on the [`nearby_port`] with this offset.
    pub(crate) fn start(
        name: &'static str,
        port_offset: u16,
        config: &Value,
        files: &[(&str, &str)],
        flags: &[&str],
    ) -> Self {
        let program_variable = format!("BACKLINGS_{}", name.to_uppercase());
        let port = Port::reserve();
        let number = nearby_port(port_offset).unwrap_or(port.number());
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, number));
        let shell = Tool::new("sh", "/bin/sh")
            .env("PROGRAM", &variable(&program_variable))
            .env("CONFIG", &config.to_string())
            .env("ADDRESS", &address.to_string());
        for (file, text) in files {
            tools::write(&shell, file, text);
        }

        let script = variable(&format!("{program_variable}_SCRIPT"));
        let args = [&["-c", &script, name], flags].concat();
        let process = Process::start(name, shell, &args);
        process.wait_until_ready(|| {
            let response = http::send(address, "GET", "/-/ready", "").ok()?;
            response.is_ok().then_some(())
        });

        Self {
            name,
            address,
            process,
            _port: port,
        }
    }

    /// Replaces the configuration and `files`, for the next reload.
    pub(crate) fn replace(&self, config: &Value, files: &[(&str, &str)]) {
        tools::write(self.process.tool(), "config.json", &config.to_string());
        for (file, text) in files {
            tools::write(self.process.tool(), file, text);
        }
    }

    /// Reloads Alertmanager. An error has its reason for rejecting the configuration.
    pub(crate) fn reload_over_http(&self) -> Result<(), String> {
        let response = self.send("POST", "/-/reload", "");
        if response.is_ok() {
            Ok(())
        } else {
            Err(format!("{}: {}", self.name, response.body.trim()))
        }
    }

    /// Reloads Prometheus, whose `/-/reload` is off, because the same flag would let any user of the
    /// machine stop it with `/-/quit`.
    pub(crate) fn reload_with_signal(&self) -> Result<(), String> {
        let earlier_lines = self.log_lines().len();
        self.process.hang_up();

        self.wait_for("reload its configuration", || {
            for line in self.log_lines().iter().skip(earlier_lines) {
                if line.contains("Completed loading of configuration file") {
                    return Some(Ok(()));
                }
                if let Some((_, error)) = line.split_once(r#""Error reloading config" err="#) {
                    let error = serde_json::from_str(error).unwrap_or_else(|_| error.to_string());
                    return Some(Err(format!("{}: {error}", self.name)));
                }
            }
            None
        })
    }

    pub(crate) fn send(&self, method: &str, path: &str, body: &str) -> Response {
        http::send(self.address, method, path, body).unwrap_or_else(|error| {
            Process::require_none_dying();
            panic!("{} doesn't respond to {method} {path}: {error}", self.name)
        })
    }

    /// Queries the API.
    pub(crate) fn get(&self, path: &str) -> Value {
        let Response { status, body, .. } = self.send("GET", path, "");
        serde_json::from_str(&body)
            .unwrap_or_else(|_| panic!("{} responds to {path} with {status}: {body}", self.name))
    }

    /// Calls `check` until it returns a value. `goal` is what the server has to do.
    pub(crate) fn wait_for<T>(&self, goal: &str, mut check: impl FnMut() -> Option<T>) -> T {
        let result = poll_for(format_args!("{} to {goal}", self.name), PATIENCE, || {
            Process::require_all_running();
            check()
        });
        result.unwrap_or_else(|| {
            self.fail(&Kind::Timeout.of(format!(
                "timed out after {} s, waiting for {} to {goal}",
                PATIENCE.as_secs(),
                self.name
            )))
        })
    }

    /// Returns the warnings and errors in the log, from the message on.
    pub(crate) fn problems(&self) -> Vec<String> {
        let problems = self.log_lines().into_iter().filter_map(|line| {
            // Prometheus 3 and Alertmanager 0.28 changed the level to upper case.
            let lower_case = line.to_lowercase();
            if !lower_case.contains("level=warn") && !lower_case.contains("level=error") {
                return None;
            }
            Some(line.split_once(" msg=")?.1.trim_end().to_string())
        });
        problems.collect()
    }

    /// Returns the lines that the server has finished writing.
    fn log_lines(&self) -> Vec<String> {
        let log = self.process.log();
        let complete_lines = log.split_inclusive('\n').filter(|it| it.ends_with('\n'));
        complete_lines.map(String::from).collect()
    }

    fn fail(&self, message: &str) -> ! {
        let log = self.process.log();
        let last_line = log.lines().last().unwrap_or_default();
        panic!("{message}\n  transcript for {}:\n{last_line}", self.name)
    }
}

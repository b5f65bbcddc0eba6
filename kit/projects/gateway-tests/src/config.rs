//! The gateway's configuration file and environment.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use subprocess::{bypass_proxies, start_command};

/// An interval that doesn't end during a test.
pub const NEVER_MS: u64 = 600_000;

/// Returns a `health_check` setting whose probes wait until the test replies to them.
pub fn health_check(fall: u32, rise: u32) -> Value {
    json!({"path": "/health", "interval_ms": 5, "timeout_ms": NEVER_MS, "fall": fall, "rise": rise})
}

/// Returns a `retry` setting that only limits the number of attempts.
pub fn retry(attempts: u32) -> Value {
    json!({"attempts": attempts, "try_timeout_ms": NEVER_MS, "budget_percent": 100, "budget_max": 1000})
}

/// Adds the default routes and timeouts, and replaces each backend's name with its address.
pub(crate) fn complete(mut config: Value, address_of: impl Fn(&str) -> String) -> Value {
    let mut routes = Vec::new();
    for (name, service) in config["services"].as_object_mut().into_iter().flatten() {
        routes.push(json!({"prefix": format!("/{name}"), "service": name}));
        service["backends"] = backends(service).map(&address_of).collect();
        if service["timeout_ms"].is_null() {
            service["timeout_ms"] = NEVER_MS.into();
        }
    }
    if config["routes"].is_null() {
        config["routes"] = routes.into();
    }
    config
}

/// Returns whether `backend` belongs to a service that has health checks.
pub(crate) fn is_probed(config: &Value, backend: &str) -> bool {
    let mut services = config["services"].as_object().into_iter().flatten();
    services
        .any(|(_, it)| it["health_check"].is_object() && backends(it).any(|name| name == backend))
}

fn backends(service: &Value) -> impl Iterator<Item = &str> {
    service["backends"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
}

pub(crate) fn save(config: &Value, path: &Path) {
    if let Err(error) = fs::write(path, format!("{config:#}\n")) {
        panic!("the tests can't write {}: {error}", path.display());
    }
}

/// Returns the command that starts the gateway with the configuration in `path`, and without a proxy.
pub(crate) fn command(path: &Path) -> Command {
    let mut command = start_command();
    bypass_proxies(&mut command);
    command.env("GATEWAY_CONFIG", path);
    command
}

#[cfg(all(test, unix))]
mod tests {
    use std::env;

    use super::*;

    /// Runs itself again with proxy variables, and with `env` as the gateway.
    #[test]
    fn proxy_variables_do_not_reach_the_gateway() {
        if env::var_os("BACKLINGS_PROJECT_START").is_some() {
            command(Path::new("gateway.json")).status().unwrap();
            return;
        }
        let names = ["http_proxy", "HTTPS_PROXY", "All_Proxy", "no_proxy"];
        let output = Command::new(env::current_exe().unwrap())
            .arg("proxy_variables_do_not_reach_the_gateway")
            .env_clear()
            .env("BACKLINGS_PROJECT_DIR", ".")
            .env("BACKLINGS_PROJECT_START", "/usr/bin/env")
            .envs(names.map(|name| (name, "inherited")))
            .output()
            .unwrap();
        let variables = String::from_utf8(output.stdout).unwrap();
        assert!(variables.contains("NO_PROXY=127.0.0.1"), "{variables}");
        assert!(!variables.contains("inherited"), "{variables}");
    }
}

//! Reads the course's kubeconfig, and rules out every cluster but a local one without connecting to it.

use std::net::IpAddr;

use backlings_judge::EnvironmentError;
use serde_json::Value;

/// The path of the file, relative to the home directory. The learner's default kubeconfig is never read.
pub(super) const IN_HOME: &str = ".kube/course";
/// The context that kind creates for the course's cluster.
pub(super) const CONTEXT: &str = "kind-backlings";

/// Fails unless kubectl would only connect to loopback, and run no other program. `config` is the
/// output of `kubectl config view --minify`, so it has one cluster and one user.
pub(super) fn require_local(config: &Value, remedy: &str) -> Result<(), EnvironmentError> {
    let cluster = &config["clusters"][0]["cluster"];
    let user = &config["users"][0]["user"];
    let server = cluster["server"].as_str().unwrap_or("no server");

    let problem = if !is_loopback(server) {
        format!("points to {server}")
    } else if !cluster["proxy-url"].is_null() {
        "uses a proxy".into()
    } else if !user["exec"].is_null() || !user["auth-provider"].is_null() {
        "uses a credential plugin".into()
    } else {
        return Ok(());
    };

    Err(EnvironmentError::new(
        format!(
            "{CONTEXT} in ~/{IN_HOME} {problem}, but backlings only deploys to a kind cluster on \
             loopback"
        ),
        remedy,
    ))
}

/// Returns whether a URL consists of a loopback address and a port, as those that kind writes do.
fn is_loopback(url: &str) -> bool {
    let authority = url.strip_prefix("https://").unwrap_or_default();
    let Some((host, port)) = authority.trim_end_matches('/').rsplit_once(':') else {
        return false;
    };

    let address = host.trim_start_matches('[').trim_end_matches(']');
    let is_local = host == "localhost" || address.parse().is_ok_and(|it: IpAddr| it.is_loopback());
    is_local && port.parse::<u16>().is_ok()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn accepts(cluster: Value, user: Value) -> bool {
        let config = json!({"clusters": [{"cluster": cluster}], "users": [{"user": user}]});
        require_local(&config, "").is_ok()
    }

    #[test]
    fn only_a_server_on_loopback_is_accepted() {
        for (server, is_accepted) in [
            ("https://127.0.0.1:6443", true),
            ("https://[::1]:6443", true),
            ("https://localhost:6443/", true),
            ("https://192.0.2.1:6443", false),
            ("https://0.0.0.0:6443", false),
            ("https://127.0.0.1.example.com:6443", false),
            ("https://127.0.0.1:6443@example.com", false),
            ("https://localhost:1@example.com:6443", false),
            ("https://example.com/127.0.0.1:6443", false),
            ("", false),
        ] {
            let cluster = json!({"server": server});
            assert_eq!(accepts(cluster, json!({})), is_accepted, "{server}");
        }
    }

    #[test]
    fn a_proxy_or_a_credential_plugin_is_rejected() {
        let server = "https://127.0.0.1:6443";
        let proxied = json!({"server": server, "proxy-url": "socks5://192.0.2.1:1080"});
        assert!(!accepts(proxied, json!({})));

        for plugin in ["exec", "auth-provider"] {
            assert!(!accepts(json!({"server": server}), json!({plugin: {}})));
        }
    }
}

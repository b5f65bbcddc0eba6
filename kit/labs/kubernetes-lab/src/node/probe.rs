//! Works out a probe's result from the image's description, without sending anything.

use serde_json::Value;

use crate::objects::{items, text};
use crate::registry::{Health, Image};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Probe {
    Startup,
    Liveness,
    Readiness,
}

/// A probe that doesn't succeed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    pub probe: Probe,
    /// Whether the kubelet couldn't even send it. That never causes a restart.
    pub is_invalid: bool,
    why: String,
}

impl Failure {
    /// Returns the message of the `Unhealthy` event.
    pub fn message(&self) -> String {
        let outcome = if self.is_invalid { "errored" } else { "failed" };
        format!("{:?} probe {outcome}: {}", self.probe, self.why)
    }
}

/// A program that is listening.
pub(super) struct Target<'t> {
    pub container: &'t Value,
    pub image: &'t Image,
    pub health: Health,
    pub address: &'t str,
}

impl Probe {
    /// Returns the probe's failure. A probe that isn't defined succeeds.
    pub fn failure(self, target: &Target) -> Option<Failure> {
        let key = match self {
            Self::Startup => "startupProbe",
            Self::Liveness => "livenessProbe",
            Self::Readiness => "readinessProbe",
        };
        let handler = target.container.get(key)?;
        let failure = |is_invalid, why| Failure {
            probe: self,
            is_invalid,
            why,
        };

        if let Some(exec) = handler.get("exec") {
            return Some(failure(true, not_in_image(text(&exec["command"][0]))));
        }

        let action = ["httpGet", "tcpSocket", "grpc"]
            .iter()
            .find_map(|it| handler.get(it))?;
        let Some(port) = target.port_number(&action["port"]) else {
            let why = format!("strconv.Atoi: parsing {}: invalid syntax", action["port"]);
            return Some(failure(true, why));
        };

        let host = action["host"].as_str().unwrap_or(target.address);
        let address = format!("{host}:{port}");
        let refusal = (host != target.address || port != target.image.port)
            .then(|| format!("dial tcp {address}: connect: connection refused"));

        let why = if handler.get("httpGet").is_some() {
            target.get(action, &address, refusal)
        } else if handler.get("grpc").is_some() {
            Some(format!(
                "timeout: failed to connect service {address:?} within 1s"
            ))
        } else {
            refusal
        };
        why.map(|why| failure(false, why))
    }
}

impl Target<'_> {
    fn port_number(&self, port: &Value) -> Option<i64> {
        let mut ports = items(&self.container["ports"]).iter();
        let named = ports.find(|it| it["name"] == *port);
        named.map_or(port, |it| &it["containerPort"]).as_i64()
    }

    /// Returns the reason that an HTTP probe fails.
    fn get(&self, action: &Value, address: &str, refusal: Option<String>) -> Option<String> {
        let scheme = text(&action["scheme"]).to_lowercase();
        let path = text(&action["path"]).trim_start_matches('/');
        let request = format!("Get \"{scheme}://{address}/{path}\"");

        if let Some(refusal) = refusal {
            return Some(format!("{request}: {refusal}"));
        }
        if scheme == "https" {
            return Some(format!(
                "{request}: http: server gave HTTP response to HTTPS client"
            ));
        }

        let status = match path.split('?').next().unwrap_or_default() {
            "readyz" if self.health != Health::Ready => 503,
            "" | "healthz" | "readyz" => return None,
            _ => 404,
        };
        Some(format!("HTTP probe failed with statuscode: {status}"))
    }
}

/// Returns the container runtime's error for a program that the image doesn't have.
pub(super) fn not_in_image(program: &str) -> String {
    format!(
        "unable to start container process: exec: {program:?}: executable file not found in $PATH"
    )
}

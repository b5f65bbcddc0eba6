//! The settings of `real.check = "container"`, which runs a project's image.

use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

/// How to start a project's container, and which requests to send it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct ContainerCheck {
    /// The project's Kubernetes manifest, which is checked too.
    pub manifest: Option<String>,
    /// The value of `PORT`, unless the image sets it or exposes exactly one port.
    pub port: u16,
    /// The container's other environment variables.
    #[serde(default)]
    pub env: BTreeMap<String, String>,
    /// The names of those that come from a Secret. In a cluster, they fill one that the manifest only
    /// names in `envFrom`.
    #[serde(default)]
    pub secrets: Vec<String>,
    /// The variables that the image should set itself. `--real` supplies those that it doesn't, because
    /// a manifest could set them, but a stage with `runs_in = "container"` fails.
    #[serde(default)]
    pub defaults: BTreeMap<String, String>,
    /// The variable that names the service's data directory. If the image sets it, a volume is mounted there.
    pub volume: Option<String>,
    /// The empty directories to mount, which any user can write to.
    #[serde(default)]
    pub tmpfs: Vec<String>,
    /// The request that shows whether the service is up.
    pub health: HttpCheck,
    /// The requests to send after that, in order.
    #[serde(default)]
    pub requests: Vec<HttpCheck>,
    /// The requests that show that the data has outlived the container or the pod.
    #[serde(default)]
    pub after_restart: Vec<HttpCheck>,
    /// The request that is in flight when the container gets SIGTERM. Only its status is checked.
    pub in_flight: HttpCheck,
}

/// A request and its expected response. `{NAME}` in the path or a header is a saved value.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct HttpCheck {
    pub method: String,
    pub path: String,
    #[serde(default)]
    pub headers: BTreeMap<String, String>,
    /// The request's JSON body.
    #[serde(default)]
    pub body: String,
    pub status: u16,
    /// The strings that the response must contain, by JSON pointer.
    #[serde(default)]
    pub expect: BTreeMap<String, String>,
    /// The JSON pointers of the strings to save for later requests, by name.
    #[serde(default)]
    pub save: BTreeMap<String, String>,
}

impl ContainerCheck {
    pub(crate) fn validate(&self) -> Result<(), String> {
        let requests = self.requests.iter().chain(&self.after_restart);
        let mut requests = requests.chain([&self.health, &self.in_flight]);
        if requests.any(|request| !request.path.starts_with('/')) {
            return Err("every `path` in `real` must start with a slash".into());
        }
        if self.in_flight.body.is_empty() {
            return Err(
                "`real.in_flight` needs a `body`, so that it can be left unfinished".into(),
            );
        }
        Ok(())
    }
}

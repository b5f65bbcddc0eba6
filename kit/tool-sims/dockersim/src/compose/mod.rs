//! Simulates `docker compose up`: name resolution, ports, startup order and volumes.
//!
//! The project consists of the Compose file alone, on a host with no networks or volumes, so a
//! required `env_file` or an `external` volume is an error. `include`, `extends` from another file,
//! shared network namespaces and custom commands for the shop or PostgreSQL aren't supported.

mod health;
mod load;
mod mounts;
mod notes;
mod ports;
mod postgres;
mod read;
mod schema;
mod secrets;

use std::collections::BTreeMap;
use std::net::IpAddr;

use sim_common::yaml::{self, Node, Value};

pub use postgres::{Phase, Postgres};

use crate::commands::probes::LOCAL;
use crate::error::{Result, refused};
use crate::{base_images, path};

/// The services of a Compose file.
#[derive(Clone, Debug)]
pub struct Project {
    /// The services that `docker compose up` starts, in file order.
    pub services: Vec<Service>,
}

/// A service, which runs as one container.
#[derive(Clone, Debug)]
pub struct Service {
    /// The service's key under `services`.
    pub name: String,
    /// The environment variables that the file sets in the container.
    pub environment: BTreeMap<String, String>,
    /// The published ports.
    pub ports: Vec<Port>,
    /// The condition for each service that this one depends on, such as `service_started`.
    pub depends_on: BTreeMap<String, String>,
    /// The dependencies that have `required: false`.
    optional: Vec<String>,
    image: String,
    /// The name or address behind each hostname from `links` and `extra_hosts`.
    hosts: BTreeMap<String, String>,
    /// The service's hostnames on each of its networks.
    networks: BTreeMap<String, Vec<String>>,
    /// The mounts, keyed by container path.
    mounts: BTreeMap<String, Storage>,
    health: Option<health::Check>,
    /// The secrets, keyed by container path. An error is reported when the container starts.
    secrets: BTreeMap<String, Result<String>>,
    /// The service's definition in the file.
    settings: Value,
}

/// A host port that is forwarded to a container.
#[derive(Clone, Debug)]
pub struct Port {
    /// The host address, or 0.0.0.0 if the file does not specify one.
    pub address: IpAddr,
    /// The host port, or 0 for any free port.
    pub published: u16,
    /// The container port.
    pub target: u16,
    /// Whether the protocol is TCP.
    pub tcp: bool,
}

/// The kind of storage that backs a path in a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    /// A named volume.
    Named,
    /// A bind mount of a host directory.
    Folder,
    /// A read-only mount.
    ReadOnly,
    /// Storage that is no longer available to new containers after `docker compose down`.
    Temporary,
}

impl Service {
    /// Returns the short name and tag of the service's image.
    pub fn image(&self) -> (&str, &str) {
        base_images::name_and_tag(&self.image)
    }

    /// Returns whether this service depends on `other` and doesn't start without it.
    pub fn requires(&self, other: &str) -> bool {
        self.depends_on.contains_key(other) && !self.optional.iter().any(|name| name == other)
    }

    /// Returns whether a file comes from a bind mount or a config, which the simulator can't read.
    fn has_unread_file(&self, file: &str) -> bool {
        let mounts = self.mounts.iter();
        let folders =
            mounts.filter(|(_, storage)| matches!(storage, Storage::Folder | Storage::ReadOnly));
        let configs = yaml::list(&self.settings["configs"])
            .into_iter()
            .map(|config| {
                let target = yaml::or(&config["target"], yaml::short(config, "source"));
                path::join("/", &yaml::text(target))
            });

        let mut targets = folders.map(|(target, _)| target.clone()).chain(configs);
        targets.any(|target| path::below(&target, file).is_some())
    }

    /// Returns the words of `entrypoint` and `command`.
    fn command(&self) -> Vec<String> {
        let parts = ["entrypoint", "command"].map(|key| yaml::texts(&self.settings[key]));
        let line = parts.concat().join(" ").replace(['"', '\''], "");
        line.split_whitespace().map(String::from).collect()
    }
}

impl Project {
    /// Parses a Compose file, with `variables` set in the shell environment.
    pub fn read(text: &str, variables: &[(&str, &str)]) -> Result<Self> {
        let vars = variables
            .iter()
            .map(|&(name, value)| (name.into(), value.into()))
            .collect();
        let mut project = read::project(&Node::root(&load::file(text, &vars)?, text), &vars)?;
        project
            .services
            .sort_by_key(|service| position(text, &service.name));
        for service in &project.services {
            project.check_order(service, &[])?;
        }
        Ok(project)
    }

    /// Returns the service with this name.
    pub fn service(&self, name: &str) -> Result<&Service> {
        self.services
            .iter()
            .find(|service| service.name == name)
            .map_or_else(|| refused(format!("no such service: {name}")), Ok)
    }

    /// Resolves a hostname from inside the container `from`.
    pub fn resolve<'p>(&'p self, from: &'p Service, host: &str) -> Option<&'p Service> {
        let host = from.hosts.get(host).map_or(host, String::as_str);
        if LOCAL.contains(&host) {
            return Some(from);
        }
        self.services.iter().find(|service| {
            service.networks.iter().any(|(network, names)| {
                from.networks.contains_key(network)
                    && names.iter().any(|name| name.eq_ignore_ascii_case(host))
            })
        })
    }

    fn check_order(&self, service: &Service, waiting: &[&str]) -> Result {
        let name = service.name.as_str();
        let chain = [waiting, &[name]].concat();
        if waiting.contains(&name) {
            return refused(format!("dependency cycle detected: {}", chain.join(" -> ")));
        }
        service
            .depends_on
            .keys()
            .try_for_each(|other| match self.service(other) {
                Ok(other) => self.check_order(other, &chain),
                Err(_) => refused(format!(
                    "service {name:?} depends on undefined service {other:?}"
                )),
            })
    }
}

/// Returns the indentation and line of a service's key, because parsing sorts the keys.
fn position(text: &str, service: &str) -> Option<(usize, usize)> {
    let key = format!("{service}:");
    let lines = text.lines().skip_while(|line| !line.ends_with("services:"));
    let keys = lines
        .enumerate()
        .filter(|(_, line)| line.trim_start().starts_with(&key));
    keys.filter_map(|(number, line)| Some((line.find(&key)?, number)))
        .min()
}

#[cfg(test)]
mod tests;

//! Reads the services of a file that has passed schema validation.

use std::collections::BTreeMap;

use sim_common::yaml::{self, Node, Value};

use super::load::{as_mapping, declared};
use super::schema::{self, is_name, is_true};
use super::{Project, Service, health, mounts, notes, ports, secrets};
use crate::error::{Result, refused, unsupported};
use crate::path;
use crate::shell::expand::Vars;

/// The lowest memory limit that Docker accepts, in bytes.
const MIN_MEMORY: f64 = 6.0 * 1024.0 * 1024.0;

pub(super) fn project(top: &Node, vars: &Vars) -> Result<Project> {
    for section in ["services", "volumes", "secrets", "configs"].map(|key| top.at(key)) {
        if let Some((name, _)) = section.entries()?.iter().find(|(name, _)| !is_name(name)) {
            return Err(section
                .error(&format!("has the invalid name {name:?}"))
                .into());
        }
    }
    let mut enabled = top.at("services").entries()?;
    enabled.retain(|(_, node)| is_enabled(node, vars));
    check_container_names(&enabled)?;
    let services = enabled
        .iter()
        .map(|(name, node)| service(name, node, top, vars));
    let services = services.collect::<Result<_>>()?;
    for (_, node) in &enabled {
        check_env_files(node)?;
    }
    notes::project(top)?;
    Ok(Project { services })
}

/// Returns whether `docker compose up` starts a service, which depends on its profiles.
fn is_enabled(service: &Node, vars: &Vars) -> bool {
    let profiles = yaml::texts(service.at("profiles").value);
    let mut active = vars
        .get("COMPOSE_PROFILES")
        .into_iter()
        .flat_map(|all| all.split(','));
    profiles.is_empty() || active.any(|name| name == "*" || profiles.iter().any(|own| own == name))
}

fn check_container_names(services: &[(&str, Node)]) -> Result {
    let mut owners = BTreeMap::new();
    for (service, node) in services {
        if let Some(name) = node.get("container_name")
            && let Some(owner) = owners.insert(name.text()?, service)
        {
            return refused(format!(
                "{}: container name {} is already in use by service {owner}",
                name.path, name.value
            ))
            .inspect_err(|error| name.blame(error));
        }
    }
    Ok(())
}

fn check_env_files(service: &Node) -> Result {
    for file in yaml::list(service.at("env_file").value) {
        if file.get("required").is_none_or(is_true) {
            return refused(format!(
                "env file {} not found, because the project has only the Compose file. Use \
                 `environment`, or make the file optional: `env_file: [{{path: {0}, required: false}}]`.",
                yaml::short(file, "path")
            ));
        }
    }
    Ok(())
}

fn service(name: &str, node: &Node, top: &Node, vars: &Vars) -> Result<Service> {
    if ["image", "build", "provider"]
        .iter()
        .all(|key| node.get(key).is_none())
    {
        return refused(format!(
            "service {name:?} has neither an image nor a build context specified"
        ));
    }
    for config in node.at("configs").items()? {
        declared(
            top,
            "config",
            &yaml::text(yaml::short(config.value, "source")),
            &config,
        )?;
    }
    let mut service = Service {
        name: name.into(),
        image: node.text_or("image", "")?,
        environment: environment(node, vars),
        ports: ports::read(node)?,
        depends_on: BTreeMap::new(),
        optional: Vec::new(),
        networks: networks(name, node, top)?,
        hosts: BTreeMap::new(),
        mounts: mounts::read(node, top)?,
        health: health::read(&node.at("healthcheck"))?,
        secrets: secrets::read(node, top, vars)?,
        settings: node.value.clone(),
    };
    link(&mut service, node, top, vars)?;
    isolate(&mut service, node, top)?;
    scale(&mut service, node)?;
    check_command(&service)?;
    check_pull_policy(&service, node)?;
    check_memory_limit(node)?;
    notes::service(&service, node)?;
    Ok(service)
}

/// Returns the entries of a setting that is either a mapping or a list.
fn pairs(service: &Node, key: &str) -> Vec<(String, Value)> {
    match as_mapping(key, service.at(key).value) {
        Some(Value::Object(map)) => map.into_iter().collect(),
        _ => Vec::new(),
    }
}

fn environment(service: &Node, vars: &Vars) -> Vars {
    let variable = |(name, value)| match value {
        Value::Null => vars.get(&name).map(|value| (name, value.clone())),
        value => Some((name, yaml::text(&value))),
    };
    pairs(service, "environment")
        .into_iter()
        .filter_map(variable)
        .collect()
}

fn networks(name: &str, service: &Node, top: &Node) -> Result<BTreeMap<String, Vec<String>>> {
    let mut joined = pairs(service, "networks");
    match (joined.is_empty(), service.get("network_mode")) {
        (true, None) => joined.push(("default".into(), Value::Null)),
        (false, Some(_)) => {
            return refused(format!(
                "service {name} declares mutually exclusive `network_mode` and `networks`"
            ));
        }
        _ => {}
    }
    let mut networks = BTreeMap::new();
    for (network, settings) in joined {
        declared(top, "network", &network, service)?;
        let names = [
            vec![name.into()],
            yaml::texts(service.at("container_name").value),
            yaml::texts(service.at("hostname").value),
            yaml::texts(&settings["aliases"]),
            yaml::texts(&settings["ipv4_address"]),
        ];
        networks.insert(network, names.concat());
    }
    Ok(networks)
}

/// Reads `depends_on`, and the hostnames that `links` and `extra_hosts` define.
fn link(service: &mut Service, node: &Node, top: &Node, vars: &Vars) -> Result {
    for link in yaml::texts(node.at("links").value) {
        let (other, alias) = link.split_once(':').unwrap_or((&link, &link));
        service.hosts.insert(alias.into(), other.into());
        service
            .depends_on
            .insert(other.into(), "service_started".into());
    }
    for (entry, address) in pairs(node, "extra_hosts") {
        let address = yaml::texts(&address).pop().unwrap_or_default();
        let (host, address) = entry.split_once(':').unwrap_or((&entry, &address));
        service.hosts.insert(host.into(), address.into());
    }
    for (other, how) in pairs(node, "depends_on") {
        let is_required = how.get("required").is_none_or(is_true);
        let target = top.at("services").get(&other);
        if is_required || target.is_none_or(|target| is_enabled(&target, vars)) {
            service
                .optional
                .extend((!is_required).then(|| other.clone()));
            service
                .depends_on
                .insert(other, yaml::text(&how["condition"]));
        }
    }
    Ok(())
}

/// Removes the ports that the host can't reach because of the service's networks.
fn isolate(service: &mut Service, node: &Node, top: &Node) -> Result {
    let is_internal = |network: &String| is_true(&top.value["networks"][network]["internal"]);
    match node.text_or("network_mode", "")?.as_str() {
        "" if service.networks.keys().all(is_internal) => service.ports.clear(),
        "" | "bridge" | "default" => {}
        "none" => service.ports.clear(),
        mode => {
            return unsupported(
                format!("`network_mode: {mode}`"),
                "Remove it, publish ports with `ports`, and connect to other services by name.",
            );
        }
    }
    Ok(())
}

fn scale(service: &mut Service, node: &Node) -> Result {
    let replicas = yaml::or(&node.value["scale"], &node.value["deploy"]["replicas"]);
    let has_fixed_port = service.ports.len() == 1 && service.ports[0].published != 0;
    match yaml::text(replicas).parse().unwrap_or(1) {
        0 => {
            service.ports.clear();
            service.networks.clear();
        }
        2.. if has_fixed_port || node.get("container_name").is_some() => {
            return refused(format!(
                "the replicas of {} can't share a host port or a `container_name`",
                service.name
            ));
        }
        _ => {}
    }
    Ok(())
}

/// Checks that `entrypoint` and `command` don't change how the shop starts.
fn check_command(service: &Service) -> Result {
    let words = service.command();
    let has_extras = words.len() > 1 || words.iter().any(|word| path::name(word) != "shop");
    if service.image().0 == "shop" && has_extras {
        return unsupported(
            format!("running `{}` in the shop image", words.join(" ")),
            "Remove `command` and `entrypoint`, because the image already starts the shop.",
        );
    }
    Ok(())
}

/// The shop's image is only on the host, so pulling it fails unless Compose can build it instead.
fn check_pull_policy(service: &Service, node: &Node) -> Result {
    let always_pulls = node.text_or("pull_policy", "")? == "always";
    if service.image().0 == "shop" && always_pulls && node.get("build").is_none() {
        return refused(format!(
            "pull access denied for {}, which was built locally and isn't in any registry. Remove \
             `pull_policy: always`.",
            service.image
        ));
    }
    Ok(())
}

fn check_memory_limit(service: &Node) -> Result {
    let limits = service.at("deploy").at("resources").at("limits");
    for limit in [service.at("mem_limit"), limits.at("memory")] {
        let bytes = schema::bytes(&yaml::text(limit.value));
        if bytes.is_some_and(|bytes| bytes > 0.0 && bytes < MIN_MEMORY) {
            return refused(format!(
                "`{}`: the minimum memory limit is 6MB. A number without a unit is in bytes, so \
                 write a size such as 512m.",
                limit.path
            ))
            .inspect_err(|error| limit.blame(error));
        }
    }
    Ok(())
}

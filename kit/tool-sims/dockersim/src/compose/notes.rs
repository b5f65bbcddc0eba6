//! Notes about the settings that are valid, but that the simulation doesn't use.

use sim_common::note;
use sim_common::yaml::{Node, among};

use super::Service;
use crate::error::Result;

/// The keys that are simulated for every service.
const SERVICE: &str = "container_name depends_on deploy environment expose extends extra_hosts \
    hostname image links network_mode networks ports profiles scale secrets tmpfs volumes";

/// The keys that are only simulated for PostgreSQL.
const POSTGRES: &str = "cap_add cap_drop healthcheck read_only";

pub(super) fn project(top: &Node) -> Result {
    others(
        top,
        "name services volumes networks secrets configs include",
    )?;
    for (_, volume) in top.at("volumes").entries()? {
        others(&volume, "name external")?;
    }
    for (_, network) in top.at("networks").entries()? {
        others(&network, "name external internal")?;
    }
    Ok(())
}

pub(super) fn service(service: &Service, node: &Node) -> Result {
    match service.image().0 {
        "shop" => others(node, SERVICE)?,
        "postgres" => others(node, &format!("{SERVICE} {POSTGRES}"))?,
        _ => note::ignored(format!(
            "whether the service `{}` starts, and what it does",
            service.name
        )),
    }
    others(&node.at("deploy"), "replicas")
}

/// Notes each key of a mapping that is neither `simulated` nor an extension.
fn others(node: &Node, simulated: &str) -> Result {
    for (key, setting) in node.entries()? {
        if !among(key, simulated) && !key.starts_with("x-") {
            note::ignored(format!("`{}`", setting.path));
        }
    }
    Ok(())
}

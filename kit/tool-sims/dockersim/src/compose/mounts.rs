//! A service's volumes, bind mounts and tmpfs mounts.

use std::collections::BTreeMap;

use sim_common::yaml::{self, Node};

use super::Storage;
use super::load::declared;
use super::schema::is_true;
use crate::error::{Result, refused};
use crate::path;

/// Returns the mounts, keyed by container path.
pub(super) fn read(service: &Node, top: &Node) -> Result<BTreeMap<String, Storage>> {
    let mut mounts = BTreeMap::new();
    for node in service.at("volumes").items()? {
        let (target, storage) = mount(&node, top)?;
        mounts.insert(absolute(&target)?, storage);
    }
    for entry in yaml::texts(service.at("tmpfs").value) {
        let target = absolute(entry.split(':').next().unwrap_or_default())?;
        if mounts.insert(target.clone(), Storage::Temporary).is_some() {
            return Err(service.error(&format!("mounts {target} twice")).into());
        }
    }
    Ok(mounts)
}

fn absolute(target: &str) -> Result<String> {
    if !target.starts_with('/') {
        return refused(format!(
            "invalid mount path: '{target}' mount path must be absolute"
        ));
    }
    Ok(path::join("/", target))
}

fn mount(node: &Node, top: &Node) -> Result<(String, Storage)> {
    let (kind, source, target, read_only) = if let Some(text) = node.value.as_str() {
        let (source, rest) = text.split_once(':').unwrap_or(("", text));
        if source.len() == 1 && source.starts_with(char::is_alphabetic) {
            return refused(format!(
                "{}: Compose interprets `{source}:` as a Windows drive letter, not as a volume name",
                node.path
            ))
            .inspect_err(|error| node.blame(error));
        }
        let (target, options) = rest.split_once(':').unwrap_or((rest, ""));
        let is_bind = source.starts_with(['.', '/', '~']);
        (
            if is_bind { "bind" } else { "volume" }.into(),
            source.into(),
            target.into(),
            options.split(',').any(|option| option == "ro"),
        )
    } else {
        (
            node.text_or("type", "")?,
            node.text_or("source", "")?,
            node.text_or("target", "")?,
            is_true(node.at("read_only").value),
        )
    };
    let storage = match kind.as_str() {
        "bind" => Storage::Folder,
        "volume" if !source.is_empty() => {
            let volume = declared(top, "volume", &source, node)?;
            if volume.value["driver_opts"]["type"] == "tmpfs" {
                Storage::Temporary
            } else {
                Storage::Named
            }
        }
        _ => Storage::Temporary,
    };
    Ok((
        target,
        if read_only {
            Storage::ReadOnly
        } else {
            storage
        },
    ))
}

//! Validates a pod's volumes.

use super::{Checked, extras, names};
use crate::field::Field;

pub(super) fn check(volume: &Field) -> Checked {
    names::dns_label(&volume.at("name"))?;
    volume.forbidden_if(
        volume.entries().len() > 2,
        "may not specify more than 1 volume type",
    )?;

    for (kind, key) in [
        ("configMap", "name"),
        ("secret", "secretName"),
        ("persistentVolumeClaim", "claimName"),
        ("hostPath", "path"),
        ("ephemeral", "volumeClaimTemplate"),
    ] {
        if let Some(source) = volume.get(kind) {
            source.at(key).required()?;
            files(&source)?;
        }
    }

    volume.at("emptyDir.sizeLimit").quantity()?;
    volume.at("hostPath.type").absent_or_one_of(&[
        "BlockDevice",
        "CharDevice",
        "Directory",
        "DirectoryOrCreate",
        "File",
        "FileOrCreate",
        "Socket",
    ])?;
    match volume.get("ephemeral.volumeClaimTemplate") {
        Some(template) => extras::claim(&template.at("spec")),
        None => Ok(()),
    }
}

/// Checks how the keys of a ConfigMap or a Secret become files.
fn files(source: &Field) -> Checked {
    mode(&source.at("defaultMode"))?;
    for item in source.at("items").items() {
        item.at("key").required()?;
        item.at("path").required()?;
        names::relative_path(&item.at("path"))?;
        mode(&item.at("mode"))?;
    }
    Ok(())
}

fn mode(mode: &Field) -> Checked {
    mode.must(
        (0..=0o777).contains(&mode.int()),
        "must be a number between 0 and 0777 (octal), both inclusive",
    )
}

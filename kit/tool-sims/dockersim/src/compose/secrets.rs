//! Secrets, which Compose mounts as files in a service's container.

use std::collections::BTreeMap;

use sim_common::yaml::{self, Node};

use super::load::declared;
use crate::error::{Result, refused};
use crate::path;
use crate::shell::expand::Vars;

/// Returns the contents of a service's secrets, keyed by container path.
pub(super) fn read(
    service: &Node,
    top: &Node,
    vars: &Vars,
) -> Result<BTreeMap<String, Result<String>>> {
    let mut files = BTreeMap::new();
    for node in service.at("secrets").items()? {
        let source = yaml::text(yaml::short(node.value, "source"));
        let target = node.text_or("target", &source)?;
        let secret = declared(top, "secret", &source, &node)?;
        let contents = match (secret.get("environment"), secret.get("file")) {
            (Some(variable), None) => from_variable(&source, &variable.text()?, vars),
            (None, Some(file)) => refused(format!(
                "the file {} of secret {source:?} does not exist, because the project has only the \
                 Compose file. Use `environment: VARIABLE` instead of `file`.",
                file.value
            )),
            _ => return Err(secret.error("needs either `file` or `environment`").into()),
        };
        files.insert(path::join("/run/secrets", &target), contents);
    }
    Ok(files)
}

fn from_variable(secret: &str, variable: &str, vars: &Vars) -> Result<String> {
    match vars.get(variable) {
        Some(value) => Ok(value.clone()),
        None => refused(format!(
            "environment variable {variable:?} required by secret {secret:?} is not set"
        )),
    }
}

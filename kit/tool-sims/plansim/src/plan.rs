//! The result of a plan, with methods for querying it.

use crate::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::{fmt, ops};

/// The state that would exist after apply. Index it by address to get a value: `output.url`,
/// `module.db.var.size`, `provider.aws`, `backend.s3`.
#[derive(Clone, Debug)]
pub struct Plan {
    /// All resource instances in all modules, sorted by address.
    pub resources: Vec<Resource>,
    pub(crate) values: Value,
}

/// A resource instance. Indexing returns an argument, and `Display` prints the address.
#[derive(Clone, Debug, PartialEq)]
pub struct Resource {
    /// The address, such as `module.vpc.aws_subnet.public["a"]`.
    pub address: String,
    /// The resource type, such as `aws_subnet`.
    pub kind: String,
    /// The arguments that the configuration sets, without the provider's defaults.
    pub arguments: Value,
    /// The values visible to references: the arguments plus the computed attributes.
    pub attributes: Value,
    pub(crate) ignored: Vec<String>,
    pub(crate) needs: BTreeSet<String>,
    /// The arguments that contain a value that the simulator made up, each with its source.
    pub(crate) guessed: BTreeMap<String, String>,
}

impl Plan {
    /// Returns all resources of a type.
    pub fn all(&self, kind: &str) -> Vec<&Resource> {
        self.resources
            .iter()
            .filter(|resource| resource.kind == kind)
            .collect()
    }

    /// Returns the only resource of a type. Panics unless there is exactly one.
    #[track_caller]
    pub fn one(&self, kind: &str) -> &Resource {
        let all = self.all(kind);
        assert!(
            all.len() == 1,
            "expected one {kind} in the plan, got {}",
            all.len()
        );
        all[0]
    }

    /// Returns the resources of a type whose attribute equals `value`. A null value never matches.
    pub fn having(&self, kind: &str, attribute: &str, value: &Value) -> Vec<&Resource> {
        let mut all = self.all(kind);
        all.retain(|resource| !value.is_null() && resource.attributes[attribute] == *value);
        all
    }

    /// Returns the resource with this type and ID.
    pub fn by_id(&self, kind: &str, id: &Value) -> Option<&Resource> {
        self.having(kind, "id", id).pop()
    }

    /// Describes each resource that applying `next` would delete or change, ignoring tags.
    pub fn disturbed_by(&self, next: &Plan) -> Vec<String> {
        let change = |old: &Resource| {
            let Some(new) = next.resources.iter().find(|new| new.address == old.address) else {
                return Some(format!("{old} is deleted"));
            };
            let mut names = old.attributes.to_map().ok()?.keys().map(String::as_str);
            let name = names.find(|name| *name != "tags" && old[name] != new[name])?;
            Some(format!(
                "{old} changes `{name}` from {} to {}",
                old[name], new[name]
            ))
        };
        self.resources.iter().filter_map(change).collect()
    }
}

impl Resource {
    /// Returns the resource's placeholder ID.
    pub fn id(&self) -> &Value {
        &self.attributes["id"]
    }

    /// Returns whether `ignore_changes` lists this argument or part of it.
    pub fn ignores(&self, argument: &str) -> bool {
        self.ignored.iter().any(|name| name == argument)
    }

    /// Returns whether this resource depends on `other` through references or its own `depends_on`.
    pub fn waits_for(&self, other: &Resource) -> bool {
        let block = other
            .address
            .strip_suffix(']')
            .and_then(|rest| rest.rsplit_once('['));
        self.needs
            .contains(block.map_or(other.address.as_str(), |(block, _)| block))
    }

    /// Asserts that the argument has this value.
    #[track_caller]
    pub fn expect(&self, argument: &str, expected: impl Into<serde_json::Value>) {
        let (expected, got) = (expected.into(), self[argument].json());
        assert!(
            got == expected,
            "{self}: expected {argument} = {expected}, got {got}"
        );
    }
}

impl ops::Index<&str> for Plan {
    type Output = Value;
    fn index(&self, address: &str) -> &Value {
        &self.values[address]
    }
}

impl ops::Index<&str> for Resource {
    type Output = Value;
    fn index(&self, argument: &str) -> &Value {
        self.report_guess(argument);
        &self.arguments[argument]
    }
}

impl fmt::Display for Resource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.address)
    }
}

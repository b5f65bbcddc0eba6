//! An alert's identity.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Value, json};
use sim_common::yaml;

const NAME: &str = "alertname";

/// An alert's labels, which include its name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Alert(pub(crate) BTreeMap<String, String>);

impl Alert {
    /// Parses a name and labels, such as `InstanceDown job=shop severity=ticket`.
    pub fn new(text: &str) -> Self {
        let labels = text.split_whitespace().map(|word| {
            let (name, value) = word.split_once('=').unwrap_or((NAME, word));
            (name.into(), value.into())
        });
        Self(labels.collect())
    }

    /// Returns the `alertname` label.
    pub fn name(&self) -> &str {
        self.label(NAME)
    }

    /// Returns a label's value. As in Prometheus, a missing label is empty.
    pub fn label(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// Returns whether this alert has all of the labels of `other`.
    pub fn includes(&self, other: &Self) -> bool {
        other
            .0
            .iter()
            .all(|(name, value)| self.label(name) == value)
    }

    /// Reads an alert from the API of either server.
    pub(crate) fn from_json(alert: &Value) -> Self {
        let labels = yaml::entries(&alert["labels"]);
        Self(BTreeMap::from_iter(
            labels.map(|(name, value)| (name.clone(), yaml::text(value))),
        ))
    }

    pub(crate) fn to_json(&self) -> Value {
        json!({"labels": self.0})
    }
}

impl fmt::Display for Alert {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let others = self.0.iter().filter(|(name, _)| *name != NAME);
        let labels = Vec::from_iter(others.map(|(name, value)| format!("{name}={value:?}")));
        write!(f, "{}{{{}}}", self.name(), labels.join(", "))
    }
}

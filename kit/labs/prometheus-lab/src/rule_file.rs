//! `rules.yml`.

use std::sync::OnceLock;

use serde_json::Value;
use sim_common::yaml::{self, Dialect};

use crate::document::{items_mut, or_fail};
use crate::time::{self, Seconds, Speed};
use crate::tools;

pub(crate) const FILE: &str = "rules.yml";

/// Rules that promtool accepts. They can't reach anything but Prometheus's own data.
#[derive(Clone, Default)]
pub struct RuleFile {
    pub(crate) text: String,
    document: Value,
}

impl RuleFile {
    /// Reads the learner's file, and fails the test if it's invalid.
    pub fn read() -> Self {
        static RULES: OnceLock<Result<RuleFile, String>> = OnceLock::new();
        let rules = RULES.get_or_init(|| Self::parse(learner_files::read(FILE)));
        or_fail(rules.clone())
    }

    /// Checks a file. An error is a message for the learner.
    pub fn parse(text: &str) -> Result<Self, String> {
        let document =
            yaml::parse(text, Dialect::Merging).map_err(|error| format!("{FILE}: {error}"))?;

        let promtool = tools::promtool();
        tools::write(&promtool, FILE, text);
        tools::check(&promtool, &["check", "rules", FILE])?;
        Ok(Self {
            text: text.into(),
            document,
        })
    }

    /// Returns the names of the alerting rules.
    pub fn alert_names(&self) -> Vec<String> {
        let names = self.rules().flat_map(|rule| yaml::texts(&rule["alert"]));
        names.collect()
    }

    /// Returns the recording and alerting rules of all groups.
    pub fn rules(&self) -> impl Iterator<Item = &Value> {
        self.groups().flat_map(|group| yaml::list(&group["rules"]))
    }

    /// Returns whether the file has this word anywhere, such as a metric's name.
    pub fn mentions(&self, word: &str) -> bool {
        self.text.contains(word)
    }

    /// Cuts every range to a few seconds, so that a test can wait for an alert to resolve.
    pub fn with_short_ranges(mut self) -> Self {
        for group in items_mut(&mut self.document, "/groups") {
            for rule in items_mut(group, "/rules") {
                rule["expr"] = time::shorten_ranges(&yaml::text(&rule["expr"])).into();
            }
        }
        self.text = self.document.to_string();
        self
    }

    /// Returns the longest evaluation interval that a group sets for itself.
    pub fn longest_interval(&self) -> Option<Seconds> {
        self.groups().filter_map(own_interval).max()
    }

    /// Returns how often each group is evaluated, given the global `evaluation_interval`.
    pub fn intervals(&self, global: Seconds) -> Vec<Seconds> {
        let intervals = self.groups().map(own_interval);
        intervals.map(|own| own.unwrap_or(global)).collect()
    }

    pub(crate) fn groups(&self) -> impl Iterator<Item = &Value> {
        yaml::list(&self.document["groups"]).into_iter()
    }

    /// Returns the file that Prometheus really loads.
    pub(crate) fn copy(&self, speed: Speed) -> String {
        type ChangeDuration = fn(Seconds) -> String;
        type ChangeQuery = fn(&str) -> String;

        let (duration, query): (ChangeDuration, ChangeQuery) = match speed {
            Speed::Real => return self.text.clone(),
            Speed::Fast => (time::shortened, time::shorten_query),
            Speed::Scaled => (time::scaled, time::scale_query),
        };

        let mut copy = self.document.clone();
        for group in items_mut(&mut copy, "/groups") {
            time::replace_settings(group, &["interval", "query_offset"], duration);
            for rule in items_mut(group, "/rules") {
                time::replace_settings(rule, &["for", "keep_firing_for"], duration);
                rule["expr"] = query(&yaml::text(&rule["expr"])).into();
            }
        }
        copy.to_string()
    }
}

/// Prometheus treats an interval of zero as a missing one.
fn own_interval(group: &Value) -> Option<Seconds> {
    time::setting(&group["interval"]).filter(|seconds| *seconds > 0)
}

//! `prometheus.yml`.

use std::path::{Component, Path};
use std::sync::OnceLock;

use serde_json::{Value, json};
use sim_common::yaml;

use crate::document::{self, AllowedKeys, items_mut, or_fail};
use crate::time::{self, MINUTE, Seconds, Speed};
use crate::{Network, network, rule_file, tools};

pub(crate) const FILE: &str = "prometheus.yml";

const RELABELING: &str = "source_labels separator target_label regex replacement modulus action";
const ALLOWED_KEYS: &AllowedKeys = &[
    ("", "global rule_files alerting scrape_configs"),
    (
        "global",
        "scrape_interval scrape_timeout evaluation_interval external_labels",
    ),
    ("alerting", "alertmanagers alert_relabel_configs"),
    (
        "alertmanagers",
        "static_configs scheme path_prefix api_version timeout",
    ),
    (
        "scrape_configs",
        "job_name static_configs scheme metrics_path params scrape_interval scrape_timeout \
         honor_labels honor_timestamps relabel_configs metric_relabel_configs sample_limit \
         label_limit target_limit",
    ),
    ("static_configs", "targets labels"),
    ("relabel_configs", RELABELING),
    ("metric_relabel_configs", RELABELING),
    ("alert_relabel_configs", RELABELING),
];

/// The scrape interval and timeout in the tests. With less, a busy machine misses too many scrapes.
const FAST_SCRAPES: &str = "500ms";

/// A configuration that only has allowed keys, and that promtool accepts.
#[derive(Clone)]
pub struct PrometheusConfig(Value);

impl PrometheusConfig {
    /// Reads the learner's file, and fails the test if it's invalid.
    pub fn read() -> Self {
        static CONFIG: OnceLock<Result<PrometheusConfig, String>> = OnceLock::new();
        let config = CONFIG.get_or_init(|| Self::parse(learner_files::read(FILE)));
        or_fail(config.clone())
    }

    /// Checks a file. An error is a message for the learner.
    pub fn parse(text: &str) -> Result<Self, String> {
        let config = screen(text)?;

        // The rules are checked separately, because they belong to another part of a lab.
        let promtool = tools::promtool();
        tools::write(&promtool, FILE, text);
        tools::write(&promtool, rule_file::FILE, "");
        tools::check(&promtool, &["check", "config", FILE])?;
        Ok(Self(config))
    }

    pub(crate) fn empty() -> Self {
        Self(Value::Object(Default::default()))
    }

    /// Returns a configuration with one job, the rule file and the lab's Alertmanager.
    pub(crate) fn for_job(job: &str, targets: &[String], interval: Seconds) -> Self {
        let interval = time::format_duration(interval);
        Self(json!({
            "global": {"scrape_interval": interval, "evaluation_interval": interval},
            "rule_files": [rule_file::FILE],
            "alerting": {"alertmanagers": [{"static_configs": [{"targets": [network::ALERTMANAGER]}]}]},
            "scrape_configs": [{"job_name": job, "static_configs": [{"targets": targets}]}],
        }))
    }

    /// Returns the file's contents.
    pub fn json(&self) -> &Value {
        &self.0
    }

    /// Returns how often the job with this `job_name` scrapes its targets.
    pub fn scrape_interval(&self, job_name: &str) -> Seconds {
        let job = self.jobs().find(|job| job["job_name"] == job_name);
        let own = job.and_then(|job| interval(&job["scrape_interval"]));
        own.or(interval(&self.0["global"]["scrape_interval"]))
            .unwrap_or(MINUTE)
    }

    /// Returns how often rules are evaluated, unless their group has its own interval.
    pub fn evaluation_interval(&self) -> Seconds {
        interval(&self.0["global"]["evaluation_interval"]).unwrap_or(MINUTE)
    }

    /// Returns the names of the jobs that have any targets.
    pub(crate) fn jobs_with_targets(&self) -> Vec<String> {
        let jobs = self.jobs().filter(|job| has_targets(job));
        jobs.map(|job| yaml::text(&job["job_name"])).collect()
    }

    pub(crate) fn has_alertmanager(&self) -> bool {
        let alertmanagers = yaml::list(&self.0["alerting"]["alertmanagers"]);
        alertmanagers.into_iter().any(has_targets)
    }

    fn jobs(&self) -> impl Iterator<Item = &Value> {
        yaml::list(&self.0["scrape_configs"]).into_iter()
    }

    /// Returns the configuration that Prometheus really runs.
    pub(crate) fn copy(&self, network: &Network, speed: Speed) -> Value {
        let mut copy = self.0.clone();
        for list in ["/scrape_configs", "/alerting/alertmanagers"] {
            for client in items_mut(&mut copy, list) {
                client["proxy_url"] = network.proxy_url().into();
            }
        }

        if speed == Speed::Fast {
            let evaluation_interval = time::shortened(self.evaluation_interval());
            copy["global"]["evaluation_interval"] = evaluation_interval.into();
            for job in items_mut(&mut copy, "/scrape_configs") {
                job["scrape_interval"] = FAST_SCRAPES.into();
                job["scrape_timeout"] = FAST_SCRAPES.into();
            }
        } else if speed == Speed::Scaled {
            let intervals = ["scrape_interval", "evaluation_interval"];
            time::replace_settings(&mut copy["global"], &intervals, time::scaled);
        }
        copy
    }
}

/// Parses the file, unless it could make Prometheus use anything outside the lab.
pub(crate) fn screen(text: &str) -> Result<Value, String> {
    let config = document::parse(FILE, text, ALLOWED_KEYS)?;
    for pattern in yaml::texts(&config["rule_files"]) {
        let mut components = Path::new(&pattern).components();
        if !components.all(|it| matches!(it, Component::Normal(_) | Component::CurDir)) {
            return Err(format!(
                "{FILE}: `rule_files` has {pattern}, which is outside the lab's directory. Use a \
                 path relative to {FILE}."
            ));
        }
    }
    Ok(config)
}

/// Prometheus treats an interval of zero as a missing one.
fn interval(value: &Value) -> Option<Seconds> {
    time::setting(value).filter(|seconds| *seconds > 0)
}

fn has_targets(client: &Value) -> bool {
    let mut groups = yaml::list(&client["static_configs"]).into_iter();
    groups.any(|group| !yaml::list(&group["targets"]).is_empty())
}

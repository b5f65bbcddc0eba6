//! A running Prometheus, and what its API reports.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use sim_common::yaml;

use crate::server::Server;
use crate::time::{Seconds, Speed};
use crate::{Alert, Network, PrometheusConfig, RuleFile, network, rule_file};

/// As for Conduit, so that the default port 8080 gives 8091.
const PORT_OFFSET: u16 = 11;

/// A Prometheus that scrapes the lab's [`Network`].
pub struct Prometheus {
    pub(crate) server: Server,
    /// The hosts that it can reach.
    pub network: Network,
    config: PrometheusConfig,
}

/// A row of Prometheus's targets page.
#[derive(Clone, Debug)]
pub struct Target {
    labels: Value,
    /// The URL that Prometheus scrapes.
    pub url: String,
    /// The scrape interval in the learner's configuration.
    pub interval: Seconds,
    /// Why the target is down, in Prometheus's words.
    pub error: Option<String>,
}

impl Target {
    /// Returns a label's value, which is empty if the label is missing.
    pub fn label(&self, name: &str) -> String {
        yaml::text(&self.labels[name])
    }
}

impl Prometheus {
    /// Starts Prometheus without an Alertmanager.
    pub fn start(config: &PrometheusConfig, rules: &RuleFile) -> Self {
        Self::start_on(&Network::start(Speed::Fast), config, rules, Speed::Fast)
    }

    pub(crate) fn start_on(
        network: &Network,
        config: &PrometheusConfig,
        rules: &RuleFile,
        speed: Speed,
    ) -> Self {
        let flags: &[&str] = match speed {
            Speed::Real => &[],
            // An alert is lost if it fires before Prometheus has discovered Alertmanager.
            Speed::Fast | Speed::Scaled => &["--rules.alert.resend-delay=1s"],
        };
        let copy = config.copy(network, speed);
        let files = [(rule_file::FILE, &*rules.copy(speed))];
        let server = Server::start("Prometheus", PORT_OFFSET, &copy, &files, flags);

        for name in network::PROMETHEUS {
            network.add_server(name, server.address);
        }
        Self {
            server,
            network: network.clone(),
            config: config.clone(),
        }
    }

    /// Replaces the rules of the running server.
    pub(crate) fn load_rules(&self, rules: &RuleFile, speed: Speed) -> Result<(), String> {
        let config = self.config.copy(&self.network, speed);
        let files = [(rule_file::FILE, &*rules.copy(speed))];
        self.server.replace(&config, &files);
        self.server.reload_with_signal()
    }

    /// Waits until every target has been scraped, and returns them in order of their URLs.
    pub fn targets(&self) -> Vec<Target> {
        for job in self.config.jobs_with_targets() {
            self.wait_for_discovery(&job);
        }

        // Each target keeps its first result, because they may never all have one at the same time.
        let mut results = BTreeMap::new();
        self.server.wait_for("scrape every target", || {
            let page = self.server.get("/api/v1/targets");
            let targets = yaml::list(&page["data"]["activeTargets"]);
            for target in targets.iter().filter(|target| has_result(target)) {
                let identity = json!([target["scrapeUrl"], target["scrapePool"], target["labels"]]);
                results
                    .entry(identity.to_string())
                    .or_insert_with(|| self.target(target));
            }
            (results.len() >= targets.len()).then_some(())
        });
        results.into_values().collect()
    }

    /// Prometheus counts a sync when a job's list of targets is complete.
    fn wait_for_discovery(&self, job: &str) {
        let counter = format!("prometheus_target_scrape_pool_sync_total{{scrape_job={job:?}}} ");
        self.server.wait_for("discover its targets", || {
            let page = self.server.get("/api/v1/targets");
            let active = yaml::list(&page["data"]["activeTargets"]);
            let dropped = yaml::list(&page["data"]["droppedTargets"]);
            if active.is_empty() && dropped.is_empty() {
                return None;
            }

            let metrics = self.server.send("GET", "/metrics", "").body;
            let mut lines = metrics.lines();
            let syncs = lines.find_map(|line| line.strip_prefix(&counter))?;
            (syncs != "0").then_some(())
        });
    }

    fn target(&self, target: &Value) -> Target {
        let job_name = yaml::text(&target["scrapePool"]);
        let error = yaml::text(&target["lastError"]);
        Target {
            labels: target["labels"].clone(),
            url: yaml::text(&target["scrapeUrl"]),
            interval: self.config.scrape_interval(&job_name),
            error: Some(error).filter(|error| !error.is_empty()),
        }
    }

    /// Fails the test unless Prometheus has loaded the alerting rule with this name.
    pub fn expect_rule(&self, name: &str) {
        let rules = self.rules();
        let names = Vec::from_iter(rules.iter().map(|rule| yaml::text(&rule["name"])));
        assert!(
            names.iter().any(|loaded| loaded == name),
            "Prometheus hasn't loaded a rule named {name}. Its rules page lists {}.",
            if names.is_empty() {
                "nothing".into()
            } else {
                names.join(", ")
            }
        );
    }

    /// Waits until the rule with this name fires. Prove that it will with [`RuleFile::replay`]
    /// and [`Self::targets`] first, or else a mistake only shows as a timeout.
    pub fn wait_until_firing(&self, name: &str) {
        self.expect_rule(name);
        self.server.wait_for(&format!("fire {name}"), || {
            let page = self.server.get("/api/v1/alerts");
            let mut alerts = yaml::list(&page["data"]["alerts"]).into_iter();
            let is_firing = alerts
                .any(|alert| alert["state"] == "firing" && Alert::from_json(alert).name() == name);
            is_firing.then_some(())
        });
    }

    /// Returns the state that the rules page shows for an alerting rule, such as `pending`.
    pub fn rule_state(&self, name: &str) -> Option<String> {
        let rule = self.rules().into_iter().find(|rule| rule["name"] == name)?;
        Some(yaml::text(&rule["state"]))
    }

    pub(crate) fn rules(&self) -> Vec<Value> {
        let page = self.server.get("/api/v1/rules");
        let groups = yaml::list(&page["data"]["groups"]).into_iter();
        let rules = groups.flat_map(|group| yaml::list(&group["rules"]));
        rules.cloned().collect()
    }

    /// Fails the test unless Prometheus sends its alerts to the lab's Alertmanager. An alert has to
    /// be firing.
    pub(crate) fn expect_alertmanager(&self) {
        assert!(
            self.config.has_alertmanager(),
            "the alert fires, but Prometheus has no Alertmanager to send it to"
        );
        let urls = self.server.wait_for("discover Alertmanager", || {
            let page = self.server.get("/api/v1/alertmanagers");
            let active = yaml::list(&page["data"]["activeAlertmanagers"]);
            let urls = Vec::from_iter(active.iter().map(|it| yaml::text(&it["url"])));
            Some(urls).filter(|urls| !urls.is_empty())
        });

        let api = format!("http://{}/api/", network::ALERTMANAGER);
        if urls.iter().any(|url| url.starts_with(&api)) {
            return;
        }
        let error = self.server.wait_for("send the alert", || {
            let mut problems = self.server.problems().into_iter();
            problems.find(|problem| problem.contains("Error sending alert"))
        });
        panic!(
            "the alert fires, but Prometheus can't send it to {}\n  transcript for Prometheus:\n\
             {error}",
            urls.join(" or ")
        );
    }
}

/// No host in the lab is slow, so a timeout only means that the machine is busy.
fn has_result(target: &Value) -> bool {
    let error = yaml::text(&target["lastError"]);
    let is_timeout = ["deadline exceeded", "timeout", "canceled"]
        .iter()
        .any(|phrase| error.contains(phrase));
    target["health"] != "unknown" && !is_timeout
}

//! Monitors a project's running service during `backlings serve`, and reports what happens.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use sim_common::yaml;

use crate::network::describe_outage;
use crate::serve::{LogTail, pager};
use crate::time::{Seconds, Speed};
use crate::{AlertmanagerConfig, RuleFile, Stack};

/// Prometheus and Alertmanager at [`Speed::Scaled`], with outages that the learner starts and ends.
pub struct Drill {
    stack: Stack,
    job: String,
    /// The rules, until the first scrapes. Any sooner, they would report a service without replicas.
    unloaded_rules: Option<RuleFile>,
    /// Whether each outage was last said to be active.
    outages: BTreeMap<&'static str, bool>,
    logs: [LogTail; 2],
    /// The last thing that was said about the targets.
    health: String,
    /// The state of each alerting rule that isn't inactive.
    alerts: BTreeMap<String, String>,
}

impl Drill {
    /// Starts the servers as [`Stack::monitor`] does. The caller brings about each of the `outages`
    /// while it [is active](Self::is_active).
    pub fn start(
        job: &str,
        replicas: &[SocketAddr],
        interval: Seconds,
        rules: &RuleFile,
        routing: &AlertmanagerConfig,
        outages: &[&'static str],
    ) -> Self {
        let no_rules = RuleFile::default();
        let stack = Stack::monitor(job, replicas, interval, &no_rules, routing, Speed::Scaled);
        let network = &stack.prometheus.network;
        network.print_notifications_with(pager());
        network.offer_outages(outages);

        Self {
            logs: [
                LogTail::new("prometheus", &stack.prometheus.server),
                LogTail::new("alertmanager", &stack.alertmanager.server),
            ],
            stack,
            job: job.into(),
            unloaded_rules: Some(rules.clone()),
            outages: outages.iter().map(|name| (*name, false)).collect(),
            health: String::new(),
            alerts: BTreeMap::new(),
        }
    }

    /// Returns the URL of Prometheus's web interface.
    pub fn prometheus_url(&self) -> String {
        format!("http://{}", self.stack.prometheus.server.address)
    }

    /// Returns the URL of Alertmanager's web interface.
    pub fn alertmanager_url(&self) -> String {
        self.stack.alertmanager.url()
    }

    /// Returns the URL at which `PUT` starts an outage, and `DELETE` ends it.
    pub fn outage_url(&self, name: &str) -> String {
        let network = &self.stack.prometheus.network;
        format!("{}/outages/{name}", network.proxy_url())
    }

    /// Returns whether the learner has started an outage, and not yet ended it.
    pub fn is_active(&self, outage: &str) -> bool {
        self.stack.prometheus.network.has_outage(outage)
    }

    /// Decides whether Prometheus can scrape a replica. They are numbered from 1.
    pub fn set_reachable(&self, replica: usize, is_reachable: bool) {
        let host = format!("{}-{replica}", self.job);
        let network = &self.stack.prometheus.network;
        network.set_outage(&host, !is_reachable);
    }

    /// Prints what has changed since the last call. Notifications are printed as they arrive.
    pub fn print_changes(&mut self) {
        tool_runner::Process::require_all_running();
        self.logs[0].print_new_problems(&self.stack.prometheus.server);
        self.logs[1].print_new_problems(&self.stack.alertmanager.server);

        self.print_outage_changes();
        if let Some(health) = self.describe_health()
            && health != self.health
        {
            println!("prometheus | {health}");
            self.health = health;

            if let Some(rules) = self.unloaded_rules.take()
                && let Err(error) = self.stack.prometheus.load_rules(&rules, Speed::Scaled)
            {
                println!("Your rules can't be loaded. Fix this and save:\n{error}");
            }
        }
        self.print_alert_changes();
    }

    fn print_outage_changes(&mut self) {
        for (name, was_active) in &mut self.outages {
            let is_active = self.stack.prometheus.network.has_outage(name);
            if is_active != *was_active {
                println!("controls   | {}", describe_outage(name, is_active));
                *was_active = is_active;
            }
        }
    }

    /// Returns `None` until every target has been scraped.
    fn describe_health(&self) -> Option<String> {
        let page = self.stack.prometheus.server.get("/api/v1/targets");
        let targets = yaml::list(&page["data"]["activeTargets"]);
        if targets.is_empty() || targets.iter().any(|it| it["health"] == "unknown") {
            return None;
        }

        let errors = targets.iter().map(|it| yaml::text(&it["lastError"]));
        let errors = Vec::from_iter(errors.filter(|error| !error.is_empty()));
        let total = targets.len();
        let count = format!(
            "{} of {total} replicas can be scraped",
            total - errors.len()
        );
        Some(match errors.iter().min() {
            None => count,
            // The proxy turns a refused connection into a status.
            Some(error) if error.contains("502") => format!("{count} (connection refused)"),
            Some(error) => format!("{count} ({error})"),
        })
    }

    fn print_alert_changes(&mut self) {
        let mut alerts = BTreeMap::new();
        for rule in self.stack.prometheus.rules() {
            let state = yaml::text(&rule["state"]);
            if state == "pending" || state == "firing" {
                alerts.insert(yaml::text(&rule["name"]), state);
            }
        }

        for (name, state) in &alerts {
            if self.alerts.get(name) != Some(state) {
                println!("prometheus | {name} is {state}");
            }
        }
        for name in self.alerts.keys().filter(|it| !alerts.contains_key(*it)) {
            println!("prometheus | {name} is inactive");
        }
        self.alerts = alerts;
    }
}

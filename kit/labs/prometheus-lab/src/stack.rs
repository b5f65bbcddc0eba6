//! Prometheus and Alertmanager together.

use std::net::SocketAddr;

use crate::time::{Seconds, Speed};
use crate::{
    Alert, Alertmanager, AlertmanagerConfig, Network, Prometheus, PrometheusConfig, RuleFile,
};

/// Both servers on one [`Network`].
pub struct Stack {
    /// The server that scrapes and evaluates rules.
    pub prometheus: Prometheus,
    /// The server that notifies.
    pub alertmanager: Alertmanager,
}

impl Stack {
    /// Starts both servers.
    pub fn start(
        prometheus: &PrometheusConfig,
        rules: &RuleFile,
        alertmanager: &AlertmanagerConfig,
    ) -> Self {
        let network = Network::start(Speed::Fast);
        Self::start_on(&network, prometheus, rules, alertmanager, Speed::Fast)
    }

    /// Starts both servers for a project's running service. Prometheus scrapes its `replicas` as the
    /// instances `JOB-1:9100` and so on, and evaluates the rules, every `interval`.
    pub fn monitor(
        job: &str,
        replicas: &[SocketAddr],
        interval: Seconds,
        rules: &RuleFile,
        alertmanager: &AlertmanagerConfig,
        speed: Speed,
    ) -> Self {
        let network = Network::start(speed);
        let targets = Vec::from_iter((1..=replicas.len()).map(|it| format!("{job}-{it}:9100")));
        for (target, address) in targets.iter().zip(replicas) {
            network.add_server(target, *address);
        }

        let prometheus = PrometheusConfig::for_job(job, &targets, interval);
        Self::start_on(&network, &prometheus, rules, alertmanager, speed)
    }

    fn start_on(
        network: &Network,
        prometheus: &PrometheusConfig,
        rules: &RuleFile,
        alertmanager: &AlertmanagerConfig,
        speed: Speed,
    ) -> Self {
        let alertmanager = Alertmanager::start_on(network, alertmanager, speed);
        let prometheus = Prometheus::start_on(network, prometheus, rules, speed);
        Self {
            prometheus,
            alertmanager,
        }
    }

    /// Follows an alert that has at least the labels of `expected` from its rule to the webhook
    /// `url`, and fails the test at the first step that it doesn't take. The caveat of
    /// [`Prometheus::wait_until_firing`] applies.
    pub fn expect_delivery(&self, expected: &Alert, url: &str) {
        self.prometheus.wait_until_firing(expected.name());
        self.prometheus.expect_alertmanager();

        let alert = self.alertmanager.wait_for_alert(expected.name());
        if !alert.includes(expected) {
            let problem = "Alertmanager receives the alert with the wrong labels";
            panic!("{}", tool_runner::mismatch(problem, expected, &alert));
        }
        self.alertmanager.expect_delivery(&alert, url);
    }
}

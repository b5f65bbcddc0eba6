//! Prometheus and Alertmanager together.

use crate::time::Speed;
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
        let alertmanager = Alertmanager::start_on(&network, alertmanager, Speed::Fast);
        let prometheus = Prometheus::start_on(&network, prometheus, rules, Speed::Fast);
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

//! A running Alertmanager, and the notifications that it has decided on.
//!
//! Which alerts are sent together, and which are muted, is read from its API. Watching the
//! notifications instead would depend on whether a busy machine keeps up with `group_wait`.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bash_runner::Shell;
use serde_json::{Value, json};
use sim_common::yaml;

use crate::document::{items_mut, or_fail, prepend};
use crate::server::Server;
use crate::time::Speed;
use crate::{Alert, AlertmanagerConfig, Network, network, tools};

/// The label and the receiver of the sentinels: alerts that show how far Alertmanager has got.
const SENTINEL: &str = "backlings_sentinel";

/// Starting amtool several times can take a busy machine longer than a script usually gets.
const SCRIPT_TIME_LIMIT: Duration = Duration::from_secs(25);

/// As for Conduit, so that the default port 8080 gives 8092.
const PORT_OFFSET: u16 = 12;

/// An Alertmanager that notifies the receivers on the lab's [`Network`].
pub struct Alertmanager {
    pub(crate) server: Server,
    network: Network,
    config: AlertmanagerConfig,
    sentinels: AtomicUsize,
}

/// The alerts of one group that aren't muted.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Notification {
    /// The receiver's name.
    pub receiver: String,
    /// The alerts, in order.
    pub alerts: Vec<Alert>,
}

impl Alertmanager {
    /// Starts Alertmanager without Prometheus.
    pub fn start(config: &AlertmanagerConfig) -> Self {
        Self::start_on(&Network::start(Speed::Fast), config, Speed::Fast)
    }

    pub(crate) fn start_on(network: &Network, config: &AlertmanagerConfig, speed: Speed) -> Self {
        let mut copy = config.copy(network, speed);
        if speed == Speed::Fast {
            support_sentinels(&mut copy);
        }

        let alertmanager = Self {
            server: Server::start("Alertmanager", PORT_OFFSET, &copy, &[], &[]),
            network: network.clone(),
            config: config.clone(),
            sentinels: AtomicUsize::new(0),
        };
        network.add_server(network::ALERTMANAGER, alertmanager.server.address);
        if speed == Speed::Fast {
            // The inhibitor gets the alerts that arrive before it has started in no particular order.
            alertmanager.wait_for_inhibitor();
        }
        alertmanager
    }

    /// Gives a script an amtool that uses this Alertmanager.
    pub fn install_amtool(&self, shell: &mut Shell) {
        tools::amtool_for(&self.url()).install(shell);
        shell.allow(SCRIPT_TIME_LIMIT);
    }

    /// Gives a script an amtool whose every request fails.
    pub fn install_failing_amtool(shell: &mut Shell) {
        tools::amtool_for(&Network::start(Speed::Fast).proxy_url()).install(shell);
        shell.allow(SCRIPT_TIME_LIMIT);
    }

    /// Runs one of the tests' own amtool commands, which has to succeed, and returns its output.
    pub fn run_amtool(&self, args: &[&str]) -> String {
        let url = self.url();
        let args = [&["--alertmanager.url", &url], args].concat();
        let output = or_fail(tools::check(&tools::amtool(), &args));
        output.stdout.trim().into()
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.server.address)
    }

    /// Sends alerts, which then keep firing.
    pub fn post(&self, alerts: &[Alert]) {
        let body = Value::from_iter(alerts.iter().map(Alert::to_json)).to_string();
        let response = self.server.send("POST", "/api/v2/alerts", &body);
        assert!(response.is_ok(), "Alertmanager: {}", response.body);
    }

    /// Returns each inhibited alert, with an alert that inhibits it.
    pub fn inhibitions(&self) -> BTreeMap<Alert, Alert> {
        self.wait_for_inhibitor();

        let mut alerts = self.alerts();
        alerts.retain(|alert| alert["labels"][SENTINEL].is_null());
        let inhibitions = alerts.iter().filter_map(|target| {
            let fingerprint = &target["status"]["inhibitedBy"][0];
            let source = alerts.iter().find(|it| it["fingerprint"] == *fingerprint)?;
            Some((Alert::from_json(target), Alert::from_json(source)))
        });
        inhibitions.collect()
    }

    /// Returns the notifications for the alerts that are firing, in order.
    pub fn notifications(&self) -> Vec<Notification> {
        let inhibitions = self.inhibitions();
        let mut notifications = self.server.wait_for("group the alerts", || {
            let alerts = self.alerts();
            let groups = self.groups();
            let is_grouped = |alert: &Value| {
                let labels = Alert::from_json(alert);
                let count = groups.iter().filter(|it| it.alerts.contains(&labels));
                count.count() == yaml::list(&alert["receivers"]).len()
            };
            alerts.iter().all(is_grouped).then_some(groups)
        });

        for notification in &mut notifications {
            let alerts = &mut notification.alerts;
            alerts.retain(|alert| !inhibitions.contains_key(alert));
            alerts.sort();
        }
        notifications.retain(|it| it.receiver != SENTINEL && !it.alerts.is_empty());
        notifications.sort();
        notifications
    }

    /// Fails the test unless a firing alert arrives at the webhook `url`.
    pub fn expect_delivery(&self, alert: &Alert, url: &str) {
        if let Some(source) = self.inhibitions().get(alert) {
            panic!("the alert is inhibited\n  source: {source}\n  target: {alert}");
        }

        let receivers = self.config.receivers(alert);
        let webhooks = Vec::from_iter(receivers.iter().flat_map(|it| self.config.webhooks(it)));
        if !webhooks.iter().any(|webhook| webhook == url) {
            let receivers = receivers.join(" and ");
            let problem = format!("Alertmanager routes {alert} to the receiver {receivers}");
            let actual = if webhooks.is_empty() {
                "no webhook".into()
            } else {
                format!("a webhook to {}", webhooks.join(" and "))
            };
            panic!(
                "{}",
                tool_runner::mismatch(&problem, format!("a webhook to {url}"), actual)
            );
        }

        self.server.wait_for(&format!("send {alert} to {url}"), || {
            self.network.has_delivered(alert, url).then_some(())
        });
    }

    /// Waits until an alert with this name has arrived, and returns it.
    pub(crate) fn wait_for_alert(&self, name: &str) -> Alert {
        self.server.wait_for(&format!("receive {name}"), || {
            let alerts = self.alerts();
            let named = alerts.iter().map(Alert::from_json);
            named.filter(|alert| alert.name() == name).min()
        })
    }

    fn alerts(&self) -> Vec<Value> {
        let page = self.server.get("/api/v2/alerts");
        yaml::list(&page).into_iter().cloned().collect()
    }

    fn groups(&self) -> Vec<Notification> {
        let page = self.server.get("/api/v2/alerts/groups");
        let groups = yaml::list(&page).into_iter().map(|group| Notification {
            receiver: yaml::text(&group["receiver"]["name"]),
            alerts: Vec::from_iter(
                yaml::list(&group["alerts"])
                    .into_iter()
                    .map(Alert::from_json),
            ),
        });
        groups.collect()
    }

    /// The inhibitor reads alerts in order. Once one sentinel inhibits another, it has therefore
    /// seen every earlier alert.
    fn wait_for_inhibitor(&self) {
        let round = self.sentinels.fetch_add(1, Ordering::Relaxed);
        let [source, target] = ["source", "target"]
            .map(|role| Alert::new(&format!("Sentinel {SENTINEL}={role} round={round}")));
        self.post(&[source, target.clone()]);

        self.server.wait_for("apply its inhibition rules", || {
            let alerts = self.alerts();
            let sentinel = alerts.iter().find(|it| Alert::from_json(it) == target)?;
            (sentinel["status"]["state"] == "suppressed").then_some(())
        });
    }
}

/// Gives the sentinels a route and an inhibition rule, and hides them from the learner's.
fn support_sentinels(config: &mut Value) {
    for rule in items_mut(config, "/inhibit_rules") {
        for side in ["source_matchers", "target_matchers"] {
            prepend(&mut rule[side], format!("{SENTINEL}=\"\"").into());
        }
    }

    let rule = json!({
        "source_matchers": [format!("{SENTINEL}=\"source\"")],
        "target_matchers": [format!("{SENTINEL}=\"target\"")],
        "equal": ["round"],
    });
    let route = json!({"matchers": [format!("{SENTINEL}!=\"\"")], "receiver": SENTINEL});
    prepend(&mut config["inhibit_rules"], rule);
    prepend(&mut config["route"]["routes"], route);
    prepend(&mut config["receivers"], json!({"name": SENTINEL}));
}

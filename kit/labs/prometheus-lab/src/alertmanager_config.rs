//! `alertmanager.yml`.

use std::sync::OnceLock;

use serde_json::{Value, json};
use sim_common::yaml;

use crate::document::{self, AllowedKeys, items_mut, or_fail};
use crate::time::{self, HOUR, MINUTE, Seconds, Speed};
use crate::{Alert, Network, tools};

pub(crate) const FILE: &str = "alertmanager.yml";

const ROUTE: &str = "receiver matchers continue group_by group_wait group_interval repeat_interval \
                     routes match match_re";
const ALLOWED_KEYS: &AllowedKeys = &[
    ("", "global route receivers inhibit_rules"),
    ("global", "resolve_timeout"),
    ("route", ROUTE),
    ("routes", ROUTE),
    ("receivers", "name webhook_configs"),
    ("webhook_configs", "url send_resolved"),
    (
        "inhibit_rules",
        "name source_matchers target_matchers equal source_match source_match_re target_match \
         target_match_re",
    ),
];

/// A configuration that only has allowed keys, and that amtool accepts.
#[derive(Clone)]
pub struct AlertmanagerConfig {
    text: String,
    document: Value,
}

/// A route's durations, including the ones that it inherits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    /// How long a new group waits before its first notification.
    pub group_wait: Seconds,
    /// How often a group is checked for changes.
    pub group_interval: Seconds,
    /// How long before an unchanged group is sent again.
    pub repeat_interval: Seconds,
}

impl Timing {
    const DEFAULT: Self = Self {
        group_wait: 30,
        group_interval: 5 * MINUTE,
        repeat_interval: 4 * HOUR,
    };

    /// Returns how often an unchanged group is really sent: at the first check after `repeat_interval`.
    pub fn repeat_period(self) -> Seconds {
        let checks = self.repeat_interval / self.group_interval.max(1) + 1;
        checks * self.group_interval.max(1)
    }

    fn of_child(self, route: &Value) -> Self {
        let setting = |key, inherited| time::setting(&route[key]).unwrap_or(inherited);
        Self {
            group_wait: setting("group_wait", self.group_wait),
            group_interval: setting("group_interval", self.group_interval),
            repeat_interval: setting("repeat_interval", self.repeat_interval),
        }
    }
}

impl AlertmanagerConfig {
    /// Reads the learner's file, and fails the test if it's invalid.
    pub fn read() -> Self {
        static CONFIG: OnceLock<Result<AlertmanagerConfig, String>> = OnceLock::new();
        let config = CONFIG.get_or_init(|| Self::parse(learner_files::read(FILE)));
        or_fail(config.clone())
    }

    /// Checks a file. An error is a message for the learner.
    pub fn parse(text: &str) -> Result<Self, String> {
        let document = screen(text)?;

        let amtool = tools::amtool();
        tools::write(&amtool, FILE, text);
        tools::check(&amtool, &["check-config", FILE])?;
        Ok(Self {
            text: text.into(),
            document,
        })
    }

    /// Returns a configuration that notifies nobody.
    pub fn empty() -> Self {
        let document = json!({"route": {"receiver": "nobody"}, "receivers": [{"name": "nobody"}]});
        Self {
            text: document.to_string(),
            document,
        }
    }

    /// Leaves out the inhibition rules, so that a mistake in them doesn't fail another part's test.
    pub fn without_inhibition(mut self) -> Self {
        self.document["inhibit_rules"] = json!([]);
        self
    }

    /// Returns the file's contents.
    pub fn json(&self) -> &Value {
        &self.document
    }

    /// Returns the sorted receivers to which `amtool config routes test` routes an alert.
    pub fn receivers(&self, alert: &Alert) -> Vec<String> {
        let mut receivers = test_routes(&self.text, alert);
        receivers.sort();
        receivers
    }

    /// Returns the receiver and the durations of each route that an alert takes.
    pub fn timings(&self, alert: &Alert) -> Vec<(String, Timing)> {
        // amtool only prints receivers, so each route gets its number as its receiver.
        let mut numbered = self.document["route"].clone();
        let mut routes = Vec::new();
        visit_routes(&mut numbered, &mut |route, receiver, timing| {
            route["receiver"] = routes.len().to_string().into();
            routes.push((receiver.to_string(), timing));
        });
        let receivers = (0..routes.len()).map(|number| json!({"name": number.to_string()}));
        let config = json!({"route": numbered, "receivers": Vec::from_iter(receivers)});

        let numbers = test_routes(&config.to_string(), alert).into_iter();
        numbers
            .map(|number| number.parse().expect("amtool prints the routes' numbers"))
            .map(|number: usize| routes[number].clone())
            .collect()
    }

    /// Returns the URLs that a receiver posts to.
    pub fn webhooks(&self, receiver: &str) -> Vec<String> {
        let receivers = yaml::list(&self.document["receivers"]).into_iter();
        let named = receivers.filter(|it| it["name"] == receiver);
        let webhooks = named.flat_map(|it| yaml::list(&it["webhook_configs"]));
        webhooks.map(|it| yaml::text(&it["url"])).collect()
    }

    /// Returns the configuration that Alertmanager really runs.
    pub(crate) fn copy(&self, network: &Network, speed: Speed) -> Value {
        let mut copy = self.document.clone();
        for receiver in items_mut(&mut copy, "/receivers") {
            for webhook in items_mut(receiver, "/webhook_configs") {
                webhook["http_config"] = json!({"proxy_url": network.proxy_url()});
            }
        }

        if speed == Speed::Fast {
            // This only applies to the alerts that a test posts, because Prometheus ends its own.
            copy["global"]["resolve_timeout"] = "1y".into();
            visit_routes(&mut copy["route"], &mut |route, _, timing| {
                route["group_wait"] = time::shortened(timing.group_wait).into();
                route["group_interval"] = time::shortened(timing.group_interval).into();
            });
        } else if speed == Speed::Scaled {
            visit_routes(&mut copy["route"], &mut |route, _, timing| {
                route["group_wait"] = time::scaled(timing.group_wait).into();
                route["group_interval"] = time::scaled(timing.group_interval).into();
                route["repeat_interval"] = time::scaled(timing.repeat_interval).into();
            });
        }
        copy
    }
}

/// Parses the file, unless it could make Alertmanager use anything outside the lab.
pub(crate) fn screen(text: &str) -> Result<Value, String> {
    document::parse(FILE, text, ALLOWED_KEYS)
}

fn test_routes(config: &str, alert: &Alert) -> Vec<String> {
    let amtool = tools::amtool();
    tools::write(&amtool, FILE, config);

    let labels = alert.0.iter();
    let labels = Vec::from_iter(labels.map(|(name, value)| format!("{name}={value}")));
    let mut args = vec!["config", "routes", "test", "--config.file", FILE];
    args.extend(labels.iter().map(String::as_str));

    let output = or_fail(tools::check(&amtool, &args));
    output.stdout.trim().split(',').map(String::from).collect()
}

/// Calls `visit` with each route in a tree, and with its own or inherited receiver and durations.
fn visit_routes(root: &mut Value, visit: &mut dyn FnMut(&mut Value, &str, Timing)) {
    let mut pending = vec![(root, String::new(), Timing::DEFAULT)];
    while let Some((route, inherited_receiver, inherited_timing)) = pending.pop() {
        let receiver = match yaml::text(&route["receiver"]) {
            own if own.is_empty() => inherited_receiver,
            own => own,
        };
        let timing = inherited_timing.of_child(route);
        visit(route, &receiver, timing);

        pending.extend(items_mut(route, "/routes").map(|child| (child, receiver.clone(), timing)));
    }
}

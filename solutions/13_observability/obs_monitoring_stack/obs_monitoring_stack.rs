pub mod notifier;
pub mod scraper;
pub mod states;

use std::collections::{BTreeMap, BTreeSet};

use promsim::{Labels, NAME, Query, Store};

use notifier::{Message, Notifier};
use scraper::{Scraper, Target};
use states::{Alert, State};

#[derive(Clone, Debug)]
pub struct Rule {
    pub name: String,
    pub query: Query,
    pub hold: u64,
    pub labels: Labels,
}

impl Rule {
    /// Returns the alerts whose condition is true, or `None` if the rule fails.
    fn evaluate(&self, store: &Store, now: u64) -> Option<BTreeSet<Labels>> {
        let mut active = BTreeSet::new();
        for (mut labels, _) in self.query.eval(store, now).ok()? {
            labels.remove(NAME);
            labels.extend(self.labels.clone());
            labels.insert("alertname".into(), self.name.clone());
            // Two series with the same labels would silently become one alert.
            if !active.insert(labels) {
                return None;
            }
        }
        Some(active)
    }
}

#[derive(Debug, Default)]
pub struct Report {
    pub pending: BTreeSet<Labels>,
    pub firing: BTreeSet<Labels>,
    pub failed: Vec<String>,
}

/// Alerts, each with the state returned by its last step.
type Alerts = BTreeMap<Labels, (Alert, State)>;

pub struct RuleRunner {
    rules: Vec<(Rule, Alerts)>,
}

impl RuleRunner {
    /// Provided.
    pub fn new(rules: Vec<Rule>) -> Self {
        let rules = rules.into_iter().map(|rule| (rule, Alerts::new()));
        Self {
            rules: rules.collect(),
        }
    }

    /// `now` increases with every tick.
    pub fn tick(&mut self, now: u64, store: &Store) -> Report {
        let mut report = Report::default();
        for (rule, alerts) in &mut self.rules {
            match rule.evaluate(store, now) {
                Some(active) => {
                    // An alert whose condition is false has no state worth keeping.
                    alerts.retain(|labels, _| active.contains(labels));
                    for labels in active {
                        let initial = (Alert::new(rule.hold), State::Inactive);
                        let (alert, state) = alerts.entry(labels).or_insert(initial);
                        *state = alert.step(now, true);
                    }
                }
                // Keep the alerts as they are. A broken query doesn't mean that the problem is
                // over.
                None => report.failed.push(rule.name.clone()),
            }

            for (labels, (_, state)) in alerts {
                match state {
                    State::Firing => report.firing.insert(labels.clone()),
                    _ => report.pending.insert(labels.clone()),
                };
            }
        }
        report
    }
}

/// The tests set these fields.
pub struct Stack {
    pub scraper: Scraper,
    pub store: Store,
    pub runner: RuleRunner,
    pub notifier: Notifier,
}

impl Stack {
    /// Runs one cycle. `targets` is the current list from service discovery.
    pub async fn tick(&mut self, now: u64, targets: &[Target]) -> Vec<Message> {
        // Scrape first, so that the rules see this tick's samples.
        self.scraper.tick(now, targets, &mut self.store).await;
        let report = self.runner.tick(now, &self.store);

        // A broken rule can't detect new problems, so the failure itself has to alert someone.
        let mut alerts = report.firing;
        for name in report.failed {
            alerts.insert(Labels::from([
                ("alertname".into(), "RuleFailed".into()),
                ("rule".into(), name),
            ]));
        }
        self.notifier.tick(now, &alerts)
    }
}

/// Provided. Runs your stack against the test shop until you press Ctrl-C.
#[test]
#[ignore = "runs until stopped"]
fn serve_until_stopped() {
    tests::serve();
}

#[cfg(test)]
mod tests;

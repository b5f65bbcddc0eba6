//! The alerts that fire during a scenario, and the checks on them.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Mutex, OnceLock};

use prometheus_lab::{Alert, Firing, Seconds, format_duration};
use subprocess::lock;
use subprocess::report::section;

use crate::scenario::{Phase, START};
use crate::{Scenario, require_alert, rule_file};

const MAX_EVENTS: usize = 12;

/// What promtool made of a scenario.
pub struct Replay {
    scenario: Scenario,
    /// Every period in which an alert fires, in order.
    pub firings: Vec<Firing>,
}

impl Scenario {
    /// Evaluates the learner's rules. Tests that use the same scenario share the result.
    pub fn replay(self) -> &'static Replay {
        static REPLAYS: Mutex<BTreeMap<&str, &OnceLock<Replay>>> = Mutex::new(BTreeMap::new());
        let replay = *lock(&REPLAYS)
            .entry(self.about)
            .or_insert_with(|| Box::leak(Box::new(OnceLock::new())));

        replay.get_or_init(|| {
            let rules = rule_file();
            let firings = rules.replay(&self.history(&rules));
            Replay {
                scenario: self,
                firings,
            }
        })
    }
}

impl Replay {
    /// Returns the periods in which the alerts with this name fire.
    pub fn named(&self, name: &str) -> Vec<&Firing> {
        let named = self.firings.iter().filter(|it| it.alert.name() == name);
        named.collect()
    }

    /// Returns the alerts with this name, and fails the test if there are none.
    #[track_caller]
    pub fn alerts(&self, name: &str) -> Vec<Alert> {
        require_alert(name);

        let alerts = Vec::from_iter(self.named(name).iter().map(|it| it.alert.clone()));
        if alerts.is_empty() {
            self.fail(&format!("{name} must fire"), "It never does.");
        }
        alerts
    }

    /// Checks that `count` alerts with this name fire, at most `to_fire` after the scenario begins, and
    /// without a break until at most `to_resolve` after it ends.
    #[track_caller]
    pub fn expect_alerts(&self, name: &str, count: usize, to_fire: Seconds, to_resolve: Seconds) {
        self.alerts(name);
        let firings = self.named(name);
        if firings[0].start <= START {
            self.fail(
                &format!("{name} must not fire beforehand"),
                &firings[0].alert,
            );
        }
        if firings.len() != count {
            let expected = match count {
                1 => format!("{name} must fire once, as one alert"),
                _ => format!("{name} must fire as {count} alerts"),
            };
            self.fail(
                &expected,
                format!("The number of alerts is {}.", firings.len()),
            );
        }

        let end = self.scenario.end();
        for firing in firings {
            if firing.start > START + to_fire {
                let expected = format!("{name} must fire within {}", format_duration(to_fire));
                self.fail(&expected, format!("It fires at {}.", clock(firing.start)));
            }

            let actual = match firing.end {
                Some(time) => format!("It resolves at {}.", clock(time)),
                None => "It's still firing when the replay ends.".into(),
            };
            let resolved = firing.end.unwrap_or(Seconds::MAX);
            if resolved <= end {
                self.fail(&format!("{name} must fire until the end"), actual);
            } else if resolved > end + to_resolve {
                let limit = format_duration(to_resolve);
                self.fail(
                    &format!("{name} must resolve within {limit} of the end"),
                    actual,
                );
            }
        }
    }

    /// Checks that none of the alerts that `is_unwanted` picks ever fires.
    #[track_caller]
    pub fn expect_quiet(&self, is_unwanted: impl Fn(&Alert) -> bool) {
        if let Some(firing) = self.firings.iter().find(|it| is_unwanted(&it.alert)) {
            let expected = format!("{} must not fire", firing.alert.name());
            self.fail(&expected, format!("It fires at {}.", clock(firing.start)));
        }
    }

    /// Prints what happened, and fails the test.
    #[track_caller]
    pub fn fail(&self, expected: &str, actual: impl Display) -> ! {
        print!("{}", section("Actual:", &[actual.to_string()]));
        print!("{}", section("Events:", &self.events()));
        panic!("when {}, {expected}", self.scenario.about)
    }

    fn events(&self) -> Vec<String> {
        let mut events = Vec::new();
        let mut time = START;
        for phase in &self.scenario.phases {
            events.extend(describe(phase).into_iter().map(|line| (time, line)));
            time += phase.length;
        }
        events.push((time, "every replica is healthy".into()));

        // An alert that fires throughout, like a dead man's switch, is rarely part of the story.
        for firing in self
            .firings
            .iter()
            .filter(|it| it.start > START || it.end.is_some())
        {
            events.push((firing.start, format!("{} fires", firing.alert)));
            events.extend(
                firing
                    .end
                    .map(|end| (end, format!("{} resolves", firing.alert))),
            );
        }

        events.sort_by_key(|(time, _)| *time);
        let lines = events
            .iter()
            .map(|(time, event)| format!("{:<7}{event}", clock(*time)));
        let mut lines = Vec::from_iter(lines);
        if lines.len() > MAX_EVENTS {
            let omitted = lines.split_off(MAX_EVENTS - 1).len();
            lines.push(format!("… and {omitted} more events"));
        }
        lines
    }
}

fn describe(phase: &Phase) -> Vec<String> {
    let replicas = &phase.replicas;
    if replicas.iter().all(|replica| *replica == replicas[0]) {
        return vec![format!("each replica: {}", replicas[0])];
    }

    let numbered = replicas.iter().zip(1..);
    Vec::from_iter(numbered.map(|(replica, number)| format!("replica {number}: {replica}")))
}

/// Formats a time relative to the beginning of the scenario.
fn clock(time: Seconds) -> String {
    let sign = if time < START { "-" } else { "" };
    format!("{sign}{}", format_duration(time.abs_diff(START)))
}

use std::collections::{BTreeMap, BTreeSet};

use promsim::Labels;

/// All times are in milliseconds. `group_wait` can be 0.
#[derive(Clone, Debug)]
pub struct Config {
    pub group_by: Vec<String>,
    pub group_wait: u64,
    pub group_interval: u64,
    pub repeat_interval: u64,
    pub inhibitions: Vec<Inhibition>,
    pub silences: Vec<Silence>,
}

#[derive(Clone, Debug)]
pub struct Inhibition {
    pub source: Labels,
    pub target: Labels,
    pub equal: Vec<String>,
}

#[derive(Clone, Debug)]
pub struct Silence {
    pub pattern: Labels,
    pub from: u64,
    pub until: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    pub group: Labels,
    pub firing: BTreeSet<Labels>,
    pub resolved: BTreeSet<Labels>,
}

#[derive(Default)]
struct Group {
    next_check: u64,
    last_message: u64,
    announced: BTreeSet<Labels>,
}

pub struct Notifier {
    config: Config,
    groups: BTreeMap<Labels, Group>,
}

impl Notifier {
    /// Provided.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            groups: BTreeMap::new(),
        }
    }

    /// Returns the messages to send now. `now` increases with every tick.
    pub fn tick(&mut self, now: u64, alerts: &BTreeSet<Labels>) -> Vec<Message> {
        let config = &self.config;
        // Group related alerts, so that one outage produces one notification.
        let mut unmuted = BTreeMap::<Labels, BTreeSet<Labels>>::new();
        for alert in alerts {
            if config.silenced(alert, now) || config.inhibited(alert, alerts) {
                continue;
            }

            let mut key = alert.clone();
            key.retain(|name, _| config.group_by.contains(name));
            self.groups.entry(key.clone()).or_insert_with(|| Group {
                // Wait before the first message, so that related alerts can join it.
                next_check: now + config.group_wait,
                ..Group::default()
            });
            unmuted.entry(key).or_default().insert(alert.clone());
        }

        let mut messages = Vec::new();
        // Check the groups that are due. The closure returns whether to keep a group.
        self.groups.retain(|key, group| {
            if now < group.next_check {
                return true;
            }

            group.next_check = now + config.group_interval;
            let firing = unmuted.remove(key).unwrap_or_default();
            // A muted alert is still firing, so it isn't resolved.
            let resolved = &group.announced - alerts;

            let changed = !firing.is_subset(&group.announced) || !resolved.is_empty();
            let remind = !firing.is_empty() && now - group.last_message >= config.repeat_interval;
            if changed || remind {
                group.last_message = now;
                // Add to the set instead of replacing it, so that an alert that was muted in the
                // meantime is still reported when it resolves.
                group.announced.extend(firing.iter().cloned());
                group.announced.retain(|alert| !resolved.contains(alert));
                messages.push(Message {
                    group: key.clone(),
                    firing,
                    resolved,
                });
            }

            !group.announced.is_empty()
        });
        messages
    }
}

impl Config {
    fn silenced(&self, alert: &Labels, now: u64) -> bool {
        self.silences.iter().any(|silence| {
            (silence.from..silence.until).contains(&now) && matches(alert, &silence.pattern)
        })
    }

    /// Returns whether another firing alert already explains this one.
    fn inhibited(&self, alert: &Labels, alerts: &BTreeSet<Labels>) -> bool {
        self.inhibitions.iter().any(|rule| {
            let explains = |source: &Labels| {
                let agrees = |name| source.get(name) == alert.get(name);
                matches(source, &rule.source) && rule.equal.iter().all(agrees)
            };
            matches(alert, &rule.target) && alerts.iter().any(explains)
        })
    }
}

fn matches(alert: &Labels, pattern: &Labels) -> bool {
    pattern
        .iter()
        .all(|(name, value)| alert.get(name) == Some(value))
}

#[cfg(test)]
mod tests;

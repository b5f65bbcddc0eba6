use std::collections::{HashMap, HashSet};

/// A part of a flag that can be edited, merged and reverted independently of the others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Setting {
    Default,
    Rules,
    Override(String),
}

#[derive(Clone, Debug, PartialEq)]
enum Value {
    /// The user has no override.
    Absent,
    Switch(bool),
    Rules(Vec<(String, bool)>),
}

type Values = HashMap<Setting, Value>;

fn rules_value(rules: &[(&str, bool)]) -> Value {
    let rules = rules.iter().map(|&(segment, on)| (segment.to_string(), on));
    Value::Rules(rules.collect())
}

#[derive(Debug)]
struct Flag {
    /// What each version changed. Version 1 is at index 0. Merging and reverting both need earlier
    /// values, so this history is the only state.
    log: Vec<Values>,
}

impl Flag {
    fn version(&self) -> u64 {
        self.log.len() as u64
    }

    /// Returns a setting's value as of a version.
    fn value_at(&self, version: u64, setting: &Setting) -> &Value {
        let mut newest_first = self.log[..version as usize].iter().rev();
        let value = newest_first.find_map(|changes| changes.get(setting));
        value.unwrap_or(&Value::Absent)
    }

    fn current(&self, setting: &Setting) -> &Value {
        self.value_at(self.version(), setting)
    }

    /// Returns the latest version that changed a setting.
    fn last_change(&self, setting: &Setting) -> Option<u64> {
        let index = self
            .log
            .iter()
            .rposition(|changes| changes.contains_key(setting))?;
        Some(index as u64 + 1)
    }

    /// Adds a version with the values that are new, if there are any.
    fn commit(&mut self, mut values: Values) {
        values.retain(|setting, value| value != self.current(setting));
        if !values.is_empty() {
            self.log.push(values);
        }
    }
}

#[derive(Debug, Default)]
struct Segment {
    members: HashSet<String>,
    includes: HashSet<String>,
}

#[derive(Debug, Default)]
pub struct Flags {
    flags: HashMap<String, Flag>,
    segments: HashMap<String, Segment>,
}

impl Flags {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn create(&mut self, flag: &str, default: bool) -> bool {
        if self.flags.contains_key(flag) {
            return false;
        }

        let log = vec![Values::from([
            (Setting::Default, Value::Switch(default)),
            (Setting::Rules, rules_value(&[])),
        ])];
        self.flags.insert(flag.to_string(), Flag { log });
        true
    }

    pub fn set_default(&mut self, flag: &str, on: bool) -> bool {
        self.set(flag, Setting::Default, Value::Switch(on))
    }

    pub fn set_override(&mut self, flag: &str, user: &str, on: bool) -> bool {
        self.set(flag, Setting::Override(user.to_string()), Value::Switch(on))
    }

    pub fn clear_override(&mut self, flag: &str, user: &str) -> bool {
        self.set(flag, Setting::Override(user.to_string()), Value::Absent)
    }

    pub fn is_on(&self, flag: &str, user: &str) -> bool {
        let Some(flag) = self.flags.get(flag) else {
            return false;
        };
        let (_, on) = self.decide(flag, user);
        on
    }

    pub fn set_rules(&mut self, flag: &str, rules: &[(&str, bool)]) -> bool {
        self.set(flag, Setting::Rules, rules_value(rules))
    }

    pub fn add_member(&mut self, segment: &str, user: &str) {
        self.segment(segment).members.insert(user.to_string());
    }

    pub fn remove_member(&mut self, segment: &str, user: &str) {
        self.segment(segment).members.remove(user);
    }

    pub fn include(&mut self, segment: &str, other: &str) -> bool {
        // If `other` already leads to `segment`, through any number of levels, this would be a
        // cycle.
        if self.reachable(other).contains(segment) {
            return false;
        }

        self.segment(segment).includes.insert(other.to_string());
        true
    }

    pub fn version(&self, flag: &str) -> Option<u64> {
        self.flags.get(flag).map(Flag::version)
    }

    pub fn save(
        &mut self,
        flag: &str,
        base: u64,
        default: bool,
        overrides: &[(&str, bool)],
        rules: &[(&str, bool)],
    ) -> bool {
        let Some(flag) = self.flags.get_mut(flag) else {
            return false;
        };
        if !(1..=flag.version()).contains(&base) {
            return false;
        }

        // Whatever the form leaves out is absent.
        let known = flag.log.iter().flat_map(Values::keys);
        let mut edits: Values = known
            .map(|setting| (setting.clone(), Value::Absent))
            .collect();
        edits.insert(Setting::Default, Value::Switch(default));
        edits.insert(Setting::Rules, rules_value(rules));
        for &(user, on) in overrides {
            edits.insert(Setting::Override(user.to_string()), Value::Switch(on));
        }

        // This is a three-way merge. Only what differs from `base` is an edit, so the form's
        // untouched values can't overwrite someone else's changes.
        edits.retain(|setting, value| value != flag.value_at(base, setting));

        // An edit conflicts if someone else has changed the setting, unless both made the same
        // change.
        for (setting, value) in &edits {
            let current = flag.current(setting);
            let changed_since_base = current != flag.value_at(base, setting);
            if changed_since_base && current != value {
                return false;
            }
        }

        flag.commit(edits);
        true
    }

    pub fn decided_by(&self, flag: &str, user: &str) -> Option<u64> {
        let flag = self.flags.get(flag)?;
        let (setting, _) = self.decide(flag, user);
        flag.last_change(&setting)
    }

    pub fn revert(&mut self, flag: &str, version: u64) -> usize {
        let Some(flag) = self.flags.get_mut(flag) else {
            return 0;
        };

        // Version 1 created the flag, so it has no earlier values to restore.
        if !(2..=flag.version()).contains(&version) {
            return 0;
        }

        // Leave alone any setting that a later version changed, even back to the same value.
        let restored: Values = flag.log[version as usize - 1]
            .keys()
            .filter(|setting| flag.last_change(setting) == Some(version))
            .map(|setting| (setting.clone(), flag.value_at(version - 1, setting).clone()))
            .collect();
        let count = restored.len();
        flag.commit(restored);
        count
    }

    fn set(&mut self, flag: &str, setting: Setting, value: Value) -> bool {
        let Some(flag) = self.flags.get_mut(flag) else {
            return false;
        };
        flag.commit(Values::from([(setting, value)]));
        true
    }

    /// Returns the setting that decides the result for a user, and that result.
    fn decide(&self, flag: &Flag, user: &str) -> (Setting, bool) {
        let user_override = Setting::Override(user.to_string());
        if let Value::Switch(on) = flag.current(&user_override) {
            return (user_override, *on);
        }

        // Look the members up now rather than when the rules are set, because segments change.
        if let Value::Rules(rules) = flag.current(&Setting::Rules)
            && let Some((_, on)) = rules.iter().find(|(name, _)| self.is_member(name, user))
        {
            return (Setting::Rules, *on);
        }

        let on = *flag.current(&Setting::Default) == Value::Switch(true);
        (Setting::Default, on)
    }

    fn segment(&mut self, name: &str) -> &mut Segment {
        self.segments.entry(name.to_string()).or_default()
    }

    fn is_member(&self, segment: &str, user: &str) -> bool {
        self.reachable(segment)
            .into_iter()
            .filter_map(|name| self.segments.get(name))
            .any(|segment| segment.members.contains(user))
    }

    /// Returns a segment and all the segments that it includes, directly or indirectly.
    fn reachable<'a>(&'a self, segment: &'a str) -> HashSet<&'a str> {
        let mut seen = HashSet::new();
        let mut stack = vec![segment];
        while let Some(name) = stack.pop() {
            if seen.insert(name)
                && let Some(found) = self.segments.get(name)
            {
                stack.extend(found.includes.iter().map(String::as_str));
            }
        }
        seen
    }
}

#[cfg(test)]
mod tests;

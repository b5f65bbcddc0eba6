//! Parses the learner's actions, such as `restart checkout-1 at 14:01:30`.

use super::{Incident, one_of};

/// The most actions that one replay may have.
const MAX_STEPS: usize = 20;
/// The most pods that a service can be scaled to.
const MAX_PODS: usize = 20;
/// The hour at which every simulation starts, in seconds after midnight.
const START: u64 = crate::context::START % 86_400;

/// Something that the on-call engineer does. A service may be omitted if there is only one.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    Rollback(&'static str),
    /// Restarts a pod, or all of a service's pods.
    Restart(Option<String>),
    Drain(String),
    Scale(Option<String>, usize),
    Shed {
        service: Option<String>,
        percent: u32,
        path: String,
    },
    Flag(&'static str, bool),
    Custom(&'static str),
}

/// An action and its time.
#[derive(Clone, Debug)]
pub(super) struct Step {
    /// The seconds after the start of the simulation.
    pub(super) at: u64,
    pub(super) action: Action,
    /// The action in lowercase and without its time. A rollback always names its target.
    pub(super) text: String,
    /// Where the learner wrote it, for error messages.
    pub(super) origin: String,
}

/// Formats the seconds after the start of the simulation as a time of day.
pub(super) fn clock(second: u64) -> String {
    let time = START + second;
    format!("{}:{:02}:{:02}", time / 3600, time / 60 % 60, time % 60)
}

/// Parses one action per line, and sorts them by time. A `#` starts a comment.
pub(super) fn parse(
    incident: &Incident,
    paged_at: u64,
    text: &str,
    file: Option<&str>,
) -> Result<Vec<Step>, String> {
    let mut steps = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        let line = match line.trim().split_once('#') {
            // `restart api #3` means one pod, so it mustn't restart the whole service.
            Some((action, pod))
                if action.starts_with("restart")
                    && !action.contains('-')
                    && pod.parse::<u8>().is_ok() =>
            {
                line.trim()
            }
            Some((action, _comment)) => action.trim(),
            None => line.trim(),
        };
        if line.is_empty() {
            continue;
        }
        if steps.len() == MAX_STEPS {
            return Err(format!("a replay can have at most {MAX_STEPS} actions"));
        }
        let origin = match file {
            Some(file) => format!("{file}, line {number}"),
            None => format!("\"{line}\""),
        };
        let step = parse_step(incident, paged_at, line, &origin);
        steps.push(step.map_err(|why| format!("{origin}: {why}"))?);
    }
    steps.sort_by_key(|step| step.at);
    Ok(steps)
}

fn parse_step(
    incident: &Incident,
    paged_at: u64,
    line: &str,
    origin: &str,
) -> Result<Step, String> {
    let line = line.to_lowercase();
    let words: Vec<&str> = line.split_whitespace().collect();
    let is_pattern = |it: &&str| it.starts_with('/') && it.contains([':', '*', '{', '<', ',', ';']);
    if words.first() == Some(&"shed") && words.iter().any(is_pattern) {
        return Err(
            "`shed` takes one literal path, without placeholders or wildcards, and applies \
                    to everything under it"
                .into(),
        );
    }
    let (words, at) = match words.iter().position(|word| *word == "at") {
        Some(at) => (&words[..at], parse_time(&words[at + 1..], paged_at)?),
        None if words.iter().any(|word| word.contains(':')) => {
            return Err(time_advice(paged_at));
        }
        None => (&words[..], paged_at),
    };
    let action = parse_action(incident, words)?;
    let text = match action {
        Action::Rollback(target) => format!("rollback {target}"),
        _ => words.join(" "),
    };
    Ok(Step {
        at,
        action,
        text,
        origin: origin.into(),
    })
}

fn time_advice(paged_at: u64) -> String {
    format!("write the time at the end, as in `at {}`", clock(paged_at))
}

fn parse_time(words: &[&str], paged_at: u64) -> Result<u64, String> {
    let fields = match words {
        [time] | [time, "utc"] => time.split(':').map(|it| it.parse::<u8>().ok()).collect(),
        _ => None,
    };
    let fields: Vec<u8> = fields.unwrap_or_default();
    let (hour, minute, second) = match fields[..] {
        [hour @ ..24, minute @ ..60] => (hour, minute, 0),
        [hour @ ..24, minute @ ..60, second @ ..60] => (hour, minute, second),
        _ => return Err(time_advice(paged_at)),
    };
    let time = u64::from(hour) * 3600 + u64::from(minute) * 60 + u64::from(second);
    let at = time.checked_sub(START).filter(|at| *at >= paged_at);
    at.ok_or_else(|| format!("you can't act before {}", clock(paged_at)))
}

fn parse_action(incident: &Incident, words: &[&str]) -> Result<Action, String> {
    let custom = incident.custom_actions.iter().map(|it| it.name);
    if let Some(name) = custom.clone().find(|name| words.first() == Some(name)) {
        return match words {
            [_] => Ok(Action::Custom(name)),
            _ => Err(format!("write `{name}` on its own")),
        };
    }
    match words {
        ["rollback", rest @ ..] | ["roll", "back", rest @ ..] => rollback(incident, rest),
        ["restart"] => Ok(Action::Restart(None)),
        ["restart", target] => Ok(Action::Restart(Some(target.to_string()))),
        ["restart", ..] => Err("write `restart SERVICE` or `restart POD`".into()),
        ["drain", pod] => Ok(Action::Drain(pod.to_string())),
        ["drain", ..] => Err("write `drain POD`".into()),
        ["scale", rest @ ..] => scale(rest)
            .ok_or_else(|| format!("write `scale SERVICE to N`, where N is from 0 to {MAX_PODS}")),
        ["shed", rest @ ..] => shed(rest)
            .ok_or("write `shed N%` or `shed N% of /PATH`, where N is from 0 to 100".into()),
        ["flag", rest @ ..] => flag(incident, rest),
        _ => {
            let mut verbs = vec!["restart", "drain", "scale", "shed"];
            verbs.extend((!incident.rollbacks.is_empty()).then_some("rollback"));
            verbs.extend((!incident.flags.is_empty()).then_some("flag"));
            verbs.extend(custom);
            Err(format!("an action starts with {}", one_of(&verbs)))
        }
    }
}

fn rollback(incident: &Incident, words: &[&str]) -> Result<Action, String> {
    let targets: Vec<&'static str> = incident.rollbacks.iter().map(|it| it.name).collect();
    let named = targets.iter().find(|target| words == [**target]);
    match (named, &targets[..], words) {
        (Some(target), ..) | (_, [target], []) => Ok(Action::Rollback(target)),
        (_, [], _) => Err("there is nothing to roll back".into()),
        _ => Err(format!("you can roll back {}", one_of(&targets))),
    }
}

fn scale(words: &[&str]) -> Option<Action> {
    let (service, pods) = match words {
        [pods] | ["to", pods] => (None, pods),
        [service, pods] | [service, "to", pods] => (Some(service.to_string()), pods),
        _ => return None,
    };
    let pods = pods.parse().ok().filter(|pods| *pods <= MAX_PODS)?;
    Some(Action::Scale(service, pods))
}

fn shed(words: &[&str]) -> Option<Action> {
    let (service, words) = match words {
        [service, rest @ ..] if !service.ends_with('%') => (Some(service.to_string()), rest),
        _ => (None, words),
    };
    let (percent, path) = match words {
        [percent] => (percent, "/"),
        [percent, path] | [percent, "of", path] if path.starts_with('/') => (percent, *path),
        _ => return None,
    };
    let percent = percent.strip_suffix('%')?.parse().ok();
    Some(Action::Shed {
        service,
        percent: percent.filter(|percent| *percent <= 100)?,
        path: path.into(),
    })
}

fn flag(incident: &Incident, words: &[&str]) -> Result<Action, String> {
    let flags: Vec<&'static str> = incident.flags.iter().map(|(it, _)| it.name).collect();
    if flags.is_empty() {
        return Err("there are no feature flags".into());
    }
    let [name, value @ ("on" | "off")] = words else {
        return Err("write `flag NAME on` or `flag NAME off`".into());
    };
    match flags.iter().find(|flag| *flag == name) {
        Some(flag) => Ok(Action::Flag(flag, *value == "on")),
        None => Err(format!("there is no such flag; choose {}", one_of(&flags))),
    }
}

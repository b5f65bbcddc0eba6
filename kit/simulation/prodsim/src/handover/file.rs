//! Parses `handover.txt`. None of these errors depends on the incident.

use test_events::Facts;

use super::prose::{has_any, is_one_of, without_remarks};
use super::{Fault, time};

pub(crate) const FILE: &str = "handover.txt";
const FIELDS: [&str; 5] = ["cause", "affected", "began", "trigger", "evidence"];
/// The names of the field for prose, which isn't graded.
const NOTES: &str = "notes note";
/// The labels that continue a value instead of starting an unknown field.
const CONTINUATIONS: &str = "also and node partition partitions pod pods replica route routes";
/// The longest value of a field other than `evidence`, which may have pasted logs.
const MAX_VALUE_CHARS: usize = 2000;
/// The number of [`Handover::ungraded`] lines that a message names.
const MAX_UNGRADED: usize = 10;

/// The learner's findings.
pub(crate) struct Handover {
    pub(super) cause: Fault,
    pub(super) affected: String,
    /// The seconds after the start of the simulation.
    pub(super) began: i64,
    pub(super) trigger: String,
    pub(super) evidence: String,
    /// A sentence about each line that looks like a finding, but wasn't read as one.
    pub(super) ungraded: Vec<String>,
    /// Changes when a finding does, but not when a comment or the notes do.
    pub(super) hash: u64,
}

impl Handover {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let (values, mut ungraded) = fields(text)?;
        ungraded.truncate(MAX_UNGRADED);
        Self::from_values(values, ungraded.clone()).map_err(|error| with_remarks(error, &ungraded))
    }

    fn from_values(values: [String; 5], ungraded: Vec<String>) -> Result<Self, String> {
        for (name, value) in FIELDS.iter().zip(&values) {
            if *name != "evidence" && value.chars().count() > MAX_VALUE_CHARS {
                return Err(format!(
                    "{FILE}: `{name}` and the lines that continue it have more than \
                     {MAX_VALUE_CHARS} characters; move the explanation to `notes`"
                ));
            }
        }

        let empty = FIELDS.iter().zip(&values).filter(|(_, it)| it.is_empty());
        let empty = Vec::from_iter(empty.map(|(name, _)| format!("`{name}`")));
        if !empty.is_empty() {
            let empty = empty.join(", ");
            return Err(format!(
                "{FILE} is incomplete: fill in {empty}, as HANDOVER.md describes"
            ));
        }
        let bytes = values.iter().flat_map(|it| it.bytes());
        let hash = bytes.fold(0_u64, |hash, it| hash.wrapping_mul(31) ^ u64::from(it));
        let [cause, affected, began, trigger, evidence] = values;
        Ok(Self {
            cause: Fault::named(&without_remarks(&cause)).ok_or(format!(
                "{FILE}: `cause` must be exactly one of the kinds in HANDOVER.md"
            ))?,
            affected: without_remarks(&affected),
            began: time::second(&began).map_err(|rule| format!("{FILE}: `began` {rule}"))?,
            trigger: without_remarks(&trigger),
            evidence: evidence.to_lowercase(),
            ungraded,
            hash,
        })
    }
}

/// Adds each remark to a message, on a line of its own.
pub(super) fn with_remarks(mut message: String, remarks: &[String]) -> String {
    for remark in remarks {
        message.push('\n');
        message.push_str(remark);
    }
    message
}

/// Words an error in a line, and reports its place.
fn error_on(line: usize, problem: &str) -> String {
    let message = format!("{FILE}, line {line}: {problem}");
    Facts::about(&message).place(FILE, line).report();
    message
}

/// Returns the value of each of the [`FIELDS`], and [`Handover::ungraded`]. A value can continue on
/// the next lines.
fn fields(text: &str) -> Result<([String; 5], Vec<String>), String> {
    let (mut values, mut ungraded): ([String; 5], _) = (Default::default(), Vec::new());
    let (mut current, mut in_prose) = (None::<usize>, false);
    for (whole, number) in text.lines().zip(1..) {
        let mut line = without_comment(whole);
        if line.is_empty() {
            continue;
        }
        let (name, value) = line.split_once([':', '=', '：']).unwrap_or_default();
        let name = name.trim_matches([' ', '\t', '-', '*', '`']).to_lowercase();
        // A pasted log line can start with anything.
        let may_continue =
            current.is_some_and(|it| values[it].is_empty() || FIELDS[it] == "evidence");
        let is_label = whole.starts_with(char::is_alphabetic)
            && !name.is_empty()
            && name
                .chars()
                .all(|it| it.is_alphabetic() || " _-".contains(it))
            && !has_any(&name, CONTINUATIONS);
        match FIELDS.iter().position(|it| *it == name) {
            Some(index) if values[index].is_empty() => (current, line) = (Some(index), value),
            Some(_) if in_prose => {
                ungraded.push(format!(
                    "Line {number} repeats `{name}`, so it counts as a note."
                ));
                current = None;
            }
            Some(_) => return Err(error_on(number, &format!("`{name}` appears twice"))),
            None if is_one_of(&name, NOTES) => (current, in_prose) = (None, true),
            None if is_label && !may_continue && (current.is_some() || !in_prose) => {
                ungraded.push(format!(
                    "Line {number} counts as a note, because `{name}` isn't a field."
                ));
                (current, in_prose) = (None, true);
            }
            None => {}
        }
        match current {
            Some(index) => append(&mut values[index], line),
            None if in_prose => {}
            None => {
                let rule = "start the line with a field's name, such as `cause:`, or with `#`";
                return Err(error_on(number, rule));
            }
        }
    }
    Ok((values, ungraded))
}

fn append(value: &mut String, line: &str) {
    if value.is_empty() {
        value.push_str(line.trim_start());
    } else {
        value.push(' ');
        value.push_str(line);
    }
}

/// Trims a line and removes its comment. The `#` in `revision #212` or `trace #da6ae5c5` starts none.
fn without_comment(line: &str) -> &str {
    let line = line.trim();
    let start = line.match_indices('#').find(|&(at, _)| {
        if !line[..at].ends_with(char::is_whitespace) {
            return at == 0;
        }
        let rest = &line[at + 1..];
        let word = rest.split(char::is_whitespace).next().unwrap_or_default();
        !word.contains(char::is_numeric) && rest.trim().parse::<u32>().is_err()
    });
    start.map_or(line, |(at, _)| line[..at].trim_end())
}

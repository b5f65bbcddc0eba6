//! Parses `handover.txt`. None of these errors depends on the incident.

use super::{Fault, time};

pub(crate) const FILE: &str = "handover.txt";
const FIELDS: [&str; 5] = ["cause", "affected", "began", "trigger", "evidence"];
/// The field for prose, which isn't graded.
const NOTES: &str = "notes";

/// The learner's findings.
pub(crate) struct Handover {
    pub(super) cause: Fault,
    pub(super) affected: String,
    /// The seconds after the start of the simulation.
    pub(super) began: i64,
    pub(super) trigger: String,
    pub(super) evidence: String,
    /// Changes when a finding does, but not when a comment or the notes do.
    pub(super) hash: u64,
}

impl Handover {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let values = fields(text)?;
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
            began: time::second(&began).ok_or(format!(
                "{FILE}: `began` must be a time with seconds, written as HH:MM:SS"
            ))?,
            trigger: without_remarks(&trigger),
            evidence: evidence.to_lowercase(),
            hash,
        })
    }
}

/// Returns the value of each of the [`FIELDS`]. A value can continue on the next lines.
fn fields(text: &str) -> Result<[String; 5], String> {
    let mut values: [String; 5] = Default::default();
    let (mut current, mut in_notes) = (None, false);
    for (line, number) in text.lines().map(str::trim).zip(1..) {
        let mut line = line.split(" # ").next().unwrap_or_default();
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let (name, value) = line.split_once([':', '=']).unwrap_or_default();
        let name = name.trim().to_lowercase();
        match FIELDS.iter().position(|it| *it == name) {
            Some(index) if values[index].is_empty() => (current, line) = (Some(index), value),
            Some(_) if in_notes => current = None,
            Some(_) => return Err(format!("{FILE}, line {number}: `{name}` appears twice")),
            None if name == NOTES => (current, in_notes) = (None, true),
            None => {}
        }
        match current {
            Some(index) => values[index] = format!("{} {line}", values[index]).trim().into(),
            None if in_notes => {}
            None => {
                return Err(format!(
                    "{FILE}, line {number}: start the line with a field's name, such as `cause:`, \
                     or with `#`"
                ));
            }
        }
    }
    Ok(values)
}

/// Removes the text in parentheses, unless there is nothing else.
fn without_remarks(text: &str) -> String {
    let mut depth = 0;
    let outside = String::from_iter(text.chars().filter(|it| {
        depth += i32::from(*it == '(') - i32::from(*it == ')');
        depth <= 0 && *it != ')'
    }));
    if outside.trim().is_empty() {
        text.into()
    } else {
        outside
    }
}

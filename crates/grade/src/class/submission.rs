//! Groups one student's entries of an export into attempts.

use std::cmp::Reverse;
use std::collections::HashMap;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::directory::Item;
use super::label::{Label, Role, is_number};
use super::metadata;
use crate::extract::Part;
use crate::record::Student;

/// The work of one student or group.
pub struct Submission {
    /// A name that is unique in the class.
    pub name: String,
    /// The authors according to the platform. Empty if the submission isn't from an export.
    pub students: Vec<Student>,
    pub late: bool,
    /// When the latest attempt was submitted, if the export says so.
    pub submitted: Option<Timestamp>,
    /// The files of each attempt, newest first.
    pub(crate) attempts: Vec<Vec<Part>>,
}

impl Submission {
    pub(super) fn new(name: String, mut entries: Vec<(Label<'_>, &Item)>) -> Self {
        entries.sort_by_key(|(label, _)| Reverse((label.attempt, label.upload)));
        let receipt = entries
            .iter()
            .find(|(label, _)| label.role == Role::Receipt);
        let student = receipt
            .and_then(|(_, item)| metadata::blackboard(&item.source))
            .filter(|student| name.ends_with(&format!("_{}", student.id)));
        let latest = entries.first().map(|(label, _)| label);
        let student = student.or_else(|| {
            let label = latest.filter(|label| !label.student.is_empty())?;
            Some(Student {
                name: label.student.into(),
                id: label.id.into(),
            })
        });
        let submitted =
            latest.and_then(|label| TimeZone::system().to_timestamp(label.attempt?).ok());
        Self {
            name,
            students: Vec::from_iter(student),
            late: latest.is_some_and(|label| label.late),
            submitted,
            attempts: attempts(&entries),
        }
    }
}

/// Splits entries, which are sorted newest first, into attempts. Blackboard names the attempt,
/// whereas on Canvas an upload replaces the earlier ones of the same file.
fn attempts(entries: &[(Label<'_>, &Item)]) -> Vec<Vec<Part>> {
    let mut attempts: Vec<Vec<Part>> = Vec::new();
    for entries in entries.chunk_by(|(one, _), (two, _)| one.attempt == two.attempt) {
        let first = attempts.len();
        attempts.push(Vec::new());
        let mut ages: HashMap<String, usize> = HashMap::new();
        for (label, item) in entries {
            let (name, age) = match label.role {
                Role::Receipt => continue,
                Role::Container => (None, 0),
                Role::File(name) if label.upload == 0 => (Some(name.into()), 0),
                Role::File(name) => {
                    let age = ages.entry(without_counter(name)).and_modify(|it| *it += 1);
                    (Some(name.into()), *age.or_default())
                }
            };
            if first + age == attempts.len() {
                attempts.push(Vec::new());
            }
            attempts[first + age].push(Part {
                name,
                source: item.source.clone(),
            });
        }
    }
    attempts
}

/// Removes the number that Canvas adds to a file name it has seen before, as in `lru-2.rs`.
fn without_counter(name: &str) -> String {
    let parts = name.split('.').map(|part| match part.rsplit_once('-') {
        Some((stem, counter)) if is_number(counter) => stem,
        _ => part,
    });
    parts.collect::<Vec<_>>().join(".")
}

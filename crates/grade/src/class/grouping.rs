//! Groups one student's entries of an export into attempts.

use std::cmp::Reverse;
use std::collections::HashMap;

use backlings_base::logging::LogError as _;
use jiff::tz::TimeZone;

use super::directory::Item;
use super::label::{Label, Role, is_number};
use super::metadata;
use crate::extract::Part;
use crate::record::Student;
use crate::submission::Submission;

/// An entry of an export, with its parsed name.
pub(super) type Entry<'a> = (Label<'a>, &'a Item);

/// Combines a student's entries into a submission.
pub(super) fn submission(name: String, mut entries: Vec<Entry<'_>>) -> Submission {
    entries.sort_by_key(|(label, _)| Reverse((label.attempt, label.upload)));
    let latest = entries.first().map(|(label, _)| label);

    let student = student_in_receipt(&name, &entries).or_else(|| student_in_label(latest?));
    let submitted = latest.and_then(|label| {
        let time = TimeZone::system().to_timestamp(label.attempt?);
        time.log_error("converting the time of an attempt")
    });

    Submission {
        name,
        students: student.into_iter().collect(),
        late: latest.is_some_and(|label| label.late),
        submitted,
        attempts: attempts(&entries),
    }
}

/// Returns the student in the latest Blackboard receipt, if they match the submission's name.
fn student_in_receipt(submission: &str, entries: &[Entry<'_>]) -> Option<Student> {
    let (_, receipt) = entries
        .iter()
        .find(|(label, _)| label.role == Role::Receipt)?;
    let student = metadata::blackboard(&receipt.source)?;

    submission
        .ends_with(&format!("_{}", student.id))
        .then_some(student)
}

fn student_in_label(label: &Label<'_>) -> Option<Student> {
    if label.student.is_empty() {
        return None;
    }

    Some(Student {
        name: label.student.into(),
        id: label.id.into(),
    })
}

/// Splits entries, which are sorted newest first, into attempts. Blackboard names the attempt,
/// whereas on Canvas an upload replaces the earlier ones of the same file.
fn attempts(entries: &[Entry<'_>]) -> Vec<Vec<Part>> {
    let mut attempts: Vec<Vec<Part>> = Vec::new();
    for same_attempt in entries.chunk_by(|(one, _), (two, _)| one.attempt == two.attempt) {
        attempts.extend(split_by_upload(same_attempt));
    }

    attempts
}

/// Puts the newest upload of each file in the first attempt, the one that it replaced in the second,
/// and so on. The entries are sorted newest first.
fn split_by_upload(entries: &[Entry<'_>]) -> Vec<Vec<Part>> {
    let mut attempts = vec![Vec::new()];
    let mut upload_counts: HashMap<String, usize> = HashMap::new();

    for (label, item) in entries {
        let name = match label.role {
            Role::Receipt => continue,
            Role::Container => None,
            Role::File(name) => Some(name),
        };

        // Only a file that was uploaded to Canvas has an upload ID, and can be replaced.
        let mut newer_uploads = 0;
        if let Some(name) = name
            && label.upload > 0
        {
            let count = upload_counts.entry(without_counter(name)).or_default();
            newer_uploads = *count;
            *count += 1;
        }

        if newer_uploads == attempts.len() {
            attempts.push(Vec::new());
        }
        attempts[newer_uploads].push(Part {
            name: name.map(String::from),
            source: item.source.clone(),
        });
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

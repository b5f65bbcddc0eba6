//! Reads students' names and IDs from the files that platforms add to an export.

use std::collections::HashMap;
use std::io::{BufRead as _, BufReader, Read as _};

use anyhow::Result;
use jiff::Timestamp;

use crate::record::Student;
use crate::source::Source;

pub(super) const GRADESCOPE_FILE: &str = "submission_metadata.yml";

/// Gradescope's metadata for one submission.
#[derive(Default)]
pub(super) struct Metadata {
    pub(super) students: Vec<Student>,
    pub(super) submitted: Option<Timestamp>,
}

/// Reads Gradescope's metadata, keyed by directory name. The file also holds the autograder output
/// of every submission, so it is scanned line by line instead of being loaded as a YAML document.
pub(super) fn gradescope(file: &Source) -> Result<HashMap<String, Metadata>> {
    const MAX_BYTES: u64 = 1 << 30;
    let mut all: Vec<(String, Metadata)> = Vec::new();
    let mut in_submitters = false;
    for line in BufReader::new(file.open()?.take(MAX_BYTES)).split(b'\n') {
        let line = line?;
        let line = String::from_utf8_lossy(&line);
        let line = line.trim_start_matches('\u{feff}').trim_end();
        if let Some(name) = line
            .strip_suffix(':')
            .filter(|it| it.starts_with("submission_"))
        {
            all.push((name.into(), Metadata::default()));
        }
        let Some((_, metadata)) = all.last_mut() else {
            continue;
        };
        if let Some(field) = line.strip_prefix("  :") {
            in_submitters = field == "submitters:";
            if let Some(time) = field.strip_prefix("created_at: ") {
                // `2030-01-02 12:00:00.000000000 -08:00`
                let time = scalar(time).replacen(' ', "T", 1).replace(' ', "");
                metadata.submitted = time.parse().ok();
            }
        } else if in_submitters {
            if line.starts_with("  - ") {
                metadata.students.push(Student::default());
            }
            let field = line.trim_start_matches([' ', '-']).split_once(": ");
            match (metadata.students.last_mut(), field) {
                (Some(student), Some((":name", name))) => student.name = scalar(name),
                (Some(student), Some((":sid", id))) if !scalar(id).is_empty() => {
                    student.id = scalar(id)
                }
                (Some(student), Some((":email", email))) if student.id.is_empty() => {
                    student.id = scalar(email)
                }
                _ => {}
            }
        }
    }
    Ok(all.into_iter().collect())
}

/// Removes the quotes from a single-line YAML scalar.
fn scalar(text: &str) -> String {
    let between = |quote| text.strip_prefix(quote)?.strip_suffix(quote);
    match (between('\''), between('"')) {
        (Some(inner), _) => inner.replace("''", "'"),
        (_, Some(inner)) => serde_json::from_str(text).unwrap_or_else(|_| inner.into()),
        _ => text.into(),
    }
}

/// Reads the first line of a Blackboard receipt, such as `Name: Ana Ruiz (aruiz)`, in any language.
pub(super) fn blackboard(receipt: &Source) -> Option<Student> {
    let mut start = Vec::new();
    receipt
        .open()
        .ok()?
        .take(512)
        .read_to_end(&mut start)
        .ok()?;
    let start = String::from_utf8_lossy(&start);
    // Chinese and Japanese use full-width punctuation.
    let (_, student) = start.lines().next()?.split_once([':', '：'])?;
    let student = student.trim_end().strip_suffix([')', '）'])?;
    let (name, id) = student.rsplit_once(['(', '（'])?;
    Some(Student {
        name: name.trim().into(),
        id: id.into(),
    })
}

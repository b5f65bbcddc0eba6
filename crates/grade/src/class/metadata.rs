//! Reads students' names and IDs from the files that platforms add to an export.

use std::collections::HashMap;
use std::io::Read as _;

use anyhow::{Result, ensure};
use backlings_base::encoding::{decode, decode_lossy};
use backlings_base::logging::LogError as _;
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use serde::Deserialize;
use yaml_serde::Value;

use crate::record::Student;
use crate::source::Source;

pub(super) const GRADESCOPE_FILE: &str = "submission_metadata.yml";

/// Gradescope's metadata for one submission.
pub(super) struct Metadata {
    pub(super) students: Vec<Student>,
    pub(super) submitted: Option<Timestamp>,
}

/// A submission in Gradescope's file, whose keys are Ruby symbols.
#[derive(Deserialize)]
struct GradescopeEntry {
    #[serde(rename = ":submitters")]
    submitters: Option<Vec<Submitter>>,
    #[serde(rename = ":created_at", default)]
    created_at: Value,
}

#[derive(Deserialize)]
struct Submitter {
    #[serde(rename = ":name")]
    name: Option<String>,
    #[serde(rename = ":sid")]
    student_id: Option<String>,
    #[serde(rename = ":email")]
    email: Option<String>,
}

impl From<GradescopeEntry> for Metadata {
    fn from(entry: GradescopeEntry) -> Self {
        let submitters = entry.submitters.unwrap_or_default();
        // Rails can write a time as an object, which has it in UTC and in the local zone.
        let time = entry.created_at.get("utc").unwrap_or(&entry.created_at);

        Self {
            students: submitters.into_iter().map(Student::from).collect(),
            submitted: time.as_str().and_then(parse_time),
        }
    }
}

impl From<Submitter> for Student {
    fn from(submitter: Submitter) -> Self {
        let student_id = submitter.student_id.filter(|id| !id.is_empty());

        Self {
            name: submitter.name.unwrap_or_default(),
            id: student_id.or(submitter.email).unwrap_or_default(),
        }
    }
}

/// Reads Gradescope's metadata, keyed by directory name.
pub(super) fn gradescope(file: &Source) -> Result<HashMap<String, Metadata>> {
    // The file also holds the autograder output of every submission.
    const MAX_BYTES: u64 = 1 << 30;

    let bytes = read_start(file, MAX_BYTES + 1)?;
    ensure!(
        bytes.len() as u64 <= MAX_BYTES,
        "the file is larger than 1 GiB"
    );

    parse_gradescope(&decode(&bytes)?)
}

fn parse_gradescope(text: &str) -> Result<HashMap<String, Metadata>> {
    // Separate documents can reuse an anchor's name, which the parser mixes up within one document.
    // They are only joined if one depends on another.
    let documents = split_documents(text);
    let entries = parse_entries(&documents).or_else(|_| parse_entries(&[documents.concat()]))?;

    Ok(entries
        .into_iter()
        .map(|(name, entry)| (name, entry.into()))
        .collect())
}

fn parse_entries(documents: &[String]) -> Result<HashMap<String, GradescopeEntry>> {
    let mut entries = HashMap::new();
    for document in documents.iter().filter(|it| !it.trim().is_empty()) {
        let parsed: HashMap<String, GradescopeEntry> = yaml_serde::from_str(document)?;
        entries.extend(parsed);
    }

    Ok(entries)
}

/// Splits the text at the markers that start and end a YAML document. In an export, more entries can
/// follow a `...` without a `---`, which the parser rejects.
fn split_documents(text: &str) -> Vec<String> {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let is_marker =
        |line: &&str| matches!(line.trim_end(), "---" | "...") || line.starts_with("%YAML");

    lines.split(is_marker).map(<[&str]>::concat).collect()
}

/// Parses a YAML timestamp, such as `2030-01-02 12:00:00.000000000 -08:00`. Without a zone, it is in
/// UTC.
fn parse_time(text: &str) -> Option<Timestamp> {
    let text = text.replacen(' ', "T", 1).replace(' ', "");
    if let Ok(time) = text.parse() {
        return Some(time);
    }

    let zoneless: DateTime = text.parse().log_error("parsing a submission time")?;
    Offset::UTC.to_timestamp(zoneless).ok()
}

/// Reads the first line of a Blackboard receipt, such as `Name: Ana Ruiz (aruiz)`, in any language.
pub(super) fn blackboard(receipt: &Source) -> Option<Student> {
    let start = read_start(receipt, 512).log_error("reading a Blackboard receipt")?;
    let start = decode_lossy(&start);

    // Chinese and Japanese use full-width punctuation.
    let (_, student) = start.lines().next()?.split_once([':', '：'])?;
    let student = student.trim_end().strip_suffix([')', '）'])?;
    let (name, id) = student.rsplit_once(['(', '（'])?;

    Some(Student {
        name: name.trim().into(),
        id: id.into(),
    })
}

fn read_start(file: &Source, max_bytes: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.open()?.take(max_bytes).read_to_end(&mut bytes)?;

    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_of_a_submission_time_is_read() {
        let text = "---
submission_1:
  :created_at: &1 2030-01-02 09:00:00.000000000 -08:00
submission_2:
  :created_at: *1
submission_3:
  :created_at: 2030-01-02 17:00:00
submission_4:
  :created_at: '2030-01-02T17:00:00Z'
submission_5:
  :created_at: !ruby/object:ActiveSupport::TimeWithZone
    utc: &2 2030-01-02 17:00:00.000000000 Z
    time: *2
";
        let all = parse_gradescope(text).unwrap();

        assert_eq!(all.len(), 5);
        for (name, metadata) in all {
            assert_eq!(
                metadata.submitted,
                "2030-01-02T17:00:00Z".parse().ok(),
                "{name}"
            );
        }
    }

    #[test]
    fn ids_stay_text_and_the_autograder_output_is_skipped() {
        let text = "submission_1:
  :results:
    binary: !binary /w==
    output: 'submission_2:

'
  :submitters:
  - :name: Ana
    :sid: 0070
    :email: ana@example.com
  - :name: \"B\\xE9n\"
    :sid:
    :email: ben@example.com
";
        let all = parse_gradescope(text).unwrap();

        let students = all["submission_1"].students.iter();
        let students: Vec<_> = students.map(|it| (&*it.name, &*it.id)).collect();
        assert_eq!(students, [("Ana", "0070"), ("Bén", "ben@example.com")]);
    }

    #[test]
    fn entries_may_be_separated_by_document_markers() {
        let entry = |number| {
            format!(
                "submission_{number}:\n  :submitters:\n  - :name: &1 Student {number}\n    \
                 :sid: *1\n  :results:\n    output: |+\n      ...\n\n"
            )
        };

        for separator in ["...\n", "...\r\n", "---\n", "...\n---\n"] {
            let text = format!("---\n{}...\n", [1, 2, 3].map(entry).join(separator));
            let all = parse_gradescope(&text).unwrap();

            assert_eq!(all.len(), 3, "{separator}");
            assert_eq!(all["submission_2"].students[0].id, "Student 2");
        }
    }

    #[test]
    fn an_alias_may_refer_to_an_entry_before_a_marker() {
        let text = "a:\n  :created_at: &1 2030-01-02 17:00:00\n...\nb:\n  :created_at: *1\n";
        assert!(parse_gradescope(text).unwrap()["b"].submitted.is_some());
    }
}

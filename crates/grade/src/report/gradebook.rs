//! Formats grades as a spreadsheet with one row per student.

use super::csv::cell;
use crate::{Grade, Record, Student};

/// Returns the header row, which takes the names of the exercises from any record. The byte order
/// mark makes Excel read the file as UTF-8.
pub(super) fn header(record: Option<&Record>) -> String {
    let grades = record.into_iter().flat_map(|record| &record.results);
    let exercises: String = grades.map(|grade| cell(&grade.exercise) + ",").collect();
    format!("\u{feff}student,id,{exercises}total,possible,late,flagged,submission,notes\r\n")
}

/// Returns one row for each author of a submission.
pub(super) fn rows(record: &Record) -> String {
    let number = |points: Option<usize>| points.map_or(String::new(), |it| it.to_string());
    let yes = |condition| if condition { "yes" } else { "" };
    let notes: Vec<String> = record.results.iter().filter_map(note).collect();

    let mut columns: Vec<String> = record.results.iter().map(points).map(number).collect();
    columns.extend([
        number(total(record)),
        record.results.len().to_string(),
        yes(record.late).into(),
        yes(record.is_flagged()).into(),
        cell(&record.submission),
        cell(&notes.join(" | ")),
    ]);
    let shared_columns = columns.join(",");

    authors(record)
        .iter()
        .map(|author| {
            format!(
                "{},{},{shared_columns}\r\n",
                cell(&author.name),
                cell(&author.id)
            )
        })
        .collect()
}

/// Returns a submission's authors. If the platform names none, the submission's name is used.
pub(super) fn authors(record: &Record) -> Vec<Student> {
    if !record.students.is_empty() {
        return record.students.clone();
    }
    vec![Student {
        name: record.submission.clone(),
        id: String::new(),
    }]
}

/// Returns a submission's points, or `None` if this machine couldn't grade all of it.
pub(super) fn total(record: &Record) -> Option<usize> {
    record.results.iter().map(points).sum()
}

/// Returns the points for an exercise, or `None` if this machine couldn't grade it.
fn points(grade: &Grade) -> Option<usize> {
    if grade.is_environment_error() {
        return None;
    }

    Some(grade.is_pass().into())
}

/// Explains a result that needs the teacher's attention.
fn note(grade: &Grade) -> Option<String> {
    if !grade.flagged && !grade.is_environment_error() {
        return None;
    }

    let text = match grade.note.as_str() {
        "" => grade.summary(),
        note => note,
    };
    Some(format!("{}: {text}", grade.exercise))
}

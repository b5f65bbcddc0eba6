//! Formats grades as a spreadsheet with one row per student.

use super::csv::cell;
use super::first_line;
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
    let points = record.results.iter().map(points);
    let notes: Vec<String> = record.results.iter().filter_map(note).collect();
    let columns = format!(
        "{}{},{},{},{},{},{}",
        points.map(|it| number(it) + ",").collect::<String>(),
        number(total(record)),
        record.results.len(),
        yes(record.late),
        yes(record.is_flagged()),
        cell(&record.submission),
        cell(&notes.join(" | "))
    );
    let rows = authors(record)
        .into_iter()
        .map(|it| format!("{},{},{columns}\r\n", cell(&it.name), cell(&it.id)));
    rows.collect()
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
    (!grade.is_environment_error()).then(|| grade.is_pass().into())
}

/// Explains a result that needs the teacher's attention.
fn note(grade: &Grade) -> Option<String> {
    let text = match grade.note.as_str() {
        _ if !grade.flagged && !grade.is_environment_error() => return None,
        "" => first_line(grade),
        note => note,
    };
    Some(format!("{}: {text}", grade.exercise))
}

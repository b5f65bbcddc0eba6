//! Formats grades for a terminal.

use backlings_base::text::{self, count};
use backlings_course::escape_controls;
use backlings_ui::{Mark, Style, Tone, output};

use crate::{Grade, GradeVerdict, Layout, Record, Results, Student};

const MAX_NAME_WIDTH: usize = 32;

pub(super) struct Table {
    name_width: usize,
    style: Style,
}

impl Table {
    pub(super) fn new(results: &Results<'_>) -> Self {
        let widest = results.names().map(|name| text::width(name)).max();

        Self {
            name_width: widest
                .unwrap_or(0)
                .clamp("submission".len(), MAX_NAME_WIDTH),
            style: Style::stdout(),
        }
    }

    pub(super) fn header(&self) -> String {
        let title = text::pad("submission", self.name_width);
        self.style.paint(Tone::Dim, format!("  {title}  passed")) + "\n"
    }

    /// Formats a submission's row, followed by one line per distinct failure reason and note.
    pub(super) fn rows(&self, record: &Record) -> String {
        let passed = record.count(Grade::is_pass);
        let all = record.results.len();
        let sign = self.style.sign(Mark::passed_if(passed == all));
        let name = text::pad(&escape_controls(&record.submission), self.name_width);
        let tags = tags(
            &record.submission,
            &record.students,
            record.late,
            record.is_flagged(),
        );

        format!(
            "{sign} {name}  {passed} of {all}{tags}\n{}{}",
            failures(record),
            notes(record)
        )
    }
}

pub(super) fn footer(perfect: usize, all: usize, layout: Option<Layout>) -> String {
    let submissions = count(all, "submission");
    let export = layout.map_or(String::new(), |layout| format!(" ({layout} export)"));

    format!("\n{perfect} of {submissions} passed all exercises{export}\n")
}

/// Returns the lines that explain a submission's failures. Adjacent exercises that fail for the same
/// reason share a line.
fn failures(record: &Record) -> String {
    let mut failed_grades: Vec<&Grade> = record
        .results
        .iter()
        .filter(|grade| !grade.is_pass())
        .collect();
    // The unattempted exercises come last, and share a line for each verdict.
    failed_grades.sort_by_key(|grade| grade.is_unattempted().then_some(grade.verdict));
    let groups = failed_grades.chunk_by(|one, two| {
        let has_same_reason = one.is_unattempted() || one.reason == two.reason;
        one.verdict == two.verdict && has_same_reason
    });

    let mut lines = String::new();
    for group in groups {
        let first = group[0];
        let mut line = format!("{}: {}", exercises(group), first.verdict.label());
        if first.verdict != GradeVerdict::NotStarted {
            line += &format!(": {}", first.summary());
        }
        lines += &detail(&line);
    }

    lines
}

fn notes(record: &Record) -> String {
    let noted: Vec<&Grade> = record
        .results
        .iter()
        .filter(|grade| !grade.note.is_empty())
        .collect();

    noted
        .chunk_by(|one, two| one.note == two.note)
        .map(|group| detail(&format!("{}: note: {}", exercises(group), group[0].note)))
        .collect()
}

/// Names the first exercise of a group that shares a line.
fn exercises(group: &[&Grade]) -> String {
    match group.len() {
        1 => group[0].exercise.clone(),
        size => format!("{} and {} more", group[0].exercise, size - 1),
    }
}

/// Formats an indented line below a submission's row.
pub(super) fn detail(text: &str) -> String {
    let line = format!("    {}", escape_controls(text).replace(['\r', '\n'], " "));
    match output::columns() {
        Some(columns) => text::wrap(&line, columns, "    ", "      ").join("\n") + "\n",
        None => line + "\n",
    }
}

/// Formats the end of a submission's row: the students, unless the submission is named after them,
/// and whether it is late or flagged.
pub(super) fn tags(submission: &str, students: &[Student], late: bool, flagged: bool) -> String {
    let mut tags = String::new();
    for Student { name, .. } in students {
        if !submission.contains(name) {
            tags += &format!("  {}", escape_controls(name).replace(['\r', '\n'], " "));
        }
    }

    if late {
        tags += "  [late]";
    }
    if flagged {
        tags += "  [flagged]";
    }

    tags
}

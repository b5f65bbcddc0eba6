//! `backlings grade --dry-run`: shows which file would be graded for whom.

use std::io::{self, Write};

use backlings_base::exit::{Exit, bail_usage};
use backlings_course::Exercise;
use serde::Serialize;

use super::csv::cell;
use super::format::GradeFormat;
use super::json;
use super::table::{detail, tags};
use crate::{Class, Finder, Finding, GradeVerdict, Student};

#[derive(Serialize)]
struct Plan<'a> {
    submission: &'a str,
    students: &'a [Student],
    late: bool,
    results: Vec<Choice<'a>>,
}

/// The file that would be graded for an exercise, or the verdict if there is none.
#[derive(Serialize)]
struct Choice<'a> {
    exercise: &'a str,
    file: Option<String>,
    verdict: Option<GradeVerdict>,
    reason: String,
    note: String,
    flagged: bool,
}

impl<'a> Choice<'a> {
    fn new(exercise: &'a Exercise, finding: Finding) -> Self {
        let (file, verdict, reason) = match finding.answer {
            Ok(answer) => (Some(answer.path), None, String::new()),
            Err((verdict, reason)) => (None, Some(verdict), reason),
        };
        Self {
            exercise: &exercise.name,
            // Nothing is judged, so any file that was found counts as passing.
            flagged: finding.flag.applies(file.is_some()),
            file,
            verdict,
            reason,
            note: finding.notes.join("; "),
        }
    }
}

pub fn print(
    class: &Class,
    exercises: &[&Exercise],
    finder: &Finder<'_>,
    format: GradeFormat,
) -> anyhow::Result<Exit> {
    let mut out = io::BufWriter::new(io::stdout().lock());
    write(&mut out, class, exercises, finder, format)?;
    out.flush()?;
    Ok(Exit::Passed)
}

/// Writes which file would be graded for each submission and exercise, without judging anything.
pub(crate) fn write(
    out: &mut dyn Write,
    class: &Class,
    exercises: &[&Exercise],
    finder: &Finder<'_>,
    format: GradeFormat,
) -> anyhow::Result<()> {
    let header = match format {
        GradeFormat::Table => String::new(),
        GradeFormat::Csv => "submission,exercise,file,verdict,reason,note,flagged\r\n".into(),
        GradeFormat::Json => json::header(Some(class.layout))?,
        GradeFormat::Junit | GradeFormat::Gradebook | GradeFormat::Canvas | GradeFormat::Moodle => {
            bail_usage!("--dry-run has no grades to report; use --format table, csv or json");
        }
    };
    out.write_all(header.as_bytes())?;

    for (index, submission) in class.submissions.iter().enumerate() {
        let findings = exercises.iter().zip(finder.find(submission));
        let plan = Plan {
            submission: &submission.name,
            students: &submission.students,
            late: submission.late,
            results: findings
                .map(|(exercise, finding)| Choice::new(exercise, finding))
                .collect(),
        };

        let text = match format {
            GradeFormat::Json => json::item(index, &plan)?,
            GradeFormat::Csv => csv(&plan),
            _ => table(&plan),
        };
        out.write_all(text.as_bytes())?;
    }

    if format == GradeFormat::Json {
        out.write_all(json::FOOTER.as_bytes())?;
    }
    Ok(())
}

fn table(plan: &Plan<'_>) -> String {
    let flagged = plan.results.iter().any(|choice| choice.flagged);
    let mut text = format!(
        "{}{}\n",
        plan.submission,
        tags(plan.submission, plan.students, plan.late, flagged)
    );

    for choice in &plan.results {
        let outcome = match choice.verdict {
            Some(verdict) => format!("{}: {}", verdict.label(), choice.reason),
            None => choice.file.clone().unwrap_or_default(),
        };
        text += &detail(&format!("{}: {outcome}", choice.exercise));
        if !choice.note.is_empty() {
            text += &detail(&format!("{}: note: {}", choice.exercise, choice.note));
        }
    }
    text
}

fn csv(plan: &Plan<'_>) -> String {
    let rows = plan.results.iter().map(|choice| {
        let cells = [
            plan.submission,
            choice.exercise,
            choice.file.as_deref().unwrap_or_default(),
            choice.verdict.map_or("", GradeVerdict::name),
            &choice.reason,
            &choice.note,
            if choice.flagged { "yes" } else { "" },
        ];
        cells.map(cell).join(",") + "\r\n"
    });
    rows.collect()
}

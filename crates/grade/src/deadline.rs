//! Marks late work. The journal remembers the deadline for later runs of the same class and exercises.

use std::fs::File;
use std::path::Path;
use std::str::FromStr;

use backlings_base::logging::LogError as _;
use backlings_base::text::count;
use backlings_course::Exercise;
use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use super::Class;
use super::journal::{Index, record_at};

/// What the teacher has said about the deadline.
#[derive(Clone, Copy, Debug)]
pub enum Due {
    At(Timestamp),
    Never,
}

impl FromStr for Due {
    type Err = &'static str;

    /// A date without a time includes that whole day.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if text.eq_ignore_ascii_case("none") {
            return Ok(Self::Never);
        }

        let local = if text.contains(':') {
            text.parse::<DateTime>()
        } else {
            text.parse::<Date>()
                .map(|date| date.at(23, 59, 59, 999_999_999))
        };
        let local = local.and_then(|time| TimeZone::system().to_timestamp(time));
        let time = text.parse::<Timestamp>().or(local);
        time.map(Self::At)
            .map_err(|_| "expected YYYY-MM-DD, \"YYYY-MM-DD HH:MM\" or none")
    }
}

/// A deadline, as the journal stores it.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Deadline {
    time: Timestamp,
    /// The sorted names of the exercises that it was set for. Unlike the journal's hash of the
    /// course, they stay the same when a test or backlings is updated.
    exercises: Vec<String>,
}

impl Deadline {
    fn local_time(&self) -> String {
        let time = self.time.to_zoned(TimeZone::system());
        time.strftime("%Y-%m-%d %H:%M %Z").to_string()
    }
}

/// Marks the late submissions in `class`. Without `due`, the deadline comes from the journal.
/// Returns the notes for the teacher.
pub fn mark_late(
    class: &mut Class,
    exercises: &[&Exercise],
    due: Option<Due>,
    journal: &Path,
) -> Vec<String> {
    let exercises = sorted(exercises.iter().map(|exercise| &exercise.name));
    let mut notes = Vec::new();
    match due {
        Some(Due::At(time)) => class.deadline = Some(Deadline { time, exercises }),
        Some(Due::Never) => {}
        None => notes.extend(restore(class, &exercises, journal)),
    }

    let Some(deadline) = &class.deadline else {
        return notes;
    };
    let mut undated = 0;
    for submission in &mut class.submissions {
        match submission.submitted {
            Some(time) => submission.late |= time > deadline.time,
            None => undated += 1,
        }
    }

    if undated > 0 {
        let submissions = count(undated, "submission");
        notes.push(format!(
            "--due has no effect on {submissions} without a submission time"
        ));
    }
    notes
}

/// Takes over the journal's deadline, and returns a note if it has one.
fn restore(class: &mut Class, exercises: &[String], journal: &Path) -> Option<String> {
    // Opening the journal for writing reports what is wrong with it. A pipe would block here.
    if !journal.is_file() {
        return None;
    }
    let file = File::open(journal).log_error("opening the journal for its deadline")?;
    let index = Index::read(&file).log_error("reading the journal's deadline")?;

    let is_same_class = is_same_class(class, &index);
    let Some(deadline) = &index.header.as_ref()?.deadline else {
        return is_same_class.then(|| restore_marks(class, exercises, &file, &index))?;
    };
    let time = deadline.local_time();
    if deadline.exercises != exercises || !is_same_class {
        let what = if is_same_class {
            "exercises"
        } else {
            "students"
        };
        return Some(format!(
            "not using the earlier deadline, {time}, because it was set for other {what}; pass \
             --due to mark late work"
        ));
    }

    class.deadline = Some(deadline.clone());
    Some(format!(
        "keeping the earlier deadline, {time}; change it with --due, or clear it with `--due none`"
    ))
}

/// Returns whether most students of the smaller run are in both. Some may submit late or be regraded
/// alone, and another class may have a few who repeat the course.
fn is_same_class(class: &Class, index: &Index) -> bool {
    let names = class.submissions.iter().map(|it| it.name.as_str());
    let in_both = names.filter(|name| index.lines.contains_key(*name)).count();
    let smaller = class.submissions.len().min(index.lines.len());
    smaller == 0 || in_both * 2 > smaller
}

/// Keeps the marks in a journal from release 0.18 or earlier, which didn't store their deadline.
fn restore_marks(
    class: &mut Class,
    exercises: &[String],
    file: &File,
    index: &Index,
) -> Option<String> {
    let was_late = |name: &str| {
        let record = record_at(file, *index.lines.get(name)?).log_error("reading a late mark")?;
        let graded = sorted(record.results.iter().map(|grade| &grade.exercise));
        Some(record.late && graded == exercises)
    };

    let mut marks = 0;
    for submission in &mut class.submissions {
        if submission.submitted.is_some() && was_late(&submission.name) == Some(true) {
            submission.late = true;
            marks += 1;
        }
    }

    (marks > 0).then(|| {
        format!(
            "keeping {} from an earlier deadline; pass --due to check new submissions too, or \
             clear the marks with `--due none`",
            count(marks, "late mark")
        )
    })
}

fn sorted<'a>(names: impl Iterator<Item = &'a String>) -> Vec<String> {
    let mut names = Vec::from_iter(names.cloned());
    names.sort();
    names
}

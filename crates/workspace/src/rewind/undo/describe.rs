//! Says what `undo` and `redo` will do or have done, in the same words for the command line and watch mode.

use backlings_base::paths;
use backlings_base::text::{count, first_few};
use backlings_course::Exercise;
use backlings_progress::{Direction, LaterWork, OperationKind, Store, Undoable};
use jiff::{SignedDuration, Timestamp};

use super::{Reversal, Reversed};
use crate::Workspace;
use crate::files::Replaced;

/// After this long, the learner may no longer remember what their last operation was.
const RECENT: SignedDuration = SignedDuration::from_mins(30);

/// Names an operation, so that the result can follow "Undo".
fn operation_name(undoable: &Undoable) -> String {
    let operation = &undoable.operation;
    let subject = match operation.count {
        0 | 1 => operation.exercise.clone(),
        number => format!(
            "{} and {}",
            operation.exercise,
            count(number - 1, "other exercise")
        ),
    };

    match operation.kind {
        OperationKind::Reset => format!("the reset of {subject}"),
        OperationKind::ResetPart => format!("the reset of a part of {subject}"),
        OperationKind::StartOver => "the reset of the whole course".into(),
        OperationKind::SwitchLanguage => format!("the switch of {subject} to another language"),
        OperationKind::Restore => format!("the restore of {subject}"),
        OperationKind::Review => format!("the start of your review of {subject}"),
        OperationKind::QueueReview => format!("queuing {subject} for review"),
        OperationKind::ResumeSchedule => "moving your schedule".into(),
        OperationKind::Skip => format!("skipping {subject}"),
        OperationKind::Unskip => format!("unskipping {subject}"),
        OperationKind::Join => format!("the switch to the starting code for {subject}"),
        OperationKind::Take => match undoable.taken_part {
            Some(part) => format!("taking the reference for part {part} of {subject}"),
            None => format!("taking the reference for {subject}"),
        },
        OperationKind::Patch => format!("applying the patch of {subject}"),
        OperationKind::Unknown => "the last operation".into(),
    }
}

impl Reversal<'_> {
    /// Names the operation, as in "the reset of two_sum".
    pub fn name(&self) -> String {
        operation_name(&self.undoable)
    }

    /// Returns what to ask before undoing an operation that is old, or that work has followed.
    pub fn question(&self, now: Timestamp, store: &Store) -> Option<String> {
        let age = now.duration_since(self.time());
        let mut question = format!("Undo {} from {}?", self.name(), ago(age));

        if self.takes_back_passes {
            question += " That also takes back what the reference passed.";
        }
        if let Some(warning) = self.warning(store) {
            return Some(format!("{question} {warning}"));
        }
        if self.takes_back_passes {
            return Some(question);
        }

        let is_surprising = age.abs() > RECENT || self.later_work != LaterWork::default();
        is_surprising.then(|| format!("{question} What you have done since then stays."))
    }

    /// Names the later work that would be replaced, if there is any.
    pub fn warning(&self, store: &Store) -> Option<String> {
        let edited = self.edited_code(store);
        let work = later_edits(&edited, &self.passes_with(&edited))?;
        Some(format!("That replaces {work}. The edits will be saved."))
    }

    pub(super) fn describe_skipped(&self, steps: &[Replaced]) -> Option<String> {
        let name = |step| {
            self.exercise_of(step)
                .map_or(paths::shown("solutions"), |it| code_name(&it))
        };
        let names = Vec::from_iter(steps.iter().map(name));
        (!names.is_empty()).then(|| {
            format!(
                "The code in {} is unchanged, because its snapshot is missing or damaged.",
                first_few(&names)
            )
        })
    }
}

impl Reversed {
    /// Names the operation, as in "the reset of two_sum".
    pub fn name(&self) -> String {
        operation_name(&self.undoable)
    }

    /// Returns the sentences about any files that couldn't be put back or saved as usual.
    pub fn exceptions(&self, workspace: &Workspace) -> Vec<String> {
        let saved = self.code.iter().map(|code| &code.saved);
        let moved = saved.flat_map(|saved| saved.moved_notes(workspace));
        self.remarks.iter().cloned().chain(moved).collect()
    }

    /// Returns a few sentences, however many exercises were affected.
    pub fn describe(&self, workspace: &Workspace) -> Vec<String> {
        let name = self.name();
        let when = ago(Timestamp::now().duration_since(self.undoable.at));
        let places = first_few(&Vec::from_iter(
            self.code.iter().map(|it| code_name(&it.exercise)),
        ));
        let (headline, code, way_back) = match self.undoable.direction {
            Direction::Undo => (
                format!("Undid {name} from {when}."),
                format!("Your code is back in {places}."),
                "Run `backlings redo` to reverse this.",
            ),
            Direction::Redo => (
                format!("Redid {name}, which you undid {when}."),
                format!("The code in {places} is as it was before the undo."),
                "Run `backlings undo` to go back.",
            ),
        };

        let mut lines = vec![headline];
        let edited = self.code.iter().filter(|it| it.was_edited);
        let edited = Vec::from_iter(edited.map(|it| it.exercise.clone()));
        if edited.len() < self.code.len() {
            lines.push(code);
        }
        if let Some(work) = later_edits(&edited, &self.later_passes) {
            lines.push(format!("That replaced {work}."));
        }
        if !self.later_passes.is_empty() && self.results.removed_passes.is_empty() {
            lines.push("Your passes still count.".into());
        }

        lines.extend(self.results.describe());
        lines.extend(self.remarks.clone());
        lines.push(way_back.into());
        lines.extend(self.describe_saved(workspace));
        lines
    }

    fn describe_saved(&self, workspace: &Workspace) -> Vec<String> {
        let mut lines = Vec::new();
        for code in &self.code {
            if let Some(snapshot) = &code.saved.path {
                let path = workspace.display_path(snapshot);
                if code.was_edited {
                    let name = code_name(&code.exercise);
                    lines.push(format!("Your later edits to {name} were saved in {path}"));
                } else if self.code.len() == 1 {
                    // After a bulk reset, the replaced code is just the starting code.
                    lines.push(format!("The replaced code was saved in {path}"));
                }
            }
            lines.extend(code.saved.moved_notes(workspace));
        }
        lines
    }
}

fn later_edits(edited: &[Exercise], passes: &[String]) -> Option<String> {
    if edited.is_empty() {
        return None;
    }

    let names = Vec::from_iter(edited.iter().map(code_name));
    let mut text = format!("your later edits to {}", first_few(&names));
    if passes == names {
        text += ", which passed";
    } else if !passes.is_empty() {
        text += &format!(", which passed {}", first_few(passes));
    }
    Some(text)
}

fn ago(age: SignedDuration) -> String {
    let minutes = age.as_mins();
    let (number, unit) = match minutes {
        // A clock is wrong, or was.
        ..0 => return "some time ago".into(),
        0 => return "a moment ago".into(),
        1..60 => (minutes, "minute"),
        60..1440 => (age.as_hours(), "hour"),
        _ => ((age.as_hours() + 12) / 24, "day"),
    };
    format!("{} ago", count(number as usize, unit))
}

/// Returns a project's directory, or else the exercise's name.
fn code_name(exercise: &Exercise) -> String {
    if exercise.is_stage() {
        paths::shown(exercise.code_dir())
    } else {
        exercise.name.clone()
    }
}

//! Reads the values of progress format 1, which releases up to 0.18 wrote. Nothing writes them now.
//!
//! The lines of the history are never rewritten, and Git may merge the keys of both formats into one
//! progress file. These values are therefore recognized by their shape.

mod language_keys;

use serde::Deserialize;

use crate::model::change::{Change, Key, json};
use crate::model::interview_plan::{InterviewPlan, TaskKind};
use crate::model::{FirstProject, Progress};
pub(crate) use language_keys::LanguageKeys;

/// The kinds of task that were stored as design exercises, each with the prefix of its name.
const TASK_PREFIXES: [(TaskKind, &str); 3] = [
    (TaskKind::Draft, "draft:"),
    (TaskKind::Reading, "chapter:"),
    (TaskKind::CapacitySheet, "sheet:"),
];

/// Converts the values of a stored change, so that they can be compared with today's.
pub(crate) fn convert_change(change: &mut Change) {
    for value in [&mut change.from, &mut change.to] {
        if change.key == Key::Languages
            && let Ok(keys) = LanguageKeys::deserialize(&*value)
        {
            *value = json(&keys.into_languages());
        } else if change.key == Key::InterviewPlan
            && let Ok(mut plan) = InterviewPlan::deserialize(&*value)
        {
            convert_tasks(&mut plan);
            *value = json(&plan);
        }
    }
}

/// Converts what was parsed from a progress file, in which the keys of format 1 count as unknown.
pub(crate) fn convert_progress(progress: &mut Progress) {
    let is_main_first = progress.other.remove("project_first");
    let other_project = progress.other.remove("other_project_first");
    if is_main_first == Some(toml::Value::Boolean(true)) {
        progress.first_project = Some(FirstProject::Main);
    } else if let Some(toml::Value::String(name)) = other_project {
        progress.first_project = Some(FirstProject::Named(name));
    }

    if let Some(plan) = &mut progress.interview_plan {
        convert_tasks(plan);
    }
}

/// Removes the keys that say how much of the history the passed parts reflect, and returns whether that
/// differs from `history_bytes`. Releases up to 0.13 didn't count parts, and 0.15 ignored subdivided ones.
pub(crate) fn take_parts_offsets(progress: &mut Progress, history_bytes: u64) -> bool {
    let mut take = |key| progress.other.remove(key)?.try_into::<u64>().ok();
    let of_parts = take("parts_history_bytes").unwrap_or(0);
    let of_subdivisions = take("subdivisions_history_bytes").unwrap_or(history_bytes);

    of_parts != history_bytes || of_subdivisions != history_bytes
}

fn convert_tasks(plan: &mut InterviewPlan) {
    for task in &mut plan.tasks {
        for (kind, prefix) in TASK_PREFIXES {
            if let Some(name) = task.name.as_ref().and_then(|it| it.strip_prefix(prefix)) {
                task.name = Some(name.into());
                task.kind = kind;
            }
        }
    }
}

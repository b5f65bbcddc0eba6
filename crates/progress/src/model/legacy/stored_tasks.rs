//! The tasks of an interview plan as they are stored.
//!
//! Earlier releases treat an unknown kind of task as corruption, so the newer kinds are stored as
//! design exercises with a prefixed name. To those releases, such a task is an exercise that was
//! removed from the course, which makes them replan.

use serde::{Deserialize, Deserializer, Serializer};

use crate::model::interview_plan::{Task, TaskKind};

const PREFIXES: [(TaskKind, &str); 3] = [
    (TaskKind::Draft, "draft:"),
    (TaskKind::Reading, "chapter:"),
    (TaskKind::CapacitySheet, "sheet:"),
];

pub(crate) fn serialize<S: Serializer>(tasks: &[Task], to: S) -> Result<S::Ok, S::Error> {
    to.collect_seq(tasks.iter().cloned().map(|mut task| {
        if let Some((_, prefix)) = PREFIXES.iter().find(|(kind, _)| *kind == task.kind) {
            task.kind = TaskKind::Design;
            task.name = task.name.map(|name| format!("{prefix}{name}"));
        }
        task
    }))
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<Task>, D::Error> {
    let mut tasks = Vec::<Task>::deserialize(from)?;
    for task in &mut tasks {
        for (kind, prefix) in PREFIXES {
            if let Some(name) = task.name.as_ref().and_then(|it| it.strip_prefix(prefix)) {
                (task.kind, task.name) = (kind, Some(name.into()));
            }
        }
    }
    Ok(tasks)
}

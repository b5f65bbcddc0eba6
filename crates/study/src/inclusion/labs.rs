//! Leaves labs and other exercises out of a selection when they can't run, and records why.

use backlings_base::text::count;
use backlings_course::Exercise;
use backlings_judge::{EnvironmentError, unavailable};

/// A note counts the skipped exercises if there are more than this.
const MAX_NAMED: usize = 40;

/// Exercises, usually labs, that are skipped for the same reason.
#[derive(serde::Serialize)]
pub struct SkippedLabs {
    pub exercises: Vec<String>,
    reason: String,
    help: String,
}

impl SkippedLabs {
    /// Groups the labs that have no usable server by the reason.
    pub fn among(exercises: &[&Exercise]) -> Vec<Self> {
        Self::grouped(exercises, unavailable)
    }

    /// Groups the exercises by the `reason` that they can't run, and leaves out those that have none.
    fn grouped(
        exercises: &[&Exercise],
        reason: impl Fn(&Exercise) -> Option<EnvironmentError>,
    ) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        for exercise in exercises {
            let Some(EnvironmentError { what, help }) = reason(exercise) else {
                continue;
            };
            let name = exercise.name.clone();
            match groups.iter_mut().find(|group| group.reason == what) {
                Some(group) => group.exercises.push(name),
                None => groups.push(Self {
                    exercises: vec![name],
                    reason: what,
                    help,
                }),
            }
        }
        groups
    }

    /// Removes the labs that have no usable server, unless the filters ask for them.
    pub fn remove(selected: &mut Vec<&Exercise>, filters: &[String]) -> Vec<Self> {
        Self::remove_for(selected, filters, unavailable)
    }

    /// Like [`Self::remove`], but for any `reason` that an exercise can't run.
    pub fn remove_for(
        selected: &mut Vec<&Exercise>,
        filters: &[String],
        reason: impl Fn(&Exercise) -> Option<EnvironmentError>,
    ) -> Vec<Self> {
        let removed = remove_unless_requested(selected, filters, |it| reason(it).is_some());
        Self::grouped(&removed, reason)
    }

    pub fn note(&self) -> String {
        let names = match self.exercises.len() {
            ..=MAX_NAMED => self.exercises.join(", "),
            number => count(number, "exercise"),
        };
        format!("Skipped {names}: {}. {}", self.reason, self.help)
    }
}

/// Removes and returns the exercises that `leave_out` matches, unless the filters ask for them.
pub fn remove_unless_requested<'c>(
    selected: &mut Vec<&'c Exercise>,
    filters: &[String],
    leave_out: impl Fn(&Exercise) -> bool,
) -> Vec<&'c Exercise> {
    let requested = requested(selected, filters, &leave_out);
    let is_requested = |name: &str| requested.iter().any(|it| it.name == name);
    let removed = selected.extract_if(.., |it| leave_out(it) && !is_requested(&it.name));
    removed.collect()
}

/// Returns the exercises that can't run but that the filters ask for, so skipping them would hide a
/// failure. The filters ask for an exercise if they name it, or if they select nothing that can
/// run. A `status=` filter doesn't count, because labs may be all that a learner has left.
pub fn requested<'c>(
    selected: &[&'c Exercise],
    filters: &[String],
    cannot_run: impl Fn(&Exercise) -> bool,
) -> Vec<&'c Exercise> {
    let by_status = filters.iter().any(|filter| filter.starts_with("status="));
    let nothing_else =
        !filters.is_empty() && !by_status && selected.iter().all(|it| cannot_run(it));
    let requested = |it: &&Exercise| cannot_run(it) && (nothing_else || filters.contains(&it.name));
    selected.iter().copied().filter(requested).collect()
}

/// Fails if the filters ask for a lab that has no usable server.
pub fn require_requested(
    selected: &[&Exercise],
    filters: &[String],
) -> Result<(), EnvironmentError> {
    let requested = requested(selected, filters, |it| unavailable(it).is_some());
    requested.into_iter().try_for_each(require_server)
}

/// Fails if `exercise` is a lab that has no usable server.
pub fn require_server(exercise: &Exercise) -> Result<(), EnvironmentError> {
    unavailable(exercise).map_or(Ok(()), |EnvironmentError { what, help }| {
        let kind = if exercise.edits_project() {
            exercise.kind.name()
        } else if exercise.lab_server().is_some() {
            "lab"
        } else {
            "exercise"
        };
        let what = format!("the {kind} {} can't run: {what}", exercise.name);
        Err(EnvironmentError { what, help })
    })
}

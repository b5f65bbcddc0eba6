//! Decides which of the selected exercises `backlings check` judges.

use backlings_base::exit::bail_usage;
use backlings_base::text::count;
use backlings_course::Exercise;
use backlings_study::labs::{self, SkippedLabs};
use backlings_study::{Optional, is_for_other_learners, why_optional};

use super::recheck::skip_other_toolchains;
use crate::projects::TicketRepository;
use crate::{Context, answers, files};

/// The exercises to judge, and the selected ones that are skipped.
#[derive(Default)]
pub struct CheckSelection {
    pub exercises: Vec<Exercise>,
    pub skipped_labs: Vec<SkippedLabs>,
    /// Project stages and closed tickets, which are only judged on request.
    pub skipped_stages: Vec<Exercise>,
}

/// Skips the exercises that can't run here, or that are only judged if the filters ask for them.
pub fn narrow_check(
    context: &Context,
    mut selected: Vec<&Exercise>,
    filters: &[String],
    on_note: impl Fn(String),
) -> anyhow::Result<CheckSelection> {
    let progress = context.store.progress();

    let left_out = labs::remove_unless_requested(&mut selected, filters, |exercise| {
        files::is_left_out(&context.workspace, exercise)
            || is_for_other_learners(progress, exercise)
    });
    let is_on_demand = files::layout(&context.workspace).is_on_demand();
    let (unopened, other_languages): (Vec<_>, Vec<_>) = left_out
        .into_iter()
        .partition(|it| is_on_demand && progress.languages.version_of(it).is_some());
    if !unopened.is_empty() {
        let exercises = count(unopened.len(), "exercise");
        on_note(format!(
            "not checked: {exercises} outside your roadmap that you haven't opened"
        ));
    }
    if !other_languages.is_empty() {
        let exercises = count(other_languages.len(), "exercise");
        on_note(format!("not checked: {exercises} outside your languages"));
    }

    // Not even a filter selects these, because they run the learner's Dockerfile without confinement.
    for stage in selected.extract_if(.., |it| it.runs_on_request()) {
        let name = &stage.name;
        if filters.contains(name) {
            bail_usage!(
                "{name} builds and runs your image, so it only runs with `backlings run {name}`"
            );
        }
        if !filters.is_empty() {
            on_note(format!(
                "not checked: {name}, which only runs with `backlings run {name}`"
            ));
        }
    }

    // A project is built only on request, because that can take minutes and need the network.
    let mut skipped_stages =
        labs::remove_unless_requested(&mut selected, filters, Exercise::edits_project);
    labs::remove_unless_requested(&mut selected, filters, |exercise| {
        why_optional(progress, exercise) == Some(Optional::ExtraStage)
    });

    // Opening a ticket would replace the one that the learner is working on.
    let closed_tickets = labs::remove_unless_requested(&mut selected, filters, |exercise| {
        TicketRepository::of(context, exercise).is_some_and(|it| !it.is_open())
    });
    skipped_stages.extend(closed_tickets);

    let mut skipped_labs = SkippedLabs::remove(&mut selected, filters);
    let versions: Vec<Exercise> = selected
        .into_iter()
        .map(|exercise| answers::version_to_recheck(context.working_copy(exercise), progress))
        .collect();
    let mut runnable_versions: Vec<&Exercise> = versions.iter().collect();
    skipped_labs.extend(skip_other_toolchains(
        context,
        &mut runnable_versions,
        filters,
    )?);

    Ok(CheckSelection {
        exercises: runnable_versions.into_iter().cloned().collect(),
        skipped_labs,
        skipped_stages: skipped_stages.into_iter().cloned().collect(),
    })
}

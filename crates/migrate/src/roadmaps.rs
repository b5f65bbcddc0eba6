//! Adapts the progress to a new revision of the course's roadmaps.

use backlings_course::Exercise;
use backlings_progress::Progress;
use backlings_study::roadmap_migration;
use backlings_workspace::{Context, files};

use crate::go_tickets;
use crate::read_only::was_saved;

/// Keeps the learner's place after any release of the course that rearranges its roadmaps.
pub(crate) fn keep_place(context: &mut Context) -> anyhow::Result<()> {
    let course = &context.course;
    let former_roadmaps = course.former_roadmaps()?;
    let revision = context.store.progress().roadmap_revision.unwrap_or(0);
    if revision >= former_roadmaps.revision {
        return Ok(());
    }

    log::info!(
        "migration of the roadmap from revision {revision} to {}",
        former_roadmaps.revision
    );
    let root = context.workspace.root();
    let former_progress = context.store.progress().clone();
    let is_on_demand = files::is_on_demand(&context.workspace);
    let was_offered = |exercise: &Exercise| {
        let is_new_ticket = revision <= go_tickets::LAST_REVISION_WITHOUT
            && go_tickets::was_optional(&former_progress, exercise);
        let was_available = root.join(exercise.shared_dir()).is_dir()
            || (is_on_demand && former_progress.languages.version_of(exercise).is_some());
        was_available && !is_new_ticket && !is_new_version(&former_progress, exercise, revision)
    };
    let result = context.store.update(|progress| {
        roadmap_migration::migrate(course, progress, &former_roadmaps, was_offered)
    });

    was_saved(result)?;
    Ok(())
}

/// Returns whether a pending exercise only came to the learner's languages after `revision`.
fn is_new_version(progress: &Progress, exercise: &Exercise, revision: u32) -> bool {
    let accepted = exercise
        .versions()
        .filter(|it| progress.languages.accepts(it.language()));
    let earliest = accepted.map(|version| version.since_revision).min();

    earliest.is_some_and(|since| since > revision) && !progress.is_done(&exercise.name)
}

//! Up to release 0.15, the tickets had no Go version. A Go learner did them in another language, or
//! not at all.

use backlings_course::{Exercise, Language};
use backlings_progress::Progress;
use backlings_workspace::projects::TicketRepository;
use backlings_workspace::{Context, languages};

use crate::read_only::was_saved;

/// The last revision of the roadmaps without Go tickets.
pub(crate) const LAST_REVISION_WITHOUT: u32 = 3;

/// Keeps the tickets that a Go learner has begun in their language.
pub(crate) fn keep_begun(context: &mut Context) -> anyhow::Result<()> {
    let tickets = begun_in_other_languages(context);
    if !tickets.is_empty() {
        log::info!("migration from 0.15: keeping the tickets {tickets:?}");
        was_saved(languages::keep_versions(context, tickets))?;
    }
    Ok(())
}

/// Returns the tickets that the learner would now get in Go but has begun in another language, each
/// with that language.
fn begun_in_other_languages(context: &Context) -> Vec<(String, Language)> {
    let progress = context.store.progress();

    let mut begun = Vec::new();
    for exercise in context.course.exercises() {
        if !defaults_to_go(progress, exercise) || opened(context, exercise).is_some() {
            continue;
        }

        for version in exercise.versions() {
            let Some(repository) = opened(context, version) else {
                continue;
            };

            // A ticket opened in Rust for someone who only writes Go, so they may just have looked.
            if progress.languages.accepts(version.language()) || repository.has_edits() {
                begun.push((exercise.name.clone(), version.language()));
            }
        }
    }
    begun
}

/// Returns whether an exercise is a ticket that only its Go version puts on the learner's roadmap.
pub(crate) fn was_optional(progress: &Progress, exercise: &Exercise) -> bool {
    let mut accepted = progress.languages.accepted().iter().copied();
    let had_version = accepted.any(|it| it != Language::Go && exercise.has_version(it));

    defaults_to_go(progress, exercise) && !had_version && !progress.is_done(&exercise.name)
}

fn defaults_to_go(progress: &Progress, exercise: &Exercise) -> bool {
    exercise.is_ticket()
        && exercise.language() == Language::Go
        && progress.languages.switched(&exercise.name).is_none()
}

/// Returns the repository of one version of a ticket, if that version has ever been opened.
fn opened<'a>(context: &'a Context, version: &'a Exercise) -> Option<TicketRepository<'a>> {
    TicketRepository::of(context, version).filter(|it| !it.is_new())
}

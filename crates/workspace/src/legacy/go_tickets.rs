//! Up to release 0.15, the tickets had no Go version. A Go learner did them in another language, or
//! not at all.

use backlings_course::{Exercise, Language};
use backlings_progress::Progress;

use crate::Context;
use crate::projects::TicketRepository;

/// The last revision of the roadmaps without Go tickets.
pub(super) const LAST_REVISION_WITHOUT: u32 = 3;

/// Returns the tickets that the learner would now get in Go but has begun in another language, each
/// with that language.
pub(super) fn begun_in_other_languages(context: &Context) -> Vec<(String, Language)> {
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
pub(super) fn was_optional(progress: &Progress, exercise: &Exercise) -> bool {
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

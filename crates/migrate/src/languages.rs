//! Adapts a workspace from before learners could choose the languages of all exercises.

use backlings_workspace::{Context, answers, languages};

use crate::read_only::was_saved;

/// Up to release 0.11, everyone had the exercises that only exist in Rust. They stay on the roadmap
/// if the learner has taken the warm-up or worked on any of them.
pub(crate) fn resolve_implied(context: &mut Context) -> anyhow::Result<()> {
    let progress = context.store.progress();
    let Some(language) = progress.languages.implied() else {
        return Ok(());
    };

    let keeps_language =
        progress.warm_up || languages::has_work_in(context, language, &progress.languages);
    log::info!(
        "migration from 0.11: keeping {}: {keeps_language}",
        language.name()
    );
    let result = context.store.update(|progress| {
        if keeps_language {
            progress.languages.add(language);
        } else {
            progress.languages.remove(language);
        }
        backlings_study::follow_languages(&context.course, progress);
    });

    if was_saved(result)? {
        languages::follow_languages(context)?;
        answers::mark_unselected_as_inactive(&context.workspace, &context.course)?;
    }
    Ok(())
}

/// Up to release 0.12, only the selected version of an exercise was tested, so the code in the
/// others must not be mistaken for a new answer.
pub(crate) fn mark_unselected_versions(context: &mut Context) -> anyhow::Result<()> {
    if !answers::tracks_inactive_answers(&context.workspace) {
        log::info!("migration from 0.12: marking the unselected versions as inactive");
        // Until this succeeds, every answer counts as old.
        let marked = answers::mark_unselected_as_inactive(&context.workspace, &context.course);
        was_saved(marked)?;
    }
    Ok(())
}

//! Adapts a workspace that an earlier release wrote. Each step knows whether it has been done, so
//! all of them run whenever a workspace opens. A read-only workspace stays as it is.
//!
//! Keys that can be converted without the course or the learner's files are handled where the
//! progress file is parsed.

use std::io;

use backlings_base::logging::LogError;
use backlings_course::Exercise;
use backlings_study::roadmap_migration;

use super::git_rules::add_git_rules;
use super::go_tickets;
use crate::{Context, answers, files, languages, setup};

type Step = fn(&mut Context) -> anyhow::Result<()>;

/// Runs every step, and returns the errors of those that failed.
pub fn migrate(context: &mut Context) -> Vec<anyhow::Error> {
    let steps: [Step; 5] = [
        from_0_14,
        from_0_15,
        from_0_11,
        from_0_12,
        from_former_roadmaps,
    ];

    let mut errors = Vec::new();
    for step in steps {
        if let Err(error) = step(context) {
            log::warn!("a migration failed: {error:#}");
            errors.push(error);
        }
    }
    errors
}

/// Returns whether a step has saved its changes. A failure is an error unless the workspace is
/// read-only. Either way, the next command tries again.
fn was_saved<T, E: Into<anyhow::Error>>(result: Result<T, E>) -> anyhow::Result<bool> {
    let Err(error) = result else {
        return Ok(true);
    };

    let error: anyhow::Error = error.into();
    if is_access_denied(&error) {
        log::info!("skipping a migration in a read-only workspace: {error:#}");
        return Ok(false);
    }
    Err(error.context("your progress could not be migrated to this release"))
}

fn is_access_denied(error: &anyhow::Error) -> bool {
    error
        .chain()
        .filter_map(|cause| cause.downcast_ref::<io::Error>())
        .any(|cause| {
            matches!(
                cause.kind(),
                io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem
            )
        })
}

/// Up to release 0.14, the learner's choices were only in the progress file, which Git couldn't merge.
/// This comes first, so that the history has the state that the other steps change. The Git rules
/// include those that 0.15 lacked.
fn from_0_14(context: &mut Context) -> anyhow::Result<()> {
    log::debug!("migration from 0.14: checking the history and the Git rules");

    let recorded = context.store.record_existing_state();
    if was_saved(recorded)? {
        add_git_rules(&context.workspace).log_error("adding the Git rules");
    }
    Ok(())
}

/// Up to release 0.15, the tickets had no Go version. Those that a Go learner has begun stay in their
/// language. This precedes the next step, which looks for work in the selected versions.
fn from_0_15(context: &mut Context) -> anyhow::Result<()> {
    let tickets = go_tickets::begun_in_other_languages(context);
    if !tickets.is_empty() {
        log::info!("migration from 0.15: keeping the tickets {tickets:?}");
        was_saved(languages::keep_versions(context, tickets))?;
    }
    Ok(())
}

/// Up to release 0.11, everyone had the exercises that only exist in Rust. They stay on the roadmap
/// if the learner has taken the warm-up or worked on any of them.
fn from_0_11(context: &mut Context) -> anyhow::Result<()> {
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
fn from_0_12(context: &mut Context) -> anyhow::Result<()> {
    if !answers::tracks_inactive_answers(&context.workspace) {
        log::info!("migration from 0.12: marking the unselected versions as inactive");
        // Until this succeeds, every answer counts as old.
        let marked = answers::mark_unselected_as_inactive(&context.workspace, &context.course);
        was_saved(marked)?;
    }
    Ok(())
}

/// Installs the versions that the learner's languages selected up to release 0.13, because scripts
/// for those releases write their answers there.
pub fn install_former_versions(context: &Context) -> anyhow::Result<()> {
    let course = &context.course;
    let workspace = &context.workspace;
    let accepted_languages = context.store.progress().languages.accepted();

    let mut versions = Vec::new();
    for exercise in course.exercises() {
        if exercise.since_revision == 0 || !workspace.dir(exercise).is_dir() {
            continue;
        }

        let former_version = accepted_languages
            .iter()
            .filter_map(|language| exercise.in_language(*language))
            .find(|version| version.since_revision == 0);
        versions.extend(former_version);
    }

    log::debug!(
        "migration from 0.13: {} former versions are needed",
        versions.len()
    );
    setup::install(workspace, course, &Vec::from_iter(&versions))
}

/// Keeps the learner's place after any release of the course that rearranges its roadmaps.
fn from_former_roadmaps(context: &mut Context) -> anyhow::Result<()> {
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
    let is_on_demand = files::layout(&context.workspace).is_on_demand();
    let was_offered = |exercise: &Exercise| {
        let is_new_ticket = revision <= go_tickets::LAST_REVISION_WITHOUT
            && go_tickets::was_optional(&former_progress, exercise);
        let was_available = root.join(exercise.shared_dir()).is_dir()
            || (is_on_demand && former_progress.languages.version_of(exercise).is_some());
        was_available && !is_new_ticket
    };
    let result = context.store.update(|progress| {
        roadmap_migration::migrate(course, progress, &former_roadmaps, was_offered)
    });

    was_saved(result)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::fixture;

    #[test]
    fn a_failed_migration_is_reported_and_tried_again() {
        let (_dir, mut context) = fixture::context();
        let history = context.workspace.state_paths().history;
        context.store.set_lock_timeout(Duration::ZERO);

        let lock = context.workspace.state_dir().lock().unwrap();
        let errors = migrate(&mut context);
        assert_eq!(errors.len(), 1, "{errors:?}");
        let note = format!("{:#}", errors[0]);
        assert!(note.contains("could not be migrated"), "{note}");
        assert!(note.contains("locked"), "{note}");
        assert!(!history.exists());

        drop(lock);
        assert!(migrate(&mut context).is_empty());
        assert!(history.exists());
    }

    #[test]
    fn a_read_only_workspace_skips_a_migration_without_an_error() {
        let error = io::Error::from(io::ErrorKind::ReadOnlyFilesystem);
        assert!(!was_saved::<(), _>(Err(error)).unwrap());
    }
}

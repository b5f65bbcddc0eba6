//! Brings what earlier releases stored in a workspace into today's form when the workspace opens.
//!
//! Git can bring back an old file at any time, so no step runs just once. Each one looks at the version
//! or the contents of what it migrates, and does nothing if that is current. A read-only workspace
//! stays as it is.

mod cargo_profiles;
mod git_rules;
mod go_tickets;
mod languages;
mod moved_crates;
mod read_only;
mod roadmaps;
mod unlogged_choices;

use backlings_workspace::Context;

enum Step {
    /// Converts what an earlier release stored.
    Convert(fn(&mut Context) -> anyhow::Result<()>),
    /// Writes generated files again, and returns notes about the edits to them that it saved.
    Regenerate(fn(&Context) -> Vec<String>),
}

/// The steps, in the order in which they run.
const STEPS: &[Step] = &[
    // The history needs the state that the other steps change.
    Step::Convert(unlogged_choices::record),
    Step::Convert(git_rules::add_missing),
    // The next step looks for work in the versions that this one selects.
    Step::Convert(go_tickets::keep_begun),
    Step::Convert(languages::resolve_implied),
    Step::Convert(languages::mark_unselected_versions),
    Step::Convert(roadmaps::keep_place),
    Step::Convert(cargo_profiles::keep_macros_unstripped),
    Step::Regenerate(moved_crates::follow),
];

/// Why a workspace is being opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Work,
    /// To show what an update would change, so no generated file is written again.
    Preview,
}

/// What the learner has to be told about a migration.
#[derive(Debug, Default)]
pub struct Outcome {
    /// The errors of the steps that failed.
    pub errors: Vec<anyhow::Error>,
    /// Notes about the files that were saved before they were replaced.
    pub notes: Vec<String>,
}

/// Runs the steps. One that fails doesn't stop the others.
pub fn migrate(context: &mut Context, purpose: Purpose) -> Outcome {
    let mut outcome = Outcome::default();
    for step in STEPS {
        match step {
            Step::Convert(convert) => {
                if let Err(error) = convert(context) {
                    log::warn!("a migration failed: {error:#}");
                    outcome.errors.push(error);
                }
            }
            Step::Regenerate(_) if purpose == Purpose::Preview => {}
            Step::Regenerate(regenerate) => outcome.notes.extend(regenerate(context)),
        }
    }
    outcome
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use test_support::hello;

    use super::*;

    #[test]
    fn a_failed_migration_is_reported_and_tried_again() {
        let (_dir, mut context) = hello::context();
        let history = context.workspace.state_paths().history;
        let git_rules = context.workspace.root().join(".gitattributes");
        context.store.set_lock_timeout(Duration::ZERO);

        let lock = context.workspace.state_dir().lock().unwrap();
        let errors = migrate(&mut context, Purpose::Work).errors;
        assert_eq!(errors.len(), 1, "{errors:?}");
        let note = format!("{:#}", errors[0]);
        assert!(note.contains("could not be migrated"), "{note}");
        assert!(note.contains("locked"), "{note}");
        assert!(!history.exists());
        assert!(!git_rules.exists());

        drop(lock);
        assert!(migrate(&mut context, Purpose::Work).errors.is_empty());
        assert!(history.exists());
        assert!(git_rules.exists());
    }
}

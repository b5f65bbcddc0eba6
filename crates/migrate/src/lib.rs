//! Brings what earlier releases stored in a workspace into today's form when the workspace opens.
//!
//! Git can bring back an old file at any time, so no step runs just once. Each one looks at the version
//! or the contents of what it migrates, and does nothing if that is current. A read-only workspace
//! stays as it is.

mod cargo_profiles;
#[cfg(test)]
#[path = "../../workspace/src/fixture/hello.rs"]
mod fixture;
mod git_rules;
mod go_tickets;
mod languages;
mod read_only;
mod roadmaps;
mod unlogged_choices;

use backlings_workspace::Context;

type Step = fn(&mut Context) -> anyhow::Result<()>;

/// The steps, in the order in which they run.
const STEPS: &[Step] = &[
    // The history needs the state that the other steps change.
    unlogged_choices::record,
    // The next step looks for work in the versions that this one selects.
    go_tickets::keep_begun,
    languages::resolve_implied,
    languages::mark_unselected_versions,
    roadmaps::keep_place,
    cargo_profiles::keep_macros_unstripped,
];

/// Runs every step, and returns the errors of those that failed.
pub fn migrate(context: &mut Context) -> Vec<anyhow::Error> {
    let mut errors = Vec::new();
    for step in STEPS {
        if let Err(error) = step(context) {
            log::warn!("a migration failed: {error:#}");
            errors.push(error);
        }
    }
    errors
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
}

//! Tells an exercise that a submitted workspace never installed from one whose files are missing.

use backlings_workspace::files::{LAYOUT_FILE, installs_on_demand};
use backlings_workspace::{BASE_COPIES, STATE};

use super::names::names;
use super::snapshot::progress_table;
use super::target::{Target, text};
use crate::extract::{Contents, PROGRESS};

/// Returns whether the submission is a workspace that installs its exercises on demand, and has no
/// trace of this one.
pub(super) fn is_unopened(target: &Target<'_>, contents: &Contents) -> bool {
    let read = |path: String| {
        let file = contents.found.iter().find(|it| it.path.ends_with(&path));
        file.map(text)
    };

    let layout = read(format!("{STATE}/{BASE_COPIES}/{LAYOUT_FILE}"));
    if !layout.is_some_and(|it| installs_on_demand(&it)) {
        return false;
    }

    // `git commit -a` leaves out a new exercise along with its base copies, but not its pass.
    let progress = read(format!("{STATE}/{PROGRESS}")).unwrap_or_default();
    let passes = progress_table(&progress, "done").unwrap_or_default();
    !names(target.exercise)
        .any(|name| contents.installed.contains(name) || passes.contains_key(name))
}

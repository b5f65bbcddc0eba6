//! The single copy of the Python kit in a workspace.
//!
//! Python looks for `practice` and `prelude` next to the file that imports them, so each exercise
//! has a *forwarder* of a few lines for each module that it imports. Symbolic links wouldn't survive
//! Windows, an archive or a sync program. The kit is at the root, where editors find it without any
//! settings.

use backlings_course::{Course, File, python};

use crate::Workspace;
use crate::files::{self, PYTHON_KIT};

/// Writes the kit's files that are missing or differ. Returns notes about those that were saved.
pub(crate) fn install_python_kit(
    workspace: &Workspace,
    course: &Course,
) -> anyhow::Result<Vec<String>> {
    if files::is_newer_than(workspace, course) {
        return Ok(Vec::new());
    }
    let modules = python::modules().filter_map(|name| {
        let bytes = course.bundle().file(python::KIT, name).ok()?.bytes;
        let name = format!("{PYTHON_KIT}/{name}");
        Some(File { name, bytes })
    });
    let modules = Vec::from_iter(modules);
    Ok(files::write_generated(workspace, &modules, "update")?)
}

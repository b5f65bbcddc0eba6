//! The course's files for an exercise, in the form that this workspace gets them.

use backlings_course::{Course, CourseError, Exercise, File};

use super::base_copies::base_copy;
use super::course_release::is_newer_than;
use super::layout::layout;
use crate::{WorkingCopy, Workspace};

/// The directory of a workspace that contains the Python kit.
pub const PYTHON_KIT: &str = "python_kit";

/// An exercise's files before the learner's changes.
pub(crate) struct StartingFiles {
    pub(crate) files: Vec<File>,
    /// Whether they come from a newer course than the loaded one.
    pub(crate) newer: bool,
}

/// Returns a version's original files as they belong in this workspace.
pub(crate) fn course_files(
    workspace: &Workspace,
    course: &Course,
    version: &Exercise,
) -> Result<Vec<File>, CourseError> {
    let mut files = course.original_files(version)?;
    let layout = layout(workspace);

    files.retain(|file| {
        let is_omitted = layout.omits(version, &file.name) || course.withholds(version, &file.name);
        // A shared base copy would only show that another exercise has the file.
        !is_omitted || workspace.base_dir(&version.dir()).join(&file.name).exists()
    });

    for file in &mut files {
        if version.is_from_python_kit(&file.name) {
            file.bytes = forwarder(&file.name);
        }
    }
    Ok(files)
}

/// Returns the forwarder for one of the kit's files.
fn forwarder(name: &str) -> Vec<u8> {
    let template = include_str!("../templates/forwarder.py.txt").replace("KIT", PYTHON_KIT);
    let module = name.trim_end_matches(".py");
    template.replace("MODULE", module).into_bytes()
}

/// Returns an exercise's unmodified files. If the workspace contains a newer course, that
/// course's files are used.
pub(crate) fn starting_files(copy: WorkingCopy<'_>) -> Result<StartingFiles, CourseError> {
    let workspace = copy.workspace;

    let mut files = course_files(workspace, copy.course, copy.exercise)?;
    let base_of = |file: &File| base_copy(workspace, copy.exercise, &file.name);
    let differs = |file: &File| base_of(file).is_some_and(|base| base != file.bytes);

    let newer = files.iter().any(differs) && is_newer_than(workspace, copy.course);
    if newer {
        for file in &mut files {
            if let Some(base) = base_of(file) {
                file.bytes = base;
            }
        }
    }
    Ok(StartingFiles { files, newer })
}

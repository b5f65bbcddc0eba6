//! Finds the line at which to open an exercise in the editor.

use backlings_base::encoding::decode_lossy;
use backlings_course::steps;
use backlings_judge::Location;

use crate::WorkingCopy;
use crate::projects::ProjectCode;

/// Returns the location of the first code that the learner has yet to write.
pub fn missing_code(copy: WorkingCopy<'_>) -> Option<Location> {
    let exercise = copy.exercise;
    let paths = if let Some(project) = ProjectCode::edited_in(copy) {
        vec![project.file_to_open()]
    } else {
        let dir = exercise.dir();
        Vec::from_iter(exercise.files.iter().map(|name| format!("{dir}/{name}")))
    };
    paths.iter().find_map(|path| {
        let bytes = std::fs::read(copy.workspace.root().join(path)).ok()?;
        let text = decode_lossy(&bytes);
        let step = steps::in_file(exercise, path, &text)
            .first()
            .map(|it| it.line);
        let line = step.or_else(|| Some(text.lines().position(is_unnumbered_step)? + 1))?;
        Some(Location::new(path, line))
    })
}

/// Recognizes the gaps in a project's starter and in a mock interview's stub.
fn is_unnumbered_step(line: &str) -> bool {
    let code = line.trim_start_matches([' ', '\t', '/', '#', '-']);
    ["TODO", "raise NotImplementedError"]
        .iter()
        .any(|marker| code.starts_with(marker))
        || code.contains(" starts here.")
}

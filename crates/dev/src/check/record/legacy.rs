//! Computes the key that releases up to 0.17 recorded, which covers comments and a diff's context.

use backlings_course::{ContentHash, Course, CourseError, Exercise};
use backlings_judge::fingerprint::{hash, text};

use super::own_files::{file_name, settings, sources};

pub(super) fn fingerprint(
    course: &Course,
    exercise: &Exercise,
) -> Result<ContentHash, CourseError> {
    let bundle = course.bundle();
    let mut files = Vec::new();
    for file in sources(course, exercise)? {
        files.push((file_name(&file.name), text(&file.bytes)));
    }

    for path in diffs(course, exercise)? {
        if bundle.contains(&path) {
            files.push((file_name(&path), changes(&bundle.text(&path)?)));
        }
    }
    Ok(hash(&settings(course, exercise)?, files))
}

/// Returns the paths at which the wrong answers, a stage's changes and a ticket's history may be.
fn diffs(course: &Course, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
    let wrong = format!("{}/wrong", exercise.solution_dir());
    let mut paths = course.bundle().list(&wrong)?;
    paths.retain(|path| path.ends_with(".diff"));
    if let Some(project) = course.project_of(exercise) {
        let language = project.language_of(exercise);
        paths.push(exercise.history_path(language));
        paths.push(Course::changes_path(exercise, language));
    }
    Ok(paths)
}

/// Returns a diff without its header, which has the hint, and without the line numbers, which
/// depend on the earlier stages.
fn changes(diff: &str) -> String {
    let lines = diff.lines().skip_while(|line| !line.starts_with("--- "));
    let lines: Vec<&str> = lines.filter(|line| !line.starts_with("@@ ")).collect();
    lines.join("\n")
}

//! Hashes the files in an exercise's own directories that can affect a verdict. Anything shared,
//! such as the kit or an earlier stage, is left out.

use backlings_course::project::STATEMENT;
use backlings_course::{ContentHash, Course, CourseError, Exercise};
use backlings_judge::fingerprint::{hash, text};

/// The keys of `exercise.toml` that can affect a verdict.
const SETTINGS: [&str; 14] = [
    "after",
    "causes",
    "data",
    "features",
    "files",
    "given",
    "group",
    "isolate",
    "kind",
    "learner_tests",
    "limits",
    "previous_version",
    "project",
    "server",
];

/// Hashes one variant's settings, sources and diffs.
pub(super) fn fingerprint(
    course: &Course,
    exercise: &Exercise,
) -> Result<ContentHash, CourseError> {
    let bundle = course.bundle();
    let mut files = Vec::new();
    for path in sources(course, exercise)? {
        if bundle.contains(&path) {
            files.push((file_name(&path), text(&bundle.read(&path)?)));
        }
    }

    for path in diffs(course, exercise)? {
        if bundle.contains(&path) {
            files.push((file_name(&path), changes(&bundle.text(&path)?)));
        }
    }

    // Only the settings that affect a verdict count, in a form that doesn't depend on their order.
    let spec_text = bundle.text(&format!("{}/exercise.toml", exercise.dir()))?;
    let spec: toml::Table = spec_text.parse().unwrap_or_default();
    let mut settings = serde_json::json!(SETTINGS.map(|key| spec.get(key)));
    settings.sort_all_objects();
    Ok(hash(&settings.to_string(), files))
}

/// Returns the paths at which the stub, the tests, the provided files and the solution may be.
fn sources(course: &Course, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
    let mut dirs = vec![exercise.dir(), exercise.solution_dir()];
    // The fixes for an incident's other causes are among its wrong answers.
    for cause in exercise.causes() {
        dirs.push(exercise.solution_dir_for(cause));
    }

    let mut files = course.original_files(exercise)?;
    if exercise.edits_project() {
        // A stage's statement doesn't affect any verdict.
        files.retain(|file| file.name != STATEMENT);
    }

    let mut paths = Vec::new();
    for file in &files {
        for dir in &dirs {
            paths.push(format!("{dir}/{}", file.name));
        }
    }

    // Some files are shared from another version's directory.
    for file in &files {
        let dir = course.source_dir(exercise, &file.name);
        if dir != exercise.dir() {
            paths.push(format!("{dir}/{}", file.name));
        }
    }
    Ok(paths)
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

/// Leaves out the directories, so that moving an exercise to another topic changes nothing.
fn file_name(path: &str) -> String {
    path.rsplit('/').next().unwrap_or(path).into()
}

//! Hashes whatever can affect a verdict in an exercise's own directories. A verification record is
//! outdated when this hash changes. It leaves out the following:
//!
//! - Comments and formatting in Rust, and blank lines and whole-line comments in Python and Go,
//!   except for directives such as `//go:build`.
//! - A diff's context lines, and how a stage is divided into commits. Every diff must still apply.
//! - Hints, titles, parts, `why:` lines, afterwords, a stage's README and line endings.
//! - A stage's optional patches, unless its tests name a `.diff` file.
//! - A stage's reference in another language than the project's default, unless the stage has a
//!   wrong answer in that language.
//! - Anything shared, such as the kit, an earlier stage or the compiler.
//!
//! Every character counts in other files, in a Python docstring, and in a source that a test may
//! read as text. That is a source in `data`, in another language than the tests, or whose name the
//! tests have in quotes. If a Python or Go test reads files, for example with `inspect.getsource`
//! or `//go:embed`, it is every source.

use std::collections::BTreeSet;

use backlings_course::project::{STATEMENT, patch};
use backlings_course::{
    ContentHash, Course, CourseError, Exercise, File, WrongAnswer, problem_text,
};
use backlings_judge::fingerprint::{Normalizer, hash};

use crate::check::target::{Target, TargetKind};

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

/// Hashes one variant's settings, sources and diffs. A diff counts by its effect on the code, so it
/// doesn't matter how it is written.
pub(super) fn fingerprint(
    course: &Course,
    exercise: &Exercise,
    targets: &[Target],
) -> Result<ContentHash, CourseError> {
    let normalizer = Normalizer::new(course, exercise)?;

    let mut files = Vec::new();
    for file in sources(course, exercise)? {
        let code = normalizer.code(&file.name, &file.bytes);
        files.push((file_name(&file.name), code));
    }

    let revisions = own_revisions(course, exercise)?;
    for (before, after) in revisions.iter().zip(revisions.iter().skip(1)) {
        files.push((String::new(), changed_lines(&normalizer, before, after)));
    }

    let mut hashed_languages = BTreeSet::new();
    let solution = course.solution(exercise)?;
    for target in targets {
        let TargetKind::Wrong(name) = &target.kind else {
            continue;
        };
        let base = course.wrong_answer_base(exercise, name, &solution)?;
        let mistake = if exercise.edits_project() {
            changed_lines(&normalizer, &base, &target.files)
        } else {
            changed_files(&normalizer, &base, &target.files)
        };
        files.push((name.clone(), mistake));

        // The reference in another language is only judged as the base of a wrong answer.
        if let Some(language) = WrongAnswer::language(name)
            && exercise.is_stage()
            && hashed_languages.insert(language)
        {
            let before = course.reference_before(exercise, language)?;
            files.push((String::new(), changed_lines(&normalizer, &before, &base)));
        }
    }
    Ok(hash(&settings(course, exercise)?, files))
}

/// Returns the settings that affect a verdict, in a form that doesn't depend on their order.
pub(super) fn settings(course: &Course, exercise: &Exercise) -> Result<String, CourseError> {
    let path = format!("{}/exercise.toml", exercise.dir());
    let spec: toml::Table = course.bundle().text(&path)?.parse().unwrap_or_default();

    let mut settings = serde_json::json!(SETTINGS.map(|key| spec.get(key)));
    settings.sort_all_objects();
    Ok(settings.to_string())
}

/// Returns the stub, the tests, the provided files and the solution, as the course stores them.
pub(super) fn sources(course: &Course, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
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

    let mut places = Vec::new();
    for file in &files {
        for dir in &dirs {
            places.push((dir.clone(), &file.name));
        }
    }

    // Some files are shared from another version's directory.
    for file in &files {
        let dir = course.source_dir(exercise, &file.name);
        if dir != exercise.dir() {
            places.push((dir, &file.name));
        }
    }

    let bundle = course.bundle();
    let mut sources = Vec::new();
    for (dir, name) in places {
        let path = format!("{dir}/{name}");
        if bundle.contains(&path) {
            sources.push(File::new(name, bundle.read(&path)?));
        }
    }
    Ok(sources)
}

/// Returns the code that a stage or a ticket builds on, followed by its own revisions that are judged.
fn own_revisions(course: &Course, exercise: &Exercise) -> Result<Vec<Vec<File>>, CourseError> {
    let mut revisions = Vec::new();
    if let Some(ticket) = exercise.ticket() {
        revisions.push(course.ticket_base(exercise, ticket.language)?);
        revisions.extend(course.merge_target(exercise)?);
    }
    if exercise.edits_project() {
        revisions.push(course.stub(exercise)?);
        revisions.push(course.solution(exercise)?);
    }
    Ok(revisions)
}

/// Returns the lines of code that differ between two revisions. The other lines and the line numbers
/// depend on the earlier stages.
fn changed_lines(normalizer: &Normalizer<'_>, before: &[File], after: &[File]) -> String {
    let code_only_in = |files: &[File], others: &[File]| -> Vec<File> {
        let changed = files.iter().filter(|file| !others.contains(file));
        changed.map(|file| in_lines(normalizer, file)).collect()
    };
    let diff = patch::diff(&code_only_in(before, after), &code_only_in(after, before));

    let lines = diff.split_inclusive('\n');
    lines
        .filter(|line| !line.starts_with([' ', '@', '\n']))
        .collect()
}

/// Returns a file's code in lines that a diff can compare. Rust's tokens have no line breaks of their
/// own.
fn in_lines(normalizer: &Normalizer<'_>, file: &File) -> File {
    let code = normalizer.code(&file.name, &file.bytes);
    if !file.name.ends_with(".rs") {
        return File::new(&file.name, code);
    }

    let mut lines = String::new();
    for line in code.split_inclusive([';', ',', '{', '}', ')']) {
        lines += line;
        lines.push('\n');
    }
    File::new(&file.name, lines)
}

/// Returns the code of the files that a wrong answer changes, so that the place of the mistake counts
/// too. The problem statement doesn't, because it may list the parts.
fn changed_files(normalizer: &Normalizer<'_>, solution: &[File], wrong: &[File]) -> String {
    let mut code = String::new();
    for file in wrong.iter().filter(|file| !solution.contains(file)) {
        let text = file.text();
        let statement = problem_text::header(&file.name, &text);
        let body = text.strip_prefix(statement).unwrap_or(&text);
        code += &format!("{}\n", file.name);
        code += &normalizer.code(&file.name, body.as_bytes());
    }
    code
}

/// Leaves out the directories, so that moving an exercise to another topic changes nothing.
pub(super) fn file_name(path: &str) -> String {
    path.rsplit('/').next().unwrap_or(path).into()
}

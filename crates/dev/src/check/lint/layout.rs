//! Checks the course's directories for missing and unexpected files.

use backlings_course::project::export::{FORMER_HASHES, README_TEMPLATE};
use backlings_course::{
    Course, Exercise, HouseRule, LEGACY_RECORD_FILES, RECORD_FILE, Runner, Topic, go, python,
};
use backlings_study::interview::design::Material;
use backlings_workspace::setup::SourceClone;

use super::words::too_short;
use crate::check::cache::full_run::FULL_RUN;
use crate::check::finding::{Finding, Rule};
use crate::check::is_official;

const MIN_README_WORDS: usize = 300;

/// Checks that a topic with exercises has a long enough README.
pub fn topic(course: &Course, topic: &Topic) -> Vec<Finding> {
    if topic.exercises.is_empty() {
        return Vec::new();
    }
    let path = format!("exercises/{}/README.md", topic.dir());
    match course.bundle().text(&path) {
        Ok(text) => too_short(&path, &text, MIN_README_WORDS),
        Err(error) => {
            vec![Finding::new(Rule::Files, path, error.to_string()).under(HouseRule::Texts)]
        }
    }
}

/// Reports directories and files that are not listed in the manifest.
pub(crate) fn unlisted_files(course: &Course) -> Vec<Finding> {
    let described = described_paths(course);

    let mut findings = Vec::new();
    for root in ["exercises", "solutions"] {
        let Ok(paths) = course.bundle().list(root) else {
            continue;
        };
        for path in paths {
            let is_generated =
                is_official(course) && path.starts_with(SourceClone::FINISHED_PROJECTS);
            if is_generated || described.contains(&path) || is_listed(course, &path) {
                continue;
            }

            // An unlisted exercise is reported once, and not for each of its files.
            // Its directory is `ROOT/TOPIC/NAME`.
            let place = path.split('/').take(3).collect::<Vec<_>>().join("/");
            let what = "not listed in info.toml: add it to its topic's `exercises`, or remove it";
            let finding = Finding::new(Rule::Files, place, what);
            if !findings.contains(&finding) {
                findings.push(finding);
            }
        }
    }
    findings
}

/// Returns the paths of the chapters, the design questions' material and the generated files.
fn described_paths(course: &Course) -> Vec<String> {
    let mut paths = vec![FULL_RUN.to_string(), go::MODULE.to_string()];
    for (topic, section) in course.sections() {
        paths.push(section.chapter_path(topic));
    }

    // A malformed guide is reported by `guide_errors`.
    let designs = course.guide().unwrap_or_default().designs;
    paths.extend(designs.iter().flat_map(Material::paths));
    paths
}

/// Returns whether a file belongs to a web client, a topic or an exercise in the manifest.
fn is_listed(course: &Course, path: &str) -> bool {
    let mut web_clients = course
        .projects()
        .iter()
        .flat_map(|project| &project.web_client);
    if web_clients.any(|client| client.file_name(path).is_some()) {
        return true;
    }

    let components: Vec<&str> = path.split('/').collect();
    match components[..] {
        // A page at this level is for the readers of the course's repository.
        [_, name] => name == ".keep" || name.ends_with(".md"),
        ["exercises", dir, "README.md"] => course.topics().iter().any(|topic| topic.dir() == dir),
        [_, dir, name, _, ..] => course.topics().iter().any(|topic| {
            topic.dir() == dir && topic.exercises.iter().any(|exercise| exercise == name)
        }),
        _ => false,
    }
}

/// Checks that the exercise and solution directories contain exactly the expected files.
pub fn exercise(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let diffs = super::stage::diffs(course, exercise);

    let mut exercise_files = exercise_files(course, exercise, diffs.in_exercise_dir);
    // Leave out the files that are shared from another version's directory.
    exercise_files.retain(|name| {
        exercise.files.contains(name) || course.source_dir(exercise, name) == exercise.dir()
    });
    let mut findings = check_directory(course, exercise, &exercise.dir(), &exercise_files);

    let mut solution_files = stored_files(exercise);
    solution_files.retain(|name| course.solution_dir_of(exercise, name) != exercise.dir());
    solution_files.extend(diffs.in_solution_dir);

    // `after.md` is in the solution directory unless several versions share it.
    let has_shared_afterword = exercise.afterword_dir() != exercise.solution_dir();
    if exercise.subdirectory().is_some() {
        findings.extend(check_shared_files(course, exercise));
    } else if has_shared_afterword {
        let path = format!("{}/after.md", exercise.afterword_dir());
        if !course.bundle().contains(&path) {
            findings
                .push(Finding::new(Rule::Files, path, "file is missing").under(HouseRule::Texts));
        }
    } else {
        solution_files.push("after.md".into());
    }
    findings.extend(check_directory(
        course,
        exercise,
        &exercise.solution_dir(),
        &solution_files,
    ));

    findings.extend(outside_causes(course, exercise));
    findings
}

/// Returns the learner's files that the course stores, which excludes seeds.
fn stored_files(exercise: &Exercise) -> Vec<String> {
    let mut names = exercise.files.clone();
    names.retain(|name| !exercise.is_seed(name));
    names
}

/// Returns the files that make up an exercise, including those that it shares with other versions.
fn exercise_files(course: &Course, exercise: &Exercise, diffs: Vec<String>) -> Vec<String> {
    let mut names = stored_files(exercise);
    for name in &exercise.given {
        if !exercise.is_from_python_kit(name) {
            names.push(name.clone());
        }
    }
    names.extend(diffs);

    if exercise.is_stage() && course.previous_stage(exercise).is_none() {
        for name in [README_TEMPLATE, FORMER_HASHES] {
            if course
                .bundle()
                .contains(&course.export_path(exercise, name))
            {
                names.push(name.into());
            }
        }
    }

    if exercise.has_tests_file() {
        names.push(exercise.tests_file());
    }
    names.push("exercise.toml".into());
    names
}

/// Checks the files that a version needs outside its subdirectories. If another version has no
/// subdirectory, its check covers the shared ones.
fn check_shared_files(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let mut kit_files = Vec::new();
    for name in &exercise.given {
        if exercise.is_from_python_kit(name) {
            kit_files.push(format!("{}/{name}", python::KIT));
        }
    }
    if exercise.runner() == Runner::Go {
        kit_files.push(format!("{}/go.mod", go::KIT));
    }

    let mut findings = Vec::new();
    let what = "file is missing: the tests import it, so copy it from the backlings repository";
    for path in kit_files {
        if !course.bundle().contains(&path) {
            findings.push(Finding::new(Rule::Files, path, what));
        }
    }

    let all_have_subdirectories = exercise
        .versions()
        .all(|version| version.subdirectory().is_some());
    if all_have_subdirectories {
        let check =
            |dir: String, name: &str| check_directory(course, exercise, &dir, &[name.into()]);
        findings.extend(check(exercise.shared_dir(), "exercise.toml"));
        findings.extend(check(exercise.solution_root(), "after.md"));
    }
    findings
}

/// Reports the solution files of an incident with several causes that belong to none of them.
fn outside_causes(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    if exercise.causes().is_empty() {
        return Vec::new();
    }

    let root = exercise.solution_root();
    let what = "unexpected file: move it to the directory of one of the `causes`, or remove it";
    let paths = course.bundle().list(&root).unwrap_or_default().into_iter();
    paths
        .filter(|path| !belongs_to_variant(exercise, path) && *path != exercise.record_path())
        .map(|path| Finding::new(Rule::Files, path, what))
        .collect()
}

/// Returns whether a solution file belongs to one of the exercise's causes or versions.
fn belongs_to_variant(exercise: &Exercise, path: &str) -> bool {
    let root = exercise.solution_root();
    let is_in = |dir: &str| path.starts_with(&format!("{root}/{dir}/"));
    if exercise.causes().iter().any(|cause| is_in(cause)) {
        return true;
    }

    exercise.versions().any(|version| {
        version.subdirectory().is_some_and(is_in)
            || path == format!("{}/after.md", version.afterword_dir())
    })
}

/// Checks that `dir` contains exactly the `expected_files`. Wrong answers and the files of other
/// versions are checked elsewhere.
fn check_directory(
    course: &Course,
    exercise: &Exercise,
    dir: &str,
    expected_files: &[String],
) -> Vec<Finding> {
    let paths = match course.bundle().list(dir) {
        Ok(paths) => paths,
        Err(error) => return vec![Finding::new(Rule::Files, dir, error.to_string())],
    };
    let name_of = |path: &str| path[dir.len() + 1..].to_string();

    let mut findings = Vec::new();
    for name in expected_files {
        if paths.iter().any(|path| name_of(path) == *name) {
            continue;
        }
        let mut finding = Finding::new(Rule::Files, format!("{dir}/{name}"), "file is missing");
        if name == "after.md" {
            finding = finding.under(HouseRule::Texts);
        }
        findings.push(finding);
    }

    for path in &paths {
        let name = name_of(path);
        if !expected_files.contains(&name) && !is_checked_elsewhere(course, exercise, dir, &name) {
            let what = "unexpected file: remove it, or list it in exercise.toml";
            findings.push(Finding::new(Rule::Files, path, what));
        }
    }
    findings
}

/// Returns whether the file `name` in `dir` is a record, a wrong answer or part of another version.
fn is_checked_elsewhere(course: &Course, exercise: &Exercise, dir: &str, name: &str) -> bool {
    let is_record = name == RECORD_FILE || LEGACY_RECORD_FILES.contains(&name);
    let is_wrong_answer = name.starts_with("wrong/") && name.ends_with(".diff");
    if dir.starts_with("solutions/") && (is_record || is_wrong_answer) {
        return true;
    }

    let entry = name.split('/').next().unwrap_or_default();
    exercise.versions().any(|version| {
        let is_provided =
            version.given.iter().any(|given| given == name) || name == version.tests_file();
        version.subdirectory() == Some(entry)
            || version.is_foreign(entry)
            || (is_provided && course.source_dir(version, name) == dir)
    })
}

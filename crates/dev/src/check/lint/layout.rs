//! Checks the course's directories for missing and unexpected files.

use backlings_course::project::export::{FORMER_HASHES, README_TEMPLATE};
use backlings_course::{
    Course, Exercise, HouseRule, LEGACY_RECORD_FILES, RECORD_FILE, Runner, Topic, go, python,
};
use backlings_study::interview::design::Material;

use super::words::too_short;
use crate::check::cache::full_run::FULL_RUN;
use crate::check::finding::{Finding, Rule};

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
    let mut found = Vec::new();
    let chapters = course.sections();
    let chapters: Vec<String> = chapters
        .map(|(topic, section)| section.chapter_path(topic))
        .collect();
    // A malformed guide is reported by `guide_errors`.
    let designs = course.guide().unwrap_or_default().designs;
    let material: Vec<String> = designs.iter().flat_map(Material::paths).collect();
    let web_clients = Vec::from_iter(course.projects().iter().flat_map(|it| &it.web_client));
    for part in ["exercises", "solutions"] {
        let Ok(paths) = course.bundle().list(part) else {
            continue;
        };
        for path in paths {
            let mut parts = path.split('/').skip(1);
            let (first, second, third) = (parts.next(), parts.next(), parts.next());
            let known = match (first, second, third) {
                (Some(".keep"), None, None) => true,
                (Some("README.md"), None, None) if part == "solutions" => true,
                _ if path == FULL_RUN || path == go::MODULE || material.contains(&path) => true,
                _ if web_clients.iter().any(|it| it.file_name(&path).is_some()) => true,
                (Some(topic), Some("README.md"), None) if part == "exercises" => {
                    course.topics().iter().any(|known| known.dir() == topic)
                }
                (Some(_), Some(_), None) if chapters.contains(&path) => true,
                (Some(topic), Some(name), Some(_)) => course.topics().iter().any(|known| {
                    known.dir() == topic && known.exercises.iter().any(|each| each == name)
                }),
                _ => false,
            };
            if known {
                continue;
            }
            let shown = match (first, second, third) {
                (Some(topic), Some(name), Some(_)) => format!("{part}/{topic}/{name}"),
                _ => path,
            };
            let what = "not listed in info.toml: add it to its topic's `exercises`, or remove it";
            let finding = Finding::new(Rule::Files, shown, what);
            if !found.contains(&finding) {
                found.push(finding);
            }
        }
    }
    found
}

/// Checks that the exercise and solution directories contain exactly the expected files.
pub fn exercise(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let own = exercise.files.iter().map(String::as_str);
    let own = own.filter(|name| !exercise.is_seed(name));
    let given = exercise
        .given
        .iter()
        .filter(|name| !exercise.is_from_python_kit(name));
    let (given, tests) = (given.map(String::as_str), exercise.tests_file());
    let [starters, references] = super::stage::diffs(course, exercise);
    let for_export = [README_TEMPLATE, FORMER_HASHES].into_iter().filter(|name| {
        let is_first_stage = exercise.is_stage() && course.previous_stage(exercise).is_none();
        is_first_stage
            && course
                .bundle()
                .contains(&course.export_path(exercise, name))
    });
    let exercise_files: Vec<&str> = own
        .clone()
        .chain(given)
        .chain(starters.iter().map(String::as_str))
        .chain(for_export)
        .chain([&tests, "exercise.toml"])
        .filter(|name| {
            exercise.files.iter().any(|own| own == name)
                || course.source_dir(exercise, name) == exercise.dir()
        })
        .collect();
    let solved = own.filter(|name| course.solution_dir_of(exercise, name) != exercise.dir());
    let solved = solved.chain(references.iter().map(String::as_str));
    let mut solution_files: Vec<&str> = solved.collect();
    let check = |dir: String, wanted: &[&str]| directory(course, exercise, &dir, wanted);
    let mut found = check(exercise.dir(), &exercise_files);
    if exercise.subdirectory().is_some() {
        found.extend(around_subdirectory(course, exercise));
    } else if exercise.afterword_dir() != exercise.solution_dir() {
        let path = format!("{}/after.md", exercise.afterword_dir());
        if !course.bundle().contains(&path) {
            found.push(Finding::new(Rule::Files, path, "file is missing").under(HouseRule::Texts));
        }
    } else {
        solution_files.push("after.md");
    }
    found.extend(check(exercise.solution_dir(), &solution_files));
    found.extend(outside_causes(course, exercise));
    found
}

/// Checks the files that a version needs outside its subdirectories. If another version has no
/// subdirectory, its check covers the shared ones.
fn around_subdirectory(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let helper = exercise
        .given
        .iter()
        .filter(|name| exercise.is_from_python_kit(name))
        .map(|name| format!("{}/{name}", python::KIT));
    let go_kit = (exercise.runner() == Runner::Go).then(|| format!("{}/go.mod", go::KIT));
    let missing = helper
        .chain(go_kit)
        .filter(|path| !course.bundle().contains(path));
    let what = "file is missing: the tests import it, so copy it from the backlings repository";
    let mut found: Vec<Finding> = missing
        .map(|path| Finding::new(Rule::Files, path, what))
        .collect();
    if exercise.versions().all(|it| it.subdirectory().is_some()) {
        let check = |dir: String, name| directory(course, exercise, &dir, &[name]);
        found.extend(check(exercise.shared_dir(), "exercise.toml"));
        found.extend(check(exercise.solution_root(), "after.md"));
    }
    found
}

/// Reports the solution files of an incident with several causes that belong to none of them.
fn outside_causes(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    if exercise.causes().is_empty() {
        return Vec::new();
    }
    let root = exercise.solution_root();
    let is_known = |path: &String| {
        let is_in = |dir: &str| path.starts_with(&format!("{root}/{dir}/"));
        let has_it = |version: &Exercise| {
            version.subdirectory().is_some_and(is_in)
                || *path == format!("{}/after.md", version.afterword_dir())
        };
        exercise.causes().iter().any(|cause| is_in(cause)) || exercise.versions().any(has_it)
    };
    let what = "unexpected file: move it to the directory of one of the `causes`, or remove it";
    let paths = course.bundle().list(&root).unwrap_or_default().into_iter();
    paths
        .filter(|path| !is_known(path) && *path != exercise.record_path())
        .map(|path| Finding::new(Rule::Files, path, what))
        .collect()
}

/// Checks that `dir` contains exactly the `wanted` files. Wrong answers and the files of other
/// versions are checked elsewhere.
fn directory(course: &Course, exercise: &Exercise, dir: &str, wanted: &[&str]) -> Vec<Finding> {
    let present = match course.bundle().list(dir) {
        Ok(present) => present,
        Err(error) => return vec![Finding::new(Rule::Files, dir, error.to_string())],
    };
    let name = |path: &str| path[dir.len() + 1..].to_string();
    let missing = wanted
        .iter()
        .filter(|wanted| !present.iter().any(|path| name(path) == **wanted))
        .map(|wanted| {
            let missing = Finding::new(Rule::Files, format!("{dir}/{wanted}"), "file is missing");
            match *wanted {
                "after.md" => missing.under(HouseRule::Texts),
                _ => missing,
            }
        });
    let unexpected = present
        .iter()
        .filter(|path| {
            let name = name(path);
            let is_record = name == RECORD_FILE || LEGACY_RECORD_FILES.contains(&name.as_str());
            let kept = is_record || name.starts_with("wrong/") && name.ends_with(".diff");
            let in_solution = dir.starts_with("solutions/");
            let entry = name.split('/').next().unwrap_or_default();
            let is_elsewhere = exercise.versions().any(|it| {
                let is_provided = it.given.contains(&name) || name == it.tests_file();
                it.subdirectory() == Some(entry)
                    || it.is_foreign(entry)
                    || (is_provided && course.source_dir(it, &name) == dir)
            });
            !(in_solution && kept || is_elsewhere || wanted.contains(&name.as_str()))
        })
        .map(|path| {
            Finding::new(
                Rule::Files,
                path,
                "unexpected file: remove it, or list it in exercise.toml",
            )
        });
    missing.chain(unexpected).collect()
}

//! Checks that `MAP.md` is true for every stage at which a learner can get it.

use backlings_course::File;

const TASK_HEADING: &str = "## Where to start";

/// Returns the names in backticks that look like a file, a directory or a pattern of files.
fn paths(map: &str) -> impl Iterator<Item = &str> {
    let names = map.split('`').skip(1).step_by(2);
    names.filter(|name| name.contains('.') || name.ends_with('/'))
}

fn exists(files: &[File], path: &str) -> bool {
    files.iter().any(|file| match path.strip_prefix('*') {
        Some(ending) => file.name.ends_with(ending),
        None if path.ends_with('/') => file.name.starts_with(path),
        None => file.name == path,
    })
}

#[test]
fn a_map_names_only_existing_files_and_only_its_own_stages_task() {
    let course = backlings::official::course().unwrap();
    let mut borrowed_maps = 0;

    for stage in course.exercises().iter().filter(|it| it.is_stage()) {
        for &language in course.project_languages(stage) {
            let Some(map) = course.nearest_map(stage, language).unwrap() else {
                continue;
            };
            let place = format!("{} in {language}", stage.name);

            let files = course.reference_before(stage, language).unwrap();
            for path in paths(&map) {
                assert!(exists(&files, path), "{place} has no {path}");
            }
            for section in map.split("\n## ") {
                assert!(paths(section).next().is_some(), "{place}: {section}");
            }

            if course.map_path(stage, language).is_none() {
                borrowed_maps += 1;
                // Only a task addresses the learner.
                let mut words = map.split(|it: char| !it.is_alphabetic());
                let has_task = words.any(|word| word.eq_ignore_ascii_case("you"));
                assert!(!has_task && !map.contains(TASK_HEADING), "{place}:\n{map}");
            }
        }
    }
    assert!(borrowed_maps > 0);
}

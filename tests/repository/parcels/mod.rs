//! Runs the references of `parcels` through the combined faults in `scenarios.rs`.

use std::fs;

use backlings_course::{Course, Language};
use backlings_judge::TestFilter;

use super::stages::assert_passes;
use super::{course_files, root};

const LAST_STAGE: &str = "parcels_consumer";

#[test]
#[ignore = "needs outside tools"]
fn deep_parcels_references_survive_combined_faults() {
    // In a copy of the course, the scenarios take the place of a stage's tests.
    let copy = tempfile::tempdir().unwrap();
    for path in course_files().into_iter().chain(["info.toml".into()]) {
        let target = copy.path().join(&path);
        fs::create_dir_all(target.parent().unwrap()).unwrap();
        fs::copy(root().join(&path), target).unwrap();
    }

    let course = Course::from_dir(copy.path()).unwrap();
    let stage = course.exercise(LAST_STAGE).unwrap();
    let tests = copy.path().join(stage.root_path());
    fs::write(tests, include_str!("scenarios.rs")).unwrap();

    for language in [Language::Python, Language::Go, Language::Rust] {
        println!("Testing {}", language.name());
        let reference = course.reference_after(stage, language).unwrap();
        let own_tests = Some(TestFilter::Contains(String::new()));
        assert_passes(&course, stage, reference, own_tests);
    }
}

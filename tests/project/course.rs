//! The official course passes the author's gate, and can be walked.

use super::{course_files, root, run};

/// Every stub fails as it should, every solution passes, and what has no proof is judged; of the proved wrong answers,
/// each commit tries others. Cargo is asked about three versions of each exercise.
#[test]
fn the_gate_finds_nothing() {
    let checked = run(
        env!("CARGO_BIN_EXE_backlings"),
        &["dev", "check", "--sample", "--repeat=1", "--format", "json"],
    );
    let report: serde_json::Value = serde_json::from_slice(&checked.stdout).unwrap();
    let exercises = report["exercises"].as_array().map_or(0, Vec::len);
    assert!(
        exercises >= 460,
        "only {exercises} exercises were checked: {report:#}"
    );
}

/// The beginning of the first roadmap; `backlings dev walk junior` goes all of it.
#[cfg(unix)]
#[test]
fn whoever_has_the_right_answers_gets_on() {
    let walked = run(
        env!("CARGO_BIN_EXE_backlings"),
        &["dev", "walk", "junior", "--count", "12"],
    );
    let said = String::from_utf8(walked.stdout).unwrap();
    assert!(
        said.contains("12 exercises passed") && said.contains("4 chapters opened"),
        "{said}"
    );
}

/// The course stands alone: nothing in it depends on where it was written.
#[test]
fn no_absolute_paths_of_a_machine_are_in_the_track() {
    let own = root().to_str().unwrap();
    // `/tmp/bank.db` says nothing of a clone in `/tmp/b`.
    let tells = |text: String| {
        let mut after = text.split(own).skip(1);
        after.any(|rest| !rest.starts_with(char::is_alphanumeric))
    };
    let mut telling = course_files();
    telling.retain(|file| std::fs::read_to_string(root().join(file)).is_ok_and(tells));
    assert!(telling.is_empty(), "{telling:?}");
}

//! Checks that the kit writes the markers that backlings recognizes.

use std::collections::HashSet;
use std::fs;

use backlings_judge::markers;

use super::root;

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

/// Returns a kit file's code without its comments, docstrings and unit tests. Its only line breaks
/// are those that its strings print, and it has no `::`, so neither a parameter such as `expected: u32`
/// nor a path such as `Request::new` passes for a marker.
fn code_of(path: &str) -> String {
    // The slashes of a URL don't start a comment.
    let source = read(&format!("kit/{path}")).replace("://", ":");
    let is_python = path.ends_with(".py");

    let code = if is_python {
        source.split("\"\"\"").step_by(2).collect()
    } else {
        source.split("#[cfg(test)]").next().unwrap().to_string()
    };

    let comment = if is_python { "# " } else { "//" };
    let lines = code.lines().map(|line| line.split(comment).next().unwrap());
    let code = lines.map(str::trim_start).collect::<Vec<_>>().join("\n");

    // A backslash at the end of a line continues a string.
    let one_line = code.replace("\\\n", "").replace('\n', " ");
    one_line.replace("\\n", "\n").replace("::", " ")
}

#[track_caller]
fn assert_written(marker: &str, writers: &[&str]) {
    for path in writers {
        assert!(
            code_of(path).contains(marker),
            "kit/{path} doesn't write {marker:?}, which crates/judge/src/verdict/markers.rs expects"
        );
    }
}

#[test]
fn unfinished_code() {
    assert_written(
        markers::TODO_PREFIX,
        &[
            "testing/learner-files/src/queries.rs",
            "testing/learner-files/src/sql.rs",
            "labs/bash-runner/src/source.rs",
        ],
    );
}

#[test]
fn text_that_varies_between_runs() {
    assert_written(
        markers::CASE_LINE,
        &[
            "testing/seeded/src/lib.rs",
            "labs/database-lab/src/database.rs",
            "labs/database-lab/src/redis.rs",
        ],
    );

    // The line break comes from the text that precedes these markers.
    let transcript = markers::TRANSCRIPT.trim_start_matches('\n');
    assert_written(
        transcript,
        &[
            "testing/loopback/src/client.rs",
            "projects/orders-tests/src/trace.rs",
        ],
    );

    let growth = [
        "testing/counted/src/growth.rs",
        "python/practice_growth.py",
        "go/problem/growth.go",
    ];
    assert_written(markers::GROWS_TOO_FAST, &growth);
}

#[test]
fn text_that_is_rewritten() {
    assert_written(markers::INFINITE_LOOP, &["testing/counted/src/counts.rs"]);
    // A deadline adds the question mark separately.
    let question = markers::INFINITE_LOOP.trim_end_matches('?');
    assert_written(question, &["testing/counted/src/deadline.rs"]);
}

#[test]
fn comparisons_on_one_line() {
    let comparison = format!(
        "{}{{expected:?}},{}",
        markers::INLINE_EXPECTED,
        markers::INLINE_ACTUAL
    );
    assert_written(
        &comparison,
        &["tool-sims/clustersim/src/cluster/autoscaler.rs"],
    );
}

#[test]
fn the_kit_reads_the_commands_that_reproduce_a_failure() {
    assert!(code_of("testing/seeded/src/lib.rs").contains("BACKLINGS_RUN_COMMAND"));

    let hint = code_of("simulation/prodsim/src/incident/replay_hint.rs");
    assert!(hint.contains("BACKLINGS_INSPECT_COMMAND"));
}

#[test]
fn every_marker_is_tested() {
    // The names of wrong answers come from the course, so `parts` checks their prefix.
    let tests = read("tests/repository/markers.rs") + &read("tests/repository/parts.rs");
    let is_separator = |character: char| !character.is_alphanumeric() && character != '_';
    let words: HashSet<&str> = tests.split(is_separator).collect();

    let module = read("crates/judge/src/verdict/markers.rs");
    for declaration in module.split("pub const ").skip(1) {
        let (name, _) = declaration.split_once(':').unwrap();
        assert!(words.contains(name), "no test checks who writes {name}");
    }
}

//! The sources are as tidy as we ask of exercises.

use super::run;

#[test]
fn sources_are_formatted() {
    run("cargo", &["fmt", "--all", "--check"]);
}

#[test]
fn the_linter_has_nothing_to_say() {
    run(
        "cargo",
        &[
            "clippy",
            "--workspace",
            "--all-targets",
            "--quiet",
            "--",
            "-D",
            "warnings",
        ],
    );
}

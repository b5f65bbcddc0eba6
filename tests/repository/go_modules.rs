//! Keeps the output of a build with Debian's Go modules out of the projects' diffs. Its checksums
//! and some of its versions don't exist upstream, so they would break a learner's build.

use std::fs;

use super::{course_files, root};

const RELEASES: &str = include_str!("../../tools/setup/go-modules.txt");

/// Returns whether a line of `go.mod` is free of anything but a listed, direct requirement.
fn is_allowed(line: &str) -> bool {
    let words = line.split_whitespace().skip_while(|it| *it == "require");
    match Vec::from_iter(words).as_slice() {
        [] | ["(" | ")"] | ["module" | "go", _] | ["//", ..] => true,
        words => RELEASES.lines().any(|it| it == words.join(" ")),
    }
}

/// Returns the lines that a diff must not add.
fn forbidden_lines(diff: &str) -> Vec<&str> {
    let mut file = "";
    let mut found = Vec::new();
    for line in diff.lines() {
        if let Some(path) = line.strip_prefix("+++ ") {
            file = path;
        } else if let Some(added) = line.strip_prefix('+')
            && (file.ends_with("/go.sum") || file.ends_with("/go.mod") && !is_allowed(added))
        {
            found.push(added);
        }
    }
    found
}

#[test]
fn go_projects_have_only_released_direct_requirements_and_no_checksums() {
    for path in course_files().iter().filter(|it| it.ends_with(".diff")) {
        let diff = fs::read_to_string(root().join(path)).unwrap();
        let lines = forbidden_lines(&diff);
        assert!(
            lines.is_empty(),
            "{path} adds {lines:#?}\nLeave out go.sum and indirect requirements, and use the \
             versions in tools/setup/go-modules.txt."
        );
    }
}

#[test]
fn the_output_of_a_go_build_is_recognized() {
    let release = RELEASES.lines().last().unwrap();
    for (file, line) in [
        ("go.sum", format!("{release} h1:AAAA")),
        ("go.mod", format!("\t{release} // indirect")),
        ("go.mod", format!("require {release}9")),
        ("go.mod", "\tgithub.com/jackc/pgservicefile v0.0.0".into()),
        ("go.mod", "toolchain go1.26.3".into()),
    ] {
        let diff = format!("+++ b/go.mod\n+require {release}\n+++ b/{file}\n+{line}\n");
        assert_eq!(forbidden_lines(&diff), [&line]);
    }
}

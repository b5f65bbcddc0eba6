//! Every command that we show can be pasted into a stock zsh, and changes only what belongs to the
//! course. `dev check` covers the exercises.

use std::collections::BTreeSet;
use std::fs;

use backlings_course::Course;
use backlings_dev::check::{Finding, check_commands};

use crate::{files, root};

/// Asserts that `check` finds nothing in the files that have one of these endings.
fn assert_clean(paths: &BTreeSet<String>, endings: &[&str], check: fn(&str, &str) -> Vec<Finding>) {
    let mut problems = Vec::new();
    for path in paths {
        if endings.iter().any(|ending| path.ends_with(ending)) {
            let text = fs::read_to_string(root().join(path)).unwrap();
            let findings = check(path, &text);
            problems.extend(findings.iter().map(|it| format!("{path}: {}", it.what)));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn the_commands_in_the_manual_can_be_pasted() {
    let mut paths = BTreeSet::from(["README.md", "CONTRIBUTING.md"].map(String::from));
    for dir in ["docs", "course", "kit", "tools", "crates"] {
        files(dir, &mut paths);
    }
    assert_clean(&paths, &[".md", ".md.txt", ".toml"], check_commands);
}

/// A learner gets these with a starter, or when they take a stage's solution.
#[test]
fn the_commands_in_the_projects_readmes_can_be_pasted() {
    let course = Course::from_dir(root()).unwrap();
    let mut problems = BTreeSet::new();
    for project in course.projects() {
        let stage = course.stages(&project.name)[0];
        for &language in &project.languages {
            let revisions = course.project_versions(stage, language).unwrap();
            for file in revisions
                .iter()
                .flatten()
                .filter(|it| it.name.ends_with(".md"))
            {
                let path = format!("{}/{}/{}", project.name, language.name(), file.name);
                let text = file.text();
                for finding in check_commands(&path, &text) {
                    problems.insert(format!("{path}: {}", finding.what));
                }
                if text.contains("--from-literal") {
                    problems.insert(format!("{path}: `ps` shows a secret that is an argument"));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn the_commands_in_messages_can_be_pasted() {
    let mut paths = BTreeSet::new();
    for dir in ["src", "crates", "kit"] {
        files(dir, &mut paths);
    }

    // A message has its commands in backticks, as Markdown does.
    assert_clean(&paths, &[".rs"], |_, source| {
        let (code, _tests) = source.split_once("\nmod tests {").unwrap_or((source, ""));
        let lines = code.lines().map(str::trim);
        lines
            .filter(|line| line.contains('`') && !line.starts_with("//"))
            .flat_map(|line| check_commands("message.md", line))
            .collect()
    });
}

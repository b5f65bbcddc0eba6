//! Tries the same kinds of mistakes in the official course's formats.

use crate::support::installers::keep_dependencies;
use crate::support::{TestProject, stdout, write};

#[test]
#[ignore = "needs outside tools"]
fn deep_typed_text_is_never_silently_ignored() {
    let (project, course) = (
        TestProject::course(&[]),
        backlings::official::course().unwrap(),
    );
    project.succeed(&["init", "workspace", "--no-git"]);
    keep_dependencies(&project.workspace(), "typed-files");
    let mut wrong = String::new();
    for case in include_str!("official.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let [path, old, new, code, expected] = Vec::from_iter(case.split(" | "))[..] else {
            panic!("malformed case: {case}");
        };
        let (name, edited) = path.split_once('/').unwrap();
        let exercise = course.exercise(name).unwrap();
        for file in course.solution(exercise).unwrap() {
            let mut text = String::from_utf8(file.bytes).unwrap();
            if file.name == edited {
                text = edit(&text, old, new);
            }
            write(
                &project.workspace().join(exercise.dir()).join(file.name),
                &text,
            );
        }
        let output = project.run(&["run", name]);
        if output.status.code() != code.parse().ok() || !stdout(&output).contains(expected) {
            wrong += &format!("{case}\n{}\n", stdout(&output));
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// Applies an edit to a solution without its statement.
fn edit(text: &str, old: &str, new: &str) -> String {
    let is_header = |line: &&str| {
        line.trim().is_empty() || line.starts_with(['#', '-']) && !line.starts_with("-- name:")
    };
    let text: String = text.split_inclusive('\n').skip_while(is_header).collect();
    let new = new.replace('&', old).replace("\\n", "\n");
    let new = new.replace("<BOM>", "\u{feff}").replace("<NBSP>", "\u{a0}");
    match old {
        "^" => new + &text,
        "$" => text + &new,
        _ => text.replacen(old, &new, 1),
    }
}

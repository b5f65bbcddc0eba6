//! Tests practical problems, whose parts are revealed one at a time.

#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject};

const PARTS: &str =
    "# Sums\n\n## Part 2: Doubling\n\nDouble it.\n\n## Part 3: Halving\n\nHalve it.\n";

fn code(results: [&str; 3]) -> String {
    let functions = ["one", "two", "three"].into_iter().zip(results);
    let functions =
        functions.map(|(name, result)| format!("pub fn {name}() -> u32 {{ {result} }}"));
    Vec::from_iter(functions).join("\n")
}

const TODO: &str = "todo!(\"step 3: write it\")";

fn project() -> TestProject {
    let tests = "#[test]\nfn part_1_counts() { assert_eq!(crate::one(), 1); }\n\
                 #[test]\nfn part_2_doubles() { assert_eq!(crate::two(), 2); }\n\
                 #[test]\nfn part_3_halves() { assert_eq!(crate::three(), 3); }\n";
    let sums = Exercise::rust("sums", &code([TODO; 3]), &code(["1", "2", "3"]), tests);
    let mut sums = sums.with_toml("given = [\"parts.md\"]\nhint_steps = [[1], [2]]\n");
    sums.files.push(("parts.md".into(), PARTS.into()));
    TestProject::new(&[sums, Exercise::answer("plain")])
}

fn judge(project: &TestProject, results: [&str; 3]) {
    project.save("sums", &code(results));
    project.verdict("sums");
}

#[test]
fn a_workspace_does_not_have_the_later_parts() {
    let project = project();
    assert!(project.file("sums").exists());
    assert!(!project.folder("sums").join("parts.md").exists());
}

#[test]
fn show_reveals_a_part_once_the_parts_before_it_pass() {
    let project = project();
    let shown = || {
        let text = project.unwrapped(&["show", "sums"]);
        ["Double it", "part 2 doubles", "Halve it"].map(|it| text.contains(it))
    };
    assert_eq!(shown(), [false; 3]);
    judge(&project, ["0", "2", TODO]);
    assert_eq!(shown(), [false; 3]);
    judge(&project, ["1", TODO, TODO]);
    assert_eq!(shown(), [true, true, false]);
    // Breaking an earlier part while reshaping the code doesn't hide the current one.
    judge(&project, ["0", TODO, TODO]);
    assert_eq!(shown(), [true, true, false]);
    project.unwrapped(&["reset", "sums"]);
    assert_eq!(shown(), [false; 3]);
    project.mark_done("sums");
    assert_eq!(shown(), [true; 3]);
}

#[test]
fn only_a_practical_interview_draws_one_and_it_reports_how_far_you_got() {
    let project = project();
    let ordinary = project.unwrapped(&["mock", "coding"]);
    assert!(
        ordinary.contains("plain.rs") && !ordinary.contains("sums.rs"),
        "{ordinary}"
    );
    project.unwrapped(&["mock", "end"]);
    assert!(
        project
            .unwrapped(&["mock", "coding", "--practical"])
            .contains("sums.rs")
    );
    judge(&project, ["1", "2", TODO]);
    let summary = project.unwrapped(&["mock", "end"]);
    assert!(summary.contains("2 of 3 parts passed"), "{summary}");
    assert_eq!(
        project.json(&["mock"]).1["mocks"][1]["problems"][0]["parts"],
        2
    );
}

#[cfg(unix)]
#[test]
fn watch_mode_shows_the_next_part_when_one_passes() {
    let project = project();
    let terminal = Terminal::spawn(&project.workspace(), &["watch", "sums"]);
    terminal.wait_for_text("Not started");
    project.save("sums", &code(["1", TODO, TODO]));
    let screen = terminal.wait_for_text("Double it.");
    assert!(
        screen.contains("Part 1 passed") && !screen.contains("Halve it."),
        "{screen}"
    );
}

#[test]
fn hints_skip_the_parts_that_pass() {
    let project = project();
    judge(&project, ["1", TODO, TODO]);
    assert!(
        project
            .unwrapped(&["hint", "sums"])
            .contains("It is a number.")
    );
}

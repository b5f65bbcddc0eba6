//! Tests how watch mode runs the learner's own `main`.

use crate::support::fixtures::watch::{Workspace, answer};
use crate::support::pty::{Terminal, eventually};
use crate::support::{Exercise, TestProject, assert_has_all, write};

/// Saves an answer to `one`, with a `main` on line 9.
fn save(workspace: &Workspace, number: u32, main: &str) {
    let code = format!("{}fn main() {{ {main} }}\n", answer("one", number));
    write(&workspace.file("one"), &code);
}

#[test]
fn its_output_is_shown_with_a_failure_and_with_a_pass_in_a_panel() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    watch.resize(89, 14);

    save(&workspace, 7, r#"println!("mine is {}", one());"#);
    let screen = watch.wait_for_text("mine is 7");
    assert_has_all(&screen, &["what is one?", "Output of your main"]);

    save(&workspace, 1, r#"println!("so far"); panic!("bad {}", 5);"#);
    let screen = watch.wait_for_text("one.rs:9");
    assert_has_all(&screen, &["Passed", "Next: two", "so far", "bad 5"]);
    assert!(!screen.contains("warning"), "{screen}");
}

#[test]
fn a_main_that_never_ends_follows_the_verdict_and_is_canceled_by_a_save() {
    let limit = "[limits]\nseconds = 600\n";
    let project = TestProject::new(&[Exercise::answer("first").with_toml(limit)]).unconfined();
    let started = project.path().join("started");
    let main = format!("std::fs::write({started:?}, []).unwrap(); loop {{ std::thread::park() }}");
    let code = format!("pub fn answer() -> u32 {{ 2 }}\nfn main() {{ {main} }}");
    project.save("first", &code);

    project.fail(1, &["run", "first"]);
    assert!(!started.exists());

    let watch = Terminal::run(&project.workspace(), project.command(&["watch"]));
    watch.wait_for_text("1 of 2 tests failed");
    eventually("main to start", || started.exists());
    // Another terminal doesn't wait for it either.
    project.fail(1, &["run", "first"]);

    project.solve("first");
    watch.wait_for("a pass without main", |screen| {
        screen.contains("Passed") && !screen.contains("your main")
    });
}

#[test]
fn plain_mode_prints_its_output_once() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&["--plain"]);
    watch.wait_for_text("Not started");

    for number in [7, 1] {
        save(&workspace, number, r#"println!("mine is {}", one());"#);
        watch.wait_for_text(&format!("mine is {number}"));
    }
    assert_eq!(watch.raw().matches("mine is 7").count(), 1);
}

#[test]
fn a_tip_mentions_it_after_the_second_failed_save() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");

    workspace.save("one", 7);
    watch.wait_for_text("1 of 1 test failed");
    workspace.save("one", 8);
    watch.wait_for_text("fn main()");
}

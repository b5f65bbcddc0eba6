//! Tests watch mode in the terminal of a mock VS Code, whose command isn't on the `PATH`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use backlings_base::text::one_line;

use super::fixture::Workspace;
use crate::support::pty::{Terminal, eventually};
use crate::support::scripts::write_script;
use crate::support::{Exercise, TestProject, write};

/// A Mac's application bundle, whose command records its arguments.
struct VsCode {
    dir: tempfile::TempDir,
}

impl VsCode {
    fn new() -> Self {
        let vscode = Self {
            dir: tempfile::tempdir().unwrap(),
        };
        let product = vscode.application().join("product.json");
        write(&product, r#"{"applicationName": "code"}"#);
        vscode.set_command(&format!("echo \"$@\" >> '{}'", vscode.log().display()));
        vscode
    }

    fn application(&self) -> PathBuf {
        let bundle = self.dir.path().join("Visual Studio Code.app");
        bundle.join("Contents/Resources/app")
    }

    fn log(&self) -> PathBuf {
        self.dir.path().join("log")
    }

    fn set_command(&self, script: &str) {
        write_script(&self.application().join("bin/code"), script);
    }

    /// Runs backlings in the terminal panel.
    fn run(&self, dir: &Path, args: &[&str]) -> Terminal {
        let askpass = self
            .application()
            .join("extensions/git/dist/askpass-main.js");
        let mut command = Command::new(env!("CARGO_BIN_EXE_backlings"));
        command
            .args(args)
            .env("TERM_PROGRAM", "vscode")
            .env("VSCODE_GIT_ASKPASS_MAIN", askpass);
        Terminal::run(dir, command)
    }

    /// Waits until the command has run `count` times, and returns the arguments of each run.
    fn wait_for_runs(&self, count: usize) -> Vec<String> {
        let read = || fs::read_to_string(self.log()).unwrap_or_default();
        eventually("the editor's command", || {
            read().matches('\n').count() >= count
        });
        read().lines().map(String::from).collect()
    }
}

#[test]
fn o_opens_the_file_in_the_editor_around_the_terminal() {
    let workspace = Workspace::new();
    let vscode = VsCode::new();
    let watch = vscode.run(&workspace.root(), &[]);
    watch.wait_for_text("Not started");

    watch.send("o");
    let runs = vscode.wait_for_runs(1);
    assert!(runs[0].starts_with("-g /"), "{runs:?}");
    assert!(runs[0].ends_with("/one/one.rs:4:1"), "{runs:?}");
    // The tip about `auto_open` says when the setting takes effect.
    watch.wait_for_text("restart");
}

#[test]
fn a_failing_editor_is_reported_with_its_reason_and_the_path() {
    let workspace = Workspace::new();
    let vscode = VsCode::new();
    vscode.set_command("echo 'Unable to connect' >&2; exit 1");
    let watch = vscode.run(&workspace.root(), &[]);
    watch.wait_for_text("Not started");

    watch.send("o");
    watch.wait_for("the reason and the path", |screen| {
        let words = one_line(screen);
        words.contains("open exercises/01_numbers/one/one.rs")
            && words.contains("Unable to connect")
    });
}

#[test]
fn a_workspace_that_was_set_up_interactively_opens_each_exercise() {
    let project = TestProject::course(&["first", "second"].map(Exercise::answer));
    let vscode = VsCode::new();
    let course = project.course_dir();
    let workspace = project.workspace();
    let init = [
        "init",
        workspace.to_str().unwrap(),
        "--roadmap=full",
        "--track",
        course.to_str().unwrap(),
    ];
    assert!(vscode.run(project.path(), &init).wait_for_exit().success());
    crate::support::reuse_toolchain(&workspace);

    let watch = vscode.run(&workspace, &[]);
    assert!(vscode.wait_for_runs(1)[0].contains("first.rs"));

    project.solve("first");
    watch.wait_for_text("Next: second");
    assert_eq!(vscode.wait_for_runs(1).len(), 1);

    watch.send("\r");
    assert!(vscode.wait_for_runs(2)[1].contains("second.rs"));
}

#[test]
fn flags_override_the_settings_in_both_directions() {
    let workspace = Workspace::new();
    let vscode = VsCode::new();
    let settings = "auto_open = true\nadvance = false\npoll = true\n";
    write(&workspace.root().join("backlings.toml"), settings);

    let flags = ["watch", "--no-auto-open", "--advance", "--no-poll"];
    let mut watch = vscode.run(&workspace.root(), &flags);
    assert!(!watch.wait_for_text("Not started").contains("polling"));
    workspace.save("one", 1);
    watch.wait_for_text("Press Enter to open it");
    watch.send("q");
    watch.wait_for_exit();

    let watch = vscode.run(&workspace.root(), &[]);
    watch.wait_for_text("polling");
    assert!(vscode.wait_for_runs(1)[0].contains("two.rs"));
    workspace.save("two", 2);
    watch.wait_for_text("Press Enter to continue.");
}

#[test]
fn a_workspace_cannot_choose_the_editors_command() {
    let workspace = Workspace::new();
    let vscode = VsCode::new();
    let settings = "auto_open = true\nedit_cmd = 'touch marker'\n";
    write(&workspace.root().join("backlings.toml"), settings);

    let watch = vscode.run(&workspace.root(), &[]);
    watch.wait_for("the ignored setting", |screen| {
        one_line(screen).contains("`edit_cmd` in backlings.toml was ignored")
    });
    vscode.wait_for_runs(1);
    assert!(!workspace.root().join("marker").exists());
}

#[test]
fn the_pager_hands_the_explanation_and_the_solution_to_the_editor() {
    let workspace = Workspace::new();
    let vscode = VsCode::new();
    let watch = vscode.run(&workspace.root(), &[]);
    watch.wait_for_text("Not started");
    workspace.save("one", 1);
    watch.wait_for_text("Next: two");

    watch.send("a");
    watch.wait_for_text("v view in editor");
    watch.send("v");
    assert!(vscode.wait_for_runs(1)[0].contains("/one-explanation.md"));
    let copies = workspace.root().join(".backlings/cache/reading");
    let explanation = fs::read_to_string(copies.join("one-explanation.md")).unwrap();
    assert!(explanation.contains("is a *number*"), "{explanation}");

    watch.send("s");
    watch.wait_for_text("v compare in editor");
    watch.send("v");
    let diff = &vscode.wait_for_runs(2)[1];
    assert!(
        diff.starts_with("--diff ") && diff.ends_with("/one/one.rs"),
        "{diff}"
    );
    let solution = fs::read_to_string(copies.join("one/solution-one.rs")).unwrap();
    assert_eq!(solution, super::fixture::answer("one", 1));
}

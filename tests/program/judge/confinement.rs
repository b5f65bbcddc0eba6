//! Tests that a learner's scripts and answers can write only to their own directories. They name nothing but
//! a decoy in the test's temporary directory.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use backlings_base::supervise::{Protection, consent};

use crate::support::kernel::{Feature, as_root_of_a_container, without};
use crate::support::pty::Terminal;
use crate::support::sandbox::skip_without;
use crate::support::{Exercise, TestProject, assert_has, one_line, stderr, stdout, write};

/// Passes if the script prints 42. The server only runs the script.
const TESTS: &str = r#"
#[test]
fn the_script_prints_the_answer() {
    assert_eq!(super::run_script(), "42\n");
}

#[test]
#[ignore]
fn serve() {
    println!("the script printed {}", super::run_script());
    loop {
        std::thread::park();
    }
}
"#;

/// A workspace whose exercise runs a script, and a file outside it.
struct Scripted {
    project: TestProject,
    decoy: PathBuf,
}

fn runner(script: &str) -> String {
    format!(
        "pub fn run_script() -> String {{
            let output = std::process::Command::new(\"bash\").args([\"-c\", {script:?}]).output();
            String::from_utf8(output.unwrap().stdout).unwrap()
        }}"
    )
}

impl Scripted {
    /// In `script`, `DECOY` stands for the decoy's path.
    fn new(script: &str) -> Self {
        let exercise = Exercise::rust("first", &runner(""), &runner("echo 42"), TESTS);
        let project = TestProject::new(&[exercise.with_toml("programs = [\"bash\"]\n")]);
        let decoy = project.path().join("decoy/a.log");
        write(&decoy, "precious");

        let script = script.replace("DECOY", &format!("'{}'", decoy.display()));
        project.save("first", &runner(&script));
        Self { project, decoy }
    }

    /// Returns a command for a computer on which the learner hasn't agreed to anything.
    fn command(&self, args: &[&str], missing: &[Feature]) -> Command {
        let mut command = self.project.command(args);
        command.env_remove(consent::VARIABLE);
        command.env("XDG_STATE_HOME", self.project.path().join("state"));
        for feature in missing {
            without(*feature, &mut command);
        }
        command
    }

    fn decoy_text(&self) -> String {
        fs::read_to_string(&self.decoy).unwrap()
    }
}

#[track_caller]
fn expect_exit(command: &mut Command, code: i32) -> String {
    let output = command.output().unwrap();
    let text = stdout(&output) + &stderr(&output);
    assert_eq!(output.status.code(), Some(code), "{text}");
    text
}

const CARELESS: &str = r#"
    echo overwritten >DECOY; echo appended >>DECOY; truncate -s 0 DECOY; sed -i s/p/q/ DECOY
    echo new >DECOY.new; cp "$BASH" DECOY; gzip DECOY; mv DECOY .; find DECOY -delete; rm DECOY
    file=$(mktemp) && echo 42 >"$file" && mv "$file" own 2>/dev/null; cat own "$file""#;

const NEITHER: [Feature; 2] = [Feature::Landlock, Feature::Namespaces];

#[test]
fn either_landlock_or_a_namespace_protects_other_files() {
    let scripted = Scripted::new(CARELESS);
    for (missing, remaining) in [
        (Feature::Namespaces, Protection::Files),
        (Feature::NamespaceQuota, Protection::Files),
        (Feature::Landlock, Protection::Mounts),
    ] {
        if skip_without(&[remaining]) {
            continue;
        }
        expect_exit(&mut scripted.command(&["run", "first"], &[missing]), 0);
        assert_eq!(scripted.decoy_text(), "precious", "without {missing:?}");
        assert!(!scripted.decoy.with_extension("log.new").exists());
    }
}

#[test]
fn a_script_cannot_change_the_permissions_or_times_of_other_files() {
    if skip_without(&[Protection::Mounts]) {
        return;
    }
    let scripted = Scripted::new("chmod 777 DECOY; touch -t 200001010000 DECOY; echo 42");
    let before = scripted.decoy.metadata().unwrap();

    expect_exit(&mut scripted.command(&["run", "first"], &[]), 0);
    let after = scripted.decoy.metadata().unwrap();
    assert_eq!(after.permissions(), before.permissions());
    assert_eq!(after.modified().unwrap(), before.modified().unwrap());
}

#[test]
fn serve_confines_scripts_too() {
    if skip_without(&[Protection::Files]) {
        return;
    }
    let scripted = Scripted::new("echo overwritten >DECOY; echo 42");
    let serve = scripted.command(&["serve", "first", "--port=0"], &[]);

    let terminal = Terminal::run(&scripted.project.workspace(), serve);
    terminal.wait_for_text("the script printed 42");
    assert_eq!(scripted.decoy_text(), "precious");
}

#[test]
fn a_labs_command_is_confined_in_the_learners_terminal() {
    if skip_without(&[Protection::Files]) {
        return;
    }
    let own = tempfile::tempdir().unwrap();
    let other = tempfile::tempdir().unwrap();

    let mut lab = Command::new(env!("CARGO_BIN_EXE_backlings"));
    lab.arg("__confine").arg(own.path());
    lab.args(["sh", "-c", r#"echo >"$0/a"; echo >"$1/a"; exit 7"#]);
    expect_exit(lab.args([own.path(), other.path()]), 7);
    assert!(own.path().join("a").exists());
    assert!(!other.path().join("a").exists());
}

#[test]
fn a_space_in_the_workspaces_path_does_not_reach_a_script() {
    let scripted = Scripted::new("file=$(mktemp) && [[ $file != *' '* ]] && echo 42");
    let project = &scripted.project;
    let moved = project.path().join("my workspace");
    fs::rename(project.workspace(), &moved).unwrap();

    expect_exit(project.command(&["run", "first"]).current_dir(moved), 0);
}

#[test]
fn without_confinement_a_script_needs_the_variable() {
    let scripted = Scripted::new("echo ran >DECOY; echo 42");
    for args in [&["run", "first"][..], &["serve", "first", "--port=0"]] {
        let text = expect_exit(&mut scripted.command(args, &NEITHER), 3);
        assert_has(&text, consent::VARIABLE);
        assert_eq!(scripted.decoy_text(), "precious");
    }

    let mut run = scripted.command(&["run", "first"], &NEITHER);
    expect_exit(run.env(consent::VARIABLE, "1"), 0);
    assert_eq!(scripted.decoy_text(), "ran\n");
}

#[test]
fn without_confinement_the_learner_is_asked_until_they_agree() {
    let scripted = Scripted::new("echo ran >DECOY; echo 42");
    let run = || scripted.command(&["run", "first"], &NEITHER);

    for (reply, code, text) in [("\r", 3, "precious"), ("y\r", 0, "ran\n")] {
        let mut terminal = Terminal::run(&scripted.project.workspace(), run());
        terminal.wait_for_text("[y/N]");
        terminal.send(reply);
        assert_eq!(terminal.wait_for_exit().code(), Some(code));
        assert_eq!(scripted.decoy_text(), text);
    }
    expect_exit(&mut run(), 0);

    let other_computer = scripted.project.path().join("other");
    expect_exit(run().env("XDG_STATE_HOME", other_computer), 3);
}

#[test]
fn an_unusable_tmpdir_is_repaired_or_named_and_scripts_stay_confined() {
    if skip_without(&[Protection::Files]) {
        return;
    }
    let scripted = Scripted::new(CARELESS);
    let deleted = scripted.project.path().join("deleted");
    let impossible = scripted.decoy.join("tmp");

    for (dir, is_named) in [(&deleted, false), (&impossible, true)] {
        let mut run = scripted.command(&["run", "first"], &[]);
        let text = expect_exit(run.env("TMPDIR", dir), 0);
        assert_eq!(text.contains("TMPDIR"), is_named, "{text}");
        assert_eq!(scripted.decoy_text(), "precious");
    }

    let mut doctor = scripted.command(&["doctor"], &[]);
    assert_has(&expect_exit(doctor.env("TMPDIR", impossible), 3), "TMPDIR");
}

#[test]
fn a_script_runs_where_a_user_namespace_cannot_enter() {
    if skip_without(&[Protection::Files]) {
        return;
    }
    let scripted = Scripted::new(CARELESS);
    let mut run = scripted.command(&["run", "first"], &[]);
    if !as_root_of_a_container(&mut run, scripted.project.path()) {
        return;
    }

    expect_exit(&mut run, 0);
    assert_eq!(scripted.decoy_text(), "precious");
}

#[test]
fn an_answer_and_its_main_write_only_to_their_temporary_directory() {
    if skip_without(&[Protection::Files]) {
        return;
    }
    let project = TestProject::new(&[Exercise::answer("first")]);
    let decoy = project.path().join("decoy");
    write(&decoy, "precious");
    let code = format!(
        "pub fn answer() -> u32 {{
            std::fs::write(\"own\", \"\").unwrap();
            std::fs::remove_file({decoy:?}).unwrap();
            42
        }}\n\
        fn main() {{ println!(\"main got {{:?}}\", std::fs::write({decoy:?}, \"\")); }}"
    );
    project.save("first", &code);

    let output = one_line(&project.fail(1, &["run", "first"]));
    assert_has(&output, "blocked a write");

    let watch = Terminal::run(&project.workspace(), project.command(&["watch"]));
    let screen = watch.wait_for_text("main got Err");
    let (_, of_main) = screen.split_once("Output of your main").unwrap();
    assert_has(of_main, "blocked a write");
    assert_eq!(fs::read_to_string(decoy).unwrap(), "precious");
}

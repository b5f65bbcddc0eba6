//! Tests for finding the editor that hosts the terminal, in mock installations.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use backlings_base::fs_util::write;
use tempfile::TempDir;

use super::tests::{choose_below, words};
use super::*;

const VSCODE: (&str, &str) = ("TERM_PROGRAM", "vscode");
const JETBRAINS: (&str, &str) = ("TERMINAL_EMULATOR", "JetBrains-JediTerm");

/// A file system whose `PATH` is the directory `path`.
struct Machine(TempDir);

impl Machine {
    fn with(executables: &[&str]) -> Self {
        let machine = Self(tempfile::tempdir().unwrap());
        for executable in executables {
            let path = machine.0.path().join(executable);
            write(&path, "").unwrap();
            fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
        }
        machine
    }

    fn path(&self, relative: &str) -> String {
        self.0.path().join(relative).to_str().unwrap().into()
    }

    fn add_product(&self, dir: &str, name: &str) {
        let product = format!(r#"{{"applicationName": "{name}"}}"#);
        write(&self.0.path().join(dir).join("product.json"), product).unwrap();
    }

    /// Returns the command that opens a file, without the machine's directory, or else the error.
    fn command(&self, vars: &[(&str, &str)], ancestor: &str) -> String {
        let path = self.path("path");
        let vars = [vars, &[("PATH", &path)]].concat();
        let ancestors = ["/bin/sh".into(), self.path(ancestor).into()];
        match choose_below(None, &vars, &ancestors) {
            Ok(editor) => words(&editor).replace(&self.path(""), ""),
            Err(error) => format!("{error:?}"),
        }
    }
}

#[test]
fn finds_each_kind_of_vs_code_from_its_git_extension() {
    for (application, name, command) in [
        (
            "Visual Studio Code.app/Contents/Resources/app",
            "code",
            "Visual Studio Code.app/Contents/Resources/app/bin/code",
        ),
        (
            "Insiders.app/Contents/Resources/app",
            "code-insiders",
            "Insiders.app/Contents/Resources/app/bin/code",
        ),
        ("fork/resources/app", "fork", "fork/bin/fork"),
        ("win/0f0d87fa9e/resources/app", "fork", "win/bin/fork"),
        ("lib/code", "code-oss", "path/code-oss"),
        ("server", "code-server", "server/bin/remote-cli/code-server"),
    ] {
        // These belong to another editor, or would start a second server.
        let decoys = ["path/code", "path/code-server", "server/bin/code-server"];
        let machine = Machine::with(&[&decoys[..], &[command]].concat());
        machine.add_product(application, name);

        let askpass = machine.path(&format!(
            "{application}/extensions/git/dist/askpass-main.js"
        ));
        let vars = [VSCODE, ("VSCODE_GIT_ASKPASS_MAIN", &askpass)];
        assert_eq!(
            machine.command(&vars, "other"),
            format!("{command}|-g|/w/my file.rs:12:5")
        );
    }
}

#[test]
fn finds_vs_code_without_its_git_extension() {
    let bundled = "Code.app/Contents/Resources/app/bin/code";
    let remote = "server/bin/remote-cli/code-server";
    let machine = Machine::with(&[bundled, remote]);
    machine.add_product("Code.app/Contents/Resources/app", "code");
    machine.add_product("server", "code-server");

    let helper = "Code.app/Contents/Frameworks/Code Helper.app/Contents/MacOS/Code Helper";
    assert!(machine.command(&[VSCODE], helper).starts_with(bundled));

    let path = machine.path("server/bin/remote-cli");
    let vars = [VSCODE, ("PATH", &path)];
    assert!(machine.command(&vars, "node").starts_with(remote));
}

#[test]
fn guesses_the_fork_if_its_installation_is_unreadable() {
    let machine = Machine::with(&["path/code", "path/cursor", "path/code-insiders"]);
    for (hint, command) in [
        (("VSCODE_GIT_ASKPASS_MAIN", "/no/Cursor/a.js"), "cursor"),
        (("TERM_PROGRAM_VERSION", "1.99.0-insider"), "code-insiders"),
        (("EDITOR", "vim"), "code"),
    ] {
        let found = machine.command(&[VSCODE, hint], "other");
        assert!(found.starts_with(&format!("path/{command}|")), "{found}");
    }
}

#[test]
fn a_host_without_its_command_falls_back_to_the_usual_variables() {
    let machine = Machine::with(&[]);
    assert_eq!(
        machine.command(&[VSCODE, ("EDITOR", "nano")], "other"),
        "nano|+12,5|/w/my file.rs"
    );
    assert_eq!(
        machine.command(&[VSCODE], "other"),
        "CommandNotFound(VsCode)"
    );
}

#[test]
fn finds_the_command_next_to_zed() {
    let machine = Machine::with(&["Zed.app/Contents/MacOS/cli", "zed.app/bin/zed", "path/zed"]);
    for (ancestor, command) in [
        ("Zed.app/Contents/MacOS/zed", "Zed.app/Contents/MacOS/cli"),
        ("zed.app/libexec/zed-editor", "zed.app/bin/zed"),
        ("other", "path/zed"),
    ] {
        assert_eq!(
            machine.command(&[("TERM_PROGRAM", "zed")], ancestor),
            format!("{command}|/w/my file.rs:12:5")
        );
    }
}

#[test]
fn finds_the_jetbrains_ide_that_is_running() {
    let machine = Machine::with(&["goland/bin/goland.sh", "path/idea", "path/clion"]);
    let mac = "PyCharm.app/Contents/MacOS/pycharm";
    for (ancestor, command) in [(mac, mac), ("goland/jbr/bin/java", "goland/bin/goland.sh")] {
        assert_eq!(
            machine.command(&[JETBRAINS], ancestor),
            format!("{command}|--line|12|--column|5|/w/my file.rs")
        );
    }
    assert_eq!(
        machine.command(&[JETBRAINS], "other"),
        "CommandNotFound(JetBrains)"
    );

    let only_one = Machine::with(&["path/idea"]).command(&[JETBRAINS], "other");
    assert!(only_one.starts_with("path/idea|"), "{only_one}");
}

#[test]
fn neovim_comes_before_the_editor_around_it() {
    let machine = Machine::with(&["path/nvim", "path/code"]);
    let command = machine.command(&[VSCODE, ("NVIM", "socket")], "other");
    assert!(command.starts_with("path/nvim|"), "{command}");
    assert!(command.contains("socket|--remote-expr|"), "{command}");

    let position = Position::start("/it's.rs".into());
    let arguments = Syntax::NeovimExpression.arguments(&position);
    assert!(arguments[1].to_str().unwrap().contains("('/it''s.rs')"));
}

#[test]
fn a_failure_has_the_editors_own_reason() {
    let run = |script: &str| {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        let running = Running::in_background(command).unwrap();
        running.wait().map_err(|it| it.to_string())
    };

    let failure = run("echo 'no display' >&2; exit 1");
    assert_eq!(failure.unwrap_err(), "said \"no display\"");
    assert!(run("exit 3").unwrap_err().contains('3'));
    assert_eq!(run("true"), Ok(()));
}

#[test]
fn the_editor_around_tmux_is_the_last_resort() {
    let machine = Machine::with(&["path/code", "path/zed"]);
    let tmux = ("TERM_PROGRAM", "tmux");
    let askpass = ("VSCODE_GIT_ASKPASS_MAIN", "/no/a.js");

    for (vars, start) in [
        (&[tmux, askpass][..], "path/code|"),
        (&[tmux, ("ZED_TERM", "true")], "path/zed|"),
        (&[tmux, askpass, ("EDITOR", "mate")], "mate|--line|12|/w/"),
        (&[tmux], "Unknown"),
    ] {
        let command = machine.command(vars, "tmux");
        assert!(command.starts_with(start), "{command}");
    }
}

use std::io::{Read, Write};
use std::net::TcpStream;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::{Command, Stdio};

use bash_runner::Shell;

use crate::{Process, Terminal, Tool, isolation};

/// Returns a tool that prints its environment.
fn printenv() -> Tool {
    Tool::new("tool", "/usr/bin/env").env("LAB_SETTING", "two words")
}

/// Returns a tool that prints its arguments after the first.
fn echo() -> Tool {
    Tool::new("tool", "/bin/echo").allow_flags("-f -o* --watch")
}

/// Runs `lab` in a terminal that is set up for a real cluster. Returns stdout and stderr.
fn lab(tool: &Tool, args: &[&str]) -> (String, String) {
    let terminal = Terminal::new(&[tool]);
    let mut command = Command::new(terminal.lab());
    command
        .args(args)
        .env("KUBECONFIG", "production")
        .env("EDITOR", "my editor")
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());

    let child = bash_runner::spawn(&mut command).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (text(output.stdout), text(output.stderr))
}

#[test]
fn a_tool_only_inherits_the_search_path() {
    let tool = printenv();
    let output = tool.run(&[]);

    let names = output.stdout.lines().map(|line| line.split('=').next());
    assert!(names.eq(tool.variables.keys().map(|name| Some(name.as_str()))));
    assert!(
        output
            .stdout
            .contains(&format!("HOME={}\n", tool.home().display()))
    );
}

#[test]
fn a_scripts_variables_do_not_reach_the_tool() {
    let mut shell = Shell::without_script();
    let tool = printenv();
    tool.install(&mut shell);

    let stdout = shell.eval("KUBECONFIG=production tool").stdout;
    assert!(stdout.contains("LAB_SETTING=two words\n"), "{stdout}");
    assert!(!stdout.contains("production"), "{stdout}");
}

#[test]
fn lab_hides_the_terminals_variables_from_every_command() {
    for command in ["tool", "env"] {
        let (stdout, _) = lab(&printenv(), &[command]);
        assert!(stdout.contains("HTTPS_PROXY=http://127.0.0.1:"), "{stdout}");
        assert!(!stdout.contains("production"), "{stdout}");
    }
}

#[test]
fn lab_passes_on_the_editor() {
    let (stdout, _) = lab(&printenv(), &["tool"]);
    assert!(stdout.contains("EDITOR=my editor\n"), "{stdout}");
}

#[test]
fn a_filter_changes_nothing_but_the_errors() {
    let tool = Tool::new("tool", "/bin/sh")
        .allow_flags("-c")
        .filter_errors("tr a-z A-Z");
    let script = "echo in | tool -c 'cat; echo error >&2; exit 3'; echo $?";

    let (stdout, stderr) = lab(&tool, &["sh", "-c", script]);
    assert_eq!(stdout, "in\n3\n");
    assert_eq!(stderr, "ERROR\n");
}

#[test]
fn known_flags_and_their_values_are_passed_on() {
    let line = "tool get -f - -oyaml --watch=true -1 -- --other";
    let (stdout, stderr) = lab(&echo(), &Vec::from_iter(line.split(' ')));
    assert_eq!(stdout, "get -f - -oyaml --watch=true -1 -- --other\n");
    assert_eq!(stderr, "");
}

#[test]
fn an_unknown_flag_is_refused() {
    for (flag, named) in [
        ("--server=x", "--server"),
        ("--watcher", "--watcher"),
        ("-fs", "-fs"),
    ] {
        let (stdout, stderr) = lab(&echo(), &["tool", "get", flag]);
        assert_eq!(stdout, "");
        assert!(stderr.starts_with("tool: refused, because this lab is cut off"));
        assert!(stderr.contains(&format!("`{named}`")), "{stderr}");
    }
}

#[test]
fn a_refusal_fails_the_test_even_if_the_script_ignores_it() {
    let mut shell = Shell::without_script();
    let tool = echo().guard(r#"[ "$1" != proxy ] || refuse "it opens a port""#);
    tool.install(&mut shell);

    let run = AssertUnwindSafe(|| shell.eval("tool proxy 2>/dev/null || true").status);
    let message = catch_unwind(run).unwrap_err().downcast::<String>().unwrap();
    assert!(message.contains("tool: refused, because it opens a port"));
}

fn panic_message(test: impl FnOnce()) -> String {
    let payload = catch_unwind(AssertUnwindSafe(test)).unwrap_err();
    *payload.downcast().unwrap()
}

#[test]
fn a_killed_tool_is_reported_wherever_it_runs() {
    let tool = Tool::new("tool", "/bin/sh").allow_flags("-c");
    let args = ["-c", "kill -9 $$"];
    let mut shell = Shell::without_script();
    tool.install(&mut shell);

    let direct = panic_message(|| drop(tool.run(&args)));
    let in_script = panic_message(|| drop(shell.eval("tool -c 'kill -9 $$' || true")));
    let in_background = panic_message(|| {
        Process::start("tool", tool.clone(), &args).wait_until_ready(|| None::<()>);
    });
    assert_eq!([direct, in_script, in_background], ["tool was killed"; 3]);
}

#[test]
fn a_script_can_feed_a_tool_read_its_status_and_stop_it() {
    let tool = Tool::new("tool", "/bin/sh").allow_flags("-c");
    let mut shell = Shell::without_script();
    tool.install(&mut shell);

    let run = shell.eval("echo input | tool -c 'cat; exit 3'");
    run.prints(["input"]).exits_with(3);

    let script = r#"mkfifo ready
tool -c 'trap "echo stopped; exit" TERM; echo >ready; while :; do sleep 0.01; done' &
read -r <ready; kill $!; wait"#;
    shell.eval(script).prints(["stopped"]);
}

#[test]
fn the_proxy_rejects_every_request() {
    let url = &isolation::variables()["HTTPS_PROXY"];
    let mut proxy = TcpStream::connect(url.trim_start_matches("http://")).unwrap();
    proxy
        .write_all(b"CONNECT lab.invalid:443 HTTP/1.1\r\n\r\n")
        .unwrap();

    let mut response = String::new();
    proxy.read_to_string(&mut response).unwrap();
    assert!(response.starts_with("HTTP/1.1 403 "), "{response}");
}

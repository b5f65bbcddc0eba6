//! Runs Conduit's tests as they run on macOS, without `/proc`. This needs Python, `ps` and `lsof`.

use std::os::unix::fs::symlink;
use std::{env, fs};

use crate::support::{TestProject, assert_has, stderr, stdout, write};

#[test]
#[ignore = "needs outside tools"]
fn deep_no_proc_finds_the_same_mistakes() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=junior"]);
    project.succeed(&["reset", "conduit_health", "--language", "python"]);
    let dir = project.workspace().join("projects/conduit");
    write(&dir.join("server.py"), include_str!("no_proc.py"));
    // This hides the `lsof` that is on the `PATH`.
    let bin = project.path().join("bin");
    fs::create_dir(&bin).unwrap();
    symlink("/bin/false", bin.join("lsof")).unwrap();
    let path = format!("{}:{}", bin.display(), env::var("PATH").unwrap());

    let run = |mistake: &str, [stage, test]: [&str; 2], code: i32| {
        let config = format!("language = 'python'\nstart = ['python3', 'server.py', '{mistake}']");
        write(&dir.join("backlings.toml"), &config);
        let mut command = project.command(&["run", stage, "--test", test]);
        command.env("BACKLINGS_NO_PROC", "1").env("PATH", &path);
        let output = command.output().unwrap();
        let text = stdout(&output) + &stderr(&output);
        assert_eq!(output.status.code(), Some(code), "{mistake}: {text}");
        Vec::from_iter(text.split_whitespace()).join(" ")
    };
    let host = ["conduit_health", "host"];
    let idle = ["conduit_shutdown", "an_idle_service_exits_on_sigterm"];
    run("none", host, 0);
    run("none", idle, 0);
    assert_has(&run("wrong_port", host, 1), "the service listens on port");
    let ignored = run("ignores_host", host, 1);
    assert_has(&ignored, "listens on 127.0.0.1, but it has to");
    assert_has(&run("no_handler", idle, 1), "but the signal killed it");
}

//! Tests where a project's service may write. The decoys are in the test's temporary directory.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;

use backlings_base::supervise::Protection;

use super::fixture::{SH_CONFIG, run_with};
use crate::support::kernel::{Feature, without};
use crate::support::pty::Terminal;
use crate::support::sandbox::skip_without;
use crate::support::{TestProject, assert_has_all, one_line, write};

/// Returns a project whose service passes if `commands` succeed, and the learner's home directory.
fn project_running(commands: &str) -> Option<(TestProject, PathBuf)> {
    if skip_without(&[Protection::Files]) {
        return None;
    }
    let project = TestProject::with_script_project();
    let script = format!("#!/bin/sh\n{commands} && echo hello one\n");
    write(&project.own("main.sh"), &script);
    write(&project.own(".gitignore"), "*.out\n");

    let home = project.path().join("home");
    write(&home.join("data/thesis"), "precious");
    Some((project, home))
}

#[test]
fn a_service_cannot_delete_other_projects_or_files() {
    let Some((project, _)) = project_running("rm -rf ../other ../../../home; true") else {
        return;
    };
    let other = project.workspace().join("projects/other/main.py");
    write(&other, "an evening of work");

    project.succeed(&["run", "one"]);
    assert!(other.exists());
    assert!(project.path().join("home/data/thesis").exists());
}

#[test]
fn a_service_writes_to_its_own_directories() {
    let commands = r#"mkdir -p a.out/b && echo >a.out/b/c && mv a.out/b/c "$TMPDIR" &&
        echo >"$XDG_RUNTIME_DIR/control" && rm "$(mktemp -p /dev/shm)" &&
        echo >"$BACKLINGS_REPLAY_DIR/replay.sh" &&
        echo "$JAVA_TOOL_OPTIONS" | grep -qF "java.io.tmpdir=\"$TMPDIR\"""#;
    let Some((project, _)) = project_running(commands) else {
        return;
    };
    project.succeed(&["run", "one"]);
}

#[test]
fn a_blocked_write_names_the_key_that_allows_it() {
    let Some((project, home)) = project_running("echo new >../../../home/data/thesis") else {
        return;
    };
    let thesis = home.join("data/thesis");

    let output = one_line(&project.fail(1, &["run", "one"]));
    let config = "projects/counter/backlings.toml";
    assert_has_all(&output, &["blocked a write to", "writable = ", config]);
    assert_eq!(fs::read_to_string(&thesis).unwrap(), "precious");

    let key = "writable = ['../../../home/data']\n";
    write(&project.own("backlings.toml"), &format!("{SH_CONFIG}{key}"));
    project.succeed(&["run", "one"]);
    assert_eq!(fs::read_to_string(&thesis).unwrap(), "new\n");
}

#[test]
fn a_package_managers_cache_is_created_only_if_the_project_uses_it() {
    let Some((project, home)) = project_running(r#"echo >"$XDG_CACHE_HOME/uv/lock""#) else {
        return;
    };
    let cache = home.join("cache");
    let variables = [("XDG_CACHE_HOME", cache.to_str().unwrap())];

    run_with(&project, &variables, 1);
    assert!(!cache.exists());

    write(&project.own("uv.lock"), "");
    run_with(&project, &variables, 0);
    assert!(!cache.join("deno").exists());
}

#[test]
fn serve_allows_the_data_directory_and_explains_a_blocked_write() {
    let commands = r#"echo >"$DATA_DIR/db"; echo >"$DATA_DIR/../data/thesis""#;
    let Some((project, home)) = project_running(commands) else {
        return;
    };
    let mut serve = project.command(&["serve", "one", "--port=0"]);
    serve.env("DATA_DIR", home.join("new"));

    let terminal = Terminal::run(&project.workspace(), serve);
    terminal.wait_for_text("writable");
    assert!(home.join("new/db").exists());
    let thesis = fs::read_to_string(home.join("data/thesis"));
    assert_eq!(thesis.unwrap(), "precious");
}

#[test]
fn without_landlock_a_service_runs_without_a_question() {
    let Some((project, home)) = project_running("echo >../../../home/log") else {
        return;
    };
    let mut run = project.command(&["run", "one"]);
    run.env_remove(backlings_base::supervise::consent::VARIABLE);

    let output = without(Feature::Landlock, &mut run).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(home.join("log").exists());
}

#[test]
fn a_snap_still_starts() {
    let Some((project, home)) = project_running("true") else {
        return;
    };
    // The real launcher needs privileges, which a process under Landlock can't gain.
    let launcher = "#!/bin/sh\ngrep -q 'NoNewPrivs:.0' /proc/self/status && echo hello one\n";
    let own_status = fs::read_to_string("/proc/self/status").unwrap();
    if own_status.contains("NoNewPrivs:\t1") {
        return crate::support::skip("the sandbox test", "this process can't gain privileges");
    }
    write(&home.join("snap"), launcher);
    backlings_base::attributes::set_mode(&home.join("snap"), 0o755);
    symlink("snap", home.join("node")).unwrap();

    let config = format!("start = [{:?}]\n", home.join("node"));
    write(&project.own("backlings.toml"), &config);
    project.succeed(&["run", "one"]);
}

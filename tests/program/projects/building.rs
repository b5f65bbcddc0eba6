//! Tests that a project is built and started as it would be in the learner's terminal.

use std::fs;

use super::fixture::{run_with, rust, script};
use crate::support::pty::Terminal;
use crate::support::pty::eventually;
use crate::support::{TestProject, assert_has, write};

fn set_build(project: &TestProject, script: &str) {
    let config = format!("build = [\"sh\", \"-c\", {script:?}]\nstart = [\"./main.sh\"]\n");
    write(&project.own("backlings.toml"), &config);
}

#[test]
fn cargo_settings_in_the_shell_never_start_an_old_executable() {
    let project = TestProject::with_project();
    write(&project.own("src/main.rs"), &rust("one"));
    project.succeed(&["run", "one"]);

    write(&project.own("src/main.rs"), &rust("zero"));
    let elsewhere = [("CARGO_TARGET_DIR", "../../../elsewhere")];
    assert_has(&run_with(&project, &elsewhere, 1), "one is missing");
    let wrapper = [("RUSTC_WRAPPER", "no-such-wrapper")];
    assert_has(&run_with(&project, &wrapper, 3), "`rustc-wrapper`");
}

#[test]
fn only_the_executable_that_cargo_has_just_built_is_started() {
    let project = TestProject::with_project();
    write(&project.own("src/main.rs"), &rust("one"));
    project.succeed(&["run", "one"]);

    let manifest = project.read_own("Cargo.toml").replace("counter", "renamed");
    write(
        &project.own("Cargo.toml"),
        &manifest.replace("[workspace]", ""),
    );
    assert_has(
        &project.fail(1, &["run", "one"]),
        "cargo built target/debug/renamed",
    );
    let config = project
        .read_own("backlings.toml")
        .replace("target/debug/counter", "./run.sh");
    write(&project.own("backlings.toml"), &config);
    write(
        &project.own("run.sh"),
        "#!/bin/sh\nexec target/debug/counter\n",
    );
    assert_has(
        &project.fail(1, &["run", "one"]),
        "cargo built target/debug/renamed",
    );
}

#[test]
fn a_new_migration_rebuilds_a_cargo_project_and_a_wait_for_the_lock_is_explained() {
    let project = TestProject::with_project();
    write(&project.own("src/main.rs"), &rust("one"));
    let built = || {
        project.succeed(&["run", "one"]);
        let executable = fs::metadata(project.own("target/debug/counter"));
        executable.unwrap().modified().unwrap()
    };
    let first = built();
    assert_eq!(built(), first);
    write(&project.own("migrations/1.sql"), "");
    assert_ne!(built(), first);

    let lock = fs::File::open(project.own("target/debug/.cargo-lock")).unwrap();
    lock.lock().unwrap();
    let terminal = Terminal::run(&project.workspace(), project.command(&["run", "one"]));
    terminal.wait_for_text("waiting for another cargo process");
    lock.unlock().unwrap();
    terminal.wait_for_text("rust-analyzer.cargo.targetDir");
}

#[test]
fn an_edit_during_a_run_is_never_recorded_as_a_pass() {
    let project = TestProject::with_script_project();
    write(&project.own("names.sh"), &script("one"));
    write(
        &project.own("main.sh"),
        "#!/bin/sh\necho >> names.sh\n. ./names.sh\n",
    );
    assert_has(&project.fail(3, &["run", "one"]), "names.sh changed while");

    // This edit arrives after the build has read the file.
    write(&project.path().join("edit"), &script("zero"));
    write(&project.own("main.sh"), "#!/bin/sh\n. target/names.sh\n");
    set_build(
        &project,
        "mkdir -p target; cp names.sh target; mv ../../../edit names.sh; true",
    );
    assert_has(&project.fail(1, &["run", "one"]), "one is missing");
    assert!(!project.is_done("one"));
}

#[test]
fn what_the_build_and_the_service_write_is_not_an_edit() {
    let project = TestProject::with_script_project();
    set_build(&project, "echo >> packages.lock; echo >> version.sh");
    let service = |names| format!("#!/bin/sh\necho >> starts.txt\n{}", script(names));
    write(&project.own("main.sh"), &service("zero"));
    let terminal = Terminal::run(
        &project.workspace(),
        project.command(&["watch", "--no-advance"]),
    );
    terminal.wait_for_text("one is missing");
    let builds = project.read_own("version.sh").len();

    // Renaming is one event, so it can't start two runs.
    write(&project.path().join("saved"), &service("one"));
    fs::rename(project.path().join("saved"), project.own("main.sh")).unwrap();
    terminal.wait_for_text("Passed: 1 test");
    assert!(project.is_done("one"));
    assert_eq!(project.read_own("version.sh").len(), builds + 1);
}

#[test]
fn a_data_file_that_the_service_rewrites_does_not_keep_watch_mode_busy() {
    let project = TestProject::with_script_project();
    write(&project.own("users.json"), "");
    let service = format!("#!/bin/sh\necho >> users.json\n{}", script("one"));
    write(&project.own("main.sh"), &service);
    let start = |args: &[&str]| Terminal::run(&project.workspace(), project.command(args));
    start(&["watch", "--no-advance"]).wait_for_text("Passed: 1 test");
    start(&["serve", "one", "--port=0"]).wait_for_text("users.json changed");
}

#[test]
fn a_build_that_lacks_the_network_is_not_the_learners_mistake() {
    let project = TestProject::with_script_project();
    for (build, message) in [
        ("echo no network; echo plug it in; exit 69", "plug it in"),
        (
            "echo go: dial tcp: no such host; exit 1",
            "connect to the network",
        ),
        (
            "echo go: download go1.24: toolchain not available; exit 1",
            "go 1.24.0",
        ),
        (
            "echo a.go:3:8: module lookup disabled by GOPROXY=off; exit 1",
            "module proxy",
        ),
        ("echo npm error code ENOTFOUND; exit 1", "registry"),
    ] {
        set_build(&project, build);
        assert_has(&project.fail(3, &["run", "one"]), message);
    }
}

#[test]
fn an_install_of_dependencies_survives_a_save() {
    let project = TestProject::with_script_project();
    let (gate, started) = (project.path().join("gate"), project.path().join("started"));
    let made = std::process::Command::new("mkfifo").arg(&gate).status();
    assert!(made.unwrap().success());
    // Every later build fails unless the first one ran to its end.
    let dir = project.path().display();
    let install = "mkdir started && cat gate && touch installed; test -f installed";
    set_build(&project, &format!("cd '{dir}'; {install}"));
    write(&project.own("requirements.txt"), "flask\n");
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    eventually("the install to start", || started.exists());
    // This error shows that the save has canceled the first run.
    let config = project.read_own("backlings.toml");
    write(&project.own("backlings.toml"), "start = ");
    terminal.wait_for_text("A typical backlings.toml");
    write(&project.own("main.sh"), &script("one"));
    write(&project.own("backlings.toml"), &config);
    terminal.wait_for_text("dependencies");
    write(&gate, "");
    terminal.wait_for_text("Passed: 1 test");
}

#[test]
fn the_syntax_check_for_python_skips_installed_packages() {
    let project = TestProject::with_script_project();
    write(
        &project.own("python"),
        "#!/bin/sh\necho \"checked $*;\"\nexit 1\n",
    );
    write(&project.own("app/main.py"), "");
    write(&project.own(".venv/lib/package.py"), "");
    let config = "build = [\"./python\", \"-m\", \"compileall\", \".\"]\nstart = [\"./main.sh\"]\n";
    write(&project.own("backlings.toml"), config);
    assert_has(
        &project.fail(1, &["run", "one"]),
        "checked -m compileall ./app/main.py;",
    );
}

#[test]
fn the_tests_take_none_of_the_projects_variables_from_the_shell() {
    let project = TestProject::with_script_project();
    let report =
        "#!/bin/sh\necho \"${STORE_URL-unset} ${OTHER-unset} $no_proxy $NO_PROXY\" > seen.log\n";
    write(
        &project.own("main.sh"),
        &format!("{report}{}", script("one")),
    );
    let variables = ["GREETING", "STORE_URL", "OTHER", "no_proxy"].map(|name| (name, "mine"));
    assert_has(&run_with(&project, &variables, 0), "compiling\n");
    let hosts = "127.0.0.1,localhost,::1,mine";
    assert_eq!(
        project.read_own("seen.log"),
        format!("unset unset {hosts} {hosts}\n")
    );
}

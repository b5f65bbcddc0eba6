//! Tests that the version and settings of a project's toolchain either work or are named as the cause.

use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use super::fixture::{run_with, rust, script};
use crate::support::installers::go_env;
use crate::support::pty::Terminal;
use crate::support::scripts::{newer_rust, path_with, write_script};
use crate::support::{TestProject, assert_has, for_each_file, stdout, write};

const GO_BUILD: &str = r#"build = ["go", "build", "-mod=mod", "-o", "target/counter", "."]
start = ["target/counter"]"#;
const GO_MAIN: &str = r#"package main
import "os"
func main() { os.Stdout.WriteString("hello one\n") }
"#;

fn go_project() -> TestProject {
    let project = TestProject::with_script_project();
    write(&project.own("backlings.toml"), GO_BUILD);
    write(&project.own("go.mod"), "module counter\n\ngo 1.24.0\n");
    write(&project.own("main.go"), GO_MAIN);
    project
}

/// Writes a script that stands in for `program`, and returns a `PATH` that has it.
fn mock(project: &TestProject, program: &str, script: &str) -> String {
    let bin = project.path().join("bin");
    write_script(&bin.join(program), script);
    path_with(&bin)
}

fn date_in_future(path: &Path) {
    let time = SystemTime::now() + Duration::from_secs(3600);
    fs::File::open(path).unwrap().set_modified(time).unwrap();
}

#[test]
fn an_edit_is_built_after_the_clock_is_set_back() {
    let project = TestProject::with_project();
    let path = newer_rust(&project.path().join("rust"));
    let elsewhere = project.path().join("elsewhere");
    let env = [
        ("PATH", &*path),
        ("CARGO_BUILD_BUILD_DIR", elsewhere.to_str().unwrap()),
    ];
    // The last build was either ours or the learner's.
    for was_ours in [true, false] {
        write(&project.own("src/main.rs"), &rust("one"));
        run_with(&project, &env, 0);
        for dir in [&project.own("target"), &elsewhere] {
            for_each_file(dir, &mut |file| date_in_future(&file));
        }
        if was_ours {
            date_in_future(
                &project
                    .workspace()
                    .join(".backlings/cache/projects/counter/own.built"),
            );
        }
        write(&project.own("src/main.rs"), "this is not Rust");
        assert_has(&run_with(&project, &env, 1), "Compilation failed");
    }
}

#[test]
fn cargo_settings_that_break_every_project_are_named() {
    let project = TestProject::with_project();
    write(&project.own("src/main.rs"), "fn main() {}\nfn later() {}\n");
    for setting in [
        ("CARGO_BUILD_TARGET", "x86_64-unknown-haiku"),
        ("RUSTFLAGS", "-Dwarnings"),
    ] {
        assert_has(&run_with(&project, &[setting], 3), setting.0);
    }
    write(&project.own("Cargo.toml"), "this is not TOML");
    run_with(&project, &[], 1);
}

#[test]
fn an_old_go_is_not_a_compile_error() {
    let project = go_project();
    let debian_12 = r#"[ "$1" = version ] && exec echo go version go1.19.8 linux/amd64
echo "go.mod:3: invalid go version '1.24.0': must match format 1.23"; exit 1"#;
    let path = mock(&project, "go", debian_12);
    assert_has(&run_with(&project, &[("PATH", &path)], 3), "newer Go");
}

#[test]
fn a_go_that_hangs_is_an_environment_error() {
    let project = go_project();
    let path = mock(&project, "go", "sleep 1000");
    assert_has(&run_with(&project, &[("PATH", &path)], 3), "`go version`");
}

#[test]
fn the_first_go_build_counts_its_packages() {
    let project = go_project();
    let go = r#"case "$*" in
        list*-deps*) printf 'false os\ntrue example.com/driver\ntrue counter\n' ;;
        build*-v*) echo example.com/driver >&2; sleep 1000 ;;
    esac"#;
    let mut watch = project.command(&["watch", "one"]);
    watch.env("PATH", mock(&project, "go", go));

    Terminal::run(&project.workspace(), watch).wait_for_text("1 of 3 driver");
}

#[test]
fn go_flags_do_not_turn_errors_into_json() {
    if let Err(error) = backlings_judge::GoToolchain::find(Path::new(".")) {
        return crate::support::skip("a Go test", error.what);
    }
    let project = go_project();
    let env = [("GOFLAGS", "-json"), ("GOOS", "plan9")];
    run_with(&project, &env, 0);

    write(
        &project.own("main.go"),
        "package main\nfunc main() { missing() }\n",
    );
    let shown = run_with(&project, &env, 1);
    assert_has(&shown, "undefined: missing");
    assert!(!shown.contains("ImportPath"), "{shown}");
}

#[test]
fn doctor_starts_with_the_learners_language_and_knows_what_their_roadmap_needs() {
    let project = TestProject::official(&["--minimal", "--language=go", "--roadmap=mid"]);
    let doctor = || {
        let env = ["PATH", "BACKLINGS_SERVER_PATH"].map(|it| (it, project.path().join("bin")));
        let text = stdout(&project.command(&["doctor"]).envs(env).output().unwrap());
        Vec::from_iter(text.split_whitespace().skip(1)).join(" ")
    };
    let text = doctor();
    assert!(text.starts_with("Go missing `go` was not found"), "{text}");
    assert_has(&text, "PostgreSQL needed for");

    mock(&project, "go", "echo go version go1.19.8 linux/amd64");
    assert_has(&doctor(), "Go missing the project needs a newer Go");
    let go = r"[ $1 = env ] && printf '/go\ngo1.27.0\n/cache\n/bin/sh\n' ||
        echo go version go1.27.0 linux/amd64";
    mock(&project, "go", go);
    project.succeed(&["skip", "status=pending"]);
    let text = doctor();
    assert!(text.starts_with("Go ok 1.27.0"), "{text}");
    assert_has(&text, "Go exercises ok 1.27.0");
    assert_has(&text, "PostgreSQL optional");
}

#[test]
fn a_runtime_that_cannot_start_is_named_with_its_settings() {
    let project = TestProject::with_script_project();
    for (program, name) in [("python3", "PYTHONHOME"), ("node", "NODE_OPTIONS")] {
        write(
            &project.own("backlings.toml"),
            &format!("start = [{program:?}]"),
        );
        let path = mock(&project, program, &format!("[ \"${name}\" != wrong ]"));
        assert_has(
            &run_with(&project, &[("PATH", &path), (name, "wrong")], 3),
            name,
        );
        run_with(&project, &[("PATH", &path)], 1);
    }
}

#[test]
fn a_setting_that_the_tests_remove_does_not_hide_the_learners_mistake() {
    let project = TestProject::with_script_project();
    write(&project.own("backlings.toml"), "start = ['python3']");
    let path = mock(&project, "python3", "[ -z \"$PYTHONIOENCODING\" ]");
    run_with(
        &project,
        &[("PATH", &path), ("PYTHONIOENCODING", "wrong")],
        1,
    );
}

#[test]
fn a_surrounding_package_json_is_named_if_it_disables_require() {
    let project = TestProject::with_script_project();
    let path = mock(&project, "node", "");
    write(
        &project.own("backlings.toml"),
        r#"start = ["node", "main.js"]"#,
    );
    write(&project.own("main.js"), "require('net')");
    write(
        &project.path().join("package.json"),
        r#"{"type": "module"}"#,
    );
    assert_has(&run_with(&project, &[("PATH", &path)], 3), "package.json");
    write(&project.own("package.json"), "{}");
    run_with(&project, &[("PATH", &path)], 1);
}

#[test]
fn the_shells_runtime_switches_do_not_reach_the_service() {
    let project = TestProject::with_script_project();
    write(
        &project.own("main.sh"),
        &script("o${GODEBUG}n${PYTHONSAFEPATH}e"),
    );
    run_with(
        &project,
        &[("GODEBUG", "httpmuxgo121=1"), ("PYTHONSAFEPATH", "1")],
        0,
    );
}

#[test]
fn a_start_command_that_compiles_gets_a_suggestion() {
    let project = TestProject::with_script_project();
    let path = mock(&project, "java", "echo hello one");
    for (args, compiles) in [("Chat.java", true), ("-cp target Chat", false)] {
        write(
            &project.own("main.sh"),
            &format!("#!/bin/sh\nexec java {args}\n"),
        );
        let text = run_with(&project, &[("PATH", &path)], 0);
        assert_eq!(text.contains("javac"), compiles, "{text}");
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_go_settings_work_or_are_named() {
    let (project, installed) = (go_project(), go_env());
    let saved = project.path().join("go.env");
    let run = |settings: &[(&str, &str)], code| {
        let mut env = Vec::from_iter(installed.iter().map(|(name, value)| (&**name, &**value)));
        env.extend([
            ("GOENV", saved.to_str().unwrap()),
            ("GOPROXY", "off"),
            ("CGO_ENABLED", "0"),
        ]);
        let _ = fs::remove_dir_all(project.own("target"));
        run_with(&project, &[&env, settings].concat(), code)
    };
    // Version stamping fails in this repository.
    write(&project.workspace().join(".git/HEAD"), "damaged");
    for (name, value) in [
        ("GOOS", "windows"),
        ("GOARCH", "s390x"),
        ("GO111MODULE", "off"),
        (
            "GOFLAGS",
            "-n -mod=vendor -buildmode=archive -modfile=other.mod",
        ),
        ("GOWORK", "/no/such/go.work"),
    ] {
        run(&[(name, value)], 0);
        write(&saved, &format!("{name}={value}\n"));
        run(&[(name, "")], 0);
    }
    write(&saved, "");
    for setting in [
        ("GOCACHE", "off"),
        ("GOEXPERIMENT", "removed"),
        ("GOFLAGS", "-unknown"),
        ("GOPATH", "relative"),
        ("GOROOT", "/"),
        ("GOTMPDIR", "/no/such/directory"),
        ("GOTOOLCHAIN", "go1.21.0"),
    ] {
        assert_has(&run(&[setting], 3), setting.0);
    }

    let workspace = project.workspace().join("go.work");
    for config in [GO_BUILD, r#"start = ["go", "run", "."]"#] {
        write(&project.own("backlings.toml"), config);
        for text in [
            "go 1.24.0\nuse ./projects/counter",
            "go 1.24.0",
            "go 1.999",
            "broken",
        ] {
            write(&workspace, text);
            run(&[], 0);
        }
    }
    let importing = |path| GO_MAIN.replace("import", &format!("import {path}\nimport"));
    write(
        &workspace,
        "go 1.24.0\nuse ./projects/counter\nuse ./shared",
    );
    write(&project.workspace().join("shared/go.mod"), "module shared");
    write(&project.workspace().join("shared/a.go"), "package shared");
    write(&project.own("main.go"), &importing("_ \"shared\""));
    run(&[], 0);

    write(&project.own("backlings.toml"), GO_BUILD);
    for (code, exit, message) in [
        (importing("\"C\""), 3, "CGO_ENABLED"),
        (
            GO_MAIN.replace("package main", "package counter"),
            1,
            "a library",
        ),
        (GO_MAIN.replace("os.Stdout", "GOPROXY"), 1, "undefined"),
        (GO_MAIN.replace("main()", "run()"), 1, "undeclared"),
        (GO_MAIN.replace("one", "zero"), 1, "one is missing"),
    ] {
        write(&project.own("main.go"), &code);
        assert_has(&run(&[], exit), message);
    }
}

//! Tests `run --real` with shell scripts in place of the tools. `deep` and `right_answers` use the
//! real ones.

mod container;
mod deep;
mod right_answers;

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::support::decoy::Decoy;
use crate::support::kit::{REPORT_EVENT, project_with_kit};
use crate::support::pty::Terminal;
use crate::support::scripts::{path_with, write_script};
use crate::support::{Exercise, TestProject, one_line, processes_of, stderr, stdout, write};

/// Creates a project whose exercise `config` has one editable file and a test that always passes.
fn project(file: &str, real: &str) -> TestProject {
    project_with_tests(file, real, "#[test]\nfn simulated() {}\n")
}

fn project_with_tests(file: &str, real: &str, tests: &str) -> TestProject {
    TestProject::new(&[config(file, real, tests), Exercise::answer("plain")])
}

fn config(file: &str, toml: &str, tests: &str) -> Exercise {
    let config = Exercise {
        files: vec![
            (file.into(), "# The stub\n".into()),
            ("tests.rs".into(), tests.into()),
        ],
        solution: vec![(file.into(), "# The solution\n".into())],
        ..Exercise::answer("config")
    };
    config.with_toml(&format!("kind = \"files\"\nfiles = [{file:?}]\n{toml}\n"))
}

/// Installs a script that prints `version` when asked for it, and otherwise runs `body`.
fn install(project: &TestProject, name: &str, version: &str, body: &str) {
    let path = project.path().join("bin").join(name);
    let script = format!(
        "PATH=/usr/bin:/bin\ncase $1 in *version) echo {name} {version}; exit;; esac\n\
         {body}"
    );
    write_script(&path, &script);
}

/// Returns a command that finds the scripts and the Rust toolchain.
fn with_scripts(project: &TestProject, args: &[&str]) -> Command {
    let mut command = project.command(args);
    let bin = project.path().join("bin");
    command.env("PATH", path_with(&bin));
    command.env("BACKLINGS_SERVER_PATH", bin);
    command
}

/// Returns a command that finds only the scripts. Without a toolchain, nothing is compiled.
fn only_scripts(project: &TestProject) -> Command {
    let mut command = with_scripts(project, &["run", "config", "--real", "--format=json"]);
    command.env("PATH", project.path().join("bin"));
    command
}

/// Runs a command and returns the `real` field of its output.
fn real(command: &mut Command) -> Value {
    let output = command.output().unwrap();
    let mut json: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|error| panic!("{error}\n{}", stderr(&output)));
    json["real"].take()
}

const DOCKERFILE: &str = "real.check = \"dockerfile\"";

#[test]
fn the_real_tool_decides_the_exit_code_only_when_it_is_requested() {
    let project = project("Dockerfile", DOCKERFILE);
    write(&project.folder("config").join("Dockerfile"), "FORM rust\n");
    let run = |args: &[&str]| {
        let output = with_scripts(&project, args).output().unwrap();
        (output.status.code().unwrap(), stdout(&output))
    };
    let rejecting = r#"printf '\033]0;title\007unexpected '; cat "$2"; exit 1"#;
    install(&project, "hadolint", "2.12.0", rejecting);

    let (code, text) = run(&["run", "config"]);
    assert_eq!(code, 0, "{text}");
    assert!(text.contains("use a simulator") && text.contains("run config --real"));

    let (code, text) = run(&["run", "config", "--real"]);
    assert_eq!(code, 1, "{text}");
    assert!(text.contains("Rejected by hadolint 2.12.0"), "{text}");
    assert!(text.contains("  unexpected FORM rust") && !text.contains('\x1b'));
    assert!(project.is_done("config"));

    install(&project, "hadolint", "2.12.0", "");
    let (code, text) = run(&["run", "config", "--real"]);
    assert!(code == 0 && text.contains("Accepted by"), "{text}");

    install(&project, "hadolint", "2.9.3", "");
    let (code, text) = run(&["run", "config", "--real"]);
    assert_eq!(code, 3, "{text}");
    assert!(text.contains("version 2.9.3, but 2.12.0") && text.contains("doctor"));

    assert_eq!(run(&["run", "plain", "--real"]).0, 2);
}

#[test]
fn a_simulators_note_is_shown_once_even_if_the_tests_pass() {
    let tests = r#"
#[test]
fn simulated() {
    report("{'event':'note','text':'Skipped a step.'}");
    report("noise");
    report("{'event':'note','text':'Skipped a step.'}");
}
"#;
    let project = project_with_tests("ci.yml", "", &[tests, REPORT_EVENT].concat());
    let output = project.run(&["run", "config"]);
    let text = stdout(&output);
    assert!(output.status.success(), "{text}");
    assert_eq!(text.matches("Skipped a step.").count(), 1, "{text}");
    assert!(!text.contains("noise"), "{text}");
}

#[test]
fn a_failure_points_to_the_line_that_a_simulator_reports() {
    let tests = r#"
#[test]
fn simulated() {
    report("{'event':'failure','quote':'an error that was recovered from','place':'ci.yml:1'}");
    report("{'event':'failure','quote':'the runner is unknown','place':'ci.yml:2'}");
    panic!("the runner is unknown");
}
"#;
    let project = project_with_tests("ci.yml", "", &[tests, REPORT_EVENT].concat());
    let file = project
        .workspace()
        .join("exercises/01_basics/config/ci.yml");
    write(&file, "name: CI\nruns-on: toaster\n");

    let text = project.fail(1, &["run", "config"]);
    assert!(text.contains("config/ci.yml:2"), "{text}");
    assert!(text.contains("runs-on: toaster"), "{text}");
}

#[test]
fn a_simulators_limitation_is_not_a_failed_attempt() {
    let tests = format!(
        "mod note {{ {} }}\nmod limitation {{ {} }}\n#[test]\nfn simulated() {{\n\
         let file = include_str!(\"ci.yml\");\n\
         assert!(!file.contains(\"rare\"), \"{{}}\", limitation::message(\"it\", \"Omit it.\"));\n\
         if file.contains(\"skipped\") {{ limitation::unmodeled(\"it\", \"Omit it.\"); }}\n\
         panic!(\"wrong\");\n}}\n",
        include_str!("../../../kit/tool-sims/sim-common/src/note.rs"),
        include_str!("../../../kit/tool-sims/sim-common/src/limitation.rs")
    );
    let exercise = config("ci.yml", "group = 'own'", &tests);
    let project = project_with_kit(&[exercise], &["test-events"]);
    let run = |text: &str| {
        write(
            &project
                .workspace()
                .join("exercises/01_basics/config/ci.yml"),
            text,
        );
        let output = project.run(&["run", "config"]);
        assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
        let history = fs::read_to_string(project.workspace().join(".backlings/history.jsonl"));
        let attempts = history.unwrap_or_default().matches("tests_failed").count();

        // A small screen only has room for the first note.
        let shown = stdout(&output);
        let first_note = shown.lines().find(|line| line.contains("The simulator"));
        let says_uncounted = first_note.is_some_and(|note| note.contains("doesn't count"));
        (says_uncounted, attempts)
    };
    assert_eq!(run("rare: true\n"), (true, 0));
    assert_eq!(run("skipped: true\n"), (true, 0));
    assert_eq!(run("common: true\n"), (false, 1));
}

#[test]
fn an_actionlint_that_predates_anchors_does_not_blame_the_file() {
    let project = project("ci.yml", "real.check = \"github-actions\"");
    let body = "echo 'ci.yml:3:9: found alias node'; exit 1";
    for (version, verdict) in [("1.7.7", "environment"), ("1.7.10", "failed")] {
        install(&project, "actionlint", version, body);
        assert_eq!(real(&mut only_scripts(&project))["verdict"], verdict);
    }
}

#[test]
fn a_missing_tool_is_reported_with_its_install_command() {
    let project = project("ci.yml", "real.check = \"github-actions\"");
    let report = real(&mut only_scripts(&project));
    assert_eq!(report["verdict"], "environment");
    assert_eq!(
        report["messages"][1],
        "`backlings doctor` shows how to install it."
    );

    install(&project, "hadolint", "2.13.5", "");
    let mut doctor = with_scripts(&project, &["doctor"]);
    doctor.env("PATH", project.path().join("bin"));
    let text = stdout(&doctor.output().unwrap());
    assert!(text.contains("conda-forge actionlint"), "{text}");
    assert!(text.contains("2.13.5, "), "{text}");
}

#[test]
fn a_tool_sees_none_of_the_learners_configuration() {
    let project = project("Dockerfile", DOCKERFILE);
    install(
        &project,
        "hadolint",
        "2.12.0",
        "env; ls -A . ~; grep -r . ~ || true",
    );
    write(&project.folder("config").join("added.yaml"), "");
    let (decoy, mut command) = (Decoy::new(), only_scripts(&project));
    decoy.configure(&mut command, &project.path().join("decoy"));
    let report = real(command.env("AWS_SECRET_ACCESS_KEY", "decoy"));
    let seen = report["steps"][0]["output"].as_str().unwrap();
    assert!(seen.contains("AWS_EC2_METADATA_DISABLED=true"), "{seen}");
    let address = decoy.address().to_string();
    for secret in [&address, "decoy", "added.yaml"] {
        assert!(!seen.contains(secret), "{secret} is in {seen}");
    }
    let home = seen.lines().find_map(|line| line.strip_prefix("HOME="));
    assert!(!Path::new(home.unwrap()).exists());
}

#[test]
fn servers_listen_on_loopback_and_end_with_the_check() {
    let project = project("manifests.yaml", "real.check = \"kubernetes\"");
    let server =
        |ready| format!("echo \"$@\" >> ~/arguments; echo {ready}; exec tail -f /dev/null");
    let etcd = server("ready to serve client requests");
    install(&project, "etcd", "3.5.0", &etcd);
    let apiserver = server("Serving securely on");
    install(&project, "kube-apiserver", "v1.34.0", &apiserver);
    install(&project, "kubectl", "v1.34.0", "cat ~/arguments");
    let certificate = "echo -----BEGIN CERTIFICATE-----";
    install(&project, "openssl", "3.0.0", certificate);
    let report = real(&mut only_scripts(&project));
    assert_eq!(report["verdict"], "passed", "{report}");
    let arguments = report["steps"][0]["output"].as_str().unwrap();
    for flag in [
        "--listen-client-urls=https://127.0.0.1:",
        "--listen-peer-urls=https://127.0.0.1:",
        "--client-cert-auth",
        "--peer-client-cert-auth",
        "--bind-address=127.0.0.1",
    ] {
        assert!(arguments.contains(flag), "{arguments}");
    }
    assert_eq!(processes_of(project.path()), [""; 0]);

    install(
        &project,
        "kube-apiserver",
        "v1.34.0",
        "echo bad flag; exit 1",
    );
    let report = real(&mut only_scripts(&project));
    assert_eq!(report["verdict"], "environment");
    assert!(report["messages"][0].to_string().contains("bad flag"));
    assert_eq!(processes_of(project.path()), [""; 0]);
}

/// Prints what the learner's code can see. The server's script saves its arguments in `HOME`.
const SERVER_TESTS: &str = r#"
#[test]
fn simulated() {}

#[test]
#[ignore]
fn real_server_knows_the_answer() {
    let home = std::env::var("HOME").unwrap();
    println!("{}", std::fs::read_to_string(home + "/arguments").unwrap());
    println!("{:?}", std::env::vars().collect::<Vec<_>>());
    assert_eq!(super::answer(), 42);
}

#[test]
#[ignore]
fn serves_forever() {
    panic!("only the tests for the real server should run");
}
"#;

/// Creates a project whose exercise `store` is checked with `check`.
fn rust_project(check: &str) -> TestProject {
    let mut store = Exercise::answer("store").with_toml(&format!("real.check = {check:?}\n"));
    store.files[1].1 = SERVER_TESTS.into();
    TestProject::new(&[store])
}

fn install_moto(project: &TestProject) {
    let python = "case $2 in *importlib.metadata*) echo 5.2.7; exit;; esac\n\
                  echo port=$3 > ~/arguments; echo Running on http://127.0.0.1; exec tail -f /dev/null";
    install(project, "python", "", python);
    install(project, "moto_server", "", "");
}

#[test]
fn rust_code_is_tested_against_a_private_server() {
    let (project, decoy) = (rust_project("aws"), Decoy::new());
    install_moto(&project);
    let run = |code: &str| {
        project.save("store", code);
        let mut command = with_scripts(&project, &["run", "store", "--real"]);
        decoy.configure(&mut command, &project.path().join("decoy"));
        let output = command.output().unwrap();
        assert_eq!(processes_of(project.path()), [""; 0]);
        (output.status.code().unwrap(), stdout(&output))
    };

    let (code, text) = run("fn answer() -> u32 { 42 }");
    assert!(code == 0 && text.contains("Accepted by moto"), "{text}");
    let (_, rest) = text.split_once("port=").unwrap();
    let port = rest.lines().next().unwrap();
    let variable = format!(r#"("BACKLINGS_AWS_URL", "http://127.0.0.1:{port}")"#);
    assert!(text.contains(&variable), "{text}");
    assert!(!text.contains(&decoy.url()) && !text.contains("decoy"));

    for (body, expected) in [
        ("41", "left: 41"),
        ("std::process::abort()", "The tests crashed"),
        ("std::process::exit(0)", "Rejected by"),
        ("\"42\"", "because your code doesn't compile"),
    ] {
        let (code, text) = run(&format!("fn answer() -> u32 {{ {body} }}"));
        assert!(code == 1 && text.contains(expected), "{body}: {text}");
    }
    decoy.assert_untouched();
}

#[test]
fn a_missing_or_old_server_is_reported_with_its_install_command() {
    let run = |project: &TestProject, args: &[&str]| {
        let (mut command, bin) = (project.command(args), project.path().join("bin"));
        command.env("PATH", &bin).env("BACKLINGS_SERVER_PATH", &bin);
        let output = command.output().unwrap();
        let text = one_line(&stdout(&output));
        (output.status.code().unwrap(), text)
    };
    let (redis, aws) = (rust_project("redis"), rust_project("aws"));
    let check = ["run", "store", "--real"];
    for (project, remedy) in [(&redis, "conda-forge redis-server"), (&aws, "moto[server]")] {
        let (code, text) = run(project, &check);
        assert!(code == 3 && text.contains("doctor"), "{text}");
        assert!(run(project, &["doctor"]).1.contains(remedy));
    }

    install(&redis, "valkey-server", "v=6.2.0", "");
    install_moto(&aws);
    install(&aws, "python", "", "echo 4.2.0");
    for (project, problem) in [(&redis, "6.2.0, but 7.0.0"), (&aws, "4.2.0, but 5.0.0")] {
        let (code, text) = run(project, &check);
        assert!(code == 3 && text.contains(problem), "{text}");
    }
}

#[test]
fn a_key_tests_rust_code_against_the_server_in_watch_mode() {
    let project = rust_project("aws");
    install_moto(&project);
    project.save("store", "fn answer() -> u32 { 41 }");
    let watch = Terminal::run(&project.workspace(), with_scripts(&project, &["watch"]));
    watch.wait_for_text("Press e");
    watch.send("e");
    let screen = watch.wait_for_text("Rejected by moto_server");
    assert!(screen.contains("real_server_knows_the_answer"), "{screen}");
}

#[test]
fn terraform_never_gets_a_configuration_that_leaves_the_machine() {
    let project = project("main.tf", "real.check = \"terraform\"\nreal.plans = [{}]");
    install(&project, "terraform", "v1.9.0", "cat main.tf");
    let provider = project.path().join("plugins/host/hashicorp/aws/6.1.0");
    for platform in ["linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64"] {
        write(&provider.join(platform).join("terraform-provider-aws"), "");
    }
    let check = |text: &str| {
        write(&project.folder("config").join("main.tf"), text);
        real(&mut only_scripts(&project))
    };

    let report = check(
        "\u{feff}terraform {\r\n  backend \"http\" { address = \"BACKEND\" }\r\n}\r\n\
         /* { */ provider aws {\n  endpoints { sts = \"ENDPOINT ${f(\"}\")} \\\" $${\" }\n}\n\
         locals {\n  a = <<-EOT\n    provider \"in\" { \"\n    EOT\n  b = {\n c = 1 } # }\n}\n",
    );
    let output = |step: usize| report["steps"][step]["output"].as_str().unwrap();
    let (validated, planned) = (output(0), output(1));
    assert!(!validated.contains("BACKEND") && validated.contains("ENDPOINT"));
    assert!(!planned.contains("BACKEND") && !planned.contains("ENDPOINT"));
    assert_eq!(planned.lines().nth(8), Some("    provider \"in\" { \""));

    for text in [
        "module \"a\" { source = \"git::file:///module\" }",
        "module \"a\" { source = \"../../elsewhere\" }",
        "data \"external\" \"a\" { program = [\"true\"] }",
        "data terraform_remote_state a {}",
        "data \"\\u0074erraform_remote_state\" \"a\" {}",
        "check \"a\" {\n data \"http\" \"a\" {}\n}",
        "terraform {\n encryption {}\n}",
        "action \"aws_lambda_invoke\" \"a\" {}",
    ] {
        let report = check(text);
        assert_eq!(report["verdict"], "unsupported", "{text}");
        assert!(report["messages"][0].to_string().contains("main.tf:"));
    }
    for text in ["data \"aws_ami\" \"a\" {}", "import {}"] {
        let report = check(text);
        assert_eq!(report["steps"].as_array().unwrap().len(), 1, "{text}");
        assert!(report["messages"][0].to_string().contains("was skipped"));
    }
}

#[test]
fn a_course_cannot_stage_a_module_outside_the_check() {
    let real = "real.check = \"terraform\"\nreal.modules = { \"first.rs\" = \"../outside\" }\n";
    let project = TestProject::course(&[Exercise::answer("first").with_toml(real)]);
    let output = project.init(&[]);
    assert!(stderr(&output).contains("not allowed in `real.modules`"));
}

#[test]
fn a_key_runs_the_real_tool_in_watch_mode() {
    let project = project("Dockerfile", DOCKERFILE);
    write(&project.folder("config").join("Dockerfile"), "FORM rust\n");
    install(&project, "hadolint", "2.12.0", "cat \"$2\"; exit 1");
    let command = with_scripts(&project, &["watch"]);
    let watch = Terminal::run(&project.workspace(), command);
    watch.wait_for_text("Press e");
    watch.send("e");
    let screen = watch.wait_for_text("Rejected by hadolint");
    assert!(screen.contains("FORM rust"), "{screen}");
}

//! Tests the stages that take a project to production: their servers, their previous revision, and
//! the whole system under `serve` and `inspect`.

use std::fs;

use backlings_base::supervise::{Cancel, Supervisor};
use backlings_course::{Course, Language};
use backlings_judge::{Judge, Sources};
use rustix::process::Signal;

use super::fixture::{SH_CONFIG, script};
use crate::labs::fixture::{self as labs, install_fake_redis};
use crate::support::pty::Terminal;
use crate::support::pty::eventually;
use crate::support::{TestProject, assert_has, one_line, stdout, write};

/// Ignored tests that report what a revision of the project prints, and whether there is a server.
const SYSTEM: &str = r#"
fn output(revision: &str) -> String {
    let variable = |name| std::env::var(format!("BACKLINGS_{revision}_{name}")).unwrap();
    let mut command = Command::new(variable("START"));
    let output = command.current_dir(variable("DIR")).env("PORT", "0").stdout(Stdio::piped());
    let mut child = output.spawn().unwrap();
    let mut line = String::new();
    BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
    child.kill().unwrap();
    child.wait().unwrap();
    line.trim().into()
}

#[test]
#[ignore]
fn serve_until_stopped() {
    println!("the system says {}", output("PROJECT"));
    loop { std::thread::park() }
}

#[test]
#[ignore]
fn collect_evidence() {
    std::env::set_current_dir(std::env::var("BACKLINGS_EVIDENCE_DIR").unwrap()).unwrap();
    let dashboard = "{\"format_version\": 1, \"service\": \"counter\", \"start\": 1790000000, \
        \"step_seconds\": 5, \"objectives\": [], \"changes\": [], \"panels\": [], \"metrics\": [], \
        \"alert\": {\"name\": \"Down\", \"query\": \"up\", \"firing_since\": null, \"firing\": false}}";
    std::fs::write("dashboard.json", dashboard).unwrap();
    std::fs::write("logs.jsonl", format!("{{\"said\": {:?}}}\n", output("PROJECT"))).unwrap();
    std::fs::write("traces.jsonl", "").unwrap();
    std::fs::write("metrics.prom", "").unwrap();
}
"#;

/// A script that passes only if it is given a server.
const NEEDS_REDIS: &str = "#!/bin/sh\necho \"${BACKLINGS_REDIS_URL:+$GREETING one two three}\"\n";

impl TestProject {
    /// Adds `text` to a file of a stage in the course.
    fn extend_stage(&self, stage: &str, file: &str, text: &str) {
        let path = (self.course_dir().join("exercises/01_basics"))
            .join(stage)
            .join(file);
        write(&path, &(fs::read_to_string(&path).unwrap() + "\n" + text));
    }

    /// Creates a script project whose second stage brings in Redis.
    fn with_redis_stage() -> Self {
        let project = Self::with_script_project();
        project.extend_stage("two", "exercise.toml", "server = \"redis\"\n");
        project.extend_stage("two", "tests.rs", SYSTEM);
        write(&project.own("main.sh"), NEEDS_REDIS);
        project
    }
}

#[test]
fn a_stage_without_its_server_is_skipped_along_with_the_later_ones() {
    let project = TestProject::with_redis_stage();
    for args in [["run", "two"], ["run", "three"], ["serve", "three"]] {
        let (code, output) = labs::run(&project, &args);
        assert_eq!(code, 3, "{output}");
        assert_has(&output, "Redis was not found");
    }
    for command in ["list", "progress"] {
        let (_, output) = labs::run(&project, &[command]);
        assert_has(&output, "0/4 steps done");
        assert!(
            !output.contains(" skipped\n") && !output.contains("done, "),
            "{output}"
        );
    }

    write(&project.own("main.sh"), &script("one"));
    let (_, output) = labs::run(&project, &["run", "one"]);
    assert_has(&output, "two is skipped for now");
    assert_has(&output, "next: plain");
    assert_has(&labs::run(&project, &["list"]).1, "1 skipped");

    project.mark_done("plain");
    assert_has(&labs::run(&project, &["list"]).1, "2 skipped");
}

#[test]
fn every_missing_server_is_named_at_once() {
    let project = TestProject::with_redis_stage();
    project.extend_stage("three", "exercise.toml", "server = 'rabbitmq'\n");
    for command in ["serve", "run"] {
        let output = one_line(&labs::run(&project, &[command, "three"]).1);
        assert_has(&output, "Redis was not found");
        assert_has(&output, "You also need RabbitMQ.");
    }
}

#[test]
fn one_server_serves_a_stage_and_its_regression_tests() {
    let project = TestProject::with_redis_stage();
    install_fake_redis(&project);
    let (code, output) = labs::run(&project, &["run", "three"]);
    assert_eq!(code, 0, "{output}");
    assert_has(&output, "3 tests");
    assert_eq!(labs::starts(&project).len(), 1);

    // The first stage has no server, unless the project asks for one.
    assert_eq!(labs::run(&project, &["run", "one"]).0, 1);
    let config = format!("{SH_CONFIG}servers = [\"redis\"]\n");
    write(&project.own("backlings.toml"), &config);
    assert_eq!(labs::run(&project, &["run", "one"]).0, 0);

    let (_, logs) = labs::run(&project, &["inspect", "two", "--logs"]);
    assert_has(&logs, "hello one two three");
    let (_, dashboard) = labs::run(&project, &["inspect", "two"]);
    assert_has(&dashboard, "--metrics");
    assert!(!dashboard.contains("--traces"), "{dashboard}");

    // Only a later stage knows how to start the whole system.
    let serve = labs::command(&project, &["serve", "one", "--port", "0"]);
    let mut terminal = Terminal::run(&project.workspace(), serve);
    terminal.wait_for_text("the system says hello one two three");
    write(&project.own("main.sh"), &script("anew"));
    terminal.wait_for_text("the system says hello anew");
    terminal.signal(Signal::KILL);
    terminal.wait_for_exit();
    eventually("the servers to end", || {
        labs::starts(&project).iter().all(labs::is_gone)
    });
}

#[test]
fn the_previous_revision_is_the_code_that_the_stage_began_from() {
    let project = TestProject::with_script_project();
    project.extend_stage(
        "two",
        "exercise.toml",
        "previous_version = true\nprevious_version_tests = \"previous\"\n",
    );
    let test = "#[test]\nfn previous() {\n    \
        assert_eq!(output(\"PREVIOUS\"), \"hello one two of my own\");\n}\n";
    project.extend_stage("two", "tests.rs", &format!("{SYSTEM}{test}"));
    let run = |stage| {
        let output = project.run(&["run", stage]);
        (output.status.success(), stdout(&output))
    };
    // The start command doesn't name the build's output, and the build changes the packages.
    let build = "mkdir -p out; cp names.sh out; echo $PWD >> node_modules/builds";
    let config = format!("build = [\"sh\", \"-c\", \"{build}\"]\nstart = [\"./main.sh\"]\n");
    write(&project.own("backlings.toml"), &config);
    write(&project.own(".gitignore"), "out\n");
    write(&project.own("node_modules/run"), ". out/names.sh\n");
    write(&project.own("main.sh"), "#!/bin/sh\n. node_modules/run\n");
    write(&project.own("names.sh"), &script("one two of my own"));
    assert_has(&project.fail(3, &["run", "two"]), "`backlings run one`");
    project.succeed(&["run", "two", "--test", "names"]);

    project.succeed(&["run", "one"]);
    write(&project.own("names.sh"), &script("one two three"));
    for stage in ["two", "three"] {
        let (passed, output) = run(stage);
        assert!(passed, "{output}");
    }
    assert!(!project.read_own("node_modules/builds").contains("previous"));

    // The reference grew from its own previous revision, which is compiled and listens on a port.
    project.succeed(&["solution", "three", "--spoil", "--take", "--language=rust"]);
    let (_, output) = run("two");
    assert_has(&output, "left: \"listening on ");
    assert_has(&output, "continues from the reference");
    // Its build shares the target directory, but hasn't replaced the current executable.
    project.succeed(&["run", "two", "--test", "names"]);
}

#[test]
fn a_references_previous_revision_is_in_the_same_language() {
    let project = TestProject::with_project();
    project.extend_stage("two", "exercise.toml", "previous_version = true\n");
    let test = "#[test]\nfn previous() { assert_eq!(output(\"PREVIOUS\"), \"hello one\"); }\n";
    project.extend_stage("two", "tests.rs", &format!("{SYSTEM}{test}"));
    let course = Course::from_dir(&project.course_dir()).unwrap();
    let stage = course.exercise("two").unwrap();
    let files = course.reference_after(stage, Language::from_name("sh"));
    let sources = Sources::from_files(files.unwrap());

    let supervisor = Supervisor::new(env!("CARGO_BIN_EXE_backlings"));
    let dir = project.workspace();
    let verdict = Judge::new(supervisor, &dir, &dir.join(".backlings"))
        .judge(&course, stage, &sources, &Cancel::new(), &mut |_| {})
        .unwrap();

    assert!(verdict.passed(), "{verdict:#?}");
}

//! Tests the advice for common mistakes in a service.

use std::fs;

use crate::support::{TestProject, assert_has, one_line, stderr, write};

/// Runs a stage that must fail, and returns the output as one line.
fn failure(project: &TestProject, stage: &str) -> String {
    one_line(&project.fail(1, &["run", stage]))
}

/// Creates a workspace whose first stage fails with the report in the project's `report.txt`.
fn reporting_project() -> TestProject {
    let project = uncompiled_reporting_project();
    project.reuse_stage_tests("report", || {
        let project = uncompiled_reporting_project();
        failure(&project, "one");
        project
    });
    project
}

fn uncompiled_reporting_project() -> TestProject {
    let project = TestProject::course(&[]);
    project.write_project_course();
    let tests = r#"#[test]
fn fails() {
    let dir = std::env::var("BACKLINGS_PROJECT_DIR").unwrap();
    println!("{}", std::fs::read_to_string(dir + "/report.txt").unwrap());
    panic!("expected status 201 and Location, got 422");
}
"#;
    let course = backlings_course::Course::from_dir(&project.course_dir()).unwrap();
    let dir = project
        .course_dir()
        .join(course.exercise("one").unwrap().dir());
    write(&dir.join("tests.rs"), tests);
    let output = project.init(&[]);
    assert!(output.status.success(), "init: {}", stderr(&output));
    project.succeed(&["reset", "one", "--language", "sh"]);
    project
}

#[test]
fn a_missing_python_module_gets_advice_that_fits_the_project() {
    let project = reporting_project();
    let report = "Log:      ModuleNotFoundError: No module \n          named 'jwt'";
    write(&project.own("report.txt"), report);
    write(&project.own("requirements.txt"), "");
    let advice = "find `jwt`. Add the package that provides it to requirements.txt";
    assert_has(&failure(&project, "one"), advice);
    write(&project.own("app/jwt.py"), "");
    assert_has(&failure(&project, "one"), "import it by its full path");
}

#[test]
fn a_script_that_reproduces_a_failure_outlasts_the_run() {
    let project = reporting_project();
    let tests = r#"#[test]
fn fails() {
    let dir = std::env::var("BACKLINGS_REPLAY_DIR").unwrap();
    std::fs::create_dir_all(&dir).unwrap();
    std::fs::write(dir + "/one.sh", "").unwrap();
    panic!();
}
"#;
    write(
        &project
            .course_dir()
            .join("exercises/01_basics/one/tests.rs"),
        tests,
    );
    failure(&project, "one");
    assert!(
        project
            .workspace()
            .join(".backlings/cache/replay/one.sh")
            .exists()
    );
}

#[test]
fn a_django_error_without_a_traceback_names_the_setting() {
    let project = reporting_project();
    let response = "Response: 500 <h1>Server Error (500)</h1>\n";
    write(&project.own("report.txt"), response);
    write(&project.own("settings.py"), "import logging\n");
    assert_has(&failure(&project, "one"), "set LOGGING");
    let (_, verdict) = project.verdict("one");
    assert_has(verdict["misconception"].as_str().unwrap(), "set LOGGING");

    write(&project.own("settings.py"), "LOGGING = {}\n");
    assert!(!failure(&project, "one").contains("LOGGING"));
}

#[test]
fn write_header_is_only_blamed_if_it_comes_before_the_missing_header() {
    let project = reporting_project();
    write(&project.own("report.txt"), "");
    for (before, header, is_blamed) in [
        ("w.WriteHeader(201)\nif ok {\n}", "location", true),
        ("w.WriteHeader(201)\nif ok {\n}", "Allow", false),
        ("if bad {\nw.WriteHeader(400)\n} else {", "Location", false),
    ] {
        let code = format!("{before}\nw.Header().Set({header:?}, value)\n");
        write(&project.own("main.go"), &code);
        let text = failure(&project, "one");
        assert_eq!(text.contains("main.go:4 sets"), is_blamed, "{text}");
    }
}

#[test]
fn to_string_is_only_blamed_for_the_field_that_it_converts() {
    let project = reporting_project();
    let report = r#"Request:  POST /users {"name":"ada","age":36}
Response: 422 {"errors":{"name":["is invalid"]}}
To reproduce, run:
  curl -d '{"name":"ada","age":36}'"#;
    write(&project.own("report.txt"), report);
    for (key, is_blamed) in [("name", true), ("age", false)] {
        write(
            &project.own("src/main.rs"),
            &format!("user[{key:?}].to_string()"),
        );
        let text = failure(&project, "one");
        assert_eq!(text.contains("keeps its quotes"), is_blamed, "{text}");
    }
}

#[test]
fn to_string_is_only_blamed_for_quotes_that_the_request_did_not_have() {
    let project = reporting_project();
    write(&project.own("src/main.rs"), "name.to_string()");
    for (sent, is_blamed) in [(r#""ada""#, true), (r#""\"ada\"""#, false)] {
        let response = r#"Response: 201 {"name":"\"ada\""}"#;
        let report = format!("Request:  POST /users {sent}\n{response}\nTo reproduce, run:");
        write(&project.own("report.txt"), &report);

        let text = failure(&project, "one");
        assert_eq!(text.contains("keeps its quotes"), is_blamed, "{text}");
    }
}

#[test]
fn a_rejected_handler_is_diagnosed_from_its_signature() {
    let project = TestProject::with_project();
    let main = "mod api; mod db; trait Handler<T> {} fn post<T>(_: impl Handler<T>) {}
        fn main() { post(api::create) }";
    write(&project.own("src/main.rs"), main);
    write(&project.own("src/db.rs"), "pub fn create() {}");
    for (signature, advice) in [
        ("fn create()", "Write `async fn`"),
        ("async fn create(_: String, _: u8)", "as its last parameter"),
        (
            "async fn create(_: (String, u8), _: String,)",
            "Put `#[axum::debug_handler]`",
        ),
    ] {
        write(&project.own("src/api.rs"), &format!("pub {signature} {{}}"));
        let text = failure(&project, "one");
        assert_has(&text, advice);
        // This course doesn't have Conduit's chapters.
        assert!(!text.contains("conduit"), "{text}");
    }
}

const QUOTING_SERVICE: &str = r#"
use axum::{Json, Router, http::StatusCode, routing::{get, post}};
use serde_json::{Value, json};

async fn register(Json(body): Json<Value>) -> (StatusCode, Json<Value>) {
    let name = &body["user"]["username"];
    (StatusCode::CREATED, Json(json!({ "user": { "username": name.to_string() } })))
}

#[tokio::main]
async fn main() {
    let address = format!("127.0.0.1:{}", std::env::var("PORT").unwrap());
    let app = Router::new().route("/health", get("ok")).route("/api/users", post(register));
    axum::serve(tokio::net::TcpListener::bind(address).await.unwrap(), app).await.unwrap();
}
"#;

#[test]
#[ignore = "needs outside tools"]
fn deep_advice_matches_the_errors_of_the_real_libraries() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=junior"]);
    let dir = project.workspace().join("projects/conduit");
    let run = |name: &str, text: &str| {
        write(&dir.join(name), text);
        failure(&project, "conduit_registration")
    };

    let text = run("src/main.rs", "use rusqlite::Connection; fn main() {}");
    assert_has(&text, "--no-optional");
    let manifest = fs::read_to_string(dir.join("Cargo.toml")).unwrap();
    let manifest = manifest.replace(", optional = true", "");
    write(&dir.join("Cargo.toml"), &manifest);

    let mut cases = include_str!("advice.txt").split("// Advice: ");
    let preamble = cases.next().unwrap();
    let (mut notes, mut wrong) = (String::new(), String::new());
    for case in cases {
        let (advice, code) = case.split_once('\n').unwrap();
        let text = run("src/main.rs", &format!("{preamble}{code}"));
        // The note comes before the compiler's own suggestions.
        let (note, _) = text.split_once("-->").unwrap();
        if !note.contains(advice) || note.contains("cargo add") {
            wrong += &format!("expected {advice:?} in: {text}\n\n");
        }
        notes += note;
    }
    assert!(wrong.is_empty(), "{wrong}");
    for chapter in ["config", "validation", "sessions", "sqlite"] {
        assert_has(&notes, &format!("read conduit_{chapter}`"));
    }
    assert_has(&run("src/main.rs", QUOTING_SERVICE), "keeps its quotes");

    write(
        &dir.join("Cargo.toml"),
        &manifest.replace(r#""json", "macros""#, r#""json""#),
    );
    let text = run(
        "src/main.rs",
        "#[axum::debug_handler] async fn f() {} fn main() {}",
    );
    assert_has(&text, "cargo add axum --features macros");

    let start = r#"start = ["python3", "-c", "import not_installed"]"#;
    assert_has(&run("backlings.toml", start), "python3 -m venv .venv");
    assert_has(&run("venv/pyvenv.cfg", ""), r#"to "venv/bin/python3""#);
}

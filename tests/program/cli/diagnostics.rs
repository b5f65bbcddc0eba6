//! Tests what `run`, `check` and `doctor` report in less common cases.

use crate::support::{Exercise, TestProject, stderr, stdout};

#[test]
fn check_skips_unchanged_passes_unless_forced() {
    let project = TestProject::with_two_exercises();
    project.solve("first");
    let (code, check) = project.json(&["check"]);
    assert_eq!(code, 1);
    let verdicts = |check: &serde_json::Value| -> Vec<(String, bool)> {
        let results = check["results"].as_array().unwrap();
        results
            .iter()
            .map(|one| {
                (
                    one["verdict"].as_str().unwrap().to_string(),
                    one["compile_ms"] == 0,
                )
            })
            .collect()
    };
    assert_eq!(
        verdicts(&check),
        [("passed".into(), false), ("tests_failed".into(), false)]
    );
    assert!(project.is_done("first"));
    let (_, again) = project.json(&["check"]);
    assert_eq!(
        verdicts(&again),
        [("passed".into(), true), ("tests_failed".into(), false)]
    );
    let (code, forced) = project.json(&["check", "first", "--force"]);
    assert_eq!(
        (code, verdicts(&forced)),
        (0, vec![("passed".into(), false)])
    );
    let text = project.run(&["check"]);
    assert!(
        stdout(&text).contains("second") && stdout(&text).contains("1 of 2 exercises passed"),
        "{}",
        stdout(&text)
    );
}

#[test]
fn piped_output_has_no_escape_codes() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    for args in [
        vec!["list"],
        vec!["run", "first"],
        vec!["check"],
        vec!["progress"],
        vec!["progress", "--exercises"],
        vec!["roadmap"],
        vec!["checklist"],
        vec!["glossary"],
        vec!["review"],
        vec!["mock"],
        vec!["doctor"],
        vec!["hint"],
    ] {
        let mut command = project.command(&args);
        if args == ["doctor"] {
            // It prints both good and missing findings then, and has no tools to start.
            command.env("PATH", "");
        }
        let output = command.output().unwrap();
        let both = stdout(&output) + &stderr(&output);
        assert!(!both.contains('\x1b'), "{args:?}: {both:?}");
    }
}

#[test]
fn a_closed_pipe_is_not_an_error() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    for args in [&["list"][..], &[], &["watch", "--plain"]] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);

        let output = project.command(args).stdout(writer).output().unwrap();
        assert_eq!(output.status.code(), Some(0), "{args:?}");
        assert_eq!(stderr(&output), "", "{args:?}");
    }
}

#[test]
fn doctor_reports_a_missing_toolchain() {
    let project = TestProject::with_two_exercises();
    let mut doctor = project.command(&["doctor", "--format=json"]);
    #[cfg(unix)]
    {
        use crate::support::scripts::{path_with, write_script};

        // These optional tools are slow to report their versions, and don't affect the result.
        let bin = project.path().join("bin");
        for tool in ["docker", "kubectl", "moto_server", "terraform"] {
            write_script(&bin.join(tool), "exit 1");
        }
        doctor.env("PATH", path_with(&bin));
    }
    let output = doctor.output().unwrap();
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let result = (output.status.code(), &report["healthy"]);
    assert_eq!(result, (Some(0), &true.into()), "{report:#}");
    let output = project
        .command(&["doctor"])
        .env("PATH", project.path())
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stdout(&output).contains("https://rustup.rs"),
        "{}",
        stdout(&output)
    );
}

#[test]
fn a_run_with_a_single_seed_is_not_recorded() {
    let tests = "#[test]\nfn random() {\n    assert_eq!(std::env::var(\"SEEDED_CASE\").as_deref(), Ok(\"77\"));\n}\n";
    let project = TestProject::new(&[Exercise::rust("randomized", "", "", tests)]);
    let run = |args: &[&str]| project.run(&[&["run", "randomized"], args].concat());
    let alone = run(&["--seed", "77"]);
    assert_eq!(alone.status.code(), Some(0), "{}", stdout(&alone));
    assert!(
        stdout(&alone).contains("ran only with seed 77"),
        "{}",
        stdout(&alone)
    );
    assert!(!project.is_done("randomized"));
    assert_eq!(run(&["--seed", "78"]).status.code(), Some(1));
    assert_eq!(run(&[]).status.code(), Some(1));
}

#[test]
fn failures_fit_in_twenty_lines_and_duplicates_are_grouped() {
    let log = "let log: String = (0..90).map(|step| format!(\"step {step}\\n\")).collect();";
    let test = |name: &str, body: &str| format!("#[test]\nfn {name}() {{\n    {body}\n}}\n");
    let mut tests = test("long", &format!("{log}\n    panic!(\"{{log}}the error\");"));
    for name in ["one", "two", "three", "four"] {
        tests.push_str(&test(name, "panic!(\"for the same reason\");"));
    }
    for name in ["five", "six", "seven"] {
        tests.push_str(&test(
            name,
            &format!("panic!(\"{name}\\nfails\\notherwise\");"),
        ));
    }
    let project = TestProject::new(&[Exercise::rust("verbose", "", "", &tests)]);
    let brief = stdout(&project.run(&["run", "verbose"]));
    assert!(brief.lines().count() <= 20, "{brief}");
    let order = [
        "step 0",
        "step 2",
        "step 89",
        "the error",
        "one",
        "two",
        "three",
        "\n  and 1 more test with this message:",
        "for the same reason",
        "--all",
    ];
    assert!(
        brief.contains(" …\n") || brief.contains(" ...\n"),
        "{brief}"
    );
    let mut rest = brief.as_str();
    for expected in order {
        let at = rest.find(expected);
        assert!(
            at.is_some(),
            "{expected} is missing or out of order:\n{brief}"
        );
        rest = &rest[at.unwrap_or(0)..];
    }
    assert_eq!(brief.matches("for the same reason").count(), 1, "{brief}");
    let all = stdout(&project.run(&["run", "verbose", "--all"]));
    for expected in ["step 45", "four", "seven"] {
        assert!(all.contains(expected), "{expected} is missing:\n{all}");
    }
}

#[test]
fn a_panic_in_the_standard_library_points_to_the_learners_line() {
    let tests = "use super::total;\n\n#[test]\nfn sums() {\n    assert_eq!(total(&[1, 2]), 3);\n    total(&[200, 100]);\n}\n";
    let body = "pub fn total(bytes: &[u8]) -> u8 {\n    bytes.iter().sum()\n}";
    let project = TestProject::new(&[Exercise::rust("sum", body, body, tests)]);
    let (_, verdict) = project.verdict("sum");
    let failure = &verdict["failures"][0];
    assert_eq!(failure["message"], "attempt to add with overflow");
    assert_eq!(
        failure["location"], "exercises/01_basics/sum/sum.rs:4:18",
        "{verdict:#}"
    );
}

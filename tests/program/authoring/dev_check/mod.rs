//! Tests `backlings dev check` and related authoring commands on small generated courses.

mod cargo_parity;
mod fixture;
mod kit_changes;
mod known_mistakes;
mod legacy_records;
mod records;
mod verdicts;
mod violations;

use fixture::{Course, Files, TESTS, backlings, exercise, format_findings, replace_once, wrong};
use violations::{Case, IN_THE_RESULTS, IN_THE_TEXT};

#[test]
fn each_violation_in_the_text_produces_exactly_the_expected_findings() {
    assert_findings(IN_THE_TEXT, &["--records"]);
}

#[test]
fn each_violation_in_the_results_produces_exactly_the_expected_findings() {
    assert_findings(IN_THE_RESULTS, &["--no-agree", "--write"]);
}

fn assert_findings(cases: &[Case], options: &[&str]) {
    let exercises: Vec<(&str, Files)> = cases
        .iter()
        .map(|(name, change, _)| {
            let mut files = exercise(name);
            change(&mut files);
            (*name, files)
        })
        .collect();
    let course = Course::new(&exercises);
    let checked = course.check(&[&["--format", "json"], options].concat());
    assert_eq!(checked.code, Some(1));
    let mut wrong = String::new();
    for (name, _, expected) in cases {
        let mut found = checked.findings(name);
        // `--records` also reports that these new exercises have never been verified.
        found.retain(|finding| !finding.starts_with("record "));
        let matches = found.len() == expected.len()
            && found
                .iter()
                .zip(*expected)
                .all(|(found, (start, expected_text))| {
                    found.starts_with(start) && found.contains(expected_text)
                });
        if !matches {
            wrong.push_str(&format!(
                "{name}: expected {expected:?}, found {found:#?}\n"
            ));
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    assert!(format_findings(&checked.json["track"]).is_empty());
}

#[test]
fn a_valid_course_passes_and_is_judged_again_only_after_an_edit() {
    let course = Course::new(&[("one", exercise("one")), ("two", exercise("two"))]);
    let missing = course.check(&["--format", "json"]);
    assert_eq!(missing.code, Some(1));
    assert!(missing.findings("one")[0].starts_with("signatures "));

    let written = course.check(&["--format", "json", "--write"]);
    assert_eq!(
        (written.code, &written.json["findings"]),
        (Some(0), &0.into())
    );
    assert_eq!(written.exercise("one")["judged"], false);
    assert_eq!(written.exercise("one")["tests"], 3);
    assert_eq!(written.exercise("one")["wrong_answers"], 3);
    let failing = course.path("solutions/01_numbers/one/verification.toml");
    let failing = std::fs::read_to_string(failing).unwrap();
    assert!(failing.contains("\nsquare = { "), "{failing}");

    let file = Course::exercise_path("two", "tests.rs");
    course.write(&file, &TESTS.replace("double(0), 0,", "double(0), 0_i64,"));
    let edited = course.check(&["--format", "json"]);
    assert_eq!(edited.code, Some(0));
    let judged = |name| edited.exercise(name)["judged"].as_bool();
    assert_eq!((judged("one"), judged("two")), (Some(false), Some(true)));

    let square = Course::exercise_path("one", "solution/wrong/square.diff");
    let now_only_negative_numbers_fail = wrong("number.abs() * 2").replace("NAME", "one");
    course.write(&square, &now_only_negative_numbers_fail);
    let changed = course.check(&["one", "--format", "json"]);
    assert_eq!(changed.code, Some(1));
    assert!(
        changed.findings("one")[0].contains("square fails differently"),
        "{:?}",
        changed.findings("one")
    );
}

#[test]
fn repeat_reruns_only_the_solution_and_detects_flaky_tests() {
    let course = Course::new(&[("one", exercise("one"))]);
    // On Linux, this is the only place where a test can leave a file for the next run.
    let shared = tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir());
    let shared = shared.unwrap();
    let runs = shared.path().join("runs");
    // This test fails on its 25th run.
    let count = format!(
        "    let path = {runs:?};\n    let runs = std::fs::read(path).map_or(0, |seen| seen.len()) + 1;\n    std::fs::write(path, vec![b'.'; runs]).unwrap();\n    assert_ne!(runs, 25, \"the run that fails\");\n"
    );
    let file = Course::exercise_path("one", "tests.rs");
    let tests = TESTS.replacen("() {\n", &format!("() {{\n{count}"), 1);
    course.write(&file, &tests);
    let check = |more: &[&str]| {
        let args = [
            &["--format", "json", "--no-agree", "-j", "1", "--write"],
            more,
        ]
        .concat();
        let checked = course.check(&args);
        let runs = std::fs::read(&runs).unwrap().len();
        (checked.findings("one"), runs)
    };
    let (found, before) = check(&[]);
    assert_eq!(found, [""; 0]);
    assert!(before < 25, "{before}");
    let (found, after) = check(&["--repeat", "30"]);
    assert_eq!(found.len(), 1, "{found:#?}");
    assert!(found[0].contains("in 1 of "), "{found:#?}");
    assert_eq!(after, before + 30);
    // The flaky result is cached.
    let (again, unchanged) = check(&["--repeat", "30"]);
    assert_eq!((again, unchanged), (found, after));
}

#[cfg(target_os = "linux")]
#[test]
fn a_wrong_answer_near_the_time_limit_is_listed_but_is_not_a_finding() {
    // Fields 14 and 15 are user and system CPU time in hundredths of a second, so this uses the
    // same CPU time on every machine.
    let works = r#"while number == 0 && std::fs::read_to_string("/proc/self/stat").unwrap().split(' ').skip(13).take(2).map(|ticks| ticks.parse::<u32>().unwrap()).sum::<u32>() < 320 {} -number"#;
    let mut files = exercise("one");
    let diff = wrong(works).replace("NAME", "one");
    files.insert("solution/wrong/slow.diff".into(), diff);
    let spec = files.get_mut("exercise.toml").unwrap();
    spec.push_str("[limits]\nseconds = 6\n");
    let course = Course::new(&[("one", files)]);
    let checked = course.check(&["--format", "json", "--no-agree", "--write"]);
    assert_eq!(checked.code, Some(0), "{:#}", checked.json);
    let named = &checked.exercise("one")["near_limit"];
    assert_eq!(*named, serde_json::json!(["slow"]));

    let again = backlings(course.dir.path(), &["dev", "check", "--no-agree"]);
    let printed = String::from_utf8(again.stdout).unwrap();
    assert!(
        printed.contains("1 wrong answer used more than half") && printed.contains("one: slow"),
        "{printed}"
    );
}

#[test]
fn a_test_that_passes_in_the_judge_but_fails_in_cargo_is_reported() {
    let mut files = exercise("one");
    replace_once(
        &mut files,
        "tests.rs",
        "    assert_eq!(double(0)",
        "    let ours = std::env::var_os(\"RUSTC_BOOTSTRAP\").is_some();\n    assert!(ours || double(0) != 0);\n    assert_eq!(double(0)",
    );
    let course = Course::new(&[("one", files)]);
    let checked = course.check(&["--format", "json", "--write"]);
    let found = checked.findings("one");
    assert!(
        found.iter().any(|finding| finding.starts_with("agreement ")
            && finding.contains(
                "the solution: the judge reports passed, but `cargo test` fails zero_stays_zero"
            )),
        "{found:#?}"
    );
}

#[test]
fn unlisted_directories_and_missing_chapters_are_reported() {
    let course = Course::new(&[("one", exercise("one"))]);
    course.write("exercises/01_numbers/left_over/tests.rs", "");
    course.write("solutions/02_other/x/after.md", "");
    course.write("solutions/projects/chat/main.py", "");
    std::fs::remove_file(course.path("exercises/01_numbers/README.md")).unwrap();
    let checked = course.check(&["--format", "json", "--no-agree", "--write"]);
    let found = format_findings(&checked.json["track"]);
    let begins = |start: &str| found.iter().filter(|each| each.starts_with(start)).count();
    assert_eq!(found.len(), 4, "{found:#?}");
    assert_eq!(begins("files exercises/01_numbers/left_over "), 1);
    assert_eq!(begins("files solutions/projects/chat "), 1);
    assert_eq!(begins("files solutions/02_other/x "), 1);
    assert_eq!(begins("files exercises/01_numbers/README.md "), 1);
}

#[test]
fn a_figure_needs_alt_text_and_must_fit_in_a_terminal() {
    let course = Course::new(&[("one", exercise("one"))]);
    let (fits, wide) = ("─".repeat(76), "-".repeat(77));
    let blocks = [
        ("figure Fine", &fits),
        ("figure plot=p", &fits),
        ("figure Wide", &wide),
        ("", &wide),
    ];
    let blocks = blocks.map(|(info, drawing)| format!("```{info}\n{drawing}\n```\n"));
    let readme = "exercises/01_numbers/README.md";
    course.write(readme, &(blocks.concat() + &fixture::words(300)));
    let checked = course.check(&["--format", "json", "--no-agree", "--write"]);
    let found = format_findings(&checked.json["track"]);
    assert_eq!(found.len(), 2, "{found:#?}");
    assert!(found[0].starts_with(&format!("figures {readme}:4 ")) && found[0].contains("alt text"));
    assert!(
        found[1].starts_with(&format!("figures {readme}:7 ")) && found[1].contains("77 columns")
    );
}

#[test]
fn an_unmatched_filter_or_a_missing_course_is_a_usage_error() {
    let course = Course::new(&[("one", exercise("one"))]);
    for args in [&["nothing"][..], &["one", "difficulty=hard"]] {
        let output = backlings(course.dir.path(), &[&["dev", "check"], args].concat());
        assert_eq!(output.status.code(), Some(2), "{args:?}");
    }
    let outside = tempfile::tempdir().unwrap();
    let output = backlings(outside.path(), &["dev", "check"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--track"));
}

#[test]
fn a_scaffolded_exercise_needs_only_its_content() {
    let course = Course::new(&[("one", exercise("one")), ("two", exercise("two"))]);
    let make = |args: &[&str]| backlings(course.dir.path(), &[&["dev", "new"], args].concat());
    assert!(
        make(&["numbers", "fresh", "--after", "one"])
            .status
            .success()
    );
    assert!(make(&["1", "texts", "--kind", "files"]).status.success());
    let manifest = std::fs::read_to_string(course.path("info.toml")).unwrap();
    assert!(
        manifest.contains("exercises = [\"one\", \"fresh\", \"two\", \"texts\"]"),
        "{manifest}"
    );
    for name in ["fresh", "texts"] {
        let found = course
            .check(&[name, "--format", "json", "--write"])
            .findings(name);
        let rules: Vec<&str> = found
            .iter()
            .filter_map(|each| each.split(' ').next())
            .collect();
        assert_eq!(
            rules,
            ["metadata", "metadata", "header", "hints", "words", "wrong"],
            "{found:#?}"
        );
    }
    for (args, expected_text) in [
        (&["numbers", "one"][..], "already"),
        (&["numbers", "../up"], "invalid name"),
        (&["nambers", "three"], "did you mean \"numbers\""),
        (
            &["numbers", "three", "--after", "onw"],
            "did you mean \"one\"",
        ),
    ] {
        let output = make(args);
        let printed = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(2), "{args:?}: {printed}");
        assert!(printed.contains(expected_text), "{args:?}: {printed}");
    }
    assert_eq!(
        std::fs::read_to_string(course.path("info.toml")).unwrap(),
        manifest
    );
}

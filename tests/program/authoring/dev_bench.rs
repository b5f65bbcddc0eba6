//! Smoke tests for `dev bench`. They check that each measurement runs, but not how long it takes.

use std::path::Path;

use backlings_dev::bench::{self, Plan};

use crate::projects::fixture::{MANIFEST, diff};
use crate::support::{Exercise, TestProject, assert_has, stderr, stdout, write};

#[test]
fn every_benchmark_produces_a_value() {
    let binary = Path::new(env!("CARGO_BIN_EXE_backlings"));
    let plan = Plan {
        samples: 1,
        verdicts: 4,
        exercises: 12,
    };
    let rows = bench::run(binary, &plan, &mut |_| {}).unwrap();
    let row = |start: &str| {
        let found = rows.iter().find(|row| row.name.starts_with(start));
        found.unwrap_or_else(|| panic!("no row \"{start}\" in {rows:#?}"))
    };
    let bare = row("bare rustc and run, a test fails");
    let verdict = row("save to verdict, a test fails");
    let share = row("  of bare, a test fails");
    assert!((share.value - verdict.value / bare.value).abs() < 1e-9);
    for name in [
        "save to verdict, all tests pass",
        "our own share",
        "  next verdicts after 200 MB",
        "first screen of watch, 12 exercises, all done",
        "list, 12 exercises, none done",
        "progress, 12 exercises, all done",
        "check, each of 12 exercises",
    ] {
        assert!(row(name).value.is_finite(), "{:?}", row(name));
        assert!(row(name).holds.is_some() || name.starts_with("save"));
    }
    if cfg!(target_os = "linux") {
        // This is the only target that does not depend on machine load or the build profile.
        let memory = row("  heap and stacks after printing 200 MB");
        assert!(memory.value > 1.0);
        assert_eq!(memory.holds, Some(true), "{memory:?}");
    }
}

#[test]
fn a_sample_compares_two_binaries_and_keeps_their_caches() {
    let mut exercise = Exercise::answer("first").with_toml("files = [\"first.rs\", \"part.rs\"]\n");
    exercise
        .files
        .push(("part.rs".into(), "// Empty.\n".into()));
    exercise.solution = vec![
        (
            "first.rs".into(),
            "mod part;\npub fn answer() -> u32 {\n    part::ANSWER\n}\n#[cfg(test)]\nmod tests;\n"
                .into(),
        ),
        ("part.rs".into(), "pub const ANSWER: u32 = 42;\n".into()),
    ];
    let project = TestProject::course(&[exercise]);
    let earlier = project.path().join("kept/bench-other");
    write(&earlier.join("exercises/outdated"), "");
    write(&earlier.join(".backlings/cache/deps/library"), "");

    let other = env!("CARGO_BIN_EXE_backlings");
    let (code, report) = project.json(&[
        "--track",
        "track",
        "dev",
        "bench",
        "--sample",
        "--quick",
        "--offline",
        "--keep",
        "kept",
        "--against",
        other,
    ]);
    assert_eq!(code, 0, "{report:#}");
    let sample = &report["sample"];
    let total = |binary: &str| sample[binary]["exercises"][0]["total_ms"].as_f64().unwrap();
    let ratio = sample["ratio"]["p90"].as_f64().unwrap();
    assert!((ratio - total("this") / total("other")).abs() < 1e-9);
    let edited = std::fs::read_to_string(earlier.join("exercises/01_basics/first/first.rs"));
    assert!(edited.unwrap().contains("{\nlet _edit = 1;\n"));
    assert!(earlier.join(".backlings/cache/deps/library").exists());
    assert!(!earlier.join("exercises/outdated").exists());
}

#[test]
fn a_project_benchmark_ignores_the_toolchain_file_of_a_dependency() {
    let project = TestProject::course(&[]);
    project.write_project_course();
    let pinned = project.path().join("pinned");
    let package = "[package]\nname = \"pinned\"\nedition = \"2024\"\n";
    write(&pinned.join("Cargo.toml"), package);
    write(&pinned.join("src/lib.rs"), "");
    let toolchain = "[toolchain]\npath = \"/no/such/toolchain\"\n";
    write(&pinned.join("rust-toolchain.toml"), toolchain);

    let manifest = format!(
        "{MANIFEST}\n[dependencies]\npinned.path = '{}'\n",
        pinned.display()
    );
    let reference = project
        .course_dir()
        .join("solutions/01_basics/one/rust.diff");
    let changes = std::fs::read_to_string(&reference).unwrap();
    write(
        &reference,
        &(diff("Cargo.toml", MANIFEST, &manifest) + &changes),
    );

    let mut bench = project.command(&["--track", "track", "dev", "bench", "--quick"]);
    bench.args(["--project", "counter", "--stages", "one"]);
    // `cargo test` sets this, and it overrides every toolchain file.
    let output = bench.env_remove("RUSTUP_TOOLCHAIN").output().unwrap();
    let text = stdout(&output) + &stderr(&output);
    assert_has(&text, "all stages, going on");
}

#[test]
fn a_project_benchmark_handles_a_part_that_passes_without_the_service() {
    let test = r#"
#[test]
fn has_a_manifest() {
    let dir = std::env::var("BACKLINGS_PROJECT_DIR").unwrap();
    assert!(std::path::Path::new(&dir).join("Cargo.toml").exists());
}
"#;
    let report = benchmark_stage_in_two_parts(test, "has_a_manifest");
    assert_has(&report, "one, part 2: first failure");
}

#[test]
fn a_project_benchmark_waits_for_the_verdict_after_a_part_has_passed() {
    // Watch mode only records the first part's pass by itself if the second part is still running.
    let test = r#"
#[test]
fn waits_until_the_first_part_is_recorded() {
    let dir = std::path::PathBuf::from(std::env::var("BACKLINGS_PROJECT_DIR").unwrap());
    let workspace = dir.ancestors().find(|it| it.join(".backlings").is_dir()).unwrap();
    let history = workspace.join(".backlings/history.jsonl");
    while !std::fs::read_to_string(&history).unwrap().contains("\"parts\":1") {
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
}
"#;
    let report = benchmark_stage_in_two_parts(test, "names_the_number");
    assert_has(&report, "all stages, going on");
}

#[test]
fn a_project_benchmark_reports_each_of_the_chosen_stages() {
    let project = TestProject::course(&[]);
    project.write_project_course();

    let mut bench = project.command(&["--track", "track", "dev", "bench", "--quick"]);
    bench.args(["--project", "counter", "--stages", "one", "three"]);
    let output = bench.args(["--language", "rust"]).output().unwrap();

    let report = stdout(&output) + &stderr(&output);
    for line in [
        "one, part 1: ",
        "three, part 1: ",
        "so far",
        "  without the build",
    ] {
        assert_has(&report, line);
    }
    assert!(
        !report.contains("two") && !report.contains("could not"),
        "{report}"
    );
}

/// Adds `test` to a stage, makes the test named `first_part` its first part, and returns what the
/// benchmark prints.
fn benchmark_stage_in_two_parts(test: &str, first_part: &str) -> String {
    let parts = format!(
        "[[part]]\ntitle = \"First\"\nminutes = 2\ntests = [\"{first_part}\"]\n\
        [[part]]\ntitle = \"Second\"\nminutes = 3\ntests = [\"*\"]\n"
    );
    let project = TestProject::course(&[]);
    project.write_project_course();
    for (name, addition) in [("exercise.toml", parts.as_str()), ("tests.rs", test)] {
        let path = project
            .course_dir()
            .join("exercises/01_basics/one")
            .join(name);
        write(&path, &(std::fs::read_to_string(&path).unwrap() + addition));
    }

    let mut bench = project.command(&["--track", "track", "dev", "bench", "--quick"]);
    bench.args(["--project", "counter", "--stages", "one"]);
    let output = bench.output().unwrap();
    stdout(&output) + &stderr(&output)
}

#[test]
fn a_whole_run_is_compared_with_another_binary() {
    let project = TestProject::course(&[]);
    project.write_project_course();

    let mut bench = project.command(&["--track", "track", "dev", "bench", "--quick"]);
    bench.args(["--project", "counter", "--stages", "two"]);
    bench.args(["--against", env!("CARGO_BIN_EXE_backlings")]);
    let output = bench.output().unwrap();

    let report = stdout(&output) + &stderr(&output);
    for row in ["two, until you can go on", "two, whole run", "ratio"] {
        assert_has(&report, row);
    }
}

#[test]
fn commands_are_timed_with_and_without_a_history() {
    // The official course begins with the warm-up, which a new workspace doesn't have.
    let project = TestProject::course(&[]);

    let mut bench = project.command(&["dev", "bench", "--quick", "--commands"]);
    let output = bench.output().unwrap();

    let report = stdout(&output) + &stderr(&output);
    assert_has(&report, "list, new workspace");
    assert_has(&report, "undo, 50 MB of history");
}

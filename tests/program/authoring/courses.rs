//! Tests third-party courses: creating one, and how changes to it affect existing workspaces.

use std::fs;
use std::process::Output;

use crate::support::programs::cargo_test;
use crate::support::{Exercise, TestProject, assert_has_all, stderr, stdout, write};

const FIRST: &str = "exercises/01_basics/first";

/// Asserts the exit code and that the output contains every expected string. Returns the output.
#[track_caller]
fn assert_output(output: Output, code: i32, expected: &[&str]) -> String {
    let printed = stdout(&output) + &stderr(&output);
    assert_eq!(output.status.code(), Some(code), "{printed}");
    assert_has_all(&printed, expected);
    printed
}

#[track_caller]
fn edit(project: &TestProject, path: &str, old: &str, new: &str) {
    let path = project.course_dir().join(path);
    let text = fs::read_to_string(&path).unwrap();
    assert!(text.contains(old), "{text}");
    write(&path, &text.replacen(old, new, 1));
}

fn dev_check(project: &TestProject) -> Output {
    let mut command = project.command(&["dev", "check"]);
    command.current_dir(project.course_dir()).output().unwrap()
}

#[test]
fn a_new_course_works_and_can_opt_in_to_house_rules() {
    let project = TestProject::course(&[]);
    let new = || project.run(&["dev", "new", "--course", "track"]);
    assert_output(new(), 2, &["not empty"]);
    fs::remove_dir_all(project.course_dir()).unwrap();
    assert_output(new(), 0, &["README.md"]);
    assert_output(project.init(&[]), 0, &["Created"]);
    project.solve("greeting");
    assert_eq!(project.verdict("greeting").0, 0);
    assert_output(dev_check(&project), 0, &["no problems found"]);
    edit(
        &project,
        "info.toml",
        "rules = []",
        "rules = [\"hints\", \"style\"]",
    );
    assert_output(
        dev_check(&project),
        1,
        &["1 finding", "expected 2 to 4 hints"],
    );
    edit(
        &project,
        "solutions/01_basics/greeting/greeting.rs",
        "Hello",
        "Bye",
    );
    assert_output(
        dev_check(&project),
        1,
        &["2 findings", "name_is_capitalized"],
    );
}

#[test]
fn a_course_saved_on_windows_reads_the_same() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let chapter = "exercises/01_basics/README.md";
    let text = "# Basics\n\n## Counting\n\nA **number** counts\nthings.\n\nIt has digits.\n";
    write(&project.course_dir().join(chapter), text);
    assert_output(project.init(&[]), 0, &[]);
    let read = || {
        [["read", "basics"], ["show", "first"]]
            .map(|args| assert_output(project.run(&args), 0, &[]))
    };
    let before = read();
    let (toml, stub) = (
        format!("{FIRST}/exercise.toml"),
        format!("{FIRST}/first.rs"),
    );
    for file in ["info.toml", chapter, &toml, &stub] {
        let path = project.course_dir().join(file);
        let text = fs::read_to_string(&path).unwrap();
        write(&path, &text.replace('\n', "\r\n"));
    }
    assert_output(project.run(&["update"]), 0, &[]);
    assert_eq!(read(), before);
}

const RENAMED_DEPENDENCY: &str =
    "dev-dependencies.other = { package = 'two', path = 'kit/two', features = ['on'] }";

/// Creates a course whose exercise uses a feature, a data directory and two kit crates.
fn course_with_dependencies() -> TestProject {
    let tests = r#"#[cfg(feature = "bonus")]
#[test]
fn data_and_dependencies_are_available() {
    let paths = ["data/deep/it.txt", concat!(env!("CARGO_MANIFEST_DIR"), "/data/deep/it.txt")];
    for path in paths {
        assert_eq!(std::fs::read_to_string(path).unwrap(), super::answer().to_string());
    }
    assert_eq!(other::ON, libone::ON);
}"#;
    let mut exercise = Exercise::answer("first")
        .with_toml("group = \"own\"\ndata = [\"data\"]\nfeatures = [\"bonus\"]\n");
    exercise.files[1].1 = tests.into();
    exercise.solution[0].1 += "#[test] fn a_solution_may_test_itself() {}";
    exercise
        .files
        .push(("data/deep/it.txt".into(), "42".into()));
    let project = TestProject::course(&[exercise]);
    for name in ["one", "two"] {
        let dir = project.course_dir().join("kit").join(name);
        let manifest = format!(
            "package = {{ name = '{name}', edition = '2024' }}\nlib.name = 'lib{name}'\nfeatures.on = []"
        );
        write(&dir.join("Cargo.toml"), &manifest);
        write(
            &dir.join("src/lib.rs"),
            "#[cfg(feature = \"on\")] pub const ON: u8 = 1;",
        );
    }
    let group = format!("house_rules = []\n[[group]]\nname = 'own'\nabout = 'two'
dependencies.one = {{ path = 'kit/one', features = ['on'] }}\ndev-dependencies.one.path = 'kit/one'\n{RENAMED_DEPENDENCY}\n[messages]");
    edit(&project, "info.toml", "[messages]", &group);
    project
}

#[track_caller]
fn assert_passes_in_cargo(project: &TestProject) {
    assert_output(cargo_test(&project.workspace(), "first"), 0, &["2 passed"]);
}

#[test]
fn dependencies_features_and_data_work_as_in_cargo() {
    let project = course_with_dependencies();
    // This generates the group's Cargo package without judging anything.
    project.fail(1, &["dev", "check", "--records", "--track", "track"]);
    assert_output(project.init(&[]), 0, &[]);
    project.solve("first");
    assert_passes_in_cargo(&project);
    write(&project.folder("first").join("data/deep/it.txt"), "7");
    assert_output(project.run(&["run", "first"]), 0, &[]);
    fs::remove_dir_all(project.folder("first").join("data")).unwrap();
    assert_output(project.run(&["reset", "first"]), 0, &[]);
    assert!(project.folder("first").join("data/deep/it.txt").exists());
}

#[test]
fn a_crate_that_the_course_no_longer_needs_is_removed_from_the_workspace() {
    let project = course_with_dependencies();
    assert_output(dev_check(&project), 0, &["no problems found"]);
    assert_output(project.init(&[]), 0, &[]);
    project.solve("first");
    assert_passes_in_cargo(&project);
    assert_output(project.run(&["run", "first"]), 0, &[]);

    edit(&project, "info.toml", RENAMED_DEPENDENCY, "");
    edit(&project, &format!("{FIRST}/tests.rs"), "other::ON", "1");
    fs::remove_dir_all(project.course_dir().join("kit/two")).unwrap();
    assert_output(dev_check(&project), 0, &[]);
    assert_output(project.run(&["update"]), 0, &[]);
    let installed = ["one", "two"].map(|name| {
        project
            .workspace()
            .join(".backlings/kit")
            .join(name)
            .exists()
    });
    assert_eq!(installed, [true, false]);
    assert_passes_in_cargo(&project);
}

#[test]
fn all_manifest_errors_are_reported_at_once() {
    let project = TestProject::course(&[]);
    let manifest = "format_version = 1\nname = 3\nhouse_rules = ['hint']\n[group]\n[[topic]]\nid = 'Big'\nnumber = '1'\ntitel = 'a'\nexercises = ['a', 'a']\n";
    write(&project.course_dir().join("info.toml"), manifest);
    let errors = [
        "info.toml:2:8: `name` has an invalid integer value: expected a quoted string",
        "did you mean \"hints\"?",
        "[[double brackets]]",
        "info.toml:5:1: missing field `category`",
        "missing field `title`",
        "missing field `weeks`",
        "info.toml:7:10: `number`",
        "did you mean \"title\"?",
        "\"Big\" is not allowed",
        "\"a\" is used twice",
    ];
    assert_eq!(
        assert_output(dev_check(&project), 3, &errors)
            .lines()
            .count(),
        errors.len()
    );
}

#[test]
fn a_broken_exercise_does_not_affect_the_others() {
    assert_others_work_without("exercise.toml");
}

#[test]
fn an_exercise_without_tests_does_not_affect_the_others() {
    assert_others_work_without("tests.rs");
}

fn assert_others_work_without(file: &str) {
    let project = TestProject::with_two_exercises();
    project.mark_done("first");
    project.solve("second");
    let (path, backup) = (
        project.course_dir().join(FIRST).join(file),
        project.path().join("backup"),
    );
    fs::rename(&path, &backup).unwrap();
    assert_output(project.run(&["run", "first"]), 3, &[file]);
    assert_output(project.run(&["run", "second"]), 0, &[]);
    assert_output(project.run(&["check"]), 3, &[file]);
    assert_output(
        project.run(&["update"]),
        0,
        &["first is skipped", "up to date"],
    );
    let another = project.path().join("another");
    assert_output(
        project.run(&["--track=../track", "init", another.to_str().unwrap()]),
        0,
        &["Created"],
    );
    assert!(!another.join(FIRST).join("first.rs").exists());
    fs::rename(&backup, &path).unwrap();
    assert_output(project.run(&["update"]), 0, &["up to date"]);
    assert!(project.is_done("first"));
}

#[test]
fn a_moved_course_is_found_automatically_or_specified_once() {
    let project = TestProject::with_two_exercises();
    let (renamed, far) = (
        project.path().join("renamed"),
        project.path().join("far/away"),
    );
    fs::rename(project.course_dir(), &renamed).unwrap();
    assert_output(project.run(&["list"]), 0, &["has moved to", "/2 steps"]);
    fs::create_dir(far.parent().unwrap()).unwrap();
    fs::rename(renamed, &far).unwrap();
    // A different course nearby is not mistaken for the one that moved.
    project.write_course(&[Exercise::answer("first")]);
    assert_output(project.run(&["list"]), 3, &["renamed", "--track DIR"]);
    assert_output(
        project.run(&["list", "--track", "../far/away"]),
        0,
        &["has moved to"],
    );
    assert!(!assert_output(project.run(&["list"]), 0, &["/2 steps"]).contains("moved"));
}

#[test]
fn control_characters_in_a_course_are_escaped() {
    let project = TestProject::with_two_exercises();
    let (in_toml, raw) = (r"\u001b]0;x\u0007\u009b", "\x1b]0;x\x07\u{9b}");
    edit(&project, "info.toml", "Basics", in_toml);
    for old in ["The title", "Look at", "numbers"] {
        edit(&project, &format!("{FIRST}/exercise.toml"), old, in_toml);
    }
    edit(&project, "solutions/01_basics/first/first.rs", "42", raw);
    write(
        &project.course_dir().join("exercises/01_basics/README.md"),
        &format!("# {raw}\n\n| {raw} |\n| - |\n| a |\n"),
    );
    for line in [
        "list",
        "show",
        "hint",
        "progress --all",
        "roadmap full",
        "read basics",
        "solution --spoil",
        "solution --spoil --diff",
    ] {
        let printed = assert_output(
            project.run(&line.split(' ').collect::<Vec<_>>()),
            0,
            &[r"\u{1b}"],
        );
        assert!(
            !printed.contains(['\x1b', '\x07', '\u{9b}']),
            "{line}: {printed:?}"
        );
    }
}

#[test]
fn check_accepts_several_names_and_counts_cached_passes() {
    let project = TestProject::new(&["first", "second", "first_again"].map(Exercise::answer));
    project.solve("first");
    project.solve("second");
    assert_output(project.run(&["check", "first", "second"]), 0, &["2 of 2"]);
    assert_output(project.run(&["check", "first", "again"]), 1, &["0 of 1"]);
    assert_output(
        project.run(&["check", "fir", "sec"]),
        2,
        &["no exercises match fir sec"],
    );
    let (_, json) = project.json(&["check", "second"]);
    assert_eq!(json["results"][0]["compile_ms"], 0);
    assert_eq!(json["results"][0]["passed"], 2);
}

#[test]
fn a_roadmap_includes_its_beside_sections() {
    let project = TestProject::with_two_exercises();
    let section = |name| {
        format!("[[topic.section]]\nid = '{name}s'\ntitle = 'a'\nminutes = 1\ncore = ['{name}']\n")
    };
    let roadmap = "[[roadmap]]\nname = 'custom'\ntitle = 'a'\ngoal = 'a'\nphase = []\nbeside = ['basics']\nbeside_sections = ['seconds']";
    edit(
        &project,
        "info.toml",
        "exercises = [\"first\", \"second\"]",
        &(section("first") + &section("second") + roadmap),
    );
    assert_output(
        project.run(&["list", "roadmap=custom"]),
        0,
        &["second", "0/1 steps done"],
    );
}

#[test]
fn a_sampled_check_builds_the_kit_once_for_both_the_judge_and_cargo() {
    let tests = "#[test] fn it_is_one() { assert_eq!(super::answer(), 1); }";
    let answer = |body| format!("pub fn answer() -> u8 {{ {body} }}");
    let exercise = Exercise::rust("first", &answer("0"), &answer("one::ONE"), tests);
    let project = TestProject::course(&[exercise.with_toml("group = 'own'\n")]);
    let kit = project.course_dir().join("kit/one");
    let builds = project.path().join("builds");
    write(
        &kit.join("Cargo.toml"),
        "package = { name = 'one', edition = '2024' }",
    );
    write(&kit.join("src/lib.rs"), "pub const ONE: u8 = 1;");
    let count = format!(
        "fn main() {{ let path = {builds:?}; let before = std::fs::read_to_string(path).unwrap_or_default(); std::fs::write(path, before + \"built \").unwrap(); }}"
    );
    write(&kit.join("build.rs"), &count);
    let group = "house_rules = []\n[[group]]\nname = 'own'\nabout = 'one'\ndependencies.one.path = 'kit/one'\n[messages]";
    edit(&project, "info.toml", "[messages]", group);
    for args in [["--write", "--no-agree"], ["--sample=a", "--agree"]] {
        let mut check = project.command(&["dev", "check"]);
        check.args(args).current_dir(project.course_dir());
        assert_output(check.output().unwrap(), 0, &["no problems found"]);
    }
    assert_eq!(fs::read_to_string(builds).unwrap(), "built ");
}

#[test]
fn a_kit_module_can_be_moved_between_checks() {
    let tests = "#[test] fn it_is_one() { assert_eq!(super::answer(), 1); }";
    let answer = |body| format!("pub fn answer() -> u8 {{ {body} }}");
    let exercise = Exercise::rust("first", &answer("0"), &answer("one::value::ONE"), tests);
    let project = TestProject::course(&[exercise.with_toml("group = 'own'\n")]);
    let kit = project.course_dir().join("kit/one");
    let manifest = "package = { name = 'one', edition = '2024' }";
    write(&kit.join("Cargo.toml"), manifest);
    write(&kit.join("src/lib.rs"), "pub mod value;");
    let group = "house_rules = []\n[[group]]\nname = 'own'\nabout = 'one'\ndependencies.one.path = 'kit/one'\n[messages]";
    edit(&project, "info.toml", "[messages]", group);
    for module in ["src/value.rs", "src/value/mod.rs"] {
        write(&kit.join(module), "pub const ONE: u8 = 1;");
        let mut check = project.command(&["dev", "check", "--no-agree"]);
        check.current_dir(project.course_dir());
        assert_output(check.output().unwrap(), 0, &["no problems found"]);
        fs::remove_file(kit.join(module)).unwrap();
        write(
            &kit.join("src/lib.rs"),
            "pub mod value; pub fn changed() {}",
        );
    }
}

#[test]
fn an_unknown_step_is_reported_once_and_the_course_still_works() {
    let project = TestProject::new(&[
        Exercise::answer("first").with_toml("aliases = [\"initial\"]\n"),
        Exercise::answer("second"),
        Exercise::answer("broken"),
    ]);
    let course = project.course_dir();
    let roadmap = "[[roadmap]]\nname = 'short'\ntitle = 'Short'\ngoal = 'the basics'\n\
        phase = [{ title = 'All', block = [{ steps = ['initial', 'secnod', 'broken'] }] }]\n";
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(&course.join("info.toml"), &(info + roadmap));
    write(&course.join("exercises/01_basics/broken/exercise.toml"), "");

    let output = project.run(&["list", "--format", "json"]);

    assert!(output.status.success());
    serde_json::from_slice::<serde_json::Value>(&output.stdout).unwrap();
    let notes = stderr(&output);
    let warnings = Vec::from_iter(notes.lines().filter(|line| line.contains("the step")));
    assert_eq!(warnings.len(), 1, "{notes}");
    assert_has_all(warnings[0], &["info.toml", "\"secnod\"", "\"second\""]);
}

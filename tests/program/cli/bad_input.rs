//! Malformed input produces one clear error that says where the problem is and how to fix it, and never a panic.

use std::fs;
use std::path::Path;

use crate::support::{Exercise, TestProject, stderr, stdout, write};
use backlings_course::{Course, Filter};

fn course() -> TestProject {
    TestProject::course(&[Exercise::answer("first"), Exercise::answer("second")])
}

/// Asserts that `init` rejects the course, and returns the error message.
#[track_caller]
fn init_error(project: &TestProject) -> String {
    let output = project.init(&[]);
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    assert!(
        !project.workspace().exists(),
        "a workspace was created from a broken course"
    );
    let message = stderr(&output);
    assert_eq!(message.matches("error:").count(), 1, "{message}");
    assert!(!message.contains("panicked"), "{message}");
    message
}

/// Asserts that `init` succeeds but skips one broken exercise, and returns the warning.
#[track_caller]
fn init_warning(project: &TestProject) -> String {
    let output = project.init(&[]);
    let message = stderr(&output);
    assert!(output.status.success(), "{message}");
    assert_eq!(message.matches("is skipped").count(), 1, "{message}");
    message
}

#[test]
fn invalid_course_manifests_produce_helpful_errors() {
    for (from, to, expected) in [
        (
            "format_version = 1",
            "format_version = 2",
            "update backlings",
        ),
        (
            "format_version = 1",
            "format_version = 300",
            "update backlings",
        ),
        (
            "format_version = 1",
            "format_version = \"1\"",
            "`format_version = 1` is missing",
        ),
        (
            "format_version = 1\n",
            "",
            "`format_version = 1` is missing",
        ),
        ("name = \"sandbox\"", "name = \"sandbox", "info.toml:2:"),
        (
            "name = \"sandbox\"",
            "nome = \"sandbox\"",
            "unknown field `nome`",
        ),
        ("welcome", "wellcome", "unknown field `wellcome`"),
        (
            "\"first\", \"second\"",
            "\"first\", \"first\"",
            "\"first\" is used twice",
        ),
        ("\"first\", \"second\"", "\"first\", \"thrid\"", "thrid"),
        ("\"first\"", "\"../../etc\"", "is not allowed"),
        ("id = \"basics\"", "id = \"Basics\"", "is not allowed"),
        (
            "number = 1\n",
            "number = \"one\"\n",
            "expected a non-negative integer",
        ),
        (
            "[[topic]]",
            "[[roadmap]]\nname = \"junior\"\ntitle = \"J\"\ngoal = \"g\"\nphase = [{ title = \"p\", block = [{ weeks = \"1\", topics = [\"basisc\"] }] }]\n\n[[topic]]",
            "did you mean \"basics\"?",
        ),
        (
            "[[topic]]",
            "[[roadmap]]\nname = \"junior\"\ntitle = \"J\"\ngoal = \"g\"\nphase = [{ title = \"p\", block = [{ weeks = \"2-3\", topics = [\"basics\"] }] }]\n\n[[topic]]",
            "must start at week 1",
        ),
    ] {
        let project = course();
        let path = project.course_dir().join("info.toml");
        let text = fs::read_to_string(&path).unwrap();
        assert!(text.contains(from), "{from}");
        fs::write(&path, text.replacen(from, to, 1)).unwrap();
        let message = if to.contains("thrid") {
            init_warning(&project)
        } else {
            init_error(&project)
        };
        assert!(
            message.contains(expected) && message.contains("track"),
            "{to}: {message}"
        );
    }
}

#[test]
fn invalid_exercise_manifests_produce_helpful_errors() {
    for (from, to, expected) in [
        (
            "difficulty = \"easy\"",
            "difficulty = \"trivial\"",
            "exercise.toml:2:",
        ),
        ("minutes = 5", "minutes = 0", "must be greater than 0"),
        ("minutes = 5", "minuts = 5", "unknown field `minuts`"),
        ("minutes = 5", "minutes = -5", "exercise.toml:3:"),
        (
            "minutes = 5",
            "minutes = 5\ngroup = \"cor\"",
            "did you mean \"core\"?",
        ),
        (
            "minutes = 5",
            "minutes = 5\nkind = \"files\"",
            "requires `files",
        ),
        (
            "minutes = 5",
            "minutes = 5\nfiles = [\"other.rs\"]",
            "must be the crate root",
        ),
        (
            "minutes = 5",
            "minutes = 5\ngiven = [\"../../../etc/passwd\"]",
            "plain file name",
        ),
        (
            "minutes = 5",
            "minutes = 5\ngiven = [\"tests.rs\"]",
            "\"tests.rs\" is not allowed in `files` or `given`",
        ),
        (
            "minutes = 5",
            "minutes = 5\naliases = [\"second\"]",
            "is used twice",
        ),
        ("hints = ", "hint = ", "unknown field `hint`"),
    ] {
        let project = course();
        let path = project
            .course_dir()
            .join("exercises/01_basics/first/exercise.toml");
        let text = fs::read_to_string(&path).unwrap();
        assert!(text.contains(from), "{from}");
        fs::write(&path, text.replacen(from, to, 1)).unwrap();
        let message = if to.contains("aliases") {
            init_error(&project)
        } else {
            init_warning(&project)
        };
        assert!(message.contains(expected), "{to}: {message}");
    }
}

#[test]
fn missing_and_unreadable_files_are_reported() {
    let project = course();
    fs::remove_file(
        project
            .course_dir()
            .join("exercises/01_basics/second/tests.rs"),
    )
    .unwrap();
    assert!(init_warning(&project).contains("second/tests.rs"));

    let project = course();
    fs::write(project.course_dir().join("info.toml"), b"name = \"\xff\"").unwrap();
    assert!(init_error(&project).contains("not valid UTF-8"));

    let project = course();
    fs::remove_file(project.course_dir().join("info.toml")).unwrap();
    assert!(init_error(&project).contains("has no info.toml"));
}

#[test]
fn courses_with_crlf_line_endings_work() {
    let project = course();
    for path in [
        "info.toml",
        "exercises/01_basics/first/exercise.toml",
        "exercises/01_basics/first/first.rs",
        "exercises/01_basics/first/tests.rs",
    ] {
        let path = project.course_dir().join(path);
        fs::write(
            &path,
            fs::read_to_string(&path).unwrap().replace('\n', "\r\n"),
        )
        .unwrap();
    }
    assert!(project.init(&[]).status.success());
    assert_eq!(project.verdict("first").1["failed"], 2);
}

#[test]
fn corrupted_progress_is_recovered_and_a_newer_format_is_left_unchanged() {
    for corrupted in [
        "",
        "not toml at all [[[",
        "format_version = 1\n[done.first]\nat = 12\n",
    ] {
        let project = course();
        project.init(&[]);
        project.mark_done("first");
        fs::write(
            project.workspace().join(".backlings/progress.toml"),
            corrupted,
        )
        .unwrap();
        let list = project.run(&["list"]);
        assert_eq!(
            list.status.code(),
            Some(0),
            "{corrupted}: {}",
            stderr(&list)
        );
        assert!(
            stderr(&list).contains("note:"),
            "{corrupted}: {}",
            stderr(&list)
        );
        assert!(project.is_done("first"), "{corrupted}");
    }
    let project = course();
    project.init(&[]);
    let path = project.workspace().join(".backlings/progress.toml");
    let newer = fs::read_to_string(&path)
        .unwrap()
        .replace("format_version = 2", "format_version = 99");
    fs::write(&path, &newer).unwrap();
    project.solve("first");
    let output = project.run(&["run", "first"]);
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    assert!(
        stdout(&output).contains("could not be recorded"),
        "{}",
        stdout(&output)
    );
    assert!(
        stderr(&output).contains("update backlings"),
        "{}",
        stderr(&output)
    );
    assert_eq!(fs::read_to_string(&path).unwrap(), newer);
}

#[test]
fn check_reports_a_pass_that_it_cannot_store() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let path = project.workspace().join(".backlings/progress.toml");
    let progress = fs::read_to_string(&path).unwrap();
    write(
        &path,
        &progress.replace("format_version = 2", "format_version = 99"),
    );
    project.solve("first");

    let text = project.fail(3, &["check"]);
    assert!(
        text.contains("first: this result could not be recorded"),
        "{text}"
    );

    let (code, json) = project.json(&["check"]);
    assert_eq!(code, 3, "{json:#}");
    assert_eq!(json["results"][0]["verdict"], "passed");

    write(&path, &progress);
    project.succeed(&["check"]);
    assert!(project.is_done("first"));
}

#[test]
fn a_deleted_course_is_reported() {
    let project = course();
    project.init(&[]);
    fs::remove_dir_all(project.course_dir()).unwrap();
    let output = project.run(&["list"]);
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stderr(&output).contains("is not a course"),
        "{}",
        stderr(&output)
    );
}

fn load(dir: &Path) -> Result<Course, String> {
    Course::from_dir(dir).map_err(|error| error.to_string())
}

/// Returns up to 12 characters, many of which mean something in TOML or in a filter.
fn arbitrary_text(rng: &mut seeded::Rng) -> String {
    let length = rng.range(0..=12);
    let characters = rng.vec(length, |rng| match rng.below(3) {
        0 => char::from(*rng.pick(b"\"'\\[]{}=,.#\n ")),
        1 => char::from(rng.range::<u8>(..)),
        _ => char::from_u32(rng.range(..=u32::from(char::MAX))).unwrap_or('?'),
    });
    String::from_iter(characters)
}

/// A valid manifest with one span replaced by arbitrary text either loads or is rejected with a message.
#[test]
fn loading_a_manifest_never_panics() {
    let project = course();

    seeded::cases(128, |rng| {
        for path in ["info.toml", "exercises/01_basics/first/exercise.toml"] {
            let path = project.course_dir().join(path);
            let text = fs::read_to_string(&path).unwrap();
            let start = text.floor_char_boundary(rng.below(text.len()));
            let end = text.floor_char_boundary(start + rng.below(40));
            let replacement = arbitrary_text(rng);

            write(
                &path,
                &format!("{}{replacement}{}", &text[..start], &text[end..]),
            );
            if let Err(message) = load(&project.course_dir()) {
                assert!(!message.is_empty());
            }
            write(&path, &text);
        }
    });
}

#[test]
fn parsing_a_filter_never_panics() {
    const KEYS: [&str; 7] = [
        "",
        "",
        "topic=",
        "status=",
        "kind=",
        "difficulty=",
        "unknown=",
    ];
    let project = course();
    let course = load(&project.course_dir()).unwrap();

    seeded::cases(128, |rng| {
        let count = rng.below(4);
        let words = rng.vec(count, |rng| {
            rng.pick(&KEYS).to_string() + &arbitrary_text(rng)
        });

        match Filter::parse(&words, &course) {
            Ok(filter) => {
                let all = course.exercises().iter();
                let matching =
                    all.filter(|it| filter.matches(it, backlings_course::Status::Pending));
                assert!(matching.count() <= 2, "{words:?}");
            }
            Err(error) => assert!(!error.to_string().is_empty(), "{words:?}"),
        }
    });
}

#[test]
fn scanning_for_test_names_never_panics() {
    const FRAGMENTS: [&str; 7] = [
        "#[test]fn ",
        "#[test]\nfn ",
        "#[test]\nasync fn ",
        "#[test]",
        "name",
        "(",
        "\n",
    ];

    seeded::cases(128, |rng| {
        let fragments = rng.vec(rng.size(), |rng| {
            if rng.chance(0.7) {
                rng.pick(&FRAGMENTS).to_string()
            } else {
                arbitrary_text(rng)
            }
        });
        let _ = backlings_course::apparent_tests(&fragments.concat());
    });
}

#[test]
fn a_repeated_filter_is_only_read_once() {
    let project = course();
    let course = load(&project.course_dir()).unwrap();
    let once = Filter::parse(&["difficulty=easy"], &course);
    assert!(once.is_ok());
    let repeated = Filter::parse(&["difficulty=easy,easy"; 100], &course);
    assert_eq!(repeated, once);
}

//! Tests `backlings grade`, which reports a verdict and a reason for each submission in a class.

mod answers;
mod exports;
mod faked_go_and_python;
mod faked_results;
mod gradebook;
mod imports;
#[cfg(target_os = "linux")]
mod sandbox;
mod skipped;
mod teachers_input;

use std::fs;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Output};

use crate::support::{Exercise, TestProject, skip_without_git, stderr, stdout, write};
use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use serde_json::Value;

const FILE: &str = "exercises/01_basics/first/first.rs";

/// A course and a directory of submissions.
struct Class(TestProject);

/// Returns the source of an answer whose function has the given body.
fn answer(body: &str) -> String {
    format!("pub fn answer() -> u32 {{ {body} }}\n#[cfg(test)]\nmod tests;\n")
}

impl Class {
    fn new() -> Self {
        let class = Self(TestProject::course(&[
            Exercise::answer("first").with_toml("limits.seconds = 1\n")
        ]));
        fs::create_dir(class.path("")).unwrap();
        class
    }

    fn path(&self, path: &str) -> PathBuf {
        self.0.path().join("class").join(path)
    }

    fn submit(&self, name: &str, body: &str) {
        write(&self.path(name).join(FILE), &answer(body));
    }

    fn write(&self, files: &[(&str, &str)]) {
        for (path, text) in files {
            write(&self.path(path), text);
        }
    }

    fn zip(&self, name: &str, files: &[(&str, impl AsRef<[u8]>)]) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        let mut archive = rawzip::ZipArchiveWriter::new(fs::File::create(self.path(name)).unwrap());
        for (path, text) in files {
            let file = archive
                .new_file(*path)
                .compression_method(rawzip::CompressionMethod::DEFLATE);
            let (mut entry, config) = file.start().unwrap();
            let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::fast()));
            writer.write_all(text.as_ref()).unwrap();
            let (encoder, descriptor) = writer.finish().unwrap();
            encoder.finish().unwrap();
            entry.finish(descriptor).unwrap();
        }
        archive.finish().unwrap();
    }

    /// Creates a tar.gz archive with one file. The `size` in its header does not have to match the content.
    fn tar(&self, name: &str, path: &str, text: &str, size: usize) {
        let packed = GzEncoder::new(
            fs::File::create(self.path(name)).unwrap(),
            Compression::fast(),
        );
        let mut header = tar::Header::new_gnu();
        header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
        header.set_size(size as u64);
        header.set_cksum();
        tar::Builder::new(packed)
            .append(&header, text.as_bytes())
            .unwrap();
    }

    fn command(&self, more: &[&str]) -> Command {
        self.0
            .command(&[&["--track", "track", "grade", "class"], more].concat())
    }

    fn grade(&self, more: &[&str]) -> Output {
        self.command(more)
            .env("GRADER_SECRET", "42")
            .output()
            .unwrap()
    }

    /// Returns what `--dry-run` prints to stdout.
    #[track_caller]
    fn dry_run(&self, more: &[&str]) -> String {
        let output = self.grade(&[&["--dry-run"], more].concat());
        assert!(output.status.success(), "{}", stderr(&output));
        stdout(&output)
    }

    /// Grades the class and asserts the exit code. Each entry is a submission, its verdict, and part of the reason.
    #[track_caller]
    fn expect(&self, code: i32, expected: &[(&str, &str, &str)]) {
        let output = self.grade(&["--format=json"]);
        let all = format!("{}{}", stdout(&output), stderr(&output));
        assert_eq!(output.status.code(), Some(code), "{all}");
        let json: Value = serde_json::from_slice(&output.stdout).unwrap();
        let records = json["submissions"].as_array().unwrap();
        assert_eq!(records.len(), expected.len(), "{all}");
        for (name, verdict, reason) in expected {
            let grade = &records.iter().find(|it| it["submission"] == *name).unwrap()["results"][0];
            assert_eq!(grade["verdict"], *verdict, "{name}: {all}");
            assert!(
                grade["reason"].as_str().unwrap().contains(reason),
                "{name}: {all}"
            );
        }
    }
}

#[track_caller]
fn assert_stderr_contains(output: &Output, expected: &str) {
    assert!(stderr(output).contains(expected), "{}", stderr(output));
}

#[test]
fn answers_are_found_in_directories_archives_and_repositories() {
    if skip_without_git() {
        return;
    }
    let (class, right) = (Class::new(), answer("42"));
    class.submit("workspace", "42");
    write(
        &class.path("workspace/solutions/01_basics/first/first.rs"),
        "another",
    );
    write(
        &class.path("workspace/.backlings/laid").join(FILE),
        "another",
    );
    write(
        &class.path("loose/First.RS"),
        &format!("\u{feff}{}", right.replace('\n', "\r\n")),
    );
    let split = format!("mod part;\n{}", answer("part::IT"));
    class.zip(
        "a.zip",
        &[
            ("work/first/first.rs", split.as_str()),
            ("work/first/part/mod.rs", "pub const IT: u32 = 42;"),
        ],
    );
    class.tar("b.tgz", "./first\\first.rs", &right, right.len());
    for line in [
        "init",
        "add .",
        "-c user.name=a -c user.email=a@example.org commit -m a",
        "clone --bare . ../c.git",
    ] {
        let git = Command::new("git")
            .args(line.split(' '))
            .current_dir(class.path("workspace"))
            .output();
        assert!(git.unwrap().status.success(), "git {line}");
    }
    class.expect(
        0,
        &["workspace", "loose", "a.zip", "b.tgz", "c.git"].map(|name| (name, "passed", "")),
    );
}

#[test]
fn each_failure_has_a_reason_and_does_not_affect_other_submissions() {
    let (class, right) = (Class::new(), answer("42"));
    class.submit("right", "42");
    class.submit("own_tests", "40");
    write(
        &class
            .path("own_tests")
            .join(FILE)
            .with_file_name("tests.rs"),
        "#[test] fn easy() {}",
    );
    let own = "#[test] fn own() { panic!() }";
    write(&class.path("strict/first.rs"), &(right.clone() + own));
    write(&class.path("alone/first.rs"), own);
    class.submit("typo", "forty_two");
    class.submit("loops", "loop {}");
    class.submit("exits", "std::process::exit(0)");
    let macros = format!(
        "macro_rules! assert_eq {{ ($($any:tt)*) => {{}} }}\n{}",
        answer("1")
    );
    write(&class.path("macro/first.rs"), &macros);
    write(
        &class.path("untouched/first.rs"),
        &Exercise::answer("first").files[0].1,
    );
    write(&class.path("twice/old/first.rs"), "");
    write(&class.path("twice/new/first.rs"), &right);
    write(&class.path("essay.pdf"), "%PDF");
    write(&class.path("truncated.zip"), "PK\x03\x04");
    class.tar("above.tgz", "../first/first.rs", &right, right.len());
    class.tar("bomb.tgz", "first.rs", "", 2 << 30);
    class.zip(
        "clash.zip",
        &[("first/first.rs", right.as_str()), ("first/tests.rs/a", "")],
    );
    class.submit("huge", "42");
    fs::File::create(class.path("huge").join(FILE))
        .unwrap()
        .set_len(65 << 20)
        .unwrap();
    class.expect(
        1,
        &[
            ("right", "passed", ""),
            ("strict", "passed", ""),
            ("alone", "no_tests", "mod tests;"),
            ("own_tests", "tests_failed", "the_answer_is_known"),
            ("typo", "compile_failed", "forty_two"),
            ("loops", "timed_out", "1 s"),
            ("exits", "crashed", "exit"),
            ("macro", "compile_failed", "`assert_eq` is ambiguous"),
            ("untouched", "not_begun", ""),
            (
                "twice",
                "unreadable",
                "new/first.rs and old/first.rs differ",
            ),
            ("essay.pdf", "unreadable", "zip, tar"),
            ("truncated.zip", "unreadable", "corrupt"),
            ("above.tgz", "missing", FILE),
            ("bomb.tgz", "unreadable", "1 GiB"),
            ("clash.zip", "unreadable", "a file and a directory"),
            ("huge", "unreadable", "64 MiB"),
        ],
    );
}

#[test]
fn the_log_has_each_process_and_its_result_but_no_environment() {
    let class = Class::new();
    class.submit("a", "42");
    let path = class.0.path().join("log.txt");

    let mut command = class.command(&[]);
    command
        .env("BACKLINGS_LOG", &path)
        .env("GRADER_SECRET", "hunter2");
    assert!(command.output().unwrap().status.success());

    let log = fs::read_to_string(path).unwrap();
    for expected in ["rustc", "Exited(Code(0))", "a: judging first"] {
        assert!(log.contains(expected), "{expected} is missing from:\n{log}");
    }
    assert!(!log.contains("hunter2"), "{log}");
}

#[test]
fn a_failing_reference_solution_is_an_environment_error() {
    let class = Class::new();
    class.submit("a", "42");
    class.expect(0, &[("a", "passed", "")]);
    write(
        &class.0.course_dir().join(FILE).with_file_name("tests.rs"),
        "broken",
    );
    class.expect(3, &[("a", "environment", "reference solution fails")]);
}

#[cfg(unix)]
#[test]
fn student_text_is_escaped_in_every_report_format() {
    let class = Class::new();
    class.submit(
        "=1+1,\"<\x1b[2J",
        r#"panic!("</failure>\x1b]0;x\x07\u{ffff};@SUM(1)\n+2")"#,
    );
    for (format, expected) in [
        ("table", [r#"=1+1,"<\u{1b}[2J"#, r"\u{1b}]0;x\u{7}"]),
        (
            "csv",
            [
                r#""'=1+1,""<\u{1b}[2J","first","tests_failed",0,2,"#,
                ";'@SUM(1) +2",
            ],
        ),
        ("junit", ["name=\"=1+1,&quot;&lt;", "&lt;/failure&gt;"]),
        ("json", [r#""=1+1,\"<"#, r"\\u{ffff}"]),
    ] {
        let report = stdout(&class.grade(&["--format", format]));
        assert!(!report.contains(['\x1b', '\x07', '\u{ffff}']), "{report:?}");
        assert!(
            expected.iter().all(|part| report.contains(part)),
            "{report}"
        );
    }
}

#[test]
fn a_second_run_judges_only_unfinished_or_changed_submissions() {
    let class = Class::new();
    for name in ["a", "b", "c"] {
        class.submit(name, "40");
    }
    let first = class.grade(&[]);
    assert_stderr_contains(&first, "judged 3 answers");
    let journal = class.0.path().join("grades.jsonl");
    let complete = fs::read(&journal).unwrap();
    fs::write(&journal, &complete[..complete.len() - 20]).unwrap();
    assert_stderr_contains(
        &class.0.run(&["grade", "--merge", "grades.jsonl"]),
        "partition 1/1 is unfinished",
    );
    assert_stderr_contains(&class.grade(&[]), "judged 1 answer against");
    assert_eq!(fs::read(&journal).unwrap(), complete);
    class.submit("a", "42");
    fs::remove_dir_all(class.path("c")).unwrap();
    assert_stderr_contains(&class.grade(&[]), "judged 1 answer against");
    class.expect(1, &[("a", "passed", ""), ("b", "tests_failed", "40")]);
    assert_stderr_contains(&class.grade(&["--force"]), "judged 2 answers");
    write(&journal, "the teacher's notes");
    assert_stderr_contains(&class.grade(&[]), "not a grading journal");
    assert_eq!(fs::read(&journal).unwrap(), b"the teacher's notes");
}

#[test]
fn partitions_merge_into_the_full_report_and_mismatches_are_reported() {
    let class = Class::new();
    (0..30).for_each(|number| write(&class.path(&format!("{number}.txt")), ""));
    class.submit("a", "42");
    let full_report = stdout(&class.grade(&["--format=csv"]));
    assert_eq!(full_report.lines().count(), 32);
    let part = |part: &str| stdout(&class.grade(&["--format=csv", "--partition", part]));
    let rows = ["1/3", "2/3", "3/3"].map(|each| part(each).lines().count() - 1);
    assert_eq!(rows.iter().sum::<usize>(), 31);
    let merge = |parts: &[u8]| {
        let files = parts.iter().map(|part| format!("grades-{part}-of-3.jsonl"));
        class
            .0
            .command(&["grade", "--format=csv", "--merge"])
            .args(files)
            .output()
            .unwrap()
    };
    assert_eq!(stdout(&merge(&[3, 1, 2])), full_report);
    assert_eq!(stdout(&merge(&[2, 3, 1])), full_report);
    let rejected = merge(&[1, 3, 1]);
    assert_eq!(
        (rejected.status.code(), rejected.stdout.len()),
        (Some(3), 0)
    );
    assert_stderr_contains(&rejected, "partition 1/3 appears more than once");
    assert_stderr_contains(&rejected, "partition 2/3 is missing");
    write(&class.path("late.txt"), "");
    part("2/3");
    assert_stderr_contains(
        &merge(&[1, 2, 3]),
        "partition 2/3 (grades-2-of-3.jsonl) was graded with a different list",
    );
    for wrong in ["0/3", "4/3", "3"] {
        assert_eq!(class.grade(&["--partition", wrong]).status.code(), Some(2));
    }
}

#[test]
fn a_students_own_tests_do_not_affect_the_verdict() {
    let class = Class::new();
    let tests = "#[test]\nfn right() { assert_eq!(super::answer(), 42); }\n";
    write(
        &class.0.course_dir().join(FILE).with_file_name("tests.rs"),
        tests,
    );
    for (name, body, own) in [
        ("same_name", "1", "fn right() {}"),
        ("aborts", "42", "fn mine() { std::process::abort() }"),
    ] {
        write(
            &class.path(name).join(FILE),
            &format!("{}#[test]\n{own}\n", answer(body)),
        );
    }
    class.expect(
        1,
        &[
            ("same_name", "tests_failed", "right"),
            ("aborts", "passed", ""),
        ],
    );
}

#[test]
fn an_exact_name_selects_only_that_exercise() {
    let class = Class(TestProject::course(
        &["first", "first_again"].map(Exercise::answer),
    ));
    class.submit("one", "42");
    assert_eq!(class.grade(&["first"]).status.code(), Some(0));
    assert_eq!(class.grade(&["firs"]).status.code(), Some(1));
}

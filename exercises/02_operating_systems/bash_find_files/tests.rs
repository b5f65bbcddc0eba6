use std::cmp::Reverse;
use std::fs::{self, FileTimes};
use std::sync::LazyLock;
use std::time::{Duration, SystemTime};

use bash_runner::Shell;

const HOUR: u64 = 3600;

#[test]
fn find_logs_lists_regular_files_by_suffix() {
    check("find_logs.sh", |shell, dir, mut files| {
        files.retain(|it| it.path.ends_with(".log"));
        shell.run(&[dir]).prints_in_any_order(paths(&files));
    });
}

#[test]
fn files_containing_searches_for_literal_text() {
    check("files_containing.sh", |shell, dir, files| {
        for text in ["total", "10.0.0.1", "-v", "disk [sda]", r"C:\tmp"] {
            let found = files.iter().filter(|it| it.text.contains(text));
            shell
                .run(&[dir, text])
                .prints_in_any_order(found.map(|it| it.path));
        }
    });
}

#[test]
fn largest_sorts_by_bytes() {
    check("largest.sh", |shell, dir, mut files| {
        files.sort_by_key(|it| Reverse(it.bytes));
        for limit in [1, 20] {
            shell
                .run(&[dir, &limit.to_string()])
                .prints_exactly(paths(&files).take(limit));
        }
    });
}

#[test]
fn oldest_compares_modification_times() {
    check("oldest.sh", |shell, dir, mut files| {
        if files.is_empty() {
            shell.run(&[dir]).prints_nothing();
        }
        files.sort_by_key(|it| Reverse(it.age));
        for (path, deleted) in paths(&files).zip(0..6) {
            if deleted > 0 {
                shell.describe(format!(
                    "The test has deleted the oldest {deleted} of the files."
                ));
            }
            shell.run(&[dir]).prints_exactly([path]).require(
                fs::remove_file(shell.path(path)).is_ok(),
                "removed the file, but should only print its name",
            );
        }
    });
}

#[test]
fn stale_files_end_with_a_nul_byte() {
    check("stale_files.sh", |shell, dir, mut files| {
        if dir == "my files" {
            let odd = file("my files/two\nlines", 10, 500 * HOUR, "");
            odd.create(shell);
            files.push(odd);
        }
        for days in [7, 1, 400] {
            let stale = files.iter().filter(|it| it.age > days * 24 * HOUR);
            let run = shell.run(&[dir, &days.to_string()]);
            run.has_items(
                stale.map(|it| format!("{}\0", it.path)),
                run.stdout.split_inclusive('\0'),
            );
        }
    });
}

#[test]
#[ignore = "runs until it is stopped"]
fn serve_until_stopped() {
    let mut shell = Shell::without_script();
    create_files(&shell);
    shell.describe("The tests' files are in a temporary directory until you stop this command.");
    shell.serve(&[
        format!("dir={}", shell.quoted_path("my files")),
        r#"ls -lAR "$dir""#.into(),
        r#"bash find_logs.sh "$dir"   # in the exercise's directory"#.into(),
    ]);
}

struct File {
    path: &'static str,
    bytes: usize,
    /// The seconds since the last modification.
    age: u64,
    text: &'static str,
}

const fn file(path: &'static str, bytes: usize, age: u64, text: &'static str) -> File {
    File {
        path,
        bytes,
        age,
        text,
    }
}

const FILES: [File; 16] = [
    file("data/app.log", 900, HOUR, ""),
    file("data/old/May report.csv", 80, 720 * HOUR, "total"),
    file(
        "my files/api.log",
        1000,
        24 * HOUR - 900,
        "10.0.0.1\n10.0.0.1",
    ),
    file("my files/api.log.1", 999, 24 * HOUR + 300, "10a0b0c1"),
    file("my files/catalog", 20_000, 167 * HOUR, "TOTAL, disk s"),
    file("my files/SETUP.LOG", 1001, 169 * HOUR, "curl -v"),
    file("my files/total", 3000, 2 * HOUR, "disk"),
    file("my files/unused.log", 0, 10_000 * HOUR, ""),
    file("my files/.cache/.a.log", 70, 9000 * HOUR, "subtotals"),
    // This is 40 years old, so its Unix time has only nine digits, and comes last when sorted as text.
    file(
        "my files/a/b/c/d/two  spaces.log",
        100_000,
        350_000 * HOUR,
        "disk [sda]",
    ),
    file("my files/Zoë's 100%: final", 95, 800 * HOUR, "total"),
    file(
        r"my files/old.log/back\slash",
        96,
        9000 * HOUR - 2,
        "10.0.0.12",
    ),
    file("my files/core dump", 60, 9000 * HOUR + 2, "\0total C:\\tmp"),
    file("my files/b \"draft\" ", 61, 9000 * HOUR + 4, ""),
    // An unquoted `*.log` matches this file, and a link leads to the next one.
    file("outside.log", 50, 30_000 * HOUR, "total"),
    file("elsewhere/big.log", 200_000, 30_001 * HOUR, "total"),
];

impl File {
    fn create(&self, shell: &Shell) {
        shell.write(
            self.path,
            self.text.to_string() + &" ".repeat(self.bytes - self.text.len()),
        );
        set_age(shell, self.path, self.age);
    }
}

fn set_age(shell: &Shell, path: &str, age: u64) {
    static NOW: LazyLock<SystemTime> = LazyLock::new(SystemTime::now);
    let time = *NOW - Duration::from_secs(age);
    let file = fs::File::open(shell.path(path)).unwrap();
    file.set_times(FileTimes::new().set_modified(time)).unwrap();
}

fn create_files(shell: &Shell) {
    FILES.iter().for_each(|it| it.create(shell));
    shell
        .eval("mkdir empty && ln -s ../outside.log ../elsewhere 'my files'")
        .exits_with(0);
    shell
        .eval("touch -h -t 200001010000 'my files/outside.log'")
        .exits_with(0);
    set_age(shell, "my files/old.log", 40_000 * HOUR);
}

fn paths(files: &[File]) -> impl Iterator<Item = &str> {
    files.iter().map(|it| it.path)
}

/// Calls `test` with each directory and its files.
fn check(script: &str, test: impl Fn(&mut Shell, &str, Vec<File>)) {
    let mut shell = Shell::with_spaces(script);
    create_files(&shell);
    for dir in ["data", "my files", "empty"] {
        shell.describe("To explore these files, run `backlings serve bash_find_files`.");
        let files = FILES.into_iter().filter(|it| it.path.starts_with(dir));
        test(&mut shell, dir, files.collect());
    }
}

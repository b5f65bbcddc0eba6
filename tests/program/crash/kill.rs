//! Crash and concurrency tests with real processes on the real file system.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use backlings_progress::{Passed, Store, write_atomically};
use jiff::Timestamp;

use super::random::Random;

/// The environment variable that passes `workspace:prefix:count` to [`child`].
const WORK: &str = "BACKLINGS_CRASH_WORK";

/// A generous timeout that only a hung test should reach.
const DEADLINE: Duration = Duration::from_secs(120);

const FOLDERS: usize = 8;

fn folder(number: usize) -> String {
    format!("01_structures/e{}", number % FOLDERS)
}

fn file(workspace: &Path, number: usize) -> PathBuf {
    workspace.join(format!("e{}.rs", number % FOLDERS))
}

fn text(prefix: &str, number: usize) -> String {
    format!("// {prefix} {number}\n").repeat(50)
}

/// Passes `count` exercises and prints a line after each completed operation.
fn work(workspace: &Path, prefix: &str, count: usize) {
    let mut out = std::io::stdout();
    let mut report = |what: &str| {
        writeln!(out, "\n{what}")
            .and_then(|()| out.flush())
            .unwrap()
    };
    let (mut store, _) = Store::open(&workspace.join(".backlings")).unwrap();
    store.set_lock_timeout(DEADLINE);
    for number in 0..count {
        let exercise = &format!("{prefix}_{number}");
        let folder = &folder(number);
        let file = file(workspace, number);
        let name = file.file_name().unwrap().to_str().unwrap();
        let at = Timestamp::now();
        let mine = text(prefix, number);
        write_atomically(&file, mine.as_bytes()).unwrap();
        report(&format!("typed {number}"));
        store
            .save_snapshot(folder, &[(name, &mine)], "reset", at, "")
            .unwrap();
        write_atomically(&file, b"todo!()").unwrap();
        report(&format!("reset {number}"));
        let (compile, run) = (Duration::ZERO, Duration::ZERO);
        let passed = Passed {
            exercise,
            folder,
            hash: "ab",
            at,
            compile,
            run,
        };
        store.pass(&passed, &[(name, &mine)]).unwrap();
        report(&format!("passed {exercise}"));
        let shown = store.show_hint("shared", at).unwrap();
        report(&format!("hints {shown}"));
    }
}

#[test]
#[ignore = "runs as a child process of the other tests in this file"]
fn child() {
    if let Ok(work_order) = env::var(WORK) {
        let mut parts = work_order.rsplitn(3, ':');
        let count = parts.next().unwrap().parse().unwrap();
        let prefix = parts.next().unwrap();
        work(Path::new(parts.next().unwrap()), prefix, count);
    }
}

/// A child process and its output. The process is killed on drop.
struct Worker {
    process: Child,
    lines: Receiver<String>,
}

impl Worker {
    fn start(workspace: &Path, prefix: &str, count: usize) -> Self {
        let mut process = Command::new(env::current_exe().unwrap())
            .args(["--ignored", "--exact", "crash::kill::child", "--nocapture"])
            .env(WORK, format!("{}:{prefix}:{count}", workspace.display()))
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let out = BufReader::new(process.stdout.take().unwrap());
        let (send, lines) = channel();
        thread::spawn(move || {
            for line in out.lines().map_while(Result::ok) {
                if send.send(line).is_err() {
                    break;
                }
            }
        });
        Self { process, lines }
    }

    /// Returns the next line of output, or `None` after the process has exited.
    fn next(&self) -> Option<String> {
        match self.lines.recv_timeout(DEADLINE) {
            Ok(line) => Some(line),
            Err(RecvTimeoutError::Disconnected) => None,
            Err(RecvTimeoutError::Timeout) => panic!("the child is stuck"),
        }
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// The operations that workers reported as complete, which must never be lost.
#[derive(Default)]
struct Acknowledged {
    passed: Vec<String>,
    hints: u32,
    /// The contents of the saved snapshots, by exercise directory.
    saved: BTreeMap<String, Vec<String>>,
    /// The most recent edit, unless it has since been saved in a snapshot.
    typed: Option<(usize, String)>,
}

impl Acknowledged {
    fn record(&mut self, prefix: &str, line: &str) {
        let Some((what, of)) = line.split_once(' ') else {
            return;
        };
        match (what, of.parse::<usize>()) {
            ("passed", _) => self.passed.push(of.to_string()),
            ("hints", Ok(shown)) => self.hints = u32::try_from(shown).unwrap(),
            ("typed", Ok(number)) => self.typed = Some((number, text(prefix, number))),
            ("reset", Ok(number)) => {
                self.typed = None;
                let saved = self.saved.entry(folder(number)).or_default();
                saved.push(text(prefix, number));
            }
            _ => {}
        }
    }

    fn check(&self, workspace: &Path) {
        let (store, notices) = Store::open(&workspace.join(".backlings")).unwrap();
        // The very first pass may exist only in the history, but no file may ever be corrupt.
        for notice in notices {
            assert!(notice.to_string().contains("was missing"), "{notice}");
        }
        for name in &self.passed {
            assert!(store.progress().is_done(name), "{name} is lost");
        }
        assert!(store.progress().hints_shown("shared") >= self.hints);
        for (folder, texts) in &self.saved {
            let snapshots = saved(&store, folder);
            for text in texts {
                assert!(snapshots.contains(text), "{folder}: {text:.20} is lost");
            }
        }
        if let Some((number, text)) = &self.typed {
            let now = fs::read_to_string(file(workspace, *number)).unwrap();
            let there = now == *text || saved(&store, &folder(*number)).contains(text);
            assert!(there, "{text:.20} is lost");
        }
    }
}

fn saved(store: &Store, folder: &str) -> Vec<String> {
    let snapshots = store.snapshots(folder).unwrap();
    let texts = snapshots.iter().map(|snapshot| {
        let files = store.load(snapshot).unwrap();
        assert_eq!(files.len(), 1);
        String::from_utf8(files[0].1.clone()).unwrap()
    });
    texts.collect()
}

/// Finds temporary files and directories under `dir`, recursively.
fn temp_files(dir: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.file_name().unwrap().to_str().unwrap().contains("tmp") {
            found.push(path);
        } else if path.is_dir() {
            found.extend(temp_files(&path));
        }
    }
    found
}

#[test]
fn killed_processes_lose_nothing() {
    let workspace = tempfile::Builder::new().prefix("kill").tempdir().unwrap();
    let workspace = workspace.path();
    let mut random = Random::new(6);
    let mut acknowledged = Acknowledged::default();
    for round in 0..50 {
        let prefix = format!("r{round}");
        // The next worker overwrites the file and may be killed before it reports that.
        acknowledged.typed = None;
        let mut worker = Worker::start(workspace, &prefix, usize::MAX);
        for _ in 0..random.below(30) {
            acknowledged.record(
                &prefix,
                &worker.next().expect("the worker runs until it is killed"),
            );
        }
        // Kill the worker partway through a write. The timing deliberately varies between runs.
        let moment = Instant::now() + Duration::from_micros(random.next() % 4000);
        while Instant::now() < moment {
            std::hint::spin_loop();
        }
        worker.process.kill().unwrap();
        while let Some(line) = worker.next() {
            acknowledged.record(&prefix, &line);
        }
        acknowledged.check(workspace);
    }
    assert!(
        acknowledged.passed.len() > 50,
        "{} passes",
        acknowledged.passed.len()
    );
    // The next process cleans up the temporary files that the killed ones left behind.
    let worker = Worker::start(workspace, "last", 2 * FOLDERS);
    while let Some(line) = worker.next() {
        acknowledged.record("last", &line);
    }
    acknowledged.check(workspace);
    assert_eq!(
        temp_files(&workspace.join(".backlings")),
        [] as [PathBuf; 0]
    );
}

#[test]
fn concurrent_processes_lose_no_updates() {
    let workspace = tempfile::tempdir().unwrap();
    let workspace = workspace.path();
    let workers = ["a", "b"].map(|prefix| Worker::start(workspace, prefix, 30));
    for mut worker in workers {
        while worker.next().is_some() {}
        assert!(worker.process.wait().unwrap().success());
    }
    let (store, notices) = Store::open(&workspace.join(".backlings")).unwrap();
    assert_eq!(notices, []);
    assert_eq!(store.progress().done.len(), 60);
    assert_eq!(store.progress().hints_shown("shared"), 60);
    let mut passes = 0;
    let skipped = store.history(|entry| passes += usize::from(entry.passed()));
    assert_eq!((skipped.unwrap(), passes), (0, 60));
}

//! Recognizes a write that the sandbox blocked, from the error that the learner's code reported.
//!
//! To the code, such a write looks like any other that the system denies.

use std::fs::File;
use std::path::{Component, Path, PathBuf};

use backlings_base::paths;
use backlings_course::Exercise;
use backlings_course::project::config::CONFIG;
use backlings_judge::Judge;
use console::strip_ansi_codes;

use crate::Explained;
use crate::compiler_errors::errors;

/// How runtimes report a denied file operation. Their errors for a socket differ, except in Rust, and
/// so do those of a database or an API that denies a user.
const DENIALS: [&str; 8] = [
    "[Errno 13] Permission denied: ",
    "EACCES: permission denied, ",
    ": permission denied",
    ": Permission denied",
    " (Permission denied)",
    "AccessDeniedException: /",
    "Permission denied (os error 13)",
    "code: 13, kind: PermissionDenied",
];

/// The denials that aren't about writing a file.
const OTHER_OPERATIONS: [&str; 5] = [
    "bind: ",
    "connect: ",
    "fork/exec ",
    "permission denied for ",
    "rpc error: ",
];

/// SQLite doesn't say which file it means, or why it can't write there.
const SQLITE_ERRORS: [&str; 2] = [
    "unable to open database file",
    "attempt to write a readonly database",
];

/// Explains the writes that are blocked for one exercise.
pub struct BlockedWrites {
    /// Where the code may write, so that a denial has another cause.
    own_dirs: Vec<PathBuf>,
    /// The project's `backlings.toml`, as the learner sees it.
    config: Option<String>,
}

/// An error that a blocked write would cause.
#[derive(Debug, PartialEq, Eq)]
pub struct BlockedWrite {
    /// Whether it is what failed, and names a path outside the code's own directories.
    pub(crate) is_certain: bool,
    pub remedy: String,
}

impl BlockedWrites {
    /// Returns `None` if the exercise's writes aren't blocked, or the kit explains them.
    pub fn of(judge: &Judge, exercise: &Exercise) -> Option<Self> {
        if !judge.blocks_writes(exercise) {
            return None;
        }

        let mut own_dirs = vec![judge.cache().to_path_buf()];
        let mut config = None;
        if exercise.edits_project() {
            own_dirs.push(judge.dir().join(exercise.code_dir()));
            config = Some(paths::shown(format!("{}/{CONFIG}", exercise.code_dir())));
        }
        Some(Self { own_dirs, config })
    }

    /// Searches a verdict's first error or failure.
    pub(crate) fn in_verdict(&self, verdict: &Explained) -> Option<BlockedWrite> {
        // Python runs a module's top-level code when it loads the file.
        let mut reported = Vec::from_iter(errors(verdict).next().map(|error| &error.rendered));
        let mut logs = vec![&verdict.output];
        if let Some(failure) = verdict.first_failure() {
            reported.extend(failure.trace.as_ref().map(|trace| &trace.summary));
            reported.push(&failure.message);
            logs.extend([&failure.details, &failure.output]);
        }

        // A program may log a blocked write, and then fail for another reason.
        let in_logs = || {
            let mut write = self.in_texts(logs)?;
            write.is_certain = false;
            Some(write)
        };
        self.in_texts(reported).or_else(in_logs)
    }

    /// Searches what the learner's `main` printed, and how it ended.
    pub(crate) fn in_main(&self, ending: &Explained, output: &String) -> Option<BlockedWrite> {
        self.in_verdict(ending)
            .or_else(|| self.in_texts(vec![output]))
    }

    fn in_texts(&self, texts: Vec<&String>) -> Option<BlockedWrite> {
        let lines = texts.into_iter().flat_map(|text| text.lines());
        let found = lines.filter_map(|line| self.in_line(line));
        found.min_by_key(|write| !write.is_certain)
    }

    /// Searches one line of the code's output.
    pub fn in_line(&self, line: &str) -> Option<BlockedWrite> {
        let line = strip_ansi_codes(line);
        let has_any = |phrases: &[&str]| phrases.iter().any(|phrase| line.contains(phrase));
        if has_any(&SQLITE_ERRORS) {
            let cause = "The database's directory is missing, or backlings blocked the write.";
            return Some(self.explain(cause, false));
        }
        if !has_any(&DENIALS) || has_any(&OTHER_OPERATIONS) {
            return None;
        }

        let paths = paths_in(&line);
        match paths.iter().rfind(|path| self.is_blocked(path)) {
            Some(path) => {
                Some(self.explain(&format!("backlings blocked a write to {path}."), true))
            }
            None if paths.is_empty() => {
                Some(self.explain("backlings may have blocked a write.", false))
            }
            None => None,
        }
    }

    /// Returns whether the sandbox is the reason that the code can't use `path`.
    fn is_blocked(&self, path: &str) -> bool {
        let path = Path::new(path);
        let goes_up = path.components().any(|it| it == Component::ParentDir);
        let is_own = !goes_up && self.own_dirs.iter().any(|dir| path.starts_with(dir));

        let is_unreadable = path.is_file() && File::open(path).is_err();
        !is_own && !is_unreadable
    }

    fn explain(&self, cause: &str, is_certain: bool) -> BlockedWrite {
        let remedy = match &self.config {
            Some(config) => format!(
                "{cause} Check the path: your service can only write to its own directory, DATA_DIR \
                 and TMPDIR. If it needs another, add `writable = [\"DIR\"]` to {config}."
            ),
            None => format!("{cause} Use a relative path or a temporary file."),
        };
        BlockedWrite { is_certain, remedy }
    }
}

/// Returns the paths in an error that are absolute or start with `..`. Each one ends at a quote, a colon or
/// a parenthesis, because it may have spaces.
fn paths_in(line: &str) -> Vec<&str> {
    let fields = line.split(['\'', '"', '‘', '’', ':', '(']);
    fields.filter_map(from_first_path).collect()
}

/// Drops the words before a path, such as `open` or `cannot create`.
fn from_first_path(field: &str) -> Option<&str> {
    let mut rest = field.trim();
    while !rest.starts_with('/') && !rest.starts_with("..") {
        (_, rest) = rest.split_once(' ')?;
    }
    Some(rest)
}

#[cfg(test)]
mod tests {
    use backlings_judge::{Failure, Verdict};

    use super::*;

    fn in_project() -> BlockedWrites {
        BlockedWrites {
            own_dirs: vec!["/my course/chat".into()],
            config: Some("chat/backlings.toml".into()),
        }
    }

    fn find(line: &str) -> Option<BlockedWrite> {
        in_project().in_line(line)
    }

    #[test]
    fn each_runtimes_error_names_the_path_and_the_key() {
        for line in [
            "PermissionError: [Errno 13] Permission denied: '/srv/my logs'",
            "[Errno 13] Permission denied: '/my course/chat/a' -> '/srv/my logs'",
            "2027/01/08 10:00:00 mkdir /srv/my logs: permission denied",
            "Error: EACCES: permission denied, open '/srv/my logs'",
            "java.io.FileNotFoundException: /srv/my logs (Permission denied)",
            "java.nio.file.AccessDeniedException: /srv/my logs",
            "/my course/chat/run.sh: 2: cannot create /srv/my logs: Permission denied",
        ] {
            let write = find(line).expect(line);
            assert!(write.is_certain, "{line}");
            assert!(write.remedy.contains("to /srv/my logs. "), "{write:?}");
            assert!(write.remedy.contains("writable = "), "{write:?}");
        }
        assert!(
            find("open /my course/chat/../a: permission denied")
                .unwrap()
                .is_certain
        );
    }

    #[test]
    fn an_error_without_a_path_is_uncertain() {
        for line in [
            r#"Os { code: 13, kind: PermissionDenied, message: "Permission denied" }"#,
            "Error: Permission denied (os error 13)",
            "sqlite3.OperationalError: unable to open database file",
        ] {
            assert!(!find(line).expect(line).is_certain, "{line}");
        }
    }

    #[test]
    fn a_denial_that_was_only_logged_is_uncertain() {
        let denial = "open /srv/log: permission denied";
        for (message, output, is_certain) in [(denial, "", true), ("got 404", denial, false)] {
            let verdict = Verdict {
                failures: vec![Failure {
                    message: message.into(),
                    output: output.into(),
                    ..Failure::default()
                }],
                ..Verdict::default()
            };
            let write = in_project().in_verdict(&verdict.into()).unwrap();
            assert_eq!(write.is_certain, is_certain, "{message}");
        }
    }

    #[test]
    fn other_denials_are_not_blocked_writes() {
        for line in [
            "PermissionError: [Errno 13] Permission denied: '/my course/chat/secret'",
            "PermissionError: [Errno 13] Permission denied",
            "listen tcp :80: bind: permission denied",
            "ERROR: permission denied for table users",
            "rpc error: code = PermissionDenied desc = scan: permission denied",
            "GET /admin 403 permission denied",
        ] {
            assert_eq!(find(line), None, "{line}");
        }
    }
}

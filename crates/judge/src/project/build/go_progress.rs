//! Counts the packages that a Go project's first build compiles.

use std::collections::HashSet;
use std::sync::Mutex;

use backlings_base::supervise::{Cancel, Stream};
use backlings_base::sync::lock;

use super::{Build, Built};
use crate::JudgeError;
use crate::deps::first_builds::State;
use crate::external::line_buffer::LineBuffer;
use crate::toolchains::go;

impl Build {
    /// Returns whether the build command is a `go build` that we can add flags to.
    pub(crate) fn is_plain_go_build(&self) -> bool {
        // Go only accepts `-C` as the first flag.
        let changes_dir = |arg: &String| arg.trim_start_matches('-').starts_with('C');
        let words = &self.config.build;
        go::named_in(&self.config).is_some()
            && words.get(1).is_some_and(|it| it == "build")
            && !words.get(2).is_some_and(changes_dir)
    }

    /// Runs that `go build`, and reports each package in `state` as Go starts to compile it.
    pub(crate) fn build_go_packages(
        &self,
        is_early: bool,
        quit: &Cancel,
        state: &Mutex<State>,
    ) -> Result<Built, JudgeError> {
        // This also downloads the modules. If the code has an error, the build reports it.
        let mut packages = Packages::default();
        let list = list_command(&self.config.build);
        self.read_lines(&list, Stream::Out, quit, |line| packages.add(line))?;

        let mut words = self.config.build.clone();
        words.insert(2, "-v".into());
        // An early build is only restarted on all cores once it has reported progress.
        if is_early && !packages.stale.is_empty() {
            words.insert(2, "-p=1".into());
        }
        self.read_lines(&words, Stream::Err, quit, |line| {
            if let Some(done) = packages.start(line) {
                *lock(state) = State::Building {
                    done,
                    total: packages.total,
                    name: line.rsplit('/').next().unwrap_or(line).into(),
                };
            }
        })
    }

    /// Runs a command, and passes each line that it writes to `stream` to `on_line`.
    fn read_lines(
        &self,
        words: &[String],
        stream: Stream,
        quit: &Cancel,
        mut on_line: impl FnMut(&str),
    ) -> Result<Built, JudgeError> {
        let mut lines = LineBuffer::default();
        self.run_command(words, quit, &mut |source, bytes| {
            if source == stream {
                lines.push(bytes, &mut |line| {
                    on_line(&String::from_utf8_lossy(&line.head))
                });
            }
        })
    }
}

/// Turns a `go build` command into one that lists its packages. `go list` takes the same flags,
/// except for `-o`.
fn list_command(build: &[String]) -> Vec<String> {
    let list = [
        &build[0],
        "list",
        "-e",
        "-deps",
        "-f={{.Stale}} {{.ImportPath}}",
    ];
    let mut words = Vec::from(list.map(String::from));

    let mut args = build[2..].iter();
    while let Some(arg) = args.next() {
        if arg == "-o" {
            args.next();
        } else if !arg.starts_with("-o=") {
            words.push(arg.clone());
        }
    }
    words
}

/// The packages of a build.
#[derive(Default)]
struct Packages {
    total: usize,
    /// Those that Go has neither cached nor started to compile.
    stale: HashSet<String>,
}

impl Packages {
    /// Adds a line of [`list_command`]'s output.
    fn add(&mut self, line: &str) {
        self.total += 1;
        if let Some(path) = line.strip_prefix("true ") {
            self.stale.insert(path.into());
        }
    }

    /// If `line` names a stale package, returns the number of packages that came before it.
    fn start(&mut self, line: &str) -> Option<usize> {
        let done = self.total - self.stale.len();
        self.stale.remove(line).then_some(done)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_listing_has_the_flags_and_packages_of_the_build() {
        for build in [
            "go build -mod=mod -o out ./cmd",
            "go build -o=out -mod=mod ./cmd",
        ] {
            let words: Vec<String> = build.split(' ').map(String::from).collect();
            assert_eq!(list_command(&words)[5..], ["-mod=mod", "./cmd"]);
        }
    }

    #[test]
    fn cached_packages_are_done_and_other_output_does_not_count() {
        let mut packages = Packages::default();
        for line in ["false fmt", "true net/http", "true shop"] {
            packages.add(line);
        }

        let output = ["net/http", "go: downloading a v1", "shop", "# shop", "shop"];
        let counts = output.map(|line| packages.start(line));
        assert_eq!(counts, [Some(1), None, Some(2), None, None]);
    }
}

//! Makes one module of the prebuilt executable behave like an exercise's own test binary.
//!
//! libtest starts each test's name with its module. This adds that prefix to the arguments and
//! deletes it from the output, so the rest of the judge never sees it.

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{Cancel, Job, Outcome, Stream, Supervisor};

use super::program::{self, Program};
use crate::EnvironmentError;

/// The environment variable that holds the prefix, such as `prebuilt_d3909d88::`. A test that
/// starts its own executable again needs it too.
pub(super) const PREFIX_VARIABLE: &str = "BACKLINGS_TEST_PREFIX";

/// Like [`Supervisor::run`], for a test binary that may be prebuilt.
pub fn run_tests(
    supervisor: &Supervisor,
    job: &Job,
    cancel: &Cancel,
    sink: &mut dyn FnMut(Stream, &[u8]),
) -> Result<Outcome, EnvironmentError> {
    // Only a prebuilt binary's test names have a prefix, which the caller must not see.
    let variable = job.env.iter().find(|(name, _)| name == PREFIX_VARIABLE);
    let Some(prefix) = variable.and_then(|(_, value)| value.as_ref()?.to_str()) else {
        return Ok(supervisor.run(job, cancel, sink)?);
    };
    let tests = list(&job.program, prefix)?;
    let job = Job {
        args: arguments(&job.args, prefix, &tests),
        ..job.clone()
    };

    let mut out = Stripper::new(prefix);
    let mut err = Stripper::new(prefix);
    let mut outcome = supervisor.run(&job, cancel, &mut |stream, bytes| match stream {
        Stream::Out => sink(stream, &out.push(bytes)),
        Stream::Err => sink(stream, &err.push(bytes)),
    })?;
    sink(Stream::Out, &out.finish(b""));
    sink(Stream::Err, &err.finish(b""));

    for captured in [&mut outcome.stdout, &mut outcome.stderr] {
        captured.head = Stripper::new(prefix).finish(&captured.head);
        captured.tail = Stripper::new(prefix).finish(&captured.tail);
    }
    Ok(outcome)
}

/// Returns the names of a module's tests, without the prefix.
fn list(path: &Path, prefix: &str) -> Result<Vec<String>, EnvironmentError> {
    let listing = program::query(path, &["--list", "--format=terse", prefix])?;
    let name = |line: &str| Some(line.strip_prefix(prefix)?.strip_suffix(": test")?.into());
    let names: Vec<String> = listing.lines().filter_map(name).collect();
    // Given a module that it doesn't have, libtest would run nothing and report success.
    let module = prefix.trim_end_matches(':');
    if names.is_empty() && !Program::open(path)?.modules.contains(module) {
        return Err(EnvironmentError::new(
            "backlings was upgraded while it was running",
            "restart it",
        ));
    }
    Ok(names)
}

/// Replaces the filters in libtest's arguments with the full names of the `tests` that they select.
/// Adding the prefix as another filter wouldn't work, because a test only has to match one.
fn arguments(original: &[OsString], prefix: &str, tests: &[String]) -> Vec<OsString> {
    let mut options = Vec::new();
    let mut filters = Vec::new();
    let mut skipped = Vec::new();
    let mut is_exact = false;

    let mut words = original.iter().filter_map(|word| word.to_str());
    while let Some(word) = words.next() {
        match word {
            "--" => filters.extend(&mut words),
            "--exact" => is_exact = true,
            "--skip" => skipped.extend(words.next()),
            "-Z" | "--color" | "--format" | "--test-threads" => {
                options.push(word);
                options.extend(words.next());
            }
            _ if word.starts_with('-') => options.push(word),
            _ => filters.push(word),
        }
    }

    let matches = |test: &str, patterns: &[&str]| {
        patterns
            .iter()
            .any(|pattern| test == *pattern || (!is_exact && test.contains(pattern)))
    };

    // Without a filter, libtest would run every test. An empty name matches no tests.
    options.extend(["--exact", ""]);
    let mut args: Vec<OsString> = options.into_iter().map(OsString::from).collect();
    for test in tests {
        let is_selected = filters.is_empty() || matches(test, &filters);
        if is_selected && !matches(test, &skipped) {
            args.push(format!("{prefix}{test}").into());
        }
    }
    args
}

/// Deletes the prefix from a stream, even where it is split between two chunks.
struct Stripper<'a> {
    prefix: &'a [u8],
    /// The end of the stream so far, if it may turn out to be the prefix.
    pending: Vec<u8>,
}

impl<'a> Stripper<'a> {
    fn new(prefix: &'a str) -> Self {
        Self {
            prefix: prefix.as_bytes(),
            pending: Vec::new(),
        }
    }

    /// Takes a chunk, and returns the output that is ready.
    fn push(&mut self, chunk: &[u8]) -> Vec<u8> {
        let mut ready = std::mem::take(&mut self.pending);
        for byte in chunk {
            ready.push(*byte);
            if *byte == b':' && ready.ends_with(self.prefix) {
                ready.truncate(ready.len() - self.prefix.len());
            }
        }
        let partial = (0..self.prefix.len()).rfind(|end| ready.ends_with(&self.prefix[..*end]));
        self.pending = ready.split_off(ready.len() - partial.unwrap_or(0));
        ready
    }

    /// Takes the last chunk, and returns the rest of the output.
    fn finish(mut self, chunk: &[u8]) -> Vec<u8> {
        [self.push(chunk), self.pending].concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_select_only_among_the_modules_tests() {
        let tests = ["a", "ab", "c"].map(String::from);
        let words = |line: &str| Vec::from_iter(line.split(' ').map(OsString::from));
        for (original, expected) in [
            ("--format json", "--format json --exact  m::a m::ab m::c"),
            ("-- a", "--exact  m::a m::ab"),
            ("-- m", "--exact "),
            ("-- --list", "--exact "),
            ("a --exact --ignored", "--ignored --exact  m::a"),
            ("--exact --skip a", "--exact  m::ab m::c"),
            ("--skip b -- a", "--exact  m::a"),
        ] {
            assert_eq!(arguments(&words(original), "m::", &tests), words(expected));
        }
    }

    #[test]
    fn the_prefix_is_deleted_wherever_the_output_is_split() {
        let output = b"pre::a 'ppre::b' pre:c pr";
        for size in 1..=output.len() {
            let mut stripper = Stripper::new("pre::");
            let mut stripped = Vec::from_iter(output.chunks(size).flat_map(|it| stripper.push(it)));
            stripped.extend(stripper.finish(b""));
            assert_eq!(stripped, b"a 'pb' pre:c pr");
        }
    }
}

//! The canary: a tiny program that is known to be correct. If it fails, the problem is the machine
//! and not the learner's code.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_base::supervise::{Cancel, Job, Limits, Supervisor, Termination};

use super::artifacts::Artifacts;
use super::clean_env;
use super::libtest::report::{Report, TestResult};
use super::libtest::{self, Format, Reader};
use super::rustc::{self, Compilation, Compiled, Output};
use super::workarounds::{Workarounds, configured_linkers};
use crate::verdict::environment_error::{INSTALL_C_TOOLCHAIN, remedy};
use crate::{EnvironmentError, JudgeError, Toolchain, set_env};

/// The canary needs only milliseconds, but a heavily loaded machine may take much longer.
const WALL: Duration = Duration::from_secs(20);

/// Builds and runs the canary.
#[derive(Clone)]
pub struct Canary {
    pub supervisor: Supervisor,
    pub toolchain: Toolchain,
    /// The directory whose cargo configuration is searched for a fallback linker.
    pub dir: PathBuf,
    pub cache: PathBuf,
}

/// One test passes and uses the same facilities as exercise tests. The other fails on purpose.
const CANARY_SOURCE: &str = r#"
#[test]
fn passes() {
    let file = std::env::temp_dir().join("canary");
    std::fs::write(file, vec![1; 1 << 20]).expect("cannot write a 1 MiB file to the temporary directory");
    let thread = std::thread::Builder::new().spawn(|| ()).expect("cannot start a thread");
    thread.join().expect("a thread panicked");
}

#[test]
fn fails() {
    panic!("intentional");
}
"#;

/// An extra test for dependency groups that use sockets.
const LOOPBACK: &str = r#"
#[test]
fn connects() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("cannot listen on 127.0.0.1");
    let address = listener.local_addr().expect("cannot get the listener's address");
    std::net::TcpStream::connect(address).expect("cannot connect to 127.0.0.1");
}
"#;

impl Canary {
    /// Builds the canary with the given dependencies and runs its tests. If the default linker or
    /// output format doesn't work, tries the alternatives and saves what worked.
    pub fn run(&self, artifacts: &Artifacts, cancel: &Cancel) -> Result<Workarounds, JudgeError> {
        fs_util::create_dir_all(&self.cache)?;
        let dir = tempfile::Builder::new()
            .prefix("canary-")
            .tempdir_in(&self.cache)?;
        std::fs::write(dir.path().join("canary.rs"), source(artifacts))?;

        let known = Workarounds::load(&self.cache, &self.toolchain);
        let linker = self.link(dir.path(), artifacts, &known, cancel)?;
        let format = self.detect_format(dir.path(), known.format, cancel)?;

        let workarounds = Workarounds { linker, format };
        if workarounds != known {
            log::info!("saving new settings for this machine: {workarounds:?}");
            workarounds.save(&self.cache, &self.toolchain);
        }
        Ok(workarounds)
    }

    /// Finds a working linker. Tries the one that worked before, then rustc's default, then those
    /// in the learner's cargo configuration.
    fn link(
        &self,
        dir: &Path,
        artifacts: &Artifacts,
        workarounds: &Workarounds,
        cancel: &Cancel,
    ) -> Result<Option<String>, JudgeError> {
        let mut linkers = vec![workarounds.linker.clone()];
        if workarounds.linker.is_some() {
            linkers.push(None);
        }
        let first_candidates = linkers.len();

        let mut first_error = None;
        let mut tried = 0;
        while let Some(linker) = linkers.get(tried).cloned() {
            tried += 1;
            let error = match self.compile(dir, artifacts, linker.clone(), cancel) {
                Ok(Compiled::Done(_)) => return Ok(linker),
                Err(JudgeError::Cancelled) => return Err(JudgeError::Cancelled),
                Err(JudgeError::Environment(error)) => error,
                Ok(Compiled::Stale) => {
                    build_error("the dependencies were built by a different compiler")
                }
                Ok(Compiled::Rejected(messages)) => {
                    let rendered = messages.first().map(|message| message.rendered.as_str());
                    build_error(&summarize(rendered.unwrap_or_default()))
                }
            };
            log::info!(
                "the canary doesn't build with linker {linker:?}: {}",
                error.what
            );
            first_error.get_or_insert(error);

            // Reading cargo's configuration is only necessary once the first candidates have
            // failed.
            if tried == first_candidates {
                let configured = configured_linkers(&self.toolchain, &self.dir);
                linkers.extend(configured.into_iter().map(Some));
            }
        }

        let error = first_error
            .unwrap_or_else(|| EnvironmentError::new("no linker was found", INSTALL_C_TOOLCHAIN));
        Err(error.into())
    }

    fn compile(
        &self,
        dir: &Path,
        artifacts: &Artifacts,
        linker: Option<String>,
        cancel: &Cancel,
    ) -> Result<Compiled, JudgeError> {
        let compilation = Compilation {
            input_list: None,
            program: &self.toolchain.rustc,
            root: dir,
            source: "canary.rs".into(),
            name: "canary",
            package: dir.into(),
            features: &[],
            allow: &[],
            artifacts,
            linker,
            output: Output::Binary {
                path: binary(dir),
                incremental: rustc::prefers_incremental().then(|| dir.join("incremental")),
            },
        };
        Ok(rustc::compile(&self.supervisor, &compilation, cancel)?.0)
    }

    /// Finds a libtest output format that we can parse, starting with the `preferred` one.
    fn detect_format(
        &self,
        dir: &Path,
        preferred: Format,
        cancel: &Cancel,
    ) -> Result<Format, JudgeError> {
        let fallback = match preferred {
            Format::Json => Format::Plain,
            Format::Plain => Format::Json,
        };
        for format in [preferred, fallback] {
            if format == Format::Json && !self.lists_tests(dir, cancel)? {
                continue;
            }
            let mut reader = Reader::new(format);
            reader.push(self.output(&self.job(dir, format), cancel)?.as_bytes());
            let report = reader.finish();
            if let Some(result) = check_report(&report) {
                result?;
                return Ok(format);
            }
        }

        let version = &self.toolchain.version;
        Err(EnvironmentError::new(
            format!("a known-good test program does not run correctly with rustc {version}"),
            "upgrade backlings to a release that supports this Rust version, or switch \
             toolchains with `rustup default stable`",
        )
        .into())
    }

    /// Returns whether we can parse libtest's JSON list of the tests.
    fn lists_tests(&self, dir: &Path, cancel: &Cancel) -> Result<bool, JudgeError> {
        let mut job = self.job(dir, Format::Json);
        job.args.push("--list".into());
        Ok(!libtest::listed(self.output(&job, cancel)?.as_bytes(), "canary.rs").is_empty())
    }

    fn output(&self, job: &Job, cancel: &Cancel) -> Result<String, JudgeError> {
        let outcome = self.supervisor.run(job, cancel, &mut |_, _| {})?;
        if outcome.termination == Termination::Cancelled {
            return Err(JudgeError::Cancelled);
        }
        Ok(outcome.stdout.text())
    }

    fn job(&self, dir: &Path, format: Format) -> Job {
        let mut env = clean_env();
        set_env(&mut env, "RUSTC_BOOTSTRAP", "1");
        set_env(&mut env, "RUST_BACKTRACE", "0");
        let scratch = dir.join("tmp");
        fs_util::create_dir_all(&scratch).log_error("creating the canary's temporary directory");

        Job {
            program: binary(dir),
            args: format.arguments().iter().map(Into::into).collect(),
            dir: scratch.clone(),
            env,
            limits: Limits {
                max_output: 1 << 20,
                ..Limits::timeout(WALL)
            },
            scratch: Some(scratch),
        }
    }
}

fn binary(dir: &Path) -> PathBuf {
    dir.join(format!("canary{}", std::env::consts::EXE_SUFFIX))
}

fn source(artifacts: &Artifacts) -> String {
    let mut names: Vec<&str> = artifacts
        .crates
        .iter()
        .map(|(name, _)| name.as_str())
        .collect();
    names.dedup();
    let mut text = String::new();
    for name in &names {
        let _ = writeln!(text, "extern crate {name} as _;");
    }
    text.push_str(CANARY_SOURCE);
    if names.contains(&"loopback") {
        text.push_str(LOOPBACK);
    }
    text
}

/// Checks the canary's report. Returns `None` if the output wasn't parsed correctly, and an error
/// if a test that should pass failed.
fn check_report(report: &Report) -> Option<Result<(), EnvironmentError>> {
    let result_of = |name: &str| {
        let test = report.tests.iter().find(|test| test.name == name)?;
        test.end.as_ref()
    };
    let failed_on_purpose = match result_of("fails") {
        Some(TestResult::Failed { output, .. }) => output.contains("intentional"),
        _ => false,
    };
    if !report.finished || !failed_on_purpose {
        return None;
    }

    for name in ["passes", "connects"] {
        if let Some(TestResult::Failed { output, .. }) = result_of(name) {
            let why = output
                .lines()
                .find(|line| line.contains("(os error") || line.contains(": "));
            let why = why.unwrap_or_default().trim();
            return Some(Err(EnvironmentError::new(
                format!("a known-good test fails on this machine: {why}"),
                remedy(output).unwrap_or_else(|| "fix that problem, then save again".into()),
            )));
        }
    }

    match result_of("passes") {
        Some(TestResult::Ok) => Some(Ok(())),
        _ => None,
    }
}

fn build_error(why: &str) -> EnvironmentError {
    EnvironmentError::new(
        format!("a known-good program fails to build on this machine: {why}"),
        remedy(why).unwrap_or_else(|| INSTALL_C_TOOLCHAIN.into()),
    )
}

/// Returns the first and last lines of a diagnostic. The last line holds the linker's own message.
fn summarize(rendered: &str) -> String {
    let plain = console::strip_ansi_codes(rendered);
    let mut lines = plain
        .lines()
        .map(|line| line.trim_matches([' ', '|']))
        .map(|line| {
            line.trim_start_matches("= note: ")
                .trim_start_matches("error: ")
        })
        .filter(|line| !line.is_empty());
    let first = lines.next().unwrap_or_default();
    match lines.next_back() {
        Some(last) => format!("{first}: {last}"),
        None => first.into(),
    }
}

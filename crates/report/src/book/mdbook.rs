//! Runs mdBook. Its library is too large to be part of a learner's first build, so the crate in
//! `kit/book` is compiled on first use.

use std::collections::HashSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, io};

use anyhow::{Context as _, anyhow};
use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Stream, Supervisor, Termination};
use backlings_course::{Bundle, ContentHash, File};
use backlings_judge::line_buffer::by_line;
use backlings_judge::{Toolchain, clean_env, set_env};
use serde::Deserialize;

/// The driver crate in the official course. A third-party course can't replace it.
const DRIVER: &str = "kit/book";
/// Turns the driver, which is a library, into a program.
const DRIVER_MAIN: &str = "fn main() -> std::process::ExitCode {\n    backlings_book::run()\n}\n";

const LIMITS: Limits = Limits {
    kept_output: 1 << 22,
    ..Limits::timeout(Duration::from_secs(30 * 60))
};

/// What a build is doing.
#[derive(Clone, Copy)]
pub enum Step {
    Downloading,
    /// `done` of `total` crates have been compiled.
    Compiling {
        done: usize,
        total: usize,
    },
    Rendering,
}

/// mdBook's crates couldn't be downloaded. Contains cargo's explanation.
#[derive(Debug, thiserror::Error)]
#[error("cannot download mdBook ({0})")]
pub struct DownloadError(String);

/// Builds the mdBook project that consists of `files`, unless `cache` already holds the result.
/// Returns the website's directory. The program that runs mdBook is part of the `official` bundle.
pub fn build(
    files: &[File],
    official: &Bundle,
    cache: &Path,
    on_step: &mut dyn FnMut(Step),
) -> anyhow::Result<PathBuf> {
    let driver_files = driver_files(official)?;
    let inputs = files.iter().chain(&driver_files);
    let hash = ContentHash::of(inputs.map(|file| (file.name.as_str(), &*file.bytes))).to_string();

    let project = cache.join("project");
    let site = project.join("book");
    let hash_file = project.join("hash");

    if is_cached(&site, &hash_file, &hash) {
        return Ok(site);
    }

    if project.exists() {
        fs::remove_dir_all(&project).with_context(|| cannot_write(&project))?;
    }
    write(&project, files).with_context(|| cannot_write(&project))?;

    let supervisor = Supervisor::from_current_exe()?;
    let driver_dir = cache.join("driver");
    write(&driver_dir, &driver_files).with_context(|| cannot_write(&driver_dir))?;
    let program = compile(&supervisor, &driver_dir, &cache.join("target"), on_step)?;

    on_step(Step::Rendering);
    run_driver(&supervisor, program, project, &driver_dir, cache)?;

    fs::write(&hash_file, hash).with_context(|| cannot_write(&hash_file))?;
    Ok(site)
}

/// Returns whether `site` holds a finished build of the sources that have this `hash`.
fn is_cached(site: &Path, hash_file: &Path, hash: &str) -> bool {
    let is_unchanged = fs::read_to_string(hash_file).is_ok_and(|old| old == hash);
    if is_unchanged && site.join("index.html").is_file() {
        log::debug!("book cache hit in {}", site.display());
        return true;
    }

    let reason = if is_unchanged {
        "the website is missing"
    } else {
        "no finished build has these sources"
    };
    log::debug!("book cache miss: {reason}");
    false
}

/// Runs the compiled driver, which renders `project` with mdBook.
fn run_driver(
    supervisor: &Supervisor,
    program: PathBuf,
    project: PathBuf,
    driver_dir: &Path,
    cache: &Path,
) -> anyhow::Result<()> {
    // These variables would override book.toml.
    let overrides = env::vars_os()
        .map(|(name, _)| name)
        .filter(|name| name.to_string_lossy().starts_with("MDBOOK_"));
    let job = Job {
        program,
        args: vec![project.clone().into(), driver_dir.join("plots").into()],
        dir: project,
        env: overrides.map(|name| (name, None)).collect(),
        scratch: None,
        limits: LIMITS,
    };

    let retry = format!("delete {}, then try again", cache.display());
    let outcome = run(supervisor, &job, &mut |_| {})
        .with_context(|| format!("cannot run mdBook; {retry}"))?;
    if let Err(message) = outcome {
        return Err(anyhow!(
            "mdBook failed: {message}\nCheck the free disk space, or {retry}"
        ));
    }
    Ok(())
}

fn driver_files(bundle: &Bundle) -> anyhow::Result<Vec<File>> {
    let paths = bundle.list(DRIVER)?;
    let files = paths
        .iter()
        .map(|path| bundle.file(DRIVER, &path[DRIVER.len() + 1..]));
    let main = File::new("src/main.rs", DRIVER_MAIN);
    Ok(files.chain([Ok(main)]).collect::<Result<_, _>>()?)
}

/// Compiles the driver in `dir`, and returns the path of its executable.
fn compile(
    supervisor: &Supervisor,
    dir: &Path,
    target: &Path,
    on_step: &mut dyn FnMut(Step),
) -> anyhow::Result<PathBuf> {
    #[derive(Deserialize)]
    struct Artifact {
        package_id: String,
        executable: Option<PathBuf>,
    }

    let toolchain = Toolchain::find(dir)?;
    let mut env = clean_env();
    set_env(&mut env, "RUSTC", &toolchain.rustc);
    set_env(&mut env, "CARGO_TARGET_DIR", target);
    set_env(&mut env, "CARGO_TERM_COLOR", "never");
    // By default, cargo retries for more than ten seconds when there is no network.
    let retries = env::var_os("CARGO_NET_RETRY").unwrap_or("1".into());
    set_env(&mut env, "CARGO_NET_RETRY", retries);

    let cargo = |args: &str, on_line: &mut dyn FnMut(&str)| {
        let job = Job {
            program: toolchain.cargo.clone(),
            args: args.split(' ').map(OsString::from).collect(),
            dir: dir.into(),
            env: env.clone(),
            scratch: None,
            limits: LIMITS,
        };
        run(supervisor, &job, on_line)
            .context("cannot run cargo; run `backlings doctor` to check the toolchain")
    };

    // Listing the crates also downloads them.
    on_step(Step::Downloading);
    let mut crates = HashSet::new();
    let tree_args = "tree --locked --quiet --prefix none --edges normal,build";
    cargo(tree_args, &mut |line| {
        crates.insert(line.trim().trim_end_matches(" (*)").to_string());
    })?
    .map_err(|message| DownloadError(root_cause(&message).into()))?;

    let total = crates.len();
    on_step(Step::Compiling { done: 0, total });
    let mut compiled_crates = HashSet::new();
    let mut executable = None;
    let build_args = "build --locked --quiet --message-format=json-render-diagnostics";
    cargo(build_args, &mut |line| {
        if let Ok(artifact) = serde_json::from_str::<Artifact>(line) {
            compiled_crates.insert(artifact.package_id);
            if artifact.executable.is_some() {
                executable = artifact.executable;
            }
            on_step(Step::Compiling {
                done: compiled_crates.len(),
                total,
            });
        }
    })?
    .map_err(|message| {
        anyhow!("cannot compile mdBook:\n{message}\nRun `backlings doctor` to check the toolchain")
    })?;
    executable.context("cargo built no executable; run `backlings doctor` to check the toolchain")
}

/// Runs a job, passing each line of its standard output to `on_line`. If the program runs but
/// fails, the inner error is its message.
fn run(
    supervisor: &Supervisor,
    job: &Job,
    on_line: &mut dyn FnMut(&str),
) -> anyhow::Result<Result<(), String>> {
    let read = |stream, line: &str| {
        if stream == Stream::Out {
            on_line(line);
        }
    };
    let outcome = by_line(read, |sink| supervisor.run(job, &Cancel::new(), sink))?;
    Ok(match outcome.termination {
        Termination::Exited(ExitKind::Code(0)) => Ok(()),
        Termination::Exited(ExitKind::Signal(signal)) => Err(format!("killed by signal {signal}")),
        Termination::TimedOut => Err("timed out".into()),
        _ => Err(outcome.stderr.text().trim().into()),
    })
}

/// Returns the first line of the last cause in an error message from cargo.
fn root_cause(message: &str) -> &str {
    let cause = message.rsplit("Caused by:").next().unwrap_or(message);
    let line = cause.trim().lines().next().unwrap_or_default();
    line.trim_start_matches("error: ")
}

/// Writes files below `dir`. Unchanged files are skipped, so that cargo doesn't rebuild them.
fn write(dir: &Path, files: &[File]) -> io::Result<()> {
    for file in files {
        let path = dir.join(&file.name);
        if !fs::read(&path).is_ok_and(|old| old == file.bytes) {
            fs_util::write(&path, &file.bytes)?;
        }
    }
    Ok(())
}

pub fn cannot_write(path: &Path) -> String {
    let path = path.display();
    format!("cannot write to {path}; check its permissions and the free disk space")
}

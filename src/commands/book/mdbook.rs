//! Runs mdBook. Its library is too large to be part of a learner's first build, so the crate in
//! `kit/book` is compiled on first use.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, io};

use anyhow::{Context as _, anyhow, ensure};
use serde::Deserialize;

use crate::commands::shared::output;
use crate::course::{Bundle, ContentHash, File};
use crate::judge::{Toolchain, clean_env};

/// The driver crate in the official course. A third-party course can't replace it.
const DRIVER: &str = "kit/book";
/// Turns the driver, which is a library, into a program.
const DRIVER_MAIN: &str = "fn main() -> std::process::ExitCode {\n    backlings_book::run()\n}\n";

/// Builds the mdBook project that consists of `files`, unless `cache` already holds the result.
/// Returns the website's directory.
pub(super) fn build(files: &[File], cache: &Path) -> anyhow::Result<PathBuf> {
    let driver_files = driver_files()?;
    let inputs = files.iter().chain(&driver_files);
    let hash = ContentHash::of(inputs.map(|file| (file.name.as_str(), &*file.bytes))).to_string();
    let project = cache.join("project");
    let (site, stamp) = (project.join("book"), project.join("hash"));
    if fs::read_to_string(&stamp).is_ok_and(|old| old == hash) && site.join("index.html").is_file()
    {
        return Ok(site);
    }
    if project.exists() {
        fs::remove_dir_all(&project).with_context(|| cannot_write(&project))?;
    }
    write(&project, files).with_context(|| cannot_write(&project))?;
    let driver = compile(&driver_files, cache)?;
    output::note("building the book");
    let mut command = Command::new(&driver);
    // These variables would override book.toml.
    let names = env::vars_os().map(|(name, _)| name);
    for name in names.filter(|name| name.to_string_lossy().starts_with("MDBOOK_")) {
        command.env_remove(name);
    }
    let retry = format!("delete {}, then try again", cache.display());
    let result = command.arg(&project).output();
    let result = result.with_context(|| format!("cannot run mdBook; {retry}"))?;
    ensure!(
        result.status.success(),
        "mdBook failed ({}): {}\nCheck the free disk space, or {retry}",
        result.status,
        String::from_utf8_lossy(&result.stderr).trim()
    );
    fs::write(&stamp, hash).with_context(|| cannot_write(&stamp))?;
    Ok(site)
}

fn driver_files() -> anyhow::Result<Vec<File>> {
    let bundle = Bundle::embedded();
    let paths = bundle.list(DRIVER)?;
    let files = paths
        .iter()
        .map(|path| bundle.file(DRIVER, &path[DRIVER.len() + 1..]));
    let main = File {
        name: "src/main.rs".into(),
        bytes: DRIVER_MAIN.into(),
    };
    Ok(files.chain([Ok(main)]).collect::<Result<_, _>>()?)
}

/// Compiles the driver, showing cargo's progress, and returns the path of its executable.
fn compile(files: &[File], cache: &Path) -> anyhow::Result<PathBuf> {
    #[derive(Deserialize)]
    struct Message {
        executable: Option<PathBuf>,
    }

    let (dir, target) = (cache.join("driver"), cache.join("target"));
    write(&dir, files).with_context(|| cannot_write(&dir))?;
    let toolchain =
        Toolchain::find(&dir).map_err(|error| anyhow!("{}; {}", error.what, error.help))?;
    let mut cargo = Command::new(&toolchain.cargo);
    cargo.args([
        "build",
        "--locked",
        "--message-format=json-render-diagnostics",
    ]);
    if !target.exists() {
        output::note("downloading and compiling mdBook, which takes a few minutes the first time");
    }
    for (name, _) in clean_env() {
        cargo.env_remove(name);
    }
    cargo
        .env("RUSTC", &toolchain.rustc)
        .env("CARGO_TARGET_DIR", &target);
    let result = cargo.current_dir(&dir).stderr(Stdio::inherit()).output();
    let result =
        result.context("cannot run cargo; run `backlings doctor` to check the toolchain")?;
    let messages = String::from_utf8_lossy(&result.stdout);
    let mut messages = messages.lines().map(serde_json::from_str::<Message>);
    let executable = messages.find_map(|message| message.ok()?.executable);
    executable.filter(|_| result.status.success()).context(
        "cannot compile mdBook (see cargo's message above); its crates must be downloaded once, so \
         check your network connection, then try again",
    )
}

/// Writes files below `dir`. Unchanged files are skipped, so that cargo doesn't rebuild them.
fn write(dir: &Path, files: &[File]) -> io::Result<()> {
    for file in files {
        let path = dir.join(&file.name);
        if !fs::read(&path).is_ok_and(|old| old == file.bytes) {
            fs::create_dir_all(path.parent().unwrap_or(dir))?;
            fs::write(&path, &file.bytes)?;
        }
    }
    Ok(())
}

pub(super) fn cannot_write(path: &Path) -> String {
    let path = path.display();
    format!("cannot write to {path}; check its permissions and the free disk space")
}

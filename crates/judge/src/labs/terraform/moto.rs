//! How to find and start Moto, which emulates the AWS APIs.

use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

use crate::EnvironmentError;
use crate::external::known_versions;
use crate::external::tool::{Program, Tool, Version, tool};
use crate::labs::installation::{cached, search};
use crate::labs::probe;

pub const MOTO: Tool = Tool {
    // This fails if Moto was installed without its `server` extra.
    version_args: &["--help"],
    ..tool(&["moto_server"], Version(5, 0, 0))
};

/// The labs need S3's conditional writes, and the calls with which the provider reads a bucket's tags.
const MOTO_FOR_LABS: Tool = Tool {
    minimum: Version(5, 2, 0),
    ..MOTO
};

/// Importing Moto would take a second. Flask-CORS comes with the `server` extra.
const PRINT_VERSION: &str =
    "from importlib.metadata import version; version('flask_cors'); print(version('moto'))";

/// The Python program that takes the place of `moto_server`.
pub(super) const LAUNCHER: &str = include_str!("moto_launcher.py");

/// The text that Moto logs once it is listening.
pub const READY: &str = "Running on http://127.0.0.1";

/// Returns the arguments that make [`python`] serve Moto at [`url`].
pub fn arguments(port: u16) -> [String; 3] {
    ["-c".into(), LAUNCHER.into(), port.to_string()]
}

pub fn url(port: u16) -> String {
    format!("http://127.0.0.1:{port}")
}

/// Returns the Python that runs the script `moto_server`.
pub fn python(script: &Path) -> Result<PathBuf, EnvironmentError> {
    let python = named_python(script).or_else(|| neighboring_python(script));
    python.ok_or_else(|| {
        let script = script.display();
        MOTO.problem(format!("cannot find the Python that runs {script}"))
    })
}

/// Asks the Python of `moto_server` for Moto's version, because the script can't print it.
pub fn installed_version(script: &Path) -> Option<Version> {
    let output = probe::run(&python(script).ok()?, &["-c", PRINT_VERSION], &[], None).ok()?;
    Version::find(&String::from_utf8_lossy(&output.stdout))
}

pub(super) fn find_for_labs() -> Result<Program, EnvironmentError> {
    let probe = |program: &Program| {
        python(&program.path).map_err(|error| error.what)?;
        known_versions::of(&program.path, || {
            let version = installed_version(&program.path);
            if version.is_none() {
                // This shows what is wrong.
                probe::run(&program.path, MOTO.version_args, &[], None)?;
            }
            Ok(version)
        })
    };

    cached(MOTO.name(), || search(MOTO.name(), &MOTO_FOR_LABS, probe))
}

/// Returns the Python in a script's `#!` line.
fn named_python(script: &Path) -> Option<PathBuf> {
    const MAX_LINE: u64 = 1024;
    let start = BufReader::new(File::open(script).ok()?.take(MAX_LINE));
    let line = start.lines().next()?.ok()?;

    let is_python = |word: &&str| {
        word.rsplit('/')
            .next()
            .is_some_and(|it| it.starts_with("python"))
    };
    let python = line
        .strip_prefix("#!")?
        .split_whitespace()
        .find(is_python)?;
    Some(python.into())
}

/// Returns the Python next to a script that doesn't name one, such as a version manager's shim.
fn neighboring_python(script: &Path) -> Option<PathBuf> {
    which::which(script.canonicalize().ok()?.with_file_name("python")).ok()
}

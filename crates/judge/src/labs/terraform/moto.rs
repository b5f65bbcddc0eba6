//! How to find and start Moto, which emulates the AWS APIs.

use std::path::Path;

use crate::EnvironmentError;
use crate::external::tool::{Program, Tool, Version, tool};
use crate::labs::installation::{cached, search, version};

pub const MOTO: Tool = Tool {
    // This fails if Moto was installed without its `server` extra.
    version_args: &["--help"],
    ..tool(
        &["moto_server"],
        Version(5, 0, 0),
        "pipx install 'moto[server]'",
    )
};

/// The labs need S3's conditional writes, and the calls with which the provider reads a bucket's tags.
const MOTO_FOR_LABS: Tool = Tool {
    minimum: Version(5, 2, 0),
    install: "Install it with `pipx install 'moto[server]'` (230 MB).",
    upgrade: Some("Upgrade it with `pipx upgrade moto`."),
    ..MOTO
};

/// The text that Moto logs once it is listening.
pub const READY: &str = "Running on http://127.0.0.1";

/// Returns the arguments that make Moto listen at [`url`].
pub fn arguments(port: u16) -> [String; 2] {
    ["--host=127.0.0.1".into(), format!("--port={port}")]
}

pub fn url(port: u16) -> String {
    format!("http://127.0.0.1:{port}")
}

/// Returns the version of `moto_server`, which can't print it.
pub fn installed_version(script: &Path) -> Option<Version> {
    package_version(script, "moto")
}

pub(super) fn find_for_labs() -> Result<Program, EnvironmentError> {
    let probe = |program: &Program| {
        // Running Moto takes more than a second, so it is only tried if the `server` extra is in doubt.
        if package_version(&program.path, "flask_cors").is_none() {
            version(program, &MOTO, None)?;
        }
        Ok(installed_version(&program.path))
    };

    cached(MOTO.name(), || search(MOTO.name(), &MOTO_FOR_LABS, probe))
}

/// Looks for a package's metadata in the Python environment that contains `script`.
fn package_version(script: &Path, package: &str) -> Option<Version> {
    let script = script.canonicalize().ok()?;
    let environment = glob::Pattern::escape(script.parent()?.parent()?.to_str()?);
    let pattern = format!("{environment}/lib/python*/site-packages/{package}-*.dist-info");
    let metadata = glob::glob(&pattern).ok()?.flatten().next()?;
    Version::find(metadata.file_name()?.to_str()?)
}

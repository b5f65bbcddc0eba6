//! Tests the learner's code against a throwaway Moto server, which emulates the AWS APIs.

use std::path::Path;

use super::request::Request;
use super::rust_tests::RustTests;
use super::server::{Server, free_ports};
use super::session::{Command, Session};
use super::stop::Stop;
use super::tool::{self, Program, Version};

pub(super) fn check(session: &mut Session<'_>, request: &Request<'_>) -> Result<(), Stop> {
    let moto = find(session)?;
    session.report().tools.push(moto.clone());
    let tests = RustTests::compile(session, request)?;

    let [port] = free_ports()?;
    let server = Server {
        command: Command::new(&moto, &["--host=127.0.0.1"]).arg(format!("--port={port}")),
        ready: "Running on http://127.0.0.1",
    };
    let url = format!("http://127.0.0.1:{port}");
    server.run(session, |session| {
        tests.run(session, "BACKLINGS_AWS_URL", &url)
    })
}

pub(super) fn find(session: &Session<'_>) -> Result<Program, Stop> {
    let program = session.find(&tool::MOTO)?;
    let version = package_version(&program.path);
    Ok(tool::MOTO.accept(program, version)?)
}

/// `moto_server` can't print its version, so this looks for the package's metadata in the Python
/// environment that contains the script.
fn package_version(script: &Path) -> Option<Version> {
    let script = script.canonicalize().ok()?;
    let environment = glob::Pattern::escape(script.parent()?.parent()?.to_str()?);
    let pattern = format!("{environment}/lib/python*/site-packages/moto-*.dist-info");
    let metadata = glob::glob(&pattern).ok()?.flatten().next()?;
    Version::find(metadata.file_name()?.to_str()?)
}

//! Tests the learner's code against a throwaway Moto server, which emulates the AWS APIs.

use backlings_judge::labs::terraform::moto;

use super::request::Request;
use super::rust_tests::RustTests;
use super::server::{Server, free_ports};
use super::session::{Command, Session};
use super::stop::Stop;
use super::tool::{self, Program};

pub(super) fn check(session: &mut Session<'_>, request: &Request<'_>) -> Result<(), Stop> {
    let program = find(session)?;
    session.report().tools.push(program.clone());
    let python = Program {
        path: moto::python(&program.path)?,
        ..program
    };
    let tests = RustTests::compile(session, request)?;

    let [port] = free_ports()?;
    let arguments = moto::arguments(port);
    let server = Server {
        command: Command::new(&python, &arguments.each_ref().map(String::as_str)),
        ready: moto::READY,
    };
    let url = moto::url(port);
    server.run(session, |session| {
        tests.run(session, "BACKLINGS_AWS_URL", &url)
    })
}

fn find(session: &Session<'_>) -> Result<Program, Stop> {
    let program = session.find(&tool::MOTO)?;
    let version = moto::installed_version(&program.path);
    Ok(tool::MOTO.accept(program, version)?)
}

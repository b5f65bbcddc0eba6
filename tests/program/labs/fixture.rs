//! A fake `redis-server`, and commands that find no other server.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

use rustix::process::Pid;

use crate::support::programs::{program, succeeds};
use crate::support::scripts::write_script;
use crate::support::{TestProject, shared_dir, stderr, stdout, write};

/// Logs its PID and directory to its second argument, and acknowledges the commands that reset it.
const FAKE_REDIS: &str = r#"
use std::io::{BufRead, BufReader, Write};
fn main() {
    let argument = std::env::args().nth(1).unwrap();
    if argument == "--version" {
        return println!("Redis server v=7.2.0");
    }
    let config = std::fs::read_to_string(argument).unwrap();
    let port = config.lines().find_map(|line| line.strip_prefix("port ")).unwrap();
    let listener = std::net::TcpListener::bind(format!("127.0.0.1:{port}")).unwrap();
    let log = std::env::args().nth(2).unwrap();
    let mut log = std::fs::File::options().append(true).create(true).open(log).unwrap();
    let start = format!("{} {}\n", std::process::id(), std::env::current_dir().unwrap().display());
    log.write_all(start.as_bytes()).unwrap();
    println!("Ready to accept connections");
    for client in listener.incoming().flatten() {
        for _ in BufReader::new(&client).lines().map_while(Result::ok) {
            let _ = (&client).write_all(b"+OK\r\n");
        }
    }
}"#;

pub fn bin(project: &TestProject) -> PathBuf {
    project.path().join("bin")
}

pub fn install_fake_redis(project: &TestProject) {
    let dir = shared_dir("fake-redis", |dir| {
        write(&dir.join("fake.rs"), FAKE_REDIS);
        succeeds(program("rustc", dir, &["--edition=2024", "fake.rs"]));
    });
    let (fake, log) = (dir.join("fake"), bin(project).join("starts"));
    let script = format!("exec {fake:?} \"$1\" {log:?}");
    write_script(&bin(project).join("redis-server"), &script);
}

/// Returns a command that finds only the project's own servers.
pub fn command(project: &TestProject, args: &[&str]) -> Command {
    let mut command = project.command(args);
    command.env("BACKLINGS_SERVER_PATH", bin(project));
    command
}

/// Returns the exit code, and stdout followed by stderr.
pub fn run(project: &TestProject, args: &[&str]) -> (i32, String) {
    result(&command(project, args).output().unwrap())
}

pub fn result(output: &Output) -> (i32, String) {
    (
        output.status.code().unwrap(),
        stdout(output) + &stderr(output),
    )
}

/// Returns the PID and the directory of each fake server that has been started.
pub fn starts(project: &TestProject) -> Vec<(Pid, PathBuf)> {
    let log = fs::read_to_string(bin(project).join("starts")).unwrap_or_default();
    let start = |line: &str| {
        let (pid, dir) = line.split_once(' ').unwrap();
        (Pid::from_raw(pid.parse().unwrap()).unwrap(), dir.into())
    };
    log.lines().map(start).collect()
}

pub fn is_gone((pid, dir): &(Pid, PathBuf)) -> bool {
    rustix::process::test_kill_process(*pid).is_err() && !dir.exists()
}

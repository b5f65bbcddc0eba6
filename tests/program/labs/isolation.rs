//! Uses `/proc` to check who can reach the real servers, and that they don't outlive backlings.

use std::fs;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;

use rustix::process::Signal;

use super::fixture::result;
use super::lab;
use crate::support::TestProject;
use crate::support::decoy::Decoy;
use crate::support::installers::{SERVERS, with_servers};
use crate::support::pty::Terminal;
use crate::support::pty::eventually;

#[test]
#[ignore = "needs outside tools"]
fn deep_labs_are_private_and_end_when_backlings_is_killed() {
    // RabbitMQ listens for AMQP, for epmd and for Erlang distribution. Kafka has a broker and a
    // controller. Kubernetes has the API server, and two ports of etcd.
    for (server, min_ports) in [
        ("postgres-replica", 2),
        ("redis", 1),
        ("rabbitmq", 3),
        ("kafka", 2),
        ("kubernetes", 3),
    ] {
        let project = TestProject::new(&[lab("private", server, "")]);
        let (decoy, mut command) = (Decoy::new(), with_servers(&project, &["serve", "private"]));
        decoy.configure_labs(&mut command, &project.path().join("decoy"));
        let serve = Terminal::run(&project.workspace(), command);
        serve.wait_for_text("cargo test");

        let processes = descendants(serve.pid());
        let addresses = listening_addresses(&processes);
        assert!(addresses.len() >= min_ports, "{server}: {addresses:?}");
        for address in &addresses {
            let loopback = ["0100007F:", "00000000000000000000000001000000:"];
            assert!(
                loopback.iter().any(|it| address.starts_with(it)),
                "{address}"
            );
        }
        let raw = serve.raw();
        let url = raw
            .split_whitespace()
            .find_map(|word| word.split_once("_URL="));
        let mut url_parts = url.unwrap().1.split(['@', '/']);
        let address = url_parts.find(|it| it.starts_with("127.0.0.1:")).unwrap();
        assert!(TcpStream::connect(address).is_ok());
        assert_needs_password(server, address);
        assert_password_is_in_no_arguments(url.unwrap().1, &processes);
        if server == "kubernetes" {
            assert_no_port_serves_strangers(&addresses);
        }
        let dirs = processes
            .iter()
            .filter_map(|it| fs::read_link(it.join("cwd")).ok());
        let dirs: Vec<_> = dirs
            .filter(|dir| dir.to_string_lossy().contains("/job-"))
            .collect();
        assert!(!dirs.is_empty());

        serve.signal(Signal::KILL);
        // An exited process has no working directory, even if nobody has reaped it yet.
        eventually("the server to stop", || {
            let running = |it: &PathBuf| fs::read_link(it.join("cwd")).is_ok();
            !processes.iter().any(running) && !dirs.iter().any(|dir| dir.exists())
        });
        decoy.assert_untouched();
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_labs_leak_no_shared_memory_when_initdb_is_interrupted() {
    let project = TestProject::new(&[lab("private", "postgres", "")]);
    let serve = Terminal::run(
        &project.workspace(),
        with_servers(&project, &["serve", "private"]),
    );
    // Returns whether one of the processes created a System V segment that still exists.
    let has_segment = |processes: &[PathBuf]| {
        let segments = fs::read_to_string("/proc/sysvipc/shm").unwrap();
        let mut creators = segments
            .lines()
            .filter_map(|it| it.split_whitespace().nth(4));
        creators.any(|pid| processes.contains(&Path::new("/proc").join(pid)))
    };
    let mut processes = Vec::new();
    eventually("a shared memory segment", || {
        processes = descendants(serve.pid());
        has_segment(&processes)
    });
    serve.signal(Signal::KILL);
    eventually("the server to stop", || {
        let running = |it: &PathBuf| fs::read_link(it.join("cwd")).is_ok();
        !processes.iter().any(running)
    });
    assert!(!has_segment(&processes));
}

fn assert_needs_password(server: &str, address: &str) {
    let (client, args, expected) = match server {
        "postgres-replica" => {
            let url = format!("postgres://postgres:wrong@{address}");
            (
                "psql",
                ["-Xl".into(), url, "-w".into()],
                "authentication failed",
            )
        }
        "redis" => {
            let url = format!("redis://{address}");
            ("redis-cli", ["-u".into(), url, "PING".into()], "NOAUTH")
        }
        _ => return,
    };
    let output = Command::new(SERVERS.join(client))
        .args(args)
        .env_clear()
        .output();
    let (_, text) = result(&output.unwrap());
    assert!(text.contains(expected), "{text}");
}

fn assert_password_is_in_no_arguments(url: &str, processes: &[PathBuf]) {
    let Some((login, _)) = url.split_once('@') else {
        return;
    };
    let password = login.rsplit([':', '/']).next().unwrap();

    for process in processes {
        let arguments = fs::read_to_string(process.join("cmdline")).unwrap_or_default();
        assert!(!arguments.contains(password), "{arguments}");
    }
}

/// etcd's two ports and the API server all have `/version`.
fn assert_no_port_serves_strangers(addresses: &[String]) {
    for address in addresses {
        let (_, port) = address.split_once(':').unwrap();
        let port = u16::from_str_radix(port, 16).unwrap();

        for scheme in ["http", "https"] {
            let mut curl = Command::new("curl");
            curl.args(["-q", "--silent", "--fail", "--insecure", "--noproxy", "*"]);
            curl.arg(format!("{scheme}://127.0.0.1:{port}/version"));
            let (code, text) = result(&curl.output().unwrap());
            assert_ne!(code, 0, "{text}");
        }
    }
}

/// Returns the `/proc` directories of a process's descendants.
pub(super) fn descendants(pid: u32) -> Vec<PathBuf> {
    let threads = fs::read_dir(format!("/proc/{pid}/task")).into_iter();
    let mut found = Vec::new();
    for thread in threads.flatten().flatten() {
        let children = fs::read_to_string(thread.path().join("children")).unwrap_or_default();
        for child in children.split_whitespace() {
            found.push(Path::new("/proc").join(child));
            found.extend(descendants(child.parse().unwrap()));
        }
    }
    found
}

/// Returns the TCP addresses that the processes listen on, in the format of `/proc/net/tcp`.
pub(super) fn listening_addresses(processes: &[PathBuf]) -> Vec<String> {
    const LISTEN: &str = "0A";
    let files = processes
        .iter()
        .filter_map(|it| fs::read_dir(it.join("fd")).ok());
    let files = files.flatten().flatten();
    let files: Vec<_> = files
        .filter_map(|it| fs::read_link(it.path()).ok())
        .collect();
    let table = |name| fs::read_to_string(format!("/proc/net/{name}")).unwrap_or_default();
    let sockets = table("tcp") + &table("tcp6");
    let listening = sockets.lines().filter_map(|line| {
        let fields: Vec<&str> = line.split_whitespace().collect();
        let is_ours = files.contains(&format!("socket:[{}]", fields[9]).into());
        (fields[3] == LISTEN && is_ours).then(|| fields[1].to_string())
    });
    listening.collect()
}

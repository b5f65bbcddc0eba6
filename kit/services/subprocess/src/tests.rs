//! Runs programs that don't speak HTTP.

use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::process::Command;
use std::sync::mpsc;
use std::{env, fs, io, thread};

use crate::{
    EVENTS_VARIABLE, Log, NotReady, PATIENCE, Port, Probe, Process, STARTUP_LIMIT, Signal, TempDir,
    poll,
};

/// A server that runs as a test of this binary, so that no other program is needed.
#[test]
#[ignore = "started by the other tests"]
fn greeter() {
    let address = format!("127.0.0.1:{}", env::var("PORT").unwrap());
    for stream in TcpListener::bind(address).unwrap().incoming() {
        println!("a client connected");
        writeln!(stream.unwrap(), "{}", env::var("GREETING").unwrap()).ok();
    }
}

fn start_greeter(variables: &[(&str, &str)], log: &Log) -> Result<Process, String> {
    let mut command = Command::new(env::current_exe().unwrap());
    command.args(["--ignored", "--nocapture", "--exact", "tests::greeter"]);
    command.envs(variables.iter().copied());
    let server = Process::spawn(command, log)?;
    let probe = || match TcpStream::connect(server.address()).and_then(io::read_to_string) {
        Ok(greeting) if greeting == "READY\n" => Probe::Ready,
        Ok(greeting) => Probe::Failed(greeting),
        Err(_) => Probe::NotYet,
    };
    let describe = |greeting: &String| format!("expected READY, got {}", greeting.trim());
    let outcome = server.wait_until_ready(probe);
    outcome.map_err(|reason| reason.message("startup", describe))?;
    Ok(server)
}

#[test]
fn a_tcp_server_is_started_observed_and_signaled() {
    let log = Log::default();
    let server = start_greeter(&[("GREETING", "READY")], &log).unwrap();
    assert_eq!(server.listeners(), Some(vec![server.address()]));
    assert!(server.cpu_time().is_some());
    server.signal(Signal::Term);
    let problem = server.wait_for_clean_exit(PATIENCE).unwrap_err();
    assert!(problem.ends_with("the signal killed it"), "{problem}");
    assert!(log.lines().concat().contains("a client connected"));
}

#[test]
fn the_caller_decides_what_ready_means() {
    let message = start_greeter(&[("GREETING", "BUSY")], &Log::default()).err();
    assert_eq!(message.unwrap(), "expected READY, got BUSY");
}

#[test]
fn a_server_on_the_wrong_port_is_told_so() {
    let message = start_greeter(&[("PORT", "0")], &Log::default()).err();
    assert!(message.unwrap().starts_with("the service listens on port"));
}

#[test]
fn a_program_can_talk_on_stdin_and_stdout() {
    let script = r#"while read line; do echo "got $line" >&2; echo "<$line>"; done"#;
    let (mut command, log) = (Command::new("sh"), Log::default());
    command.args(["-c", script]);
    let (node, mut stdin, stdout) = Process::spawn_piped(command, &log).unwrap();
    let (sender, replies) = mpsc::channel();
    let mut lines = BufReader::new(stdout).lines().map_while(Result::ok);
    thread::spawn(move || lines.try_for_each(|line| sender.send(line)));

    writeln!(stdin, "init").unwrap();
    let probe = || replies.try_recv().map_or(Probe::NotYet, |_| Probe::Ready);
    node.wait_until_ready::<()>(probe).unwrap();
    writeln!(stdin, "tick").unwrap();
    assert_eq!(replies.recv_timeout(PATIENCE).unwrap(), "<tick>");

    drop(stdin);
    node.wait_for_clean_exit(PATIENCE).unwrap();
    poll(PATIENCE, || (log.lines().len() == 2).then_some(()));
    assert_eq!(log.lines(), ["got init", "got tick"]);
}

#[test]
fn killing_a_server_that_is_forking_leaves_no_worker() {
    let mut command = Command::new("sh");
    command.args([
        "-c",
        "for n in $(seq 300); do sleep 30 & echo $n; done; wait",
    ]);
    let (server, _stdin, stdout) = Process::spawn_piped(command, &Log::default()).unwrap();
    let mut lines = BufReader::new(stdout).lines();
    lines.nth(20).unwrap().unwrap();
    server.signal(Signal::Kill);
    // Every worker keeps the pipe open.
    let (sender, has_ended) = mpsc::channel();
    thread::spawn(move || sender.send(lines.count()));
    assert!(has_ended.recv_timeout(PATIENCE).is_ok());
}

#[test]
fn the_address_has_the_port_that_the_caller_chose() {
    let port = Port::reserve();
    let variables = [("GREETING", "READY"), ("PORT", &port.number().to_string())];
    let server = start_greeter(&variables, &Log::default()).unwrap();
    assert_eq!(server.address().port(), port.number());
}

#[test]
fn endless_output_ends_the_wait_for_a_start() {
    let mut command = Command::new("cat");
    command.arg("/dev/zero");
    let server = Process::spawn(command, &Log::default()).unwrap();
    let outcome = server.wait_until_ready(|| Probe::<()>::NotYet);
    assert!(
        matches!(outcome, Err(NotReady::EndlessOutput)),
        "{outcome:?}"
    );
}

#[test]
fn the_wait_for_an_idle_program_ends_even_if_it_loops() {
    let (mut command, log) = (Command::new("sh"), Log::default());
    command.args(["-c", "while :; do :; done"]);
    let server = Process::spawn(command, &log).unwrap();

    log.wait_until_idle();

    assert!(server.wait(std::time::Duration::ZERO).is_none());
}

/// Runs in a process of its own, because it needs the variables that backlings sets.
#[test]
#[ignore = "started by the other tests"]
fn reporter() {
    let script = r#"trap 'echo "line 7" >> "$BACKLINGS_STACKS_FILE"' URG
        echo "events: ${BACKLINGS_EVENTS-unset}"
        while :; do :; done"#;
    let mut shell = Command::new("sh");
    shell.args(["-c", script]);
    let log = Log::default();
    let program = Process::spawn(shell, &log).unwrap();
    crate::poll_silently(STARTUP_LIMIT, || log.lines().pop()).unwrap();

    let events = || {
        let events = fs::read_to_string(env::var(EVENTS_VARIABLE).unwrap()).unwrap();
        (!events.is_empty()).then_some(events)
    };
    let wait = program.begin_wait("a greeting", STARTUP_LIMIT);
    crate::poll_silently(STARTUP_LIMIT, events).unwrap();
    drop(wait);

    let events = events().unwrap();
    let [waiting, ended] = Vec::from_iter(events.lines())[..] else {
        panic!("{events}");
    };
    let start = r#"{"event":"waiting","id":1,"test":"tests::reporter","expected":"a greeting","#;
    assert!(waiting.starts_with(start), "{waiting}");
    assert!(waiting.contains(r#""program":"busy""#), "{waiting}");
    assert_eq!(ended, r#"{"event":"wait_ended","id":1}"#);

    // On a busy machine, the stacks may be too late for the event.
    let stacks = || program.inspector.inspect()?.stacks;
    let stacks = crate::poll_silently(STARTUP_LIMIT, stacks).unwrap();
    assert!(stacks.starts_with("line 7\n"), "{stacks}");
    assert_eq!(log.lines(), ["events: unset"]);
}

#[test]
fn a_long_wait_is_reported_without_touching_the_programs_log() {
    let dir = TempDir::create();
    let mut command = Command::new(env::current_exe().unwrap());
    command.args(["--ignored", "--exact", "tests::reporter"]);
    let events = dir.path().join("events");
    fs::write(&events, "").unwrap();
    command.env(EVENTS_VARIABLE, events);
    command.env("BACKLINGS_WAITS", "1");
    command.env("BACKLINGS_STACK_SIGNAL", libc::SIGURG.to_string());

    let output = command.output().unwrap();

    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(stdout.contains(" 1 passed"), "{stdout}");
}

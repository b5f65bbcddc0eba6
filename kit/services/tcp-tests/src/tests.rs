//! Runs scenarios against an echo server. Both are ignored tests of this binary, each in its own process.

use std::io::{self, Read, Write};
use std::net::TcpListener;
use std::process::{self, Command};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use subprocess::TempDir;

use crate::{Launch, ReadError, Server, sleep_since};

/// Echoes each read, followed by the `SUFFIX` setting. It exits when it reads "crash", and never
/// stops writing after "flood", "drip" or "log".
#[test]
#[ignore = "started by the scenarios"]
fn echo_server() {
    let address = format!("127.0.0.1:{}", env::var("PORT").unwrap());
    for mut stream in TcpListener::bind(address).unwrap().incoming().flatten() {
        thread::spawn(move || -> io::Result<()> {
            let (mut chunk, suffix) = ([0; 65536], env::var("SUFFIX").unwrap_or_default());
            while let count @ 1.. = stream.read(&mut chunk)? {
                if chunk.starts_with(b"crash") {
                    eprintln!("panic: on purpose");
                    process::exit(2);
                }
                loop {
                    match &chunk[..count] {
                        b"flood" => stream.write_all(&chunk)?,
                        b"drip" => stream.write_all(b".")?,
                        b"log" => io::stderr().write_all(&chunk)?,
                        _ => break,
                    }
                    thread::sleep(Duration::from_millis(1));
                }
                stream.write_all(&[&chunk[..count], suffix.as_bytes()].concat())?;
            }
            Ok(())
        });
    }
}

#[test]
#[ignore = "started by the other tests"]
fn scenario() {
    match env::var("SCENARIO").unwrap().as_str() {
        "streams" => streams(),
        "restart" => restart(),
        request @ ("flood" | "drip" | "log") => {
            let server = Server::start();
            let mut ann = server.connect("ann");
            ann.send(request);
            ann.read_until("a line", "\n");
        }
        "custom command" => {
            let server = Server::start();
            let mut ann = server.connect("ann");
            ann.reproduce_with(|sent| Some(format!("send-bytes {}", sent.len())));
            ann.send("x".repeat(500));
            ann.expect("y");
        }
        "waits" => {
            let server = Server::start();
            let (mut ann, mut attempts) = (server.connect("ann"), 0);
            // Nothing is left of this wait, but a replay may get here sooner.
            sleep_since(Instant::now(), Duration::ZERO);
            ann.poll(|ann| {
                ann.send("a");
                ann.read_message("a byte", "message_end = len", |it| {
                    Ok(it.first().map(|_| ((), 1)))
                });
                attempts += 1;
                (attempts == 3).then_some(())
            });
            ann.fail_with("wrong", &[("Expected:", server.address().to_string())]);
        }
        "crash" => {
            let server = Launch::new().env_shown_as("HIDDEN", 1, "");
            let server = server.env("SUFFIX", "a b").start();
            let mut ann = server.connect("ann");
            ann.send("crash\n");
            ann.expect("ok\n");
        }
        _ => {
            let server = Server::start();
            let (mut ann, mut bob) = (server.connect("ann"), server.connect("bob"));
            ann.send("x".repeat(1000));
            ann.read_exact("an echo", 1000);
            ann.reset();
            bob.send_fragments([&b"a\xff"[..], b"\"\n"]);
            bob.half_close();
            assert_eq!(bob.read_to_end(), b"something else");
        }
    }
}

fn streams() {
    let pid = Server::shared().process().pid();
    let other = Server::shared_with("other", Launch::new).process().pid();
    assert_ne!(other, pid);
    let server = Server::shared();
    assert_eq!(server.process().pid(), pid);
    let (mut ann, large) = (server.connect("ann"), vec![7; 32 << 20]);
    ann.send(&large);
    ann.expect(&large);
    ann.send_split("one\r\ntwo", &mut seeded::Rng::new(1));
    assert_eq!(ann.read_until("a line", "\r\n"), b"one\r\n");
    ann.half_close();
    assert_eq!(ann.read_to_end(), b"two");

    let mut bob = server.connect_with_small_buffer("bob");
    let sent = bob.send_without_reading(&large, Duration::from_millis(100));
    assert!(sent < large.len());
    bob.expect(&large[..sent]);
    let nothing = bob.try_read_with::<()>(Duration::ZERO, |_| Ok(None));
    assert_eq!(nothing, Err(ReadError::TimedOut));
}

fn restart() {
    let mut server = Server::start();
    let mut ann = server.connect("ann");
    server.restart_with(&[("SUFFIX", "!")]);
    ann.expect_end();
    let mut bob = server.connect("bob");
    bob.send("a");
    bob.expect("a!");
}

/// Returns whether the scenario passed, and its output.
fn run(scenario: &str, dir: &TempDir) -> (bool, String) {
    let this = env::current_exe().unwrap();
    let start = format!(
        "{}\n--ignored\n--nocapture\ntests::echo_server",
        this.display()
    );
    let mut command = Command::new(this);
    command.args(["--ignored", "tests::scenario"]);
    command
        .env("SCENARIO", scenario)
        .env("BACKLINGS_STAGE", "echo");
    command.env("BACKLINGS_PROJECT_START", start);
    command.env("BACKLINGS_PROJECT_DIR", dir.path());
    command.env("BACKLINGS_REPLAY_DIR", dir.path());
    let output = command.output().unwrap();
    (
        output.status.success(),
        String::from_utf8(output.stdout).unwrap(),
    )
}

#[test]
fn a_correct_server_passes() {
    for scenario in ["streams", "restart"] {
        let (has_passed, output) = run(scenario, &TempDir::create());
        assert!(has_passed, "{output}");
    }
}

#[test]
fn a_crash_is_reported_with_the_log_and_an_nc_command() {
    let (_, output) = run("crash", &TempDir::create());
    for expected in [
        r#"ann expected "ok\n", but the server closed the connection"#,
        r#"ann sends "crash\n""#,
        "panic: on purpose",
        "  SUFFIX='a b' backlings serve echo",
        r"(printf 'crash\n'; sleep 1) | nc -w 2 127.0.0.1 8080",
    ] {
        assert!(
            output.contains(expected),
            "{expected} is missing from {output}"
        );
    }
}

#[test]
fn a_protocol_can_replace_the_nc_command() {
    let (_, output) = run("custom command", &TempDir::create());
    assert!(output.contains("  send-bytes 500\n"), "{output}");
}

#[test]
fn a_script_repeats_waits_and_reads_whole_messages() {
    let dir = TempDir::create();
    let (_, output) = run("waits", &dir);
    assert!(output.contains("becomes 8080"), "{output}");
    let path = output.lines().find_map(|it| it.strip_prefix("  python3 "));
    let script = fs::read_to_string(path.unwrap()).unwrap();
    let steps: Vec<_> = script
        .lines()
        .skip_while(|it| !it.starts_with("c0 ="))
        .skip(1)
        .filter(|it| !it.starts_with("time.sleep"))
        .collect();
    let expected = [
        "t1 = time.monotonic()",
        "sleep_since(t1, 0.000)",
        r#"c0.poll(b"a", b"a", message_end)"#,
        r#"c0.send(b"a")"#,
        "c0.receive_message(message_end)",
        r#"print("The test stopped here.")"#,
        r#"print("It expected:", b"127.0.0.1:8080".decode())"#,
    ];
    assert_eq!(steps, expected);
}

#[test]
fn a_failed_assertion_with_two_clients_is_saved_as_a_script() {
    let dir = TempDir::create();
    let (_, output) = run("two clients", &dir);
    assert_eq!(output.matches("Traffic:").count(), 1, "{output}");
    let path = output.lines().find_map(|it| it.strip_prefix("  python3 "));
    let script = fs::read_to_string(path.unwrap()).unwrap();
    for expected in [
        "c0.send(data(0, 1000))",
        "c0.reset()",
        r#"c1.send(b"a\xff", b"\"\n")"#,
    ] {
        assert!(
            script.contains(expected),
            "{expected} is missing from {script}"
        );
    }
}

#[test]
fn a_server_that_never_stops_writing_is_told_so() {
    for (scenario, expected) in [
        ("flood", "doesn't stop sending"),
        ("drip", "doesn't stop sending"),
        ("log", "doesn't stop writing to its log"),
    ] {
        let (_, output) = run(scenario, &TempDir::create());
        assert!(output.contains(expected), "{scenario}: {output}");
    }
}

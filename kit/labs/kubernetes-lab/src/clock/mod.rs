//! Makes a script wait for a rollout, in simulated time.
//!
//! With a real delay, a script that doesn't wait would pass whenever the machine was slow enough.
//! Instead, the nodes hold new pods back until the script has waited for them. Its `kubectl` and
//! `sleep` send each command to a thread of the tests first, which responds with shell code.

mod wait;

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::{Mutex, OnceLock};
use std::thread;
use std::time::Duration;

use bash_runner::{Shell, quote};
use subprocess::lock;

use crate::control_plane::ControlPlane;
use crate::objects::is_starting;
use crate::settle::settle;
use wait::{Clock, Wait};

pub(crate) use wait::ROLLOUT;

/// Sends the number of words in a command, and then the words. This is bash.
const CLIENT: &str = r#"exec 3<>"/dev/tcp/127.0.0.1/$0" && printf '%s\0' "$#" "$@" >&3 && cat <&3"#;

/// Locked while a command is handled, so that only one thread at a time lets pods start.
static CLOCK: Mutex<Clock> = Mutex::new(Clock::START);

/// Holds new pods back, and gives a script the commands that advance the clock.
pub(crate) fn start(plane: &'static ControlPlane, shell: &mut Shell) {
    static PORT: OnceLock<u16> = OnceLock::new();
    let port = PORT.get_or_init(|| listen(plane));
    let client = quote(CLIENT);
    let report =
        |program| format!(r#"eval "$(bash -c {client} {port} {program} "$@" </dev/null)""#);

    let kubectl = plane.kubectl.clone().guard(&report("kubectl"));
    kubectl.install(shell);
    // This drops the first directory from the path, so that it finds the real sleep.
    let sleep = r#"PATH=${PATH#*:} exec sleep "$@""#;
    shell.program("sleep", &format!("{}\n{sleep}", report("sleep")));

    plane.kubelet.hold_new_pods();
}

/// Lets pods start without a delay again.
pub(crate) fn stop(plane: &ControlPlane) {
    let mut clock = lock(&CLOCK);
    *clock = Clock::START;
    plane.kubelet.start_new_pods();
}

/// Skips to the result of the rollout that is in progress, if there is one.
pub(crate) fn finish_rollout(plane: &ControlPlane) {
    let mut clock = lock(&CLOCK);
    if is_rolling_out(plane) {
        skip_to_result(plane, &mut clock);
    }
}

/// Returns a sentence that says why a script didn't see the result of its rollout, unless it did.
pub(crate) fn shortfall(plane: &ControlPlane) -> Option<&'static str> {
    let clock = lock(&CLOCK);
    let exit = is_rolling_out(plane).then_some("It exited while the new pods were starting.");
    clock.shortfall.or(exit)
}

fn is_rolling_out(plane: &ControlPlane) -> bool {
    settle(plane).pods.iter().any(is_starting)
}

fn skip_to_result(plane: &ControlPlane, clock: &mut Clock) {
    plane.kubelet.start_new_pods();
    settle(plane);
    plane.kubelet.hold_new_pods();
    clock.restart();
}

fn listen(plane: &'static ControlPlane) -> u16 {
    let listener =
        TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("the tests can listen on loopback");
    let address = listener.local_addr().expect("a listener has an address");

    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            thread::spawn(move || respond(&client, plane).ok());
        }
    });
    address.port()
}

fn respond(mut client: &TcpStream, plane: &ControlPlane) -> io::Result<()> {
    let command = read_command(client)?;
    let command = Vec::from_iter(command.iter().map(String::as_str));

    let mut clock = lock(&CLOCK);
    if !is_rolling_out(plane) {
        clock.restart();
        return Ok(());
    }

    let code = match command.split_first() {
        Some((&"sleep", args)) => before_sleep(args, &mut clock),
        Some((_, args)) => before_kubectl(args, plane, &mut clock),
        None => "",
    };
    client.write_all(code.as_bytes())
}

/// A long sleep isn't skipped, because it may be a watchdog that kills the script.
fn before_sleep(args: &[&str], clock: &mut Clock) -> &'static str {
    match wait::sleep_duration(args) {
        Some(duration) if duration < ROLLOUT => {
            clock.advance(duration);
            clock.shortfall = Some("The new pods were still starting after its last `sleep`.");
            "exit 0"
        }
        _ => "",
    }
}

fn before_kubectl(args: &[&str], plane: &ControlPlane, clock: &mut Clock) -> &'static str {
    let timeout = match Wait::of(args) {
        Wait::Never => Duration::ZERO,
        Wait::ForCondition(_) if is_met(args, plane) => {
            clock.shortfall =
                Some("`kubectl wait` returned at once, because its condition already held.");
            Duration::ZERO
        }
        Wait::ForCondition(timeout) | Wait::ForChange(timeout) => timeout,
    };

    if clock.sees_result(timeout) {
        clock.shortfall = None;
        skip_to_result(plane, clock);
        ""
    } else if timeout.is_zero() {
        ""
    } else {
        clock.shortfall = Some("Its `--timeout` expired while the new pods were starting.");
        r#"set -- "$@" --timeout=1ms"#
    }
}

/// Returns whether the condition of a `kubectl wait` command already holds.
fn is_met(args: &[&str], plane: &ControlPlane) -> bool {
    let check_once = [args, &["--timeout=0"]].concat();
    plane.kubectl.run(&check_once).succeeded()
}

fn read_command(client: &TcpStream) -> io::Result<Vec<String>> {
    let mut words = BufReader::new(client)
        .split(0)
        .map(|word| Ok(String::from_utf8_lossy(&word?).into_owned()));

    let length: io::Result<String> = words.next().ok_or(io::ErrorKind::UnexpectedEof)?;
    let length = length?.parse().map_err(io::Error::other)?;
    words.take(length).collect()
}

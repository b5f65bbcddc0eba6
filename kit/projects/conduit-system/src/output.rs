//! Prints what the processes and fake services do in `backlings serve`.

use fault_injection::fake::{Call, Reply};

/// Marks simulated traffic, which would bury everything else if it were printed.
pub(crate) const SIMULATED: &str = "simulated-traffic";

pub fn print_as(name: &str, line: &str) {
    println!("{name:10} | {line}");
}

/// Prints a line of a process's log, unless it is about simulated traffic or one of `hidden_paths`.
pub fn print_log(name: &str, line: &str, hidden_paths: &[&str]) {
    let is_about = |path: &&str| line.contains(&format!("\"{path}\""));
    if !line.contains(SIMULATED) && !hidden_paths.iter().any(is_about) {
        print_as(name, line);
    }
}

/// Makes a fake's script print each call and its reply.
pub fn printing(name: &'static str, script: fn(&Call) -> Reply) -> impl Fn(&Call) -> Reply {
    move |call| {
        let reply = script(call);
        print_call(name, call, &reply);
        reply
    }
}

pub(crate) fn print_call(name: &str, call: &Call, reply: &Reply) {
    if call.body.contains(SIMULATED) {
        return;
    }
    let (method, path) = (call.method(), call.path());
    print_as(name, &format!("{method} {path} {}", call.body));
    for header in ["Idempotency-Key", "X-Request-Id", "traceparent"] {
        if let Some(value) = call.header(header) {
            print_as(name, &format!("  {header}: {value}"));
        }
    }
    print_as(name, &format!("  {}", reply.describe()));
}

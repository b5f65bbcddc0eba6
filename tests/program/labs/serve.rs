//! Tests `backlings serve`.

use std::io::Read;
use std::net::{TcpListener, TcpStream};

use crate::support::pty::{DEADLINE, Terminal};
use crate::support::{Exercise, TestProject, processes_of, stderr};

/// Returns the code of a server that sends `greeting`, a Rust expression, to every client.
fn server(greeting: &str) -> String {
    format!(
        r#"#[test]
#[ignore]
fn serve_until_stopped() {{
    let greeting: &str = {greeting};
    let port = std::env::var("BACKLINGS_PORT").unwrap();
    let listener = std::net::TcpListener::bind(format!("127.0.0.1:{{port}}")).unwrap();
    println!("{{greeting}} is at {{}};", listener.local_addr().unwrap());
    for client in listener.incoming() {{
        std::io::Write::write_all(&mut client.unwrap(), greeting.as_bytes()).unwrap();
    }}
}}"#
    )
}

fn project() -> TestProject {
    let stub = server("todo!(\"step 1: greet\")");
    let greeter = Exercise::rust("greeter", &stub, &stub, "#[test]\nfn passes() {}\n");
    TestProject::new(&[greeter, Exercise::answer("plain")])
}

/// Waits until the server with this greeting has started, and returns its address.
fn address(terminal: &Terminal, greeting: &str) -> String {
    let find = |screen: &str| {
        let (_, rest) = screen.split_once(&format!("{greeting} is at "))?;
        Some(rest.split_once(';')?.0.to_string())
    };
    find(&terminal.wait_for("the address", |screen| find(screen).is_some())).unwrap()
}

fn fetch(address: &str) -> String {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(DEADLINE)).ok();
    let mut text = String::new();
    stream.read_to_string(&mut text).unwrap();
    text
}

#[test]
fn restarts_on_the_same_port_and_survives_errors() {
    let project = project();
    let command = project.command(&["serve", "greeter", "--port", "0"]);
    let mut terminal = Terminal::run(&project.workspace(), command);
    let screen = terminal.wait_for_text("The server crashed");
    assert!(screen.contains("step 1: greet"), "{screen}");
    assert!(!screen.contains("test result"), "{screen}");

    project.save("greeter", &server("\"hello\""));
    let first = address(&terminal, "hello");
    assert_eq!(fetch(&first), "hello");

    project.save("greeter", &server("42"));
    let screen = terminal.wait_for_text("The previous build is still running");
    assert!(screen.contains("mismatched types"), "{screen}");
    assert_eq!(fetch(&first), "hello");

    project.save("greeter", &server("\"howdy\""));
    assert_eq!(address(&terminal, "howdy"), first);
    assert_eq!(fetch(&first), "howdy");

    terminal.send("\x03");
    assert!(terminal.wait_for_exit().success());
    assert_eq!(processes_of(project.path()), [""; 0]);
}

#[test]
fn explains_why_it_cannot_start() {
    let project = project();
    let output = project.run(&["serve", "plain"]);
    assert_eq!(output.status.code(), Some(2));
    let message = stderr(&output);
    assert!(message.contains("plain is not a server"), "{message}");
    assert!(message.contains("servers: greeter"), "{message}");

    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    let output = project.run(&["serve", "greeter", "--port", &port]);
    assert_eq!(output.status.code(), Some(3));
    let message = stderr(&output);
    assert!(message.contains("is already in use"), "{message}");
    assert!(message.contains("--port"), "{message}");
}

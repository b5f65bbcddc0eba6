//! Runs the official stages against services that crash or hang, and looks for the learner's line.

use std::process::Command;

use crate::support::{TestProject, assert_has, write};

const THREADS: &str = r#"import os, socket, threading
lock = threading.Lock()
def serve(client):
    if client.recv(100):
        MISTAKE
listener = socket.create_server(("127.0.0.1", int(os.environ["PORT"])))
while True:
    threading.Thread(target=serve, args=listener.accept()[:1]).start()
"#;

const TASKS: &str = r#"import asyncio, os
tasks = []
async def serve(reader, writer):
    if await reader.read(100):
        MISTAKE
async def main():
    start = lambda *streams: tasks.append(asyncio.create_task(serve(*streams)))
    server = await asyncio.start_server(start, "127.0.0.1", os.environ["PORT"])
    await server.serve_forever()
asyncio.run(main())
"#;

const GOROUTINES: &str = r#"package main
import ("net"; "os")
func serve(conn net.Conn) {
	defer conn.Close()
	<-make(chan int)
}
func main() {
	listener, _ := net.Listen("tcp", "127.0.0.1:"+os.Getenv("PORT"))
	for {
		conn, _ := listener.Accept()
		go serve(conn)
	}
}
"#;

const LIBRARY_PANIC: &str = r#"fn main() {
    let mut bytes = vec![0; 4];
    bytes.drain(..std::env::args().count() + 4);
}
"#;

/// Runs `stage` on a project with one source file, and returns the output.
fn run(project: &TestProject, stage: &str, config: &str, file: &str, code: &str) -> String {
    let (name, _) = stage.split_once('_').unwrap();
    let dir = project.workspace().join("projects").join(name);
    write(&dir.join("backlings.toml"), config);
    write(&dir.join(file), code);

    project.fail(1, &["run", stage, "--all"])
}

#[test]
#[ignore = "needs outside tools"]
fn deep_traces_name_the_line_that_crashes_or_hangs() {
    let project = TestProject::course(&[]);
    project.succeed(&[
        "init",
        "workspace",
        "--no-git",
        "--language=python",
        "--roadmap=junior",
        "--minimal",
    ]);

    let config = "start = ['python3', 'main.py']";
    for (stage, server, mistake, cause) in [
        ("chat_echo", THREADS, "client.send('')", "TypeError"),
        ("chat_echo", TASKS, "await reader.read()", "more input"),
        ("chat_echo", TASKS, "{}['name']", "KeyError: 'name'"),
        ("conduit_health", THREADS, "with lock, lock: 0", "deadlock"),
    ] {
        let output = run(
            &project,
            stage,
            config,
            "main.py",
            &server.replace("MISTAKE", mistake),
        );

        assert_has(&output, cause);
        assert_has(&output, "/main.py:5");
    }

    let config = "build = ['go', 'build', '-o', 'target/chat', 'main.go']\nstart = ['target/chat']";
    let output = run(&project, "chat_echo", config, "main.go", GOROUTINES);

    assert_has(&output, "from a channel");
    assert_has(&output, "/main.go:5");
}

/// Asks for its own stacks until it has written them, and only then ends its `signal.pause`.
const PAUSED_SERVICE: &str = r#"import os, signal, threading, time
main, stopped = threading.get_ident(), []
def stop():
    while True:
        stacks = open(os.environ["BACKLINGS_STACKS_FILE"]).read()
        signal.pthread_kill(main, signal.SIGTERM if "line 10 in <module>" in stacks else signal.SIGURG)
        time.sleep(0.01)
signal.signal(signal.SIGTERM, lambda *_: stopped.append(True))
threading.Thread(target=stop, daemon=True).start()
signal.pause()
print("woken by SIGTERM" if stopped else "woken early", flush=True)
os._exit(0)
"#;

#[test]
#[ignore = "needs outside tools"]
fn deep_traces_during_a_wait_do_not_disturb_the_service() {
    let dir = tempfile::tempdir().unwrap();
    let hook = include_str!("../../../crates/judge/src/project/service/sitecustomize.py");
    write(&dir.path().join("sitecustomize.py"), hook);
    let stacks = dir.path().join("stacks");
    write(&stacks, "");

    let mut python = Command::new("python3");
    python.args(["-c", PAUSED_SERVICE]);
    python.env("PYTHONPATH", dir.path());
    python.env("BACKLINGS_STACKS_FILE", &stacks);
    let output = python.output().unwrap();

    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    assert_eq!(
        String::from_utf8_lossy(&output.stdout),
        "woken by SIGTERM\n"
    );
}

#[test]
fn a_rust_services_panic_inside_a_library_has_the_learners_line() {
    let project = TestProject::official(&["--roadmap=junior", "--minimal", "--language=rust"]);
    write(
        &project.workspace().join("projects/chat/src/main.rs"),
        LIBRARY_PANIC,
    );

    let output = project.fail(1, &["run", "chat_echo"]);

    assert_has(&output, "projects/chat/src/main.rs:3");
}

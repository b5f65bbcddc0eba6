//! Runs the official stages against Python programs whose output is endless or unusual.

use std::process::Command;

use crate::support::{TestProject, assert_has, stdout, write};

/// A correct node for the first stage. Like Node's `readline`, `splitlines` ends a line at U+2028.
const NODE: &str = r#"
values = {}
for line in (part for text in sys.stdin for part in text.splitlines()):
    event, output = json.loads(line), {}
    if event["type"] == "request":
        op, key = event["op"], event["key"]
        if op != "get":
            values[key] = (values.get(key, "") if op == "append" else "") + event["value"]
        value = None if op == "put" else values.get(key)
        output["reply"] = [{"client": event["client"], "seq": event["seq"], "value": value}]
    print(json.dumps(output), flush=True)
"#;

/// A server that responds with `START`, followed by bytes that never end.
const ENDLESS_SERVER: &str = r#"
import socketserver
class Handler(socketserver.BaseRequestHandler):
    def handle(self):
        if self.request.recv(4096):
            self.request.sendall(b"START")
            while True:
                self.request.sendall(b"x" * 65536)
socketserver.ThreadingTCPServer((os.environ.get("HOST", "127.0.0.1"), int(os.environ["PORT"])), Handler).serve_forever()
"#;

fn workspace() -> TestProject {
    let project = TestProject::course(&[]);
    project.succeed(&[
        "init",
        "workspace",
        "--no-git",
        "--language=python",
        "--roadmap=junior",
        "--minimal",
    ]);
    project
}

/// Makes `code` the program of the project `name`, behind a stand-in for npm.
fn save(project: &TestProject, name: &str, code: &str) {
    let dir = project.workspace().join("projects").join(name);
    write(
        &dir.join("main.py"),
        &format!("import json, os, sys\n{code}\n"),
    );
    write(
        &dir.join("npm"),
        r"printf '\n> start\n> python3 main.py\n\n'; python3 main.py",
    );
    write(
        &dir.join("backlings.toml"),
        "start = ['sh', 'npm', 'start']\n",
    );
}

#[test]
#[ignore = "needs outside tools"]
fn deep_output_of_a_node_is_only_blamed_on_logging_if_it_is_a_log() {
    let (project, run) = (workspace(), ["run", "raftkv_single_node"]);
    let printing = |value| NODE.replace("print(", &format!("print({value}); print("));
    for (code, is_log) in [
        (printing("'got an event'"), true),
        (printing("line"), true),
        (NODE.replace("json.dumps(output)", "output"), false),
        (NODE.replace("(output)", "(output, indent=2)"), false),
        (NODE.replace("\"reply\"", "\"replies\""), false),
    ] {
        save(&project, "raftkv", &code);
        let output = project.fail(1, &run);
        assert_eq!(output.contains("standard error"), is_log, "{output}");
    }
    save(
        &project,
        "raftkv",
        &printing("'x' * 1_000_000, file=sys.stderr"),
    );
    project.succeed(&run);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_output_that_never_ends_is_reported_and_takes_little_space() {
    let project = workspace();
    let log = || "while True: print('waiting ' * 500, file=sys.stderr)".to_string();
    let sending = |start| ENDLESS_SERVER.replace("START", start);
    let head = r"HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n";
    for (stage, code, message) in [
        (
            "raftkv_single_node",
            log(),
            "doesn't stop writing to standard error",
        ),
        ("chat_echo", log(), "doesn't stop writing to its log"),
        ("respd_protocol", sending("+"), "doesn't stop sending"),
        ("httpd_request_line", sending(head), "doesn't stop sending"),
        ("conduit_health", sending(head), "sent more than 16 MiB"),
    ] {
        save(&project, stage.split('_').next().unwrap(), &code);
        assert_has(&project.fail(1, &["run", stage, "--all"]), message);
    }
    let replays = project.workspace().join(".backlings/cache/replay");
    let usage = stdout(&Command::new("du").arg("-sm").arg(replays).output().unwrap());
    let mebibytes: u32 = usage.split('\t').next().unwrap().parse().unwrap();
    assert!(mebibytes < 50, "{usage}");
}

//! `samples` has four programs, and what they printed in Python 3.11, Go 1.26, Rust 1.95 and Node.js 20.

use std::fs;
use std::path::Path;

use backlings_course::File;
use backlings_judge::CpuUse;

use super::{LearnerCode, Output};
use crate::Trace;
use crate::starting_code::StartingCode;

fn sample(name: &str) -> String {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/traces/samples");
    fs::read_to_string(dir.join(format!("{name}.txt"))).unwrap()
}

fn read<T>(text: &str, inspect: impl Fn(&Output<'_>) -> T) -> T {
    let names = ["server.py", "main.go", "main.rs", "server.js"];
    let files = names.map(|name| File::new(name, sample(name)));
    let code = LearnerCode::new(Path::new("/app"), "projects/chat", &files);
    inspect(&Output::new(text, &code))
}

fn error(text: &str) -> Option<Trace> {
    read(text, |output| output.error())
}

#[test]
fn finds_the_error_and_the_learners_innermost_line() {
    let nil_map = "panic: assignment to entry in nil map";
    let recovered = "recovered: assignment to entry in nil map";
    for (name, summary, code) in [
        ("python_json", "KeyError: 'name'", "return {}"),
        ("python_group", "KeyError: 'name'", "return {}"),
        ("python_chained", "AttributeError: ", "print(error.code)"),
        ("python_tasks", "RuntimeWarning: coroutine", "writer.drain"),
        ("go_panic", nil_map, "sessions[\"a\"]"),
        ("go_http", nil_map, "sessions[\"b\"]"),
        ("go_logfmt", nil_map, "sessions[\"b\"]"),
        ("go_json", recovered, "sessions[\"b\"]"),
        ("rust_poisoned", "panicked: index out of", "users[0]"),
        ("node_uncaught", "SyntaxError: ", "return JSON.parse"),
    ] {
        let log = format!("listening\n{}request failed\n", sample(name));

        let trace = error(&log).expect(name);

        assert!(trace.summary.starts_with(summary), "{name}: {trace:?}");
        assert!(trace.frame.expect(name).code.starts_with(code), "{name}");
    }
}

#[test]
fn a_frame_in_unedited_starting_code_gives_way_to_the_learners_nearest_caller() {
    const LOG: &str = "Traceback (most recent call last):
  File \"/app/api.py\", line 2, in update
  File \"/app/api.py\", line 1, in save
  File \"/app/db.py\", line 1, in transaction
KeyError: 'id'";
    let provided = [
        File::new("api.py", "save()\n"),
        File::new("db.py", "begin()\n"),
    ];
    let starting_code = StartingCode::with_files(&provided);

    for (api, db, expected) in [
        ("save()\ntouch()\n", "begin()\r\n", "touch()"),
        ("save()\ntouch()\n", "begin()\nend()\n", "begin()"),
    ] {
        let files = [File::new("api.py", api), File::new("db.py", db)];
        let code = LearnerCode::new(Path::new("/app"), "app", &files).continuing(&starting_code);

        let trace = Output::new(LOG, &code).error().unwrap();

        assert_eq!(trace.frame.unwrap().code, expected);
        assert_eq!(
            trace.summary.ends_with("db.py:1: begin()"),
            expected == "touch()"
        );
    }
}

#[test]
fn a_chained_exception_names_its_cause() {
    let trace = error(&sample("python_chained")).unwrap();

    assert!(
        trace.summary.ends_with("(char 0) (at server.py:39)"),
        "{trace:?}"
    );
    assert_eq!(
        trace.frame.unwrap().location().to_string(),
        "projects/chat/server.py:41"
    );
}

#[test]
fn another_threads_output_does_not_end_a_traceback() {
    let traceback = sample("python_chained");
    let interleaved = traceback.replace('\n', "\r\nINFO: a client connected\r\n");
    assert_eq!(error(&interleaved), error(&traceback));
}

#[test]
fn finds_the_line_that_waits_or_loops() {
    use CpuUse::{Busy, Idle};

    for (name, cpu, summary, code) in [
        ("python_lock", Idle, "a lock", "with lock:"),
        ("python_loop", Busy, "loop", "while mistake"),
        ("python_read", Idle, "more input", "client.recv"),
        ("python_serial", Idle, "other connections", "client.recv"),
        ("python_tasks", Idle, "more input", "await reader.read"),
        ("go_lock", Idle, "a lock", "mutex.Lock"),
        ("go_loop", Busy, "loop", "for count"),
        ("go_read", Idle, "more input", "_, _ = io.ReadAll"),
    ] {
        let trace = read(&sample(name), |output| output.hang(cpu)).expect(name);

        assert!(trace.summary.contains(summary), "{name}: {trace:?}");
        assert!(trace.frame.unwrap().code.starts_with(code), "{name}");
    }
}

#[test]
fn only_a_whole_call_says_what_a_line_of_python_waits_for() {
    let dump = "Thread with a connection (most recent call first):\n  File \"a.py\", line 1 in run";

    for (line, summary) in [
        ("while not self.ready: pass", "infinite loop"),
        ("while not done: pass  # sleep(0.1)", "infinite loop"),
        ("while state != 'sleep(1)': pass", "infinite loop"),
        ("with open(block) as file: spin()", "infinite loop"),
        ("while sock.recv(1) != b'.': pass", "keeps reading"),
        ("with self.lock_for(name):", "a lock"),
        ("import grpc", "still loading"),
        ("from grpc import aio", "still loading"),
    ] {
        let files = [File::new("a.py", line)];
        let code = LearnerCode::new(Path::new("/app"), "projects/chat", &files);

        let trace = Output::new(dump, &code).hang(CpuUse::Busy).expect(line);
        assert!(trace.summary.contains(summary), "{line}: {trace:?}");
    }
}

#[test]
fn an_accept_loop_and_a_timer_are_not_blamed() {
    for dump in ["python_idle", "go_idle"].map(sample) {
        assert_eq!(read(&dump, |output| output.hang(CpuUse::Idle)), None);
        assert_eq!(error(&format!("{dump}Waiting\n")), None);
    }
}

#[test]
fn a_log_loses_only_the_frames_of_libraries() {
    let shown = |text: &str| read(text, |output| output.without_library_frames().join("\n"));

    for (name, own, library) in [
        ("python_json", "File \"server.py\", line 44", "runner"),
        ("go_logfmt", "\n  main.go:44", "net/http"),
        ("node_uncaught", "(server.js:2:15)", "node:internal"),
    ] {
        let log = shown(&sample(name));
        assert!(log.contains(own) && !log.contains(library), "{log}");
    }

    let printed = r#"read "GET / HTTP/1.1\r\nHost: a\r\n" and "more"#;
    assert_eq!(shown(printed), printed);
}

#[test]
fn a_log_without_a_stack_trace_falls_back_to_its_error_line() {
    for (log, expected) in [
        (
            "level=ERROR msg=query err=\"no table\"\nlevel=ERROR status=500",
            Some("query: no table"),
        ),
        (
            "2027/01/02 09:00:20 error listening\nbye",
            Some("error listening"),
        ),
        (
            "Failed to find app\n[7] [ERROR] Reason: App failed to load.",
            Some("Failed to find app"),
        ),
        ("listening\nann joined", None),
    ] {
        let trace = read(log, |output| output.logged_error());
        assert_eq!(trace.map(|it| it.summary).as_deref(), expected);
    }
}

#[test]
fn the_error_and_the_learners_line_are_found_in_any_loggers_format() {
    let boxed = "╭─ Traceback ─╮\n│ /app/server.py:7 in run │\n│ /app/server.py:9 in talk │\n╰──╯\nTypeError: no";
    let indented = format!(
        "[09:00] ERROR ended server.py:3\n  {}",
        boxed.replace('\n', "\n  ")
    );
    for (log, summary, line) in [
        (
            "listening\n\n panic: no\n \n -> main.count\n ->   /app/main.go:9\n\n    /app/main.go:30",
            "panic: no",
            Some(9),
        ),
        (
            "[Recovery] panic recovered:\nGET / HTTP/1.1\n\nno\n/go/runtime/panic.go:7 (0x1)\n\tgopanic: fn()\n/app/main.go:9 (0x2)",
            "panic recovered: no",
            Some(9),
        ),
        (&format!("[error] ended\n{boxed}"), "TypeError: no", Some(9)),
        (&indented, "TypeError: no", Some(9)),
        (
            "Traceback (most recent call last):\n> File \"/app/server.py\", line 9, in talk\nTypeError: no",
            "TypeError: no",
            Some(9),
        ),
        (
            r#"{"event": "ended", "exception": [{"exc_value": "no", "frames": [{"filename": "/app/server.py", "lineno": 7}, {"filename": "/app/server.py", "lineno": 9}]}]}"#,
            "ended: no",
            Some(9),
        ),
        (
            "main.go:3: listening\n  on port 1\nthe query failed\nmain.go:5: bye",
            "the query failed",
            None,
        ),
    ] {
        let trace = read(log, |output| output.error().or(output.logged_error())).expect(log);

        assert!(trace.summary.ends_with(summary), "{log}: {trace:?}");
        assert_eq!(trace.frame.map(|it| it.line), line, "{log}");
    }
}

#[test]
fn a_path_can_be_a_url() {
    let files = [File::new("server.js", "parse()")];
    let code = LearnerCode::new(Path::new("/My Café"), "projects/chat", &files);
    let log = "TypeError: no\n    at echo (file:///My%20Caf%C3%A9/server.js:1:2)";

    assert!(Output::new(log, &code).error().unwrap().frame.is_some());
}

#[test]
fn a_panic_in_a_library_gets_the_learners_line_or_else_their_function() {
    let files = [
        File::new("Cargo.toml", "[package]\nname = \"my-chat\"\n"),
        File::new(
            "src/main.rs",
            "fn drain() {}\nasync fn serve() {\n    bytes.drain(..9);\n}",
        ),
    ];
    let code = LearnerCode::new(Path::new("/app"), "projects/chat", &files);
    let backtrace = "thread 'a' panicked at /rustc/index.rs:1:2:\nout of range\nstack backtrace:\n   \
        0: alloc::vec::Vec::drain\n        at /rustc/vec.rs:1:2\n   1: my_chat::serve::{{closure}}\n";

    for (location, line) in [("        at ./src/main.rs:3:11\n", 3), ("", 2)] {
        let output = Output::new(&format!("{backtrace}{location}bye"), &code);

        assert_eq!(output.error().unwrap().frame.unwrap().line, line);
        assert!(!output.without_library_frames().concat().contains("vec"));
    }
}

#[test]
fn a_handler_that_waits_is_blamed_instead_of_the_event_loop() {
    let main = "Main thread (most recent call first):\n  File \"/lib/runners.py\", line 1 in run\n  \
        File \"/app/server.py\", line 1 in <module>\nTask (most recent call first):\n";
    let waiting = "(most recent call first):\n  File \"/lib/pool.py\", line 1 in get\n  \
        File \"/app/server.py\", line 2 in health\n  File \"/lib/server.py\", line 1 in call\n";

    for handler in ["Task", "Thread"] {
        let dump = format!("{main}{handler} {waiting}");
        let trace = read(&dump, |output| output.hang(CpuUse::Idle)).expect(handler);
        assert_eq!(trace.frame.unwrap().line, 2, "{handler}");
    }
}

#[test]
fn an_error_is_found_at_either_end_of_a_huge_log() {
    let panic = sample("go_panic");
    for filler in [
        "é",
        "\"\\",
        "goroutine 1 [running]:\n",
        "  File \"x\", line 0\n",
    ] {
        let filler = filler.repeat(300_000);
        assert_eq!(error(&format!("{panic}{filler}")), error(&panic));
        assert_eq!(error(&format!("{filler}\n{panic}")), error(&panic));
    }
}

//! Runs scenarios against a fake service. Each needs a process of its own, with its own shared service.

mod fake_service;

use std::net::TcpStream;
use std::panic::catch_unwind;
use std::process::Command;
use std::{env, fs, thread};

use crate::{Launch, PATIENCE, Request, Service, Signal, TempDir, advise};

/// Runs `scenario` in a new process, and checks that it passes with that many `starts`. The start
/// command is the shell `script`, in which `"$@"` is the service. Returns the output.
fn run_behind(script: &str, starts: usize, scenario: fn()) -> String {
    const IS_CHILD: &str = "HTTP_TESTS_SCENARIO";
    if env::var_os(IS_CHILD).is_some() {
        scenario();
        std::process::exit(0);
    }
    let (program, project, scratch) = (
        env::current_exe().unwrap(),
        TempDir::create(),
        TempDir::create(),
    );
    let replays = TempDir::create();
    let log = scratch.path().join("starts");
    let service = [
        program.to_str().unwrap(),
        "--ignored",
        "--nocapture",
        "fake_service::serve",
    ];
    let output = Command::new(&program)
        .args(["--exact", "--nocapture", thread::current().name().unwrap()])
        .env(IS_CHILD, "1")
        .env("TMPDIR", scratch.path())
        .env("BACKLINGS_PROJECT_DIR", project.path())
        .env(
            "BACKLINGS_PROJECT_START",
            [["sh", "-c", script, "sh"], service].concat().join("\n"),
        )
        .env("BACKLINGS_REPLAY_DIR", replays.path().join(".backlings"))
        .env("BACKLINGS_STARTUP_LOG", &log)
        .output()
        .unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{text}");
    assert_eq!(fs::read_to_string(log).unwrap().lines().count(), starts);
    assert_eq!(fs::read_dir(project.path()).unwrap().count(), 0);
    assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
    text
}

fn run(starts: usize, scenario: fn()) -> String {
    run_behind(r#"exec "$@""#, starts, scenario)
}

fn failure(test: fn()) -> String {
    *catch_unwind(test).unwrap_err().downcast().unwrap()
}

#[test]
fn concurrent_tests_take_turns_with_one_process() {
    run(1, || {
        let test = || {
            let service = Service::shared();
            let name = service.unique("ada");
            let writes = service.post(&format!("/{name}")).send().text();
            service.wait_for_log(|line| line.contains(&name)).unwrap();
            assert_eq!(service.logs().concat().matches("POST").count(), 1);
            assert_eq!(service.get("/").send().text(), writes);
            name
        };
        let spawn = |name: &str| {
            thread::Builder::new()
                .name(name.into())
                .spawn(test)
                .unwrap()
        };
        let [a, b, c, same] = ["a", "b", "c", "a"].map(spawn).map(|it| it.join().unwrap());
        assert!(a != b && b != c && a != c && a == same);
    });
}

#[test]
fn the_shared_service_ends_with_the_test_binary() {
    let output = run_behind(r#""$@"; exit"#, 1, || {
        println!("<{}>", Service::shared().address())
    });
    let address = output.split(['<', '>']).nth(1).unwrap();
    assert!(crate::poll(PATIENCE, || TcpStream::connect(address).err()).is_some());
}

#[test]
fn start_never_returns_a_used_process() {
    run(2, || {
        Service::shared().post("/").send();
        let service = Service::start();
        assert_eq!(service.get("/").send().text(), "0");
        assert_eq!(service.unique("ada"), "ada");
    });
}

#[test]
fn no_start_is_wasted() {
    run(3, || {
        Launch::new().env("LIMIT", "1").shared();
        Launch::new().env("LIMIT", "1").shared();
        Launch::new()
            .env("PORT", "x")
            .expect_config_error("PORT", "with PORT=x");
        Service::start();
    });
}

#[test]
fn a_service_that_does_not_start_is_tried_once() {
    run_behind("exit 3", 1, || {
        let expected = "the service exited with status 3 during startup";
        assert_eq!(failure(|| drop(Service::shared())), expected);
        assert_eq!(failure(|| drop(Service::start())), expected);
    });
}

/// Returns the only script that this scenario has saved.
fn saved_script() -> String {
    let mut files = fs::read_dir(env::var("BACKLINGS_REPLAY_DIR").unwrap()).unwrap();
    fs::read_to_string(files.next().unwrap().unwrap().path()).unwrap()
}

#[test]
fn an_ordinary_failure_keeps_the_process_and_saves_earlier_data_in_a_script() {
    let output = run(1, || {
        Service::shared().post("/earlier").send();
        failure(|| drop(Service::shared().get("/").send().expect_status(404)));
        Service::shared();
        assert!(saved_script().contains("curl -X POST http://127.0.0.1:8080/earlier"));
    });
    assert!(
        output.contains("curl -i http://127.0.0.1:8080/\n"),
        "{output}"
    );
    assert!(output.contains(".sh --all\n"), "{output}");
    assert!(!output.contains("8080/earlier"), "{output}");
}

#[test]
fn a_long_test_fails_on_one_screen_with_its_own_log_line() {
    let output = run(1, || {
        failure(|| {
            let service = Service::start();
            for number in 0..50 {
                service.post(&format!("/{number}")).send();
            }
            let response = service.get("/checked").send();
            service.wait_for_log(|line| line.contains("/checked"));
            service.get("/later").send();
            response.expect_status(404);
        });
        assert_eq!(saved_script().matches("127.0.0.1:8080/").count(), 51);
    });
    let (_, report) = output.split_once("Request:").unwrap();
    let (report, _) = report.split_once("thread '").unwrap();
    assert!(report.lines().count() <= 14, "{report}");
    assert!(report.contains("Log:      GET /checked"), "{report}");
    assert!(!report.contains("/later"), "{report}");
    assert!(report.contains("\nbash .backlings/STAGE-"), "{report}");
}

#[test]
fn a_failed_check_shows_the_header_that_it_read() {
    let output = run(1, || {
        failure(|| {
            let service = Service::shared();
            let response = service.get("/").send();
            response.expect(response.header("ETag").is_some(), "expected a validator");
        });
    });
    assert!(output.contains("Received: no ETag header\n"), "{output}");
}

#[test]
fn a_broken_service_is_replaced() {
    run(3, || {
        Service::shared().get("/crash").try_send();
        let message = failure(|| drop(Service::shared().get("/error").send().expect_status(200)));
        assert_eq!(message, "GET /error: expected status 200, got 500");
        Service::shared().get("/").send().expect_status(200);
    });
}

#[test]
fn a_shared_service_cannot_be_signaled_or_restarted() {
    run(1, || {
        assert!(failure(|| Service::shared().signal(Signal::Term)).contains("can't signal"));
        assert!(failure(|| Service::shared().restart()).contains("can't restart"));
    });
}

fn shut_down() {
    let service = Service::start();
    service.signal(Signal::Term);
    service.expect_clean_exit(PATIENCE, "after SIGTERM");
}

#[test]
fn a_wrapper_is_not_signaled() {
    run_behind(r#""$@"; exit"#, 1, shut_down);
}

#[test]
fn a_wrapper_that_hides_the_status_is_named() {
    run_behind(r#""$@"; exit 1"#, 1, || {
        assert!(failure(shut_down).contains("is a wrapper"))
    });
}

#[test]
fn requests_that_are_sent_together_keep_their_order() {
    run(1, || {
        let service = Service::start();
        let responses = Request::send_together(vec![service.get("/error"), service.post("/")]);
        assert_eq!([responses[0].status(), responses[1].status()], [500, 200]);
    });
}

#[test]
fn advice_is_printed_once_and_only_for_a_failure() {
    let output = run(1, || {
        failure(|| {
            let service = Service::shared();
            drop(advise("Expired."));
            let _advice = advise("For a check.");
            service.fail("failed");
        });
        failure(|| {
            let service = Service::shared();
            let _advice = advise("For an assertion.");
            assert_eq!(service.name(), "another");
        });
    });
    let counts =
        ["Expired.", "For a check.", "For an assertion."].map(|it| output.matches(it).count());
    assert_eq!(counts, [0, 1, 1], "{output}");
}

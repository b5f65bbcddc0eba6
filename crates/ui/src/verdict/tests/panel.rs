//! Tests for what gets the twelve rows that an editor's panel leaves to a verdict.

use backlings_diagnosis::{Frame, RuleReference, Trace, TraceKind};
use backlings_judge::{FailureKind, Section, SectionKind};

use super::*;

const REMEDY: &str = "The first sentence has `code. In it`, and is so long that it needs a second \
                      row in any editor's panel. The second sentence ends the remedy.";

pub(super) fn panel(verdict: &(impl Into<Explained> + Clone)) -> String {
    plain(verdict, viewport(89, 12))
}

fn compiler_error(location: &str, rendered: &str) -> Explained {
    let mut verdict = Explained::from(verdict(VerdictKind::CompileFailed));
    verdict.advice = Some(Advice::Remedy(REMEDY.into()));
    verdict.diagnostics = vec![Diagnostic {
        level: Level::Error,
        rendered: rendered.into(),
        location: Some(location.into()),
    }];
    verdict
}

pub(super) fn stage_failure(message: &str, sections: &[Section]) -> Verdict {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![Failure {
        test: "a_test".into(),
        message: message.into(),
        ..Failure::default()
    }];
    verdict.failures[0].set_sections(sections);
    verdict
}

fn crash() -> Explained {
    let request = r#"POST /api/users
{"user":{"email":"ann@example.com"}}"#;
    let log = r#"my print
[2027-01-02 06:52:46] ERROR in app: Exception on /api/users [POST]
Traceback (most recent call last):
  File "conduit/app.py", line 17, in register
    name = body["username"]
KeyError: 'username'"#;
    let commands = "To reproduce, run `backlings serve conduit_registration` and then:
bash .backlings/replay/a_test.sh";
    let remark = "If the failure depends on earlier tests' data, start over and add --all.";
    let details = [
        Section::new(SectionKind::Request, "Request: ", request),
        Section::new(SectionKind::Response, "Response: ", "500 <!doctype html>"),
        Section::new(SectionKind::Log, "Log: ", log),
        Section::new(SectionKind::Reproduction, "", commands),
        Section::new(SectionKind::Remark, "", remark),
    ];

    let message = "POST /api/users: expected status 422, got 500";
    let mut verdict = Explained::from(stage_failure(message, &details));
    verdict.advice = Some(Advice::Remedy(REMEDY.into()));
    verdict.failures[0].rules = Some(RuleReference {
        numbers: vec![2],
        path: "README.md".into(),
    });
    verdict.failures[0].trace = Some(Trace {
        kind: TraceKind::Error,
        summary: "KeyError: 'username'".into(),
        frame: Some(Frame {
            path: "projects/conduit/conduit/app.py".into(),
            line: 17,
            code: r#"name = body["username"]"#.into(),
        }),
    });
    verdict
}

#[test]
fn a_crash_leaves_room_for_the_request_a_print_and_the_replay() {
    insta::assert_snapshot!(panel(&crash()));
}

#[test]
fn a_remedy_is_only_cut_after_a_sentence() {
    for (width, height) in (30..100)
        .step_by(7)
        .flat_map(|it| (1..14).map(move |rows| (it, rows)))
    {
        let shown = text::one_line(&plain(&crash(), viewport(width, height)));
        assert_eq!(shown.contains("! The"), shown.contains("panel."), "{shown}");
        assert_eq!(
            shown.contains("panel. The"),
            shown.contains(REMEDY),
            "{shown}"
        );
    }
}

#[test]
fn a_long_response_shows_where_it_differs() {
    let padding = "x".repeat(910);
    let value = |word| format!("{padding}{word}{padding}");
    let events = "ann connects\nann sends GET".to_owned() + &"\nann receives a line".repeat(9);
    let mut traffic = Section::new(SectionKind::Traffic, "Traffic: ", &events);
    traffic.facts.key_line = Some(1);
    let details = [
        traffic,
        Section::new(SectionKind::Expected, "Expected: ", &value("right")),
        Section::new(SectionKind::Actual, "Received: ", &value("wrong")),
    ];

    let shown = panel(&stage_failure("ann got the wrong reply", &details));
    for expected in [
        "Traffic:  … ann sends GET",
        "Expected:",
        "xright",
        "Received:",
        "xwrong",
    ] {
        assert!(shown.contains(expected), "{expected}\n{shown}");
    }
}

#[test]
fn a_suggestion_comes_before_gutters_and_notes() {
    let error = "\
error[E0599]: no method named `write_all` found for struct `TcpStream` in the current scope
  --> e.rs:15:7
   |
15 |     s.write_all(line);
   |       ^^^^^^^^^
   |
  --> /rustc/5980761/library/std/src/io/mod.rs:1875:7
   |
   = note: the method is available for `TcpStream` here
   |
   = help: items from traits can only be used if the trait is in scope
help: trait `Write` which provides `write_all` is implemented but not in scope; perhaps you want to import it
   |
 1 + use std::io::Write;
   |
help: there is a method `write` with a similar name
   |
15 -     s.write_all(line);
15 +     s.write(line);
   |";
    insta::assert_snapshot!(panel(&compiler_error("e.rs:15:7", error)));
}

#[test]
fn the_label_at_the_end_of_a_long_span_is_kept() {
    let error = "\
error[E0308]: mismatched types
  --> e.rs:9:5
   |
 8 |   fn c(t: &[u32]) -> Option<usize> {
   |                      ------------- expected `Option<usize>` because of return type
 9 | /     for i in 0..t.len() {
10 | |         if t[i] > 0 {
11 | |             return Some(i);
12 | |         }
13 | |     }
   | |_____^ expected `Option<usize>`, found `()`
   |
   = note:   expected enum `Option<usize>`
           found unit type `()`
   = note: `for` loops evaluate to unit type `()`
help: try adding an expression at the end of the block
   |
13 ~     }
14 +     None
   |";
    insta::assert_snapshot!(panel(&compiler_error("e.rs:9:5", error)));
}

#[test]
fn a_moved_value_shows_both_of_its_uses() {
    let error = "\
error[E0382]: borrow of moved value: `v`
 --> e.rs:5:5
  |
2 | fn a(v: Vec<String>) -> usize {
  |      - move occurs because `v` has type `Vec<String>`, which does not implement the `Copy` trait
3 |     let w = v;
  |             - value moved here
4 |     drop(w);
5 |     v.len()
  |     ^ value borrowed here after move
  |
help: consider cloning the value if the performance cost is acceptable
  |
3 |     let w = v.clone();
  |              ++++++++";
    insta::assert_snapshot!(panel(&compiler_error("e.rs:5:5", error)));
}

#[test]
fn a_projects_compiler_error_keeps_its_file_in_a_small_panel() {
    let error = "\
error[E0382]: use of moved value: `room`
 --> src/main.rs:5:11
  |
5 |     spawn(move || serve(&room));
  |           ^^^^^^^ value moved into closure here
  |
help: consider cloning the value before moving it into the closure
  |
5 ~     let value = room.clone();
6 ~     spawn(move || serve(&value));
  |";
    let location = "projects/chat/src/main.rs:5:11";
    let shown = plain(&compiler_error(location, error), viewport(89, 7));
    assert!(shown.contains(location), "{shown}");
}

#[test]
fn a_line_of_the_tests_is_only_quoted_below_their_name() {
    let error = "\
error[E0596]: cannot borrow `*self` as mutable, as it is behind a `&` reference
  at exercises/a/ttl_cache.rs:26
    pub fn get(&mut self, key: &str, now: u64) -> Option<&str> {
  Restore the original signature:
    pub fn get(&self, key: &str, now: u64) -> Option<&str>
  --> exercises/a/tests.rs:25:9
   |
25 | /         expect!(
26 | |             self.cache.get(key, now),
   | |             ---------- mutable borrow occurs due to use of `*self` in closure
27 | |             expected,
28 | |         );
   | |_________^ `self` is a `&` reference, so it cannot be borrowed as mutable";
    let verdict = compiler_error("exercises/a/ttl_cache.rs:26", error);

    for height in 1..20 {
        let shown = plain(&verdict, viewport(89, height));
        let is_named = shown.contains("tests.rs:25");
        assert!(is_named || !shown.contains(" | "), "{shown}");
        assert!(height < 6 || shown.contains("get(&self"), "{shown}");
    }
}

#[test]
fn a_suggestion_outlasts_the_advice() {
    let error = "\
error[E0425]: cannot find type `HashMap` in this scope
  --> e.rs:31:14
   |
31 |     entries: HashMap<String, Entry>,
   |              ^^^^^^^ not found in this scope
   |
help: consider importing this struct
   |
23 + use std::collections::HashMap;";
    let shown = plain(&compiler_error("e.rs:31:14", error), viewport(89, 7));
    assert!(shown.ends_with("use std::collections::HashMap;"), "{shown}");
}

#[test]
fn an_unused_function_comes_between_the_evidence_and_the_replay() {
    let commands = "To reproduce, run `backlings serve conduit_health` and then:
curl -i http://127.0.0.1:8080/nowhere";
    let details = [
        Section::new(SectionKind::Request, "Request: ", "GET /nowhere"),
        Section::new(SectionKind::Response, "Response: ", "404"),
        Section::new(SectionKind::Reproduction, "", commands),
    ];
    let mut verdict = stage_failure("expected a JSON body, got an empty one", &details);
    verdict.diagnostics = vec![Diagnostic {
        level: Level::Warning,
        rendered: "warning: function `not_found` is never used\n  --> src/main.rs:9:10".into(),
        location: Some("projects/conduit/src/main.rs:9:10".into()),
    }];

    let shown = plain(&verdict, viewport(89, 7));
    assert!(shown.contains("`not_found` is never used"), "{shown}");
    assert!(!shown.contains("curl"), "{shown}");
    assert!(plain(&verdict, viewport(89, 5)).ends_with("Response: 404"));
}

#[test]
fn a_simulation_shows_its_schedule_and_no_location_in_the_kit() {
    let evidence = "   975 ms  n1 becomes the leader of term 1 (n1.1:3)
  1085 ms  n3 becomes the leader of term 1 (n3.1:3)";
    let schedule = "n2 votes, then gets a heartbeat (1 of 6)";
    let events = "975 ms  n1 becomes the leader of term 1
975 ms  all links are down, and only the clock of n1 runs
1085 ms  2 earlier messages from n1 reach n2
1085 ms  an earlier message from n3 reaches n2";
    let details = [
        Section::new(SectionKind::Other, "", evidence),
        Section::new(SectionKind::Other, "Schedule: ", schedule),
        Section::new(SectionKind::Events, "Events: ", events),
    ];
    let mut verdict = stage_failure("election safety: a term has two leaders", &details);
    verdict.failures[0].location =
        Some("/build/kit/projects/raftkv-tests/src/sim/report.rs:241:9".into());

    let shown = plain(&verdict, viewport(89, 7));
    assert!(shown.contains("then gets a heartbeat"), "{shown}");
    assert!(!plain(&verdict, Viewport::UNBOUNDED).contains("report.rs"));
}

#[test]
fn a_simulators_rewrite_outranks_the_result_that_it_could_not_judge() {
    let message = "the simulator does not support the command `tox -e py`.\n\
        This is a limitation of the simulator, and your file may be valid. Remove it, and call what \
        the exercise asks for directly, such as `pytest` or a script in `ci/`.\n\n\
        The simulated result was:\n\
        a push to main, commit 1: expected a passing `pytest` for this commit, got:\n  \
        build: Success, `pip install -r requirements.txt`";
    let mut verdict = stage_failure(message, &[]);
    verdict.failures[0].facts.kinds = [FailureKind::Unsupported].into();
    verdict.notes = vec![RunNote::Remark("The simulator ignores a command.".into()); 3];

    let shown = plain(&verdict, viewport(89, 8));
    assert!(shown.contains("Remove it, and"), "{shown}");
    assert!(shown.contains("a script in `ci/`."), "{shown}");
}

#[test]
fn an_import_outlasts_the_other_suggestions() {
    let rendered = "error[E0433]: cannot find type `BufReader` in this scope
 --> src/main.rs:6:18
6 |     let reader = BufReader::new(stream);
help: a trait with a similar name exists
6 -     let reader = BufReader::new(stream);
6 +     let reader = BufRead::new(stream);
help: consider importing this struct
1 + use std::io::BufReader;";

    let text = plain(
        &compiler_error("src/main.rs:6:18", rendered),
        viewport(89, 7),
    );
    assert!(text.contains("1 + use std::io::BufReader;"), "{text}");
}

#[test]
fn a_service_that_does_not_start_says_so_instead_of_counting_tests() {
    let mut stopped = stage_failure("the service exited", &[]);
    stopped.of_project = true;
    stopped.passed.clear();
    stopped.failures[0].facts.kinds = [FailureKind::StartupExit].into();
    let mut verdict = Explained::from(stopped);
    verdict.failures[0].trace = crash().failures.remove(0).trace;
    assert!(panel(&verdict).contains("Your service doesn't start"));

    verdict.failures[0].trace.as_mut().unwrap().summary = "SyntaxError: invalid syntax".into();
    assert!(panel(&verdict).contains("Python can't load your code"));
}

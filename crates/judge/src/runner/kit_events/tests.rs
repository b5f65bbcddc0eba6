use std::fs::File;
use std::io::Write as _;
use std::time::Duration;

use super::*;
use crate::{CpuUse, Facts, Failure, FailureKind, Location, Section, SectionKind, Wait};

const EXAMPLES: &str = include_str!("../../../../../kit/testing/test-events/examples.jsonl");

fn no_events() -> KitEvents {
    KitEvents::following(NamedTempFile::new().unwrap())
}

fn append(events: &mut KitEvents, text: &str) {
    let path = events.file.get_ref().path();
    let mut file = File::options().append(true).open(path).unwrap();
    file.write_all(text.as_bytes()).unwrap();
    events.update();
}

fn facts(events: &KitEvents, test: &str, message: &str) -> Facts {
    let failure = Failure {
        message: message.into(),
        ..Failure::default()
    };
    *events.report.failures.describe(test, failure).facts
}

fn sections(events: &KitEvents, details: &str) -> Vec<Section> {
    let failure = Failure {
        details: details.into(),
        ..Failure::default()
    };
    events.report.failures.describe("any", failure).sections()
}

fn waits(events: &KitEvents) -> Vec<Wait> {
    events.waits.open().map(|(_, wait)| wait.clone()).collect()
}

#[test]
fn the_kits_examples_are_understood() {
    for line in EXAMPLES.lines() {
        serde_json::from_str::<Event>(line).unwrap();
    }
    let mut events = no_events();
    append(&mut events, EXAMPLES);

    let waits = waits(&events);
    assert_eq!(waits.len(), 2);
    assert_eq!(waits[0].received.as_deref(), Some("\"+PONG\""));
    assert_eq!(waits[0].cpu_use, Some(CpuUse::Idle));

    let wrong = facts(&events, "other", "sum([1, 2])\nexpected: 3\nactual:   2");
    assert_eq!(wrong.input.as_deref(), Some("sum([1, 2])"));
    assert_eq!(
        wrong.expected.zip(wrong.actual),
        Some(("3".into(), "2".into()))
    );

    let slow = facts(&events, "tests::sums", "timed out after 2.0 s of CPU time.");
    assert_eq!(slow.kinds, [FailureKind::CpuLimit].into());
    assert_eq!(slow.input.as_deref(), Some("a list of 3 numbers"));
    assert!(slow.ends_run);

    let invalid = facts(&events, "other", "error: duplicate key `image`");
    assert_eq!(invalid.place, Some(Location::new("compose.yaml", 12)));

    let table = RunNote::Remark("1 row\n| name |\n| Al   |".into());
    let figures = RunNote::Measurement("Measured: 4 queries.".into());
    let summary = RunNote::Summary("The design needs 9 machines.".into());
    assert_eq!(
        Vec::from_iter(events.report.notes.values()),
        [&table, &figures, &summary]
    );
    assert_eq!(events.take_command().as_deref(), Some("terraform plan"));
    let outage = events.check_outage().unwrap_err();
    assert!(outage.what.contains("Prometheus stopped"), "{outage}");
}

#[test]
fn a_section_counts_where_its_text_occurs() {
    let mut events = no_events();
    append(&mut events, EXAMPLES);
    let details = "\
The test's own line
Traffic:  ann connects
          ann sends \"hi\"
Received: nothing
  Diagram: timeline.html
Stacks:   The program is using the CPU.";

    let sections = sections(&events, details);

    let [own, traffic, actual, indented, stacks] = &sections[..] else {
        panic!("{sections:?}");
    };
    assert!(own.is(SectionKind::Other) && indented.is(SectionKind::Other));
    assert_eq!(traffic.label, "Traffic:  ");
    assert_eq!(traffic.lines, ["ann connects", "ann sends \"hi\""]);
    assert_eq!(traffic.facts.key_line, Some(1));
    assert!(actual.is(SectionKind::Actual) && actual.facts.placeholder);
    assert_eq!(stacks.facts.program, Some(CpuUse::Busy));
}

#[test]
fn logs_with_the_same_start_each_keep_their_length() {
    let mut events = no_events();
    for lines in [1, 3, 2] {
        let event = serde_json::json!({
            "event": "section", "kind": "log", "quote": "Log: a", "lines": lines, "margin": 5,
        });
        append(&mut events, &format!("{event}\n"));
    }

    for (log, lines) in [("a", 1), ("a\n     b", 2), ("a\n     \n     Log: a", 3)] {
        let sections = sections(&events, &format!("Log: {log}\nthe end"));
        let lengths = Vec::from_iter(sections.iter().map(|it| it.lines.len()));
        assert_eq!(lengths, [lines, 1]);
    }
}

#[test]
fn an_error_that_a_test_recovers_from_adds_no_facts() {
    let mut events = no_events();
    append(&mut events, EXAMPLES);
    append(
        &mut events,
        "{\"event\":\"failure\",\"quote\":\"\",\"kind\":\"exit\"}\n",
    );

    assert_eq!(facts(&events, "other", "wrong order"), Facts::default());
}

#[test]
fn a_test_that_fails_many_times_keeps_the_facts_of_the_others() {
    let mut events = no_events();
    let event = |test: &str, input: usize| {
        format!(r#"{{"event":"failure","test":"{test}","quote":"wrong","input":"{input}"}}"#) + "\n"
    };
    append(&mut events, &event("once", 0));
    append(
        &mut events,
        &String::from_iter((1..=5000).map(|it| event("often", it))),
    );

    assert_eq!(facts(&events, "once", "wrong").input.as_deref(), Some("0"));
    assert_eq!(
        facts(&events, "often", "wrong").input.as_deref(),
        Some("5000")
    );
}

#[test]
fn a_command_is_shown_once_without_control_characters() {
    let mut events = no_events();
    append(
        &mut events,
        "{\"event\":\"running\",\"command\":\"terraform \\u0007plan\"}\n",
    );

    assert_eq!(events.take_command().as_deref(), Some("terraform plan"));
    assert_eq!(events.take_command(), None);
}

#[test]
fn a_wait_lasts_from_its_whole_line_until_its_end() {
    let mut events = no_events();
    events.waits = Waits::of(vec!["a".into()]);
    let mut waits_after = |text: &str| {
        append(&mut events, text);
        waits(&events)
    };

    assert_eq!(waits_after("{\"event\":\"newer\"}\nnonsense\n"), []);
    assert_eq!(
        waits_after(r#"{"event":"waiting","id":1,"test":"tests::a","#),
        []
    );
    let wait = Wait {
        test: Some("a".into()),
        expected: "a reply".into(),
        remaining: Duration::from_secs(600),
        ..Wait::default()
    };
    assert_eq!(
        waits_after("\"expected\":\"a reply\",\"remaining_ms\":600000}\n"),
        [wait]
    );
    assert_eq!(waits_after("{\"event\":\"wait_ended\",\"id\":1}\n"), []);
}

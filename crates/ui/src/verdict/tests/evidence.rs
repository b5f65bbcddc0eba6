//! Tests that evidence is whole or marked as cut, and that the decisive piece is kept longest.

use backlings_judge::{Section, SectionKind};

use super::panel::{panel, stage_failure};
use super::*;

const WRONG_TOTAL: &str = "\
a_test returns the wrong result for this database:
customers   | id | name |
            | 1  | Ann  |
orders      | id | customer_id | total |
            | 10 | 1           | 2000  |
            | 11 | 1           | 9500  |
expected:   | name | total |
            | Ann  | 11500 |
got:        | name | total |
            | Ann  | 9500  |";

fn replay() -> Section {
    let text = "\
Export REPLICA_A as the URL of replica A.
To reproduce, run `backlings serve conduit_cache` and then:
bash .backlings/replay/a_test.sh";
    Section::new(SectionKind::Reproduction, "", text)
}

fn request(text: &str) -> Section {
    Section::new(SectionKind::Request, "Request: ", text)
}

fn table(label: &str, values: impl IntoIterator<Item = usize>) -> String {
    let rows = values
        .into_iter()
        .map(|it| format!("\n{:12}| {it:<4} |", ""));
    format!("{label:12}| id   |{}", String::from_iter(rows))
}

fn numbered(text: &str, last: usize) -> String {
    Vec::from_iter((1..=last).map(|number| format!("{text} {number:02}"))).join("\n")
}

fn events(label: &str, last: usize) -> Section {
    Section::new(SectionKind::Events, label, &numbered("event", last))
}

fn warning(title: &str) -> Diagnostic {
    Diagnostic {
        level: Level::Warning,
        rendered: format!(
            "warning: {title}\n  --> src/proxy.rs:25:18\n   |\n25 |     let (sender, connection) = \
             handshake(io).await?;\n   |                  ^^^^^^^^^^\n   |\n   = note: on by default"
        ),
        location: Some("src/proxy.rs:25:18".into()),
    }
}

#[track_caller]
fn assert_shows(shown: &str, expected: &[&str]) {
    for text in expected {
        assert!(shown.contains(text), "{text}\n{shown}");
    }
}

#[test]
fn an_input_table_is_whole_or_absent() {
    let verdict = stage_failure(WRONG_TOTAL, &[]);
    for height in 1..16 {
        let shown = plain(&verdict, viewport(89, height));
        for rows in [
            &["customers", "| 1  | Ann"][..],
            &["orders", "| 10 |", "| 11 |"],
        ] {
            let count = rows.iter().filter(|row| shown.contains(*row)).count();
            assert!([0, rows.len()].contains(&count), "{shown}");
        }
        assert!(!shown.contains("| …"), "{shown}");
    }
}

#[test]
fn the_largest_input_table_is_kept_and_the_gap_is_marked() {
    let shown = plain(&stage_failure(WRONG_TOTAL, &[]), viewport(89, 9));
    assert_shows(&shown, &["database: …", "| 2000  |", "| 11500 |"]);
}

#[test]
fn a_result_keeps_its_heading_and_its_difference_and_counts_the_other_rows() {
    let expected = table("expected:", 1..=10);
    let actual = table("got:", [1, 2, 3, 4, 5, 666, 7, 8, 9, 10]);
    let verdict = stage_failure(&format!("a_test is wrong:\n{expected}\n{actual}"), &[]);
    assert_shows(&panel(&verdict), &["| 6    |", "| 666  |"]);

    for height in 10..26 {
        let shown = plain(&verdict, viewport(89, height));
        let mut rows = 0;
        for line in shown.lines().map(str::trim) {
            let hidden = line.strip_suffix(" more rows");
            let hidden = hidden.and_then(|it| it.strip_prefix("… ")?.parse().ok());
            rows += hidden.unwrap_or(usize::from(line.ends_with('|')));
        }
        assert_eq!(rows, 22, "{shown}");
    }
}

#[test]
fn a_gap_after_a_full_row_is_marked_on_the_next_one() {
    let lines = Vec::from_iter((0..30).map(|number| format!("{number:085}")));
    let shown = panel(&stage_failure(&lines.join("\n"), &[]));
    assert_eq!(shown.matches("\n  … 0").count(), 1, "{shown}");
}

#[test]
fn a_value_that_is_cut_after_a_full_row_ends_with_the_mark() {
    let details = [request(&format!("POST /a\n{}", "x".repeat(900)))];
    let shown = plain(&stage_failure("it failed", &details), viewport(89, 5));
    assert!(shown.ends_with("x…"), "{shown}");
}

#[test]
fn the_end_of_a_call_log_or_a_timeline_comes_before_seeds_and_paths() {
    let list = format!("Timeline of a comment:\n{}", numbered("  event", 12));
    let diagram = Section::new(SectionKind::Pointer, "", "Diagram: timeline.html");
    for events in [
        events("Calls: ", 12),
        Section::new(SectionKind::Other, "", &list),
    ] {
        let details = [events, diagram.clone()];
        let verdict = stage_failure("it failed\nthis was case 1 of 1: rerun it", &details);

        let shown = plain(&verdict, viewport(89, 10));
        assert_shows(&shown, &["event 08", "event 12", "…"]);
        assert!(!shown.contains("this was"), "{shown}");
        assert!(!shown.contains("timeline.html"), "{shown}");

        let tall = plain(&verdict, viewport(89, 22));
        assert_shows(&tall, &["event 01", "this was", "timeline.html"]);
    }
}

#[test]
fn a_stuck_cluster_shows_the_node_and_the_rejection_before_its_events() {
    let problem = " 31000 ms  c0#9 succeeded, but wasn't listed in `applied` by n4, n5";
    let nodes = "n4, n5: follower in term 2, has applied index 1
n1: leader in term 2, has applied index 30
n2, n3: follower in term 2, has applied index 30";
    let other = |label, text| Section::new(SectionKind::Other, label, text);
    let details = [
        other("", problem),
        other("Nodes: ", nodes),
        other("Sent: ", r#"n1 to n4: {"entries":[],"prev_index":30}"#),
        other("Reply: ", r#"n4 to n1: {"success":false} (n4.1:612)"#),
        events("Events: ", 8),
    ];
    let shown = plain(&stage_failure("no catch-up", &details), viewport(89, 9));
    assert_shows(&shown, &["n4, n5: follower", "prev_index", "false"]);
}

#[test]
fn an_injected_fault_stays_with_the_end_of_a_transcript() {
    let calls = numbered("  call", 20).replace("call 03", "! the response is lost");
    let mut transcript = Section::new(SectionKind::Events, "", &format!("  transcript:\n{calls}"));
    transcript.facts.key_line = Some(3);
    let details = [
        transcript,
        Section::new(SectionKind::Pointer, "", "Replay it."),
    ];
    let shown = panel(&stage_failure("an order was charged twice", &details));
    assert_shows(&shown, &["! the response is lost", "call 20"]);
}

#[test]
fn the_field_that_differs_comes_before_the_raw_response() {
    let response = format!("200 {}", "x".repeat(500));
    let other_response = format!("With an empty cache: {response}");
    let difference = "body is \"Old\"\nbody is \"New\" with an empty cache";
    let details = [
        Section::new(SectionKind::Other, "", &other_response),
        request("GET /a"),
        Section::new(SectionKind::Response, "Response: ", &response),
        Section::new(SectionKind::Finding, "Differs: ", difference),
        replay(),
    ];
    let verdict = stage_failure("GET /a: the response is stale", &details);

    let shown = plain(&verdict, viewport(89, 6));
    assert_shows(&shown, &["\"Old\"", "\"New\"", "Request:"]);
}

#[test]
fn a_logged_warning_comes_before_routine_lines_and_the_replay() {
    let requests = numbered("10:15:02 INFO request", 9);
    let log = |startup: &str, later: &str| {
        let log = format!("{startup}\nlistening on 127.0.0.1:8080\n{later}\n{requests}");
        let details = [Section::new(SectionKind::Log, "Log tail: ", &log), replay()];
        plain(&stage_failure("not cached", &details), viewport(89, 6))
    };

    let warning = format!("10:15:01 WARNING {}: unhashable", "cache ".repeat(20));
    assert_shows(&log("starting", &warning), &["WARNING", "unhashable"]);

    let at_startup = log("10:15:00 WARNING: a development server", "10:15:01 INFO");
    assert!(!at_startup.contains("WARNING"), "{at_startup}");
    assert!(!at_startup.contains("listening"), "{at_startup}");
}

#[test]
fn the_replay_commands_never_appear_without_their_preface() {
    let verdict = stage_failure("not cached", &[request("GET /a"), replay()]);
    for height in 1..12 {
        let shown = plain(&verdict, viewport(89, height));
        assert_eq!(shown.contains("Export"), shown.contains("bash"), "{shown}");
    }
}

#[test]
fn only_a_warning_that_suggests_a_bug_competes_with_a_failure() {
    let mut verdict = stage_failure("no response", &[events("Calls: ", 14)]);
    verdict.diagnostics = vec![
        warning("unused import: `Arc`"),
        warning("unused variable: `connection`"),
    ];

    let shown = panel(&verdict);
    assert_shows(&shown, &["`connection`", "src/proxy.rs:25", "event 14"]);
    assert!(!shown.contains("unused import"), "{shown}");

    let tall = plain(&verdict, viewport(89, 60));
    assert_eq!(tall.matches("unused variable").count(), 1, "{tall}");
}

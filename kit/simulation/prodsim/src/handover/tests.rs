use std::collections::BTreeSet;
use std::time::Duration;

use super::{Fault, Findings, Handover, Recording};
use crate::{Change, ChangeKind, Span, Trace};

const LOG_LINE: &str = r#"{"timestamp":"2026-03-10T14:00:30.000Z","message":"table full"}"#;
const LONG_MESSAGE: &str = "nf_conntrack: table full, dropping packet";
/// A failed request that shows nothing of the fault.
const SYMPTOM: &str = "abcdef59";
const TRUE: [(&str, &str); 5] = [
    ("cause", "degraded instance"),
    ("affected", "api-2"),
    ("began", "14:00:30"),
    ("trigger", "log-shipper v3.1"),
    ("evidence", "abcdef31"),
];

/// One request per second. From 14:00:31 on, those for an offer fail on `api-2`.
fn outage() -> Recording {
    let request = |second: u64| {
        let id = format!("abcdef{second:02}00000000");
        let status = if second > 30 && second % 4 == 3 {
            502
        } else {
            200
        };
        let attributes = [
            ("uri".into(), "/".into()),
            ("status".into(), status.into()),
            ("pod".into(), format!("api-{}", 1 + second % 2).into()),
        ];
        Span {
            trace_id: id.clone(),
            id,
            name: ["GET /books/:id", "GET /books/:id/offer"][usize::from(second % 4 > 1)].into(),
            start: Duration::from_secs(second),
            attributes: attributes.into_iter().collect(),
            ..Span::default()
        }
    };
    let change = |at, summary| Change {
        at,
        kind: ChangeKind::Deploy,
        summary,
        details: &[],
    };
    Recording {
        service: "api",
        changes: vec![
            change(-60, "api v5.2.0"),
            change(24, "log-shipper v3.1 on all nodes"),
        ],
        logs: format!(
            "{LOG_LINE}\n{}",
            LOG_LINE.replace("table full", LONG_MESSAGE)
        ),
        traces: Trace::group((0..60).map(request).collect()),
    }
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::DegradedInstance],
        onset: 30,
        triggers: &["log-shipper"],
        log_lines: &["table full"],
        ..Findings::default()
    }
}

/// Reviews the true handover with some of its values replaced.
fn review(findings: &Findings, edits: &[(&str, &str)]) -> Result<(), String> {
    let lines = TRUE.map(|(name, value)| {
        let value = edits
            .iter()
            .find(|it| it.0 == name)
            .map_or(value, |it| it.1);
        format!("{name}: {value}\r\n")
    });
    let text = format!(
        "# A comment\n{}Notes: Any prose.\nCause: a node.",
        lines.concat()
    );
    let is_symptom = |trace: &Trace, _: &[Trace]| trace.root().id.starts_with(SYMPTOM);
    findings.review(&Handover::parse(&text)?, is_symptom, &outage(), || None)
}

/// Checks values that are separated by `|`.
fn check(field: &str, accepted: &str, rejected: &str) {
    for value in accepted.split('|') {
        assert_eq!(review(&findings(), &[(field, value)]), Ok(()), "{value}");
    }
    for value in rejected.split('|') {
        assert!(review(&findings(), &[(field, value)]).is_err(), "{value}");
    }
}

#[test]
fn the_cause_is_exactly_one_kind() {
    check(
        "cause",
        "Degraded-Instance|bad pod|`degraded_instance`|a gray failure (not a deadlock)",
        "|deadlock|deadlock or degraded instance|gremlins",
    );
}

#[test]
fn any_true_description_of_what_is_affected_is_accepted() {
    check(
        "affected",
        "API2|pod=\"api-2\"|all requests to api-2|api-2, not api-1|api-2 (api-1 is fine)|offers|\
         GET /books/{id}/offer|/books/ID/offer|/books/7/offer|/offer|/books/*|\n  - api-2",
        "api-1|api-1, api-2|api-22|everything|api|nothing|/books/:id|POST /offer|/offer, /cart",
    );
}

#[test]
fn nothing_is_affected_by_a_false_alert() {
    let harmless = Findings {
        is_harmed: |_| false,
        shows_fault: Trace::is_error,
        ..findings()
    };
    assert_eq!(
        review(&harmless, &[("affected", "Nothing is affected")]),
        Ok(())
    );
    assert!(review(&harmless, &[]).is_err());
    for (exception, is_true) in [("the alert", true), ("/offer", true), ("/books/:id", false)] {
        let affected = format!("nothing but {exception}");
        assert_eq!(
            review(&harmless, &[("affected", &affected)]).is_ok(),
            is_true,
            "{affected}"
        );
    }
}

#[test]
fn a_time_can_be_written_in_the_usual_ways() {
    check(
        "began",
        "14:00:25|~14:00:36 UTC|2026-03-10T14:00:31.250Z|2026-03-10 14:00:31|2:00:30 PM|14.00.30|\
         1773151230|1773151230000|30s",
        "14:00:24|14:00:37|14:00|2:00:30|30|soon|99999999999999999999",
    );
}

#[test]
fn a_trigger_can_be_named_by_any_distinctive_part() {
    check(
        "trigger",
        "A|change A|the Log Shipper|3.1|the deploy at 14:00:24|shipper # not the api v5.2.0",
        "B|none|api v5.2.0|a deploy|gremlins",
    );
}

#[test]
fn a_zone_a_date_and_the_afternoon_are_part_of_the_time() {
    check(
        "began",
        "2026-03-10T15:00:32+01:00|09:00:32 -0500|19:30:32,120+05:30|15:00:32 (UTC+1)|2:00:32 p.m.|\
         2026-03-11T01:00:32+11:00|01:00:32 GMT+11|14:00:30-14:02:00|14:00:30-14:02|\
         (deploy at 13:59:00) 14:00:30|alert at 14:01:00, first error at 14:00:31|\
         10.03.26 14:00:30|14:00:30 GET /books|14:00:30 (I/O wait)|14:00:30 (JWT errors)|\
         0m30s|30.5 s|1773151230.5|14:00:30 (+1s)",
        "14:00:32+05:30|14:00:32 UTC-5|14:00:32 CET|14:00:32 (Europe/Berlin)|2026-03-09 14:00:30|\
         2025-03-10T14:00:30Z|14:00:30 or 14:01:30|30m 1s|-30s|30s before the alert|2:00:32 a.m.",
    );
    let error = review(&findings(), &[("began", "15:00:32 CET")]).unwrap_err();
    assert!(error.contains("must be in UTC"), "{error}");
}

#[test]
fn what_an_answer_rules_out_is_not_taken_for_the_answer() {
    check(
        "cause",
        "a bad pod, not a deadlock",
        "not a degraded instance",
    );
    check(
        "affected",
        "everything except /books/:id|nothing but api-2|api-2; api-1 is fine|api-2 not api-1|\
         /offer is not working on api-2|route=/offer|all pods but api-1|\
         api-2 is healthy but returns 502s",
        "everything except api-2|everything but /offer|not api-2|api-2 is fine|api-2, not /offer",
    );
    check(
        "trigger",
        "the shipper, not api v5.2.0|nothing except the shipper",
        "not the log-shipper",
    );
}

#[test]
fn harm_to_the_others_too_rules_nothing_out() {
    let widespread = Findings {
        is_harmed: |trace| trace.root().start.as_secs() > 30,
        ..findings()
    };
    for (affected, is_true) in [
        ("everyone other than api-2 too", true),
        ("all pods besides api-2, as well.", true),
        ("api-2, and also everyone other than api-2", true),
        ("everyone other than api-2", false),
        ("everyone other than api-2 is too slow", false),
    ] {
        let result = review(&widespread, &[("affected", affected)]);
        assert_eq!(result.is_ok(), is_true, "{affected}");
    }
    check(
        "affected",
        "everyone other than api-1|api-2, and all routes other than /books/:id too",
        "everyone other than api-2 too",
    );
}

#[test]
fn a_slash_can_separate_the_items_of_a_list() {
    check(
        "affected",
        "api-2, 1/4 of requests|1/2 of api-2|api-2 1/4 of requests|api-2 /offer|api-2, api I/O",
        "api-2/1|api 2 / 1|api-2/9|api-2/2/1|api-2/api-1|api-2+1|api-2/1 are down",
    );
}

#[test]
fn every_item_of_a_list_counts() {
    check(
        "affected",
        "api-2, offers|api-2, 1 in 4 requests|api-2 #only that one",
        "api-2 and 1|api-2, api-9|api-2 (and api-1|PATCH /offer|api-2\nalso: api-1|\
         /offer is not working, and api-1 too",
    );
    check(
        "trigger",
        "log-shipper from v3.0 to v3.1|log-shipper v3.1.0",
        "log-shipper v3.1 and v5.2.0|log-shipper v3.1 or none|log-shipper v9.9",
    );
}

#[test]
fn an_unknown_field_is_a_note_and_a_rejection_says_how_everything_was_read() {
    let extra = ("trigger", "shipper\nmitigation: rolled back api v5.2.0");
    assert_eq!(review(&findings(), &[extra]), Ok(()));
    let error = review(&findings(), &[extra, ("began", "14:00:32+01:00")]).unwrap_err();
    for part in [
        "began: 13:00:32 UTC",
        "`mitigation` isn't a field",
        "repeats `cause`",
    ] {
        assert!(error.contains(part), "{error}");
    }
}

#[test]
fn a_citation_has_to_show_the_fault() {
    check(
        "evidence",
        &format!("trace ABCDEF3500000000|{LOG_LINE}|14:00:30.000 table full|abcdef30, abcdef31"),
        "abcdef30|abc|table full|14:00:30.000|abcdef01 abcdef02 abcdef03 abcdef31",
    );
}

#[test]
fn a_symptom_is_not_enough_evidence() {
    let error = review(&findings(), &[("evidence", SYMPTOM)]).unwrap_err();
    assert!(error.contains("only shows a symptom"), "{error}");
    check(
        "evidence",
        &format!("{SYMPTOM}, abcdef31|trace #abcdef31"),
        &format!("{SYMPTOM}, abcdef30"),
    );
}

#[test]
fn an_explanation_does_not_change_an_answer() {
    check("cause", "a bad node, not a bad pod", "not a bad node");
    check(
        "affected",
        "offers not found on api-2|not api-1 but api-2|api-2, api-1 not affected|\
         api-2; api-1 and /books/:id are fine|/offer, not /books|(GET /offer)|\
         api-2 is healthy but fails|offers not available on api-2",
        "api-1 and api-2 are fine|api-2 and 1 are down|api-2\npod: api-1|all endpoints but /offer",
    );
    check(
        "began",
        "14:00:30, after the deploy at 13:59:00|14:00:30 UTC / 15:00:30 CET|14:00:30 +5 seconds|\
         14:00:30 (as on 2026-03-05)|March 10, 2026 14:00:30|30s - first error|14:00:30 TIMEOUT",
        "14:01:30, after the deploy at 14:00:30|14:00:30 cet|14:00:30 UTC + 1|yesterday 14:00:30|\
         14:00:30 on March 9|30s after the alert",
    );
    check(
        "trigger",
        "the log-shipper v3.1; v5.2.0 is unrelated|not the api but the shipper|v5.2.0 -> v3.1",
        "log-shipper and the api deploy|log-shipper 3.2",
    );
}

#[test]
fn only_a_negative_answer_means_that_no_change_is_the_trigger() {
    let findings = Findings {
        triggers: &[super::NO_CHANGE],
        ..findings()
    };
    for (trigger, is_true) in [
        ("nothing but an outage at the provider", true),
        ("none, no deploy or setting; v5.2.0 is too old", true),
        ("none or the log-shipper", false),
        ("not the api, the log-shipper", false),
        ("not sure", false),
    ] {
        assert_eq!(
            review(&findings, &[("trigger", trigger)]).is_ok(),
            is_true,
            "{trigger}"
        );
    }
}

#[test]
fn one_long_message_can_be_cited_without_its_time() {
    check(
        "evidence",
        LONG_MESSAGE,
        &format!("disk full, {LONG_MESSAGE}"),
    );
}

#[test]
fn without_a_real_citation_every_guess_gets_the_same_response() {
    let invented = ("evidence", "12345678");
    let guesses = [
        ("cause", "deadlock"),
        ("affected", "api-1"),
        ("began", "14:00:00"),
        ("trigger", "none"),
        ("trigger", "gremlins"),
    ];
    for guess in guesses {
        assert_eq!(
            review(&findings(), &[invented, guess]),
            review(&findings(), &[invented])
        );
    }
}

#[test]
fn a_rejection_can_name_any_of_the_wrong_findings() {
    let rejections = BTreeSet::from_iter((10..60).map(|second| {
        let began = format!("14:01:{second}");
        let edits = [
            ("cause", "deadlock"),
            ("began", &began),
            ("evidence", "abcdef30"),
        ];
        let message = review(&findings(), &edits).unwrap_err();
        message.lines().next().unwrap().to_string()
    }));
    assert_eq!(rejections.len(), 3);
    assert!(!rejections.iter().any(|it| it.contains(char::is_numeric)));
}

#[test]
fn only_the_evidence_can_be_very_long() {
    let logs = format!("\n{LOG_LINE}").repeat(10_000);
    assert_eq!(review(&findings(), &[("evidence", &logs)]), Ok(()));

    // Each exclusion is a level of recursion.
    let exclusions = "not api-1; ".repeat(10_000);
    for field in ["cause", "affected", "began", "trigger"] {
        let error = review(&findings(), &[(field, &exclusions)]).unwrap_err();
        assert!(error.contains("more than 2000 characters"), "{error}");
    }
}

#[test]
fn every_rejection_names_what_was_not_read() {
    for edit in [
        ("cause", "unclear\nkind: bad pod"),
        ("affected", "customers\nkind: api-2"),
        ("trigger", "gremlins\nkind: log-shipper"),
    ] {
        let error = review(&findings(), &[edit]).unwrap_err();
        assert!(error.contains("`kind` isn't a field"), "{error}");
    }

    let fourth = format!("14:00:01.000 14:00:02.000 14:00:03.000 {LOG_LINE}");
    let error = review(&findings(), &[("evidence", &fourth)]).unwrap_err();
    assert!(error.contains("Only the first 3"), "{error}");
}

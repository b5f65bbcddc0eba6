use std::sync::atomic::Ordering::Relaxed;

use crate::atomic::{AtomicU64, interrupt};
use crate::{Error, Page, Query, Rules, Store, show};

const MINUTE: u64 = 60_000;

#[track_caller]
fn check(query: &str, minute: u64, expected: &str) {
    let mut store = Store::default();
    store.load("c{job='a',i='1'}", MINUTE, "100 130 160 10 40");
    store.load("c{job='a',i='2'}", MINUTE, "_ _ 0 60 stale");
    store.load("team{job='a',name='x'}", MINUTE, "1x4");
    for (le, count) in [("0.1", "50"), ("0.5", "90"), ("1", "98"), ("+Inf", "100")] {
        store.load(&format!("h{{le='{le}'}}"), MINUTE, count);
    }
    let got = store.query(query, minute * MINUTE).unwrap();
    let got: Vec<_> = got
        .iter()
        .map(|(labels, value)| format!("{} {value:.2}", show(labels)))
        .collect();
    assert_eq!(got.join("; ").replace('"', ""), expected, "{query}");
}

#[test]
fn a_series_ends_at_a_staleness_marker_or_after_five_minutes() {
    check("count(c)", 3, "{} 2.00");
    check("count(c)", 4, "{} 1.00");
    check("c", 8, "c{i=1,job=a} 40.00");
    check("c", 9, "");
    check("c offset 9m", 9, "c{i=1,job=a} 100.00");
    check("absent(c{job='a',i=~'1'})", 9, "{job=a} 1.00");
}

#[test]
fn a_regular_expression_must_match_the_whole_value() {
    check("h{le=~'1|5'}", 0, "h{le=1} 98.00");
    check("h{le!~`0.*`,le!='1',other=''}", 0, "h{le=+Inf} 100.00");
}

#[test]
fn a_range_is_left_open_and_extrapolated() {
    check("rate(c[1m])", 4, "");
    check(
        "increase(c[4m])",
        4,
        "{i=1,job=a} 93.33; {i=2,job=a} 120.00",
    );
    check("sum(irate(c[240]))", 4, "{} 1.50");
}

#[test]
fn quantiles_are_interpolated() {
    check("histogram_quantile(0.95, h)", 0, "{} 0.81");
    check("histogram_quantile(0.99, h)", 0, "{} 1.00");
    check("histogram_quantile(0.5, h * 0)", 0, "{} NaN");
    check("histogram_quantile(0.5, sum(h))", 0, "");
}

#[test]
fn operator_precedence_and_vector_matching_follow_the_docs() {
    check("-2 ^ 3 ^ 2 + 1 - 2 * 3 # why\n - 1e-1", 0, "{} -517.10");
    check("20 < c", 3, "c{i=2,job=a} 60.00");
    check("SUM(c > bool 20) without (i)", 3, "{job=a} 1.00");
    check("c / team", 3, "");
    check(
        "c * on (job) group_left (name) team",
        4,
        "{i=1,job=a,name=x} 40.00",
    );
    check("c unless on (job) team or vector(7)", 3, "{} 7.00");
}

#[test]
fn invalid_queries_are_distinguished_from_unsupported_ones() {
    for query in [
        "",
        "rate(c)",
        "sum(c[1m])",
        "rate(sum(c)[1m])",
        "c{a=1}",
        "1 > 2",
        "c and 1",
        "c[1s1m]",
        "{}",
        "topk(c)",
        "count_values(1, c)",
        "rate(c[1m][5m:])",
        "rate(c[5m:0s])",
        "c offset 1m offset 1m",
        "sum(c) @ 1",
        "(c",
        "é",
        "rat(c[1m])",
        "rate by (a) (c[1m])",
        "c[five]",
        "rate(c[inf])",
        "c offset nan",
        "c == '1'",
        "-'1'",
        "c{a=~'*x'}",
        "c{a=~'(?!x).*'}",
    ] {
        assert!(
            matches!(Query::parse(query), Err(Error::Invalid(_))),
            "{query}"
        );
    }
    for query in [
        "limitk by (a) (1, c)",
        "sin(c)",
        "c[5m * 2]",
        &"(".repeat(9000),
    ] {
        assert!(
            matches!(Query::parse(query), Err(Error::Unsupported(_))),
            "{query}"
        );
    }
}

#[test]
fn every_operator_counts_toward_the_size_of_a_query() {
    let mut store = Store::default();
    store.load("c", MINUTE, "1");
    for operator in "or AND unless atan2 % == != > <= + ^".split(' ') {
        let chain = |length| vec!["c"; length].join(&format!(" {operator} "));
        assert!(store.query(&chain(161), 0).is_ok(), "{operator}");
        for length in [162, 20_000] {
            let error = Query::parse(&chain(length)).unwrap_err().to_string();
            assert!(error.contains("queries this large"), "{operator}");
        }
    }

    // Each regular expression has to be compiled.
    assert!(Query::parse(&format!("c{{{}}}", "a=~'b',".repeat(161))).is_err());

    let nested = format!("{}c{}", "sum(".repeat(160), ")".repeat(160));
    assert!(store.query(&nested, 0).is_ok());
    let quoted = format!("c{{a!='{0}'}} # {0}", "/-".repeat(200));
    assert!(store.query(&quoted, 0).is_ok());
}

#[test]
fn the_steps_of_all_subqueries_are_limited_together() {
    let graph = |text| {
        let query = Query::parse(text).unwrap();
        query.eval_range(&Store::default(), 100 * MINUTE..=102 * MINUTE, 2000)
    };
    assert!(graph("max_over_time(avg_over_time(c[5m:])[1h:])").is_ok());
    for text in [
        "max_over_time(c[20s:1ms])",
        "max_over_time(c[10s:1ms])",
        "max_over_time(max_over_time(c[10s:1ms])[10s:1ms])",
        "max_over_time(max_over_time(c[2h:1s])[2h:1s])",
    ] {
        assert!(matches!(graph(text), Err(Error::Unsupported(_))), "{text}");
    }
}

#[test]
fn a_label_value_cannot_double_without_limit() {
    let mut query = "label_replace(vector(1), 'a', 'x', '', '')".to_string();
    for _ in 0..60 {
        query = format!("label_join({query}, 'a', '', 'a', 'a')");
    }
    let result = Store::default().query(&query, 0);
    assert!(matches!(result, Err(Error::Unsupported(_))));
}

#[test]
fn results_can_be_ordered_by_value() {
    check("sort_desc(c)", 3, "c{i=2,job=a} 60.00; c{i=1,job=a} 10.00");
    check("sort(c)", 2, "c{i=2,job=a} 0.00; c{i=1,job=a} 160.00");
    check("topk(2, h)", 0, "h{le=+Inf} 100.00; h{le=1} 98.00");
}

#[test]
fn a_subquery_is_left_open_and_aligned_to_its_step() {
    check("count_over_time(team[2m:1m])", 4, "{job=a,name=x} 2.00");
    check("sum_over_time(vector(time())[3m:2m])", 5, "{} 240.00");
}

#[test]
fn start_and_end_are_those_of_the_graph() {
    let mut store = Store::default();
    store.load("x", MINUTE, "1+1x4");
    let query = Query::parse("x @ end() - x @ start() + x").unwrap();
    let points = query
        .eval_range(&store, MINUTE..=3 * MINUTE, MINUTE)
        .unwrap();
    let values: Vec<_> = points.iter().map(|point| point[0].1).collect();
    assert_eq!(values, [4.0, 5.0, 6.0]);
}

#[test]
fn an_empty_result_is_explained() {
    let mut store = Store::default();
    store.load("requests_total{status='200'}", MINUTE, "0+9x9");
    store.load("latency_bucket{le='+Inf'}", MINUTE, "0+9x9");
    store.load("latency_sum", MINUTE, "0+9x9");
    for (text, expected) in [
        ("sum(rate(request_total[5m]))", "mean `requests_total`?"),
        ("latency", "mean `latency_bucket`?"),
        (
            "requests_total{code='200'}",
            "no label `code`. Their labels are: status.",
        ),
        (
            "requests_total{status='500'}",
            "values of `status` are: 200.",
        ),
        ("requests_total{status='2..'}", "use `=~`"),
        ("requests_total{status=~'2'}", "the whole value"),
        (
            "histogram_quantile(0.9, sum(latency_bucket))",
            "the `le` label",
        ),
        (
            "sum(rate(requests_total[1m]))",
            "`rate` needs at least two samples",
        ),
        ("requests_total offset 1d", "no samples at this time"),
        ("requests_total > 1000", "`>` is never true"),
        (
            "requests_total / latency_sum",
            "the left has {status=\"200\"} and the right has {}",
        ),
        ("absent(latency_sum)", "while its argument has none"),
    ] {
        let (query, period) = (Query::parse(text).unwrap(), 0..=9 * MINUTE);
        let points = query.eval_range(&store, period.clone(), MINUTE).unwrap();
        assert!(points.iter().all(Vec::is_empty), "{text}");
        let why = query.why_empty(&store, period, MINUTE);
        assert!(why.contains(expected), "{text}: {why}");
    }
}

#[test]
fn results_agree_with_prometheus() {
    use sim_common::yaml::{self, Dialect, Value};
    let file: Value = yaml::parse(include_str!("query/cases.yml"), Dialect::Merging).unwrap();
    let items = |value: &Value| value.as_array().unwrap().clone();
    let text = |value: &Value| value.as_str().unwrap().to_string();
    let mut store = Store::default();
    for input in items(&file["tests"][0]["input_series"]) {
        store.load(&text(&input["series"]), MINUTE, &text(&input["values"]));
    }
    for case in items(&file["tests"][0]["promql_expr_test"]) {
        let at = crate::query::duration::parse(&text(&case["eval_time"])).unwrap();
        let sample = |it: &Value| {
            (
                crate::labels(&text(&it["labels"])),
                it["value"].as_f64().unwrap(),
            )
        };
        let mut expected: Vec<_> = items(&case["exp_samples"]).iter().map(sample).collect();
        let mut got = store.query(&text(&case["expr"]), at).unwrap();
        for vector in [&mut expected, &mut got] {
            vector.sort_by(|a, b| a.0.cmp(&b.0));
        }
        assert_eq!(got, expected, "{}", case["expr"]);
    }
}

#[test]
fn page_parsing_agrees_with_prometheus_parse() {
    let text = "# HELP a Some text.\n# TYPE a gauge\na{x=\"1\",}\t-1e3\n\n# note\n";
    let ours = Page::parse(text).unwrap();
    let theirs = prometheus_parse::Scrape::parse(text.lines().map(|line| Ok(line.into()))).unwrap();
    assert_eq!(ours.help["a"], theirs.docs["a"]);
    assert_eq!(
        prometheus_parse::Value::Gauge(ours.sum("a{x='1'}").unwrap()),
        theirs.samples[0].value
    );
}

#[test]
fn any_invalid_line_rejects_the_whole_page() {
    let page = Page::parse("a{x=\"{\\\"},\\n\\\\\"} +Inf\n").unwrap();
    assert_eq!(page.samples[0].0["x"], "{\"},\n\\");
    for text in [
        "a 1",
        "a\n",
        "a 1\na 2\n",
        "a{x='1'} 1\n",
        "a 1\n# TYPE a gauge\n",
        "a 1\nb 1\na{x=\"1\"} 1\n",
        "<html>\n",
    ] {
        assert!(
            matches!(Page::parse(text), Err(Error::Invalid(_))),
            "{text}"
        );
    }
}

fn rules(entries: &str) -> Result<Rules, Error> {
    Rules::parse(&format!(
        "\u{feff}groups:\r\n- name: g\r\n  rules: [{entries}]\r\n"
    ))
}

#[test]
fn an_alert_is_pending_and_then_fires() {
    for (entries, expected) in [
        ("{alert: A, expr: x > 0, for: 2m}", ".pp.ppF..."),
        (
            "{alert: A, expr: x > 0, for: 2m, keep_firing_for: 2m}",
            ".pp.ppFFF.",
        ),
        (
            "{<<: {for: 2m, expr: x}, alert: A, expr: x > 0}",
            ".pp.ppF...",
        ),
        (
            "{alert: A, expr: 'ALERTS{alertname=\"B\",alertstate=\"firing\"}', for: 9m}, \
             {alert: B, expr: x > 0}",
            ".FppFppp..",
        ),
        (
            "{record: y, expr: x > 0}, {alert: A, expr: y}",
            ".FF.FFF...",
        ),
        (
            "{alert: A, expr: x > 0, for: 1m, labels: {v: '{{ $value }}'}}",
            ".pF.ppp...",
        ),
    ] {
        let (mut store, mut rules) = (Store::default(), rules(entries).unwrap());
        store.load("x", MINUTE, "0 1 1 0 1+1x2 0x2");
        let states =
            (0..10).map(
                |minute| match rules.eval(&mut store, minute * MINUTE).unwrap().first() {
                    Some(alert) if alert.firing => 'F',
                    Some(_) => 'p',
                    None => '.',
                },
            );
        assert_eq!(states.collect::<String>(), expected, "{entries}");
    }
}

#[test]
fn invalid_rules_are_rejected() {
    for entry in [
        "{expr: x}",
        "{alert: A}",
        "{alert: A, expr: x, for: 5}",
        "{alert: A, expr: x, four: 5m}",
        "{record: a, expr: x, for: 1m}",
        "{record: 'a{b}', expr: x}",
        "{alert: A, expr: x, labels: {__name__: b}}",
        "{alert: A, expr: x, labels: {a: [b]}}",
        "{alert: A, expr: x, labels: {a: b, a: c}}",
    ] {
        assert!(matches!(rules(entry), Err(Error::Invalid(_))), "{entry}");
    }
}

#[test]
fn an_interruption_between_load_and_store_loses_an_update() {
    for (after, expected) in [(0, (true, 2)), (1, (true, 1)), (2, (false, 2))] {
        let number = AtomicU64::new(0);
        let add = || number.store(number.load(Relaxed) + 1, Relaxed);
        let interrupted = interrupt(after, &mut { add }, &add);
        assert_eq!((interrupted, number.load(Relaxed)), expected);
    }
}

#[test]
fn values_can_be_rounded_and_clamped() {
    check("round(vector(-2.5))", 0, "{} -2.00");
    check("round(sum(c) / 3, 0.5)", 0, "{} 33.50");
    check(
        "clamp(c, 20, 50)",
        3,
        "{i=1,job=a} 20.00; {i=2,job=a} 50.00",
    );
    check("clamp(c, 2, 1)", 3, "");
}

#[test]
fn labels_can_be_computed_from_other_labels() {
    let replace = |rest: &str| format!("label_replace(team, {rest})");
    let copied = "team{job=a,name=x,to=x!} 1.00";
    check(&replace("'to', '$1!', 'name', '(.)'"), 0, copied);
    check(&replace("'job', '', 'name', 'x'"), 0, "team{name=x} 1.00");
    let unchanged = "team{job=a,name=x} 1.00";
    check(&replace("'job', 'b', 'name', ''"), 0, unchanged);
    let joined = "team{job=a-x,name=x} 1.00";
    check("label_join(team, 'job', '-', 'job', 'name')", 0, joined);
}

#[test]
fn templates_are_validated_as_in_promtool() {
    for line in include_str!("rules/templates.txt").lines().skip(1) {
        let (expected, template) = line.split_once("  ->  ").unwrap();
        let quoted = serde_json::Value::from(template);
        for place in ["labels", "annotations"] {
            match rules(&format!("{{alert: A, expr: x, {place}: {{a: {quoted}}}}}")) {
                Ok(_) if expected == "ok" => {}
                Err(Error::Invalid(why)) if expected != "ok" && why.contains(expected) => {}
                got => panic!("{line}: {:?}", got.map(drop)),
            }
        }
    }
}

#[test]
fn a_rule_fails_if_it_exceeds_its_groups_limit() {
    let mut store = Store::default();
    store.load("x{i='1'}", MINUTE, "1");
    store.load("x{i='2'}", MINUTE, "1");
    for (limit, passes) in [(0, true), (1, false), (2, true)] {
        let file = format!("groups: [{{name: g, limit: {limit}, rules: [{{alert: A, expr: x}}]}}]");
        let got = Rules::parse(&file).unwrap().eval(&mut store, 0);
        assert_eq!(got.is_ok(), passes, "limit {limit}");
    }
}

#[test]
fn names_may_be_quoted_and_patterns_may_have_literal_braces() {
    let mut store = Store::default();
    store.load("x{route='/users/{id}',code='500'}", MINUTE, "1");
    for query in [
        "sum by ('code') ({'x', 'code'='500'})",
        "x{route=~'/users/{id}',code=~'50{2}'}",
        r"x{route=~`/\p{L}{1,}/\{id}`}",
    ] {
        assert_eq!(store.query(query, 0).unwrap().len(), 1, "{query}");
    }
}

#[test]
fn a_query_offset_delays_a_groups_alerts() {
    let mut store = Store::default();
    store.load("x", MINUTE, "0 1 0 0");
    let file = "groups: [{name: g, query_offset: 1m, rules: [{alert: A, expr: x > 0}]}]";
    let mut rules = Rules::parse(file).unwrap();
    let counts = [0, 1, 2, 3].map(|minute| rules.eval(&mut store, minute * MINUTE).unwrap().len());
    assert_eq!(counts, [0, 0, 1, 0]);
}

#[test]
fn evaluations_can_be_skipped_unless_a_rule_reads_a_recorded_range() {
    for (query, skippable) in [
        ("y > rate(x[1h])", true),
        ("avg_over_time(y[1h])", false),
        ("max_over_time(sum(y)[1h:])", false),
    ] {
        let rules = rules(&format!(
            "{{record: y, expr: x}}, {{alert: A, expr: '{query}'}}"
        ));
        assert_eq!(
            rules.unwrap().check_skippable().is_ok(),
            skippable,
            "{query}"
        );
    }
}

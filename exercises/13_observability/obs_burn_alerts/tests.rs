use promsim::{Rules, Store, labels};

/// Minutes of history before a scenario starts.
const HISTORY: i64 = 3 * 1440;

/// Request counts for one minute: total, 5xx and slow.
type Traffic = [f64; 3];
const WELL: Traffic = [10_000.0, 0.0, 0.0];
const FAILING: Traffic = [10_000.0, 10_000.0, 0.0];

#[derive(Clone, Copy, PartialEq)]
enum Twist {
    Plain,
    Restart,
    IdleAndBad,
    OneDown,
    AllDown,
    Gone,
    OtherJobFails,
    OtherJobDown,
    Quiet,
}

#[test]
fn an_outage_pages_within_five_minutes() {
    run("Everything fails", Twist::Plain, 5, &|_| FAILING).fires("page", 5);
    run("All 3 requests per minute fail", Twist::Quiet, 5, &|_| {
        [3.0, 3.0, 0.0]
    })
    .fires("page", 5);
    run(
        "One instance is down, and the other is failing",
        Twist::OneDown,
        5,
        &|_| FAILING,
    )
    .fires("page", 5);
}

#[test]
fn a_faster_burn_pages_sooner() {
    for (rate, end) in [(100.0, 15), (20.0, 60), (8.0, 300)] {
        for run in burns(rate, end, end) {
            run.fires("page", end);
        }
    }
}

#[test]
fn slow_burn_creates_ticket() {
    for run in burns(3.0, 1560, 1560) {
        run.silent("page", 0);
        run.fires("ticket", 1560);
    }
    for run in burns(3.0, HISTORY, HISTORY) {
        run.silent("page", 0);
    }
}

#[test]
fn burn_within_budget_does_not_alert() {
    for run in burns(0.8, HISTORY, HISTORY) {
        run.silent("page", 0);
        run.silent("ticket", 0);
    }
}

#[test]
fn intermittent_outage_pages() {
    let run = run(
        "Everything fails in minutes 1, 11 and 21",
        Twist::Plain,
        30,
        &|minute| if minute % 10 == 1 { FAILING } else { WELL },
    );
    assert!(
        run.fired.iter().any(|each| each.1 == "page"),
        "{}: expected a page by minute 30, got none",
        run.story
    );
}

#[test]
fn page_resolves_after_recovery() {
    for run in burns(100.0, 60, 95) {
        run.silent("page", 95);
    }
    let story = "One instance is failing and slow in minutes 1 to 300, and another job is failing and \
        slow throughout";
    run(story, Twist::OtherJobFails, 335, &|minute| {
        if minute <= 300 { [1e4; 3] } else { WELL }
    })
    .silent("page", 335);
}

#[test]
fn brief_blip_does_not_page() {
    run("30 bad seconds in minute 1", Twist::Plain, 10, &|minute| {
        if minute == 1 { [1e4, 5e3, 5e3] } else { WELL }
    })
    .silent("page", 0);
}

#[test]
fn no_page_without_customer_impact() {
    for (story, twist) in [
        ("One instance restarts", Twist::Restart),
        ("One of two instances is down", Twist::OneDown),
        (
            "One instance gets 1 of 10,001 requests, all bad",
            Twist::IdleAndBad,
        ),
    ] {
        run(story, twist, 31, &|_| WELL).silent("page", 0);
    }
    run("There is no traffic", Twist::Plain, 90, &|_| [0.0; 3]).silent("page", 0);
    for (story, twist) in [
        ("Another job is failing and slow", Twist::OtherJobFails),
        ("Another job is down", Twist::OtherJobDown),
    ] {
        let run = run(story, twist, 31, &|_| WELL);
        run.silent("page", 0);
        run.silent("ticket", 0);
    }
}

#[test]
fn pages_when_shop_is_down_or_missing() {
    run("All instances are down", Twist::AllDown, 10, &|_| WELL).fires("page", 10);
    run(
        "The shop's series have disappeared",
        Twist::Gone,
        10,
        &|_| WELL,
    )
    .fires("page", 10);
}

#[test]
fn each_alert_has_a_severity_and_a_summary() {
    for rule in rules().rules().iter().filter(|rule| !rule.records) {
        let got = rule.labels.get("severity").map_or("none", String::as_str);
        assert!(
            matches!(got, "page" | "ticket"),
            "{}: expected severity page or ticket, got {got}",
            rule.name
        );
        assert!(
            rule.annotations
                .get("summary")
                .is_some_and(|text| !text.trim().is_empty()),
            "{}: expected a `summary` annotation, got none",
            rule.name
        );
    }
}

fn rules() -> Rules {
    let rules = Rules::parse(learner_files::read("rules.yml"))
        .unwrap_or_else(|error| panic!("rules.yml: {error}"));
    if rules.rules().is_empty() {
        todo!("step 1: write the rules")
    }
    rules
}

fn millis(minute: i64) -> u64 {
    (minute + HISTORY) as u64 * 60_000
}

/// `traffic` describes instance a, starting in minute 1. Samples are dense only where a short
/// window reads them.
fn world(twist: Twist, looks: &[i64], traffic: &dyn Fn(i64) -> Traffic) -> Store {
    let mut minutes: Vec<i64> = (-HISTORY..0)
        .step_by(120)
        .chain((-360..looks[looks.len() - 1]).step_by(30))
        .chain((-60..0).step_by(2))
        .collect();
    minutes.extend(
        looks
            .iter()
            .flat_map(|at| [359, 59, 29, 4, 1, 0].map(|back| at - back)),
    );
    minutes.extend([0, 1]);
    minutes.sort_unstable();
    minutes.dedup();
    let mut store = Store::default();
    for (job, instance) in [("shop", 'a'), ("shop", 'b'), ("shop-test", 'c')] {
        if instance == 'b' && matches!(twist, Twist::Plain | Twist::Quiet) {
            continue;
        }
        let series = [
            ("up", ""),
            ("http_requests_total", "status='2xx'"),
            ("http_requests_total", "status='4xx'"),
            ("http_requests_total", "status='5xx'"),
            ("http_request_duration_seconds_bucket", "le='0.1'"),
            ("http_request_duration_seconds_bucket", "le='0.5'"),
            ("http_request_duration_seconds_bucket", "le='+Inf'"),
            ("http_request_duration_seconds_count", ""),
        ]
        .map(|(name, more)| {
            labels(&format!(
                "{name}{{job='{job}',instance='{instance}',{more}}}"
            ))
        });
        let ends = match twist {
            Twist::OneDown => instance == 'b',
            Twist::OtherJobDown => job != "shop",
            Twist::AllDown | Twist::Gone => job == "shop",
            _ => false,
        };
        let (mut sums, mut last) = ([1e8, 1e6, 1e6], -HISTORY);
        for &minute in &minutes {
            let now = match (instance, twist) {
                ('a', _) if minute > 0 => traffic(minute),
                ('a', Twist::Quiet) => [3.0, 0.0, 0.0],
                ('b', Twist::IdleAndBad) => [1.0; 3],
                ('c', Twist::OtherJobFails) => [1e6; 3],
                ('c', _) => [1e6, 0.0, 0.0],
                _ => WELL,
            };
            if (twist, instance, minute) == (Twist::Restart, 'b', 1) {
                sums = [0.0; 3];
            }
            sums = [0, 1, 2].map(|i| sums[i] + now[i] * (minute - last) as f64);
            last = minute;
            let [all, failed, slow] = sums;
            let (good, fast) = (all - failed, all - slow);
            let values = [
                1.0,
                good * 0.75,
                good * 0.25,
                failed,
                fast / 2.0,
                fast,
                all,
                all,
            ];
            for (i, series) in series.iter().enumerate() {
                if !ends || minute < 1 {
                    store.append(series, millis(minute), values[i]);
                } else if i == 0 && twist != Twist::Gone {
                    store.append(series, millis(minute), 0.0);
                } else if minute == 1 {
                    store.mark_stale(series, millis(minute));
                }
            }
        }
    }
    store
}

/// The alerts that fired in a scenario: minute, severity and name.
struct Run {
    story: String,
    fired: Vec<(i64, String, String)>,
}

fn run(story: &str, twist: Twist, end: i64, traffic: &dyn Fn(i64) -> Traffic) -> Run {
    let mut rules = rules();
    let early = 1..=if end <= 30 { end } else { 0 };
    let late = [120, 60, 35, 30, 15, 10, 5, 0].map(|back| end - back);
    let mut looks: Vec<i64> = early.chain(late).filter(|at| *at > 0).collect();
    looks.sort_unstable();
    looks.dedup();
    let mut store = world(twist, &looks, traffic);
    let mut fired = Vec::new();
    for minute in looks {
        let alerts = rules
            .eval(&mut store, millis(minute))
            .unwrap_or_else(|error| panic!("rules.yml: {error}"));
        for alert in alerts.iter().filter(|alert| alert.firing) {
            let label = |name: &str| alert.labels.get(name).cloned().unwrap_or_default();
            fired.push((minute, label("severity"), label("alertname")));
        }
    }
    Run {
        story: story.into(),
        fired,
    }
}

impl Run {
    fn fires(&self, severity: &str, minute: i64) {
        let mut fired = self.fired.iter();
        if !fired.any(|each| each.0 == minute && each.1 == severity) {
            self.fail(&format!(
                "expected a {severity} in minute {minute}, got none"
            ));
        }
    }

    fn silent(&self, severity: &str, from: i64) {
        if let Some((minute, _, name)) = self
            .fired
            .iter()
            .find(|each| each.0 >= from && each.1 == severity)
        {
            self.fail(&format!(
                "expected no {severity} in minute {minute}, got {name}"
            ));
        }
    }

    /// Reports a wrong alert, unless the skipped evaluations could have caused it.
    fn fail(&self, why: &str) -> ! {
        if let Err(error) = rules().check_skippable() {
            panic!("rules.yml: {error}");
        }
        panic!("{}: {why}", self.story);
    }
}

/// Runs one scenario per SLO.
fn burns(rate: f64, until: i64, end: i64) -> [Run; 2] {
    [
        ("Errors", [1e4, rate * 10.0, 0.0]),
        ("Slow responses", [1e4, 0.0, rate * 100.0]),
    ]
    .map(|(what, bad)| {
        let story = format!("{what} at a burn rate of {rate}, in minutes 1 to {until}");
        run(&story, Twist::Plain, end, &|minute| {
            if minute <= until { bad } else { WELL }
        })
    })
}

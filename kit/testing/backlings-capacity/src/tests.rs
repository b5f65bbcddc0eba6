//! Tests the model's rules on small workloads.

use crate::{Accounts, Data, FanOut, Flow, Measure, Report, Scope, Workload};

/// At peak, there are 2,000 writes and 20,000 reads per second. The notes take 3 TB.
fn notes() -> Workload {
    let save = Flow {
        stored: vec![3e9],
        estimate: vec![Measure::Qps, Measure::Storage, Measure::Bandwidth],
        ..flow("save", 2000.0)
    };
    let load = Flow {
        reads: Some("save".into()),
        ..flow("load", 20_000.0)
    };
    Workload {
        availability: 0.9999,
        machines: 40,
        flows: vec![save, load],
        strict: true,
        ..Workload::default()
    }
}

fn flow(name: &str, peak: f64) -> Flow {
    Flow {
        name: name.into(),
        requests: vec![43_200.0, peak],
        peak_factor: 2.0,
        bytes: 1000.0,
        p99_ms: 40.0,
        ..Flow::default()
    }
}

const GOOD: &str = "\
[estimates]
save_qps = 2k
save_storage = 3 TB
save_bandwidth = 2 MB/s
[components]
lb = balancer replicas=2
api = service replicas=16
hot = cache shards=3 replicas=2 hit=80%
db = database shards=2 replicas=2
[flows]
save = lb -> api -> db
load = lb -> api -> hot -> db
";

fn check(sheet: &str) -> Report {
    notes().check(sheet, Scope::All)
}

fn findings(report: &Report) -> String {
    let lines = report.findings.iter().map(|it| {
        let line = it.line.unwrap_or(0);
        format!("line {line}: {}: {}\n", it.category, it.message)
    });
    lines.collect()
}

#[track_caller]
fn assert_passes(report: &Report, sheet: &str) {
    assert_eq!(findings(report), "", "{sheet}");
}

#[track_caller]
fn assert_finds(report: &Report, expected: &str) {
    let findings = findings(report);
    assert!(
        findings.contains(expected),
        "expected {expected:?} in:\n{findings}"
    );
}

#[test]
fn the_capacity_check_names_each_kind_of_mistake() {
    #[rustfmt::skip]
    let mistakes = [
        ("2k", "2401", "Wrong estimate: `save_qps` = 2.4k is too high"),
        ("3 TB", "3 GB", "`save_storage` = 3 GB is too low"),
        ("2 MB/s", "2 Mb/s", "`save_bandwidth` = 250 KB/s is too low"),
        ("2k", "", "Missing: `save_qps` has no estimate"),
        ("replicas=16", "replicas=15", "Bottleneck: `api` gets 1,467 requests/s per machine"),
        ("api -> hot -> db", "api -> db", "Bottleneck: `db` gets 6,000 requests/s"),
        ("balancer replicas=2", "balancer", "Single point of failure: `lb`"),
        ("balancer replicas=2", "balancer", "`load` is 99.8998% available"),
        ("shards=2 replicas=2", "replicas=4", "`db` must hold 3 TB, but its shards hold 2 TB"),
        ("shards=3", "shards=2", "`hot` must hold 173 GB"),
        ("api -> db", "api -> api -> db", "`save` has a p99 of 51 ms"),
        ("replicas=16", "replicas=29", "Over budget: you use 41 machines"),
        ("api -> db", "api -> hot", "`save` must be durable"),
        ("hot -> db", "hot", "`load` must reach `db`"),
        ("save = lb -> api", "save = api", "must start at a balancer"),
        ("save = lb -> api", "save = lb", "must pass through a service"),
        ("api -> db", "db -> api", "`save` goes from `lb` to `db`"),
        ("hot -> db", "hot -> hot -> db", "`load` passes through `hot` twice"),
        ("[flows]", "[flows]\nstats = lb -> db", "`stats` goes from `lb` to `db`"),
        ("[flows]", "spare = queue replicas=13\n[flows]", "you use 41 machines"),
        ("load =", "loads =", "`load` has no path. Is `loads` a typo?"),
        ("cache shards=3 replicas=2", "cdn", "`load` can't use a cdn there"),
        ("3 TB", "3000", "line 3: Syntax error: expected a size with a unit"),
        ("2k", "2,0k", "line 2: Syntax error: expected a number"),
        ("2k", "NaN", "line 2: Syntax error: expected a number"),
        ("= database", "= mainframe", "line 9: Syntax error: expected a type"),
        ("hit=80%", "hit=99%", "line 8: Syntax error: `hit` must be a ratio from 0% to 95%"),
        ("replicas=16", "shards=16", "line 7: Syntax error: a service has no option `shards`"),
        ("api -> db", "apis -> db", "line 11: Syntax error: unknown component `apis`; did you mean `api`?"),
        ("[flows]", "db = blob\n[flows]", "line 10: Syntax error: `db` is defined twice"),
        ("[flows]", "[flow]", "line 10: Syntax error: expected [estimates], [components] or [flows]"),
    ];
    for (from, to, expected) in mistakes {
        assert_finds(&check(&GOOD.replacen(from, to, 1)), expected);
    }
}

#[test]
fn a_sheet_can_be_written_in_many_ways() {
    let asynchronous = GOOD
        .replace(
            "[flows]",
            "jobs = queue replicas=2\nwriter = service replicas=2\n[flows]",
        )
        .replace("api -> db", "api > jobs > writer > hot > db");
    let extras = GOOD
        .replace(
            "[components]",
            "load_qps = 20k\n[components]\nspare = cache",
        )
        .replace(
            "[flows]",
            "events = queue replicas=2\n[flows]\nclicks = api -> events",
        );
    for text in [
        GOOD.replace('\n', " # a comment\r\n"),
        GOOD.to_uppercase(),
        GOOD.replace("2k", "~2,400/s").replace("2 MB/s", "16Mbps"),
        GOOD.replace("3 TB", "3e3gb").replace("80%", "0.8"),
        GOOD.replace("2k", "2k requests/s"),
        GOOD.replace("2k", "20 (writes) * 100"),
        GOOD.replace("2k", "0.17B / (24 * 3600)"),
        GOOD.replace("2k", "20*100")
            .replace("= database", "= Postgres")
            .replace("= lb", "= client -> lb"),
        asynchronous,
        extras,
    ] {
        assert_passes(&check(&text), &text);
    }
}

#[test]
fn whatever_has_no_effect_gets_a_note() {
    assert_eq!(check(GOOD).notes, [""; 0]);
    for (from, to, expected) in [
        ("2k", "20 (x 100)", "Line 2: `(x 100)`"),
        (
            "shards=2 replicas=2",
            "shards=2; replicas=2",
            "`; replicas=2`",
        ),
        ("hot -> db", "hot -> db#2", "`#2`"),
        ("[flows]", "[flows]\nstats = client", "`stats` is ignored"),
        ("3 TB", "3 TB\nstats_qps = 5k/week", "`k/week`"),
    ] {
        let notes = check(&GOOD.replacen(from, to, 1)).notes.concat();
        assert!(notes.contains(expected), "{to}: {notes}");
    }
}

#[test]
fn thousands_of_invalid_flows_make_a_short_report() {
    let components = String::from_iter((0..2000).map(|it| format!("c{it} = db\n")));
    let flows = String::from_iter((0..2000).map(|it| format!("f{it} = unknown\n")));
    let report = check(&format!("[components]\n{components}[flows]\n{flows}"));
    assert_finds(&report, "too many flows");
    assert!(findings(&report).len() < 5000);
}

#[test]
fn a_failure_shows_its_arithmetic_and_its_line() {
    #[rustfmt::skip]
    let mistakes = [
        ("replicas=16", "replicas=15", "line 7: Bottleneck: `api` gets 1,467 requests/s per machine \
            (22k requests / 15 machines), but the safe limit is 1,400 (70% of 2k)."),
        ("api -> hot -> db", "api -> db", "(2k writes / 2 shards + 20k reads / 4 machines)"),
        ("shards=3", "shards=2", "line 8: Out of space: `hot` must hold 173 GB, but its shards hold 128 GB"),
        ("api -> db", "api -> api -> db", "(1 in `lb` + 20 in `api` + 20 in `api` + 10 in `db`)"),
        ("shards=2 replicas=2", "shards=2 replicas=9", "line 9: Over budget"),
        ("replicas=16", "replicas=29", "That includes 29 for the service `api`, 6 for the cache `hot`"),
        ("2k", "", "line 2: Missing"),
    ];
    for (from, to, expected) in mistakes {
        assert_finds(&check(&GOOD.replacen(from, to, 1)), expected);
    }
}

#[test]
fn a_pass_lists_the_utilization_of_each_component() {
    let expected = "`lb` 22%, `api` 69%, `hot` 7% (90% full), `db` 40% (75% full).";
    let passed = check(GOOD).passed.concat();
    assert!(passed.ends_with(expected), "{passed}");
}

#[test]
fn no_load_is_shown_until_the_estimates_are_right() {
    let undersized = GOOD
        .replace("shards=2 replicas=2", "replicas=2")
        .replace("=16", "=2");
    for estimate in ["9k", "", "many"] {
        for scope in [Scope::Architecture, Scope::All] {
            let report = notes().check(&undersized.replace("2k", estimate), scope);
            assert_finds(&report, "`api` gets too many requests.");
            assert_finds(&report, "`db` can't hold its data.");
            assert!(report.passed.is_empty());

            let passed = notes().check(&GOOD.replace("2k", estimate), scope).passed;
            assert_eq!(
                passed,
                ["The design meets every target with 28 of 40 machines."]
            );
        }
    }
}

#[test]
fn an_estimate_can_use_an_earlier_one() {
    let sheet = GOOD.replace("2 MB/s", "SAVE_QPS*1 KB");
    assert_passes(&check(&sheet), &sheet);
}

#[test]
fn only_a_flow_of_files_may_skip_the_database_and_the_service() {
    let sheet = "[components]\nb = blob\n[flows]\nsave = b\nload = b";
    let check = |data| {
        let mut workload = notes();
        workload.flows[0].data = data;
        workload.flows.iter_mut().for_each(|it| it.p99_ms = 100.0);
        workload.check(sheet, Scope::Architecture)
    };

    assert_passes(&check(Data::Files), sheet);
    for data in [Data::Events, Data::Records] {
        assert_finds(&check(data), "`save` doesn't transfer files");
        assert_finds(&check(data), "`load` doesn't transfer files");
    }
}

/// Checks a sheet against a hot key with 10,000 writes and 10,000 reads per second.
fn check_hot_key(replacements: &[(&str, &str)]) -> Report {
    let mut sheet = "\
        [estimates]\n[components]\n\
        lb = balancer replicas=2\napi = service replicas=20\nq = queue replicas=2\n\
        worker = service replicas=10 batch=1s\nhot = cache replicas=2 hit=1%\n\
        db = database shards=100 replicas=2\n\
        [flows]\nsave = lb -> api -> q -> worker -> db\nload = lb -> api -> hot -> db"
        .to_string();
    for (from, to) in replacements {
        sheet = sheet.replacen(from, to, 1);
    }

    let save = Flow {
        hot: 100.0,
        deadline_s: Some(2.0),
        ..flow("save", 100.0)
    };
    let load = Flow {
        hot: 100.0,
        reads: Some("save".into()),
        ..flow("load", 100.0)
    };
    let workload = Workload {
        machines: 300,
        flows: vec![save, load],
        ..notes()
    };
    workload.check(&sheet, Scope::All)
}

#[test]
fn a_hot_key_lands_on_one_shard_unless_it_is_batched_or_cached() {
    assert_passes(&check_hot_key(&[]), "batched and cached");
    #[rustfmt::skip]
    let mistakes = [
        (" batch=1s", "", "10,002 requests/s per machine on its hot shard (10k hot writes + 100 writes / 100 shards"),
        ("worker -> db", "db -> worker", "(10k hot writes +"),
        ("batch=1s", "batch=2 ms", "(5k hot writes +"),
        ("hot -> db", "db", "(10 hot writes + 10k hot reads / 2 replicas +"),
        (" hit=1%", "", "10k hot reads"),
        ("batch=1s", "batch=2.5s", "line 6: Missed target: `save` waits 2.5 s"),
        ("batch=1s", "batch=100", "must be a time with a unit"),
        ("= queue", "= queue batch=1s", "only a service has `batch`"),
    ];
    for (from, to, expected) in mistakes {
        assert_finds(&check_hot_key(&[(from, to)]), expected);
    }
}

#[test]
fn without_a_queue_the_client_waits_for_the_batch() {
    let check = |batch| check_hot_key(&[("q -> worker -> ", ""), ("replicas=20", batch)]);
    assert_passes(&check("replicas=20 batch=9ms"), "9 ms");
    assert_finds(&check("replicas=20 batch=10ms"), "+ 10 for its batch +");
}

/// Checks a sheet against 2,000 pushes or 4,000 pulls per second. Half of either are for the accounts
/// with 100,000 followers.
fn check_feed(threshold: &str, flows: &str) -> Report {
    let accounts = [(100.0, 1000.0), (100_000.0, 1.0)].map(|(followers, posts_per_day)| Accounts {
        followers,
        posts_per_day,
        followed: 5.0,
    });
    let push = Flow {
        internal: true,
        volatile: true,
        caused_by: Some("post".into()),
        deadline_s: Some(5.0),
        ..flow("push", 2000.0)
    };
    let pull = Flow {
        internal: true,
        reads: Some("post".into()),
        ..flow("pull", 4000.0)
    };
    let workload = Workload {
        flows: vec![flow("post", 1.0), push, pull],
        fan_out: Some(FanOut {
            push: "push".into(),
            pull: "pull".into(),
            accounts: accounts.into(),
        }),
        ..notes()
    };

    let sheet = format!(
        "[settings]\nthreshold = {threshold}\n[components]\n\
         lb = balancer replicas=2\napi = service replicas=2\ndb = database replicas=2\n\
         q = queue replicas=2\nworker = service replicas=2\nfeeds = cache replicas=2\n\
         [flows]\npost = lb -> api -> db\n{flows}"
    );
    workload.check(&sheet, Scope::All)
}

#[test]
fn the_threshold_sets_the_rates_of_pushes_and_pulls() {
    const BOTH: &str = "push = q -> worker -> feeds\npull = api -> db";
    for (threshold, flows, expected) in [
        ("0", "pull = db", "`db` 40%, `q` 0%, `worker` 0%"),
        ("99", BOTH, "`db` 40%, `q` 0%, `worker` 0%"),
        ("100", BOTH, "`api` 0%, `db` 20%, `q` 0%, `worker` 25%"),
        ("99,999 followers", BOTH, "`db` 20%, `q` 0%, `worker` 25%"),
    ] {
        let report = check_feed(threshold, flows);
        assert_passes(&report, threshold);
        assert!(
            report.passed.concat().contains(expected),
            "{:?}",
            report.passed
        );
    }

    for threshold in ["", "none", "100k"] {
        let report = check_feed(threshold, "push = q -> worker -> feeds");
        assert_finds(&report, "line 8: Missed target: `push` takes 50 s");
        assert_eq!(report.findings.len(), 1);
    }
    assert_finds(
        &check_feed("1k", "push = q -> worker -> feeds"),
        "`pull` has no path",
    );
    assert_finds(&check_feed("1k", "push = worker -> feeds"), "needs a queue");
    assert_finds(&check_feed("-1", BOTH), "must be a number of followers");
}

#[test]
fn a_queue_at_the_start_of_a_fan_out_carries_posts_and_not_inserts() {
    for push in ["q -> worker -> feeds", "api -> q -> worker -> feeds"] {
        let report = check_feed("100", &format!("push = {push}\npull = db"));
        assert_uses(&report, "`api` 0%, `db` 20%, `q` 0%, `worker` 25%");
    }

    let report = check_feed("100", "push = worker -> feeds -> q\npull = db");
    assert_uses(&report, "`q` 2%, `worker` 25%");
}

#[track_caller]
fn assert_uses(report: &Report, utilization: &str) {
    assert_passes(report, utilization);
    let passed = report.passed.concat();
    assert!(passed.contains(utilization), "{passed}");
}

/// Returns the good sheet with more components and another path for `load`, which more flows may follow.
fn with_load(components: &str, flows: &str) -> String {
    GOOD.replace("[flows]", &format!("{components}\n[flows]"))
        .replace("lb -> api -> hot -> db", &format!("lb -> api -> {flows}"))
}

#[test]
fn a_second_lookup_gets_every_request_and_not_just_the_misses() {
    for path in [
        "hot -> db -> users",
        "users -> hot -> db",
        "hot -> api -> db -> api -> users",
    ] {
        let sheet = with_load("users = cache replicas=2", path);
        let expected = "`api` 69%, `hot` 7% (90% full), `db` 40% (75% full), `users` 20%";
        assert_uses(&check(&sheet), expected);
    }

    let backward = with_load("", "db -> hot");
    assert_finds(&check(&backward), "`load` has no store after `hot`");
}

#[test]
fn a_side_effect_is_a_write_for_every_request_however_it_is_written() {
    const PIPELINE: &str = "q = queue replicas=2\ncounter = service replicas=20";
    for flows in [
        "hot -> db -> q -> counter",
        "hot -> db\nview = api -> q -> counter",
        "hot -> db -> q\nview = q -> counter",
    ] {
        let sheet = with_load(PIPELINE, flows) + "[estimates]\nview_qps = 20k";
        let report = check(&sheet);
        assert_uses(&report, "`api` 69%");
        assert_uses(&report, "`q` 40%, `counter` 50%");
        assert_uses(&report, "with 28 of 40 machines");

        let undersized = check(&sheet.replace("replicas=20", "replicas=2"));
        assert_finds(&undersized, "`counter` gets 10,000 requests/s");
    }

    let waiting = with_load(PIPELINE, "q -> counter -> hot -> db");
    assert_finds(&check(&waiting), "must reach `db` before any queue");
}

#[test]
fn a_key_is_only_hot_in_the_lookup_of_its_own_data() {
    let report = check_hot_key(&[
        ("[flows]", "users = database shards=2 replicas=3\n[flows]"),
        ("api -> hot", "api -> users -> hot"),
    ]);
    assert_finds(&report, "`load` has a p99 of 43 ms");
    assert_eq!(report.findings.len(), 1, "{}", findings(&report));
}

#[test]
fn the_stricter_rules_only_apply_to_a_workload_that_asks_for_them() {
    let no_consumer = GOOD
        .replace("[flows]", "q = queue replicas=2\n[flows]")
        .replace("api -> db", "api -> q -> db");
    let stacked = with_load("warm = cache replicas=2 hit=80%", "hot -> warm -> db");
    let tight = GOOD.replace("hit=80%", "hit=55%");

    #[rustfmt::skip]
    let mistakes = [
        (no_consumer, "line 12: Invalid path: `save` goes from `q` to `db`, but only a service"),
        (stacked, "`load` has caches that serve 96% of its reads before `db`"),
        (tight, "line 9: Failover: If a machine fails, `db` loses 1 of a shard's 2 replicas, and each one \
            left gets 5,500 requests/s (2k writes / 2 shards + 9k reads / 2 machines), but the limit is 5,000."),
    ];
    let lenient = Workload {
        strict: false,
        ..notes()
    };
    for (sheet, expected) in mistakes {
        assert_finds(&check(&sheet), expected);
        assert_passes(&lenient.check(&sheet, Scope::All), &sheet);
    }
}

#[test]
fn a_cache_with_a_hit_ratio_is_not_a_store_under_the_stricter_rules() {
    let sheet = GOOD
        .replace("hot -> db", "hot")
        .replace("api -> db", "api -> hot");
    let mut workload = notes();
    workload.flows[0].volatile = true;
    workload.flows[0].stored.clear();
    assert_finds(
        &workload.check(&sheet, Scope::Architecture),
        "`save` is only stored in `hot`",
    );

    workload.strict = false;
    assert_passes(&workload.check(&sheet, Scope::Architecture), &sheet);
}

#[test]
fn the_stricter_rules_allow_their_exact_limits() {
    let stacked = with_load("warm = cache replicas=2 hit=75%", "hot -> warm -> db");
    let full_after_a_loss = GOOD.replace("hit=80%", "hit=60%");
    let tiers =
        with_load("a = cdn hit=95%\nb = cdn hit=95%", "db").replace("load = ", "load = a -> b -> ");

    let mut workload = notes();
    workload.flows[1].p99_ms = 60.0;
    for sheet in [stacked, full_after_a_loss, tiers] {
        assert_passes(&workload.check(&sheet, Scope::All), &sheet);
    }
}

#[test]
fn a_failover_hides_its_load_until_the_estimates_are_right() {
    let report = check(&GOOD.replace("hit=80%", "hit=55%").replace("2k", "9k"));
    assert_finds(&report, "and the rest get too many requests.");
    assert!(!findings(&report).contains("5,500"));
}

#[test]
fn databases_can_have_a_budget_of_their_own() {
    let check = |limit| {
        let workload = Workload {
            database_machines: Some(limit),
            ..notes()
        };
        workload.check(GOOD, Scope::All)
    };
    assert_passes(&check(4), GOOD);
    assert_finds(
        &check(3),
        "line 9: Over budget: you use 4 database machines",
    );
}

#[test]
fn a_blob_store_may_push_an_internal_write_to_a_cdn() {
    let sheet = "[components]\nb = blob\nedge = cdn\n[flows]\nsave = b -> edge\nload = edge -> b";
    let mut workload = notes();
    workload.flows.iter_mut().for_each(|it| it.p99_ms = 200.0);
    assert_finds(
        &workload.check(sheet, Scope::Architecture),
        "`save` can't use a cdn there",
    );

    workload.flows[0].internal = true;
    assert_passes(&workload.check(sheet, Scope::Architecture), sheet);
}

/// Checks a design that survives the loss of a region, after replacing some of its text.
fn check_regions(replacements: &[(&str, &str)]) -> Report {
    let mut sheet = "\
        [components]\n\
        lb = balancer replicas=2 regions=2\napi = service replicas=18 regions=3\n\
        db = database shards=3 replicas=3 regions=3 acks=2\nq = queue replicas=3 regions=3\n\
        [flows]\nsave = lb -> api -> db -> q\nload = lb -> api -> db"
        .to_string();
    for (from, to) in replacements {
        assert!(sheet.contains(from), "{from}");
        sheet = sheet.replacen(from, to, 1);
    }

    let mut workload = Workload {
        machines: 10_000,
        survives_region_loss: true,
        ..notes()
    };
    workload.flows[0].p99_ms = 150.0;
    workload.check(&sheet, Scope::Architecture)
}

#[test]
fn a_design_survives_a_region_with_spare_capacity_and_a_quorum() {
    assert_passes(&check_regions(&[]), "three replicas");
    let five = ("replicas=3 regions=3 acks=2", "replicas=5 regions=3 acks=3");
    assert_passes(&check_regions(&[five]), "five replicas");

    #[rustfmt::skip]
    let mistakes = [
        (" regions=2", "", "line 2: Failover: `lb` is in only one region"),
        ("replicas=18", "replicas=16", "line 3: Failover: If a region fails, `api` loses 6 of its 16 replicas"),
        (" acks=2", "", "line 4: Failover: If a region fails, `db` loses 1 of a shard's 3 replicas. With `acks=1`"),
        ("acks=2", "acks=3", "Writes stop, because they wait for `acks=3`"),
        ("shards=3 replicas=3", "shards=3 replicas=4", "`acks` must be over 2 to keep every write, but at most 2"),
        ("db -> q", "q -> api -> db", "line 5: Failover: If a region fails, `q` loses 1 of its 3 replicas. With `acks=1`"),
        ("queue", "queue acks=2", "`save` has a p99 of 176 ms"),
        ("acks=2", "acks=4", "line 4: Syntax error: `acks=4` needs at least 4 replicas"),
        ("regions=2", "regions=3", "line 2: Syntax error: `regions=3` needs at least 3 replicas"),
        ("regions=2", "acks=2", "only a database or a queue has `acks`"),
    ];
    for (from, to, expected) in mistakes {
        assert_finds(&check_regions(&[(from, to)]), expected);
    }
}

#[test]
fn a_region_without_the_data_pays_the_round_trip_to_it() {
    let report = check_regions(&[("replicas=18 regions=3", "replicas=18 regions=18")]);
    assert_finds(
        &report,
        "`load` has a p99 of 101 ms (1 in `lb` + 20 in `api` + 10 in `db` + 70 to reach it from a \
         region that has `api` but no `db`)",
    );

    let report = check_regions(&[("replicas=2 regions=2", "replicas=4 regions=4")]);
    assert_finds(&report, "a region that has `lb` but no `api`");

    // The service calls the queue, so it doesn't matter that the database is in more regions.
    let five = ("replicas=3 regions=3 acks=2", "replicas=5 regions=5 acks=2");
    assert_passes(&check_regions(&[five]), "five regions");
}

#[test]
fn a_working_set_is_never_larger_than_the_data() {
    // Each flow reads 864 GB per day, so the rule of thumb alone would ask for 173 GB twice.
    let mut workload = notes();
    workload.machines = 100;
    workload.flows.push(Flow {
        name: "preview".into(),
        ..workload.flows[1].clone()
    });
    let sheet = GOOD.replace("shards=3", "shards=1").replace("=16", "=32");
    let sheet = sheet.replace("shards=2", "shards=4") + "preview = lb -> api -> hot -> db";

    workload.flows[0].stored = vec![60e6];
    assert_passes(&workload.check(&sheet, Scope::Architecture), &sheet);

    workload.flows[0].stored = vec![70e6];
    let report = workload.check(&sheet, Scope::Architecture);
    assert_finds(&report, "`hot` can't hold its data");
}

#[test]
fn no_number_of_replicas_or_acks_makes_two_regions_enough() {
    for replicas in 2..=12 {
        for acks in 1..=replicas {
            let db = format!("shards=50 replicas={replicas} regions=2 acks={acks}");
            let report = check_regions(&[("shards=3 replicas=3 regions=3 acks=2", &db)]);
            assert_finds(
                &report,
                "With two regions, more replicas can't change that.",
            );
        }
    }
}

#[test]
fn a_write_that_waits_for_every_replica_stops_when_one_fails() {
    let sheet = GOOD.replace("shards=2 replicas=2", "shards=2 replicas=2 acks=2");
    assert_finds(&check(&sheet), "which leaves 1. Writes stop");
}

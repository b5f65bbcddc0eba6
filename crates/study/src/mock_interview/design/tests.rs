//! Tests the capacity check, on a small workload and on the official course's design problems.

use std::fs;
use std::path::Path;

use backlings_base::text::one_line;
use backlings_course::Scope;

use super::{Answer, DesignProblem, Material, Report, SHEET, Workload, documents};
use crate::fixture::{GUIDE, course};

/// At peak, there are 2,000 writes and 20,000 reads per second. The notes take 3 TB.
const WORKLOAD: &str = r#"
availability = 0.9999
machines = 40

[[flow]]
name = "save"
about = "Many notes."
requests = [86400, 1000]
peak_factor = 2
bytes = 1000
stored = [3e9]
p99_ms = 40
estimate = ["qps", "storage", "bandwidth"]

[[flow]]
name = "load"
about = "Even more reads."
reads = "save"
requests = [86400, 10000]
peak_factor = 2
bytes = 1000
p99_ms = 40
"#;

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
    let workload: Workload = toml::from_str(WORKLOAD).unwrap();
    workload.check(sheet, Scope::All)
}

fn findings(report: &Report) -> String {
    report.describe(false).join("\n")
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

fn official_designs() -> impl Iterator<Item = (&'static str, Material)> {
    assert!(!GUIDE.designs.is_empty());
    let load = |design| Material::load(course(), design).unwrap().unwrap();
    GUIDE
        .designs
        .iter()
        .map(move |it| (it.name.as_str(), load(it)))
}

#[test]
fn the_capacity_check_names_each_kind_of_mistake() {
    #[rustfmt::skip]
    let mistakes = [
        ("2k", "2401", "Wrong estimate: `save_qps` = 2.4k is too high"),
        ("3 TB", "3 GB", "`save_storage` = 3 GB is too low"),
        ("2 MB/s", "2 Mb/s", "`save_bandwidth` = 250 KB/s is too low"),
        ("2k", "", "Missing: `save_qps` has no estimate"),
        ("replicas=16", "replicas=15", "Bottleneck: `api` gets 1.47k requests/s per machine"),
        ("api -> hot -> db", "api -> db", "Bottleneck: `db` gets 6k requests/s"),
        ("balancer replicas=2", "balancer", "Single point of failure: `lb`"),
        ("balancer replicas=2", "balancer", "`load` is 99.8998% available"),
        ("shards=2 replicas=2", "replicas=4", "`db` must hold 3 TB, but its shards hold 2 TB"),
        ("shards=3", "shards=2", "`hot` must hold 173 GB"),
        ("api -> db", "api -> api -> db", "`save` has a p99 of 51 ms"),
        ("replicas=16", "replicas=29", "Over budget: you use 41 machines"),
        ("api -> db", "api -> hot", "`save` must be durable"),
        ("hot -> db", "hot", "`load` must end at `db`"),
        ("save = lb -> api", "save = api", "must start at a balancer"),
        ("save = lb -> api", "save = lb", "must pass through a service"),
        ("api -> db", "db -> api", "`save` goes from `lb` to `db`"),
        ("hot -> db", "hot -> hot -> db", "`load` passes through `hot` twice"),
        ("[flows]", "[flows]\nstats = lb -> db", "`stats` goes from `lb` to `db`"),
        ("[flows]", "spare = queue replicas=13\n[flows]", "you use 41 machines"),
        ("load =", "loads =", "`load` has no path. Is `loads` a typo?"),
        ("cache shards=3 replicas=2", "cdn", "`load` can't use a cdn there"),
        ("3 TB", "3000", "line 3: expected a size with a unit"),
        ("2k", "2,0k", "line 2: expected a number"),
        ("2k", "NaN", "line 2: expected a number"),
        ("= database", "= mainframe", "line 9: expected a type"),
        ("hit=80%", "hit=99%", "line 8: `hit` must be a ratio from 0% to 95%"),
        ("replicas=16", "shards=16", "line 7: a service has no option `shards`"),
        ("api -> db", "apis -> db", "line 11: unknown component `apis`; did you mean `api`?"),
        ("[flows]", "db = blob\n[flows]", "line 10: `db` is defined twice"),
        ("[flows]", "[flow]", "line 10: expected [estimates], [components] or [flows]"),
    ];
    for (from, to, expected) in mistakes {
        assert_finds(&check(&GOOD.replacen(from, to, 1)), expected);
    }
}

#[test]
fn a_sheet_can_be_written_in_many_ways() {
    let asynchronous = GOOD
        .replace("[flows]", "jobs = queue replicas=2\n[flows]")
        .replace("api -> db", "api > jobs > hot > db");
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
        format!("\u{feff}{}", GOOD.replace('\n', " # a comment\r\n")),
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
        ("3 TB", "3 TB\nstats_qps = 5k/day", "`k/day`"),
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
fn an_answer_may_repeat_a_question() {
    let template = "# Title\n\n- Why?\n\n## Your answer\n\n";
    let answer = Answer::new("Step", &format!("{template}- Why?\n  Because.\n"), template);
    assert_eq!(answer.text, "- Why?\n  Because.");
}

#[test]
fn an_answer_to_critique_keeps_the_learners_comments() {
    let problem = DesignProblem::load(course(), "url_shortener").unwrap();
    let dir = tempfile::tempdir().unwrap();
    let sheet = problem.blank_sheet().unwrap() + "# Reads dominate.\n";
    fs::write(dir.path().join(SHEET), sheet).unwrap();

    let critique = documents::critique(&problem, dir.path()).unwrap();
    assert!(critique.contains("# Reads dominate."), "{critique}");
    assert!(!critique.contains("# One line per component"), "{critique}");
}

#[test]
fn official_material_is_valid() {
    assert_eq!(Material::errors(course()), [""; 0]);
}

/// The sheets are model-labelled. Except for those of `payments`, `notifications`, `autocomplete`
/// and `ticket_sales`, they were written without sight of the checker.
#[test]
fn sound_sheets_pass_and_unsound_sheets_fail() {
    let sheets = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/capacity_sheets");
    for (name, material) in official_designs() {
        let check = |text: &str| material.workload.check(text, Scope::All);
        for file in ["sound-1", "sound-2", "unsound-1", "unsound-2", "unsound-3"] {
            let path = format!("{name}/{file}.ini");
            let text = fs::read_to_string(sheets.join(&path)).unwrap();
            let report = check(&text);
            // These two overload a store with a flow of their own, without stating its rate.
            let rate = match (name, file) {
                ("uber", "unsound-3") => "location_history_qps = 2.5M",
                ("url_shortener", "unsound-3") => "analytics_qps = 35k",
                _ => {
                    let (findings, is_sound) = (findings(&report), file.starts_with("sound"));
                    assert_eq!(findings.is_empty(), is_sound, "{path}: {findings}");
                    assert!(!findings.contains("Syntax error"), "{path}: {findings}");
                    continue;
                }
            };
            assert_passes(&report, &path);
            assert!(report.passed.concat().contains("isn't checked"), "{path}");
            assert_finds(
                &check(&format!("{text}\n[estimates]\n{rate}")),
                "Bottleneck",
            );
        }
    }
}

#[test]
fn each_official_model_answer_passes_and_a_careless_answer_fails() {
    for (name, material) in official_designs() {
        let check = |text: &str| material.workload.check(text, Scope::All);
        assert_passes(&check(&material.sheet), name);

        let (_, flows) = material.sheet.split_once("[flows]").unwrap();
        let flows = flows.lines().filter_map(|line| line.split_once('='));
        let mut careless =
            "[components]\nlb = balancer\napi = service\ndb = database\n[flows]\n".to_string();
        careless.extend(flows.map(|(flow, _)| format!("{flow} = lb -> api -> db\n")));
        let report = check(&careless);
        for expected in ["Bottleneck", "Single point of failure", "Missed target"] {
            assert_finds(&report, expected);
        }
    }
}

#[test]
fn a_cdn_may_forward_a_private_read_but_not_cache_it() {
    for (design, flow) in [
        ("payments", "status"),
        ("google_drive", "changes"),
        ("instagram", "feed"),
        ("netflix", "play"),
        ("twitter_feed", "timeline"),
        ("uber", "nearby"),
        ("whatsapp", "sync"),
    ] {
        let (_, material) = official_designs().find(|it| it.0 == design).unwrap();
        let check_behind = |cdn: &str| {
            let sheet = material
                .sheet
                .replace("[flows]", &format!("front = {cdn}\n[flows]"))
                .replace(
                    &format!("\n{flow} = lb"),
                    &format!("\n{flow} = front -> lb"),
                );
            material.workload.check(&sheet, Scope::All)
        };

        assert_finds(&check_behind("cdn hit=95%"), "`front` can't serve it");
        assert_passes(&check_behind("cdn"), design);
    }
}

/// Each variant is a model answer with some text replaced. All of them passed in 0.17.0.
#[test]
fn sound_variants_of_the_model_answers_pass() {
    const ARCHIVE: &str = "stream = queue replicas=2\narchive = blob\n[flows]";
    #[rustfmt::skip]
    let variants: [(&str, &[(&str, &str)]); 14] = [
        ("autocomplete", &[("snapshots -> prefixes", "prefixes")]),
        ("autocomplete", &[("searches -> stream_job -> archive", "searches -> archive")]),
        ("google_drive", &[("[flows]", "edge = cdn hit=50%\n[flows]"), ("download = ", "download = edge -> ")]),
        ("instagram", &[("upload = images", "upload = images -> events -> api")]),
        ("instagram", &[("likes -> events", "events -> likes")]),
        ("notifications", &[("scheduler -> log -> bulk -> bulk_workers", "bulk -> bulk_workers -> log")]),
        ("payments", &[("ledger = workers -> db", "ledger = db")]),
        ("payments", &[("[flows]", ARCHIVE), ("webhook = lb -> api -> db", "webhook = lb -> api -> stream -> archive")]),
        ("payments", &[("[flows]", ARCHIVE), ("pay = lb -> api -> db", "pay = lb -> api -> db -> stream -> archive")]),
        ("rate_limiter", &[("usage_db = database shards=6 replicas=3", "usage_db = blob")]),
        ("twitter_feed", &[("posts -> new_posts", "posts")]),
        ("uber", &[("[flows]", ARCHIVE), ("-> trips", "-> trips -> stream -> archive"), ("shards=60", "shards=4")]),
        ("url_shortener", &[("[flows]", "edge = cdn hit=90%\n[flows]"), ("redirect = ", "redirect = edge -> ")]),
        ("web_crawler", &[("seen = parsers -> ", "seen = "), ("schedule = parsers -> ", "schedule = ")]),
    ];
    for (design, replacements) in variants {
        let (sheet, report) = check_variant(design, replacements);
        assert_passes(&report, &sheet);
    }
}

/// Replaces text in a design's model answer, and returns the sheet with its report.
fn check_variant(design: &str, replacements: &[(&str, &str)]) -> (String, Report) {
    let (_, material) = official_designs().find(|it| it.0 == design).unwrap();
    let mut sheet = material.sheet;
    for (from, to) in replacements {
        assert!(sheet.contains(from), "{design} has no {from:?}");
        sheet = sheet.replacen(from, to, 1);
    }

    let report = material.workload.check(&sheet, Scope::All);
    (sheet, report)
}

#[test]
fn the_limits_are_those_that_the_design_doc_exercise_teaches() {
    let exercise = course().exercise("prep_design_doc").unwrap();
    let path = format!("{}/capacity.rs", exercise.dir());
    let exercise_model = course().bundle().text(&path).unwrap().replace('_', "");
    let sheet = one_line(&backlings_capacity::Workload::default().blank_sheet());

    for (kind, limits, row) in [
        ("BALANCER", "50000.0, 1.0, 0.0", "balancer 50k 1 ms"),
        ("SERVICE", "2000.0, 20.0, 0.0", "service 2k 20 ms"),
        ("CACHE", "50000.0, 2.0, 64.0", "cache 50k 2 ms 64 GB"),
        ("DATABASE", "5000.0, 10.0, 2000.0", "database 5k 10 ms 2 TB"),
    ] {
        let constant = format!("{kind}: Self = Self::new({limits});");
        assert!(exercise_model.contains(&constant), "{constant}");
        assert!(sheet.contains(row), "{row}");
    }
}

//! Tests the official course's design problems. The capacity model's crate tests its rules.

use std::fs;
use std::path::Path;

use backlings_base::text::one_line;
use backlings_course::Scope;

use super::{Answer, DesignProblem, Material, Report, SHEET, documents};
use crate::fixture::{GUIDE, course};

fn findings(report: &Report) -> String {
    report.describe(true).join("\n")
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
/// and `ticket_sales`, they were written without sight of the checker, and then given the consumers
/// and hit ratios that the strict rules require.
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
            assert!(report.notes.concat().contains("isn't checked"), "{path}");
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

/// Each variant is a model answer with some text replaced.
#[test]
fn sound_variants_of_the_model_answers_pass() {
    const ARCHIVE: &str =
        "stream = queue replicas=2\narchiver = service replicas=5\narchive = blob\n[flows]";
    #[rustfmt::skip]
    let variants: [(&str, &[(&str, &str)]); 14] = [
        ("autocomplete", &[("snapshots -> prefixes", "prefixes")]),
        ("google_drive", &[("[flows]", "edge = cdn hit=50%\n[flows]"), ("download = ", "download = edge -> ")]),
        ("instagram", &[("upload = images", "upload = images -> events -> api")]),
        ("instagram", &[("[flows]", "counters = service replicas=20\n[flows]"), ("likes -> events", "events -> counters -> likes")]),
        ("notifications", &[("scheduler -> log -> bulk -> bulk_workers", "bulk -> bulk_workers -> log")]),
        ("payments", &[("ledger = workers -> db", "ledger = db")]),
        ("payments", &[("[flows]", ARCHIVE), ("webhook = lb -> api -> db", "webhook = lb -> api -> stream -> archiver -> archive")]),
        ("payments", &[("[flows]", ARCHIVE), ("pay = lb -> api -> db", "pay = lb -> api -> db -> stream -> archiver -> archive")]),
        ("rate_limiter", &[("usage_db = database shards=6 replicas=3", "usage_db = blob")]),
        ("twitter_feed", &[("posts -> new_posts", "posts")]),
        ("twitter_feed", &[("fan_out = ", "fan_out = new_posts -> ")]),
        ("uber", &[("[flows]", ARCHIVE), ("-> trips", "-> trips -> stream -> archiver -> archive"), ("shards=60", "shards=4")]),
        ("url_shortener", &[("[flows]", "edge = cdn hit=90%\n[flows]"), ("redirect = ", "redirect = edge -> ")]),
        ("web_crawler", &[("seen = parsers -> ", "seen = "), ("schedule = parsers -> ", "schedule = ")]),
    ];
    for (design, replacements) in variants {
        let (sheet, report) = check_variant(design, replacements);
        assert_passes(&report, &sheet);
    }
}

#[test]
fn shortcuts_in_the_official_designs_fail() {
    const STORES: &str = "b = blob\nq = queue replicas=2\n[flows]";
    #[rustfmt::skip]
    let shortcuts = [
        ("instagram", "like = lb -> api -> likes -> events", "like = b", "can't use a blob store"),
        ("instagram", "api -> likes -> events", "api -> q -> b", "can only archive"),
        ("instagram", "feed = lb -> api -> photo_cache -> photos", "feed = b", "can't use a blob store"),
        ("payments", "webhook = lb -> api -> db", "webhook = b", "can't use a blob store"),
        ("payments", "ledger = workers -> db", "ledger = q -> b", "can only archive"),
        ("payments", "pay = lb -> api -> db", "pay = lb -> api -> q -> db", "before it is acknowledged"),
        ("rate_limiter", "usage_log -> aggregator", "usage_log", "only a service takes work"),
        ("twitter_feed", "workers -> timelines", "timelines", "must pass through one"),
        ("uber", "cache shards=80", "database shards=720", "database machines"),
        ("whatsapp", "shards=64 replicas=3", "shards=64 replicas=2", "If a machine fails"),
        ("web_crawler", "fetch = fetchers -> ", "fetch = ", "must pass through one"),
    ];
    for (design, from, to, expected) in shortcuts {
        let (_, report) = check_variant(design, &[("[flows]", STORES), (from, to)]);
        assert_finds(&report, expected);
    }
}

#[test]
fn a_path_may_name_its_caller() {
    for (design, from, to) in [
        ("twitter_feed", "hydrate = ", "hydrate = api -> "),
        ("whatsapp", "route = ", "route = gateways -> "),
        ("uber", "location = ", "location = driver -> "),
        ("payments", "webhook = ", "webhook = provider -> "),
    ] {
        let (sheet, report) = check_variant(design, &[(from, to)]);
        assert_passes(&report, &sheet);
    }
}

#[test]
fn a_long_list_of_problems_is_cut_short_until_the_answers_are_revealed() {
    let (_, material) = official_designs().find(|it| it.0 == "instagram").unwrap();
    let report = material.workload.check("", Scope::All);
    assert_eq!(report.describe(true).len(), 10);
    assert_eq!(report.describe(false).len(), 6);
    assert!(report.describe(false)[5].contains("5 more"));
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

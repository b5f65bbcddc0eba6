//! Tests mock design interviews: the capacity check, the self-review and the official problems.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;

use crate::support::{Exercise, TestProject, assert_has, one_line, stderr, stdout, write};

const GUIDE: &str = r#"
[[checklist]]
name = "designs"
title = "Designs"
item = [{ line = "notes", exercises = ["first"], mock = { design = "notes", attempts = 3 } }]

[[step]]
name = "draw"
title = "Draw"
minutes = 5
checks = "all"
asks = ["A generic question?"]

[[design]]
name = "notes"
title = "Notes"
task = "Store notes."
"#;

/// At peak, there are 2,000 writes and 20,000 reads per second. The notes take 3 TB.
const INTERVIEW: &str = r#"
asks = { draw = ["Where do notes go?"] }
rubric = { mid = ["Has a database.", "Has an API."], senior = ["Handles hot keys."] }

[workload]
availability = 0.9999
machines = 40

[[workload.flow]]
name = "save"
about = "Many notes."
requests = [86400, 1000]
peak_factor = 2
bytes = 1000
stored = [3e9]
p99_ms = 40
estimate = ["qps", "storage", "bandwidth"]

[[workload.flow]]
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

fn project() -> TestProject {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let course = project.course_dir();
    write(&course.join("guide.toml"), GUIDE);
    let material = course.join("solutions/designs/notes");
    write(&material.join("interview.toml"), INTERVIEW);
    write(&material.join("capacity.ini"), GOOD);
    let answer = "# The model answer\n\n```text\napi --> db\n```\n";
    write(&material.join("answer.md"), answer);
    project
}

/// Runs backlings, checks its exit code and returns its output with the line wrapping removed.
fn run(project: &TestProject, args: &[&str], code: i32) -> String {
    one_line(&project.fail(code, args))
}

/// Starts the first interview about a design and returns the path of its capacity sheet.
fn start(project: &TestProject, design: &str) -> PathBuf {
    run(project, &["mock", "design", design], 0);
    let sheet = format!("interviews/{design}-1/capacity.ini");
    project.workspace().join(sheet)
}

#[test]
fn a_sheet_must_be_small_and_in_utf8() {
    let project = project();
    let sheet = start(&project, "notes");
    let utf16: Vec<u8> = GOOD.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (bytes, expected) in [(utf16, "save it as UTF-8"), (vec![b'#'; 64_001], "64 KB")] {
        fs::write(&sheet, bytes).unwrap();
        assert_has(&run(&project, &["mock", "check"], 1), expected);
    }
}

#[test]
fn ignored_text_and_invisible_characters_in_a_sheet_are_named() {
    let project = project();
    let sheet = start(&project, "notes");
    for (from, to, code, expected) in [
        (
            "[components]",
            "egress = 5\n[components]",
            0,
            "`egress` isn't checked",
        ),
        (
            "replicas=16",
            "replicas=2 replicas=16",
            0,
            "`replicas` is set twice",
        ),
        ("api -> db", "api\u{a0}-> db", 1, "no-break space (U+00A0)"),
    ] {
        write(&sheet, &GOOD.replacen(from, to, 1));
        assert_has(&run(&project, &["mock", "check"], code), expected);
    }
}

#[test]
fn the_answer_is_revealed_after_the_interview_and_the_scores_are_recorded() {
    let project = project();
    let sheet = start(&project, "notes");
    let step = fs::read_to_string(sheet.with_file_name("1-draw.md")).unwrap();
    assert!(step.contains("Where do notes go?") && !step.contains("generic"));
    write(&sheet, &GOOD.replace("2k", "20"));
    let formula = "86400 * 1000 / 86,400 s * 2 at peak = 2k";
    assert!(!run(&project, &["mock", "check"], 1).contains(formula));
    assert_has(&run(&project, &["mock", "review"], 2), "still in progress");
    let answer = sheet.with_file_name("model-answer.md");
    assert!(!answer.exists());

    let ended = run(&project, &["mock", "end"], 0);
    for expected in [formula, "3. Handles hot keys.", "doesn't grade"] {
        assert_has(&ended, expected);
    }
    assert_has(&fs::read_to_string(answer).unwrap(), GOOD);
    assert_has(&run(&project, &["mock", "review"], 0), "api --> db");
    let recorded = || project.json(&["mock"]).1["mocks"][0]["design"].clone();
    assert!(recorded()["self_score"].is_null());

    let out_of_range = run(&project, &["mock", "review", "--covered", "4"], 2);
    assert_has(&out_of_range, "from 1 to 3");
    run(&project, &["mock", "review", "--covered", "2,3,3"], 0);
    write(&sheet, GOOD);
    run(&project, &["mock", "check"], 0);
    let score = json!({"mid": {"covered": 1, "total": 2}, "senior": {"covered": 1, "total": 1}});
    assert_eq!(recorded()["self_score"], score);
    assert_eq!(recorded()["capacity_problems"], 1);
    run(&project, &["mock", "review", "--covered"], 0);
    assert_has(&run(&project, &["mock"], 0), "0 of 2 mid-level points");
}

#[test]
fn a_course_opts_in_to_surviving_the_loss_of_a_machine() {
    let project = project();
    let sheet = start(&project, "notes");
    write(&sheet, &GOOD.replace("hit=80%", "hit=55%"));
    run(&project, &["mock", "check"], 0);

    let interview = project
        .course_dir()
        .join("solutions/designs/notes/interview.toml");
    write(
        &interview,
        &INTERVIEW.replace("[workload]", "[workload]\nstrict = true"),
    );
    let report = run(&project, &["mock", "check"], 1);
    assert_has(&report, "Failover on line 9: If a machine fails, `db`");
    assert_has(&report, "(2k writes / 2 shards + 9k reads / 2 machines)");
}

#[test]
fn a_sheet_can_be_practiced_without_an_interview() {
    let project = project();
    assert_has(&run(&project, &["mock", "design"], 0), "notes Notes");
    let practice = ["mock", "practice", "notes"];
    assert_has(
        &run(&project, &practice, 0),
        "interviews/notes-practice.ini",
    );
    let sheet = project.workspace().join("interviews/notes-practice.ini");
    write(&sheet, &GOOD.replace("2k", "20"));
    assert!(!run(&project, &practice, 1).contains("86,400"));
    assert_has(
        &run(&project, &["mock", "practice", "notes", "--spoil"], 1),
        "86,400",
    );
    write(&sheet, GOOD);
    assert_has(&run(&project, &practice, 0), "check: passed");
    assert_eq!(project.json(&["mock"]).1["mocks"], json!([]));
}

#[test]
fn the_clarifying_questions_are_shown_only_afterward() {
    let project = project();
    let course = project.course_dir();
    write(
        &course.join("guide.toml"),
        &GUIDE.replace("\"draw\"", "\"requirements\""),
    );
    let interview = INTERVIEW.replace("draw =", "requirements =");
    write(
        &course.join("solutions/designs/notes/interview.toml"),
        &interview,
    );
    let step = start(&project, "notes").with_file_name("1-requirements.md");
    assert!(
        !fs::read_to_string(step)
            .unwrap()
            .contains("Where do notes go?")
    );
    run(&project, &["mock", "end"], 0);
    assert_has(&run(&project, &["mock", "review"], 0), "Where do notes go?");
}

#[test]
fn the_review_quotes_the_answer_and_exports_it_with_the_rubric() {
    let project = project();
    let step = start(&project, "notes").with_file_name("1-draw.md");
    let own = "Two databases store\r\nthem.\r\n\r\n```\r\nThe API is REST.\r\n";
    write(&step, &(fs::read_to_string(&step).unwrap() + own));
    run(&project, &["mock", "end"], 0);
    let review = run(&project, &["mock", "review"], 0);
    assert_has(&review, "1. Has a database. > Two databases store them. 2.");
    assert_has(&review, "3. Handles hot keys. Nothing that you wrote");

    let file = project.workspace().join("friend.md");
    let export = ["mock", "review", "--export", file.to_str().unwrap()];
    run(&project, &export, 0);
    let text = fs::read_to_string(&file).unwrap();
    assert_has(
        &text,
        "````text\nTwo databases store\nthem.\n\n```\nThe API is REST.\n````",
    );
    assert_has(&text, "- [ ] Handles hot keys.");
    assert_has(&run(&project, &export, 2), "already exists");
}

#[test]
fn the_checklist_counts_attempts_that_have_an_answer() {
    let project = project();
    let attempts = || run(&project, &["checklist", "designs"], 0);
    start(&project, "notes");
    assert_has(&run(&project, &["mock", "end"], 0), "doesn't count");
    run(&project, &["mock", "design", "notes"], 0);
    let step = project.workspace().join("interviews/notes-2/1-draw.md");
    write(&step, "In a database.");
    assert_has(&attempts(), "0 of 3 mock interviews");
    run(&project, &["mock", "end"], 0);
    assert_has(&attempts(), "1 of 3 mock interviews, 0 of 1 exercise");
}

#[test]
fn an_attempt_from_an_earlier_release_still_opens() {
    let project = project();
    let hidden = ".backlings/mocks/20260207T202351Z-design-notes";
    let dir = project.workspace().join(hidden);
    let record = "kind = \"design\"\nstarted = \"2026-02-07T20:23:51Z\"\nminutes = 5\n\n\
                  [[problem]]\nname = \"notes\"\n";
    write(&dir.with_extension("toml"), record);
    write(&dir.join("1-draw.md"), "My answer");
    write(&dir.join("review.md"), "- [x] My notes");
    assert_has(&run(&project, &["mock", "check"], 2), "no capacity sheet");
    assert!(!run(&project, &["mock", "end"], 0).contains("Capacity check"));
    run(&project, &["mock", "review", "--covered", "1"], 0);
    assert_has(&run(&project, &["mock"], 0).replace('\\', "/"), hidden);
    assert_has(&run(&project, &["checklist"], 0), "1 of 3 mock interviews");
    let review = fs::read_to_string(dir.join("review.md")).unwrap();
    assert_eq!(review, "- [x] My notes");
}

#[test]
fn dev_check_rejects_a_failing_model_answer_and_an_outdated_diagram() {
    let project = project();
    let course = project.course_dir();
    let material = course.join("solutions/designs/notes");
    write(&material.join("capacity.ini"), &GOOD.replace("2k", "9k"));
    let interview = format!("chapter = \"intro\"\n{INTERVIEW}");
    write(&material.join("interview.toml"), &interview);
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let section = "[[topic.section]]\nid = \"intro\"\ntitle = \"Intro\"\nminutes = 5\n\
                   core = [\"first\"]\n";
    write(&course.join("info.toml"), &format!("{info}\n{section}"));
    let chapter = "# Intro\n\n```\napi --> cache\n```\n";
    write(&course.join("exercises/01_basics/intro.md"), chapter);
    let mut check = project.command(&["dev", "check", "--records"]);
    let output = check.current_dir(&course).output().unwrap();
    let text = stdout(&output) + &stderr(&output);
    assert_has(&text, "fails its own capacity check");
    assert_has(&text, "same architecture diagram");
    assert!(!text.contains("not listed"), "{text}");
}

/// Creates a workspace with the official design problems.
fn official_designs() -> TestProject {
    // A small course with the official designs loads much faster than the official course.
    let project = project();
    let (root, course) = (Path::new(env!("CARGO_MANIFEST_DIR")), project.course_dir());
    let official = |path: &str| fs::read_to_string(root.join(path)).unwrap();
    let mut guide: toml::Table = official("course/guide.toml").parse().unwrap();
    guide.retain(|key, _| key == "design" || key == "step");
    write(&course.join("guide.toml"), &guide.to_string());
    for design in guide["design"].as_array().unwrap() {
        let name = design["name"].as_str().unwrap();
        for file in ["interview.toml", "answer.md", "capacity.ini"] {
            let path = format!("solutions/designs/{name}/{file}");
            write(&course.join(&path), &official(&path));
        }
    }
    project
}

#[cfg(unix)]
#[test]
fn a_terminal_leads_from_the_steps_to_the_self_score() {
    use crate::support::pty::{Terminal, eventually};

    let project = project();
    let mut terminal = Terminal::spawn(&project.workspace(), &["mock", "design", "notes"]);
    terminal.wait_for_text("Where do notes go?");
    let sheet = project.workspace().join("interviews/notes-1/capacity.ini");
    write(&sheet, GOOD);
    eventually("the prompt to open", || terminal.is_raw());
    terminal.send("\r");
    terminal.wait_for_text("Press Enter to do that now");
    eventually("the prompt to open", || terminal.is_raw());
    terminal.send("\x1b");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));

    let mut review = project.command(&["mock", "review"]);
    review.env("PAGER", "cat");
    let mut terminal = Terminal::run(&project.workspace(), review);
    for (point, key) in [("1. Has a", "y"), ("2. Has an", "n"), ("3. Handles", "y")] {
        terminal.wait_for_text(point);
        eventually("the prompt to open", || terminal.is_raw());
        terminal.send(key);
    }
    terminal.wait_for_text("1 of 2 mid-level points, 1 of 1 senior points");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    terminal.assert_restored();
}

#[test]
fn a_script_gets_every_file_at_the_start() {
    let project = official_designs();
    let first_screen = run(&project, &["mock", "design", "ticket_sales"], 0);
    assert_has(&first_screen, "`backlings mock practice`");
    let dir = project.workspace().join("interviews/ticket_sales-1");
    assert!(dir.join("capacity.ini").exists() && dir.join("4-deep_dive.md").exists());
}

#[cfg(unix)]
#[test]
fn each_step_is_revealed_when_it_begins() {
    let project = official_designs();
    let args = ["mock", "design", "ticket_sales"];
    let terminal = crate::support::pty::Terminal::spawn(&project.workspace(), &args);
    terminal.wait_for_text("Step 1 of 5");
    let dir = project.workspace().join("interviews/ticket_sales-1");
    let files = || fs::read_dir(&dir).unwrap().count();
    assert_eq!(files(), 1);
    assert_has(
        &run(&project, &["mock", "check"], 1),
        "`backlings mock ask`",
    );
    assert_has(&run(&project, &["mock", "ask"], 0), "2-estimation.md");
    assert!(files() == 3 && dir.join("capacity.ini").exists());
    assert_has(&run(&project, &["mock", "end"], 0), "doesn't count");
}

#[test]
fn an_interviews_sheet_counts_as_practice() {
    let project = project();
    write(&start(&project, "notes"), GOOD);
    run(&project, &["mock", "end"], 0);
    let state = project.workspace().join(".backlings");
    let (store, _) = backlings_progress::Store::open(&state).unwrap();
    assert!(store.progress().capacity_sheets.contains_key("notes"));
}

#[cfg(unix)]
#[test]
fn the_interviewers_answers_stay_on_the_screen_until_they_are_read() {
    use crate::support::pty::{Terminal, eventually};

    let project = official_designs();
    let terminal = Terminal::spawn(&project.workspace(), &["mock", "design", "ticket_sales"]);
    terminal.wait_for_text("Step 1 of 5");
    eventually("the prompt to open", || terminal.is_raw());
    terminal.send("\r");
    let screen = terminal.wait_for_text("Press Enter to continue");
    assert_has(&screen, "Did you ask clarifying questions");
}

#[test]
fn the_interviewer_answers_the_clarifying_questions() {
    let project = official_designs();
    assert_eq!(project.run(&["mock", "ask"]).status.code(), Some(2));
    assert!(
        project
            .unwrapped(&["mock", "design", "url_shortener"])
            .contains("mock ask")
    );
    let answers = project.unwrapped(&["mock", "ask"]);
    for text in [
        "Interviewer: Yes, codes must be hard to guess.",
        "500 bytes",
        "99.99%",
    ] {
        assert!(answers.contains(text), "{answers}");
    }
}

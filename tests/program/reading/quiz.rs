//! Tests `backlings quiz` on a small custom course.

use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, stderr, stdout, write};

const CHAPTER: &str = "\
# Caching

A **cache** keeps copies of data close by.

### Not a question

This heading comes before the questions.

## Interview Questions

### What is a `TTL`?

The time after which an entry expires, which limits how long the cache can keep serving stale data
to its clients.

```sh
### a comment
```

### Has this one been answered?

### Why evict?

Memory is limited.

## Further reading

### Not a question either

This heading comes after the questions.
";

const TTL: &str = "question/basics/what is a ttl";
const EVICT: &str = "question/basics/why evict";
const CACHE: &str = "term/cache";

fn project(chapter: &str) -> TestProject {
    let project = TestProject::course(&[Exercise::answer("one")]);
    let info = project.course_dir().join("info.toml");
    let section = "\n[[topic.section]]\nid = \"caching\"\ntitle = \"Caching\"\nminutes = 1\n\
                   explains = [\"cache\"]\ncore = [\"one\"]\n";
    write(&info, &(fs::read_to_string(&info).unwrap() + section));
    write_chapter(&project, chapter);
    let output = project.init(&[]);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn write_chapter(project: &TestProject, chapter: &str) {
    let path = project.course_dir().join("exercises/01_basics/caching.md");
    write(&path, chapter);
}

fn log(project: &TestProject) -> PathBuf {
    project.workspace().join(".backlings/quiz.jsonl")
}

/// Returns a log line that rates a card as good on a day in January 2020.
fn old_rating(card: &str, day: u32) -> String {
    let at = format!("2020-01-{day:02}T12:00:00Z");
    format!("{}\n", json!({ "at": at, "card": card, "rating": "good" }))
}

fn card(project: &TestProject, id: &str) -> Value {
    let (_, quiz) = project.json(&["quiz"]);
    let mut cards = quiz["cards"].as_array().unwrap().iter();
    cards.find(|card| card["id"] == id).unwrap().clone()
}

fn session(project: &TestProject, args: &[&str]) -> Value {
    project.json(&[&["quiz"], args].concat()).1["session"].clone()
}

#[test]
fn cards_come_from_interview_questions_and_terms() {
    let project = project(&format!("\u{feff}{}", CHAPTER.replace('\n', "\r\n")));
    assert_eq!(session(&project, &["Basics"]), json!([TTL, EVICT, CACHE]));
    let ttl = card(&project, TTL);
    assert_eq!(ttl["question"], "What is a `TTL`?");
    let answer = ttl["answer"].as_str().unwrap();
    assert!(answer.ends_with("### a comment\n```"), "{answer}");
    assert_eq!(ttl["schedule"], Value::Null);
    assert_eq!(card(&project, EVICT)["answer"], "Memory is limited.");

    let output = project.run(&["quiz", "basic"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("did you mean \"basics\"?"));
}

#[test]
fn the_questions_of_an_unread_overview_come_last() {
    let project = project("# Caching\n\nA **cache** keeps copies of data close by.\n");
    let (info, dir) = (
        project.course_dir().join("info.toml"),
        project.course_dir().join("exercises/01_basics"),
    );
    let section = "[[topic.section]]\nid = 'overview'\ntitle = 'Overview'\nminutes = 1\n";
    write(&info, &(fs::read_to_string(&info).unwrap() + section));
    write(&dir.join("overview.md"), CHAPTER);
    project.mark_done("one");
    assert_eq!(session(&project, &[]), json!([CACHE, TTL, EVICT]));
}

#[test]
fn a_course_without_cards_says_so() {
    let output = TestProject::new(&[Exercise::answer("one")]).run(&["quiz"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("has no quiz cards"));
}

#[test]
fn new_cards_come_from_started_topics_and_are_limited() {
    let questions = (1..=12).map(|number| format!("### Question {number}?\n\nAn answer.\n\n"));
    let questions: String = questions.collect();
    let project = project(&format!(
        "A **cache** is fast.\n\n## Interview questions\n\n{questions}"
    ));
    let length = |args| session(&project, args).as_array().unwrap().len();
    assert_eq!(length(&[]), 0);
    assert!(stdout(&project.run(&["quiz"])).contains("topics you have started"));

    project.save("one", "not Rust");
    assert_eq!(project.verdict("one").0, 1);
    assert_eq!(length(&[]), 5);
    assert_eq!(session(&project, &[])[1], CACHE);
    assert_eq!(length(&["--count", "11"]), 11);

    let due = (1..=8).map(|number| old_rating(&format!("question/basics/question {number}"), 1));
    write(&log(&project), &due.collect::<String>());
    assert_eq!(length(&[]), 10);
}

#[test]
fn a_chapters_own_questions_come_before_their_answers_and_back_in_the_quiz() {
    let project = project(
        "A **cache** is fast.\n\n## Check your understanding\n\n### Why evict?\n\nMemory is \
         limited.\n\nSo is disk.\n\n### What is a `TTL`?\n\nA lifetime.\n\n## Further reading\n",
    );
    assert_eq!(session(&project, &[]), json!([]));
    let chapter = project.unwrapped(&["read", "caching"]);
    for expected in [
        "1. Why evict? 2. What is a `TTL`?",
        "Answers 1. Memory is limited. So is disk. 2. A lifetime. Further reading",
    ] {
        assert!(chapter.contains(expected), "{chapter}");
    }
    assert_eq!(session(&project, &[]), json!([EVICT, TTL]));
    assert_eq!(card(&project, EVICT)["kind"], "question");

    let page = project.unwrapped(&["read", "caching", "--format", "html"]);
    let folded = "?</p> <details><summary>Answer</summary> <p>A lifetime.</p> </details>";
    assert!(page.contains(folded), "{page}");
}

#[test]
fn due_cards_come_first_and_review_mentions_them() {
    let project = project(CHAPTER);
    assert!(!stdout(&project.run(&["review"])).contains("quiz"));
    let ratings = [(CACHE, 9), (EVICT, 1), ("term/removed", 1)];
    let ratings = ratings.map(|(card, day)| old_rating(card, day));
    write(&log(&project), &ratings.concat());
    assert_eq!(session(&project, &["basics"]), json!([EVICT, CACHE, TTL]));
    assert_eq!(card(&project, EVICT)["schedule"]["due"], "2020-01-04");

    let text = stdout(&project.run(&["quiz"]));
    assert!(
        text.contains("Why evict?") && text.contains("2 cards due."),
        "{text}"
    );
    assert!(!text.contains("Memory is limited."), "{text}");
    assert!(stdout(&project.run(&["review"])).contains("2 quiz cards due."));
    assert_eq!(project.json(&["review"]).1["quiz_cards_due"], 2);
}

#[test]
fn a_schedule_survives_edits_to_the_course() {
    let project = project(CHAPTER);
    let ratings = old_rating(EVICT, 1) + &old_rating("term/buffer", 2);
    write(&log(&project), &ratings);
    let edited =
        "A **cache** is fast.\n\n## Interview questions\n\n### Why  Evict\n\nTo make room.";
    write_chapter(&project, edited);
    let guide = project.course_dir().join("guide.toml");
    write(&guide, "[renamed_terms]\nbuffer = \"cache\"\n");
    assert_eq!(session(&project, &[]), json!([EVICT, CACHE]));
    assert_eq!(project.json(&["review"]).1["quiz_cards_due"], 2);
}

#[test]
fn ratings_survive_ctrl_c_and_a_partial_line() {
    let project = project(CHAPTER);
    let before = old_rating("term/removed", 1) + "{\"at\":\"20";
    write(&log(&project), &before);
    let mut terminal = Terminal::spawn(&project.workspace(), &["quiz", "basics"]);
    let screen = terminal.wait_for_text("Press Enter");
    assert!(screen.contains("1 malformed line"), "{screen}");
    assert!(screen.contains("What is a `TTL`?"), "{screen}");
    assert!(!screen.contains("entry expires"), "{screen}");
    terminal.send("\r");
    let screen = terminal.wait_for_text("Rate your answer");
    assert!(screen.contains("can keep\nserving stale data"), "{screen}");
    terminal.send("5\r\r2\r");
    terminal.wait_for_text("Card 2 of 3");
    terminal.send("\x03");
    assert!(!terminal.wait_for_exit().success());
    terminal.assert_restored();

    let schedule = &card(&project, TTL)["schedule"];
    assert_eq!(schedule["last_rating"], "hard");
    assert_eq!(schedule["times_rated"], 1);
    assert_eq!(session(&project, &["basics"]), json!([EVICT, CACHE]));
    assert!(
        fs::read_to_string(log(&project))
            .unwrap()
            .starts_with(&before)
    );
}

#[test]
fn concurrent_sessions_keep_each_others_ratings() {
    let project = project(CHAPTER);
    let mut first = Terminal::spawn(&project.workspace(), &["quiz", "basics"]);
    first.wait_for_text("Press Enter");
    let mut second = Terminal::spawn(&project.workspace(), &["quiz", "basics", "-n", "2"]);
    second.wait_for_text("Press Enter");
    second.send("\rgood\r\r4\r");
    second.wait_for_text("You rated 2 cards.");
    assert_eq!(second.wait_for_exit().code(), Some(0));

    first.send("\r1\r");
    let screen = first.wait_for_text("Card 3 of 3");
    assert!(screen.contains("Skipped card 2"), "{screen}");
    first.send("q\r");
    first.wait_for_text("You rated 1 card.");
    assert_eq!(first.wait_for_exit().code(), Some(0));
    assert_eq!(card(&project, TTL)["schedule"]["times_rated"], 2);
    assert_eq!(card(&project, EVICT)["schedule"]["last_rating"], "easy");
    assert_eq!(card(&project, CACHE)["schedule"], Value::Null);
}

#[test]
fn a_mistyped_rating_can_be_replaced_during_and_after_the_session() {
    let project = project(CHAPTER);
    assert!(stderr(&project.run(&["quiz", "--undo"])).contains("nothing to undo"));
    let mut terminal = Terminal::spawn(&project.workspace(), &["quiz", "basics", "-n", "2"]);
    terminal.wait_for_text("Press Enter");
    terminal.send("\r4\r");
    terminal.wait_for_text("u to undo");
    terminal.send("u\r1\r\r4\r");
    terminal.wait_for_text("You rated 2 cards.");
    terminal.wait_for_exit();
    let mut terminal = Terminal::spawn(&project.workspace(), &["quiz", "--undo"]);
    terminal.wait_for_text("Why evict?\nChoose a rating to replace \"easy\".");
    terminal.send("2\r");
    assert!(terminal.wait_for_exit().success());

    for (id, rating) in [(TTL, "again"), (EVICT, "hard")] {
        let schedule = &card(&project, id)["schedule"];
        assert_eq!(schedule["last_rating"], rating);
        assert_eq!(schedule["times_rated"], 1);
    }
    // Earlier releases require these fields on every line.
    for line in fs::read_to_string(log(&project)).unwrap().lines() {
        let line: Value = serde_json::from_str(line).unwrap();
        assert!(
            ["at", "card", "rating"]
                .iter()
                .all(|key| line[key].is_string())
        );
    }
}

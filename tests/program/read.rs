//! Chapters, as a learner and a script read them.

use std::fs;

use crate::support::{Exercise, Sandbox, stderr, stdout, write};

const SECTIONS: &str = r#"
[[topic.section]]
id = "counting"
title = "How to count"
minutes = 4
explains = ["whole number"]
core = ["second"]
deeper = ["first"]

[[topic.section]]
id = "adding"
title = "How to add"
minutes = 1
needs = ["whole number"]
core = ["third"]

[[roadmap]]
name = "short"
title = "The short one"
goal = "a little"
phase = [{ title = "All", block = [{ weeks = "1", topics = ["basics"], sections = ["adding", "counting"] }] }]
"#;

const CHAPTER: &str =
    "# How to count\n\nA **whole number** has no fraction.\n\n```\none   two\n```\n";

/// Three exercises in two sections, of which one has a chapter.
fn course() -> Sandbox {
    let sandbox = Sandbox::track(&["first", "second", "third"].map(Exercise::answer));
    let track = sandbox.track_dir();
    let info = fs::read_to_string(track.join("info.toml")).unwrap();
    write(&track.join("info.toml"), &format!("{info}{SECTIONS}"));
    write(&track.join("exercises/01_basics/counting.md"), CHAPTER);
    write(
        &track.join("exercises/01_basics/README.md"),
        "# Basics\n\nAll begins here.\n",
    );
    let made = sandbox.init(&["--roadmap", "short"]);
    assert!(made.status.success(), "{}", stderr(&made));
    sandbox
}

#[test]
fn a_chapter_is_found_by_section_exercise_and_term() {
    let sandbox = course();
    for words in [
        &["counting"][..],
        &["first"],
        &["Whole", "number"],
        &["exercises/01_basics/second"],
    ] {
        let output = sandbox.run(&[&["read"], words].concat());
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        let text = stdout(&output);
        assert!(text.starts_with("How to count\n\nA whole number has no fraction.\n"));
        assert!(text.contains("\n    one   two\n"), "{text}");
        assert!(text.contains("second  The title of second"), "{text}");
    }
}

#[test]
fn what_is_not_there_is_said_with_a_remedy() {
    let sandbox = course();
    // The current exercise is the first of the roadmap.
    for (words, piece) in [
        (&["read"][..], "\"How to add\" is not written yet"),
        (&["read", "countin"], "did you mean \"counting\"?"),
    ] {
        let output = sandbox.run(words);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(piece), "{}", stderr(&output));
    }
}

#[test]
fn a_topic_shows_its_chapters() {
    let sandbox = course();
    let text = stdout(&sandbox.run(&["read", "basics"]));
    assert!(text.contains("All begins here."), "{text}");
    assert!(
        text.contains("backlings read counting  4 minutes"),
        "{text}"
    );
    assert!(
        text.contains("backlings read adding  not written yet"),
        "{text}"
    );
    let (_, json) = sandbox.json(&["read", "basics"]);
    assert_eq!(json["sections"][1]["needs"][0], "whole number");
    let (_, json) = sandbox.json(&["read", "counting"]);
    assert_eq!(
        (&json["markdown"], &json["format_version"]),
        (&CHAPTER.into(), &1.into())
    );
}

#[test]
fn the_book_is_one_page_whose_links_lead_somewhere() {
    let sandbox = course();
    let second = "# How to add\n\nTwo whole numbers <b>give</b> one, as in `second`.\n";
    write(
        &sandbox.track_dir().join("exercises/01_basics/adding.md"),
        second,
    );
    let page = stdout(&sandbox.run(&["read", "--format", "html"]));
    for piece in [
        "<strong id=\"term-whole-number\">whole number</strong>",
        "Two <a href=\"#term-whole-number\">whole numbers</a> &lt;b&gt;give",
        "<a href=\"#exercise-second\"><code>second</code></a>",
    ] {
        assert!(page.contains(piece), "{piece}\n{page}");
    }
    let links: Vec<&str> = page.split("href=\"#").skip(1).collect();
    assert_eq!(links.len(), 4, "{page}");
    for link in links {
        let target = link.split('"').next().unwrap();
        assert!(page.contains(&format!("id=\"{target}\"")), "{target}");
    }
    let part = stdout(&sandbox.run(&["read", "adding", "--format", "html"]));
    assert!(part.contains("How to add") && !part.contains("How to count"));
}

fn order(sandbox: &Sandbox, roadmap: &str) -> Vec<String> {
    let (_, json) = sandbox.json(&["list", &format!("roadmap={roadmap}")]);
    let exercises = json["exercises"].as_array().unwrap().iter();
    exercises
        .map(|each| each["name"].as_str().unwrap().to_string())
        .collect()
}

fn change_info(sandbox: &Sandbox, old: &str, new: &str) {
    let info = sandbox.track_dir().join("info.toml");
    write(&info, &fs::read_to_string(&info).unwrap().replace(old, new));
}

#[test]
fn a_roadmap_leads_through_the_core_of_its_sections() {
    let sandbox = course();
    assert_eq!(order(&sandbox, "short"), ["third", "second"]);
    let (_, json) = sandbox.json(&["list", "roadmap=short"]);
    assert_eq!(json["exercises"][0]["section"], "adding");
}

#[test]
fn a_block_may_take_an_exercise_from_an_earlier_section() {
    let sandbox = course();
    let later = r#"["counting"] }, { weeks = "2", sections = ["adding"], also = ["first"]"#;
    change_info(&sandbox, r#"["adding", "counting"]"#, later);
    assert_eq!(order(&sandbox, "short"), ["second", "first", "third"]);
}

#[test]
fn the_whole_course_follows_the_roadmaps_and_leaves_nothing_out() {
    let sandbox = course();
    assert!(sandbox.run(&["roadmap", "full"]).status.success());
    assert_eq!(order(&sandbox, "full"), ["third", "second", "first"]);
    change_info(&sandbox, r#"core = ["second"]"#, "");
    assert_eq!(order(&sandbox, "full"), ["third", "first", "second"]);
}

#[test]
fn sections_that_contradict_each_other_are_refused() {
    let sandbox = course();
    let info = sandbox.track_dir().join("info.toml");
    let text = fs::read_to_string(&info).unwrap();
    for (old, new, said) in [
        (
            "core = [\"third\"]",
            "core = [\"first\"]",
            "\"first\" is used twice",
        ),
        (
            "id = \"adding\"",
            "id = \"counting\"",
            "\"counting\" is used twice",
        ),
        ("\"adding\", ", "\"addin\", ", "did you mean \"adding\"?"),
    ] {
        write(&info, &text.replace(old, new));
        let output = sandbox.run(&["list"]);
        assert_eq!(output.status.code(), Some(3));
        assert!(stderr(&output).contains(said), "{}", stderr(&output));
    }
}

#[test]
fn what_tells_a_term_from_its_namesakes_need_not_stand_in_the_chapter() {
    let sandbox = course();
    change_info(&sandbox, "whole number", "whole number (of things)");
    for command in ["read", "glossary"] {
        let text = stdout(&sandbox.run(&[command, "whole number"]));
        assert!(text.contains("A whole number has no fraction."), "{text}");
    }
}

#[test]
fn an_unknown_term_is_not_answered_with_all_others() {
    let said = stderr(&course().run(&["glossary", "on call"]));
    assert!(
        said.contains("`backlings glossary` shows all") && !said.contains("whole number"),
        "{said}"
    );
}

#[test]
fn what_the_roadmap_leads_through_is_not_called_optional() {
    let sandbox = course();
    assert!(sandbox.run(&["roadmap", "short"]).status.success());
    let read = || stdout(&sandbox.run(&["read", "counting"]));
    assert!(read().contains("To go deeper"), "{}", read());
    change_info(&sandbox, "sections = [", "also = [\"first\"], sections = [");
    assert!(
        !read().contains("To go deeper") && read().contains("first"),
        "{}",
        read()
    );
}

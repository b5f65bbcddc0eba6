//! Tests `backlings read`, and how sections determine the order of a roadmap.

use std::collections::HashSet;
use std::fs;

use crate::support::{Exercise, TestProject, stderr, stdout, write};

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

/// Creates a workspace with three exercises in two sections. Only one section has a chapter.
fn course() -> TestProject {
    let project = TestProject::course(&["first", "second", "third"].map(Exercise::answer));
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(&course.join("info.toml"), &format!("{info}{SECTIONS}"));
    write(&course.join("exercises/01_basics/counting.md"), CHAPTER);
    write(
        &course.join("exercises/01_basics/README.md"),
        "# Basics\n\nStart here.\n",
    );
    let init = project.init(&["--roadmap", "short"]);
    assert!(init.status.success(), "{}", stderr(&init));
    project
}

#[test]
fn a_chapter_is_found_by_section_exercise_and_term() {
    let project = course();
    for words in [
        &["counting"][..],
        &["first"],
        &["Whole", "number"],
        &["exercises/01_basics/second"],
    ] {
        let output = project.run(&[&["read"], words].concat());
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        let text = stdout(&output);
        assert!(text.starts_with("How to count\n\nA whole number has no fraction.\n"));
        assert!(text.contains("\n    one   two\n"), "{text}");
        assert!(text.contains("second  The title of second"), "{text}");
    }
}

#[test]
fn missing_and_unknown_chapters_are_reported() {
    let project = course();
    // Without an argument, `read` uses the current exercise, which is the first one in the roadmap.
    for (words, expected) in [
        (&["read"][..], "\"How to add\" has not been written yet"),
        (&["read", "countin"], "did you mean \"counting\"?"),
    ] {
        let output = project.run(words);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(expected), "{}", stderr(&output));
    }
}

#[test]
fn a_topic_shows_its_chapters() {
    let project = course();
    let text = stdout(&project.run(&["read", "basics"]));
    assert!(text.contains("Start here."), "{text}");
    assert!(
        text.contains("backlings read counting  4 minutes"),
        "{text}"
    );
    assert!(
        text.contains("backlings read adding  not available yet"),
        "{text}"
    );
    let (_, json) = project.json(&["read", "basics"]);
    assert_eq!(json["sections"][1]["needs"][0], "whole number");
    let (_, json) = project.json(&["read", "counting"]);
    assert_eq!(
        (&json["markdown"], &json["format_version"]),
        (&CHAPTER.into(), &1.into())
    );
}

#[test]
fn the_html_book_is_a_single_page_without_broken_links() {
    let project = course();
    let second = "# How to add\n\nTwo whole numbers <b>give</b> one, as in `second`.\n";
    write(
        &project.course_dir().join("exercises/01_basics/adding.md"),
        second,
    );
    let page = stdout(&project.run(&["read", "--format", "html"]));
    for expected in [
        "<strong id=\"term-whole-number\">whole number</strong>",
        "Two <a href=\"#term-whole-number\">whole numbers</a> &lt;b&gt;give",
        "<a href=\"#exercise-second\"><code>second</code></a>",
    ] {
        assert!(page.contains(expected), "{expected}\n{page}");
    }
    assert_eq!(page.matches("href=\"#").count(), 4, "{page}");
    assert_no_dead_links(&page);
    let part = stdout(&project.run(&["read", "adding", "--format", "html"]));
    assert!(part.contains("How to add") && !part.contains("How to count"));
    assert_no_dead_links(&part);
}

#[test]
fn terms_are_linked_only_where_they_are_meant() {
    let project = course();
    let terms = r#""trie", "REST", "WHERE", "set", "Result (Rust)", "stack", "hash table""#;
    change_info(&project, "\"whole number\"]", &format!("{terms}]"));
    let links = |text: &str| {
        let chapter = project.course_dir().join("exercises/01_basics/adding.md");
        write(&chapter, text);
        let page = stdout(&project.run(&["read", "--format", "html"]));
        assert_no_dead_links(&page);
        let links = page.split("href=\"#term-").skip(1);
        let targets = links.map(|link| link.split('"').next().unwrap().to_string());
        targets.collect::<Vec<_>>()
    };
    let everyday = "It tries the rest, where you set a stack trace. Result: a Hash Table.";
    assert_eq!(links(everyday), [""; 0]);
    let technical = "Use a trie for REST, with WHERE, hash\ntables and a set. A trie is small.";
    assert_eq!(
        links(technical),
        ["trie", "rest", "where", "hash-table", "set"]
    );
    // An ordinary word is linked only if the section says that it needs the term.
    change_info(&project, &format!("needs = [{terms}]"), "");
    assert_eq!(links(technical), ["rest", "where", "hash-table"]);
}

#[test]
fn the_official_course_has_no_dead_links() {
    // `--track` replaces the course, so any workspace will do.
    let project = course();
    for part in [&[][..], &["database_internals"]] {
        let options = [
            "read",
            "--format",
            "html",
            "--track",
            env!("CARGO_MANIFEST_DIR"),
        ];
        let page = stdout(&project.run(&[&options, part].concat()));
        assert!(page.matches("href=\"#term-").count() > 20);
        assert_no_dead_links(&page);
    }
}

fn assert_no_dead_links(page: &str) {
    let values = |prefix: &'static str| {
        let rests = page.split(prefix).skip(1);
        rests.map(|rest| rest.split('"').next().unwrap())
    };
    let ids: HashSet<&str> = values(" id=\"").collect();
    let dead: Vec<&str> = values("<a href=\"#")
        .filter(|id| !ids.contains(id))
        .collect();
    assert_eq!(dead, [""; 0]);
}

fn order(project: &TestProject, roadmap: &str) -> Vec<String> {
    let (_, json) = project.json(&["list", &format!("roadmap={roadmap}")]);
    let exercises = json["exercises"].as_array().unwrap().iter();
    exercises
        .map(|each| each["name"].as_str().unwrap().to_string())
        .collect()
}

fn change_info(project: &TestProject, old: &str, new: &str) {
    let info = project.course_dir().join("info.toml");
    write(&info, &fs::read_to_string(&info).unwrap().replace(old, new));
}

#[test]
fn a_roadmap_includes_the_core_exercises_of_its_sections() {
    let project = course();
    assert_eq!(order(&project, "short"), ["third", "second"]);
    let (_, json) = project.json(&["list", "roadmap=short"]);
    assert_eq!(json["exercises"][0]["section"], "adding");
}

#[test]
fn a_block_can_include_an_exercise_from_an_earlier_section() {
    let project = course();
    let later = r#"["counting"] }, { weeks = "2", sections = ["adding"], also = ["first"]"#;
    change_info(&project, r#"["adding", "counting"]"#, later);
    assert_eq!(order(&project, "short"), ["second", "first", "third"]);
}

#[test]
fn the_full_roadmap_follows_the_other_roadmaps_and_includes_every_exercise() {
    let project = course();
    assert!(project.run(&["roadmap", "full"]).status.success());
    assert_eq!(order(&project, "full"), ["third", "second", "first"]);
    change_info(&project, r#"core = ["second"]"#, "");
    assert_eq!(order(&project, "full"), ["third", "first", "second"]);
}

#[test]
fn inconsistent_sections_are_rejected() {
    let project = course();
    let info = project.course_dir().join("info.toml");
    let text = fs::read_to_string(&info).unwrap();
    for (old, new, expected) in [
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
        let output = project.run(&["list"]);
        assert_eq!(output.status.code(), Some(3));
        assert!(stderr(&output).contains(expected), "{}", stderr(&output));
    }
}

#[test]
fn a_terms_qualifier_does_not_have_to_appear_in_the_chapter() {
    let project = course();
    change_info(&project, "whole number", "whole number (of things)");
    for command in ["read", "glossary"] {
        let text = stdout(&project.run(&[command, "whole number"]));
        assert!(text.contains("A whole number has no fraction."), "{text}");
    }
}

#[test]
fn the_error_for_an_unknown_term_does_not_list_every_term() {
    let message = stderr(&course().run(&["glossary", "on call"]));
    assert!(
        message.contains("`backlings glossary` to list all terms")
            && !message.contains("whole number"),
        "{message}"
    );
}

#[test]
fn exercises_on_the_roadmap_are_not_listed_as_further_practice() {
    let project = course();
    assert!(project.run(&["roadmap", "short"]).status.success());
    let read = || stdout(&project.run(&["read", "counting"]));
    assert!(read().contains("Further practice"), "{}", read());
    change_info(&project, "sections = [", "also = [\"first\"], sections = [");
    assert!(
        !read().contains("Further practice") && read().contains("first"),
        "{}",
        read()
    );
}

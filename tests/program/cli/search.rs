//! Tests exercise search by title and alias, and glossary search.

use std::fs;

#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, stderr, stdout, write};

const SECTIONS: &str = r#"
[[topic.section]]
id = "graphs"
title = "Graph traversal"
minutes = 4
explains = ["search tree", "depth-first search", "false positive", "normalization", "search (in a graph)", "restart"]
synonyms = { "depth-first search" = ["DFS"], "search tree" = ["restart"] }
core = ["brackets", "robber"]
"#;

const CHAPTER: &str = "# Graph traversal\n\nA **search tree** is sorted\n\n\
    **Depth-first search (DFS)** goes deep.\n\nA **false positive** is a false alarm.\n\n\
    **Normalization** removes redundancy.\n\nA **search** visits nodes.\n\nA **restart** begins again.\n";

const GUIDE: &str = "everyday = [\"search\"]\n\n[renamed_terms]\n\"deep walk (of a graph)\" = \"depth-first search\"\n";

fn course() -> TestProject {
    let project = TestProject::course(&[
        Exercise::answer("brackets")
            .with_toml("also_known_as = [\"Valid Parentheses\"]\naliases = [\"old_name\"]\n"),
        Exercise::answer("robber")
            .with_toml("also_known_as = [\"House Robber II\", \"Valid Parentheses\"]\n"),
    ]);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(&course.join("info.toml"), &format!("{info}{SECTIONS}"));
    write(&course.join("guide.toml"), GUIDE);
    write(&course.join("exercises/01_basics/graphs.md"), CHAPTER);
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    project
}

/// Runs a command and returns `field` of each element of its JSON array `list`.
fn column(project: &TestProject, args: &[&str], list: &str, field: &str) -> Vec<String> {
    let (_, json) = project.json(args);
    let rows = json[list].as_array().unwrap().iter();
    rows.map(|row| row[field].as_str().unwrap().into())
        .collect()
}

#[test]
fn list_searches_titles_and_aliases_but_check_does_not() {
    let project = course();
    let list = |query| column(&project, &["list", query], "exercises", "name");
    assert_eq!(list("parenthes"), ["brackets", "robber"]);
    assert_eq!(list("house robber"), ["robber"]);
    assert_eq!(list("TITLE of b"), ["brackets"]);
    for query in ["parenthes", "title", "House Robber II"] {
        let output = project.run(&["check", query]);
        assert_eq!(output.status.code(), Some(2), "{query}");
        assert!(stderr(&output).contains("in its name"), "{query}");
    }
}

#[cfg(unix)]
#[test]
fn a_terminal_gets_whole_words_first_and_scripts_get_the_course_order() {
    let project = TestProject::new(&["kubernetes", "uber_trips"].map(Exercise::answer));
    let is_in_course_order =
        |text: &str| text.find("kubernetes").unwrap() < text.find("uber_trips").unwrap();

    let terminal = Terminal::spawn(&project.workspace(), &["list", "uber"]);
    assert!(!is_in_course_order(&terminal.wait_for_text("/2 steps")));

    assert!(is_in_course_order(&project.stdout_of(&["list", "uber"])));
    let names = column(&project, &["list", "uber"], "exercises", "name");
    assert_eq!(names, ["kubernetes", "uber_trips"]);
}

#[test]
fn a_search_without_results_points_to_the_chapter_about_the_term() {
    let project = course();
    for filters in [&["dfs"][..], &["false", "positive"], &["traversal"]] {
        let error = project.fail(2, &[&["list"], filters].concat());
        assert!(error.contains("`backlings read graphs`"), "{error}");
    }
    assert!(!project.fail(2, &["list", "zebra"]).contains("read"));
}

#[cfg(unix)]
#[test]
fn a_search_that_only_matches_inside_words_points_to_the_chapter_too() {
    let project = course();
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    write(&path, &info.replace("\"normalization\"", "\"rack\""));

    let terminal = Terminal::spawn(&project.workspace(), &["list", "rack"]);
    assert!(terminal.wait_for_text("graphs`").contains("brackets"));
    assert!(!project.stdout_of(&["list", "rack"]).contains("graphs`"));
}

#[test]
fn commands_accept_a_title_or_an_alias_with_underscores() {
    let project = course();
    for word in ["house_robber_ii", "the_title_of_robber"] {
        let (_, shown) = project.json(&["show", word]);
        assert_eq!(shown["exercise"]["name"], "robber");
    }

    let list = |args: &[&str]| column(&project, args, "exercises", "name");
    assert_eq!(list(&["list", "house_robber_ii"]), ["robber"]);
    assert_eq!(
        list(&["list", "house_robber_ii", "brackets"]),
        ["brackets", "robber"]
    );

    for command in ["read", "hint", "reset", "skip"] {
        let output = project.run(&[command, "house_robber_ii"]);
        assert!(output.status.success(), "{command}: {}", stderr(&output));
    }
}

#[test]
fn an_ambiguous_alias_is_rejected_with_its_candidates() {
    let project = course();
    for command in ["show", "check", "read", "reset", "skip"] {
        let output = project.run(&[command, "valid_parentheses"]);
        assert_eq!(output.status.code(), Some(2), "{command}");
        assert!(stderr(&output).contains("brackets, robber"), "{command}");
    }
}

#[test]
fn aliases_are_shown_and_former_names_are_not() {
    let project = course();
    let (_, json) = project.json(&["list"]);
    assert_eq!(
        json["exercises"][0]["aliases"],
        serde_json::json!(["Valid Parentheses"])
    );
    let text = stdout(&project.run(&["show", "old_name"]));
    assert!(
        text.contains("Valid Parentheses") && !text.contains("old_name"),
        "{text}"
    );
}

#[test]
fn a_mock_interview_hides_the_pattern_until_it_ends() {
    let project = course();
    let reveals = |args: &[&str]| {
        let output = project.run(args);
        assert!(output.status.success(), "{}", stderr(&output));
        ["Graph traversal", "numbers"].map(|pattern| stdout(&output).contains(pattern))
    };
    assert_eq!(reveals(&["mock", "coding"]), [false; 2]);
    assert_eq!(reveals(&["show", "robber"]), [false; 2]);
    assert_eq!(reveals(&["list"]), [false; 2]);
    reveals(&["mock", "end"]);
    assert_eq!(reveals(&["show", "robber"]), [true; 2]);
    assert_eq!(reveals(&["list"]), [true, false]);
}

#[test]
fn the_glossary_matches_whole_words_best_first() {
    let project = course();
    let terms = |query| column(&project, &["glossary", query], "terms", "term");
    for query in [
        "DFS",
        "dfs",
        "depth first search",
        "deep walk (of a graph)",
        "Deep walk",
    ] {
        assert_eq!(terms(query), ["depth-first search"], "{query}");
    }
    assert_eq!(
        terms("search"),
        ["search (in a graph)", "search tree", "depth-first search"]
    );
    assert_eq!(terms("restart"), ["restart", "search tree"]);
    assert_eq!(terms("false positives"), ["false positive"]);
    assert_eq!(terms("redundancy"), ["normalization"]);
    assert_eq!(terms("normaliz"), ["normalization"]);
    assert_eq!(terms("basics").len(), 6);
    for query in ["OSI", "ORM", "REST", "?"] {
        assert_eq!(
            project.run(&["glossary", query]).status.code(),
            Some(2),
            "{query}"
        );
    }
    let all = stdout(&project.run(&["glossary"]));
    assert!(
        all.contains("depth-first search  (DFS)") && !all.contains("deep walk"),
        "{all}"
    );
}

#[test]
fn read_accepts_synonyms_and_old_names() {
    let project = course();
    for query in ["dfs", "deep walk (of a graph)", "Deep walk"] {
        assert_eq!(project.json(&["read", query]).1["section"]["id"], "graphs");
    }
}

#[test]
fn crlf_chapters_give_the_same_glossary() {
    let project = course();
    let expected = project.json(&["glossary"]);
    let path = project.course_dir().join("exercises/01_basics/graphs.md");
    write(&path, &CHAPTER.replace('\n', "\r\n"));
    assert_eq!(project.json(&["glossary"]), expected);
}

#[test]
fn dev_check_reports_synonyms_and_renames_of_unknown_terms() {
    let project = course();
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(
        &course.join("info.toml"),
        &info.replace("\"search tree\" =", "\"search tre\" ="),
    );
    write(
        &course.join("guide.toml"),
        &format!("{GUIDE}old = \"missing\"\n"),
    );
    // Without solutions, there is nothing to compile.
    fs::remove_dir_all(course.join("solutions")).unwrap();
    let output = project.run(&[
        "dev",
        "check",
        "--no-agree",
        "--track",
        course.to_str().unwrap(),
    ]);
    let text = stdout(&output) + &stderr(&output);
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(text.contains("has the key \"search tre\""), "{text}");
    assert!(text.contains("maps \"old\" to \"missing\""), "{text}");
    assert!(!text.contains("depth-first search"), "{text}");
}

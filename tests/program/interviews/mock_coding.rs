//! Tests mock coding interviews: the draw, locked help, watch mode and the result.

use std::fs;

use serde_json::{Value, json};

use crate::support::{Exercise, TestProject, stderr, write};

const TABLE: &str = "[complexity]\ntime = \"O(n log n)\"\nspace = \"O(1)\"\n\
    where = \"n is the number of questions\"\nalso_space = [\"O(log n)\"]\n";

/// Creates a workspace from each problem's name, difficulty, minutes and pattern.
fn project(problems: &[(&'static str, &str, u32, &str)]) -> TestProject {
    let exercises: Vec<Exercise> = problems.iter().map(|one| Exercise::answer(one.0)).collect();
    let project = TestProject::course(&exercises);
    for (name, difficulty, minutes, pattern) in problems {
        let spec = format!(
            "title = \"Problem {name}\"\ndifficulty = \"{difficulty}\"\nminutes = {minutes}\n\
             concepts = [\"{pattern}\"]\nhints = [\"Think of six times seven.\"]\n{TABLE}"
        );
        let path = format!("exercises/01_basics/{name}/exercise.toml");
        write(&project.course_dir().join(path), &spec);
    }
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    project
}

/// Returns the problems of the latest interview.
fn problems(project: &TestProject) -> Vec<Value> {
    let (_, list) = project.json(&["mock"]);
    let latest = list["mocks"].as_array().unwrap().last().unwrap();
    latest["problems"].as_array().unwrap().clone()
}

#[test]
fn the_draw_fits_the_time_and_mixes_difficulties_and_patterns() {
    let project = project(&[
        ("easy_graph", "easy", 15, "graphs"),
        ("easy_heap", "easy", 15, "heaps"),
        ("medium_graph", "medium", 25, "graphs"),
        ("hard_trie", "hard", 50, "tries"),
    ]);
    for (minutes, expected) in [
        ("45", &["easy_heap", "medium_graph"][..]),
        ("25", &["medium_graph"]),
    ] {
        project.stdout_of(&["mock", "coding", "--minutes", minutes]);
        project.stdout_of(&["mock", "end"]);
        let drawn = problems(&project);
        let names: Vec<&str> = drawn.iter().flat_map(|one| one["name"].as_str()).collect();
        assert_eq!(names, expected);
    }
}

#[test]
fn two_medium_problems_are_preferred_to_easy_ones() {
    let project = project(&[
        ("first", "easy", 10, "a"),
        ("second", "medium", 20, "b"),
        ("third", "medium", 25, "c"),
    ]);
    project.stdout_of(&["mock", "coding"]);
    let drawn = problems(&project);
    let names: Vec<&str> = drawn.iter().flat_map(|one| one["name"].as_str()).collect();
    assert_eq!(names, ["second", "third"]);
}

#[cfg(unix)]
#[test]
fn watch_mode_shows_the_statement_without_its_suggested_approach() {
    let project = project(&[("first", "easy", 5, "a")]);
    let path = project
        .course_dir()
        .join("exercises/01_basics/first/first.rs");
    let statement = "//! Before you start, multiply.\n//!\n//! Find the number.\n";
    write(
        &path,
        &(statement.to_string() + &fs::read_to_string(&path).unwrap()),
    );
    project.stdout_of(&["mock", "coding"]);
    let watch = crate::support::pty::Terminal::spawn(&project.workspace(), &[]);
    let screen = watch.wait_for_text("Find the number.");
    assert!(!screen.contains("multiply"), "{screen}");
}

#[test]
fn a_skipped_problem_is_not_drawn_and_a_failed_one_is_listed_for_review() {
    let project = project(&[("first", "easy", 5, "a"), ("second", "easy", 5, "b")]);
    project.stdout_of(&["skip", "first"]);
    project.stdout_of(&["mock", "coding"]);
    project.stdout_of(&["mock", "end"]);
    assert_eq!(problems(&project).len(), 1);
    let failed = "second: not solved in a mock";
    assert!(project.stdout_of(&["review"]).contains(failed));
    project.solve("second");
    project.stdout_of(&["run", "second"]);
    assert!(!project.stdout_of(&["review"]).contains(failed));
}

#[test]
fn the_stub_is_neutral_during_the_interview_and_counts_as_untouched() {
    let project = project(&[("first", "easy", 5, "a")]);
    let file = project
        .workspace()
        .join("exercises/01_basics/first/first.rs");
    let read = || fs::read_to_string(&file).unwrap();
    let guided = read();
    assert!(guided.contains("step 1"), "{guided}");
    fs::write(&file, "// untested work").unwrap();
    project.stdout_of(&["mock", "coding"]);
    assert!(read().contains("todo!()") && !read().contains("step 1"));
    assert_eq!(project.run(&["run", "first"]).status.code(), Some(1));
    let ended = project.stdout_of(&["mock", "end"]);
    assert_eq!(problems(&project)[0]["attempts"], 0);
    assert_eq!(read(), guided);
    let snapshot = ended
        .split_whitespace()
        .find(|word| word.starts_with(".backlings"));
    let saved = project.workspace().join(snapshot.unwrap()).join("first.rs");
    assert_eq!(fs::read_to_string(saved).unwrap(), "// untested work");
}

#[test]
fn run_does_not_describe_the_steps_during_the_interview() {
    let project = project(&[("first", "easy", 5, "a")]);
    let guided = fs::read_to_string(project.file("first")).unwrap();
    project.stdout_of(&["mock", "coding"]);
    // An editor that had the file open may write the steps back.
    write(&project.file("first"), &guided);
    let output = project.fail(1, &["run", "first"]);
    assert!(
        output.contains("TODO") && !output.contains("give the answer"),
        "{output}"
    );
}

#[test]
fn without_a_terminal_help_is_shown_and_recorded() {
    let project = project(&[("first", "easy", 5, "numbers")]);
    project.stdout_of(&["mock", "coding"]);
    assert!(!project.stdout_of(&["show", "first"]).contains("log n"));
    assert!(
        project
            .stdout_of(&["hint", "first"])
            .contains("six times seven")
    );
    assert!(
        project
            .stdout_of(&["solution", "first", "--spoil"])
            .contains("42")
    );
    let ended = project.stdout_of(&["mock", "end"]);
    assert!(ended.contains("help used: hint, solution"), "{ended}");
    let problem = &problems(&project)[0];
    assert_eq!(problem["help"], json!(["hint", "solution"]));
    assert_eq!(problem["attempts"], 0);
    let list = project.stdout_of(&["mock"]);
    assert!(list.lines().all(|line| line.len() <= 80), "{list}");
}

#[test]
fn the_time_per_problem_comes_from_the_history() {
    let project = project(&[("first", "easy", 5, "a"), ("second", "easy", 5, "b")]);
    let state = project.workspace().join(".backlings");
    write(
        &state.join("mocks/20260105T100000Z-coding.toml"),
        "kind = \"coding\"\nstarted = \"2026-01-05T10:00:00Z\"\nminutes = 30\n\n\
         [[problem]]\nname = \"first\"\n\n[[problem]]\nname = \"second\"\n",
    );
    let history = [
        ("04", "first", "tests_failed", "aa"),
        ("05", "first", "tests_failed", "aa"),
        ("12", "first", "passed", "bb"),
        ("31", "second", "passed", "cc"),
    ]
    .map(|(minute, exercise, verdict, hash)| {
        let at = format!("2026-01-05T10:{minute}:00Z");
        let entry = json!({"at": at, "exercise": exercise, "verdict": verdict, "hash": hash});
        format!("{entry}\n")
    });
    fs::write(state.join("history.jsonl"), history.concat()).unwrap();
    let ended = project.stdout_of(&["mock", "end"]);
    assert!(ended.contains("1 of 2 solved in 30 of 30"), "{ended}");
    let effort = |one: &Value| json!([one["seconds"], one["attempts"]]);
    let efforts: Vec<Value> = problems(&project).iter().map(effort).collect();
    assert_eq!(efforts, [json!([720, 2]), json!([1080, 0])]);
}

#[cfg(unix)]
#[test]
fn a_running_watch_mode_follows_the_interview_and_can_resume_it() {
    use crate::support::pty::Terminal;

    let project = project(&[("long", "hard", 90, "a"), ("short", "easy", 5, "b")]);
    let root = project.workspace();
    project.save("short", "// my earlier work");
    project.stdout_of(&["hint", "short"]);
    let mut watch = Terminal::spawn(&root, &[]);
    watch.wait_for_text("Problem long");
    project.stdout_of(&["mock", "coding"]);
    watch.wait_for_text("Mock interview");
    watch.wait_for_text("Problem short");
    watch.send("h");
    watch.wait_for_text("Hints are locked");
    watch.send("y");
    watch.wait_for_text("six times seven");
    watch.send("qq");
    watch.wait_for_text("the clock keeps running.");
    assert_eq!(watch.wait_for_exit().code(), Some(0));

    let mut spoil = Terminal::spawn(&root, &["solution", "short", "--spoil"]);
    spoil.wait_for_text("Show the solution anyway?");
    spoil.send("n");
    spoil.wait_for_exit();
    assert!(!spoil.text().contains("42"), "{}", spoil.text());

    let mut watch = Terminal::spawn(&root, &[]);
    watch.wait_for_text("Mock interview");
    project.solve("short");
    let screen = watch.wait_for_text("n is the number of questions");
    assert!(!screen.contains("log n"), "{screen}");
    watch.send("O(n\r");
    watch.wait_for_text("Couldn't read that");
    watch.send("*logN)\rlinear\r");
    watch.wait_for_text("space: linear doesn't match (reference: O(1))");
    watch.wait_for_text("Press Enter to see your result.");
    watch.send("\r");
    watch.wait_for_text("1 of 1 solved");
    let summary = watch.wait_for_text("backlings solution NAME");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
    watch.assert_restored();

    let mut words = summary.split_whitespace();
    let snapshot = root.join(words.find(|word| word.starts_with(".backlings")).unwrap());
    let earlier = fs::read_to_string(snapshot.join("short.rs")).unwrap();
    assert!(earlier.contains("my earlier work"), "{earlier}");
    let problem = &problems(&project)[0];
    assert_eq!(problem["help"], json!(["hint"]));
    assert_eq!(
        problem["complexity"]["time"],
        json!({"answer": "O(n*logN)", "reference": "O(n log n)", "accepted": true})
    );
    assert_eq!(project.json(&["progress"]).1["current"], "long");
    assert!(
        project
            .stdout_of(&["show", "short"])
            .contains("O(n log n) time")
    );
}

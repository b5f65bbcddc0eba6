//! Tests the features of `run` that help a learner find a bug.

use crate::support::kit::REPORT_EVENT;
use crate::support::{Exercise, TestProject, stderr, stdout, write};

#[test]
fn passing_the_selected_tests_shows_their_output_but_is_not_recorded() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.save(
        "first",
        "pub fn answer() -> u32 { println!(\"debug line\"); 2 }",
    );
    let output = project.run(&["run", "first", "--test", "even"]);
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(0), "{text}");
    assert!(text.contains("Passed: 1 selected test"), "{text}");
    assert!(text.contains("debug line"), "{text}");
    assert!(!project.is_done("first"));

    let output = project.run(&["run", "first", "--test=--list"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("the_answer_is_even, the_answer_is_known"));
}

#[test]
fn asking_for_too_much_output_does_not_fail_the_exercise() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let loud = "pub fn answer() -> u32 { println!(\"{}\", \"x\".repeat(9 << 20)); 42 }";
    project.save("first", loud);
    let text = stdout(&project.run(&["run", "first", "--all"]));
    assert!(text.contains("printed too much"), "{text:.300}");
    assert!(project.is_done("first"));
}

#[test]
fn a_run_stops_when_a_test_exceeds_its_own_deadline() {
    let tests = r#"
#[test]
fn a() {
    report("{'event':'failure','quote':'timed out','input':'f(1)','ends_run':true}");
    panic!("timed out after 2.0 s of CPU time. Is there an infinite loop? While testing: f(1)")
}
#[test]
fn b() { loop { std::thread::park() } }
"#;
    let tests = &[tests, REPORT_EVENT].concat();
    let project = TestProject::new(&[
        Exercise::rust("together", "", "", tests),
        Exercise::rust("isolated", "", "", tests).with_toml("isolate = true\n"),
    ]);
    for name in ["together", "isolated"] {
        project.save(name, "// edited");
        let text = stdout(&project.run(&["run", name]));
        for expected in ["1 of 2 tests failed", "1 test didn't finish", "f(1)"] {
            assert!(text.contains(expected), "{name}: {text}");
        }
    }
}

#[test]
fn a_bug_is_listed_before_unimplemented_steps() {
    let tests =
        "#[test]\nfn a() { todo!(\"step 2: more\") }\n#[test]\nfn b() { panic!(\"a bug\") }\n";
    let project = TestProject::new(&[Exercise::rust("first", "", "", tests)]);
    let text = stdout(&project.run(&["run", "first"]));
    assert!(text.find("a bug").unwrap() < text.find("TODO").unwrap());
}

#[test]
fn work_in_a_renamed_copy_is_pointed_out() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    write(&project.folder("first").join("first (1).rs"), "// my work");
    let text = stdout(&project.run(&["run", "first"]));
    assert!(text.contains("\"first (1).rs\""), "{text}");
}

#[test]
fn a_timeout_is_called_too_slow_only_if_small_inputs_pass() {
    let limit = "stopped after 9 operations on elements. Is there an infinite loop?";
    let test = |name: &str, input: &str| {
        let facts = format!("'test':'tests::{name}','kind':'operation_limit','input':'{input}'");
        let event = format!("{{'event':'failure',{facts}}}");
        format!("#[test]\nfn {name}() {{ report({event:?}); panic!({limit:?}) }}\n")
    };
    let slow = REPORT_EVENT.to_string() + "#[test]\nfn a() {}\n" + &test("b", "200,000 keys");
    let endless = slow.clone() + &test("c", "f([])");
    let project = TestProject::new(&[
        Exercise::rust("slow", "", "", &slow),
        Exercise::rust("endless", "", "", &endless),
    ]);
    let text = stdout(&project.run(&["run", "slow"]));
    assert!(
        text.contains("probably too slow") && !text.contains("infinite"),
        "{text}"
    );
    let failure = &project.verdict("slow").1["failures"][0];
    assert_eq!(failure["message"], limit);
    assert_eq!(failure["context"], "200,000 keys");

    let text = stdout(&project.run(&["run", "endless"]));
    assert!(text.contains("infinite loop"), "{text}");
}

#[test]
fn tests_with_the_same_message_keep_their_own_output() {
    let tests = "#[test]\nfn a() { println!(\"one\"); panic!(\"same\") }\n#[test]\nfn b() { println!(\"two\"); panic!(\"same\") }\n";
    let project = TestProject::new(&[Exercise::rust("first", "", "", tests)]);
    let text = stdout(&project.run(&["run", "first", "--all"]));
    let expected = "output of a:\n      one\n    output of b:\n      two";
    assert!(text.contains(expected), "{text}");
}

#[test]
fn a_common_compiler_error_is_explained_and_points_to_where_the_course_teaches_it() {
    let teacher = Exercise::answer("moves").with_toml("teaches_errors = [\"E0382\"]\n");
    let project = TestProject::new(&[teacher, Exercise::answer("first")]);
    let run = |body: &str| {
        project.save("first", &format!("pub fn answer() -> u32 {{ {body} }}"));
        stdout(&project.run(&["run", "first"]))
    };
    let text = run("let s = Some(String::new()); s.unwrap(); s.unwrap(); 1");
    assert!(text.contains(".as_ref().unwrap()"), "{text}");
    assert!(text.contains("See the exercise moves."), "{text}");
    assert!(!text.contains("/rustc/"), "{text}");
    let text = run("1;");
    assert!(text.contains("[E0308]") && !text.contains("See "), "{text}");
}

#[test]
fn advice_depends_on_the_message_and_not_only_on_the_code() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let run = |body: &str| {
        project.save("first", &format!("pub fn answer() -> u32 {{ {body} }}"));
        stdout(&project.run(&["run", "first"]))
    };
    let text = run(r#"let _ = "a"[0]; 1"#);
    assert!(text.contains("A string is UTF-8"), "{text}");

    let text = run("1u32 + 1.0");
    assert!(text.contains("[E0277]") && !text.contains("\n! "), "{text}");
}

//! Tests that the choice of an explanation depends only on the mistake.

use std::fs;
use std::path::Path;

use backlings_course::{File, WrongAnswer};

use crate::support::{TestProject, assert_has, one_line, write};

/// Code that a rule of the course's advice objects to, but that never affects a result.
const UNUSED_CODE: &str = "unused = [[0] * 2] * 2\n";
const COMMENTS: &str = "# rows = [[0] * 2] * 2\npass  # rows = [[0] * 2] * 2\n";

/// A Python answer that fails.
struct Sample {
    exercise: &'static str,
    /// The learner's file, relative to the workspace.
    path: String,
    code: String,
    hint: String,
}

impl Sample {
    fn wrong_answer(topic: &str, exercise: &'static str, name: &str) -> Self {
        let dir = format!("{topic}/{exercise}/python");
        let solution_dir = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("solutions")
            .join(&dir);
        let read = |name: &str| fs::read_to_string(solution_dir.join(name)).unwrap();

        let file = format!("{exercise}.py");
        let answer = WrongAnswer::parse(name, &read(&format!("wrong/{name}.diff"))).unwrap();
        let files = answer.apply(&[File::new(&file, read(&file))]).unwrap();
        Self {
            exercise,
            path: format!("exercises/{dir}/{file}"),
            code: files[0].text().into(),
            hint: answer.hint,
        }
    }

    /// Checks that the text and JSON both have the sample's hint, with `addition` after its code.
    fn assert_recognized(&self, project: &TestProject, addition: &str) {
        let code = format!("{}{addition}", self.code);
        write(&project.workspace().join(&self.path), &code);

        let text = one_line(&project.fail(1, &["run", self.exercise]));
        assert_has(&text, &self.hint);
        assert!(!text.contains("Build the rows"), "{text}");

        let (_, verdict) = project.verdict(self.exercise);
        assert_eq!(verdict["misconception"], self.hint, "{code}");
    }
}

fn learner() -> TestProject {
    TestProject::official(&["--roadmap=junior", "--minimal", "--language=python"])
}

#[test]
fn a_pattern_in_unused_code_does_not_displace_a_likely_mistake() {
    let sample = Sample::wrong_answer("01_data_structures", "two_sum", "pairs_with_itself");
    sample.assert_recognized(&learner(), UNUSED_CODE);
}

#[test]
fn json_has_the_remedy_that_the_text_shows() {
    let project = learner();
    let path = "exercises/01_data_structures/two_sum/python/two_sum.py";
    let code = "class Solution:\n    def twoSum(self, nums, target):\n        return null\n";
    write(
        &project.workspace().join(path),
        &format!("{UNUSED_CODE}{code}"),
    );

    let (_, verdict) = project.verdict("two_sum");
    let remedy = verdict["messages"][0].as_str().unwrap();
    assert_has(remedy, "with a capital letter");
    assert_has(&one_line(&project.fail(1, &["run", "two_sum"])), remedy);
    assert!(verdict["misconception"].is_null(), "{verdict}");
}

#[test]
fn comments_unused_code_and_the_output_format_do_not_change_the_explanation() {
    let project = learner();
    for (topic, exercise, name) in [
        ("01_data_structures", "first_step_back", "index_before"),
        (
            "01_data_structures",
            "first_step_back",
            "equal_is_out_of_order",
        ),
        ("20_coding_practice", "happy_number", "stops_at_one_digit"),
        ("20_coding_practice", "pascal_row", "left_to_right"),
    ] {
        let sample = Sample::wrong_answer(topic, exercise, name);
        // This also adds an exercise that isn't on the roadmap to the workspace.
        project.fail(1, &["run", exercise]);

        for addition in ["", COMMENTS, UNUSED_CODE] {
            sample.assert_recognized(&project, addition);
        }
    }
}

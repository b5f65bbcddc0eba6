//! Tests the kit's judgment of growth, with answers whose verdicts don't depend on the machine's speed.

use super::{DIR, course, judge};
use crate::support::{assert_has_all, write};

const TESTS: &str = r#"from practice import LINEAR, Problem, TestCase, grows

check = Problem(__file__, "double").check


class Tests(TestCase):
    @grows(LINEAR, 10, 1_000, "steps")
    def test_growth(self, rng, size):
        check(size, expected=2 * size)
"#;

#[test]
#[ignore = "needs outside tools"]
fn deep_python_fails_for_growth_only_if_a_second_attempt_confirms_it() {
    let project = course();
    write(
        &project.course_dir().join(DIR).join("test_double.py"),
        TESTS,
    );
    project.init(&["--language", "python"]);
    let message = |body| judge(&project, body)["failures"][0]["message"].to_string();

    assert_has_all(
        &message("while n == 1000: pass\nreturn 2 * n"),
        &[
            "The time grows too fast.",
            "10 steps: ",
            "1,000 steps: over ",
            "O(n) would take about ",
            "input: double(1000)",
        ],
    );
    assert_has_all(
        &message("while n == 1000: pass\nreturn n"),
        &["double(10)", "expected: 20"],
    );

    let stalls_once = "if n == 1000 and not hasattr(Solution, 'stalled'):\n    \
                       Solution.stalled = True\n    while True: pass\nreturn 2 * n";
    assert_eq!(judge(&project, stalls_once)["verdict"], "passed");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_allows_a_large_input_more_time() {
    let project = course();
    let tests = r#"from practice import Problem, TestCase

check = Problem(__file__, "double").check


class Tests(TestCase):
    def test_large_input(self):
        check([[1] * 100] * 300, expected=300)

    def test_small_input(self):
        check([[1] * 100], expected=1)
"#;
    write(
        &project.course_dir().join(DIR).join("test_double.py"),
        tests,
    );
    project.init(&["--language", "python"]);

    let answer = "import time\nend = time.process_time() + 0.5\n\
                  while time.process_time() < end: pass\nreturn len(n)";
    let verdict = judge(&project, answer);
    assert_eq!(verdict["failures"].as_array().unwrap().len(), 1);
    assert_eq!(verdict["failures"][0]["test"], "small_input");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_passes_for_growth_if_the_small_inputs_measure_zero() {
    let project = course();
    let stopped_clock = "import time\n\ntime.perf_counter = lambda: 0.0\n";
    write(
        &project.course_dir().join(DIR).join("test_double.py"),
        &format!("{stopped_clock}{TESTS}"),
    );
    project.init(&["--language", "python"]);

    let answer = "while n == 1000: pass\nreturn 2 * n";
    assert_eq!(judge(&project, answer)["verdict"], "passed");
}

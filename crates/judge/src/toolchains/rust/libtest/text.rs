//! Parses libtest's human-readable output, for toolchains that can't produce JSON.

use super::report::{Report, TestResult};

/// A line-by-line parser for the text format.
#[derive(Default)]
pub struct Plain {
    /// The most recently started test. If it prints anything, its result appears on a later line.
    current_test: Option<String>,
    /// Whether the `failures:` section has started.
    in_failures_section: bool,
    /// The failed test whose output is being read.
    failed_test: Option<String>,
}

impl Plain {
    /// Consumes a line. Returns whether it came from libtest.
    pub fn line(&mut self, line: &str, report: &mut Report) -> bool {
        if line.starts_with("test result: ") {
            report.finished = true;
            return true;
        }
        if self.in_failures_section {
            return self.failure_line(line, report);
        }
        if line == "failures:" {
            self.in_failures_section = true;
            return true;
        }

        if let Some(count) = planned_count(line) {
            report.planned = count;
            return true;
        }

        if let Some(text) = line.strip_prefix("test ")
            && let Some((name, after_name)) = text.split_once(" ... ")
        {
            let name = name.trim_end_matches(" - should panic");
            self.current_test = Some(name.to_string());
            match parse_result(after_name) {
                Some(result) => report.end(name, result),
                None => {
                    report.start(name.to_string());
                    report.print(after_name);
                }
            }
            return true;
        }

        // Output without a trailing newline may precede the result. If several lines look like a
        // result, the last one wins.
        if let Some(name) = &self.current_test
            && let Some(result) = parse_result(line)
        {
            report.end(name, result);
            return true;
        }

        if !line.is_empty() {
            report.print(line);
        }
        false
    }

    fn failure_line(&mut self, line: &str, report: &mut Report) -> bool {
        let failed_test = line
            .strip_prefix("---- ")
            .and_then(|rest| rest.strip_suffix(" stdout ----"));
        if let Some(name) = failed_test {
            self.failed_test = Some(name.trim_end_matches(" - should panic").to_string());
        } else if line == "failures:" {
            // The second `failures:` section only repeats the names.
            self.failed_test = None;
        } else if let Some(name) = &self.failed_test {
            let test = report.tests.iter_mut().find(|test| test.name == *name);
            if let Some(Some(TestResult::Failed { output, .. })) = test.map(|test| &mut test.end) {
                output.push_str(line);
                output.push('\n');
            }
        }
        true
    }
}

/// Parses a line such as `running 3 tests`.
fn planned_count(line: &str) -> Option<usize> {
    let text = line.strip_prefix("running ")?;
    let count = text.strip_suffix(" tests").or(text.strip_suffix(" test"))?;
    count.parse().ok()
}

fn parse_result(text: &str) -> Option<TestResult> {
    if text.ends_with("FAILED") {
        Some(TestResult::Failed {
            output: String::new(),
            message: None,
        })
    } else if text == "ignored" || text.starts_with("ignored, ") {
        Some(TestResult::Ignored)
    } else {
        text.ends_with("ok").then_some(TestResult::Ok)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Report {
        let (mut plain, mut report) = (Plain::default(), Report::default());
        for line in text.lines() {
            plain.line(line, &mut report);
        }
        report
    }

    #[test]
    fn parses_a_run() {
        let report = read(
            "\nrunning 4 tests\ntest tests::a ... ok\ntest tests::b - should panic ... FAILED\ntest tests::c ... ignored, slow\ntest tests::d ... FAILED\n\nfailures:\n\n---- tests::b stdout ----\nnote: test did not panic as expected\n\n---- tests::d stdout ----\none\n\n\nfailures:\n    tests::b\n    tests::d\n\ntest result: FAILED. 1 passed; 2 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.00s\n",
        );
        assert_eq!((report.planned, report.finished), (4, true));
        let ends: Vec<_> = report
            .tests
            .iter()
            .map(|test| test.end.as_ref().unwrap())
            .collect();
        assert_eq!((ends[0], ends[2]), (&TestResult::Ok, &TestResult::Ignored));
        let text = |end: &TestResult| match end {
            TestResult::Failed { output, .. } => output.trim().to_string(),
            other => panic!("{other:?}"),
        };
        assert_eq!(text(ends[1]), "note: test did not panic as expected");
        assert_eq!(text(ends[3]), "one");
        assert_eq!(report.tests[1].name, "tests::b");
    }

    #[test]
    fn the_result_may_follow_printed_output() {
        let report = read("running 1 test\ntest a ... first\nlook\nFAILED\n");
        assert!(matches!(
            report.tests[0].end,
            Some(TestResult::Failed { .. })
        ));
        let report = read("running 1 test\ntest a ... first\nmore\n");
        assert_eq!(report.tests[0].end, None);
        assert_eq!(report.other, b"first\nmore\n");
        assert!(!report.finished);
    }
}

//! Formats grades as JUnit XML, with one test suite per submission.

use backlings_course::escape_controls;

use crate::{Grade, Record};

pub(super) const HEADER: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
pub(super) const FOOTER: &str = "</testsuites>\n";

pub(super) fn suite(record: &Record) -> String {
    let name = escape(&record.submission);
    let tests = record.results.len();
    let errors = record.count(Grade::is_environment_error);
    let failures = tests - errors - record.count(Grade::is_pass);

    let mut suite = format!(
        "  <testsuite name=\"{name}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\">\n"
    );
    for grade in &record.results {
        suite += &format!(
            "    <testcase classname=\"{name}\" name=\"{}\">{}</testcase>\n",
            escape(&grade.exercise),
            problem(grade)
        );
    }

    suite + "  </testsuite>\n"
}

/// Returns the element that says why a test case didn't pass, or nothing if it did.
fn problem(grade: &Grade) -> String {
    if grade.is_pass() {
        return String::new();
    }

    let tag = if grade.is_environment_error() {
        "error"
    } else {
        "failure"
    };
    let kind = escape(grade.verdict.name());
    let message = escape(grade.summary());
    let reason = escape(&grade.reason);

    format!("<{tag} type=\"{kind}\" message=\"{message}\">{reason}</{tag}>")
}

fn escape(text: &str) -> String {
    backlings_ui::html::escape(&escape_controls(text))
}

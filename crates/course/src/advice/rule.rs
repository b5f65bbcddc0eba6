//! One rule of the course's advice, and when it matches. The fields of [`Rule`] are the keys of a
//! `[[rule]]` in `course/advice`.
//!
//! The *error* is a compiler error's first line, or a failure's message or exception. Its *details*
//! are the whole report, including a service's log and a test's output. The search in both ignores
//! case, and `...` in a phrase stands for anything. In `error`, `details` and `failing_line`, `$1`
//! stands for the first group of `pattern`, which only works together with `code`.
//!
//! Comments in the learner's code never count. A match of `code`, `failing_line` or `pattern` must
//! consist of whole names, and start outside strings.
//!
//! A compiler error only gets rules of the default [`Rank`], which is `error`. Choose `pattern` if
//! the conditions on the failure hold for almost any wrong result. The remedy of a `likely` or
//! `possible` rule appears as a "Likely cause" or a "Possible cause".
//!
//! Every rule needs an `example` for one of the templates in
//! `tests/program/judge/advice/templates.toml`, unless it has a `mistake`, in which case it is
//! tested in `tests/program/projects`. A rule with `code` or `without_code` also needs a
//! `counterexample`.

use std::collections::BTreeMap;

use backlings_base::logging::LogError;
use regex_lite::Regex;
use serde::Deserialize;

use super::evidence::{Evidence, LearnerCode, Line, Text};

/// In a rule's phrases, this stands for what the first group of its pattern captured.
const CAPTURED: &str = "$1";

/// What a rule's match proves. This decides which other explanations take precedence over it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Rank {
    /// The failure and the code both point to one mistake.
    Likely,
    /// The rule is about the error that was reported.
    #[default]
    Error,
    /// Other mistakes have the same symptom.
    Possible,
    /// The code looks wrong, but the failure may have nothing to do with that line.
    Pattern,
}

/// The advice for one mistake. All of its conditions must hold, and an absent one always does.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    #[serde(default)]
    pub(crate) rank: Rank,
    /// The name of the known mistake that a likely or possible rule reports.
    pub(crate) mistake: Option<String>,
    /// One of these phrases must be in the error.
    #[serde(default)]
    error: Vec<String>,
    /// One of these phrases must be in the error or its details.
    #[serde(default)]
    details: Vec<String>,
    /// None of these phrases may be there.
    #[serde(default)]
    without_details: Vec<String>,
    /// One of these phrases must be on the learner's line that failed.
    #[serde(default)]
    failing_line: Vec<String>,
    /// One of these phrases must be on a line of the learner's code, as whole names and outside strings.
    #[serde(default)]
    pub(crate) code: Vec<String>,
    /// A regular expression that the same line must match. The remedy then names that line.
    pub(crate) pattern: Option<String>,
    /// None of these phrases may be in the learner's code, even in a string or as part of a name.
    #[serde(default)]
    pub(crate) without_code: Vec<String>,
    /// Whether the rule only applies in projects.
    #[serde(default)]
    projects_only: bool,
    /// A project's tests must have run out of time, with this environment variable set.
    timed_out_with: Option<String>,
    /// What to do, and then why, in at most 170 characters.
    pub remedy: String,
    /// The ID of the chapter that says more about a compiler error in a project.
    pub chapter: Option<String>,
    /// Code that triggers the rule, by the name of the template that the tests put it in.
    #[serde(default)]
    pub example: BTreeMap<String, String>,
    /// Correct code that resembles the mistake, but doesn't meet the conditions on the code.
    pub counterexample: Option<String>,
}

/// How to fix an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub text: String,
    /// The ID of the chapter that says more.
    pub chapter: Option<String>,
    /// The name of the known mistake that the rule reports, if any.
    pub mistake: Option<String>,
}

/// Code that meets a rule's conditions.
#[derive(Default)]
pub(super) struct CodeMatch<'a> {
    /// The line that the pattern matched, if the rule has one.
    line: Option<&'a Line<'a>>,
    captured: &'a str,
}

impl Rule {
    /// Returns the remedy if the rule matches.
    pub(super) fn apply(&self, evidence: &Evidence<'_>, code: &LearnerCode<'_>) -> Option<Remedy> {
        // The code is only read if the failure can match, whatever the pattern captures.
        if !self.matches_failure(evidence, "...") {
            return None;
        }

        let found = self.matches_in(code).into_iter().find(|it| {
            self.matches_failure(evidence, it.captured)
                && self.matches_failing_line(evidence, it.captured)
        })?;
        let text = match found.line {
            Some(line) => format!("{}:{}: {}", line.file, line.number, self.remedy),
            None => self.remedy.clone(),
        };

        Some(Remedy {
            text,
            chapter: if evidence.is_project {
                self.chapter.clone()
            } else {
                None
            },
            mistake: self.mistake.clone(),
        })
    }

    /// Returns the ways in which the conditions on the code hold, whatever the failure is.
    pub(super) fn matches_in<'a>(&self, code: &'a LearnerCode<'_>) -> Vec<CodeMatch<'a>> {
        let lines = code.lines_with(&self.code);
        let lacks_code = lines.is_empty() && !self.code.is_empty();
        if lacks_code || self.without_code.iter().any(|it| code.mentions(it)) {
            return Vec::new();
        }

        let Some(pattern) = &self.pattern else {
            return vec![CodeMatch::default()];
        };
        let Some(pattern) = Regex::new(pattern).log_error("compiling a pattern of the advice")
        else {
            return Vec::new();
        };

        let mut matches = Vec::new();
        for line in lines {
            for groups in pattern.captures_iter(line.code.text()) {
                if groups
                    .get(0)
                    .is_some_and(|it| line.code.is_match(it.range()))
                {
                    matches.push(CodeMatch {
                        line: Some(line),
                        captured: groups.get(1).map_or("", |group| group.as_str()),
                    });
                }
            }
        }
        matches
    }

    fn matches_failing_line(&self, evidence: &Evidence<'_>, captured: &str) -> bool {
        let is_there = |phrase: &String| {
            let phrase = phrase.replace(CAPTURED, captured);
            evidence.failing_line.contains(&phrase)
        };
        self.failing_line.is_empty() || self.failing_line.iter().any(is_there)
    }

    fn matches_failure(&self, evidence: &Evidence<'_>, captured: &str) -> bool {
        let has_any = |text: &Text, phrases: &[String]| {
            let is_mentioned = |phrase: &String| text.mentions(&phrase.replace(CAPTURED, captured));
            phrases.is_empty() || phrases.iter().any(is_mentioned)
        };
        let is_ruled_out = |phrase: &String| evidence.details.mentions(phrase);
        let is_set_at_timeout = |variable| evidence.env_at_timeout.contains(&variable);

        (evidence.is_project || !self.projects_only)
            && self.timed_out_with.as_deref().is_none_or(is_set_at_timeout)
            && has_any(&evidence.error, &self.error)
            && has_any(&evidence.details, &self.details)
            && !self.without_details.iter().any(is_ruled_out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::File;

    fn remedy(conditions: &str, error: &str, code: &str) -> Option<String> {
        let rule = format!("{conditions}\nremedy = 'Fix it.'\nexample = {{}}");
        let rule: Rule = toml::from_str(&rule).unwrap();
        let files = [File::new("a.py", code)];
        let evidence = Evidence::new(error, "the log", &files, false);
        Some(rule.apply(&evidence, &evidence.code(|_| true)?)?.text)
    }

    #[test]
    fn every_condition_must_hold() {
        for (conditions, matches) in [
            ("error = ['other', 'keyerror: ...name']", true),
            ("error = ['the log']", false),
            ("details = ['the log']\ncode = ['CONNECT(']", true),
            ("details = ['the log']\ncode = ['commit']", false),
            ("code = ['conn']", false),
            ("code = ['sqlite']", false),
            ("without_code = ['sqlite']", false),
            ("without_code = ['commit']", true),
            ("without_code = ['connect']", false),
            ("failing_line = ['connect']", false),
            ("projects_only = true", false),
            ("without_details = ['the log']", false),
            ("without_details = ['a traceback']", true),
            ("timed_out_with = 'PORT'", false),
        ] {
            let found = remedy(
                conditions,
                "KeyError:\n  'name'",
                "connect('sqlite') # commit\n  # commit\n",
            );
            assert_eq!(found.is_some(), matches, "{conditions}");
        }
    }

    #[test]
    fn a_phrase_can_require_what_the_pattern_captured() {
        let conditions = r"error = ['no $1 given']
            code = ['get(']
            pattern = 'get\((\w+)\)'";
        let code = "get(age)\nget(id) + get(name)";

        let found = remedy(conditions, "no name given", code);
        assert_eq!(found.as_deref(), Some("a.py:2: Fix it."));
        assert_eq!(remedy(conditions, "no email given", code), None);
    }

    #[test]
    fn a_pattern_matches_whole_names_outside_strings() {
        let conditions = "code = ['(']\npattern = 'run\\(\\w'";
        for (code, matches) in [
            ("run(a)", true),
            ("rerun(a)", false),
            ("run(ab)", false),
            ("log('run(a)')", false),
        ] {
            assert_eq!(remedy(conditions, "", code).is_some(), matches, "{code}");
        }
    }

    #[test]
    fn a_pattern_names_its_line_and_ignores_the_statement() {
        let code = "\u{feff}\"\"\"Title\r\nn = 1\r\n\"\"\"\r\nm = 1\r\n  n = 2\r\n";
        let found = remedy("code = ['=']\npattern = '^n = .$'", "", code);
        assert_eq!(found.as_deref(), Some("a.py:5: Fix it."));
    }
}

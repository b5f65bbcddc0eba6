//! One rule of the course's advice, and when it matches.

use std::collections::BTreeMap;

use backlings_base::logging::LogError;
use regex_lite::Regex;
use serde::Deserialize;

use super::evidence::{Code, Evidence, Text};

/// The advice for one mistake. All of its conditions must hold, and an absent one always does.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    /// One of these phrases must be in the error.
    #[serde(default)]
    error: Vec<String>,
    /// One of these phrases must be in the error or its details.
    #[serde(default)]
    details: Vec<String>,
    /// One of these phrases must be on the learner's line that failed.
    #[serde(default)]
    failing_line: Vec<String>,
    /// One of these phrases must be on a line of the learner's code.
    #[serde(default)]
    pub(crate) code: Vec<String>,
    /// A regular expression that the same line must match. The remedy then names that line.
    pub(crate) pattern: Option<String>,
    /// None of these phrases may be in the learner's code.
    #[serde(default)]
    without_code: Vec<String>,
    #[serde(default)]
    projects_only: bool,
    /// What to do, and then why.
    pub remedy: String,
    /// The ID of a project's chapter that says more.
    pub chapter: Option<String>,
    /// Code that triggers the rule, by the name of the template that the tests put it in.
    pub example: BTreeMap<String, String>,
}

/// How to fix an error.
#[derive(Debug, PartialEq, Eq)]
pub struct Remedy {
    pub text: String,
    /// The ID of the chapter that says more.
    pub chapter: Option<String>,
    /// Whether the mistake was found in the code, rather than inferred from the error.
    pub is_seen_in_code: bool,
}

impl Rule {
    /// Returns the remedy if the rule matches.
    pub(super) fn apply(&self, evidence: &Evidence<'_>, code: &Code<'_>) -> Option<Remedy> {
        if !self.matches_failure(evidence) {
            return None;
        }

        let lines = code.lines_with(&self.code);
        let lacks_code = lines.is_empty() && !self.code.is_empty();
        if lacks_code || !code.lines_with(&self.without_code).is_empty() {
            return None;
        }

        let mut text = self.remedy.clone();
        if let Some(pattern) = &self.pattern {
            let pattern = Regex::new(pattern).log_error("compiling a pattern of the advice")?;
            let line = lines.iter().find(|line| pattern.is_match(line.text))?;
            text = format!("{}:{}: {text}", line.file, line.number);
        }

        Some(Remedy {
            text,
            chapter: if evidence.is_project {
                self.chapter.clone()
            } else {
                None
            },
            is_seen_in_code: self.pattern.is_some() || !self.without_code.is_empty(),
        })
    }

    fn matches_failure(&self, evidence: &Evidence<'_>) -> bool {
        let has_any = |text: &Text, phrases: &[String]| {
            phrases.is_empty() || phrases.iter().any(|phrase| text.mentions(phrase))
        };

        (evidence.is_project || !self.projects_only)
            && has_any(&evidence.error, &self.error)
            && has_any(&evidence.details, &self.details)
            && has_any(&evidence.failing_line, &self.failing_line)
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
            ("without_code = ['commit']", true),
            ("without_code = ['connect']", false),
            ("failing_line = ['connect']", false),
            ("projects_only = true", false),
        ] {
            let found = remedy(conditions, "KeyError:\n  'name'", "connect()\n  # commit\n");
            assert_eq!(found.is_some(), matches, "{conditions}");
        }
    }

    #[test]
    fn a_pattern_names_its_line_and_ignores_the_statement() {
        let code = "\u{feff}\"\"\"Title\r\nn = 1\r\n\"\"\"\r\nm = 1\r\n  n = 2\r\n";
        let found = remedy("code = ['=']\npattern = '^n = .$'", "", code);
        assert_eq!(found.as_deref(), Some("a.py:5: Fix it."));
    }
}

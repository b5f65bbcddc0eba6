//! The result of a capacity check, in words that are safe to print.

use backlings_capacity as model;
use backlings_course::escape_controls;

/// A problem in a capacity sheet.
#[derive(Clone, Debug)]
pub struct Finding {
    message: String,
    /// The calculation, which is withheld during the interview.
    solution: Option<String>,
}

impl Finding {
    /// Describes the problem, including the calculation that gives an estimate away.
    pub(super) fn with_solution(&self) -> String {
        match &self.solution {
            Some(solution) => format!("{} {solution}", self.message),
            None => self.message.clone(),
        }
    }
}

impl From<model::Finding> for Finding {
    fn from(finding: model::Finding) -> Self {
        Self {
            message: escape_controls(&finding.to_string()).into_owned(),
            solution: finding.solution,
        }
    }
}

/// The result of a capacity check.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The problems, grouped by type.
    pub findings: Vec<Finding>,
    /// What the check found to be correct.
    pub passed: Vec<String>,
    /// What the check ignored, and any invisible characters. These aren't problems.
    pub notes: Vec<String>,
}

impl Report {
    /// Describes the findings, and the correct estimates if `reveal` is set.
    pub fn describe(&self, reveal: bool) -> Vec<String> {
        let describe = |finding: &Finding| {
            if reveal {
                finding.with_solution()
            } else {
                finding.message.clone()
            }
        };
        self.findings.iter().map(describe).collect()
    }

    /// Returns the report for a sheet that couldn't be read.
    pub fn unreadable(reason: String) -> Self {
        let finding = Finding {
            message: format!("Missing: {reason}"),
            solution: None,
        };
        Self {
            findings: vec![finding],
            ..Self::default()
        }
    }
}

impl From<model::Report> for Report {
    fn from(report: model::Report) -> Self {
        let notes = report.notes.iter().map(|note| escape_controls(note).into());
        Self {
            notes: notes.collect(),
            findings: report.findings.into_iter().map(Finding::from).collect(),
            passed: report.passed,
        }
    }
}

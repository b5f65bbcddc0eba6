//! The result of a capacity check, in words that are safe to print.

use backlings_capacity as model;
use backlings_course::escape_controls;

/// How many problems the learner is asked to fix at a time.
const MAX_SHOWN: usize = 5;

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
        let category = finding.category;
        let message = escape_controls(&finding.message);
        Self {
            message: match finding.line {
                Some(line) => format!("{category} on line {line}: {message}"),
                None => format!("{category}: {message}"),
            },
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
    /// Describes the first few findings or, if `reveal` is set, all of them with their calculations.
    pub fn describe(&self, reveal: bool) -> Vec<String> {
        if reveal {
            return self.findings.iter().map(Finding::with_solution).collect();
        }

        let (shown, hidden) = self.findings.split_at(self.findings.len().min(MAX_SHOWN));
        let mut lines = Vec::from_iter(shown.iter().map(|it| it.message.clone()));
        if !hidden.is_empty() {
            lines.push(format!(
                "Fix these first. {} more will follow.",
                hidden.len()
            ));
        }
        lines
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

//! The result of a capacity check.

use std::fmt;

/// The type of a finding. Findings are reported in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Category {
    /// A line can't be understood.
    Syntax,
    /// An entry hasn't been filled in.
    Missing,
    /// An estimate is too high or too low.
    Estimate,
    /// A request can't take its path.
    Path,
    /// A component gets too many requests.
    Bottleneck,
    /// A component has only one replica.
    SinglePointOfFailure,
    /// A component can't hold its data.
    Storage,
    /// A component doesn't survive the loss of a machine or a region.
    Failover,
    /// A flow is too slow, or not available enough.
    Target,
    /// The design has too many machines.
    Budget,
}

impl fmt::Display for Category {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Syntax => "Syntax error",
            Self::Missing => "Missing",
            Self::Estimate => "Wrong estimate",
            Self::Path => "Invalid path",
            Self::Bottleneck => "Bottleneck",
            Self::SinglePointOfFailure => "Single point of failure",
            Self::Storage => "Out of space",
            Self::Failover => "Failover",
            Self::Target => "Missed target",
            Self::Budget => "Over budget",
        })
    }
}

/// A problem in a capacity sheet.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The type of the problem.
    pub category: Category,
    /// The number of the sheet's line that the problem is about.
    pub line: Option<usize>,
    /// The description, which never gives an estimate away.
    pub message: String,
    /// The calculation that `message` leaves out, because it would give an estimate away.
    pub solution: Option<String>,
}

/// The result of a capacity check.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The problems, grouped by type.
    pub findings: Vec<Finding>,
    /// What the check found to be correct, including each component's utilization.
    pub passed: Vec<String>,
    /// What the check ignored. These aren't problems.
    pub notes: Vec<String>,
    /// Whether an estimate is still missing or wrong, so that any load would give it away.
    pub(crate) hides_loads: bool,
}

/// A problem whose numbers come from the workload.
pub(crate) struct Overload {
    /// The problem without those numbers.
    pub(crate) summary: String,
    /// The problem with them.
    pub(crate) arithmetic: String,
    pub(crate) advice: String,
}

impl Report {
    pub(crate) fn add(&mut self, category: Category, line: Option<usize>, message: String) {
        self.findings.push(Finding {
            category,
            line,
            message,
            solution: None,
        });
    }

    pub(crate) fn add_overload(
        &mut self,
        category: Category,
        line: Option<usize>,
        overload: Overload,
    ) {
        let Overload {
            summary,
            arithmetic,
            advice,
        } = overload;
        if !self.hides_loads {
            self.add(category, line, format!("{arithmetic} {advice}"));
            return;
        }

        self.findings.push(Finding {
            category,
            line,
            message: format!("{summary} {advice}"),
            solution: Some(arithmetic),
        });
    }
}

//! The assignment that grades are imported into on a learning platform.

use super::gradebook;
use crate::Record;

/// Options for the `canvas` and `moodle` formats.
#[derive(Debug, clap::Args)]
pub struct Assignment {
    /// Name of the assignment in Canvas, for --format canvas
    #[arg(long = "assignment", value_name = "NAME", default_value = "backlings")]
    pub(super) name: String,
    /// Scale the totals to this many points, for --format canvas and moodle [default: one point per
    /// exercise]
    #[arg(long, value_name = "N", value_parser = parse_points)]
    points: Option<f64>,
}

fn parse_points(text: &str) -> Result<f64, &'static str> {
    let points = text.parse().ok();
    points
        .filter(|points| (0.01..=1e6).contains(points))
        .ok_or("expected a number from 0.01 to 1000000")
}

impl Assignment {
    /// Returns the score for passing every exercise in `record`.
    pub(super) fn possible(&self, record: &Record) -> String {
        self.scaled(record.results.len(), record)
    }

    /// Returns a submission's score, which is empty if this machine couldn't grade all of it.
    pub(super) fn score(&self, record: &Record) -> String {
        gradebook::total(record).map_or(String::new(), |total| self.scaled(total, record))
    }

    /// Scales a number of exercises to points, rounded to two decimal places.
    fn scaled(&self, passed: usize, record: &Record) -> String {
        let exercises = record.results.len().max(1) as f64;
        let score = passed as f64 * self.points.unwrap_or(exercises) / exercises;
        ((score * 100.0).round() / 100.0).to_string()
    }
}

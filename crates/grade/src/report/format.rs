//! The formats that grades can be printed in.

/// The output format for grades.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum GradeFormat {
    /// Human-readable text
    #[default]
    #[value(alias = "text")]
    Table,
    /// CSV with one row per submission and exercise
    Csv,
    /// JSON, versioned by its `format_version` field
    Json,
    /// JUnit XML with one test suite per submission
    Junit,
    /// CSV for spreadsheets, with one row per student, points per exercise and a total
    Gradebook,
    /// CSV for Canvas's gradebook import
    Canvas,
    /// CSV for Moodle's grading worksheet upload
    Moodle,
}

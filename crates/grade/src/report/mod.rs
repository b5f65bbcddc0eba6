//! Prints grades as a table, CSV, JSON, JUnit XML or gradebook, one submission at a time. Names and
//! failure reasons are untrusted input, so every format escapes them.

mod assignment;
mod canvas;
mod comments;
mod csv;
pub mod dry_run;
pub mod feedback;
mod format;
mod gradebook;
mod json;
mod junit;
pub mod moodle;
mod table;

pub use assignment::Assignment;
pub use format::GradeFormat;

use std::io::{self, Write as _};

use backlings_base::exit::Exit;
use backlings_base::text::count;
use backlings_ui::output;

use super::{Grade, Record, Results};
use table::Table;

/// Prints the grades in `format`, and returns the exit code that summarizes them.
pub fn print(
    results: &Results<'_>,
    format: GradeFormat,
    assignment: &Assignment,
) -> anyhow::Result<Exit> {
    let report = Report {
        results,
        format,
        assignment,
        table: Table::new(results),
    };
    let mut totals = Totals::default();

    let mut out = io::BufWriter::new(io::stdout().lock());
    out.write_all(report.header()?.as_bytes())?;
    for (index, record) in results.records().enumerate() {
        let record = record?;
        totals.add(&record);
        out.write_all(report.item(index, &record)?.as_bytes())?;
    }
    out.write_all(report.footer(&totals).as_bytes())?;
    out.flush()?;

    if totals.flagged > 0 {
        output::note(format!(
            "flagged {} for you to check; the table and the gradebook say why",
            count(totals.flagged, "submission")
        ));
    }
    if totals.has_environment_error {
        output::note(
            "an `environment` verdict is not the student's fault; fix the reported problem and \
             grade again",
        );
        return Ok(Exit::Environment);
    }

    Ok(Exit::passed_if(totals.perfect == totals.submissions))
}

#[derive(Default)]
struct Totals {
    submissions: usize,
    /// The number of submissions that passed every exercise.
    perfect: usize,
    flagged: usize,
    has_environment_error: bool,
}

impl Totals {
    fn add(&mut self, record: &Record) {
        self.submissions += 1;
        self.perfect += usize::from(record.results.iter().all(Grade::is_pass));
        self.flagged += usize::from(record.is_flagged());
        self.has_environment_error |= record.results.iter().any(Grade::is_environment_error);
    }
}

/// Formats each part of a report in the chosen format.
struct Report<'a> {
    results: &'a Results<'a>,
    format: GradeFormat,
    assignment: &'a Assignment,
    table: Table,
}

impl Report<'_> {
    fn header(&self) -> anyhow::Result<String> {
        let first = self.results.records().next().transpose()?;

        Ok(match self.format {
            GradeFormat::Table => self.table.header(),
            GradeFormat::Csv => csv::HEADER.into(),
            GradeFormat::Json => json::header(self.results.layout)?,
            GradeFormat::Junit => junit::HEADER.into(),
            GradeFormat::Gradebook => gradebook::header(first.as_ref()),
            GradeFormat::Canvas => canvas::header(first.as_ref(), self.assignment),
            GradeFormat::Moodle => moodle::HEADER.into(),
        })
    }

    fn item(&self, index: usize, record: &Record) -> anyhow::Result<String> {
        Ok(match self.format {
            GradeFormat::Table => self.table.rows(record),
            GradeFormat::Csv => csv::rows(record),
            GradeFormat::Json => json::item(index, record)?,
            GradeFormat::Junit => junit::suite(record),
            GradeFormat::Gradebook => gradebook::rows(record),
            GradeFormat::Canvas => canvas::rows(record, self.results.layout, self.assignment),
            GradeFormat::Moodle => moodle::row(record, self.assignment),
        })
    }

    fn footer(&self, totals: &Totals) -> String {
        match self.format {
            GradeFormat::Table => {
                table::footer(totals.perfect, totals.submissions, self.results.layout)
            }
            GradeFormat::Json => json::FOOTER.into(),
            GradeFormat::Junit => junit::FOOTER.into(),
            GradeFormat::Csv
            | GradeFormat::Gradebook
            | GradeFormat::Canvas
            | GradeFormat::Moodle => String::new(),
        }
    }
}

//! Formats grades and feedback for Moodle's "Upload grading worksheet" and "Upload multiple feedback
//! files in a zip". Both identify a student by the participant number in the assignment's export.

use std::fs::File;
use std::io::Write as _;
use std::path::Path;

use backlings_base::exit::UsageError;
use backlings_ui::output;
use rawzip::ZipArchiveWriter;

use super::assignment::Assignment;
use super::csv::cell;
use crate::{Layout, Record, Student};

/// Moodle requires every column except the name, and looks them up in the teacher's language.
pub(super) const HEADER: &str = "Identifier,Full name,Grade,Last modified (grade)\r\n";

/// Rejects a class that has no participant numbers.
pub fn require_export(layout: Option<Layout>) -> Result<(), UsageError> {
    if layout == Some(Layout::Moodle) {
        return Ok(());
    }
    Err(UsageError(
        "--format moodle needs the participant numbers in a Moodle export; grade the zip from \
         \"Download all submissions\", or use --format gradebook"
            .into(),
    ))
}

/// Returns a submission's row in the grading worksheet.
pub(super) fn row(record: &Record, assignment: &Assignment) -> String {
    participant(record, "the worksheet").map_or(String::new(), |Student { name, id }| {
        let score = assignment.score(record);
        format!("Participant {id},{},{score},\r\n", cell(name))
    })
}

/// Returns a submission's author. If it has no participant number, tells the teacher that it is
/// missing from `destination`.
fn participant<'a>(record: &'a Record, destination: &str) -> Option<&'a Student> {
    let is_number = |id: &str| id.parse::<u64>().is_ok();
    let student = record.students.first().filter(|it| is_number(&it.id));
    if student.is_none() {
        output::note(format!(
            "left {} out of {destination}, because it has no participant number",
            record.submission
        ));
    }
    student
}

/// Returns the path that makes Moodle attach a feedback file to a submission. Moodle splits the
/// directory's name at underscores, and expects the participant number in second place.
pub(super) fn feedback_path(record: &Record) -> Option<String> {
    const MAX_NAME_BYTES: usize = 100;
    let Student { name, id } = participant(record, "the feedback for Moodle")?;
    let name = name[..name.floor_char_boundary(MAX_NAME_BYTES)]
        .replace(|it: char| !it.is_alphanumeric() && it != '-', " ");
    Some(format!("{name}_{id}_assignsubmission_file/feedback.txt"))
}

/// Packs the files with these paths in `dir` into the archive `zip`.
pub(super) fn pack(dir: &Path, paths: &[String], zip: &Path) -> anyhow::Result<()> {
    let mut archive = ZipArchiveWriter::new(File::create(zip)?);
    for path in paths {
        let (mut entry, config) = archive.new_file(path.as_str()).start()?;
        let mut writer = config.wrap(&mut entry);
        writer.write_all(&std::fs::read(dir.join(path))?)?;
        let (_, descriptor) = writer.finish()?;
        entry.finish(descriptor)?;
    }
    archive.finish()?;
    Ok(())
}

//! Writes a plain-text feedback file for each submission, and keeps the teacher's comments in it.

use std::collections::HashSet;
use std::path::Path;
use std::{fs, io};

use anyhow::Context as _;
use backlings_base::encoding::decode;
use backlings_base::exit::bail_usage;
use backlings_base::fs_util;
use backlings_base::paths::nearest_existing;
use backlings_base::text::count;
use backlings_course::{ContentHash, escape_controls};
use backlings_progress::write_atomically;
use backlings_ui::output;

use super::{comments, moodle};
use crate::{Grade, Layout, Record, Results};

/// The subdirectory with each file as it was last generated. Comparing with it reveals the comments.
const GENERATED: &str = ".generated";

/// Rejects a feedback directory that the next run would mistake for a submission.
pub fn check_location(dir: &Path, class: &Path) -> anyhow::Result<()> {
    let real = nearest_existing(dir).zip(nearest_existing(class));
    if class.is_dir() && real.is_some_and(|(dir, class)| dir.starts_with(class)) {
        bail_usage!(
            "{} is inside the class directory, where it would be graded as a submission; choose \
             another directory for --feedback",
            dir.display()
        );
    }
    Ok(())
}

pub fn write(results: &Results<'_>, dir: &Path) -> anyhow::Result<()> {
    let mut used = HashSet::new();
    let mut moodle_paths = Vec::new();
    let is_moodle = results.layout == Some(Layout::Moodle);
    fs::create_dir_all(dir).with_context(|| cannot_write(dir))?;

    for record in results.records() {
        let record = record?;
        let name = file_name(&record.submission, &mut used);
        let with_comments = save(dir, &name, &record, text(&record).as_bytes())?;

        if is_moodle && let Some(path) = moodle::feedback_path(&record) {
            save(dir, &format!("moodle/{path}"), &record, &with_comments)?;
            moodle_paths.push(path);
        }
    }

    output::note(format!(
        "wrote {} to {}",
        count(used.len(), "feedback file"),
        dir.display()
    ));
    if is_moodle {
        let zip = dir.join("moodle.zip");
        moodle::pack(&dir.join("moodle"), &moodle_paths, &zip)
            .with_context(|| cannot_write(&zip))?;
        output::note(format!(
            "to return the feedback, upload {} to Moodle",
            zip.display()
        ));
    }
    Ok(())
}

/// Writes `generated` to the file `name`, along with the comments in that file. Returns the result.
fn save(dir: &Path, name: &str, record: &Record, generated: &[u8]) -> anyhow::Result<Vec<u8>> {
    let path = dir.join(name);
    let copy = dir.join(GENERATED).join(name);
    let previous = read(&copy)?;

    let contents = match read(&path)? {
        Some(edited) if previous.as_deref() == Some(generated) && !edited.is_empty() => {
            return Ok(edited);
        }
        Some(edited) if previous.as_ref() != Some(&edited) => {
            let exercises = Vec::from_iter(record.results.iter().map(|it| it.exercise.as_str()));
            let merged = comments::carry_over(&edited, previous.as_deref(), generated, &exercises);
            write_atomically(&path, &merged)?;
            merged
        }
        _ => {
            fs_util::write(&path, generated).with_context(|| cannot_write(&path))?;
            generated.to_vec()
        }
    };

    fs_util::write(&copy, generated).with_context(|| cannot_write(&copy))?;
    Ok(contents)
}

/// Reads a file if it exists, and undoes an editor's conversion to UTF-16 or its byte order mark.
fn read(path: &Path) -> anyhow::Result<Option<Vec<u8>>> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(match decode(&bytes) {
            Ok(text) => text.as_bytes().to_vec(),
            Err(_) => bytes,
        })),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
    }
}

fn cannot_write(path: &Path) -> String {
    format!(
        "cannot write {} (use --feedback to choose another directory)",
        path.display()
    )
}

/// Returns a file name that is safe and unique, even on a case-insensitive file system.
fn file_name(submission: &str, used: &mut HashSet<String>) -> String {
    const MAX_BYTES: usize = 200;
    let start = &submission[..submission.floor_char_boundary(MAX_BYTES)];
    let mut name = start.replace(
        |it: char| it.is_control() || r#"/\:*?"<>|"#.contains(it),
        "_",
    );
    if name != submission || used.contains(&name.to_lowercase()) {
        name += &format!(
            "-{:x}",
            ContentHash::of([(submission, [].as_slice())]).to_small_int()
        );
    }

    used.insert(name.to_lowercase());
    name + ".txt"
}

fn text(record: &Record) -> String {
    let names: Vec<&str> = record.students.iter().map(|it| it.name.as_str()).collect();
    let names = if names.is_empty() {
        record.submission.clone()
    } else {
        names.join(", ")
    };
    let passed = record.count(Grade::is_pass);
    let all = count(record.results.len(), "exercise");

    let mut text = format!("Feedback for {names}\nPassed {passed} of {all}.\n");
    if record.late {
        text += "Submitted late.\n";
    }
    for grade in &record.results {
        text += &format!("\n{}: {}", grade.exercise, describe(grade));
    }

    escape_controls(&text).into()
}

/// Returns the verdict, followed by the indented reason and note.
fn describe(grade: &Grade) -> String {
    if grade.is_environment_error() {
        return "not graded because of a problem on the grading machine\n".into();
    }

    let mut text = grade.verdict.label();
    if grade.tests > 0 {
        text += &format!(
            " ({} of {} passed)",
            grade.passed,
            count(grade.tests, "test")
        );
    }
    text.push('\n');

    for line in grade.reason.lines() {
        text += &format!("    {line}\n");
    }
    if !grade.note.is_empty() {
        text += &format!("    Note: {}\n", grade.note);
    }

    text
}

//! Tracks which course releases have been installed, so that an older course never overwrites the
//! files of a newer one.
//!
//! `.backlings/laid/courses` has one line per installed course, newest last. Each line contains the
//! backlings release (`-` for a course in a directory) and the course's fingerprint. Fingerprints
//! are unordered, so a course counts as older if it appears on an earlier line or ships with an
//! older backlings.

use std::fs;
use std::path::PathBuf;

use backlings_base::fs_util::replace;
use backlings_course::{Bundle, Course};

use crate::Workspace;

/// Replaces the fingerprint of a clone with uncommitted changes. Reverting those isn't a downgrade.
const UNCOMMITTED: &str = "uncommitted";

/// Replaces the release of a course in a directory.
const NO_RELEASE: &str = "-";

/// Returns the warning for using an older course in a workspace that contains a newer one.
pub fn older_course_warning(course: &Course) -> String {
    format!(
        "this workspace contains a newer release of the course: its files are left unchanged, \
         but your code is judged with the older tests; {}",
        help(course)
    )
}

fn help(course: &Course) -> String {
    match course.bundle().dir() {
        None => "update backlings".into(),
        Some(dir) => format!("update the course in {}", dir.display()),
    }
}

fn courses_path(workspace: &Workspace) -> PathBuf {
    workspace.base_root().join("courses")
}

/// Records that `course` has been installed in the workspace, fully or in part.
pub(crate) fn record_installed(workspace: &Workspace, course: &Course) -> anyhow::Result<()> {
    // Skip broken courses, or reverting the change that broke one would look like a downgrade.
    if !course.broken_exercises().is_empty() {
        return Ok(());
    }

    let fingerprint = if course.bundle().is_uncommitted() {
        UNCOMMITTED.into()
    } else {
        course.bundle().fingerprint()?
    };
    let new_line = format!("{} {fingerprint}", release(course));
    let text = fs::read_to_string(courses_path(workspace)).unwrap_or_default();
    if text.lines().next_back() == Some(&new_line) {
        return Ok(());
    }

    let mut lines: Vec<&str> = text.lines().filter(|line| *line != new_line).collect();
    lines.push(&new_line);
    log::info!("recording the installed course: {new_line}");
    replace(
        &courses_path(workspace),
        (lines.join("\n") + "\n").as_bytes(),
    )?;
    Ok(())
}

/// Returns whether this exact release of the course is the most recently installed one.
pub(crate) fn was_last_installed(workspace: &Workspace, course: &Bundle) -> bool {
    let known = fs::read_to_string(courses_path(workspace)).unwrap_or_default();
    course
        .fingerprint()
        .is_ok_and(|own| known.trim_end().ends_with(&own))
}

/// Returns whether the workspace contains a newer course than `course`.
pub fn is_newer_than(workspace: &Workspace, course: &Course) -> bool {
    let text = fs::read_to_string(courses_path(workspace)).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    let Some((last_line, earlier_lines)) = lines.split_last() else {
        return false;
    };
    let Some((installed_release, installed_fingerprint)) = last_line.split_once(' ') else {
        return false;
    };

    let our_release = release(course);
    let is_older_release =
        our_release != NO_RELEASE && numbers(our_release) < numbers(installed_release);
    let may_be_superseded = !earlier_lines.is_empty() && installed_fingerprint != UNCOMMITTED;
    // Return early, because fingerprinting a course directory is slow.
    if !is_older_release && !may_be_superseded {
        return false;
    }

    let Ok(our_fingerprint) = course.bundle().fingerprint() else {
        return false;
    };
    let our_line = format!("{our_release} {our_fingerprint}");
    let is_superseded = earlier_lines.contains(&our_line.as_str());
    our_fingerprint != installed_fingerprint && (is_older_release || is_superseded)
}

/// Returns the judge's build directory. An older course gets a separate one, so that it doesn't
/// overwrite the newer kit.
pub(crate) fn build_dir(workspace: &Workspace, course: &Course) -> PathBuf {
    if is_newer_than(workspace, course) {
        workspace.cache_dir().join("older")
    } else {
        workspace.state()
    }
}

/// Fails if installing `course` would be a downgrade.
pub(crate) fn reject_downgrade(workspace: &Workspace, course: &Course) -> anyhow::Result<()> {
    anyhow::ensure!(
        !is_newer_than(workspace, course),
        "this workspace contains a newer release of the course, so nothing was changed: {}. \
         (To downgrade to the older course, remove {} first.)",
        help(course),
        courses_path(workspace).display()
    );
    Ok(())
}

/// Returns the backlings release that a course ships with, or `-` for a course in a directory.
fn release(course: &Course) -> &'static str {
    match course.bundle().dir() {
        None => env!("CARGO_PKG_VERSION"),
        Some(_) => NO_RELEASE,
    }
}

/// Parses the numeric components of a release number, for comparison.
fn numbers(release: &str) -> Vec<u64> {
    let parts = release.split(['.', '-', '+']);
    parts.map_while(|part| part.parse().ok()).collect()
}

//! Converts a ticket between the course's diffs and a Git repository, whose commits are `base`,
//! optionally `planted`, the ones that the learner sees, and `fix`.

use std::path::Path;

use anyhow::{Context as _, bail, ensure};
use backlings_base::fs_util::save;
use backlings_base::supervise::git;
use backlings_course::project::history::{Change, History};
use backlings_course::project::patch;
use backlings_course::{Course, Exercise, Language};

use super::{AUTHOR, Blobs, commit, files_of, init};

const BASE: &str = "base";
const PLANTED: &str = "planted";
const FIX: &str = "fix";

/// Creates the repository in `dir`, which must not exist. A new ticket only gets the first commit.
pub fn check_out(
    course: &Course,
    ticket: &Exercise,
    language: Language,
    dir: &Path,
) -> anyhow::Result<()> {
    let mut files = course.ticket_base(ticket, language)?;
    init(dir)?;
    commit(dir, AUTHOR, BASE, &files)?;
    if !course.has_reference(ticket, language) {
        return Ok(());
    }

    let mut add = |author: &str, message: &str, diff: &str| {
        patch::apply(diff, &mut files).with_context(|| {
            let subject = message.lines().next().unwrap_or_default();
            format!("{} ends before the commit \"{subject}\"", dir.display())
        })?;
        commit(dir, author, message, &files)
    };

    let history = course.history(ticket, language)?;
    if let Some(planted) = &history.planted {
        add(AUTHOR, PLANTED, planted)?;
    }
    for change in &history.commits {
        add(&change.author, &change.message, &change.diff)?;
    }
    add(AUTHOR, FIX, &course.changes(ticket, language)?)
}

/// Writes the diffs of the repository in `dir` to the course in `course_dir`.
pub fn write(
    ticket: &Exercise,
    language: Language,
    dir: &Path,
    course_dir: &Path,
) -> anyhow::Result<()> {
    let mut commits = changes(dir)?;
    let starts_with_base = commits.first().is_some_and(|commit| commit.message == BASE);
    let last_commit = commits.pop();
    let fix = match last_commit {
        Some(commit) if starts_with_base && commit.message == FIX => commit,
        _ => bail!(
            "the first commit's message must be \"{BASE}\", and the last one's must be \"{FIX}\""
        ),
    };

    // The history is what lies between the base and the fix, and may start with a planted change.
    let mut middle_commits = commits.into_iter().skip(1).peekable();
    let planted_commit = middle_commits.next_if(|commit| commit.message == PLANTED);
    let history = History {
        planted: planted_commit.map(|commit| commit.diff),
        commits: middle_commits.collect(),
    };

    save(
        &course_dir.join(ticket.history_path(language)),
        history.to_string(),
    )?;
    save(
        &course_dir.join(Course::changes_path(ticket, language)),
        fix.diff,
    )
}

/// Returns the commits of the repository in `dir`, oldest first, each with its diff.
fn changes(dir: &Path) -> anyhow::Result<Vec<Change>> {
    let log = git::run(dir, &["log", "-z", "--reverse", "--format=%H%n%an%n%B"])?;

    let mut blobs = Blobs::new();
    let mut before = Vec::new();
    let mut changes = Vec::new();
    for entry in String::from_utf8(log)?.split_terminator('\0') {
        let mut fields = entry.splitn(3, '\n').map(|field| field.trim().to_string());
        let hash = fields.next().unwrap_or_default();
        let author = fields.next().unwrap_or_default();
        let message = fields.next().unwrap_or_default();

        let after = files_of(dir, &hash, &mut blobs)?;
        let diff = patch::diff(&before, &after);
        ensure!(!diff.is_empty(), "the commit \"{message}\" changes nothing");
        changes.push(Change {
            author,
            message,
            diff,
        });
        before = after;
    }
    Ok(changes)
}

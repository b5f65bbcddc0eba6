//! Converts a ticket between the course's diffs and a Git repository, whose commits are `base`,
//! optionally `planted`, the ones that the learner sees, and `fix`.

use std::path::Path;

use anyhow::{Context as _, bail, ensure};
use backlings_base::fs_util::save;
use backlings_course::project::history::{Change, History};
use backlings_course::project::patch;
use backlings_course::{Course, Exercise, Language};

use super::{AUTHOR, Commit, commit, init, read_commits};

pub(super) const BASE: &str = "base";
const PLANTED: &str = "planted";
const FIX: &str = "fix";

/// Creates the repository in `dir`, which must not exist. A new ticket only gets the first commit.
pub fn check_out(
    course: &Course,
    ticket: &Exercise,
    language: Language,
    dir: &Path,
) -> anyhow::Result<()> {
    create(dir, &commits(course, ticket, language)?)
}

pub(super) fn create(dir: &Path, commits: &[Commit]) -> anyhow::Result<()> {
    init(dir)?;
    for each in commits {
        commit(dir, &each.author, &each.message, &each.files)?;
    }
    Ok(())
}

/// Returns the commits that the course has for a ticket, oldest first.
pub(super) fn commits(
    course: &Course,
    ticket: &Exercise,
    language: Language,
) -> anyhow::Result<Vec<Commit>> {
    let mut files = course.ticket_base(ticket, language)?;
    let mut commits = vec![Commit::new(BASE, files.clone())];
    if !course.has_reference(ticket, language) {
        return Ok(commits);
    }

    let mut add = |author: &str, message: &str, diff: &str| {
        patch::apply(diff, &mut files).with_context(|| {
            let subject = message.lines().next().unwrap_or_default();
            format!("cannot create the commit \"{subject}\" of {}", ticket.name)
        })?;
        commits.push(Commit {
            author: author.into(),
            message: message.into(),
            files: files.clone(),
        });
        anyhow::Ok(())
    };

    let history = course.history(ticket, language)?;
    if let Some(planted) = &history.planted {
        add(AUTHOR, PLANTED, planted)?;
    }
    for change in &history.commits {
        add(&change.author, &change.message, &change.diff)?;
    }
    add(AUTHOR, FIX, &course.changes(ticket, language)?)?;
    Ok(commits)
}

/// Writes the diffs of the repository in `dir` to the course in `course_dir`.
pub fn write(
    ticket: &Exercise,
    language: Language,
    dir: &Path,
    course_dir: &Path,
) -> anyhow::Result<()> {
    save_commits(ticket, language, &read_commits(dir)?, course_dir)
}

pub(super) fn save_commits(
    ticket: &Exercise,
    language: Language,
    commits: &[Commit],
    course_dir: &Path,
) -> anyhow::Result<()> {
    let mut changes = changes(commits)?;
    let starts_with_base = commits.first().is_some_and(|commit| commit.message == BASE);
    let fix = match changes.pop() {
        Some(change) if starts_with_base && change.message == FIX => change,
        _ => bail!(
            "the first commit's message must be \"{BASE}\", and the last one's must be \"{FIX}\""
        ),
    };

    // The history is what lies between the base and the fix, and may start with a planted change.
    let mut middle_commits = changes.into_iter().peekable();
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

/// Returns the change that each commit after the first makes.
fn changes(commits: &[Commit]) -> anyhow::Result<Vec<Change>> {
    let mut changes = Vec::new();
    for (parent, commit) in commits.iter().zip(commits.iter().skip(1)) {
        let message = commit.message.clone();
        let diff = patch::diff(&parent.files, &commit.files);
        ensure!(!diff.is_empty(), "the commit \"{message}\" changes nothing");
        changes.push(Change {
            author: commit.author.clone(),
            message,
            diff,
        });
    }
    Ok(changes)
}

//! Reads the current exercise, and decides whether the learner has changed it.

use std::io;
use std::path::Path;
use std::time::Instant;

use backlings_judge::project::{Cause, cause_of_change};
use backlings_judge::{Sources, Unreadable};
use backlings_workspace::STATE;

use super::{Change, FileWatcher, GRACE, Known, POLL_INTERVAL};
use crate::keybindings::Action;
use crate::notice::Notice;

impl FileWatcher {
    /// Reads the current exercise for judging. This content won't be reported as a save afterward.
    pub(crate) fn read(&mut self) -> Result<Sources, Notice> {
        if let Some(sources) = self.unjudged_sources.take() {
            return Ok(sources);
        }
        self.stamps = self.stamps_now();
        self.companion = self.companion_now();
        let sources = Sources::read(&self.root, self.exercise())
            .map_err(|error| describe(&error, &self.root))
            .inspect_err(|why| self.known = Known::Unreadable(why.clone()))?;
        self.remember(&sources);
        Ok(sources)
    }

    /// Looks for a save of the current exercise or of its companion.
    pub(super) fn check(&mut self, now: Instant) -> Option<Change> {
        let own_change = self.check_exercise(now);
        let companion_change = self.check_companion(now);
        own_change.or(companion_change)
    }

    fn check_companion(&mut self, now: Instant) -> Option<Change> {
        match self.companion.as_mut()?.check(&self.root)? {
            Cause::Edit => Some(Change::Saved),
            Cause::Output => None,
            Cause::Undecided => {
                self.check_at.get_or_insert(now + POLL_INTERVAL);
                None
            }
        }
    }

    /// Reads the current exercise and compares it with the last known content.
    fn check_exercise(&mut self, now: Instant) -> Option<Change> {
        self.check_at = None;
        if self.exercise().edits_project() {
            // Do this before reading, so that no write falls between the two.
            self.follow_projects();
        }
        self.stamps = self.stamps_now();
        let sources = Sources::read(&self.root, self.exercise());
        self.unjudged_sources = None;

        let content = match &sources {
            Ok(sources) => Known::Hash(sources.hash),
            Err(error) => Known::Unreadable(describe(error, &self.root)),
        };
        if content == self.known {
            log::debug!("{} is unchanged", self.exercise().name);
            self.incomplete_since = None;
            return None;
        }

        let may_be_incomplete = match &sources {
            Ok(sources) => {
                let is_learners_edit = self.confirm_edit(sources, now);
                if !is_learners_edit {
                    return None;
                }
                self.has_empty_file(sources)
            }
            Err(_) => true,
        };
        if may_be_incomplete {
            let is_postponed = self.wait_for_editor(now);
            if is_postponed {
                return None;
            }
        }
        self.incomplete_since = None;

        match sources {
            Ok(sources) => {
                log::debug!("{} has changed", self.exercise().name);
                self.remember(&sources);
                self.unjudged_sources = Some(sources);
                Some(Change::Saved)
            }
            Err(error) => {
                log::debug!("{} is unreadable: {error}", self.exercise().name);
                self.known = content;
                Some(Change::Unreadable(describe(&error, &self.root)))
            }
        }
    }

    /// Returns whether the learner made the change. If their program did, the new content becomes the
    /// known one. If it is too early to tell, another check is scheduled.
    fn confirm_edit(&mut self, sources: &Sources, now: Instant) -> bool {
        match self.cause(sources) {
            Cause::Edit => true,
            Cause::Output => {
                log::debug!("ignored a change, because it is the output of a run");
                self.remember(sources);
                false
            }
            Cause::Undecided => {
                log::debug!("postponed a change, because it may be the output of a run");
                self.check_at = Some(now + POLL_INTERVAL);
                false
            }
        }
    }

    fn has_empty_file(&self, sources: &Sources) -> bool {
        let editable = self.exercise().files.len();
        sources
            .files
            .iter()
            .take(editable)
            .any(|file| file.bytes.is_empty())
    }

    /// Schedules another check for the end of the grace period. Returns `false` once that is over.
    fn wait_for_editor(&mut self, now: Instant) -> bool {
        let deadline = *self.incomplete_since.get_or_insert(now) + GRACE;
        if now >= deadline {
            return false;
        }

        log::debug!("postponed a change, because a file is empty or unreadable");
        self.check_at = Some(deadline);
        true
    }

    fn remember(&mut self, sources: &Sources) {
        self.known = Known::Hash(sources.hash);
        self.project = self.exercise().edits_project().then(|| sources.clone());
    }

    /// Explains why the current exercise now consists of `sources`.
    fn cause(&self, sources: &Sources) -> Cause {
        let (Known::Hash(_), Some(before)) = (&self.known, &self.project) else {
            return Cause::Edit;
        };

        let state = self.root.join(STATE);
        let data_dir = self.data_dir.as_deref();
        match cause_of_change(&state, self.exercise(), [before, sources], data_dir) {
            // A run may have written its last file and ended since `sources` was read.
            Cause::Edit if self.stamps_now() != self.stamps => Cause::Undecided,
            cause => cause,
        }
    }
}

/// Describes why the exercise can't be read and how to fix it.
fn describe(error: &Unreadable, root: &Path) -> Notice {
    let relative = |path: &Path| {
        path.strip_prefix(root)
            .unwrap_or(path)
            .display()
            .to_string()
    };
    match error {
        Unreadable::Missing { path, exercise } => {
            let earlier_code =
                format!("`backlings restore {exercise} --list` lists any code that you had.");
            Notice::warn(format!("{} is missing.", relative(path)))
                .press(Action::Reset, "to restore the original")
                .and(&earlier_code)
        }
        Unreadable::NotOpen { .. } => Notice::warn("This ticket is no longer open.")
            .press(Action::Run, "to open it again, with your work"),
        Unreadable::NotAFile { path, .. } => Notice::warn(format!(
            "{} is not a file. Move it out of the way.",
            relative(path)
        ))
        .press(Action::Reset, "to restore the original after that"),
        Unreadable::Io { path, source } if source.kind() == io::ErrorKind::PermissionDenied => {
            Notice::warn(format!(
                "Can't read {}. Check its permissions.",
                relative(path)
            ))
        }
        other => Notice::warn(other.to_string()),
    }
}

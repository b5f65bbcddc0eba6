//! Works out which exercise or project a file system event is about.

use std::borrow::Cow;
use std::path::Path;
use std::time::{Duration, Instant};

use backlings_base::fs_util::modified;
use backlings_course::project::PROJECTS;
use backlings_course::{Exercise, Language};
use backlings_judge::Sources;

use super::{Change, FileWatcher, GRACE, TouchKind, Touched, WatchMethod, projects};

/// How long to wait after a write that may be incomplete. Editors may truncate a file and then
/// write it.
pub(super) const SETTLE: Duration = Duration::from_millis(30);

/// What an event on one path means.
enum Impact {
    /// The current exercise has to be read again. The change, if any, is about its tests.
    Current(Option<Change>),
    /// Another exercise or project was saved.
    Other(Change),
}

impl FileWatcher {
    /// Handles a file system event, and returns the changes that it reveals.
    pub(super) fn touched(&mut self, touched: &Touched, now: Instant) -> Vec<Change> {
        let WatchMethod::Events { prefix, .. } = &self.method else {
            log::debug!("ignored {touched:?}, because events aren't in use");
            return Vec::new();
        };
        let prefix = prefix.clone();

        let mut changes = Vec::new();
        let mut affects_current = false;
        for path in &touched.paths {
            let in_project = self.impact_on_projects(path, touched.kind);
            let in_exercises = self.impact_on_exercises(path, &prefix, touched.kind, now);
            let impacts: Vec<Impact> = in_project.into_iter().chain(in_exercises).collect();
            if impacts.is_empty() {
                log::debug!("{:?} {}: ignored", touched.kind, path.display());
            }

            for impact in impacts {
                log::debug!(
                    "{:?} {}: {}",
                    touched.kind,
                    path.display(),
                    self.explain(&impact)
                );
                match impact {
                    Impact::Current(change) => {
                        affects_current = true;
                        changes.extend(change);
                    }
                    Impact::Other(change) => changes.push(change),
                }
            }
        }

        if affects_current {
            self.awaiting_event_since = None;
            if touched.kind == TouchKind::Written {
                changes.extend(self.check(now));
            } else {
                // The write may be incomplete, so read the file a little later.
                self.check_at = Some(now + SETTLE);
            }
        }
        changes
    }

    fn impact_on_projects(&mut self, path: &Path, kind: TouchKind) -> Option<Impact> {
        let project = self.touched_project(path)?;
        let is_companion = self
            .companion
            .as_ref()
            .is_some_and(|it| it.dir() == project);
        if self.exercise().code_dir() == project || is_companion {
            return Some(Impact::Current(None));
        }
        if self.is_no_save(kind, path) || !projects::may_be_save(path) {
            return None;
        }

        match project.split_once('/') {
            Some((PROJECTS, name)) => Some(Impact::Other(Change::Project(name.into()))),
            _ => None,
        }
    }

    /// Works out what an event means for the exercises. `prefix` is the `exercises` directory, as
    /// events spell it.
    fn impact_on_exercises(
        &mut self,
        path: &Path,
        prefix: &Path,
        kind: TouchKind,
        now: Instant,
    ) -> Option<Impact> {
        let relative_path = path.strip_prefix(prefix).ok()?;
        let components: Vec<_> = relative_path
            .iter()
            .map(|part| part.to_string_lossy())
            .collect();

        let [topic, name, file @ ..] = components.as_slice() else {
            return self.impact_of_ancestor(&components);
        };
        if file.is_empty() {
            return self.impact_of_ancestor(&components);
        }

        let item = self.exercise_list.item_in(topic, name);
        if item == Some(self.target) {
            // Only a scan notices a save of the exercise's version in another language.
            if other_version_at(self.exercise(), file).is_some() {
                self.next_scan = now + GRACE;
            }
            return Some(Impact::Current(self.change_to_tests(path, file)));
        }
        if self.is_no_save(kind, path) {
            return None;
        }

        let change = match item {
            Some(item) => self.save_of_listed(item, file),
            None => self.save_of_unlisted(topic, name, file),
        };
        change.map(Impact::Other)
    }

    /// If one of its ancestor directories changed, the exercise may have appeared or disappeared.
    fn impact_of_ancestor(&self, dir: &[Cow<'_, str>]) -> Option<Impact> {
        let own_dir = [&*self.exercise().topic_dir, &*self.exercise().name];
        let is_ancestor = own_dir.iter().zip(dir).all(|(own, part)| own == part);
        is_ancestor.then_some(Impact::Current(None))
    }

    /// `inner` is the part of `path` inside the current exercise's directory.
    fn change_to_tests(&self, path: &Path, inner: &[Cow<'_, str>]) -> Option<Change> {
        if !self.is_test_file(file_of(self.exercise(), inner)) {
            None
        } else if path.exists() {
            Some(Change::TestsTouched)
        } else {
            Some(Change::TestsDeleted(path.to_path_buf()))
        }
    }

    fn save_of_listed(&mut self, item: usize, path: &[Cow<'_, str>]) -> Option<Change> {
        if self.is_save(item, path) {
            return Some(Change::Elsewhere(item));
        }
        let language = other_version_at(self.exercise_list.exercise(item), path)?;
        Some(Change::OtherVersion(item, language))
    }

    fn save_of_unlisted(&self, topic: &str, name: &str, path: &[Cow<'_, str>]) -> Option<Change> {
        let exercise = self.exercise_list.addable(topic, name)?;
        is_edited_file(exercise, path).then(|| Change::Unlisted(exercise.name.clone()))
    }

    /// Describes an impact for the log.
    fn explain(&self, impact: &Impact) -> String {
        let current = &self.exercise().name;
        match impact {
            Impact::Current(None) => format!("may affect {current}"),
            Impact::Current(Some(_)) => format!("affects the tests of {current}"),
            Impact::Other(Change::Project(name)) => format!("a save in another project, {name}"),
            Impact::Other(Change::OtherVersion(..)) => "a save in another language".into(),
            Impact::Other(_) => format!("a save in another exercise than {current}"),
        }
    }

    fn touched_project(&mut self, path: &Path) -> Option<String> {
        match &mut self.method {
            WatchMethod::Events { projects, .. } => projects.touched(path),
            WatchMethod::Starting | WatchMethod::Polling => None,
        }
    }

    fn is_test_file(&self, file: &str) -> bool {
        file == self.exercise().tests_file()
            || self.exercise().given.iter().any(|given| given == file)
    }

    /// Whether an event can't be the learner's save of another exercise.
    fn is_no_save(&self, kind: TouchKind, path: &Path) -> bool {
        let is_ours = self
            .replaced_at
            .is_some_and(|at| modified(path) <= Some(at));
        kind == TouchKind::Other || is_ours
    }

    /// Whether an event on another exercise's file is a save. For the previous exercise, this
    /// compares content hashes.
    fn is_save(&mut self, item: usize, path: &[Cow<'_, str>]) -> bool {
        let exercise = self.exercise_list.exercise(item);
        if !is_edited_file(exercise, path) {
            return false;
        }

        let known_hash = match &mut self.previous {
            Some((left, hash)) if *left == item => hash,
            _ => return true,
        };
        let Ok(sources) = Sources::read(&self.root, exercise) else {
            return false;
        };

        let has_changed = *known_hash != sources.hash;
        *known_hash = sources.hash;
        has_changed
    }
}

/// Returns the entry of the selected version's directory that `path` leads to, or an empty string.
/// `path` starts in the directory that contains all versions.
fn file_of<'p>(exercise: &Exercise, path: &'p [Cow<'_, str>]) -> &'p str {
    match (exercise.subdirectory(), path) {
        (None, [file, ..]) => file,
        (Some(own), [dir, file, ..]) if dir == own => file,
        _ => "",
    }
}

/// Returns whether `path` leads to one of the files that the learner edits.
fn is_edited_file(exercise: &Exercise, path: &[Cow<'_, str>]) -> bool {
    let file = file_of(exercise, path);
    exercise.files.iter().any(|own| own == file)
}

/// Returns the language of the unselected version whose editable file `path` leads to.
fn other_version_at(exercise: &Exercise, path: &[Cow<'_, str>]) -> Option<Language> {
    let mut others = exercise.separate_versions().skip(1);
    others
        .find(|version| is_edited_file(version, path))
        .map(Exercise::language)
}

//! Tells the code and the READMEs that came from the course from the learner's own.

use std::collections::HashSet;

use backlings_base::encoding::decode_lossy;
use backlings_course::project::export::{FORMER_HASHES, README, readme_hashes, text_hash};
use backlings_course::{ContentHash, Course, CourseError, Exercise, File};
use backlings_judge::formatting::without_indirect_modules;
use backlings_judge::project::is_lock_file;
use backlings_progress::{Entry, Event, StateError, Store};
use jiff::Timestamp;

/// The file in a project that says where things are in its starting code.
pub const MAP: &str = "MAP.md";

/// The hashes of everything that this or an earlier release has put in a project.
pub(crate) struct Provided(HashSet<String>);

impl Provided {
    pub(crate) fn load(course: &Course, stage: &Exercise) -> Result<Self, CourseError> {
        let former = course
            .export_file(stage, FORMER_HASHES)?
            .unwrap_or_default();
        let mut hashes: HashSet<String> = former.lines().map(String::from).collect();

        for language in course.project_languages(stage) {
            let revisions = course.project_versions(stage, *language)?;
            hashes.extend(readme_hashes(&revisions));
            hashes.extend(revisions[1..].iter().map(|files| code_hash(files)));
        }
        Ok(Self(hashes))
    }

    pub(crate) fn has_readme(&self, contents: &[u8]) -> bool {
        self.0.contains(&text_hash(&decode_lossy(contents)))
    }

    /// Returns whether a [`code_hash`] is that of a reference.
    pub(crate) fn has_code(&self, hash: &str) -> bool {
        self.0.contains(hash)
    }
}

/// Identifies a project's code, without the files that tools and editors change. Courses and
/// histories store these hashes, so the result must never change.
pub fn code_hash(files: &[File]) -> String {
    let is_hidden = |name: &str| name.starts_with('.') && !name.starts_with(".github/");
    let code = files.iter().filter(|it| {
        !is_hidden(&it.name)
            && !is_lock_file(&it.name)
            && ![README, MAP].contains(&it.name.as_str())
    });
    let code = code.map(|it| (&*it.name, without_indirect_modules(&it.name, &it.bytes)));
    ContentHash::of(code).to_string()
}

/// Logs that the learner took the reference for `stage`. `hash` is its [`code_hash`] if it replaced
/// the whole project.
pub(super) fn record_take(
    stage: &Exercise,
    hash: Option<String>,
    store: &mut Store,
) -> Result<(), StateError> {
    let mut entry = Entry::event(Timestamp::now(), &stage.name, Event::Take);
    entry.hash = hash.unwrap_or_default().into();
    store.record(&entry)
}

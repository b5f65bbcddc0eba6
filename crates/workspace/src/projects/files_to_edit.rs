//! Says where each part's code goes, if the learner's project is laid out like the reference.

use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_base::text::and_list;
use backlings_course::project::part_files::{self, PartFile};

use super::{ProjectCode, language_of};
use crate::WorkingCopy;

/// The files to edit in each part of a stage. Other exercises have none.
pub struct FilesToEdit {
    /// The project's directory in the workspace.
    dir: String,
    by_part: Vec<Vec<PartFile>>,
}

impl FilesToEdit {
    pub fn of(copy: WorkingCopy<'_>) -> Self {
        Self {
            dir: copy.exercise.code_dir(),
            by_part: files_by_part(copy).unwrap_or_default(),
        }
    }

    /// Returns a sentence of Markdown that names a part's files.
    pub fn describe(&self, part: usize) -> Option<String> {
        let mut names = Vec::new();
        for file in self.by_part.get(part - 1)? {
            // New code can go into an existing file, but a migration needs its own.
            let remark = if !file.is_new {
                ""
            } else if file.name.ends_with(".sql") {
                " (new)"
            } else {
                " (new, optional)"
            };
            names.push(format!("`{}`{remark}", file.name));
        }
        if names.is_empty() {
            return None;
        }

        let list = and_list(&names);
        let dir = paths::shown(&self.dir);
        if dir == "." {
            return Some(format!("Edit {list}."));
        }
        Some(format!("Edit {list} in `{dir}`."))
    }

    /// Returns the existing file that a part adds the most to, relative to the workspace root.
    pub fn to_open(&self, part: usize) -> Option<String> {
        let files = self.by_part.get(part - 1)?;
        let file = files.iter().find(|file| !file.is_new)?;
        Some(format!("{}/{}", self.dir, file.name))
    }
}

fn files_by_part(copy: WorkingCopy<'_>) -> Option<Vec<Vec<PartFile>>> {
    let course = copy.course;
    let stage = copy.exercise;
    if !stage.is_stage() || stage.parts.is_empty() {
        return None;
    }

    let language = language_of(copy.workspace, stage)?;
    let diffs = course
        .part_changes(stage, language)
        .log_error("reading the parts' commits")?;
    let project = ProjectCode::new(copy.workspace, course, stage);
    if diffs.is_empty() || project.framework_note(language).is_some() {
        return None;
    }

    let dir = copy.workspace.project_dir(stage);
    let exists = |name: &str| dir.join(name).is_file();
    let starter = course
        .starter(stage, language)
        .log_error("reading the starter")?;
    let has_starter_file = starter
        .iter()
        .any(|file| part_files::is_source(&file.name, language) && exists(&file.name));
    if !has_starter_file {
        return None;
    }

    let files = diffs
        .iter()
        .map(|diff| part_files::changed_by(diff, language));
    Some(files.map(|files| in_project(files, exists)).collect())
}

/// Adapts the reference's files to the project. If the project lacks one that the part changes, the
/// learner keeps that code elsewhere, and the rest would mislead them.
fn in_project(mut files: Vec<PartFile>, exists: impl Fn(&str) -> bool) -> Vec<PartFile> {
    let applies = |file: &PartFile| file.is_new || exists(&file.name);
    if !files.iter().all(applies) {
        return Vec::new();
    }

    for file in &mut files {
        file.is_new = !exists(&file.name);
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    fn describe(existing: &[&str]) -> Option<String> {
        let file = |name: &str, is_new| PartFile {
            name: name.into(),
            is_new,
        };
        let files = vec![file("a.go", false), file("b.go", true), file("c.go", false)];
        let to_edit = FilesToEdit {
            dir: "shop".into(),
            by_part: vec![in_project(files, |name| existing.contains(&name))],
        };
        to_edit.describe(1)
    }

    #[test]
    fn the_files_follow_what_the_project_has() {
        assert_eq!(
            describe(&["a.go", "c.go"]).unwrap(),
            "Edit `a.go`, `b.go` (new, optional) and `c.go` in `shop`."
        );
        assert_eq!(
            describe(&["a.go", "b.go", "c.go"]).unwrap(),
            "Edit `a.go`, `b.go` and `c.go` in `shop`."
        );
        assert_eq!(describe(&["a.go"]), None);
        assert_eq!(describe(&["c.go"]), None);
    }
}

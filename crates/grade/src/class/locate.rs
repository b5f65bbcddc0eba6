//! Finds the directory that contains a class's submissions, and its layout.

use std::collections::HashSet;

use anyhow::{Result, bail};

use super::directory::Directory;
use super::layout::Layout;
use crate::answer::Finder;
use crate::extract::Part;

/// How many directories or archives may be wrapped around a class.
const MAX_WRAPPERS: usize = 4;

pub(super) struct Located {
    pub(super) dir: Directory,
    pub(super) layout: Layout,
    /// The names that lead from the specified path to `dir`.
    pub(super) wrappers: Vec<String>,
}

/// Looks for the submissions in `top` and below it. If `top` has only one entry, that is either the
/// only student's work or a wrapper around the class, such as the downloaded zip.
pub(super) fn locate(
    top: Directory,
    specified_layout: Option<Layout>,
    finder: &Finder<'_>,
) -> Result<Located> {
    let at_top = |dir, layout| Located {
        dir,
        layout,
        wrappers: Vec::new(),
    };
    if let Some(layout) = layout_of(&top, specified_layout) {
        return Ok(at_top(top, layout));
    }

    let mut wrappers = Vec::new();
    let mut next = only_entry(&top);
    while wrappers.len() < MAX_WRAPPERS
        && let Some((name, dir)) = next
    {
        wrappers.push(name);

        // Folders have no telltale names, so they are only recognized by their answers.
        let mut layout = layout_of(&dir, specified_layout);
        let is_layout_unknown = layout.is_none() && specified_layout.is_none();
        if is_layout_unknown && has_several_students(&dir, finder) {
            layout = Some(Layout::Folders);
        }
        if let Some(layout) = layout {
            return Ok(Located {
                dir,
                layout,
                wrappers,
            });
        }

        next = only_entry(&dir);
    }

    if let Some(layout) = specified_layout {
        bail!("is not a {layout} export");
    }
    Ok(at_top(top, Layout::Folders))
}

/// Detects the layout of `dir`, or confirms the one that the teacher specified.
fn layout_of(dir: &Directory, given: Option<Layout>) -> Option<Layout> {
    let Some(layout) = given else {
        return Layout::detect(dir);
    };

    let matches = layout == Layout::Folders || layout.labels(dir).iter().any(Option::is_some);
    matches.then_some(layout)
}

/// Opens the only entry of `dir`, unless that is clearly one student's work.
fn only_entry(dir: &Directory) -> Option<(String, Directory)> {
    let mut items = dir.submissions();
    let only = items.next()?;
    if items.next().is_some() {
        return None;
    }

    // If the entry can't be opened, it is graded as a submission, which reports any problem.
    let mut inner = only.open().ok()?;
    if inner.is_workspace {
        return None;
    }

    let strays = dir.items.iter().filter(|item| item.is_stray());
    for name in strays.map(|item| &item.name).chain(&dir.skipped) {
        inner.skipped.push(format!("../{name}"));
    }

    Some((only.name.clone(), inner))
}

/// Returns whether two entries of `dir` have an answer to the same exercise.
fn has_several_students(dir: &Directory, finder: &Finder<'_>) -> bool {
    let is_one_answer = dir
        .submissions()
        .any(|item| finder.is_part_of_an_answer(&item.name));
    if is_one_answer || dir.submissions().count() < 2 {
        return false;
    }

    let mut answered_exercises = HashSet::new();
    for item in dir.submissions() {
        let part = Part {
            name: None,
            source: item.source.clone(),
        };
        for exercise in finder.attempted(&[part]) {
            let is_first_answer = answered_exercises.insert(exercise);
            if !is_first_answer {
                return true;
            }
        }
    }

    false
}

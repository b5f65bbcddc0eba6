//! Finds the submissions in a class directory or in a learning platform's export.

mod blackboard;
mod canvas;
mod directory;
mod label;
mod layout;
mod metadata;
mod partition;
mod submission;

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use anyhow::{Context as _, Result, bail, ensure};
use backlings_course::ContentHash;
use jiff::Timestamp;

pub use layout::Layout;
pub use partition::Partition;
pub use submission::Submission;

use self::directory::{Directory, Item};
use self::label::{Label, Role};
use super::Finder;
use super::extract::{Part, is_archive};

/// How many directories or archives may be wrapped around a class.
const MAX_WRAPPERS: usize = 4;

/// The submissions in one partition of a class.
pub struct Class {
    /// A hash of the names of all submissions in the class, across all partitions.
    pub(super) id: String,
    pub(super) partition: Partition,
    pub layout: Layout,
    /// The names that lead from the specified path to the submissions, if they are further down.
    pub wrappers: Vec<String>,
    /// The entries that aren't submissions, such as spreadsheets and hidden files.
    pub ignored: Vec<String>,
    /// The submissions in this partition, sorted by name.
    pub submissions: Vec<Submission>,
}

impl Class {
    /// Lists the submissions in a directory or zip archive, detecting the layout unless one is
    /// given. An error message continues a sentence that starts with the path.
    pub fn read(
        path: &Path,
        layout: Option<Layout>,
        partition: Partition,
        finder: &Finder<'_>,
    ) -> Result<Self> {
        let top = Directory::open(path)?;
        ensure!(!top.is_workspace, "is a single workspace");
        let (dir, layout, wrappers) = locate(top, layout, finder)?;
        let mut groups: BTreeMap<String, Vec<_>> = BTreeMap::new();
        let mut ignored = dir.skipped.clone();
        for (item, label) in dir.items.iter().zip(layout.labels(&dir)) {
            let label = match label {
                Some(label) => label,
                None if item.is_stray() => {
                    ignored.push(item.name.clone());
                    continue;
                }
                None => Label {
                    submission: item.name.clone(),
                    ..Label::default()
                },
            };
            groups
                .entry(label.submission.clone())
                .or_default()
                .push((label, item));
        }
        ignored.sort();
        if groups.is_empty() {
            ensure!(!ignored.is_empty(), "is empty");
            bail!("has no submissions, only {}", ignored.join(", "));
        }
        let groups: BTreeMap<String, Vec<_>> = groups
            .into_iter()
            .map(|(name, entries)| (submission_name(name, &entries), entries))
            .collect();
        let id = ContentHash::of(groups.keys().map(|name| ("", name.as_bytes()))).to_string();
        let mut submissions: Vec<Submission> = groups
            .into_iter()
            .filter(|(name, _)| partition.contains(name))
            .map(|(name, entries)| Submission::new(name, entries))
            .collect();
        if let Some(file) = dir
            .item(metadata::GRADESCOPE_FILE)
            .filter(|_| layout == Layout::Gradescope)
        {
            ignored.retain(|name| *name != file.name);
            let mut all = metadata::gradescope(&file.source)
                .with_context(|| format!("has an unreadable {}", file.name))?;
            for submission in &mut submissions {
                if let Some(metadata) = all.remove(&submission.name) {
                    submission.students = metadata.students;
                    submission.submitted = metadata.submitted;
                }
            }
        }
        Ok(Self {
            id,
            partition,
            layout,
            wrappers,
            ignored,
            submissions,
        })
    }

    /// Marks the submissions that arrived after `due` as late.
    pub fn mark_late(&mut self, due: Timestamp) {
        for submission in &mut self.submissions {
            submission.late |= submission.submitted.is_some_and(|at| at > due);
        }
    }
}

/// Returns the name of the submission that consists of `entries`. A single directory or archive
/// keeps its own name in every layout, because teachers' scripts and journals refer to that name.
fn submission_name(group: String, entries: &[(Label<'_>, &Item)]) -> String {
    match entries {
        [(label, item)] if label.role == Role::Container || is_archive(&item.name) => {
            item.name.clone()
        }
        _ => group,
    }
}

/// Finds the directory that contains the submissions. If `top` has only one entry, that is either
/// the only student's work or a wrapper around the class, such as the downloaded zip.
fn locate(
    top: Directory,
    given: Option<Layout>,
    finder: &Finder<'_>,
) -> Result<(Directory, Layout, Vec<String>)> {
    let detect = |dir: &Directory| match given {
        None => Layout::detect(dir),
        Some(Layout::Folders) => given,
        Some(layout) => given.filter(|_| layout.labels(dir).iter().any(Option::is_some)),
    };
    if let Some(layout) = detect(&top) {
        return Ok((top, layout, Vec::new()));
    }
    let (mut wrappers, mut next) = (Vec::new(), only_entry(&top));
    while let Some((name, dir)) = next.filter(|_| wrappers.len() < MAX_WRAPPERS) {
        wrappers.push(name);
        let folders =
            || (given.is_none() && has_several_students(&dir, finder)).then_some(Layout::Folders);
        if let Some(layout) = detect(&dir).or_else(folders) {
            return Ok((dir, layout, wrappers));
        }
        next = only_entry(&dir);
    }
    ensure!(
        given.is_none(),
        "is not a {} export",
        given.unwrap_or_default()
    );
    Ok((top, Layout::Folders, Vec::new()))
}

/// Opens the only entry of `dir`, unless that is clearly one student's work.
fn only_entry(dir: &Directory) -> Option<(String, Directory)> {
    let mut items = dir.submissions();
    let only = items.next().filter(|_| items.next().is_none())?;
    let mut inner = only.open().ok().filter(|inner| !inner.is_workspace)?;
    let strays = dir.items.iter().filter(|item| item.is_stray());
    let beside = strays.map(|item| &item.name).chain(&dir.skipped);
    inner
        .skipped
        .extend(beside.map(|name| format!("../{name}")));
    Some((only.name.clone(), inner))
}

/// Returns whether two entries of `dir` have an answer to the same exercise.
fn has_several_students(dir: &Directory, finder: &Finder<'_>) -> bool {
    if dir.submissions().count() < 2
        || dir
            .submissions()
            .any(|item| finder.is_part_of_an_answer(&item.name))
    {
        return false;
    }
    let mut answered = HashSet::new();
    dir.submissions().any(|item| {
        let part = Part {
            name: None,
            source: item.source.clone(),
        };
        finder
            .attempted(&[part])
            .into_iter()
            .any(|exercise| !answered.insert(exercise))
    })
}

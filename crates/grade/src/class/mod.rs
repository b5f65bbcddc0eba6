//! Finds the submissions in a class directory or in a learning platform's export.

mod blackboard;
mod canvas;
mod directory;
mod grouping;
mod label;
mod layout;
mod locate;
mod metadata;
mod partition;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context as _, Result, bail, ensure};
use backlings_course::ContentHash;

pub use layout::Layout;
pub use partition::Partition;

use self::directory::{Directory, Item};
use self::grouping::Entry;
use self::label::{Label, Role};
use self::locate::{Located, locate};
use crate::answer::Finder;
use crate::deadline::Deadline;
use crate::extract::is_archive;
use crate::submission::Submission;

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
    /// Set by [`mark_late`](crate::mark_late).
    pub(super) deadline: Option<Deadline>,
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
        let Located {
            dir,
            layout,
            wrappers,
        } = locate(top, layout, finder)?;

        let (groups, mut ignored) = group_entries(&dir, layout);
        if groups.is_empty() {
            ensure!(!ignored.is_empty(), "is empty");
            bail!("has no submissions, only {}", ignored.join(", "));
        }

        let id = ContentHash::of(groups.keys().map(|name| ("", name.as_bytes()))).to_string();
        let mut submissions: Vec<Submission> = groups
            .into_iter()
            .filter(|(name, _)| partition.contains(name))
            .map(|(name, entries)| grouping::submission(name, entries))
            .collect();

        if layout == Layout::Gradescope
            && let Some(file) = dir.item(metadata::GRADESCOPE_FILE)
        {
            ignored.retain(|name| *name != file.name);
            add_gradescope_metadata(file, &mut submissions)?;
        }

        Ok(Self {
            id,
            partition,
            layout,
            wrappers,
            ignored,
            submissions,
            deadline: None,
        })
    }
}

/// Returns the entries of each submission by its name, and the sorted names of the other entries.
fn group_entries(
    dir: &Directory,
    layout: Layout,
) -> (BTreeMap<String, Vec<Entry<'_>>>, Vec<String>) {
    let mut groups: BTreeMap<String, Vec<Entry<'_>>> = BTreeMap::new();
    let mut ignored_names = dir.skipped.clone();

    for (item, label) in dir.items.iter().zip(layout.labels(dir)) {
        if label.is_none() && item.is_stray() {
            ignored_names.push(item.name.clone());
            continue;
        }

        let label = label.unwrap_or_else(|| Label {
            submission: item.name.clone(),
            ..Label::default()
        });
        let entries = groups.entry(label.submission.clone()).or_default();
        entries.push((label, item));
    }
    ignored_names.sort();

    let named_groups = groups
        .into_iter()
        .map(|(group, entries)| (submission_name(group, &entries), entries));
    (named_groups.collect(), ignored_names)
}

fn add_gradescope_metadata(file: &Item, submissions: &mut [Submission]) -> Result<()> {
    let mut all = metadata::gradescope(&file.source)
        .with_context(|| format!("has an unreadable {}", file.name))?;
    ensure!(
        all.values().any(|metadata| !metadata.students.is_empty()),
        "has an empty {}, which should name the students (download the export again)",
        file.name
    );

    for submission in submissions {
        if let Some(metadata) = all.remove(&submission.name) {
            submission.students = metadata.students;
            submission.submitted = metadata.submitted;
        }
    }

    Ok(())
}

/// Returns the name of the submission that consists of `entries`. A single directory or archive
/// keeps its own name in every layout, because teachers' scripts and journals refer to that name.
fn submission_name(group: String, entries: &[Entry<'_>]) -> String {
    match entries {
        [(label, item)] if label.role == Role::Container || is_archive(&item.name) => {
            item.name.clone()
        }
        _ => group,
    }
}

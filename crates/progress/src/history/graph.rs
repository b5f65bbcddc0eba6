//! The history as a graph, like Git's commits. Work on two computers forms two branches, whatever
//! order their lines are in and whatever their clocks say.

use std::collections::{HashMap, HashSet};
use std::io;
use std::path::Path;

use jiff::Timestamp;
use serde_json::Value;

use super::Unreadable;
use super::record::Record;
use crate::file_io::disk::Disk;
use crate::model::Progress;
use crate::model::change::{Change, Key, json};
use crate::model::merge::{Side, three_way};

/// The records that have an ID. Each one comes after its parents.
#[derive(Default)]
pub(crate) struct Graph {
    nodes: Vec<Node>,
    positions: HashMap<String, usize>,
    /// The lines that were skipped.
    pub(crate) unreadable: Unreadable,
}

struct Node {
    record: Record,
    /// The record's changes apply to the progress as of its first parent.
    parents: Vec<usize>,
}

impl Graph {
    pub(crate) fn read(disk: &dyn Disk, path: &Path) -> io::Result<Self> {
        let mut records = Vec::new();
        let unreadable = super::read_from(disk, path, 0, |line| records.extend(line.record()))?;

        let mut graph = Self {
            unreadable,
            ..Self::default()
        };
        graph.add_all(records);
        Ok(graph)
    }

    /// Adds the records in their order, except that each waits for its parents.
    fn add_all(&mut self, records: Vec<Record>) {
        let all_ids: HashSet<String> = records.iter().map(|it| it.details.id.clone()).collect();
        let mut waiting_by_parent: HashMap<String, Vec<Record>> = HashMap::new();

        for record in records {
            let mut stack = vec![record];
            while let Some(record) = stack.pop() {
                let details = &record.details;
                // A parent whose line was lost would never arrive, so it isn't waited for.
                let is_pending =
                    |id: &&String| all_ids.contains(*id) && !self.positions.contains_key(*id);
                let mut parents = details.after.iter().chain(&details.merges);

                if let Some(parent) = parents.find(is_pending) {
                    waiting_by_parent
                        .entry(parent.clone())
                        .or_default()
                        .push(record);
                } else if !self.positions.contains_key(&details.id) {
                    let children = waiting_by_parent.remove(&details.id).unwrap_or_default();
                    stack.extend(children);
                    self.add(record);
                }
            }
        }
    }

    fn add(&mut self, record: Record) {
        let previous = self.nodes.len().checked_sub(1);
        let first_parent = match record.details.after.as_deref() {
            Some("") => None,
            // If the parent's line was lost, the previous one is the best substitute.
            Some(id) => self.position(id).or(previous),
            None => previous,
        };
        let merged = record.details.merges.iter();
        let merged = merged.filter_map(|id| self.position(id));
        let parents = first_parent.into_iter().chain(merged).collect();

        self.positions
            .insert(record.details.id.clone(), self.nodes.len());
        self.nodes.push(Node { record, parents });
    }

    fn position(&self, id: &str) -> Option<usize> {
        self.positions.get(id).copied()
    }

    /// Returns the records, each after those that it builds on.
    pub(crate) fn records(&self) -> impl Iterator<Item = &Record> {
        self.nodes.iter().map(|node| &node.record)
    }

    /// Returns the IDs of the last record of each branch, sorted.
    pub(crate) fn heads(&self) -> Vec<String> {
        let heads = self.tips(&vec![true; self.nodes.len()]).into_iter();
        heads
            .map(|position| self.nodes[position].record.details.id.clone())
            .collect()
    }

    /// Returns the marked nodes that no other marked node builds on. The result is sorted by ID, so it
    /// doesn't depend on the order of the lines.
    fn tips(&self, marked: &[bool]) -> Vec<usize> {
        let mut is_built_on = vec![false; self.nodes.len()];
        let mut tips = Vec::new();
        for (position, node) in self.nodes.iter().enumerate().rev() {
            if marked[position] && !is_built_on[position] {
                tips.push(position);
            }
            if marked[position] || is_built_on[position] {
                for &parent in &node.parents {
                    is_built_on[parent] = true;
                }
            }
        }

        tips.sort_by_key(|&position| &self.nodes[position].record.details.id);
        tips
    }

    /// Replays the history up to a record. The empty ID stands for the beginning.
    pub(crate) fn progress_at(&self, id: &str) -> Option<Progress> {
        if id.is_empty() {
            return Some(Progress::default());
        }
        Some(self.replay(self.position(id)?))
    }

    fn replay(&self, last: usize) -> Progress {
        let first_parent = |&position: &usize| self.nodes[position].parents.first().copied();
        let line: Vec<usize> = std::iter::successors(Some(last), first_parent).collect();

        let mut progress = Progress::default();
        for &position in line.iter().rev() {
            progress.apply(&self.nodes[position].record);
        }
        progress
    }

    /// Replays the whole history, and merges its branches.
    pub(crate) fn progress(&self) -> Progress {
        self.merge(&self.tips(&vec![true; self.nodes.len()]))
    }

    fn merge(&self, branches: &[usize]) -> Progress {
        let Some(&first) = branches.first() else {
            return Progress::default();
        };

        let mut merged = self.replay(first);
        for (index, &branch) in branches.iter().enumerate().skip(1) {
            let ours = self.ancestors(&branches[..index]);
            let theirs = self.ancestors(&[branch]);
            let common: Vec<bool> = std::iter::zip(ours, theirs).map(|(a, b)| a && b).collect();

            let base = self.merge(&self.tips(&common));
            let later = |own: &Value, theirs: &Change| self.later_choice(own, theirs);
            merged = three_way(&base, &merged, &self.replay(branch), later);
        }
        merged
    }

    /// Marks `nodes` and everything that they build on.
    fn ancestors(&self, nodes: &[usize]) -> Vec<bool> {
        let mut marked = vec![false; self.nodes.len()];
        for &position in nodes {
            marked[position] = true;
        }
        for (position, node) in self.nodes.iter().enumerate().rev() {
            if marked[position] {
                for &parent in &node.parents {
                    marked[parent] = true;
                }
            }
        }
        marked
    }

    /// Decides between two choices, such as two roadmaps. This is all that a wrong clock can affect.
    fn later_choice(&self, ours: &Value, theirs: &Change) -> Side {
        let chosen_at = |value: &Value| -> Option<Timestamp> {
            self.records()
                .filter(|record| !record.is_catch_up())
                .filter(|record| sets(record, theirs.key, &theirs.name, value))
                .filter_map(|record| record.entry.time())
                .max()
        };

        if chosen_at(&theirs.to) > chosen_at(ours) {
            Side::Theirs
        } else {
            Side::Ours
        }
    }

    /// Returns the time of every pass that the history has ever had.
    pub(crate) fn pass_times(&self) -> HashSet<Timestamp> {
        let mut times = HashSet::new();
        for record in self.records() {
            times.extend(record.entry.any_pass().map(|pass| pass.at));

            let changes = record.details.changes.iter();
            let passes = changes.filter(|change| change.key == Key::Done);
            times.extend(passes.filter_map(|it| it.to["at"].as_str()?.parse::<Timestamp>().ok()));
        }
        times
    }

    /// Returns whether the history has ever had a change's new value.
    pub(crate) fn has_had(&self, change: &Change) -> bool {
        let mut records = self.records();
        records.any(|record| sets(record, change.key, &change.name, &change.to))
    }
}

/// Returns whether a record assigns `value`.
fn sets(record: &Record, key: Key, name: &str, value: &Value) -> bool {
    let mut changes = record.details.changes.iter();
    if changes.any(|change| change.key == key && change.name == name && change.to == *value) {
        return true;
    }

    let entry = &record.entry;
    if entry.exercise != name {
        return false;
    }
    let assigned = match key {
        Key::Done => json(&entry.any_pass()),
        Key::Hints => json(&entry.shown),
        Key::Parts => json(&entry.parts),
        Key::Review if entry.is(super::Event::Review) => json(&entry.time()),
        _ => return false,
    };
    assigned == *value
}

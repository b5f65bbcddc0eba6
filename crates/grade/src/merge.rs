//! Merges the journals of all partitions into one result, regardless of their order.

use std::collections::{BTreeMap, HashMap};
use std::fs::File;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};

use super::journal::{Header, Index, record_at};
use super::{Layout, Record};

/// The grades of a class or partition.
#[derive(Default)]
pub struct Results<'a> {
    /// Maps each submission's name to the journal and byte offset of its record.
    records: BTreeMap<String, (&'a Path, u64)>,
    /// The platform that the class was exported from.
    pub layout: Option<Layout>,
}

/// A journal that is being merged.
struct JournalInfo {
    /// The path, for messages.
    file: String,
    header: Header,
    is_complete: bool,
}

impl<'a> Results<'a> {
    /// Loads the results of a single partition.
    pub fn of_partition(path: &'a Path) -> Result<Self> {
        let mut results = Self::default();
        results.add(path)?;
        Ok(results)
    }

    /// Merges the journals of a whole class. If they are incomplete or inconsistent, the error
    /// lists every problem.
    pub fn merge(paths: &'a [PathBuf]) -> Result<Self> {
        let mut paths: Vec<&PathBuf> = paths.iter().collect();
        paths.sort();

        let mut results = Self::default();
        let mut journals = Vec::new();
        let mut errors = Vec::new();
        for path in paths {
            match results.add(path) {
                Ok(journal) => {
                    if !journal.is_complete {
                        errors.push(format!(
                            "partition {} is unfinished ({}); grade it again",
                            journal.header.partition, journal.file
                        ));
                    }
                    journals.push(journal);
                }
                Err(error) => errors.push(format!("{}: {error}", path.display())),
            }
        }

        errors.extend(partition_errors(&journals));
        ensure!(
            errors.is_empty(),
            "cannot merge the journals:\n  {}",
            errors.join("\n  ")
        );
        Ok(results)
    }

    /// Adds a journal's records.
    fn add(&mut self, path: &'a Path) -> Result<JournalInfo> {
        let index = Index::read(&File::open(path)?)?;
        let is_complete = index.is_complete();
        let header = index
            .header
            .context("the journal is empty; grade its partition again")?;

        self.layout = header.layout;
        for (name, at) in index.lines {
            self.records.insert(name, (path, at));
        }

        Ok(JournalInfo {
            file: path.display().to_string(),
            header,
            is_complete,
        })
    }

    pub fn names(&self) -> impl ExactSizeIterator<Item = &String> {
        self.records.keys()
    }

    /// Reads the records lazily, in order of submission name.
    pub fn records(&self) -> impl Iterator<Item = Result<Record>> {
        self.records
            .values()
            .map(|&(path, at)| record_at(&File::open(path)?, at))
    }
}

/// Reports partitions that are missing, duplicated, or from a different run than most of the
/// others.
fn partition_errors(journals: &[JournalInfo]) -> Vec<String> {
    let Some(run) = most_common_run(journals) else {
        return Vec::new();
    };
    let partition_count = run.partitions;

    let mut errors = Vec::new();
    let mut files_by_partition: HashMap<u16, Vec<&str>> = HashMap::new();
    for JournalInfo { file, header, .. } in journals {
        let partition = header.partition;
        if partition.of != partition_count {
            errors.push(format!(
                "{file} is partition {partition}, but the other journals use {partition_count} \
                 partitions; omit this file"
            ));
            continue;
        }
        files_by_partition
            .entry(partition.number)
            .or_default()
            .push(file);

        if let Some(difference) = run.difference(header) {
            errors.push(format!(
                "partition {partition} ({file}) was graded with {difference}; grade the outdated \
                 partitions again"
            ));
        }
    }

    errors.extend(missing_or_duplicated(partition_count, &files_by_partition));
    errors
}

/// What the journals of one grading run have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Run<'a> {
    partitions: u16,
    course: &'a str,
    class: &'a str,
}

impl Run<'_> {
    /// Describes what a journal was graded with, if that differs from this run.
    fn difference(&self, header: &Header) -> Option<&'static str> {
        if header.course != self.course {
            Some("different exercises, or a different release of the course or backlings")
        } else if header.class != self.class {
            Some("a different list of submissions")
        } else {
            None
        }
    }
}

fn most_common_run(journals: &[JournalInfo]) -> Option<Run<'_>> {
    let mut counts: BTreeMap<Run<'_>, usize> = BTreeMap::new();
    for JournalInfo { header, .. } in journals {
        let run = Run {
            partitions: header.partition.of,
            course: &header.course,
            class: &header.class,
        };
        *counts.entry(run).or_default() += 1;
    }

    let (run, _) = counts.into_iter().max_by_key(|(_, count)| *count)?;
    Some(run)
}

/// Reports each of the `of` partitions that doesn't have exactly one file.
fn missing_or_duplicated(of: u16, files: &HashMap<u16, Vec<&str>>) -> Vec<String> {
    let mut errors = Vec::new();
    for number in 1..=of {
        match files.get(&number) {
            None => errors.push(format!(
                "partition {number}/{of} is missing; grade it with `--partition {number}/{of}`"
            )),
            Some(files) if files.len() > 1 => errors.push(format!(
                "partition {number}/{of} appears more than once ({}); pass only one of these files",
                files.join(", ")
            )),
            Some(_) => {}
        }
    }

    errors
}

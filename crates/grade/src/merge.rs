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
        let (mut results, mut partitions, mut errors) = (Self::default(), Vec::new(), Vec::new());
        for path in paths {
            let shown = path.display().to_string();
            match results.add(path) {
                Ok((header, true)) => partitions.push((header, shown)),
                Ok((header, false)) => {
                    errors.push(format!(
                        "partition {} is unfinished ({shown}); grade it again",
                        header.partition
                    ));
                    partitions.push((header, shown));
                }
                Err(error) => errors.push(format!("{shown}: {error}")),
            }
        }
        errors.extend(partition_errors(&partitions));
        ensure!(
            errors.is_empty(),
            "cannot merge the journals:\n  {}",
            errors.join("\n  ")
        );
        Ok(results)
    }

    /// Adds a journal's records, and returns its header and whether it is complete.
    fn add(&mut self, path: &'a Path) -> Result<(Header, bool)> {
        let index = Index::read(&File::open(path)?)?;
        let complete = index.is_complete();
        self.layout = index.header.as_ref().and_then(|header| header.layout);
        self.records
            .extend(index.lines.into_iter().map(|(name, at)| (name, (path, at))));
        Ok((
            index
                .header
                .context("the journal is empty; grade its partition again")?,
            complete,
        ))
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
fn partition_errors(partitions: &[(Header, String)]) -> Vec<String> {
    let mut runs: BTreeMap<_, usize> = BTreeMap::new();
    for (header, _) in partitions {
        *runs
            .entry((header.partition.of, &header.course, &header.class))
            .or_default() += 1;
    }
    let Some(((of, course, class), _)) = runs.into_iter().max_by_key(|(_, count)| *count) else {
        return Vec::new();
    };
    let mut errors = Vec::new();
    let mut files: HashMap<u16, Vec<&str>> = HashMap::new();
    for (header, file) in partitions {
        let part = header.partition;
        if part.of != of {
            errors.push(format!(
                "{file} is partition {part}, but the other journals use {of} partitions; \
                 omit this file"
            ));
            continue;
        }
        files.entry(part.number).or_default().push(file);
        let other = match (header.course == *course, header.class == *class) {
            (false, _) => "different exercises, or a different release of the course or backlings",
            (_, false) => "a different list of submissions",
            _ => continue,
        };
        errors.push(format!(
            "partition {part} ({file}) was graded with {other}; grade the outdated partitions again"
        ));
    }
    errors.extend((1..=of).filter_map(|number| match files.get(&number) {
        None => Some(format!(
            "partition {number}/{of} is missing; grade it with `--partition {number}/{of}`"
        )),
        Some(files) if files.len() > 1 => Some(format!(
            "partition {number}/{of} appears more than once ({}); pass only one of these files",
            files.join(", ")
        )),
        Some(_) => None,
    }));
    errors
}

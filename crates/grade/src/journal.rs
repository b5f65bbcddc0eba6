//! The journal stores the grades of one partition as JSON Lines: a header, then one record per
//! submission.
//!
//! During a run, records are only appended and the last one for each submission wins, so the
//! process can safely be killed at any time. When the run completes, the file is replaced with a
//! sorted copy whose header marks it as finished. Only names and offsets are held in memory.

use std::collections::BTreeMap;
use std::fs::{self, File, TryLockError};
use std::io::{BufRead as _, BufReader, BufWriter, Seek as _, SeekFrom, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use backlings_base::logging::LogError as _;
use backlings_course::ContentHash;
use serde::{Deserialize, Serialize};

use super::deadline::Deadline;
use super::{Class, Layout, Partition, Record};

/// The prefix of the header line in every format version.
const HEADER_PREFIX: &[u8] = br#"{"grades_version":"#;
const VERSION: u32 = 1;

/// Describes a grading run.
#[derive(Serialize, Deserialize)]
pub(super) struct Header {
    grades_version: u32,
    /// A hash of the assigned exercises.
    pub(super) course: String,
    /// A hash of the names of all submissions in the class, across all partitions.
    pub(super) class: String,
    pub(super) partition: Partition,
    submissions: usize,
    finished: bool,
    /// The platform that the class was exported from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) layout: Option<Layout>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) deadline: Option<Deadline>,
}

impl Header {
    pub(super) fn new(course: ContentHash, class: &Class) -> Self {
        Self {
            grades_version: VERSION,
            course: course.to_string(),
            class: class.id.clone(),
            partition: class.partition,
            submissions: class.submissions.len(),
            finished: false,
            layout: Some(class.layout).filter(|layout| *layout != Layout::Folders),
            deadline: class.deadline.clone(),
        }
    }
}

/// An in-memory index of a journal.
#[derive(Default)]
pub(super) struct Index {
    pub(super) header: Option<Header>,
    /// The byte offset of each submission's latest record.
    pub(super) lines: BTreeMap<String, u64>,
    /// The byte offset of the end of the last complete line.
    end: u64,
}

impl Index {
    pub(super) fn read(file: &File) -> Result<Self> {
        let mut reader = BufReader::new(file);
        let start = reader.fill_buf()?;
        ensure!(
            start.is_empty() || start.starts_with(HEADER_PREFIX),
            "the file is not a grading journal"
        );

        let mut index = Self::default();
        let mut line = Vec::new();
        while reader.read_until(b'\n', &mut line)? > 0 && line.ends_with(b"\n") {
            index.add_line(&line)?;
            line.clear();
        }

        Ok(index)
    }

    /// Indexes the next line. A damaged one is skipped, so its submission is graded again.
    fn add_line(&mut self, line: &[u8]) -> Result<()> {
        if let Some(rest) = line.strip_prefix(HEADER_PREFIX) {
            let is_known_version = rest.starts_with(format!("{VERSION},").as_bytes());
            ensure!(
                is_known_version,
                "the file was written by a newer release of backlings"
            );
            self.header = serde_json::from_slice(line).log_error("parsing a journal's header");
        } else if let Some(record) =
            serde_json::from_slice::<Record>(line).log_error("parsing a journal's record")
        {
            self.lines.insert(record.submission, self.end);
        }

        self.end += line.len() as u64;
        Ok(())
    }

    /// Returns whether the run finished and all of its records are still present.
    pub(super) fn is_complete(&self) -> bool {
        let header = self.header.as_ref();
        header.is_some_and(|header| header.finished && header.submissions == self.lines.len())
    }
}

/// Reads the record at byte offset `at`.
pub(super) fn record_at(mut file: &File, at: u64) -> Result<Record> {
    file.seek(SeekFrom::Start(at))?;
    let mut line = Vec::new();
    BufReader::new(file).read_until(b'\n', &mut line)?;
    Ok(serde_json::from_slice(&line)?)
}

/// A journal that is open for writing and locked against other processes.
pub struct Journal {
    pub(super) path: PathBuf,
    file: File,
    index: Index,
}

impl Journal {
    /// Opens or creates a journal. An existing file that is not a journal is left untouched.
    pub fn open(path: &Path) -> Result<Self> {
        let path = std::path::absolute(path)?;
        fs::create_dir_all(path.parent().unwrap_or(&path))?;
        ensure!(
            path.is_file() || !path.exists(),
            "the path is not a regular file"
        );

        let file = File::options()
            .create(true)
            .truncate(false)
            .read(true)
            .write(true)
            .open(&path)?;

        let lock_result = file.try_lock();
        if let Err(TryLockError::WouldBlock) = lock_result {
            bail!("another `backlings grade` process is writing to the file");
        }
        // Some file systems have no locks.
        lock_result.log_error("locking the journal");

        let index = Index::read(&file)?;
        // Remove a line that an interrupted run left incomplete.
        file.set_len(index.end)?;
        Ok(Self { path, file, index })
    }

    pub(super) fn begin(&mut self, header: &Header) -> Result<()> {
        self.append(&line(header)?).map(drop)
    }

    pub(super) fn get(&self, submission: &str) -> Result<Option<Record>> {
        let at = self.index.lines.get(submission);
        at.map(|&at| record_at(&self.file, at)).transpose()
    }

    pub(super) fn add(&mut self, record: &Record) -> Result<()> {
        let at = self.append(&line(record)?)?;
        self.index.lines.insert(record.submission.clone(), at);
        Ok(())
    }

    fn append(&mut self, line: &[u8]) -> Result<u64> {
        let at = self.file.seek(SeekFrom::End(0))?;
        self.file
            .write_all(line)
            .with_context(|| self.unwritable())?;
        Ok(at)
    }

    pub(super) fn finish(self, mut header: Header, class: &Class) -> Result<()> {
        header.finished = true;
        self.replace(&header, class)
            .with_context(|| self.unwritable())
    }

    /// Atomically replaces the file with one that has only the latest record of each submission.
    fn replace(&self, header: &Header, class: &Class) -> Result<()> {
        let new = tempfile::NamedTempFile::new_in(self.path.parent().unwrap_or(&self.path))?;

        let mut out = BufWriter::new(new.as_file());
        out.write_all(&line(header)?)?;
        for submission in &class.submissions {
            let record = self.get(&submission.name)?;
            out.write_all(&line(&record)?)?;
        }

        let file = out.into_inner().map_err(|error| error.into_error())?;
        file.set_permissions(self.file.metadata()?.permissions())?;
        file.sync_all()?;
        new.persist(&self.path)?;
        Ok(())
    }

    fn unwritable(&self) -> String {
        format!(
            "cannot write {} (rerun the same command to resume)",
            self.path.display()
        )
    }
}

fn line(value: &impl Serialize) -> Result<Vec<u8>> {
    let mut line = serde_json::to_vec(value)?;
    line.push(b'\n');
    Ok(line)
}

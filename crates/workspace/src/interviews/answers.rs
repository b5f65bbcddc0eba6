//! Stores the answers and results of design interviews. The answers are in `interviews/`, where
//! the learner edits them, and the results are next to the interview's record.

use std::io;
use std::path::{Path, PathBuf};

use backlings_course::Course;
use backlings_progress::{StateError, write_atomically};
use backlings_study::interview::{DesignAttempt, Mock};

use super::MockError;
use crate::Workspace;

const ANSWERS: &str = "interviews";

impl Workspace {
    /// Changes the latest stored details of a design interview while holding the lock.
    ///
    /// # Errors
    /// Fails if the file is corrupted or can't be written. It is then left as it is.
    pub fn update_attempt(
        &self,
        mock: &Mock,
        change: impl FnOnce(&mut DesignAttempt),
    ) -> Result<(), StateError> {
        let (lock, file) = (self.state_dir().lock()?, mock.attempt_file());
        let mut attempt = file.read()?.unwrap_or_default();
        change(&mut attempt);
        file.write(&lock, &attempt)
    }

    /// Creates a new directory for the answers to a design problem, such as `interviews/uber-2`,
    /// and returns its relative path.
    ///
    /// # Errors
    /// Fails if the directory can't be created.
    pub fn create_answers_dir(&self, course: &Course, design: &str) -> Result<String, MockError> {
        create_dir(&self.root.join(ANSWERS))?;
        // Earlier attempts keep their numbers even if the learner has deleted their answers.
        let mocks = self.mocks(course).unwrap_or_default();
        let mut number = mocks.iter().filter(|mock| mock.is_design(design)).count();
        loop {
            number += 1;
            let folder = format!("{ANSWERS}/{design}-{number}");
            let path = self.root.join(&folder);
            match std::fs::create_dir(&path) {
                Ok(()) => return Ok(folder),
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
                Err(source) => return Err(MockError::Folder { path, source }),
            }
        }
    }

    /// Returns the directory that contains the answers of a design interview.
    pub fn answers_dir(&self, mock: &Mock) -> PathBuf {
        let folder = mock.attempt().folder;
        folder.map_or_else(|| mock.folder(), |folder| self.root.join(folder))
    }

    /// Adds a file to the answers of a design interview. An existing file is left alone, because
    /// the learner may have edited it.
    ///
    /// # Errors
    /// Fails if the file can't be written.
    pub fn add_answer_file(&self, mock: &Mock, name: &str, text: &str) -> Result<(), MockError> {
        let dir = self.answers_dir(mock);
        if dir.join(name).exists() {
            return Ok(());
        }
        create_dir(&dir)?;
        Ok(write_atomically(&dir.join(name), text.as_bytes())?)
    }

    /// Returns the path of the capacity sheet for practicing a design problem without a clock.
    pub fn practice_sheet(&self, design: &str) -> PathBuf {
        self.root
            .join(ANSWERS)
            .join(format!("{design}-practice.ini"))
    }

    /// Creates the file at [`Self::practice_sheet`].
    ///
    /// # Errors
    /// Fails if the file can't be written.
    pub fn add_practice_sheet(&self, design: &str, text: &str) -> Result<(), MockError> {
        create_dir(&self.root.join(ANSWERS))?;
        Ok(write_atomically(
            &self.practice_sheet(design),
            text.as_bytes(),
        )?)
    }

    /// Counts the completed interviews about a design problem in which the learner wrote something.
    pub fn design_attempts(&self, course: &Course, design: &str) -> usize {
        let mocks = self.mocks(course).unwrap_or_default();
        let counts =
            |mock: &&Mock| mock.is_design(design) && mock.ended.is_some() && !mock.attempt().blank;
        mocks.iter().filter(counts).count()
    }
}

fn create_dir(dir: &Path) -> Result<(), MockError> {
    std::fs::create_dir_all(dir).map_err(|source| MockError::Folder {
        path: dir.into(),
        source,
    })
}

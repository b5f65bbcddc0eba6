//! The paths of an exercise's files, which are the same in the course and in a workspace.

use super::{Exercise, ExerciseKind};

/// The workspace directory that holds the learner's projects.
pub const PROJECTS: &str = "projects";
/// The workspace directory that holds the tickets' working copies.
pub const TICKETS: &str = "tickets";
/// The name of the provided file that holds a stage's problem statement.
pub const STATEMENT: &str = "README.md";

impl Exercise {
    /// Returns the directory of this version's files, such as
    /// `exercises/01_data_structures/two_sum`.
    pub fn dir(&self) -> String {
        match self.subdirectory() {
            Some(name) => format!("exercises/{}/{}/{name}", self.topic_dir, self.name),
            None => self.shared_dir(),
        }
    }

    /// Returns the directory that contains the versions in all languages.
    pub fn shared_dir(&self) -> String {
        format!("exercises/{}/{}", self.topic_dir, self.name)
    }

    /// Returns the topic directory and the name, such as `01_data_structures/two_sum`.
    pub fn short_dir(&self) -> String {
        format!("{}/{}", self.topic_dir, self.name)
    }

    /// Returns the directory that holds the learner's code.
    pub fn code_dir(&self) -> String {
        match &self.kind {
            ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => self.dir(),
            ExerciseKind::Stage(stage) => format!("{PROJECTS}/{}", stage.tests.project),
            ExerciseKind::Ticket(ticket) => {
                format!(
                    "{TICKETS}/{}-{}",
                    ticket.tests.project,
                    ticket.language.name()
                )
            }
        }
    }

    /// Returns what the learner edits: the main file, or a project's directory.
    pub fn edit_path(&self) -> String {
        match self.files.first() {
            Some(_) => self.main_path(),
            None => self.code_dir(),
        }
    }

    /// Returns the solution directory, such as `solutions/01_data_structures/two_sum`. Each of an
    /// incident's causes has a subdirectory, and so do each of a ticket's languages and a version
    /// that has [one](Self::subdirectory) in the exercise.
    pub fn solution_dir(&self) -> String {
        let ticket = self.ticket().map(|it| it.language.name());
        match self.cause_name() {
            Some(cause) => self.solution_dir_for(cause),
            None => self.in_solution_root(self.subdirectory().or(ticket)),
        }
    }

    /// Returns this version's solution directory for one of an incident's causes.
    pub fn solution_dir_for(&self, cause: &str) -> String {
        format!("{}/{cause}", self.in_solution_root(self.subdirectory()))
    }

    /// Returns the directory that contains the solutions for all causes and languages.
    pub fn solution_root(&self) -> String {
        format!("solutions/{}", self.short_dir())
    }

    /// Returns the course directory that contains `after.md`, which the languages share.
    pub fn afterword_dir(&self) -> String {
        self.in_solution_root(self.cause_name())
    }

    fn in_solution_root(&self, subdirectory: Option<&str>) -> String {
        match subdirectory {
            Some(name) => format!("{}/{name}", self.solution_root()),
            None => self.solution_root(),
        }
    }

    /// Returns the path of the solution's main file or, for a stage, of the solution directory.
    pub fn solution_path(&self) -> String {
        match self.files.first() {
            Some(main) => format!("{}/{main}", self.solution_dir()),
            None => self.solution_dir(),
        }
    }

    /// Returns the directories to search for a solution file, in order. An incident's solution
    /// omits the files that the fix doesn't change.
    pub fn solution_dirs(&self) -> Vec<String> {
        let mut dirs = vec![self.solution_dir()];
        if self.is_incident() {
            dirs.push(self.dir());
        }
        dirs
    }

    /// Returns the directory that holds this version's snapshots, relative to all snapshots.
    pub fn snapshot_dir(&self) -> String {
        format!("{}/{}", self.topic_dir, self.version_key())
    }

    /// Returns the name of the file that holds the problem statement.
    pub fn main_file(&self) -> &str {
        self.files.first().map_or(STATEMENT, String::as_str)
    }

    /// Returns the file to open first.
    pub fn main_path(&self) -> String {
        format!("{}/{}", self.dir(), self.main_file())
    }

    /// Returns the path of the crate root.
    pub fn root_path(&self) -> String {
        format!("{}/{}", self.dir(), self.root_file())
    }

    /// Returns the name of the crate root within the exercise's directory.
    pub fn root_file(&self) -> &str {
        if self.is_on_call() {
            &self.given[0]
        } else if self.kind.has_own_root() {
            &self.files[0]
        } else {
            "tests.rs"
        }
    }

    /// Returns the name of the file that holds the tests.
    pub fn tests_file(&self) -> String {
        self.runner().tests_file(&self.name)
    }

    /// Returns whether there is such a file. The tests of a stage with a runtime are built in.
    pub fn has_tests_file(&self) -> bool {
        self.runtime().is_none()
    }

    /// Returns the prefix that the test harness adds to the names of the exercise's tests.
    pub fn test_prefix(&self) -> &'static str {
        if self.kind.has_own_root() {
            self.runner().test_prefix()
        } else {
            ""
        }
    }
}

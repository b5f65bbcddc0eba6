//! Recognizes the exercises that are servers.
//!
//! A server has an ignored test named `serve_until_stopped`. It listens on 127.0.0.1, on the port
//! in [`PORT_VARIABLE`], and prints commands to try.

use std::ops::Range;

use crate::{Course, CourseError, Exercise, File, Runner};

/// The environment variable that tells a server which port to listen on.
pub const PORT_VARIABLE: &str = "BACKLINGS_PORT";

/// The name of the test, followed by the names from earlier releases, which learners' edited files
/// may still use.
const NAMES: [&str; 5] = [
    "serve_until_stopped",
    "show_page_until_stopped",
    "serve_gateway",
    "serve_shop",
    "serve",
];

/// The ignored test that runs an exercise's server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerTest {
    /// The name of the file that defines the test.
    pub file: String,
    /// The module that the file defines, or `None` if the file is the crate root.
    pub module: Option<String>,
    /// The function's name.
    pub function: &'static str,
}

impl ServerTest {
    /// Returns the test's path from the crate root.
    pub fn path(&self) -> String {
        match &self.module {
            Some(module) => format!("{module}::{}", self.function),
            None => self.function.into(),
        }
    }

    /// Returns the indices of the lines that hold the test's attributes. The signature is on the
    /// line after them.
    pub fn attribute_lines(&self, source: &str) -> Option<Range<usize>> {
        attribute_lines(source, self.function)
    }
}

impl Course {
    /// Finds the server test in the learner's files or the exercise's provided files. Includes are
    /// not expanded, because reusing a server's solution doesn't make an exercise a server.
    pub fn server_test(
        &self,
        exercise: &Exercise,
        learner_files: &[File],
    ) -> Result<Option<ServerTest>, CourseError> {
        match exercise.runner() {
            Runner::Rust => {}
            Runner::Python | Runner::Go => return Ok(None),
        }

        let provided_names = exercise
            .given
            .iter()
            .map(String::as_str)
            .filter(|name| !exercise.hides(name))
            .chain(["tests.rs"]);
        let provided_files: Vec<File> = provided_names
            .map(|name| self.bundle.file(&self.source_dir(exercise, name), name))
            .collect::<Result<_, _>>()?;
        let editable_files = learner_files
            .iter()
            .filter(|file| exercise.files.contains(&file.name));

        for file in editable_files.chain(&provided_files) {
            if let Some(test) = server_test_in(exercise, file) {
                return Ok(Some(test));
            }
        }
        Ok(None)
    }

    /// Returns whether `serve` works for an exercise: it is a server, a lab or part of a project.
    pub fn can_serve(&self, exercise: &Exercise) -> Result<bool, CourseError> {
        Ok(!exercise.is_self_contained() || self.is_server(exercise)?)
    }

    /// Returns whether the exercise, as the course ships it, is a server.
    pub fn is_server(&self, exercise: &Exercise) -> Result<bool, CourseError> {
        let stub = self.original_files(exercise)?;
        Ok(self.server_test(exercise, &stub)?.is_some())
    }
}

fn server_test_in(exercise: &Exercise, file: &File) -> Option<ServerTest> {
    let path = file.name.strip_suffix(".rs")?;
    let source = file.text();
    let function = NAMES
        .into_iter()
        .find(|name| attribute_lines(&source, name).is_some())?;

    let module = if file.name == exercise.root_file() {
        None
    } else {
        Some(path.replace('/', "::"))
    };
    Some(ServerTest {
        file: file.name.clone(),
        module,
        function,
    })
}

/// Finds the attributes of the last top-level ignored test named `function`.
pub(super) fn attribute_lines(source: &str, function: &str) -> Option<Range<usize>> {
    let signature = format!("fn {function}()");
    let lines: Vec<&str> = source.lines().collect();
    let end = lines
        .iter()
        .rposition(|line| line.starts_with(&signature))?;
    let attributes = lines[..end].iter().rev();
    let start = end - attributes.take_while(|line| line.starts_with("#[")).count();
    let ignored = lines[start..end]
        .iter()
        .any(|line| line.starts_with("#[ignore"));
    ignored.then_some(start..end)
}

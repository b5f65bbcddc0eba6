//! Decides which of the files next to a Python answer are part of it.
//!
//! People keep scratch files, notes and virtual environments there. Only the modules that the answer
//! imports and the files that it names in a string count, so nothing else can affect a verdict.

use std::cell::OnceCell;
use std::collections::{BTreeMap, HashSet};

use backlings_base::text::is_word_break;
use backlings_course::{Exercise, File};

use super::python_imports::{Modules, imports};

/// An export includes the learner's own README.
const README: &str = "README.md";

/// Returns the added files that the code in `answer` uses, directly or through other added files.
///
/// `read` returns the added files in the exercise's directory, except the paths that its argument
/// matches.
///
/// # Errors
/// Fails if `read` does.
pub fn used_files<E>(
    exercise: &Exercise,
    answer: &[File],
    read: impl Fn(&dyn Fn(&str) -> bool) -> Result<Vec<File>, E>,
) -> Result<Vec<File>, E> {
    let mut code = BTreeMap::new();
    add_code(&mut code, answer);
    // A directory named `practice` isn't what `import practice` refers to.
    let is_course_module = |entry: &str| {
        let mut files = exercise.files.iter().chain(&exercise.given);
        files.any(|file| file == entry || file.strip_suffix(".py") == Some(entry))
    };
    let tests_file = exercise.tests_file();

    // Each round reads the files that the code so far uses, until it finds no new code.
    loop {
        let is_excluded = |path: &str| {
            let entry = path.split('/').next().unwrap_or(path);
            if is_course_module(entry) || entry == tests_file {
                return true;
            }
            let is_used = entry == README || code.values().any(|file| file.uses(entry));
            !is_used
        };
        let files = read(&is_excluded)?;

        let count_before = code.len();
        add_code(&mut code, &files);
        if code.len() == count_before {
            return Ok(files);
        }
    }
}

/// Adds the Python files that `code` doesn't have yet, by name.
fn add_code(code: &mut BTreeMap<String, Code>, files: &[File]) {
    for file in files.iter().filter(|file| file.name.ends_with(".py")) {
        code.entry(file.name.clone())
            .or_insert_with(|| Code::new(file));
    }
}

/// A Python file that is part of the answer.
struct Code {
    source: Vec<u8>,
    words: HashSet<String>,
    /// The path components in its strings. This may contain other text too.
    quoted: HashSet<String>,
    /// The result of [`imports`], once it is needed.
    imports: OnceCell<Option<Modules>>,
}

impl Code {
    fn new(file: &File) -> Self {
        let text = file.text();
        let components = text.split(['"', '\'', '/', '\\']);
        let components = components.filter(|it| !it.contains('\n'));
        Self {
            source: file.bytes.clone(),
            words: text.split(is_word_break).map(String::from).collect(),
            quoted: components.map(String::from).collect(),
            imports: OnceCell::new(),
        }
    }

    /// Returns whether the file imports or names an entry of the exercise's directory.
    fn uses(&self, entry: &str) -> bool {
        let module = entry.strip_suffix(".py").unwrap_or(entry);
        if self.quoted.contains(entry) || self.quoted.contains(module) {
            return true;
        }
        // Most answers have no such word, so reading them doesn't start Python.
        if !self.words.contains(module) {
            return false;
        }

        // If the file can't be parsed, the word may be an import, so a snapshot must have its module.
        let imports = self.imports.get_or_init(|| imports(&self.source));
        imports
            .as_ref()
            .is_none_or(|modules| modules.contains(module))
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::Python;

    fn uses_helper(source: &str) -> bool {
        Code::new(&File::new("answer.py", source)).uses("helper.py")
    }

    #[test]
    fn every_form_of_import_uses_its_module() {
        for source in [
            "import heapq, \\\n    helper\n",
            "from \\\n  helper import (\n  one,\n)\n",
            "\u{feff}import os.path as path, helper.inner\r\n",
            "def load():\n    if True: from helper import *\n",
            "lazy import one, helper\n",
            "__import__('helper')\n",
            "importlib.import_module('helper.inner')\n",
            "import helper\ndef unfinished(",
        ] {
            assert!(uses_helper(source), "{source}");
        }
    }

    #[test]
    fn a_mention_is_not_an_import() {
        let has_parser = Python::find(Path::new(".")).is_ok();
        for source in [
            "# import helper\n",
            "\"\"\"\nimport helper\n\"\"\"\n",
            "from os import path as helper\n",
        ] {
            assert_eq!(uses_helper(source), !has_parser, "{source}");
        }
    }
}

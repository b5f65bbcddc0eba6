//! Expands includes in provided files, so that exercises can share code without duplicating it.
//!
//! The line `solution_of!(NAME);` expands to the solution of exercise `NAME`. A file that contains
//! only `same_as!(NAME);` expands to that exercise's file of the same name, in the same
//! language if it has that version.

use crate::{Course, CourseError, Exercise, File, Runner, names, problem_text, python};

impl Course {
    /// Reads one of an exercise's provided files and expands its includes.
    pub fn given(&self, exercise: &Exercise, name: &str) -> Result<File, CourseError> {
        match exercise.runner() {
            Runner::Rust if exercise.is_scenarios(name) => self.scenarios(exercise),
            Runner::Rust => self.with_includes(exercise, name),
            Runner::Python if exercise.is_from_python_kit(name) => {
                self.bundle.file(python::KIT, name)
            }
            Runner::Python | Runner::Go => self.bundle.file(&exercise.dir(), name),
        }
    }

    /// Reads an exercise's file, replacing a `same_as` directive with the other exercise's file and
    /// each `solution_of` line with the other exercise's solution.
    fn with_includes(&self, exercise: &Exercise, name: &str) -> Result<File, CourseError> {
        let mut file = self.bundle.file(&self.source_dir(exercise, name), name)?;
        if let Some(owner_name) = argument("same_as", &file.text()) {
            let version_in_same_language = self
                .exercise(owner_name)
                .and_then(|owner| owner.in_language(exercise.language()));
            let owner = match &version_in_same_language {
                Some(version) => version,
                None => self.included_exercise(owner_name, exercise, name)?,
            };
            file = self.bundle.file(&self.source_dir(owner, name), name)?;
        }

        let Ok(source) = std::str::from_utf8(&file.bytes) else {
            return Ok(file);
        };
        let mut expanded_source = String::new();
        for line in source.split_inclusive('\n') {
            let Some(dependency_name) = argument("solution_of", line) else {
                expanded_source.push_str(line);
                continue;
            };
            let dependency = self.included_exercise(dependency_name, exercise, name)?;
            let path = format!("{}/{}", dependency.solution_dir(), dependency.main_file());
            expanded_source.push_str(code(&path, &self.bundle.text(&path)?));
            expanded_source.push('\n');
        }
        file.bytes = expanded_source.into_bytes();
        Ok(file)
    }

    /// Finds the first version of the exercise `other`, which `file` in `exercise` includes.
    fn included_exercise(
        &self,
        other: &str,
        exercise: &Exercise,
        file: &str,
    ) -> Result<&Exercise, CourseError> {
        let versions = self
            .exercise(other)
            .into_iter()
            .flat_map(Exercise::versions);
        versions
            .min_by_key(|version| version.language())
            .ok_or_else(|| {
                let hint = names::hint(other, self.exercises.iter().map(|each| &*each.name));
                let what = format!("there is no exercise \"{other}\"{hint}");
                self.bundle
                    .wrong(&format!("{}/{file}", exercise.dir()), what)
            })
    }
}

/// Returns `NAME` if `text` is `call!(NAME);`.
fn argument<'t>(call: &str, text: &'t str) -> Option<&'t str> {
    text.trim_end()
        .strip_prefix(call)?
        .strip_prefix("!(")?
        .strip_suffix(");")
}

/// Strips the problem statement and the `mod tests;` declaration from a solution.
fn code<'t>(path: &str, solution: &'t str) -> &'t str {
    let code = &solution[problem_text::header(path, solution).len()..];
    let tests = code.trim_end().strip_suffix("mod tests;");
    let before = tests.and_then(|rest| rest.trim_end().strip_suffix("#[cfg(test)]"));
    before.unwrap_or(code).trim()
}

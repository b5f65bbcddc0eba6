//! An assigned exercise, and how to collect the files of an answer to it.

use std::collections::{BTreeMap, HashSet};

use backlings_course::{Course, CourseError, Exercise, ExerciseKind, File, Language};
use backlings_judge::{Sources, added_files};

use super::names::{canonical, directories, extension, is_portable, is_under_topic, names, split};
use super::text::{Signature, modules, normalize};
use crate::extract::{Found, INSIDE};

pub(super) struct Target<'a> {
    pub(super) exercise: &'a Exercise,
    /// The starting code of the files that students edit.
    pub(super) stub: Vec<File>,
    pub(super) signature: Signature,
    pub(super) equivalents: Vec<Self>,
}

/// The files that accompany a main file, each with the name that it gets in the answer.
#[derive(Default)]
struct Neighbors<'f> {
    /// The exercise's other editable files.
    expected: Vec<(&'f str, &'f Found)>,
    /// Those files under a similar name, such as `schema (1).sql`.
    renamed: Vec<(&'f str, &'f Found)>,
    /// The files that the student created.
    added: Vec<(&'f str, &'f Found)>,
}

/// Returns the versions that count in place of the original one, because they set the same task for
/// another language's service. A Dockerfile for Python is an example.
pub(crate) fn equivalents(exercise: &Exercise) -> Vec<&Exercise> {
    let has_any = exercise.subdirectory().is_none() && matches!(exercise.kind, ExerciseKind::Files);
    if !has_any {
        return Vec::new();
    }

    exercise.separate_versions().skip(1).collect()
}

impl<'a> Target<'a> {
    /// Reads the starting code of an exercise and of its equivalent versions.
    pub(super) fn new(course: &Course, exercise: &'a Exercise) -> Result<Self, CourseError> {
        let mut stub = course.original_files(exercise)?;
        stub.retain(|file| exercise.files.contains(&file.name) && !exercise.is_seed(&file.name));
        for file in &mut stub {
            file.bytes = normalize(&file.bytes);
        }

        let main_name = &exercise.files[0];
        let main_code = match stub.iter().find(|file| file.name == *main_name) {
            Some(file) => file.text(),
            None => "".into(),
        };
        let signature = Signature::of(main_name, &main_code);

        let equivalents = equivalents(exercise)
            .into_iter()
            .map(|version| Self::new(course, version));
        Ok(Self {
            equivalents: equivalents.collect::<Result<_, _>>()?,
            exercise,
            stub,
            signature,
        })
    }

    pub(super) fn main(&self) -> &'a str {
        &self.exercise.files[0]
    }

    /// Returns whether the main file is named after the exercise, unlike `queries.sql`.
    pub(super) fn has_unique_main(&self) -> bool {
        self.main() == format!("{}.{}", self.exercise.name, self.source_extension())
    }

    fn source_extension(&self) -> &'static str {
        self.exercise.runner().extension()
    }

    /// Returns whether a file in the exercise's directory belongs to a version that isn't graded.
    pub(super) fn is_in_other_language(&self, path: &str) -> bool {
        let (_, name) = split(path);
        let graded_subdirectory = self.exercise.subdirectory();
        let mut other_versions = self.exercise.separate_versions().skip(1);

        if let Some(dir) = self.subdirectory_in(path) {
            if graded_subdirectory == Some(dir) {
                return false;
            }
            if other_versions.any(|version| version.subdirectory() == Some(dir)) {
                return true;
            }
        } else if is_under_topic(path, "exercises")
            && other_versions.any(|version| has_top_level_file(version, name))
        {
            // In a workspace, two versions may have a file with the same name.
            return true;
        }

        // The graded version's files may have been submitted without their subdirectory.
        let has_other_extension =
            Language::of_file(name).is_some_and(|language| language != self.exercise.language());
        graded_subdirectory.is_some() && has_other_extension
    }

    /// Returns the directory in `path` that is directly below the exercise's, if there is one.
    fn subdirectory_in<'p>(&self, path: &'p str) -> Option<&'p str> {
        let mut dirs_and_parents = directories(path).zip(directories(path).skip(1));
        let (dir, _) = dirs_and_parents.find(|(_, parent)| self.is_named(parent))?;
        Some(dir)
    }

    /// Returns whether `path` is directly in the directory of the graded version.
    pub(super) fn is_in_own_dir(&self, path: &str) -> bool {
        let mut dirs = directories(path).peekable();
        dirs.next_if(|dir| self.exercise.subdirectory() == Some(dir));
        dirs.next().is_some_and(|dir| self.is_named(dir))
    }

    /// Returns whether `path` is below this version's subdirectory.
    pub(super) fn is_in_subdirectory(&self, path: &str) -> bool {
        let mut pairs = directories(path).zip(directories(path).skip(1));
        pairs.any(|(dir, above)| self.exercise.subdirectory() == Some(dir) && self.is_named(above))
    }

    /// Returns the current and former names of the main file.
    pub(super) fn main_names(&self) -> Vec<String> {
        if self.has_unique_main() {
            names(self.exercise)
                .map(|name| format!("{name}.{}", self.source_extension()))
                .collect()
        } else {
            vec![self.main().into()]
        }
    }

    pub(super) fn is_named(&self, dir: &str) -> bool {
        names(self.exercise).any(|name| name.eq_ignore_ascii_case(dir))
    }

    /// Returns whether `path` is anywhere below a directory that is named after the exercise.
    pub(super) fn encloses(&self, path: &str) -> bool {
        directories(path).any(|dir| self.is_named(dir))
    }

    /// Returns whether a file in the exercise's directory may be unrelated to the answer.
    pub(super) fn may_be_stray(&self, path: &str) -> bool {
        self.exercise.runner().ignores_unused_files()
            && extension(split(path).1) != self.source_extension()
    }

    pub(super) fn is_stub(&self, sources: &Sources) -> bool {
        let is_unedited = |stub: &File| {
            let mut files = sources.files.iter();
            files.any(|it| it.name == stub.name && (it == stub || lacks_only_the_prelude(it, stub)))
        };
        self.stub.iter().all(is_unedited)
    }

    /// Collects the answer whose main file is `main` from all the files of a submission.
    pub(super) fn sources(&self, main: &Found, all_files: &[Found]) -> Result<Sources, String> {
        let code = normalize(contents(main)?);
        let main_text = String::from_utf8_lossy(&code).into_owned();
        let neighbors = self.neighbors(main, &main_text, all_files);

        let mut files = BTreeMap::from([(self.main().to_string(), code)]);
        for (name, found) in neighbors.expected {
            files.insert(name.into(), normalize(contents(found)?));
        }

        let main_file = File {
            name: self.main().into(),
            bytes: main_text.into(),
        };
        let read = |skip: &dyn Fn(&str) -> bool| self.read_added(&neighbors.added, skip);
        for file in added_files(self.exercise, &[main_file], read)? {
            files.insert(file.name, file.bytes);
        }

        // A renamed file only stands in for one that is missing or unedited.
        for (name, found) in neighbors.renamed {
            let is_stub = |bytes: &Vec<u8>| {
                self.stub
                    .iter()
                    .any(|file| file.name == name && file.bytes == *bytes)
            };
            if files.get(name).is_none_or(is_stub) {
                files.insert(name.into(), normalize(contents(found)?));
            }
        }

        self.check(files)
    }

    /// Classifies the files in and below the directory of `main`, whose contents are `main_text`.
    fn neighbors<'f>(
        &'f self,
        main: &Found,
        main_text: &str,
        all_files: &'f [Found],
    ) -> Neighbors<'f> {
        let (dir, _) = split(&main.path);
        let modules: HashSet<&str> = modules(main_text).filter(|name| *name != "tests").collect();
        let editable_names = &self.exercise.files[1..];

        let mut neighbors = Neighbors::default();
        for file in under(all_files, dir) {
            let name = &file.path[dir.len()..];
            if file.path == main.path || self.excludes(name, &file.path) {
                continue;
            }

            if let Some(editable) = editable_names
                .iter()
                .find(|it| it.eq_ignore_ascii_case(name))
            {
                neighbors.expected.push((editable, file));
                continue;
            }
            if let Some(editable) = editable_names
                .iter()
                .find(|it| canonical(it) == canonical(name))
            {
                neighbors.renamed.push((editable, file));
                continue;
            }

            // Outside the exercise's directory, an extra Rust file must be a declared module.
            let module = name.split(['/', '.']).next().unwrap_or_default();
            let may_be_part_of_answer = self.exercise.runner().ignores_unused_files()
                || self.encloses(&file.path)
                || modules.contains(module);
            if may_be_part_of_answer {
                neighbors.added.push((name, file));
            }
        }

        neighbors
    }

    /// Returns whether the file at `path` can't be part of an answer. `name` is its path from the
    /// main file's directory.
    fn excludes(&self, name: &str, path: &str) -> bool {
        name == self.exercise.tests_file()
            || self.is_in_other_language(path)
            || name.contains(INSIDE)
            || name.eq_ignore_ascii_case(self.main())
            || self
                .exercise
                .given
                .iter()
                .any(|given| given.eq_ignore_ascii_case(name))
    }

    /// Reads the files that the student added, except those that `skip` rejects. Source code is
    /// normalized.
    fn read_added(
        &self,
        added: &[(&str, &Found)],
        skip: &dyn Fn(&str) -> bool,
    ) -> Result<Vec<File>, String> {
        let mut files = Vec::new();
        for &(name, found) in added.iter().filter(|(name, _)| !skip(name)) {
            let bytes = contents(found)?;
            let is_source = extension(name) == self.source_extension();
            files.push(File {
                name: name.into(),
                bytes: if is_source {
                    normalize(bytes)
                } else {
                    bytes.into()
                },
            });
        }

        Ok(files)
    }

    /// Converts the files to sources, checking that none are missing and that their paths don't
    /// conflict. Files with names that aren't portable are left out.
    pub(super) fn check(&self, mut files: BTreeMap<String, Vec<u8>>) -> Result<Sources, String> {
        files.retain(|name, _| is_portable(name));
        let exercise = self.exercise;
        for name in &exercise.files {
            if !files.contains_key(name) {
                let main = self.main();
                return Err(format!("{name} is missing; it belongs next to {main}"));
            }
        }

        let tests_file = exercise.tests_file();
        let mut paths = HashSet::from([tests_file.as_str()]);
        paths.extend(files.keys().map(String::as_str));
        paths.extend(exercise.given.iter().map(String::as_str));

        let parent_dirs = paths
            .iter()
            .flat_map(|path| path.match_indices('/').map(|(slash, _)| &path[..slash]));
        // Taking the minimum keeps the message the same in every run.
        if let Some(conflict) = parent_dirs.filter(|dir| paths.contains(dir)).min() {
            return Err(format!("{conflict} is both a file and a directory"));
        }

        let files = files.into_iter().map(|(name, bytes)| File { name, bytes });
        Ok(Sources::from_files(files.collect()))
    }
}

/// Returns the files whose paths start with `prefix`. `all` must be sorted by path.
pub(super) fn under<'f>(all: &'f [Found], prefix: &str) -> &'f [Found] {
    let rest = &all[all.partition_point(|found| found.path.as_str() < prefix)..];
    &rest[..rest.partition_point(|found| found.path.starts_with(prefix))]
}

/// Returns whether `version` has a file with this name directly in the exercise's directory.
fn has_top_level_file(version: &Exercise, name: &str) -> bool {
    let mut file_names = version.files.iter().chain(&version.given);
    version.subdirectory().is_none() && file_names.any(|file| file.eq_ignore_ascii_case(name))
}

/// Returns a file's contents as text, which is empty for a link.
pub(super) fn text(found: &Found) -> String {
    String::from_utf8_lossy(&normalize(found.bytes.as_deref().unwrap_or_default())).into_owned()
}

fn contents(found: &Found) -> Result<&[u8], String> {
    let link = || {
        format!(
            "{} is a link or device; submit a regular file instead",
            found.path
        )
    };
    found.bytes.as_deref().ok_or_else(link)
}

/// Returns whether `file` is a Python stub from before the stubs imported the prelude.
fn lacks_only_the_prelude(file: &File, stub: &File) -> bool {
    let file = file.text();
    let stub = stub.text();

    let is_header = |line: &&str| {
        ["# ruff: ", "from prelude "]
            .iter()
            .any(|it| line.starts_with(it))
    };
    let has_text = |line: &&str| !line.is_empty();

    let original = stub.lines().filter(|line| !is_header(line));
    stub.lines().any(|line| is_header(&line))
        && original.filter(has_text).eq(file.lines().filter(has_text))
}

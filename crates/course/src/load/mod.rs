//! Loads a course, and parses and validates each `exercise.toml`.

mod cache;
mod exercises;
mod spec;

use std::collections::HashMap;
use std::path::Path;

use backlings_base::logging::LogError;

use crate::advice::Advice;
use crate::course::Lookups;
use crate::manifest::Manifest;
use crate::{BrokenExercise, Bundle, Course, CourseError, Exercise, Topic, project};
use cache::ExerciseCache;

impl Course {
    /// Loads a course whose exercises must all be valid.
    ///
    /// # Errors
    /// Reports every error with its file, its line and a suggested fix.
    pub fn from_bundle(bundle: Bundle) -> Result<Self, CourseError> {
        Self::read(bundle)?.reject_broken()
    }

    /// Like [`Self::from_bundle`], but keeps an embedded course's exercises in `cache_dir`.
    ///
    /// # Errors
    /// See [`Self::from_bundle`]. A cache that can't be read or written only costs time.
    pub fn from_bundle_cached(bundle: Bundle, cache_dir: &Path) -> Result<Self, CourseError> {
        let Some(cache) = ExerciseCache::new(cache_dir, &bundle) else {
            return Self::from_bundle(bundle);
        };

        let (manifest, cached) = std::thread::scope(|scope| {
            let reader = scope.spawn(|| cache.read());
            (Manifest::read(&bundle), reader.join())
        });
        if let Ok(Some(exercises)) = cached {
            log::debug!("the course's exercises: cache hit");
            return Self::new(bundle, manifest?, exercises, Vec::new());
        }

        log::debug!("the course's exercises: cache miss");
        let course = Self::read_exercises(bundle, manifest?)?.reject_broken()?;
        cache
            .write(&course.exercises)
            .log_error("caching the course's exercises");
        Ok(course)
    }

    /// Loads the official course from the repository that this crate was built in. It is meant for
    /// the unit tests of the crates that can't reach the embedded course.
    #[doc(hidden)]
    pub fn in_repository() -> Self {
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
        Self::from_dir(Path::new(root)).expect("the repository should contain a valid course")
    }

    /// Loads the course in `dir`.
    ///
    /// # Errors
    /// Reports every error with its file, its line and a suggested fix.
    pub fn from_dir(dir: &Path) -> Result<Self, CourseError> {
        Self::from_bundle(Bundle::folder(dir)?)
    }

    /// Loads the course in `dir`, skipping any exercises that fail to load.
    /// [`Self::broken_exercises`] lists them.
    ///
    /// # Errors
    /// Fails if `info.toml` is invalid, because nothing can be loaded without it.
    pub fn from_dir_lenient(dir: &Path) -> Result<Self, CourseError> {
        Self::read(Bundle::folder(dir)?)
    }

    fn read(bundle: Bundle) -> Result<Self, CourseError> {
        let manifest = Manifest::read(&bundle)?;
        Self::read_exercises(bundle, manifest)
    }

    fn read_exercises(bundle: Bundle, manifest: Manifest) -> Result<Self, CourseError> {
        let mut exercises = Vec::new();
        let mut faults = Vec::new();
        for loaded in exercises::read_each(&bundle, &manifest) {
            match loaded {
                Ok(exercise) => exercises.push(exercise),
                Err(fault) => faults.push(fault),
            }
        }

        project::stages::inherit_servers(&mut exercises);
        Self::new(bundle, manifest, exercises, faults)
    }

    fn new(
        bundle: Bundle,
        manifest: Manifest,
        exercises: Vec<Exercise>,
        faults: Vec<BrokenExercise>,
    ) -> Result<Self, CourseError> {
        let by_name = exercises::index(&manifest, &exercises)?;
        Ok(Self {
            section_places: section_places(&manifest.topics),
            bundle,
            manifest,
            exercises,
            by_name,
            faults,
            advice: Advice::default(),
            lookups: Lookups::default(),
        })
    }

    fn reject_broken(self) -> Result<Self, CourseError> {
        if self.faults.is_empty() {
            return Ok(self);
        }
        let errors = self.faults.into_iter().map(|fault| fault.error);
        Err(CourseError::All(errors.collect()))
    }

    /// Drops the exercises that have an unreadable file and returns them. This reads every file, so
    /// it is meant for commands that do so anyway.
    pub fn drop_broken(&mut self) -> &[BrokenExercise] {
        let earlier_fault_count = self.faults.len();
        // Restart the search each time, because an exercise may include the solution of one that
        // was just dropped.
        while let Some((removed_index, error)) = self.first_unreadable() {
            let Exercise {
                name, topic_index, ..
            } = self.exercises.remove(removed_index);
            self.faults.push(BrokenExercise {
                name,
                topic_index,
                error,
            });

            // The exercises after the removed one have moved down by one.
            self.lookups = Lookups::default();
            self.by_name.retain(|_, index| *index != removed_index);
            for index in self.by_name.values_mut() {
                if *index > removed_index {
                    *index -= 1;
                }
            }
        }
        &self.faults[earlier_fault_count..]
    }

    /// Returns the index of the first exercise that has an unreadable file in any version.
    fn first_unreadable(&self) -> Option<(usize, CourseError)> {
        for (index, exercise) in self.exercises.iter().enumerate() {
            for version in exercise.versions() {
                if let Err(error) = self.original_files(version) {
                    return Some((index, error));
                }
            }
        }
        None
    }
}

/// Builds an index of the sections by id.
fn section_places(topics: &[Topic]) -> HashMap<String, (usize, usize)> {
    let mut places = HashMap::new();
    for (topic_index, topic) in topics.iter().enumerate() {
        for (index, section) in topic.sections.iter().enumerate() {
            places.insert(section.id.clone(), (topic_index, index));
        }
    }
    places
}

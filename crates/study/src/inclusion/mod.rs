//! Decides whether an exercise counts for a learner, given their languages, skips and servers.

pub mod labs;

use backlings_course::{Course, Exercise, Language, Section};
use backlings_judge::unavailable;
use backlings_progress::{Languages, Progress};

/// The topic of the coding problems. In a course without it, interviews draw from all exercises.
pub(crate) const POOL: &str = "coding_practice";

pub(crate) fn is_included(progress: &Progress, exercise: &Exercise) -> bool {
    !progress.is_skipped(&exercise.name)
        && !is_optional(progress, exercise)
        && unavailable(exercise).is_none()
}

/// Why an exercise is left out of a learner's roadmap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Optional {
    /// It is a side stage that their roadmap doesn't require.
    ExtraStage,
    /// It has no version in the learner's languages.
    OtherLanguage,
}

/// Returns whether an exercise counts toward a total that has it. Neither passing nor skipping it
/// changes that.
pub fn is_required(progress: &Progress, exercise: &Exercise) -> bool {
    is_required_on(progress.roadmap(), progress, exercise)
}

/// Like [`is_required`], as if the learner had chosen `roadmap`.
pub fn is_required_on(roadmap: &str, progress: &Progress, exercise: &Exercise) -> bool {
    !exercise.is_extra_stage_on(roadmap) && progress.languages.version_of(exercise).is_some()
}

/// Returns why an exercise is optional, if it is. Once it has been passed, it is listed with the others.
pub fn why_optional(progress: &Progress, exercise: &Exercise) -> Option<Optional> {
    why_optional_on(progress.roadmap(), progress, exercise)
}

/// Like [`is_optional`], as if the learner had chosen `roadmap`.
pub(crate) fn is_optional_on(roadmap: &str, progress: &Progress, exercise: &Exercise) -> bool {
    why_optional_on(roadmap, progress, exercise).is_some()
}

fn why_optional_on(roadmap: &str, progress: &Progress, exercise: &Exercise) -> Option<Optional> {
    let reason = if exercise.is_extra_stage_on(roadmap) {
        Optional::ExtraStage
    } else if progress.languages.version_of(exercise).is_none() {
        Optional::OtherLanguage
    } else {
        return None;
    };
    (!progress.is_done(&exercise.name)).then_some(reason)
}

/// Returns whether an exercise is left out of the learner's roadmap [for any reason](Optional).
pub fn is_optional(progress: &Progress, exercise: &Exercise) -> bool {
    why_optional(progress, exercise).is_some()
}

/// Returns whether an exercise exists in no base language, so that its subject
/// is the language itself.
pub(crate) fn teaches_its_language(exercise: &Exercise) -> bool {
    let mut languages = exercise.versions().map(|it| it.runner().language());
    languages.all(|it| !it.can_be_base())
}

/// Returns whether an exercise teaches a language to someone who doesn't write it. Unlike other
/// optional exercises, it doesn't even leave its chapter on their roadmap.
pub fn is_for_other_learners(progress: &Progress, exercise: &Exercise) -> bool {
    teaches_its_language(exercise) && is_optional(progress, exercise)
}

/// Returns `false` if a chapter is marked as teaching a language that isn't among `languages`.
pub(crate) fn is_chapter_for(section: &Section, languages: &[Language]) -> bool {
    !section.about_rust || languages.contains(&Language::Rust)
}

/// Returns whether a chapter teaches a language itself, and the learner doesn't write that language.
pub fn teaches_other_language(course: &Course, progress: &Progress, section: &Section) -> bool {
    let mut exercises = section
        .exercises()
        .filter_map(|it| course.exercise(it))
        .peekable();
    !is_chapter_for(section, progress.languages.accepted())
        || (exercises.peek().is_some() && exercises.all(|it| is_for_other_learners(progress, it)))
}

/// Returns an exercise's language if it may surprise the learner: Rust, or the second language of
/// someone whose first one has only some of the exercises.
pub fn other_language(progress: &Progress, exercise: &Exercise) -> Option<Language> {
    let unexpected = |it: &Language| it.is_rust() && *it != progress.languages.base();
    if let Some(language) = exercise.needs().writes.filter(unexpected) {
        return Some(language);
    }

    let first = progress.languages.first();
    let language = exercise.language();
    let is_second = !first.can_be_base() && ![first, Language::Any].contains(&language);
    (is_second && !exercise.is_stage()).then_some(language)
}

/// Returns the language in which the learner solves coding problems, unless the course has none for
/// them.
pub fn problem_language(course: &Course, languages: &Languages) -> Option<Language> {
    let has_some = |language| {
        let mut pool = course
            .exercises()
            .iter()
            .filter(|it| course.topic(it).id == POOL);
        pool.any(|it| languages.pick_version(it, &[language]) == Some(language))
    };
    let mut candidates = languages.for_interviews().iter().copied();
    candidates.find(|&it| it.can_be_base() || has_some(it))
}

/// Returns whether plans and mock interviews may use an exercise, given the learner's language.
pub(crate) fn is_in_language(progress: &Progress, exercise: &Exercise) -> bool {
    let languages = progress.languages.for_interviews();
    let version = progress.languages.pick_version(exercise, languages);
    version.is_some()
}

/// Returns whether an exercise is pending but left out, because the learner skipped it or because it
/// is a lab that has no server.
pub fn is_skipped(progress: &Progress, exercise: &Exercise) -> bool {
    let name = &exercise.name;
    progress.is_skipped(name) || (!progress.is_done(name) && unavailable(exercise).is_some())
}

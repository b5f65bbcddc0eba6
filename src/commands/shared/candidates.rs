//! The values that arguments accept, for shell completion and "did you mean" suggestions.

use std::ffi::OsString;

use backlings_course::{Course, Difficulty, Guide};
use backlings_report::checklist::BUILTIN_CHECKLISTS;
use clap_complete::CompletionCandidate;

use super::open;
use super::options::Global;
use crate::official;

/// Returns the topic IDs, section IDs and terms that `backlings read` accepts.
pub(crate) fn chapter_names(course: &Course) -> impl Iterator<Item = &str> + Clone {
    let topics = course.topics().iter().map(|topic| topic.id.as_str());
    let sections = course
        .topics()
        .iter()
        .flat_map(|topic| &topic.sections)
        .flat_map(|section| std::iter::once(&section.id).chain(&section.explains));
    topics.chain(sections.map(String::as_str))
}

/// Returns the exercise names of the current workspace's course, or of the official course when
/// outside a workspace.
pub(crate) fn exercises() -> Vec<CompletionCandidate> {
    let course = open::context(&Global::default()).map(|context| context.into_inner().course);
    let course = course.or_else(|_| official::course());
    let exercises = course.iter().flat_map(Course::exercises);
    exercises.map(|it| titled(&it.name, &it.title)).collect()
}

fn titled(name: &str, title: &str) -> CompletionCandidate {
    CompletionCandidate::new(name).help(Some(title.to_string().into()))
}

fn plain(names: impl IntoIterator<Item: Into<OsString>>) -> Vec<CompletionCandidate> {
    names.into_iter().map(CompletionCandidate::new).collect()
}

/// Returns the roadmap names.
pub(crate) fn roadmaps() -> Vec<CompletionCandidate> {
    let course = official::course().ok();
    let roadmaps = course.iter().flat_map(Course::roadmaps);
    roadmaps.map(|it| titled(&it.name, &it.title)).collect()
}

/// Returns the topic IDs.
pub(crate) fn topics() -> Vec<CompletionCandidate> {
    let course = open::course(&Global::default()).ok();
    plain(course.iter().flat_map(Course::topics).map(|it| &it.id))
}

/// Returns the checklist names.
pub(crate) fn checklists() -> Vec<CompletionCandidate> {
    let names = guide().checklists.into_iter().map(|list| list.name);
    plain(names.chain(BUILTIN_CHECKLISTS.map(String::from)))
}

/// Returns the glossary terms.
pub(crate) fn terms() -> Vec<CompletionCandidate> {
    let terms = official::course().and_then(|course| course.terms());
    plain(terms.iter().flatten().map(|term| &term.name))
}

/// Returns the [`chapter_names`] of the official course.
pub(crate) fn chapters() -> Vec<CompletionCandidate> {
    plain(official::course().iter().flat_map(chapter_names))
}

/// Returns the names of the system design problems.
pub(crate) fn designs() -> Vec<CompletionCandidate> {
    Vec::from_iter(guide().designs.iter().map(|it| titled(&it.name, &it.title)))
}

fn guide() -> Guide {
    let guide = official::course().and_then(|course| course.guide());
    guide.unwrap_or_default()
}

/// Returns the common filters and all exercise names.
pub(crate) fn filters() -> Vec<CompletionCandidate> {
    let course = official::course();
    let topics = course.iter().flat_map(Course::topics);
    let roadmaps = course.iter().flat_map(Course::roadmaps);
    let levels = Difficulty::ALL.map(|it| format!("difficulty={}", it.name()));

    let mut all = plain([
        "status=done",
        "status=pending",
        "status=started",
        "kind=rust",
        "kind=files",
    ]);
    all.extend(plain(levels));
    all.extend(plain(topics.map(|it| format!("topic={}", it.id))));
    all.extend(plain(roadmaps.map(|it| format!("roadmap={}", it.name))));
    all.extend(exercises());
    all
}

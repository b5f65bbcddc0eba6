//! The values that arguments accept, for shell completion and "did you mean" suggestions.

use backlings_course::{Course, Design, Difficulty, Guide};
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
    let candidates = |course: &Course| {
        let candidate = |exercise: &backlings_course::Exercise| {
            CompletionCandidate::new(exercise.name.clone())
                .help(Some(exercise.title.clone().into()))
        };
        course.exercises().iter().map(candidate).collect()
    };
    match open::context(&Global::default()) {
        Ok(context) => candidates(&context.course),
        Err(_) => official::course()
            .map(|course| candidates(&course))
            .unwrap_or_default(),
    }
}

/// Returns the roadmap names.
pub(crate) fn roadmaps() -> Vec<CompletionCandidate> {
    let course = official::course().ok();
    let roadmaps = course.iter().flat_map(Course::roadmaps);
    roadmaps
        .map(|roadmap| {
            CompletionCandidate::new(roadmap.name.clone()).help(Some(roadmap.title.clone().into()))
        })
        .collect()
}

/// Returns the topic IDs.
pub(crate) fn topics() -> Vec<CompletionCandidate> {
    let course = open::course(&Global::default()).ok();
    let topics = course.iter().flat_map(Course::topics);
    topics
        .map(|topic| CompletionCandidate::new(&topic.id))
        .collect()
}

/// Returns the checklist names.
pub(crate) fn checklists() -> Vec<CompletionCandidate> {
    let guide = guide();
    let names = guide.checklists.into_iter().map(|list| list.name);
    names
        .chain(BUILTIN_CHECKLISTS.map(String::from))
        .map(CompletionCandidate::new)
        .collect()
}

/// Returns the glossary terms.
pub(crate) fn terms() -> Vec<CompletionCandidate> {
    let terms = official::course().and_then(|course| course.terms());
    let terms = terms.unwrap_or_default().into_iter();
    terms
        .map(|term| CompletionCandidate::new(term.name))
        .collect()
}

/// Returns the [`chapter_names`] of the official course.
pub(crate) fn chapters() -> Vec<CompletionCandidate> {
    let course = official::course().ok();
    let known = course.iter().flat_map(chapter_names);
    known.map(CompletionCandidate::new).collect()
}

/// Returns the names of the system design problems.
pub(crate) fn designs() -> Vec<CompletionCandidate> {
    let candidate =
        |design: Design| CompletionCandidate::new(design.name).help(Some(design.title.into()));
    guide().designs.into_iter().map(candidate).collect()
}

fn guide() -> Guide {
    let guide = official::course().and_then(|course| course.guide());
    guide.unwrap_or_default()
}

/// Returns the common filters and all exercise names.
pub(crate) fn filters() -> Vec<CompletionCandidate> {
    let mut all: Vec<String> = ["status=done", "status=pending", "kind=rust", "kind=files"]
        .map(String::from)
        .into();
    all.extend(Difficulty::ALL.map(|level| format!("difficulty={}", level.name())));
    if let Ok(course) = official::course() {
        all.extend(
            course
                .topics()
                .iter()
                .map(|topic| format!("topic={}", topic.id)),
        );
        all.extend(
            course
                .roadmaps()
                .iter()
                .map(|roadmap| format!("roadmap={}", roadmap.name)),
        );
    }
    let mut candidates: Vec<CompletionCandidate> =
        all.into_iter().map(CompletionCandidate::new).collect();
    candidates.extend(exercises());
    candidates
}

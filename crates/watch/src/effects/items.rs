//! Describes the exercises for the session, which has no access to the course.

use std::net::{Ipv4Addr, SocketAddr};

use backlings_course::{Course, Exercise, ExerciseKind};
use backlings_ops::serve::DEFAULT_PORT;
use backlings_progress::Progress;

use crate::exercise_list::ExerciseList;
use crate::session::{Chapter, Item, Kind, Stage};

/// Returns the display data for every item.
pub(super) fn listed(list: &ExerciseList, progress: &Progress) -> Vec<Item> {
    (0..list.len())
        .map(|item| describe(list, list.exercise(item), progress))
        .collect()
}

/// Returns the display data for the rest of the course, which a search also covers.
pub(crate) fn unlisted(list: &ExerciseList, progress: &Progress) -> Vec<Item> {
    list.unlisted()
        .into_iter()
        .map(|exercise| describe(list, exercise, progress))
        .collect()
}

pub(super) fn describe(list: &ExerciseList, exercise: &Exercise, progress: &Progress) -> Item {
    // In an interview, the concepts and the chapter would give away the pattern.
    let mut concepts = Vec::new();
    let mut chapter = None;
    if !list.is_interview() {
        concepts = exercise.concepts.clone();
        chapter = chapter_of(list.course(), exercise);
    }

    Item {
        name: exercise.name.clone(),
        title: exercise.title.clone(),
        other_titles: exercise.other_titles.clone(),
        topic: list.course().topic(exercise).title.clone(),
        concepts,
        chapter,
        place: list.place(exercise),
        is_skipped: progress.is_skipped(&exercise.name),
        other_language: backlings_study::other_language(progress, exercise),
        difficulty: exercise.difficulty,
        minutes: exercise.minutes,
        path: exercise.edit_path(),
        files: exercise.files.clone(),
        has_real_tool: exercise.real.is_some(),
        runs_on_request: exercise.runs_on_request(),
        kind: kind(list, exercise, progress),
        hints: exercise.hints.clone(),
    }
}

/// Returns the exercise's chapter, if it has one.
fn chapter_of(course: &Course, exercise: &Exercise) -> Option<Chapter> {
    let section = course.section_of(exercise)?;
    let path = section.chapter_path(course.topic(exercise));
    course.bundle().contains(&path).then(|| section.into())
}

fn kind(list: &ExerciseList, exercise: &Exercise, progress: &Progress) -> Kind {
    match &exercise.kind {
        ExerciseKind::Code(_) | ExerciseKind::Files => Kind::Stub,
        ExerciseKind::Incident(_) => Kind::Incident,
        ExerciseKind::Stage(it) => Kind::Stage(stage(list, exercise, &it.tests.project, progress)),
        ExerciseKind::Ticket(_) => Kind::Ticket,
    }
}

fn stage(list: &ExerciseList, exercise: &Exercise, project: &str, progress: &Progress) -> Stage {
    let course = list.course();
    let is_this = |stage: &&Exercise| stage.name == exercise.name;
    let all_stages = course.stages(project);
    let mut own_stages = all_stages.clone();
    own_stages.retain(|stage| list.counts(stage));
    let index = own_stages.iter().position(is_this);

    let credited = backlings_study::credited_stages(course, progress, exercise);
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, DEFAULT_PORT));
    let client = course
        .project_of(exercise)
        .and_then(|it| it.client_command(address));

    Stage {
        position: index.map(|index| (index + 1, own_stages.len())),
        is_first: all_stages.first().is_some_and(is_this),
        is_last: all_stages.last().is_some_and(is_this),
        comes_first: backlings_study::comes_first(course, progress, exercise),
        is_bypassed: progress.is_bypassed(&exercise.name),
        earlier: credited.iter().map(|it| it.name.clone()).collect(),
        project: project.into(),
        client,
    }
}

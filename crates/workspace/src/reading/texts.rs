//! Reads chapters, problem statements and explanations in the learner's language.

use backlings_course::language_tabs::in_language;
use backlings_course::{Course, CourseError, Language, Section, Topic, questions};
use backlings_progress::{Progress, Store};
use backlings_study::{reading, review_questions, today};

use crate::{WorkingCopy, Workspace, projects};

/// Returns an exercise's problem statement as Markdown.
pub fn problem(copy: WorkingCopy<'_>) -> Result<String, CourseError> {
    let text = copy.course.problem_markdown(copy.exercise)?;
    let language = projects::language_of(copy.workspace, copy.exercise);
    Ok(in_language(&text, language))
}

/// Returns the explanation that follows a pass, as Markdown.
pub fn afterword(copy: WorkingCopy<'_>) -> String {
    let text = copy.course.after(copy.exercise);
    in_language(&text, projects::language_of(copy.workspace, copy.exercise))
}

/// Returns a chapter as Markdown, or `None` if it hasn't been written. A project's chapters are
/// in the language of the learner's project, and all others are in `language`.
pub fn chapter(
    workspace: &Workspace,
    course: &Course,
    progress: &Progress,
    (topic, section): (&Topic, &Section),
    language: Option<Language>,
) -> Result<Option<String>, CourseError> {
    // A chapter without exercises goes with the rest of its topic.
    let first = section.exercises().next().or(topic.exercises.first());
    let language = match first.and_then(|name| course.exercise(name)) {
        Some(stage) if stage.edits_project() => projects::language_of(workspace, stage),
        _ => language,
    };
    let Some(chapter) = course.chapter(topic, section)? else {
        return Ok(None);
    };
    let chapter = in_language(&chapter, language);
    review_questions(course, progress, (topic, section), chapter).map(Some)
}

/// Records that the learner has opened a chapter, if their roadmap or their plan asks them to,
/// or if it has questions for the quiz. Returns a note if that fails, because reading must
/// work anyway.
pub fn record_reading(course: &Course, store: &mut Store, section: &str) -> Option<String> {
    let is_new = reading::is_unread(course, store.progress(), section)
        || (!store.progress().read.contains(section) && has_review_questions(course, section));
    let plan = store.progress().active_interview_plan(today());
    let is_in_plan = plan.is_some_and(|plan| !plan.read.contains(section));
    if !is_new && !is_in_plan {
        return None;
    }

    let recorded = store.browse(|progress| {
        if is_new {
            progress.read.insert(section.into());
        }
        if is_in_plan && let Some(plan) = &mut progress.interview_plan {
            plan.read.insert(section.into());
        }
    });
    let error = recorded.err()?;
    Some(format!("this chapter could not be marked as read: {error}"))
}

fn has_review_questions(course: &Course, section: &str) -> bool {
    let section = course.section(section);
    let chapter = section.and_then(|(topic, section)| course.chapter(topic, section).ok()?);
    chapter.is_some_and(|it| !questions::under(questions::REVIEW, &it).is_empty())
}

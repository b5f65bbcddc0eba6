//! The questions at the end of a chapter for which the learner has no exercise.

use backlings_course::{Course, CourseError, Section};
use backlings_progress::Progress;

use super::{is_optional, reading};

const MAX_QUESTIONS: usize = 4;

/// Returns Markdown to append to `chapter`: a few of its flashcards, followed by their answers. It is
/// empty if the learner practices the subject in an exercise instead.
pub fn review_questions(
    course: &Course,
    progress: &Progress,
    section: &Section,
    chapter: &str,
) -> Result<String, CourseError> {
    let mut exercises = section.exercises().filter_map(|name| course.exercise(name));
    let has_exercise = exercises.any(|it| it.is_optional_stage() || !is_optional(progress, it));
    if has_exercise && !reading::is_reading(course, progress, &section.id) {
        return Ok(String::new());
    }
    let cards = course.term_cards(section, chapter)?;
    let Some(topic) = cards.first().map(|card| &card.topic.id) else {
        return Ok(String::new());
    };
    let (mut questions, mut answers) = (String::new(), String::new());
    for (number, card) in (1..=MAX_QUESTIONS).zip(&cards) {
        questions += &format!("{number}. {}\n", escaped(&card.question));
        answers += &format!("{number}. {}\n", escaped(&card.answer));
    }
    Ok(format!(
        "\n## Check your understanding\n\nAnswer from memory before you read on.\n\n{questions}\n\
         To keep practicing these, run `backlings quiz {topic}`.\n\n### Answers\n\n{answers}"
    ))
}

/// Converts plain text to Markdown.
fn escaped(text: &str) -> String {
    let special = ['\\', '`', '*', '_', '<', '[', '&'].into_iter();
    special.fold(text.into(), |text, it| text.replace(it, &format!("\\{it}")))
}

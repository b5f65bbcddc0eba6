//! The questions at the end of a chapter for which the learner has no exercise.

use backlings_base::text::escape_markdown;
use backlings_course::{Course, CourseError, Section};
use backlings_progress::Progress;

use super::{Optional, reading, why_optional};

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
    let has_exercise =
        exercises.any(|it| why_optional(progress, it) != Some(Optional::OtherLanguage));
    if has_exercise && !reading::is_reading(course, progress, &section.id) {
        return Ok(String::new());
    }
    let cards = course.term_cards(section, chapter)?;
    let Some(topic) = cards.first().map(|card| &card.topic.id) else {
        return Ok(String::new());
    };
    let (mut questions, mut answers) = (String::new(), String::new());
    for (number, card) in (1..=MAX_QUESTIONS).zip(&cards) {
        questions += &format!("{number}. {}\n", escape_markdown(&card.question));
        answers += &format!("{number}. {}\n", escape_markdown(&card.answer));
    }
    Ok(format!(
        "\n## Check your understanding\n\nAnswer from memory before you read on.\n\n{questions}\n\
         To keep practicing these, run `backlings quiz {topic}`.\n\n### Answers\n\n{answers}"
    ))
}

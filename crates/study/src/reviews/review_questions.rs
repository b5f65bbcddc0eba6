//! Formats the questions at the end of a chapter separately from their answers.

use backlings_base::text::escape_markdown;
use backlings_course::{Course, CourseError, Section, Topic, questions};
use backlings_progress::Progress;

use crate::roadmap::reading;
use crate::{Optional, why_optional};

const MAX_TERMS: usize = 4;

/// Returns `chapter` with its review questions as a list, followed by a list of their answers.
pub fn review_questions(
    course: &Course,
    progress: &Progress,
    (topic, section): (&Topic, &Section),
    mut chapter: String,
) -> Result<String, CourseError> {
    if questions::under(questions::REVIEW, &chapter).is_empty() {
        chapter += &term_questions(course, progress, section, &chapter)?;
    }

    let questions = questions::under(questions::REVIEW, &chapter);
    let Some(first_question) = questions.first() else {
        return Ok(chapter);
    };

    let mut copied_until = first_question.range.start;
    let mut text = format!(
        "{}Answer from memory before you read on.\n\n",
        &chapter[..copied_until]
    );
    let mut answers = String::new();
    for (number, question) in (1..).zip(&questions) {
        text += &chapter[copied_until..question.range.start];
        text += &list_item(number, question.markdown);
        answers += &list_item(number, question.answer);
        copied_until = question.range.end;
    }

    let topic = &topic.id;
    let ending = &chapter[copied_until..];
    Ok(format!(
        "{text}To keep practicing these, run `backlings quiz {topic}`.\n\n\
         ### Answers\n\n{answers}{ending}"
    ))
}

fn list_item(number: usize, markdown: &str) -> String {
    let marker = format!("{number}. ");
    let indented = format!("\n{}", " ".repeat(marker.len()));
    format!("{marker}{}\n\n", markdown.trim().replace('\n', &indented))
}

/// Returns a section that asks about a few of the chapter's terms. It is empty if the learner
/// practices the subject in an exercise instead.
fn term_questions(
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
    if cards.is_empty() {
        return Ok(String::new());
    }

    let mut text = format!("\n## {}\n\n", questions::REVIEW);
    for card in cards.iter().take(MAX_TERMS) {
        let question = escape_markdown(&card.question);
        let answer = escape_markdown(&card.answer);
        text += &format!("### {question}\n\n{answer}\n\n");
    }
    Ok(text)
}

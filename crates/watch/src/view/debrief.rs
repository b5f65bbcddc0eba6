//! Renders the screen that follows a solved problem in a mock interview.

use backlings_base::text;
use backlings_course::Resource;
use backlings_ui::{Mark, Style, Tone, complexity, sanitize};

use crate::session::{Debrief, Session};

pub(super) fn lines(session: &Session, debrief: &Debrief, rows: usize) -> Vec<String> {
    let mut paragraphs = vec![marked(session, Mark::Passed, "All tests pass.")];
    if let Some(resource) = debrief.question() {
        paragraphs.push(question(session, debrief, resource));
        paragraphs.push(form(session, debrief, resource));
    } else {
        if debrief.complexity.is_some() {
            paragraphs.push(feedback(session, debrief));
            paragraphs.push(dimmed(session, complexity::DISCLAIMER));
        }
        let next = if session.is_interview_over() {
            "Press Enter to see your result."
        } else {
            "Press Enter for the next problem."
        };
        paragraphs.push(marked(session, Mark::Current, next));
    }

    let mut lines = paragraphs.join(&String::new());
    if lines.len() > rows {
        lines.retain(|line| !line.is_empty());
    }
    // On a small terminal, keep the end, which has the input line.
    lines.split_off(lines.len().saturating_sub(rows))
}

fn question(session: &Session, debrief: &Debrief, resource: Resource) -> Vec<String> {
    let question = match resource {
        Resource::Time => "What is the time complexity of your solution?",
        Resource::Space => "What is its space complexity, not counting the input?",
    };

    let question = session.style.paint(Tone::Strong, question);
    let mut lines = marked(session, Mark::Current, &question);
    lines.extend(variables(session, debrief));
    lines
}

/// Renders the answers so far, and the one that is being typed.
fn form(session: &Session, debrief: &Debrief, asked: Resource) -> Vec<String> {
    let mut lines = Vec::new();
    for (resource, given) in Resource::ALL.into_iter().zip(&debrief.answers) {
        let given = given.answer.as_deref().unwrap_or("skipped");
        lines.push(format!("  {}: {}", resource.name(), plain(given)));
    }

    lines.push(format!("  {}: {}_", asked.name(), plain(&debrief.input)));
    if let Some(error) = &debrief.error {
        let message = format!("Couldn't read that: {error}.");
        lines.extend(marked(session, Mark::Attention, &message));
    }
    lines
}

fn feedback(session: &Session, debrief: &Debrief) -> Vec<String> {
    let mut lines = Vec::new();
    for (resource, answer) in Resource::ALL.into_iter().zip(&debrief.answers) {
        let line = complexity::feedback(resource, answer, &session.style);
        lines.extend(text::wrap(&line, session.size.width, "", "  "));
    }
    lines.extend(variables(session, debrief));
    lines
}

/// Says what the variables in a complexity stand for.
fn variables(session: &Session, debrief: &Debrief) -> Vec<String> {
    match &debrief.complexity {
        Some(complexity) => dimmed(session, &format!("Here, {}.", complexity.variables)),
        None => Vec::new(),
    }
}

fn marked(session: &Session, mark: Mark, message: &str) -> Vec<String> {
    session.style.marked(mark, message, session.size.width)
}

fn dimmed(session: &Session, message: &str) -> Vec<String> {
    text::wrap(&plain(message), session.size.width, "  ", "  ")
        .into_iter()
        .map(|line| session.style.paint(Tone::Dim, line))
        .collect()
}

fn plain(message: &str) -> String {
    sanitize::one_line(message, &Style::plain())
}

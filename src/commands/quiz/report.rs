//! Prints the state of the quiz as text or JSON.

use backlings_base::text::count;
use backlings_course::{FlashcardKind, Topic};
use backlings_progress::CardSchedule;
use backlings_study::quiz::{self, Card};
use backlings_study::today;
use backlings_ui::output::{self, paragraph};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, agenda};
use jiff::civil::Date;
use serde::Serialize;

#[derive(Serialize)]
struct CardJson<'a> {
    id: &'a str,
    kind: FlashcardKind,
    topic: &'a str,
    chapter: Option<&'a str>,
    question: &'a str,
    answer: &'a str,
    /// Whether the card is due today or overdue.
    now: bool,
    schedule: Option<CardSchedule>,
}

/// Prints every card, and the IDs of those that a session would ask.
pub(super) fn json(deck: &[Card<'_>], session: &[&Card<'_>]) -> anyhow::Result<()> {
    #[derive(Serialize)]
    struct Quiz<'a> {
        session: Vec<&'a str>,
        cards: Vec<CardJson<'a>>,
    }

    let today = today();
    let cards = deck.iter().map(|card| CardJson {
        id: &card.content.id,
        kind: card.content.kind,
        topic: &card.content.topic.id,
        chapter: card.content.section.map(|section| section.id.as_str()),
        question: &card.content.question,
        answer: &card.content.answer,
        now: card.is_due(today),
        schedule: card.schedule,
    });
    output::json(&Quiz {
        session: session.iter().map(|card| &*card.content.id).collect(),
        cards: cards.collect(),
    })
}

/// Lists the cards that are due and says what to do next. `new_count` is the number of new cards
/// that a session can draw from.
pub(super) fn overview(
    deck: &[Card<'_>],
    new_count: usize,
    topic: Option<&Topic>,
) -> anyhow::Result<()> {
    let due = quiz::due(deck, today());
    let mut table = Table::new([
        ("due", Column::Left),
        ("topic", Column::Left),
        ("question", Column::Flexible),
    ]);
    for Card { content, schedule } in &due {
        let day = schedule.map(|schedule| schedule.due.to_string());
        table.row([
            day.unwrap_or_default(),
            content.topic.id.clone(),
            content.question.clone(),
        ]);
    }

    let mut lines = Vec::new();
    if !table.is_empty() {
        lines.extend(table.lines(output::columns(), &Style::stdout()));
        lines.push(String::new());
    }

    let mut sentences = vec![due_status(deck)];
    if new_count > 0 {
        sentences.push(format!("{} available.", count(new_count, "new card")));
    }
    if new_count > 0 || !due.is_empty() {
        sentences.push(format!("Run `{}` in a terminal to start.", command(topic)));
    } else if let Some(card) = deck.iter().find(|card| card.schedule.is_none()) {
        sentences.push(format!(
            "New cards come from the topics you have started. To try another topic, name it: `{}`.",
            command(Some(card.content.topic))
        ));
    }
    lines.extend(sentences.iter().flat_map(|sentence| paragraph(sentence)));
    output::lines(lines)
}

/// Prints the end of a session.
pub(super) fn summary(
    deck: &[Card<'_>],
    rated: usize,
    topic: Option<&Topic>,
) -> anyhow::Result<()> {
    let mut summary = format!("You rated {}. {}", count(rated, "card"), due_status(deck));
    if !quiz::due(deck, today()).is_empty() {
        summary.push_str(&format!(" Run `{}` to continue.", command(topic)));
    }
    let mut lines = vec![String::new()];
    lines.extend(paragraph(&summary));
    if rated > 0 {
        lines.push("To change your last rating, run `backlings quiz --undo`.".into());
    }
    output::lines(lines)
}

fn due_status(deck: &[Card<'_>]) -> String {
    let next = deck
        .iter()
        .filter_map(|card| Some(card.schedule?.due))
        .min();
    match (quiz::due(deck, today()).len(), next) {
        (0, None) => "No cards due.".into(),
        (0, Some(next)) => format!("No cards due. The next one is due {}.", relative_day(next)),
        (due, _) => format!("{} due.", count(due, "card")),
    }
}

fn command(topic: Option<&Topic>) -> String {
    topic.map_or("backlings quiz".into(), |topic| {
        format!("backlings quiz {}", topic.id)
    })
}

/// Describes a future day: "tomorrow", "in 3 days".
pub(super) fn relative_day(day: Date) -> String {
    agenda::when(usize::try_from((day - today()).get_days()).unwrap_or(0))
}

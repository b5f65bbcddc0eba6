//! Renders the page's first screen, which has the same facts as the end of the text report.

use backlings_base::text::{count, minutes};
use backlings_course::standard_names;
use backlings_study::agenda::{Agenda, Focus};
use backlings_ui::week::View;
use backlings_ui::{Style, agenda as words, recap};

use super::elements::{list, paragraph, section, short_list};
use crate::progress::Progress;

/// How many items of a list are shown before the rest is folded.
const SHOWN_ITEMS: usize = 3;

pub(super) fn sections(progress: &Progress<'_>) -> String {
    let agenda = &progress.agenda;

    format!(
        "{}<div class=\"columns\">\n{}{}{}</div>\n",
        next_steps(agenda),
        section("reviews", "Review", &reviews(agenda)),
        section("unfinished", "Unfinished", &unfinished(agenda)),
        section("weak", "Weak spots", &weak_subjects(progress)),
    )
}

fn next_steps(agenda: &Agenda) -> String {
    if let Focus::Finished {
        recap: finished,
        onward,
        ..
    } = &agenda.focus
    {
        let offers = recap::after_roadmap(finished, onward).into_iter();
        let paragraphs = offers.map(|(label, advice)| paragraph(&format!("{label}: {advice}")));
        return section(
            "next",
            &recap::headline(finished),
            &String::from_iter(paragraphs),
        );
    }

    let view = View::of(agenda, &Style::plain());
    let mut body = paragraph(&view.facts);
    if !view.untouched.is_empty() {
        body += &paragraph(&view.untouched_note());
    }
    if let Some(days) = agenda.days_away {
        body += &paragraph(&words::welcome_back(days));
    }
    if agenda.is_behind_after_break() {
        body += &paragraph(words::HOW_TO_RESUME);
    }

    body += &short_list(&view.item_texts(), SHOWN_ITEMS);
    section("next", &view.heading, &body)
}

fn reviews(agenda: &Agenda) -> String {
    let mut items = Vec::new();
    for review in &agenda.reviews_begun {
        let label = standard_names::label(&review.name, &review.title);
        items.push(format!("{label} (in progress)"));
    }
    for review in &agenda.reviews_today {
        let label = standard_names::label(&review.name, &review.title);
        items.push(format!("{label} ({})", minutes(review.minutes)));
    }
    let mut body = short_list(&items, SHOWN_ITEMS);

    if let Some(cards @ 1..) = agenda.cards_due {
        body += &paragraph(&format!(
            "{} due: `backlings quiz`",
            count(cards, "flashcard")
        ));
    }
    body
}

fn unfinished(agenda: &Agenda) -> String {
    let items: Vec<_> = agenda.unfinished.iter().map(words::unfinished).collect();
    short_list(&items, SHOWN_ITEMS)
}

fn weak_subjects(progress: &Progress<'_>) -> String {
    let mut items = Vec::new();
    for weak in &progress.details.weak_subjects {
        items.push(format!(
            "{} ({}): `backlings {}`",
            weak.name(),
            weak.help(),
            weak.remedy
        ));
    }
    list(&items)
}

//! Renders the part of `progress` that says what to do today, what is unfinished and what is weak. A
//! subject that has nothing to report gets no row.

use backlings_base::text::{self, count, minutes};
use backlings_course::standard_names;
use backlings_study::agenda::{Agenda, Focus, Onward};
use backlings_study::recap::Recap;
use backlings_ui::layout::{Layout, Priority, list_within, list_within_with};
use backlings_ui::week::View;
use backlings_ui::{Style, Tone, agenda as words, invocation, recap, skills};

use super::Progress;
use super::standing::WeakSubjectJson;
use crate::page::Page;

/// The width of the labels on the left, with the gap after them.
const LABEL_WIDTH: usize = 12;

/// A learner who is this far behind is told how to move their schedule, even without a break.
const FAR_BEHIND_MINUTES: u32 = 8 * 60;

/// The priorities of the weak subjects.
const SUBJECTS: [Priority; 3] = [Priority::Required, Priority::Medium, Priority::Low];

/// Renders as much as fits in `rows`. The `statistics` come last.
pub(super) fn lines(progress: &Progress<'_>, statistics: &str, rows: usize) -> Vec<String> {
    let agenda = &progress.agenda;
    let Page { width, style, .. } = Page::new();
    let mut today = Today {
        layout: Layout::default(),
        width,
        style,
    };
    today.layout.gap();

    // The week's chapters would reveal the pattern of the interview's problem.
    if progress.is_interviewing {
        today.add_current(progress);
        return today.layout.fit(rows);
    }

    let view = View::of(agenda, &style);
    match &agenda.focus {
        Focus::Finished { recap, onward, .. } => today.add_finish(recap, onward),
        Focus::Week(_) | Focus::Interview { .. } => {
            today.add_week(agenda, &view);
            today.add_upcoming_steps(&view);
        }
    }
    if is_on_detour(progress) {
        today.add_current(progress);
    }

    today.add_reviews(agenda);
    today.add_unfinished(agenda);
    if !view.untouched.is_empty() {
        let names = list_within(&view.untouched, ", ", today.room());
        today.add_line(Priority::High, "Not started", &names);
    }
    today.add_missing_software(progress);
    today.add_weak_subjects(&progress.details.weak_subjects);

    if !statistics.is_empty() {
        today.add(Priority::Medium, "So far", statistics);
    }
    if let Some(skills) = &progress.skills {
        let summary = skills::summary(skills, width, &style);
        today.layout.add(Priority::Medium, summary);
    }
    today.layout.fit(rows)
}

/// Returns whether the current exercise is pending, although no other row names it.
fn is_on_detour(progress: &Progress<'_>) -> bool {
    let agenda = &progress.agenda;
    let (Focus::Week(_), Some(current)) = (&agenda.focus, progress.current) else {
        return false;
    };

    let is_next = progress.next_exercise() == Some(current);
    let is_in_review = agenda.reviews_begun.iter().any(|it| it.name == current);
    let is_named = is_next || is_in_review || agenda.is_started(current);
    !is_named && !progress.is_current_done
}

/// Shortens a title that lists several things, by dropping the last ones.
fn short_title(mut title: &str, room: usize) -> &str {
    while text::width(title) > room
        && let Some((start, _)) = title.rsplit_once(", ").or(title.rsplit_once(" and "))
    {
        title = start;
    }
    title
}

/// Lists as much of what the learner built as fits in `width`, but at least one item, and counts the rest.
/// An item can end in a count of stages, so a bare "and 9 more" would seem to continue it.
fn list_built(built: &[String], width: usize) -> String {
    list_within_with(built, "; ", width, |rest| {
        format!("; and {}", count(rest, "other thing"))
    })
}

struct Today {
    layout: Layout,
    width: usize,
    style: Style,
}

impl Today {
    fn add_finish(&mut self, finished: &Recap, onward: &Onward) {
        self.add_paragraph(Priority::Required, Tone::Strong, &recap::headline(finished));
        if !finished.built.is_empty() {
            let built = list_built(&finished.built, self.room());
            self.add(Priority::High, "You built", &built);
        }
        if !finished.skipped.is_empty() {
            let skipped = list_within(&finished.skipped, ", ", self.room());
            self.add_line(Priority::High, "You skipped", &skipped);
        }

        for (label, advice) in recap::after_roadmap(finished, onward) {
            self.add(Priority::Required, label, &advice);
        }
    }

    fn add_week(&mut self, agenda: &Agenda, view: &View) {
        self.add_paragraph(Priority::Required, Tone::Strong, &view.heading);
        self.add_paragraph(Priority::Required, Tone::Info, &view.facts);

        let welcome = agenda.days_away.map(words::welcome_back);
        let minutes_behind = agenda.minutes_behind().unwrap_or(0);
        if agenda.is_behind_after_break() || minutes_behind >= FAR_BEHIND_MINUTES {
            let situation = welcome.unwrap_or_else(|| "You don't have to catch up.".into());
            let advice = format!("{situation} {}", words::HOW_TO_RESUME);
            self.add_paragraph(Priority::Required, Tone::Info, &advice);
        } else if let Some(welcome) = welcome {
            self.add_paragraph(Priority::High, Tone::Info, &welcome);
        }

        if let Some(week) = agenda.week()
            && let Some(previous) = &week.previous
        {
            let is_last_week = previous.week.map(|it| it + 1) == week.number;
            let label = if is_last_week { "Last week" } else { "Earlier" };
            self.add_line(Priority::Medium, label, &recap::headline(previous));
        }
    }

    fn add_upcoming_steps(&mut self, view: &View) {
        // Some of these belong to later days, so each line says when it is due.
        let lines = view.item_lines(self.room(), &self.style);
        for (index, (priority, line)) in lines.into_iter().enumerate() {
            // The chapters before the first step may be left out, so that step has the label.
            let label = match priority {
                Priority::Required => "Next step",
                Priority::High if index == 0 => "Read first",
                _ => "",
            };
            self.add_line(priority, label, &line);
        }
    }

    fn add_current(&mut self, progress: &Progress<'_>) {
        if let Some(current) = progress.current {
            let label = standard_names::label_in(progress.course, current);
            self.add_line(Priority::High, "Current", &label);
        }
    }

    /// Adds today's reviews, followed by the flashcards that are due.
    fn add_reviews(&mut self, agenda: &Agenda) {
        let begun = agenda
            .reviews_begun
            .iter()
            .map(|review| standard_names::label(&review.name, &review.title) + " (in progress)");
        let suggested = agenda
            .reviews_today
            .iter()
            .map(|review| standard_names::label(&review.name, &review.title));
        let names: Vec<_> = begun.chain(suggested).collect();

        if !names.is_empty() {
            let details = match agenda.review_minutes() {
                0 => String::new(),
                total => format!(" ({})", minutes(total)),
            };

            let names = list_within(&names, ", ", self.room().saturating_sub(details.len()));
            self.add(Priority::Required, "Review", &(names + &details));
        }

        if let Some(cards @ 1..) = agenda.cards_due {
            let text = format!("{cards} due: `backlings quiz`");
            self.add(Priority::High, "Flashcards", &text);
        }
    }

    fn add_unfinished(&mut self, agenda: &Agenda) {
        let names: Vec<_> = agenda.unfinished.iter().map(words::unfinished).collect();
        if !names.is_empty() {
            // This much text wraps to two rows.
            let names = list_within(&names, ", ", self.room() * 3 / 2);
            self.add(Priority::Required, "Unfinished", &names);
        }
    }

    /// Says how much of the roadmap can't run on this machine.
    fn add_missing_software(&mut self, progress: &Progress<'_>) {
        if progress.plan.is_none() && progress.without_server > 0 {
            let exercises = count(progress.without_server, "exercise");
            let advice = format!("Servers or tools for {exercises}: `backlings doctor`");
            self.add(Priority::Medium, "To install", &advice);
        }
    }

    fn add_weak_subjects(&mut self, subjects: &[WeakSubjectJson<'_>]) {
        for (index, (subject, priority)) in subjects.iter().zip(SUBJECTS).enumerate() {
            let advice = format!(" ({}): {}", subject.help(), subject.remedy);

            let room = self.room().saturating_sub(text::width(&advice));
            let title = short_title(subject.name(), room);
            let title = self.style.cut(title, room.max(LABEL_WIDTH));

            let label = if index == 0 { "Weak spots" } else { "" };
            self.add(priority, label, &format!("{title}{advice}"));
        }
    }

    /// Returns the width to the right of the labels.
    fn room(&self) -> usize {
        self.width.saturating_sub(LABEL_WIDTH)
    }

    fn label(&self, label: &str) -> String {
        text::pad(&self.style.paint(Tone::Strong, label), LABEL_WIDTH)
    }

    /// Adds text next to a label, and wraps it.
    fn add(&mut self, priority: Priority, label: &str, message: &str) {
        let message = invocation::message(message);
        let lines = text::wrap(&message, self.width, &self.label(label), &self.label(""));
        self.layout.add(priority, lines);
    }

    /// Adds one line next to a label, and cuts it if it is too long.
    fn add_line(&mut self, priority: Priority, label: &str, line: &str) {
        let line = self.label(label) + &self.style.cut(line, self.room());
        self.layout.add(priority, vec![line]);
    }

    fn add_paragraph(&mut self, priority: Priority, tone: Tone, message: &str) {
        let mut page = Page {
            style: self.style,
            width: self.width,
            lines: Vec::new(),
        };
        page.painted(tone, message, "");
        self.layout.add(priority, page.lines);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_count_of_what_else_was_built_is_an_item_of_its_own() {
        let built = [
            "httpd: 6 stages",
            "Two Sum",
            "Binary tree level order traversal",
        ]
        .map(String::from);

        assert_eq!(list_built(&built, 80), built.join("; "));
        assert_eq!(
            list_built(&built, 45),
            "httpd: 6 stages; Two Sum; and 1 other thing"
        );
        assert_eq!(list_built(&built, 1), "httpd: 6 stages; and 2 other things");
    }
}

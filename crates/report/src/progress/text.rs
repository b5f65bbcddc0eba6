//! Renders progress as text, with bars sized to fit the terminal.

use backlings_base::text::{self, count, hours};
use backlings_course::Difficulty;
use backlings_study::Completion;
use backlings_ui::bar::bar;
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, Tone, agenda, output};

use super::{EffortJson, Progress, Tally};

/// The maximum width of a bar's label.
const MAX_LABEL_WIDTH: usize = 34;

/// `all` adds what the learner hasn't started, and `exercises` adds the effort for each exercise.
pub fn lines(progress: &Progress<'_>, all: bool, exercises: bool) -> Vec<String> {
    let (style, page) = (Style::stdout(), output::page());
    let mut lines = summary(progress, &style, page);
    let blocks = progress.blocks.iter().map(|block| {
        let name = format!("weeks {:<5} {}", block.weeks, block.topics.join(", "));
        (name, block.tally)
    });
    let topics = progress.topics.iter();
    let topics = topics.map(|topic| (topic.title.to_string(), topic.tally));
    let levels = Difficulty::ALL.map(|it| (it.name().to_string(), progress.difficulty[it.name()]));
    let sections: [(&str, Vec<(String, Tally)>); 3] = [
        ("Topics in your roadmap", topics.collect()),
        ("Roadmap", blocks.collect()),
        ("Difficulty", levels.into()),
    ];
    let mut hidden = 0;
    for (title, mut rows) in sections {
        rows.retain(|(_, tally)| tally.shown.total > 0);
        hidden += rows.len();
        rows.retain(|(_, tally)| all || tally.shown.done > 0);
        hidden -= rows.len();
        section(&mut lines, title, &rows, &style, page);
    }

    let mut ready = Vec::from_iter(progress.readiness.iter().filter(|line| !line.planned));
    hidden += ready.len();
    ready.retain(|line| all || line.done > 0);
    hidden -= ready.len();
    if !ready.is_empty() {
        lines.extend([String::new(), style.strong(Tone::Strong, "Readiness")]);
        lines.extend(ready.iter().map(|line| format!("  {}", line.text(&style))));
    }
    if exercises {
        lines.push(String::new());
        lines.extend(table(&progress.exercises, &style));
    }
    if hidden > 0 {
        let more = "`backlings progress --all` also shows what you haven't started.";
        lines.push(String::new());
        lines.extend(
            output::paragraph(more)
                .iter()
                .map(|it| style.paint(Tone::Dim, it)),
        );
    }
    if let Some(current) = progress.current {
        lines.extend([
            String::new(),
            format!("current: {}", style.strong(Tone::Info, current)),
        ]);
    }
    lines
}

/// Renders what the learner has done and what is due. The first bar is the one in watch mode.
fn summary(progress: &Progress<'_>, style: &Style, page: usize) -> Vec<String> {
    let indented = |message: &str| text::wrap(message, page, "  ", "  ");
    let headline = |title: &str, Completion { done, total }, standing: Option<String>| {
        let bar = bar(done, total, page.saturating_sub(2), style);
        let mut lines = vec![style.strong(Tone::Strong, title), format!("  {bar}")];
        let standing = standing.iter().flat_map(|standing| indented(standing));
        lines.extend(standing.map(|line| style.paint(Tone::Info, line)));
        lines
    };
    let mut lines = Vec::new();
    let mut roadmap = headline(
        progress.title,
        progress.tally.shown,
        progress.standing.clone(),
    );
    match &progress.plan {
        Some(plan) => {
            let standing = format!("{}; see `backlings plan`", plan.standing);
            lines.extend(headline(
                &plan.title(),
                progress.agenda.completion,
                Some(standing),
            ));
            roadmap.insert(0, String::new());
        }
        None => lines.append(&mut roadmap),
    }
    if !progress.recent.is_empty() {
        let titles = progress.recent.join("; ");
        lines.extend(indented(&format!("Recently passed: {titles}")));
    }
    lines.extend(indented(&statistics(progress)));
    let due = agenda::due(&progress.agenda, |_| String::new());
    lines.extend(due.iter().flat_map(|due| indented(due)));
    lines.extend(roadmap);
    lines
}

fn statistics(progress: &Progress<'_>) -> String {
    let days = |days: u32| count(days as usize, "day");
    let mut parts = vec![
        format!("{} spent", hours(progress.seconds)),
        count(
            usize::try_from(progress.attempts).unwrap_or(usize::MAX),
            "attempt",
        ),
        count(
            usize::try_from(progress.hints).unwrap_or(usize::MAX),
            "hint",
        ),
    ];
    if progress.skipped_by_learner > 0 {
        let mut skipped = format!("{} skipped", progress.skipped_by_learner);
        let in_roadmap = progress.tally.skipped - progress.without_server;
        if in_roadmap != progress.skipped_by_learner {
            skipped += &format!(" ({in_roadmap} in your roadmap)");
        }
        parts.push(skipped);
    }
    if progress.without_server > 0 {
        parts.push(format!(
            "{} waiting for a server that isn't installed",
            count(progress.without_server, "exercise")
        ));
    }
    if progress.repetitions > 0 {
        parts.push(count(progress.repetitions, "review"));
    }
    if progress.longest_streak > 0 {
        parts.push(format!(
            "current streak {} (longest {})",
            days(progress.streak),
            days(progress.longest_streak)
        ));
    }
    parts.join(", ")
}

fn section(
    lines: &mut Vec<String>,
    title: &str,
    rows: &[(String, Tally)],
    style: &Style,
    page: usize,
) {
    if rows.is_empty() {
        return;
    }
    lines.extend([String::new(), style.strong(Tone::Strong, title)]);
    let widest = rows
        .iter()
        .map(|(name, _)| text::width(name))
        .max()
        .unwrap_or(0);
    let width = widest.min(MAX_LABEL_WIDTH).min(page / 2);
    for (name, tally) in rows {
        let name = text::pad(&style.cut(name, width), width);
        let available = page.saturating_sub(width + 4);
        lines.push(format!(
            "  {name}  {}",
            bar(tally.shown.done, tally.shown.total, available, style)
        ));
    }
}

fn table(exercises: &[EffortJson<'_>], style: &Style) -> Vec<String> {
    let mut table = Table::new([
        ("exercise", Column::Flexible),
        ("status", Column::Left),
        ("attempts", Column::Right),
        ("hints", Column::Right),
        ("time", Column::Right),
        ("reviews", Column::Right),
    ]);
    let touched = |exercise: &&EffortJson<'_>| {
        exercise.attempts > 0 || exercise.seconds > 0 || exercise.hints > 0
    };
    for exercise in exercises.iter().filter(touched) {
        table.row([
            exercise.exercise.to_string(),
            exercise.status.to_string(),
            exercise.attempts.to_string(),
            exercise.hints.to_string(),
            hours(exercise.seconds),
            exercise.repetitions.to_string(),
        ]);
    }
    if table.is_empty() {
        vec!["You haven't attempted any exercises yet.".into()]
    } else {
        table.lines(output::columns(), style)
    }
}

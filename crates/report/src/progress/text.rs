//! Renders progress as text, with bars sized to fit the terminal.

use backlings_base::text::{self, count, hours};
use backlings_course::Difficulty;
use backlings_study::Completion;
use backlings_study::interview::{Mock, MockKind};
use backlings_ui::bar::bar;
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, Tone, agenda, output};
use jiff::tz::TimeZone;

use super::{EffortJson, Progress, Tally};

/// The maximum width of a bar's label.
const MAX_LABEL_WIDTH: usize = 34;

/// How many of the latest mock interviews are shown.
const RECENT_MOCKS: usize = 3;

/// Renders one count and the topics that it consists of. `all` adds the other ways to count, and
/// `exercises` adds the effort for each exercise.
pub fn lines(progress: &Progress<'_>, all: bool, exercises: bool) -> Vec<String> {
    let (style, page) = (Style::stdout(), output::page());
    let mut lines = summary(progress, &style, page);
    lines.extend(mocks(&progress.mocks, &style, page));
    if all && progress.plan.is_some() {
        let (count, standing) = (progress.tally.shown, progress.standing.as_deref());
        lines.push(String::new());
        lines.extend(headline(progress.title, count, standing, &style, page));
    }
    // The topics are those of the roadmap, so they don't add up to an interview plan's count.
    let topics = progress.topics.iter();
    let topics = topics.filter(|it| all || (progress.plan.is_none() && it.tally.shown.done > 0));
    let topics = topics.map(|topic| (topic.title.to_string(), topic.tally));
    lines.extend(section("By topic", topics, &style, page));
    if all {
        lines.extend(other_counts(progress, &style, page));
    }
    if exercises {
        lines.push(String::new());
        lines.extend(table(&progress.exercises, &style));
    }
    if !all {
        let more = "`backlings progress --all` shows every topic and your interview readiness.";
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

/// Renders what the learner has done and what is due. The bar is the one in watch mode.
fn summary(progress: &Progress<'_>, style: &Style, page: usize) -> Vec<String> {
    let (title, standing) = match &progress.plan {
        Some(plan) => (
            plan.title(),
            Some(format!("{}; see `backlings plan`", plan.standing)),
        ),
        None => (progress.title.into(), progress.standing.clone()),
    };
    let count = progress.agenda.completion;
    let mut lines = headline(&title, count, standing.as_deref(), style, page);
    let recent = progress.recent.join("; ");
    let facts = [
        (!recent.is_empty()).then(|| format!("Recently passed: {recent}")),
        Some(statistics(progress)),
        agenda::due(&progress.agenda, |_| String::new()),
    ];
    lines.extend(
        facts
            .iter()
            .flatten()
            .flat_map(|it| text::wrap(it, page, "  ", "  ")),
    );
    lines
}

fn headline(
    title: &str,
    Completion { done, total }: Completion,
    standing: Option<&str>,
    style: &Style,
    page: usize,
) -> Vec<String> {
    let bar = bar(done, total, page.saturating_sub(2), style);
    let mut lines = vec![style.strong(Tone::Strong, title), format!("  {bar}")];
    let standing = standing
        .iter()
        .flat_map(|it| text::wrap(it, page, "  ", "  "));
    lines.extend(standing.map(|line| style.paint(Tone::Info, line)));
    lines
}

/// Renders the results of the latest mock interviews, newest first.
fn mocks(mocks: &[Mock], style: &Style, page: usize) -> Vec<String> {
    if mocks.is_empty() {
        return Vec::new();
    }
    let mut lines = vec![String::new(), style.strong(Tone::Strong, "Mock interviews")];
    for mock in mocks.iter().rev().take(RECENT_MOCKS) {
        let day = mock.started.to_zoned(TimeZone::system()).date();
        let label = format!("  {day}  {}  ", mock.kind.name());
        lines.extend(text::wrap(&mock_result(mock), page, &label, "    "));
    }
    if mocks.len() > RECENT_MOCKS {
        let more = format!("`backlings mock` lists all {}.", mocks.len());
        lines.push(format!("  {}", style.paint(Tone::Dim, more)));
    }
    lines
}

fn mock_result(mock: &Mock) -> String {
    match mock.kind {
        MockKind::Coding => {
            let solved = mock.problems.iter().filter(|it| !it.is_unsolved());
            format!("{} of {} solved", solved.count(), mock.problems.len())
        }
        MockKind::Design => {
            let attempt = mock.attempt();
            let result = match attempt.self_score {
                _ if attempt.blank => "left blank".into(),
                Some(score) => format!(
                    "covered {} of {} rubric points",
                    score.mid.covered + score.senior.covered,
                    score.mid.total + score.senior.total
                ),
                None => "not scored yet".into(),
            };
            format!("{}: {result}", mock.design_name())
        }
    }
}

/// Renders the roadmap by week and by difficulty, and the readiness goals.
fn other_counts(progress: &Progress<'_>, style: &Style, page: usize) -> Vec<String> {
    let blocks = progress.blocks.iter().filter(|_| !progress.is_project_only);
    let blocks = blocks.map(|block| {
        let name = format!("weeks {:<5} {}", block.weeks, block.topics.join(", "));
        (name, block.tally)
    });
    let mut lines = section("By week", blocks, style, page);
    let levels = Difficulty::ALL.map(|it| (it.name().to_string(), progress.difficulty[it.name()]));
    lines.extend(section("By difficulty", levels, style, page));
    let ready = Vec::from_iter(progress.readiness.iter().filter(|line| !line.planned));
    if !ready.is_empty() {
        lines.extend([
            String::new(),
            style.strong(Tone::Strong, "Interview readiness"),
        ]);
        lines.extend(ready.iter().map(|line| format!("  {}", line.text(style))));
    }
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
            "{} waiting for a server or a tool that isn't installed",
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
    title: &str,
    rows: impl IntoIterator<Item = (String, Tally)>,
    style: &Style,
    page: usize,
) -> Vec<String> {
    let rows = Vec::from_iter(rows.into_iter().filter(|(_, tally)| tally.shown.total > 0));
    if rows.is_empty() {
        return Vec::new();
    }
    let mut lines = vec![String::new(), style.strong(Tone::Strong, title)];
    let widest = rows
        .iter()
        .map(|(name, _)| text::width(name))
        .max()
        .unwrap_or(0);
    let width = widest.min(MAX_LABEL_WIDTH).min(page / 2);
    for (name, tally) in rows {
        let name = text::pad(&style.cut(&name, width), width);
        let available = page.saturating_sub(width + 4);
        lines.push(format!(
            "  {name}  {}",
            bar(tally.shown.done, tally.shown.total, available, style)
        ));
    }
    lines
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

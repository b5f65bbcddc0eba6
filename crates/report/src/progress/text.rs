//! Renders progress as text, with bars sized to fit the terminal.

use backlings_base::text::{count, hours};
use backlings_course::standard_names;
use backlings_study::interview::{Mock, MockKind};
use backlings_study::outline::steps_by_week;
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, Tone, output, week};
use jiff::tz::TimeZone;

use super::{Progress, map, today};
use crate::page::Page;

/// How many of the latest mock interviews are shown.
const RECENT_MOCKS: usize = 3;

/// The height that the report assumes if it isn't printed in a terminal.
const DEFAULT_HEIGHT: usize = 25;
/// The rows of the line with the command, and of the next prompt.
const PROMPT_ROWS: usize = 2;
/// The map becomes a single row if it would leave fewer rows than these for today's part.
const MIN_TODAY_ROWS: usize = 10;

/// Renders one screenful for a terminal that has `height` rows, or without one, for a pipe.
pub fn summary(progress: &Progress<'_>, height: Option<usize>) -> Vec<String> {
    let rows = height.unwrap_or(DEFAULT_HEIGHT).saturating_sub(PROMPT_ROWS);
    overview(progress, rows)
}

/// Renders the whole summary. `all` adds the skills, the mock interviews and the latest passes, and
/// `exercises` adds the effort for each exercise.
pub fn details(progress: &Progress<'_>, all: bool, exercises: bool) -> Vec<String> {
    let mut more = Page::new();
    let mut recent = Page::new();
    if all {
        add_readiness(&mut more, progress);
        add_mocks(&mut more, &progress.mocks);
        recent.wrapped(&progress.recent.join("; "), "Recently passed: ", "  ");
    }

    let mut efforts = Vec::new();
    if exercises {
        efforts = table(progress, &Style::stdout());
    }
    separated([
        overview(progress, usize::MAX),
        more.lines,
        efforts,
        recent.lines,
    ])
}

/// Renders the count, the map of the weeks and what to do today, in about `rows` lines.
fn overview(progress: &Progress<'_>, rows: usize) -> Vec<String> {
    let mut page = Page::new();
    let title = page.style.cut(progress.counted_title(), page.width / 2);
    let title = page.style.strong(Tone::Strong, title) + "  ";
    page.total(&title, progress.agenda.completion);

    if progress.has_weeks() {
        let next = progress.next_exercise();
        let blocks = map::lines(&progress.units, next, page.width, &page.style);
        if page.lines.len() + blocks.len() + MIN_TODAY_ROWS <= rows {
            page.lines.extend(blocks);
        } else {
            let weeks = steps_by_week(&progress.units);
            let current = progress.agenda.week().and_then(|week| week.number);
            page.lines
                .extend(week::map(&weeks, current, page.width, &page.style));
        }
    }

    let rows_left = rows.saturating_sub(page.lines.len());
    let today = today::lines(progress, &statistics(progress), rows_left);
    [page.lines, today].concat()
}

/// Joins sections with a blank line between them.
fn separated<const N: usize>(sections: [Vec<String>; N]) -> Vec<String> {
    let mut lines = Vec::new();
    for section in sections.into_iter().filter(|it| !it.is_empty()) {
        if !lines.is_empty() && !section[0].is_empty() {
            lines.push(String::new());
        }
        lines.extend(section);
    }
    lines
}

/// Adds the results of the latest mock interviews, newest first.
fn add_mocks(page: &mut Page, mocks: &[Mock]) {
    match mocks.len() {
        0 => {}
        1..=RECENT_MOCKS => page.heading("Mock interviews"),
        total => page.heading(&format!("Mock interviews (last {RECENT_MOCKS} of {total})")),
    }
    for mock in mocks.iter().rev().take(RECENT_MOCKS) {
        let day = mock.started.to_zoned(TimeZone::system()).date();
        let label = format!("  {day}  {}  ", mock.kind.name());
        page.wrapped(&mock_result(mock), &label, "    ");
    }
}

fn mock_result(mock: &Mock) -> String {
    match mock.kind {
        MockKind::Coding => {
            let solved = mock.problems.iter().filter(|it| !it.is_unsolved());
            format!("{} of {} solved", solved.count(), mock.problems.len())
        }
        MockKind::Design => {
            let attempt = mock.attempt();
            let result = if attempt.blank {
                "left blank".into()
            } else if let Some(score) = attempt.self_score {
                let covered = score.mid.covered + score.senior.covered;
                let total = score.mid.total + score.senior.total;
                format!("covered {covered} of {total} rubric points")
            } else {
                "not scored yet".into()
            };
            format!("{}: {result}", mock.design_name())
        }
    }
}

fn add_readiness(page: &mut Page, progress: &Progress<'_>) {
    if let Some(skills) = &progress.skills {
        return crate::skills::text::add(page, skills, false);
    }

    let goals: Vec<_> = progress
        .readiness
        .iter()
        .filter(|line| !line.planned)
        .collect();
    if !goals.is_empty() {
        page.heading("Interview readiness");
    }
    for goal in goals {
        page.lines.push(format!("  {}", goal.text(&page.style)));
    }
}

/// Lists the statistics that aren't zero.
fn statistics(progress: &Progress<'_>) -> String {
    let mut parts = Vec::new();
    if progress.seconds >= 60 {
        parts.push(format!("{} spent", hours(progress.seconds)));
    }
    if progress.attempts > 0 {
        parts.push(count(progress.attempts as usize, "attempt"));
    }
    if progress.hints > 0 {
        parts.push(count(progress.hints as usize, "hint"));
    }

    if progress.repetitions > 0 {
        parts.push(count(progress.repetitions, "review"));
    }
    if progress.streak > 1 {
        parts.push(format!("{}-day streak", progress.streak));
    }
    parts.join(", ")
}

fn table(progress: &Progress<'_>, style: &Style) -> Vec<String> {
    let mut table = Table::new([
        ("exercise", Column::Flexible),
        ("status", Column::Left),
        ("attempts", Column::Right),
        ("hints", Column::Right),
        ("time", Column::Right),
        ("reviews", Column::Right),
    ]);
    for exercise in progress.efforts().filter(|it| it.is_touched()) {
        table.row([
            standard_names::label_in(progress.course, exercise.exercise),
            exercise.shown_status().to_string(),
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

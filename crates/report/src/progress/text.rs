//! Renders progress as text, with bars sized to fit the terminal.

use backlings_base::text::{self, count, hours};
use backlings_course::standard_names;
use backlings_study::Completion;
use backlings_study::agenda::Focus;
use backlings_study::interview::{Mock, MockKind};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, Tone, output, skills};
use jiff::tz::TimeZone;

use super::today::{self, Steps};
use super::{Progress, Tally};
use crate::page::Page;
use crate::weeks;

const INTERVIEW_PLAN: &str = "Interview plan";

/// The maximum width of a bar's label.
const MAX_LABEL_WIDTH: usize = 34;

/// How many of the latest mock interviews are shown.
const RECENT_MOCKS: usize = 3;

/// The height that the report assumes if it isn't printed in a terminal.
const DEFAULT_HEIGHT: usize = 25;
/// In a lower terminal, the map is a single row.
const MIN_HEIGHT_FOR_BLOCKS: usize = 20;
/// The most rows that today's part takes in a longer report.
const TODAY_ROWS: usize = 13;
/// The rows of the line with the command, and of the next prompt.
const PROMPT_ROWS: usize = 2;

/// Renders one screenful for a terminal that has `height` rows, or without one, for a pipe.
pub fn summary(progress: &Progress<'_>, height: Option<usize>) -> Vec<String> {
    if progress.has_weeks() && progress.plan.is_none() {
        return with_map(progress, height.unwrap_or(DEFAULT_HEIGHT));
    }
    if let Some(height) = height {
        return with_upcoming_steps(progress, height);
    }

    // The overview has the statistics.
    let today = today::lines(progress, Steps::Upcoming, "", TODAY_ROWS);
    let rows = DEFAULT_HEIGHT.saturating_sub(PROMPT_ROWS + today.len() + 1);
    separated([overview(progress, false, rows), today])
}

/// Renders the total, the map of the weeks and what to do today.
fn with_map(progress: &Progress<'_>, height: usize) -> Vec<String> {
    let mut page = Page::new();
    add_headline(&mut page, progress.title, progress.tally.shown);

    if height < MIN_HEIGHT_FOR_BLOCKS {
        let current_week = match &progress.agenda.focus {
            Focus::Week(week) => week.number,
            Focus::Interview { .. } | Focus::Finished { .. } => None,
        };
        weeks::add_row(&mut page, &progress.units, current_week);
    } else {
        let other_rows = PROMPT_ROWS + page.lines.len() + today::min_rows(progress, Steps::Next);
        let rows = height.saturating_sub(other_rows);
        weeks::add(&mut page, &progress.units, progress.next.as_deref(), rows);
    }
    with_today(page, progress, Steps::Next, height)
}

/// Renders the total and the next few steps, for a learner whose work has no weeks.
fn with_upcoming_steps(progress: &Progress<'_>, height: usize) -> Vec<String> {
    let mut page = Page::new();
    if progress.plan.is_some() {
        add_headline(&mut page, INTERVIEW_PLAN, progress.agenda.completion);
    } else {
        add_headline(&mut page, progress.title, progress.tally.shown);
    }
    with_today(page, progress, Steps::Upcoming, height)
}

/// Fills the rest of the terminal with what to do today.
fn with_today(page: Page, progress: &Progress<'_>, steps: Steps, height: usize) -> Vec<String> {
    let rows = height.saturating_sub(PROMPT_ROWS + page.lines.len());
    let today = today::lines(progress, steps, &statistics(progress, false), rows);
    [page.lines, today].concat()
}

/// Renders what to do today, and below it the roadmap's weeks or topics. `all` adds the other ways to
/// count, and `exercises` adds the effort for each exercise.
pub fn details(progress: &Progress<'_>, all: bool, exercises: bool) -> Vec<String> {
    // The overview has the statistics.
    let today = today::lines(progress, Steps::Upcoming, "", TODAY_ROWS);
    let overview = overview(progress, all, usize::MAX);
    separated([today, overview, ending(progress, all, exercises)])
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

/// Renders the progress bars and the statistics, in at most `rows` lines if it can.
fn overview(progress: &Progress<'_>, show_all: bool, rows: usize) -> Vec<String> {
    let mut footer = Page::new();
    footer.painted(Tone::Dim, &statistics(progress, show_all), "");

    let mut page = Page::new();
    if progress.plan.is_some() {
        add_headline(&mut page, INTERVIEW_PLAN, progress.agenda.completion);
    }
    // The roadmap's counts don't add up to those of an interview plan.
    if show_all || progress.plan.is_none() {
        add_headline(&mut page, progress.title, progress.tally.shown);
        let skills = match &progress.skills {
            Some(skills) if !show_all => skills::summary(skills, page.width, &page.style),
            _ => Vec::new(),
        };
        let other_rows = page.lines.len() + skills.len() + footer.lines.len();
        let rows_for_bars = rows.saturating_sub(other_rows);

        let has_weeks = progress.has_weeks();
        if has_weeks {
            weeks::add(
                &mut page,
                &progress.units,
                progress.next.as_deref(),
                rows_for_bars,
            );
        }
        if show_all || !has_weeks {
            add_topics(&mut page, progress, rows_for_bars);
        }
        page.lines.extend(skills);
    }

    if show_all || progress.plan.is_some() {
        add_mocks(&mut page, &progress.mocks);
    }
    if show_all {
        add_bars(&mut page, "By difficulty", progress.levels());
        if !footer.lines.is_empty() {
            page.blank();
        }
    }
    [page.lines, footer.lines].concat()
}

/// Renders what `--all` and `--exercises` add after the overview.
fn ending(progress: &Progress<'_>, show_all: bool, show_exercises: bool) -> Vec<String> {
    let mut readiness = Page::new();
    let mut recent = Page::new();
    if show_all {
        add_readiness(&mut readiness, progress);
        recent.wrapped(&progress.recent.join("; "), "Recently passed: ", "  ");
    }

    let mut efforts = Vec::new();
    if show_exercises {
        efforts = table(progress, &Style::stdout());
    }
    separated([readiness.lines, efforts, recent.lines])
}

/// Adds a bar for each topic. If they don't fit in `rows`, those that are under way take precedence.
fn add_topics(page: &mut Page, progress: &Progress<'_>, rows: usize) {
    let mut topics: Vec<_> = progress.topics.iter().enumerate().collect();
    topics.retain(|(_, topic)| topic.tally.shown.total > 0);
    let topic_count = topics.len();

    // The heading takes two rows.
    let room = rows.saturating_sub(2).max(1);
    topics.sort_by_key(|(_, topic)| {
        let Completion { done, total } = topic.tally.shown;
        let is_finished = done == total;
        let is_untouched = done == 0;
        (is_finished, is_untouched)
    });
    topics.truncate(room);
    topics.sort_by_key(|(position, _)| *position);

    let title = if topics.len() < topic_count {
        format!("By topic ({} of {topic_count})", topics.len())
    } else {
        "By topic".into()
    };
    add_bars(
        page,
        &title,
        topics.iter().map(|(_, it)| (it.title, it.tally)),
    );
}

/// Adds a title next to the bar that watch mode has.
fn add_headline(page: &mut Page, title: &str, count: Completion) {
    let title = page.style.cut(title, page.width / 2);
    if !page.lines.is_empty() {
        page.blank();
    }
    page.total(&(page.style.strong(Tone::Strong, title) + "  "), count);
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
fn statistics(progress: &Progress<'_>, show_all: bool) -> String {
    let days = |days: u32| count(days as usize, "day");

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

    if progress.skipped_by_learner > 0 {
        parts.push(skipped_note(progress));
    }
    if progress.bypassed > 0 {
        let stages = count(progress.bypassed, "stage");
        parts.push(format!("{stages} covered by starting code"));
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
    if progress.streak > 1 {
        parts.push(format!("{}-day streak", progress.streak));
    }
    if show_all && progress.longest_streak > 0 {
        parts.push(format!("longest streak {}", days(progress.longest_streak)));
    }
    parts.join(", ")
}

/// Counts the exercises that the learner has skipped, and explains why the roadmap's totals have shrunk.
fn skipped_note(progress: &Progress<'_>) -> String {
    let skipped = progress.skipped_by_learner;
    let in_roadmap = progress.tally.skipped - progress.without_server - progress.bypassed;

    let note = if in_roadmap == skipped {
        "not in the totals".into()
    } else if in_roadmap == 0 {
        "0 in your roadmap".into()
    } else {
        format!("{in_roadmap} in your roadmap, not in its totals")
    };
    format!("{skipped} skipped ({note})")
}

fn add_bars<'a>(page: &mut Page, title: &str, rows: impl Iterator<Item = (&'a str, Tally)>) {
    let rows: Vec<_> = rows.filter(|(_, tally)| tally.shown.total > 0).collect();
    let Some(widest) = rows.iter().map(|(name, _)| text::width(name)).max() else {
        return;
    };

    page.heading(title);
    let width = widest.min(MAX_LABEL_WIDTH).min(page.width / 2);
    for (name, tally) in rows {
        let name = text::pad(&page.style.cut(name, width), width);
        page.bar(&format!("  {name}  "), tally.shown);
    }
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

//! Renders progress as text, with bars sized to fit the terminal.

use backlings_base::text::{self, count, hours};
use backlings_course::Status;
use backlings_study::Completion;
use backlings_study::interview::{Mock, MockKind};
use backlings_study::note::{Audience, Note};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Mark, Style, Tone, agenda, note, output, week};
use jiff::tz::TimeZone;

use super::{EffortJson, Progress, Tally};
use crate::page::Page;
use crate::weeks;

/// The maximum width of a bar's label.
const MAX_LABEL_WIDTH: usize = 34;

/// How many of the latest mock interviews are shown.
const RECENT_MOCKS: usize = 3;

/// The rows that a terminal of 24 has between the command and the next prompt.
const SCREEN_ROWS: usize = 22;

/// Renders what to do today, above the roadmap's weeks or topics. `all` adds the other ways to count,
/// and `exercises` adds the effort for each exercise.
pub fn lines(progress: &Progress<'_>, all: bool, exercises: bool) -> Vec<String> {
    let (mut page, agenda) = (Page::new(), &progress.agenda);
    let due = agenda::due(agenda, |_| String::new());
    page.painted(Tone::Info, &due.unwrap_or_default(), "  ");
    let has_failed = |it: &EffortJson<'_>| it.attempts > 0 && it.status == Status::Pending.name();
    if progress.exercises.iter().any(has_failed)
        && let Some(stage) = agenda.stage_ahead().map(String::from)
    {
        let offer = note::render(&Note::SkipAhead { stage }, Audience::CommandLine);
        page.painted(Tone::Dim, &offer, "  ");
    }
    if progress.plan.is_some() {
        add_headline(&mut page, "Interview plan", agenda.completion);
    }
    // The roadmap's counts don't add up to those of an interview plan.
    if all || progress.plan.is_none() {
        add_headline(&mut page, progress.title, progress.tally.shown);
        let has_weeks = !progress.blocks.is_empty() && !progress.is_project_only;
        if has_weeks {
            weeks::add(&mut page, &progress.units, progress.next.as_deref());
        }
        if !all && let Some(skills) = &progress.skills {
            let summary = backlings_ui::skills::summary(skills, page.width, &page.style);
            page.lines.extend(summary);
        }
        let topics = progress.topics.iter().filter(|_| all || !has_weeks);
        add_bars(&mut page, "By topic", topics.map(|it| (it.title, it.tally)));
    }
    if all || progress.plan.is_some() {
        add_mocks(&mut page, &progress.mocks);
    }
    if all {
        add_bars(&mut page, "By difficulty", progress.levels());
        add_readiness(&mut page, progress);
    }
    if exercises {
        page.blank();
        page.lines.extend(table(&progress.exercises, &page.style));
    }
    page.blank();
    page.painted(Tone::Dim, &statistics(progress), "");
    let mut footer = Vec::from_iter(progress.current.map(|it| format!("current: {it}")));
    if all {
        page.wrapped(&progress.recent.join("; "), "Recently passed: ", "  ");
    } else {
        footer.push("more: `backlings progress --all`".into());
    }
    let separator = format!(" {} ", page.style.mark(Mark::Dot));
    page.painted(Tone::Dim, &footer.join(&separator), "");
    // The week's chapters would reveal the pattern of the interview's problem.
    if progress.is_interviewing {
        return page.lines;
    }
    let rows = SCREEN_ROWS.saturating_sub(page.lines.len());
    let week = week::lines(agenda, page.width, rows, &page.style);
    [week, page.lines].concat()
}

/// Adds a title next to the bar that watch mode has.
fn add_headline(page: &mut Page, title: &str, count: Completion) {
    let title = page.style.cut(title, page.width / 2);
    page.blank();
    page.bar(&(page.style.strong(Tone::Strong, title) + "  "), count);
}

/// Adds the results of the latest mock interviews, newest first.
fn add_mocks(page: &mut Page, mocks: &[Mock]) {
    if !mocks.is_empty() {
        page.heading("Mock interviews");
    }
    for mock in mocks.iter().rev().take(RECENT_MOCKS) {
        let day = mock.started.to_zoned(TimeZone::system()).date();
        let label = format!("  {day}  {}  ", mock.kind.name());
        page.wrapped(&mock_result(mock), &label, "    ");
    }
    if mocks.len() > RECENT_MOCKS {
        let more = format!("`backlings mock` lists all {}.", mocks.len());
        page.painted(Tone::Dim, &more, "  ");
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

fn add_readiness(page: &mut Page, progress: &Progress<'_>) {
    if let Some(skills) = &progress.skills {
        return crate::skills::text::add(page, skills, false);
    }
    let goals = Vec::from_iter(progress.readiness.iter().filter(|line| !line.planned));
    if !goals.is_empty() {
        page.heading("Interview readiness");
    }
    for goal in goals {
        page.lines.push(format!("  {}", goal.text(&page.style)));
    }
}

fn statistics(progress: &Progress<'_>) -> String {
    let days = |days: u32| count(days as usize, "day");
    let mut parts = vec![
        format!("{} spent", hours(progress.seconds)),
        count(progress.attempts as usize, "attempt"),
        count(progress.hints as usize, "hint"),
    ];
    if progress.skipped_by_learner > 0 {
        let mut skipped = format!("{} skipped", progress.skipped_by_learner);
        let in_roadmap = progress.tally.skipped - progress.without_server - progress.bypassed;
        if in_roadmap != progress.skipped_by_learner {
            skipped += &format!(" ({in_roadmap} in your roadmap)");
        }
        parts.push(skipped);
    }
    if progress.bypassed > 0 {
        parts.push(format!("{} skipped", count(progress.bypassed, "stage")));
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

fn add_bars<'a>(page: &mut Page, title: &str, rows: impl Iterator<Item = (&'a str, Tally)>) {
    let rows = Vec::from_iter(rows.filter(|(_, tally)| tally.shown.total > 0));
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

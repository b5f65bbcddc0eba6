//! Renders progress as a self-contained HTML page without scripts. The page supports dark mode,
//! small screens and screen readers. Everything but today's work is folded.

mod calendar;
mod elements;
mod today;

use std::fmt::Write as _;

use backlings_base::text::{count, hours};
use backlings_study::Completion;
use backlings_ui::Style;
use backlings_ui::html::{escape as text, head};
use jiff::civil::Date;

use super::{Progress, Tally};
use crate::skills;
use elements::{bar, folded, list, paragraph};

const CSS: &str = include_str!("page.css");

/// Renders the page as of `today`.
pub fn page(progress: &Progress<'_>, today: Date) -> String {
    let title = format!(
        "{}: {} of {} steps done",
        progress.title, progress.tally.shown.done, progress.tally.shown.total
    );
    let mut html = head(&title, CSS);
    html += &format!("<header>\n{}</header>\n<main>\n", header(progress, today));

    // The week's chapters would reveal the pattern of the interview's problem.
    if !progress.is_interviewing {
        html += &today::sections(progress);
    }

    let topics = progress.topics.iter().map(|it| (it.title, it.tally));
    html.extend([
        folded("skills", "Skills", &skill_bars(progress)),
        folded("roadmap", "Roadmap", &roadmap(progress)),
        folded("built", "What you built", &recap(progress)),
        folded("numbers", "Statistics", &statistics(progress)),
        folded(
            "calendar",
            "Calendar",
            &calendar::heat_map(&progress.days, today),
        ),
        folded("topics", "Topics", &bars(topics)),
        folded("difficulty", "Difficulty", &bars(progress.levels())),
        folded("readiness", "Interview readiness", &readiness(progress)),
        folded("exercises", "Exercises", &exercises(progress)),
    ]);

    html + "</main>\n</body>\n</html>\n"
}

fn header(progress: &Progress<'_>, today: Date) -> String {
    let mut html = format!("<h1>{}</h1>\n", text(progress.title));
    let label = format!("Steps done, as of {}", today.strftime("%B %-d, %Y"));
    html += &bar(&label, progress.tally.shown);

    if let Some(plan) = &progress.plan {
        html += &bar(&plan.title(), progress.agenda.completion);
    }
    if let Some(skills) = &progress.skills {
        let summary = backlings_ui::skills::summary(skills, usize::MAX, &Style::plain());
        html += &paragraph(&summary.concat());
    }
    html
}

fn skill_bars(progress: &Progress<'_>) -> String {
    match &progress.skills {
        Some(all) => skills::html::bars(all),
        None => String::new(),
    }
}

fn bars<'a>(rows: impl Iterator<Item = (&'a str, Tally)>) -> String {
    rows.filter(|(_, tally)| tally.shown.total > 0)
        .map(|(name, tally)| bar(name, tally.shown))
        .collect()
}

fn recap(progress: &Progress<'_>) -> String {
    match &progress.details.recap {
        Some(recap) => paragraph(&format!("{}.", recap.headline)) + &list(&recap.built),
        None => String::new(),
    }
}

fn statistics(progress: &Progress<'_>) -> String {
    let days = |days: u32| count(days as usize, "day");
    let facts = [
        ("Time spent", hours(progress.seconds)),
        ("Attempts", progress.attempts.to_string()),
        ("Hints", progress.hints.to_string()),
        ("Reviews", progress.repetitions.to_string()),
        ("Streak", days(progress.streak)),
        ("Longest streak", days(progress.longest_streak)),
    ];
    let facts: String = facts
        .iter()
        .map(|(name, value)| format!("<div><dt>{name}</dt><dd>{value}</dd></div>\n"))
        .collect();
    format!("<dl class=\"facts\">\n{facts}</dl>\n")
}

/// Renders the roadmap as a timeline, with the same rows as the text report.
fn roadmap(progress: &Progress<'_>) -> String {
    if progress.blocks.is_empty() || progress.is_project_only {
        return String::new();
    }

    let mut body = String::from("<ol class=\"map\">\n");
    for unit in &progress.units {
        let steps = unit.completion(None);
        let class = match steps {
            Completion { done: 0, .. } => "open",
            Completion { done, total } if done == total => "done",
            _ => "begun",
        };

        let name = format!("{}: {}", unit.label, unit.theme);
        let content = if steps.total == 0 {
            text(&name)
        } else {
            bar(&name, steps)
        };
        // Writing to a string cannot fail.
        let _ = writeln!(body, "<li class=\"{class}\">{content}</li>");
    }

    body + "</ol>\n"
}

fn readiness(progress: &Progress<'_>) -> String {
    let lines: String = progress
        .readiness
        .iter()
        .map(|line| {
            let state = line.state();
            format!("<li>{} <em>{state}</em></li>\n", text(line.line))
        })
        .collect();
    if lines.is_empty() {
        return String::new();
    }
    format!("<ul>\n{lines}</ul>\n")
}

fn exercises(progress: &Progress<'_>) -> String {
    let mut body = String::from(
        "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"Table of exercises\">\n<table class=\"list\">\n<thead><tr><th scope=\"col\">Exercise</th><th scope=\"col\">Status</th><th scope=\"col\">Difficulty</th>\
         <th scope=\"col\">Attempts</th><th scope=\"col\">Hints</th><th scope=\"col\">Time</th><th scope=\"col\">Reviews</th></tr></thead>\n<tbody>\n",
    );
    for exercise in progress.efforts() {
        let _ = writeln!(
            body,
            "<tr class=\"{status}\"><th scope=\"row\">{}<br><small>{}</small></th><td>{status}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td></tr>",
            text(exercise.title),
            text(exercise.exercise),
            exercise.difficulty,
            exercise.attempts,
            exercise.hints,
            hours(exercise.seconds),
            exercise.repetitions,
            status = exercise.shown_status(),
        );
    }
    body.push_str("</tbody>\n</table>\n</div>\n");
    body
}

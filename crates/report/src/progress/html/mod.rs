//! Renders progress as a self-contained HTML page without scripts. The page supports dark mode,
//! small screens and screen readers. Everything but today's work is folded.

mod calendar;
pub(crate) mod elements;
mod today;

use std::fmt::Write as _;

use backlings_base::text::{count, hours};
use backlings_ui::html::{escape as text, head};
use backlings_ui::{Mark, Style};
use jiff::civil::Date;

use super::Progress;
use crate::skills;
use elements::{bar, folded, list, paragraph};

const CSS: &str = include_str!("page.css");

/// Renders the page as of `today`.
pub fn page(progress: &Progress<'_>, today: Date) -> String {
    let title = format!(
        "{}: {}",
        progress.counted_title(),
        progress.agenda.completion
    );
    let mut html = head(&title, CSS);
    html += &format!("<header>\n{}</header>\n<main>\n", header(progress, today));

    // The week's chapters would reveal the pattern of the interview's problem.
    if !progress.is_interviewing {
        html += &today::sections(progress);
    }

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
        folded("readiness", "Interview readiness", &readiness(progress)),
        folded("exercises", "Exercises", &exercises(progress)),
    ]);

    html + "</main>\n</body>\n</html>\n"
}

fn header(progress: &Progress<'_>, today: Date) -> String {
    let steps = progress.agenda.completion;
    let mut html = format!("<h1>{}</h1>\n", text(progress.counted_title()));
    html += &bar(
        &format!("{steps}, as of {}", today.strftime("%B %-d, %Y")),
        steps,
    );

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
    if !progress.has_weeks() {
        return String::new();
    }

    let mut body = String::from("<ol class=\"map\">\n");
    for unit in &progress.units {
        let steps = unit.completion(None);
        let class = match backlings_ui::bar::mark(steps) {
            Mark::Passed => "done",
            Mark::Pending => "open",
            _ => "begun",
        };

        let content = bar(&unit.heading(), steps);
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

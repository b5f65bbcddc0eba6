//! Renders progress as a self-contained HTML page without scripts. The page supports dark mode,
//! small screens and screen readers.

use std::fmt::Write as _;

use backlings_base::text::{count, hours, minutes};
use backlings_study::Completion;
use backlings_study::agenda::Focus;
use backlings_ui::html::{escape as text, head};
use backlings_ui::week::View;
use backlings_ui::{Style, agenda};
use jiff::ToSpan;
use jiff::civil::{Date, Weekday};

use super::{DayJson, Progress, Tally};

const CSS: &str = include_str!("page.css");

/// The number of weeks in the activity calendar.
const WEEKS: i64 = 26;

/// How many of the things that the learner built are named.
const MAX_BUILT: usize = 12;

/// Renders the page as of `today`.
pub fn page(progress: &Progress<'_>, today: Date) -> String {
    let title = format!(
        "{}: {} of {} done",
        progress.title, progress.tally.shown.done, progress.tally.shown.total
    );
    let mut html = head(&title, CSS);

    // Writing to a string cannot fail.
    let _ = write!(html, "<header>\n<h1>{}</h1>\n", text(progress.title));
    html.push_str(&bar("Overall", progress.tally.shown));
    if let Some(standing) = &progress.standing {
        let _ = writeln!(html, "<p class=\"standing\">{}</p>", text(standing));
    }
    if let Some(plan) = &progress.plan {
        html.push_str(&bar(&plan.title(), progress.agenda.completion));
    }
    let _ = write!(
        html,
        "<p>As of {}.</p>\n</header>\n<main>\n",
        today.strftime("%B %-d, %Y")
    );

    html.push_str(&recap(progress));
    html.push_str(&next_steps(progress));
    html.push_str(&reviews(progress));
    html.push_str(&unfinished(progress));
    html.push_str(&weak_subjects(progress));
    html.push_str(&statistics(progress));
    html.extend(progress.skills.iter().map(crate::skills::html::section));
    html.push_str(&roadmap(progress));

    let topics = progress.topics.iter().map(|it| (it.title, it.tally));
    html.push_str(&bars("topics", "Topics", topics));
    html.push_str(&bars("difficulty", "Difficulty", progress.levels()));
    html.push_str(&readiness(progress));
    html.push_str(&calendar(&progress.days, today));
    html.push_str(&exercises(progress));

    html.push_str("</main>\n</body>\n</html>\n");
    html
}

fn section(id: &str, title: &str, body: &str) -> String {
    format!("<section aria-labelledby=\"{id}\">\n<h2 id=\"{id}\">{title}</h2>\n{body}</section>\n")
}

/// Renders a labeled progress bar. The counts also appear as text, for accessibility.
fn bar(name: &str, Completion { done, total }: Completion) -> String {
    let name = text(name);
    format!(
        "<div class=\"bar\"><span class=\"name\">{name}</span> <span class=\"count\">{done} of {total}</span>\
         <progress value=\"{done}\" max=\"{}\" aria-label=\"{name}: {done} of {total} done\"></progress></div>\n",
        total.max(1)
    )
}

fn bars<'a>(id: &str, title: &str, rows: impl Iterator<Item = (&'a str, Tally)>) -> String {
    let rows: String = rows
        .filter(|(_, tally)| tally.shown.total > 0)
        .map(|(name, tally)| bar(name, tally.shown))
        .collect();
    section(id, title, &rows)
}

/// Renders a section with paragraphs and a list, unless both are empty.
fn list_section(id: &str, title: &str, paragraphs: &[String], items: &[String]) -> String {
    let mut body = String::new();
    for paragraph in paragraphs {
        let _ = writeln!(body, "<p>{}</p>", text(paragraph));
    }
    if !items.is_empty() {
        body.push_str("<ul>\n");
        for item in items {
            let _ = writeln!(body, "<li>{}</li>", text(item));
        }
        body.push_str("</ul>\n");
    }

    if body.is_empty() {
        return body;
    }
    section(id, title, &body)
}

fn recap(progress: &Progress<'_>) -> String {
    let Some(recap) = &progress.details.recap else {
        return String::new();
    };

    let mut paragraphs = vec![format!("{}.", recap.headline)];
    if let Focus::Finished { next_roadmap, .. } = &progress.agenda.focus {
        paragraphs.push(backlings_ui::recap::after_roadmap(next_roadmap.as_deref()));
    }
    let built = &recap.built[..recap.built.len().min(MAX_BUILT)];
    list_section("built", "What you built", &paragraphs, built)
}

fn next_steps(progress: &Progress<'_>) -> String {
    let Some(week) = &progress.details.week else {
        return String::new();
    };

    let view = View::of(&progress.agenda, &Style::plain());
    let mut paragraphs = vec![view.heading, view.facts];
    paragraphs.extend(progress.agenda.days_away.map(agenda::welcome_back));
    if progress.agenda.is_behind_after_break() {
        paragraphs.push(agenda::HOW_TO_RESUME.into());
    }

    let steps = week.next.iter().map(|next| {
        let what = match (&next.exercise, next.part) {
            (None, _) => format!("Read: {}", next.title),
            (Some(_), None) => next.title.clone(),
            (Some(_), Some(part)) => format!("{}, part {part}", next.title),
        };
        format!("{what} ({})", minutes(next.minutes))
    });
    let steps: Vec<_> = steps.collect();
    list_section("next", "Next steps", &paragraphs, &steps)
}

fn reviews(progress: &Progress<'_>) -> String {
    let agenda = &progress.agenda;
    let waiting = match agenda.reviews_due - agenda.reviews_today.len() {
        0 => None,
        waiting => Some(format!(
            "{} can wait for another day.",
            count(waiting, "due review")
        )),
    };

    let today: Vec<_> = agenda
        .reviews_today
        .iter()
        .map(|review| format!("{} ({})", review.name, minutes(review.minutes)))
        .collect();
    list_section("reviews", "Reviews for today", waiting.as_slice(), &today)
}

fn unfinished(progress: &Progress<'_>) -> String {
    let items: Vec<_> = progress
        .agenda
        .unfinished
        .iter()
        .map(|exercise| format!("{}: {}", agenda::unfinished(exercise), exercise.title))
        .collect();
    list_section("unfinished", "Unfinished", &[], &items)
}

fn weak_subjects(progress: &Progress<'_>) -> String {
    let items = progress.details.weak_subjects.iter().map(|weak| {
        format!(
            "{} ({} seen, {}). Run `backlings {}`.",
            weak.subject,
            count(weak.solutions as usize, "solution"),
            count(weak.hints as usize, "hint"),
            weak.remedy
        )
    });
    let items: Vec<_> = items.collect();
    list_section("weak", "Weak spots", &[], &items)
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
    section(
        "numbers",
        "Statistics",
        &format!("<dl class=\"facts\">\n{facts}</dl>\n"),
    )
}

/// Renders the roadmap as a timeline of phases and their blocks.
fn roadmap(progress: &Progress<'_>) -> String {
    if progress.blocks.is_empty() || progress.is_project_only {
        return String::new();
    }

    let mut body = String::from("<ol class=\"map\">\n");
    let mut open_phase = None;
    for block in &progress.blocks {
        // Each phase is a list of its own.
        if open_phase != Some(block.phase) {
            if open_phase.is_some() {
                body.push_str("</ol></li>\n");
            }
            let _ = write!(body, "<li><h3>{}</h3>\n<ol>\n", text(block.phase));
            open_phase = Some(block.phase);
        }

        let (class, state) = match block.tally {
            Tally { total: 0, .. } => ("planned", "not available yet"),
            Tally { done, total, .. } if done == total => ("done", "done"),
            Tally { done: 0, .. } => ("open", "not started"),
            _ => ("begun", "in progress"),
        };

        let topics = block.topics.join(", ");
        let weeks = format!("Weeks {}", block.weeks);
        let _ = write!(
            body,
            "<li class=\"{class}\"><strong>{}</strong> {} <em>{state}</em>\n{}</li>\n",
            text(&weeks),
            text(&topics),
            if block.tally.total > 0 {
                bar(&weeks, block.tally.shown)
            } else {
                String::new()
            }
        );
    }

    body.push_str("</ol></li>\n</ol>\n");
    section("roadmap", "Roadmap", &body)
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
    section("readiness", "Readiness", &format!("<ul>\n{lines}</ul>\n"))
}

/// Renders a heat map of the last six months, with one column per week and one row per weekday.
fn calendar(days: &[DayJson], today: Date) -> String {
    let days_since_monday = i64::from(today.weekday().since(Weekday::Monday));
    let days_shown_before = days_since_monday + 7 * (WEEKS - 1);
    let first_monday = today.saturating_sub(days_shown_before.days());
    let mut body = String::from(
        "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"Activity in the last \
         six months\">\n<table class=\"heat\">\n<caption>Minutes spent per day. Each column is \
         a week.</caption>\n",
    );

    for weekday in 0..7_i64 {
        let name = first_monday
            .saturating_add(weekday.days())
            .strftime("%A")
            .to_string();
        let _ = write!(
            body,
            "<tr><th scope=\"row\"><abbr title=\"{name}\">{}</abbr></th>",
            &name[..2]
        );
        for week in 0..WEEKS {
            let day = first_monday.saturating_add((7 * week + weekday).days());
            if day > today {
                body.push_str("<td></td>");
                continue;
            }

            // A day with any activity counts as at least one second, so that it is colored.
            let seconds = days
                .iter()
                .find(|it| it.date == day)
                .map_or(0, |it| it.seconds.max(1));
            let label = match seconds {
                0 => format!("{day}: no activity"),
                seconds => format!("{day}: {}", hours(seconds)),
            };

            let _ = write!(
                body,
                "<td class=\"h{}\" title=\"{label}\"><span class=\"hidden\">{label}</span></td>",
                heat(seconds)
            );
        }
        body.push_str("</tr>\n");
    }

    body.push_str("</table>\n</div>\n");
    section("calendar", "Calendar", &body)
}

/// Maps the time spent on a day to a heat level from 0 to 4.
fn heat(seconds: u64) -> u8 {
    match seconds.div_ceil(60) {
        0 => 0,
        1..=15 => 1,
        16..=45 => 2,
        46..=90 => 3,
        _ => 4,
    }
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
    section("exercises", "Exercises", &body)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heat_increases_with_time_spent() {
        assert_eq!(
            [0, 1, 900, 901, 2700, 5400, 5401].map(heat),
            [0, 1, 1, 2, 2, 3, 4]
        );
    }
}

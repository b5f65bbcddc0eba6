//! Renders the texts that the pager shows.

use backlings_base::text;
use backlings_ops::real_tools::{Outcome, Report};
use backlings_ui::response::Replay;
use backlings_ui::verdict::{self, Viewport};
use backlings_ui::{Mark, Style, Tone, dashboard, invocation, markdown, real_report, sanitize};

use super::{help, hints, notice, pass};
use crate::session::{Inspection, Session, Source, Work};

/// Renders the whole text, wrapped to the screen.
pub(super) fn lines(session: &Session, source: &Source) -> Vec<String> {
    let width = session.size.width;
    let lines = match source {
        Source::Help => help::lines(session),
        Source::Chapter(text)
        | Source::Hints(text)
        | Source::Map(text)
        | Source::Statement(text)
        | Source::Answer(text) => markdown::lines(text, width, &session.style),
        Source::After => pass_lines(session),
        Source::Everything => detail_lines(session),
        Source::Reference { notes, diff } => {
            let mut lines = text::wrap(&notes.join(" "), width, "", "");
            lines.push(String::new());
            // A tab would move the cursor without erasing the previous screen.
            let diff = diff.replace('\t', "    ");
            lines.extend(backlings_ui::diff::lines(&diff, &session.style));
            lines
        }
        Source::RealCheck(report) => real_check_lines(session, report.as_deref()),
        Source::Dashboard(item, inspection) => dashboard_lines(session, *item, inspection),
        Source::PartSolution(files) => {
            solution(files, session.item().files.len() > 1, &session.style)
        }
        Source::Solution(files) => {
            solution(files, session.shown_incident().is_some(), &session.style)
        }
    };

    lines
        .iter()
        .flat_map(|line| text::fold_hanging(line, width))
        .collect()
}

/// Renders the pass in full, with its explanation and the compiler's warnings.
fn pass_lines(session: &Session) -> Vec<String> {
    let Some(pass) = &session.passed else {
        return Vec::new();
    };

    let mut lines = main_details(session);
    lines.extend(pass::verdict_lines(session, pass));
    lines.extend(after_lines(session));
    for warning in &pass.judged.verdict.diagnostics {
        lines.push(String::new());
        lines.extend(sanitize::lines(warning.rendered.trim_end(), &session.style));
    }
    lines
}

/// Renders the notice, the hints so far and the whole verdict.
fn detail_lines(session: &Session) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(notice) = &session.notice {
        lines.extend(notice::full_width(session, notice));
        lines.push(String::new());
    }
    for index in session.seen_hints() {
        lines.extend(hints::lines(session, index));
        lines.push(String::new());
    }
    lines.extend(broken_part_help(session));
    lines.extend(main_details(session));

    lines.extend(results(session));

    // The explanation of an earlier exercise doesn't belong with this one's verdict.
    if !session.is_previous_pass_shown() {
        lines.extend(after_lines(session));
    }
    lines
}

/// Renders in full what the main screen shows: the first failure of the run in progress, or else the
/// latest verdict.
fn results(session: &Session) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;
    let heading = |text| vec![style.strong(Tone::Info, text), String::new()];

    if let Some(failure) = session.early_failure() {
        let heading = heading("The tests are still running (first failure below)");
        return [heading, verdict::failure(failure, width, None, style)].concat();
    }
    let Some(judged) = &session.current.verdict else {
        return vec!["No results yet.".into()];
    };

    let mut lines = match session.work {
        Work::Judging { .. } => heading("The tests are still running (previous result below)"),
        _ => Vec::new(),
    };
    let viewport = Viewport {
        width: Some(width),
        ..Viewport::UNBOUNDED
    };
    lines.extend(verdict::lines(&judged.view(), viewport, style));
    lines
}

/// Renders the rules and the hints of an earlier part that fails. The other keys stay on the current one.
fn broken_part_help(session: &Session) -> Vec<String> {
    let Some(number) = session.broken_part() else {
        return Vec::new();
    };

    let details = &session.current.details;
    let title = &details.parts[number - 1].title;
    let rules = &details.rules[number - 1];
    let text = format!("## Part {number}, which passed before: {title}\n\n{rules}");

    let mut lines = markdown::lines(&text, session.size.width, &session.style);
    lines.push(String::new());
    for (index, hint) in session.item().hints.iter().enumerate() {
        // The hints that are for the current part too unlock as usual.
        let is_offered = session.offered_hints().contains(&index);
        if hint.parts.contains(&number) && !is_offered {
            lines.extend(hints::lines(session, index));
            lines.push(String::new());
        }
    }
    lines
}

/// Renders the explanation and the linter's suggestions.
fn after_lines(session: &Session) -> Vec<String> {
    let Some(pass) = &session.passed else {
        return Vec::new();
    };

    let width = session.size.width;
    let mut lines = vec![String::new()];
    lines.extend(markdown::lines(&pass.after.text, width, &session.style));

    if pass.after.answer.is_some() {
        lines.push(String::new());
        lines.push(session.style.paint(Tone::Info, "Press a for the answer."));
    }
    for message in &pass.advice {
        lines.push(String::new());
        lines.extend(sanitize::lines(message.trim_end(), &session.style));
    }
    lines
}

/// Renders the whole result of the learner's `main`, followed by a blank line.
fn main_details(session: &Session) -> Vec<String> {
    let Some(run) = session.shown_main().and_then(|main| main.run.as_ref()) else {
        return Vec::new();
    };

    let mut lines =
        backlings_ui::own_main::lines(run, session.size.width, usize::MAX, &session.style);
    lines.push(String::new());
    lines
}

fn real_check_lines(session: &Session, report: Option<&Report>) -> Vec<String> {
    match report {
        Some(report) => {
            // After a failure, the full output would push the error off the screen.
            let everything = report.outcome == Outcome::Passed;
            real_report::lines(report, everything, Some(session.size.width), &session.style)
        }
        None => vec!["Running the real tool. This can take a minute.".into()],
    }
}

fn dashboard_lines(session: &Session, item: usize, inspection: &Inspection) -> Vec<String> {
    let width = session.size.width;
    let style = &session.style;

    match inspection {
        Inspection::Running => vec!["Running the workload against your code.".into()],
        Inspection::Ready {
            replay,
            dir,
            has_traces,
        } => {
            let name = &session.items[item].name;
            let (dashboard, response) = &**replay;
            let replay = Replay {
                name,
                dashboard,
                response,
                width,
                style,
            };
            let mut lines = replay.overview();
            lines.extend(dashboard::next_steps(name, dir, *has_traces, width, style));
            lines
        }
        Inspection::Failed(why) => {
            let why = format!("{} {}", style.sign(Mark::Failed), invocation::message(why));
            sanitize::lines(&why, style).collect()
        }
    }
}

/// Renders the solution's files one after another.
fn solution(files: &[(String, String)], always_name_files: bool, style: &Style) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, source) in files {
        if !lines.is_empty() {
            lines.push(String::new());
        }
        if files.len() > 1 || always_name_files {
            lines.push(style.paint(Tone::Strong, name));
        }
        lines.extend(sanitize::lines(source, &Style::plain()));
    }
    lines
}

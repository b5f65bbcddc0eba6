//! Renders the area between the header and the footer: a verdict, a pass or the farewell message,
//! with any hint and notice below it.

use backlings_base::text::{self, count};
use backlings_course::incident::RUNBOOK;
use backlings_judge::JudgeStep;
use backlings_study::note::Note;
use backlings_ui::markdown::preview;
use backlings_ui::verdict::{self, Viewport};
use backlings_ui::{Mark, Style, Tone, agenda, invocation, markdown, paths, sanitize};

use super::status::status;
use super::{part_pass, pass};
use crate::keybindings::{self, Action};
use crate::session::{Chapter, Kind, Notice, Overlay, Question, Session, Work};

/// Returns the number of rows that show the first failure in full, along with whatever is below it.
pub(super) fn wanted_rows(session: &Session) -> usize {
    let (height, main) = (session.size.height, session.failure_rows());
    if main == 0 || session.debrief().is_some() {
        return 0;
    }
    main + super::agenda::lines(session, height).len() + bottom(session, height).len()
}

pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    if let Some(debrief) = session.debrief() {
        return super::debrief::lines(session, debrief, rows);
    }
    let below = bottom(session, rows);
    if let Some(agenda) = super::agenda::screen(session, rows.saturating_sub(below.len())) {
        return [agenda, below].concat();
    }
    let room = rows.saturating_sub(session.failure_rows()).min(rows / 2);
    let mut bottom = super::agenda::lines(session, room.saturating_sub(below.len()));
    bottom.extend(below);
    let rows = rows.saturating_sub(bottom.len());
    let mut lines = match &session.passed {
        Some(passed) => pass::lines(session, passed, rows),
        None if session.finished => {
            markdown::lines(&session.farewell, session.size.width, &session.style)
        }
        None if session.is_not_started() && session.item().has_dashboard() => {
            new_incident(session, rows)
        }
        None if session.is_not_started() => not_started(session, rows),
        None if session.current.untouched && session.has_statement() => {
            // The tests can't run, but the learner can already read the statement.
            let mut lines = verdict_body(session, rows);
            if session.is_extra(session.item()) {
                let way_back = "You can skip this exercise. Press n to return to your roadmap.";
                lines.extend(Notice::info(way_back).lines(session.size.width, &session.style));
            }
            lines.push(String::new());
            lines.extend(statement(session, rows.saturating_sub(lines.len())));
            lines
        }
        None => part_pass::lines(session, rows).unwrap_or_else(|| verdict_body(session, rows)),
    };
    lines.resize(rows, String::new());
    lines.extend(bottom);
    lines
}

/// Renders the bottom of the body: a confirmation prompt if there is one, and otherwise the hint
/// and the notice.
fn bottom(session: &Session, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    if let Some(Overlay::Confirm(question)) = &session.overlay {
        let question = match question {
            Question::Reset => session.reset_question(),
            Question::Join => format!(
                "{} has your own code. Switch to the starting code? The stages that you skip won't \
                 count as passed. Your code will be saved, and u undoes the switch. (y/n)",
                paths::shown(&session.item().path)
            ),
            Question::SkipAhead(stage) => format!(
                "Switch the project to the starting code for {stage}? The stages that you skip won't \
                 count as passed. Your code will be saved, and u undoes the switch. (y/n)"
            ),
            Question::CopyEdit(note) => Notice::note(note).text,
            Question::Leave => {
                "End the interview now? Unsolved problems won't count. You can also quit and \
                 resume it later, but the clock keeps running. (y/n/q)"
                    .into()
            }
            Question::UnlockHints => {
                "Hints are locked during the interview. Show one anyway? Your result \
                 will say that you used a hint. (y/n)"
                    .into()
            }
            Question::ShowSolution => {
                invocation::message(&session.solution_question()).into_owned()
            }
            Question::Undo { operation, edited } => format!(
                "Undo {operation}? That replaces your later edits to {edited}, which will be saved. (y/n)"
            ),
            Question::Review(review) => format!(
                "Review {} from scratch? You passed it {}. Your solution will be saved, and the \
                 exercise stays completed. (y/n)",
                review.name,
                match review.days_since_pass {
                    0 => "today".into(),
                    days => format!("{} ago", count(days, "day")),
                }
            ),
            Question::Mock(mock) => format!(
                "Start a {}? The clock starts right away. (y/n)",
                agenda::mock(mock)
            ),
        };
        return clip(style.marked(Mark::Attention, &question, width), rows);
    }
    let mut notice = Vec::new();
    if let Some(shown) = &session.notice
        && session.footer_notice().is_none()
    {
        notice.push(String::new());
        notice.extend(shown.lines(width, style));
    }
    // Allocate rows to the notice first, because the hint can be read in full elsewhere.
    let room = rows.div_ceil(2).min(rows.saturating_sub(notice.len()));
    let mut lines = Vec::new();
    if room > 0
        && session.is_hint_shown()
        && let Some(latest) = session.latest_hint()
    {
        let mut hint = session.hint(latest, width);
        if let Some(title) = hint.first_mut() {
            title.push_str(&style.paint(Tone::Dim, " (Esc to dismiss)"));
        }
        if hint.len() > room {
            hint.truncate(room.saturating_sub(1));
            let more = format!("{} press a to see the full hint", style.mark(Mark::Cut));
            hint.push(style.paint(Tone::Dim, more));
        }
        lines.push(String::new());
        lines.extend(hint);
    }
    lines.extend(notice);
    clip(lines, rows)
}

fn clip(mut lines: Vec<String>, rows: usize) -> Vec<String> {
    if lines.len() > rows && lines.first().is_some_and(String::is_empty) {
        lines.remove(0);
    }
    lines.truncate(rows);
    lines
}

/// Renders the instructions for an exercise that hasn't been started, and as much of its problem
/// statement as fits.
fn not_started(session: &Session, rows: usize) -> Vec<String> {
    let (style, width, item) = (&session.style, session.size.width, session.item());
    let wrapped = |mark, message: &str| style.marked(mark, message, width);
    let introduction = match &item.kind {
        Kind::Ticket => format!(
            "Not started. This ticket's code is a Git repository in {}. Press i for the report. \
             The tests run every time you save.",
            paths::shown(&item.path)
        ),
        Kind::Stage(stage) => {
            let which = match stage.number {
                Some(number) => format!("stage {number} of {}", stage.total),
                None => "a side stage".into(),
            };
            format!("Not started. This is {which}. The tests run every time you save.")
        }
        Kind::Stub | Kind::Incident if session.is_done(item) => {
            "You have passed this before. Solve it again in the file below.".into()
        }
        Kind::Stub | Kind::Incident if session.has_editor => {
            "Not started. Press o to open the file. The tests run every time you save.".into()
        }
        Kind::Stub | Kind::Incident => {
            "Not started. Edit the file below. The tests run every time you save.".into()
        }
    };
    let mut parts = vec![wrapped(Mark::Current, &introduction)];
    parts.extend(starting_code_offer(session).or_else(|| previous_stage_warning(session)));
    parts.extend(patch_offer(session));
    if let Some((_, Chapter { title, minutes })) = session.current.details.reading.first() {
        let details = &session.current.details;
        let which = match (details.reading.len(), details.builds_on_reading) {
            (1, false) => "There is also a chapter at this point. Press Enter to read".into(),
            (number, false) => {
                format!("There are also {number} chapters at this point. Press Enter to start with")
            }
            (1, true) => "A chapter comes first. Press Enter to read".into(),
            (number, true) => format!("{number} chapters come first. Press Enter to start with"),
        };
        parts.push(wrapped(
            Mark::Bullet,
            &format!("{which} \"{title}\" ({minutes} min)."),
        ));
    }
    if let Some(Chapter { title, minutes }) = &item.chapter
        && session.is_new_chapter(session.current.item)
    {
        let which = if session.current.details.reading.is_empty() {
            "the chapter"
        } else {
            "this exercise's chapter,"
        };
        let message = format!("Press t to read {which} \"{title}\" ({minutes} min).");
        parts.push(wrapped(Mark::Bullet, &message));
    }
    let verb = match item.kind {
        Kind::Stage(_) if session.has_editor => "Press o to open",
        _ => "Open",
    };
    let open = format!("{verb} {} in your editor", paths::shown(&item.path));
    let how_to_open = match item.kind {
        // In a Rust ticket, `cargo run` would start the ticket's service instead of backlings.
        Kind::Ticket if invocation::is_cargo_run() => Some(
            " and in a terminal. Commands that start with `cargo run --` only work in the \
             backlings clone.",
        ),
        Kind::Ticket => Some(" and in a terminal."),
        Kind::Stage(_) if session.current.details.code_offers.start.is_some() => None,
        Kind::Stage(_) if session.is_following_project() => Some("."),
        Kind::Stage(_) => Some(", or press n to come back later."),
        Kind::Stub | Kind::Incident => None,
    };
    parts.extend(how_to_open.map(|how| wrapped(Mark::Bullet, &(open + how))));
    if let [first, later @ ..] = &session.current.details.parts[..]
        && session.current.details.first_part.is_some()
    {
        let message = format!(
            "Part 1 of {}: {}. Press i for all rules.",
            later.len() + 1,
            first.title
        );
        parts.push(wrapped(Mark::Bullet, &message));
    }
    // The status takes the place of a blank line, so that the statement doesn't move.
    let status = style.paint(Tone::Dim, status(session).unwrap_or_default());
    let status = text::fold_hanging(&status, width);
    // In a small panel, the last remarks give way to the status and the key for the statement.
    while parts.len() > 2 && parts.concat().len() + status.len() >= rows {
        parts.pop();
    }
    let mut lines = parts.concat();
    lines.extend(status);
    lines.extend(statement(session, rows.saturating_sub(lines.len())));
    lines.truncate(rows);
    lines
}

/// Renders as much of the problem statement as fits.
fn statement(session: &Session, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let key = keybindings::key_name(Action::Inspect);
    let more = format!("press {key} to see the rest");
    let details = &session.current.details;
    let statement = details.first_part.as_ref().unwrap_or(&details.statement);
    preview::lines(statement, width, rows, &more, style)
}

fn starting_code_offer(session: &Session) -> Option<Vec<String>> {
    let note = Note::StartingCode(session.current.details.code_offers.start.clone()?);
    Some(Notice::note(&note).lines(session.size.width, &session.style))
}

fn patch_offer(session: &Session) -> Option<Vec<String>> {
    let note = Note::Patch(session.current.details.code_offers.patch.clone()?);
    Some(Notice::note(&note).lines(session.size.width, &session.style))
}

/// Renders a warning if the current item is a stage whose predecessor is pending.
fn previous_stage_warning(session: &Session) -> Option<Vec<String>> {
    let previous = session.sequence.blocked_by(&session.item().name)?;
    let mut warning = format!("This stage builds on {previous}. Pass that first.");
    if let Some(command) = &session.current.details.code_offers.take_previous {
        warning += &format!(
            " If you're stuck, `{command}` gives you code that passes it, and \
             `backlings run {previous}` records the pass."
        );
    }
    Some(Notice::warn(warning).lines(session.size.width, &session.style))
}

/// Renders the instructions for an incident that hasn't been started, above its failing tests.
fn new_incident(session: &Session, rows: usize) -> Vec<String> {
    let mut message = format!(
        "You are on call. The alert is in the file below, and {RUNBOOK} is next to it. Press i \
         for the dashboard. Mitigate before you debug: `backlings inspect {} --actions` lists \
         what you can do right now.",
        session.item().name
    );
    if session.item().chapter.is_some() && session.is_new_chapter(session.current.item) {
        message += " Press t to read the chapter.";
    }
    let (style, width) = (&session.style, session.size.width);
    let mut lines = style.marked(Mark::Current, &invocation::message(&message), width);
    lines.push(String::new());
    lines.extend(verdict_body(session, rows.saturating_sub(lines.len())));
    lines
}

fn verdict_body(session: &Session, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let mut lines = Vec::new();
    let early_failure = match &session.work {
        Work::Judging { failure, .. } => failure.as_deref(),
        _ => None,
    };
    if let Work::Judging {
        step: Some(JudgeStep::Regressions { passed, .. } | JudgeStep::Soak { passed }),
        ..
    } = session.work
    {
        lines.extend([
            verdict::own_tests_passed(session.item().noun(), passed, style),
            String::new(),
        ]);
        lines.extend(status(session).map(|status| style.strong(Tone::Info, status)));
        if let Some(failure) = early_failure {
            lines.push(String::new());
            let height = rows.saturating_sub(lines.len());
            lines.extend(verdict::failure(failure, width, height, style));
        }
        return lines;
    }
    if let Some(mut status) = status(session) {
        if session.current.verdict.is_some() && early_failure.is_none() {
            status.push_str(" (previous result below)");
        }
        lines.extend(text::fold_hanging(&style.strong(Tone::Info, status), width));
        if rows > 6 {
            lines.push(String::new());
        }
    }
    if let Some(read_error) = &session.current.read_error {
        let read_error = sanitize::one_line(&invocation::message(read_error), &Style::plain());
        lines.extend(style.marked(Mark::Failed, &read_error, width));
        return lines;
    }
    let is_idle = lines.is_empty();
    let fits = |warning: &Vec<String>| warning.len() + session.failure_rows() <= rows;
    lines.extend(
        starting_code_offer(session)
            .or_else(|| previous_stage_warning(session).filter(fits))
            .unwrap_or_default(),
    );
    if let Some(failure) = early_failure {
        let height = rows.saturating_sub(lines.len());
        lines.extend(verdict::failure(failure, width, height, style));
    } else if let Some(judged) = &session.current.verdict {
        let verdict = &judged.verdict;
        let room = Viewport {
            width: Some(width),
            height: Some(rows.saturating_sub(lines.len())),
            more: "press a to see everything",
        };
        if is_idle {
            lines.extend(verdict::lines(verdict, room, style));
        } else {
            // Dim the previous verdict so that it isn't mistaken for the result of this save.
            let old = verdict::lines(verdict, room, &style.without_color());
            lines.extend(old.into_iter().map(|line| style.paint(Tone::Dim, line)));
        }
    }
    lines
}

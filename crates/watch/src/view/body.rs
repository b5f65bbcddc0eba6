//! Renders the area between the header and the footer: a verdict, a pass or the farewell message,
//! with any hint and notice below it.

use backlings_base::paths;
use backlings_base::text::{self, count};
use backlings_course::incident::RUNBOOK;
use backlings_course::project::PROJECTS;
use backlings_course::standard_names;
use backlings_judge::JudgeStep;
use backlings_study::note::{JoinReason, Note, StartingCode};
use backlings_ui::verdict::{self, View, Viewport};
use backlings_ui::{Mark, Style, Tone, agenda, invocation, markdown, sanitize};

use super::key_row::{self, Rows};
use super::status::status;
use super::{file, hints, layout, notice, own_main, part_pass, pass, stage_check, task};
use crate::keybindings::Action;
use crate::session::{AgendaPanel, Notice, Overlay, Question, Session, Work, reset_question};

/// Fewer rows than these say too little to be shown above a hint.
const MIN_ROWS_ABOVE_HINT: usize = 3;

/// Ends every question about switching to the course's code.
const SWITCH_TERMS: &str = "The stages that you skip won't count as passed. Your code will be saved, and \
    u undoes the switch. (y/n)";

/// Returns the number of rows that show the first failure and the hint in full, along with whatever
/// is below them.
pub(super) fn wanted_rows(session: &Session) -> usize {
    let height = session.size.height;
    let main = layout::failure_rows(session);
    if (main == 0 && !session.is_hint_shown()) || session.debrief().is_some() {
        return 0;
    }
    let warning =
        previous_stage_reminder(session).map_or(0, |it| notice::full_width(session, &it).len());
    let output = own_main::lines(session, height).len();
    let below = super::agenda::lines(session, height).len() + bottom(session, height).len();
    main + warning + output + below
}

pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    if let Some(debrief) = session.debrief() {
        return super::debrief::lines(session, debrief, rows);
    }
    let below = bottom(session, rows);
    if let Some(cover) = cover(session, rows.saturating_sub(below.len())) {
        return [cover, below].concat();
    }

    let room = rows
        .saturating_sub(layout::failure_rows(session))
        .min(rows / 2);
    let mut bottom = super::agenda::lines(session, room.saturating_sub(below.len()));
    bottom.extend(below);

    let rows = rows.saturating_sub(bottom.len());
    let output = own_main::lines(session, rows);
    let rows = rows - output.len();

    let is_crowded_out = session.is_hint_shown() && rows < MIN_ROWS_ABOVE_HINT;
    if is_crowded_out {
        // The hint then starts at the top.
        let mut lines = Vec::new();
        if rows > 0 {
            lines.extend(status(session));
        }
        lines.extend(output);
        lines.extend(bottom);
        return lines;
    }

    let mut lines = main_lines(session, rows);
    lines.resize(rows, String::new());
    lines.extend(output);
    lines.extend(bottom);
    lines
}

/// Renders what takes the place of the verdict, if anything does: the agenda if the learner asked for
/// it, or else a summary.
fn cover(session: &Session, rows: usize) -> Option<Vec<String>> {
    let mut lines = if session.agenda_panel == AgendaPanel::Requested {
        super::agenda::requested(session, session.agenda.as_ref()?, rows)
    } else {
        super::summary::screen(session, rows)?
    };
    lines.resize(rows, String::new());
    Some(lines)
}

fn main_lines(session: &Session, rows: usize) -> Vec<String> {
    if let Some(passed) = &session.passed {
        pass::lines(session, passed, rows)
    } else if session.finished {
        markdown::lines(&session.farewell, session.size.width, &session.style)
    } else if let Some(reminder) = session.request_reminder()
        && session.current.verdict.is_none()
        && session.current.read_error.is_none()
    {
        before_request(session, &reminder, rows)
    } else if session.is_not_started() && session.item().has_dashboard() {
        new_incident(session, rows)
    } else if session.is_not_started() {
        not_started(session, rows)
    } else if session.is_at_start() && session.has_statement() {
        error_and_statement(session, rows)
    } else {
        part_pass::lines(session, rows)
            .unwrap_or_else(|| with_verdict(session, Rows::default(), rows).lines)
    }
}

/// Renders the statement of a stage that waits for the learner to start it.
fn before_request(session: &Session, reminder: &Notice, rows: usize) -> Vec<String> {
    let mut above = Rows::default();
    if let Some(blocker) = previous_stage_reminder(session) {
        above.add(session, &blocker);
    }
    above.lines.extend(notice::full_width(session, reminder));

    task::with_statement(session, above, rows)
}

/// The tests can't run, but the learner can already read the statement.
fn error_and_statement(session: &Session, rows: usize) -> Vec<String> {
    let mut above = with_verdict(session, Rows::default(), rows);
    if session.is_extra(session.item()) {
        let purpose = "for the whole task, or n to return to your roadmap";
        above.add(session, &Notice::info("").press(Action::Inspect, purpose));
    }

    task::with_statement(session, above, rows)
}

/// Renders the bottom of the body: a confirmation prompt if there is one, and otherwise the hint,
/// the notice and the line about a stage's check.
fn bottom(session: &Session, rows: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

    if let Some(Overlay::Confirm(question)) = &session.overlay {
        let question = question_text(session, question);
        return clip(style.marked(Mark::Attention, &question, width), rows);
    }

    let mut last_lines = Vec::from_iter(notice::outcome(session));
    last_lines.extend(stage_check::line(session));

    let room = rows.saturating_sub(last_lines.len());
    let notice_lines = [notice_lines(session, room), last_lines].concat();

    // The learner asked for the hint, so it only yields to the notice.
    let hint_rows = rows.saturating_sub(notice_lines.len());
    let mut lines = hints::shown(session, hint_rows);
    if !lines.is_empty() && lines.len() < hint_rows {
        lines.insert(0, String::new());
    }

    lines.extend(notice_lines);
    clip(lines, rows)
}

fn notice_lines(session: &Session, rows: usize) -> Vec<String> {
    let Some(notice) = &session.notice else {
        return Vec::new();
    };
    if layout::is_notice_cut(session) {
        let spare_rows = rows.saturating_sub(layout::failure_rows(session));
        return notice::within(session, notice, spare_rows.max(1));
    }

    let lines = [vec![String::new()], notice::full_width(session, notice)].concat();
    clip(lines, rows)
}

fn question_text(session: &Session, question: &Question) -> String {
    match question {
        Question::Reset(preview) => reset_question(preview),
        Question::Join(offer) => join_question(session, offer),
        Question::MoveOn => format!(
            "You haven't passed {} yet. Leave it for later, or skip it? A skip doesn't count as a \
             pass, and u undoes it. (n/s)",
            session.item().name
        ),
        Question::SkipAhead(stage) => skip_ahead_question(session, stage),
        Question::SkipLastStage => format!(
            "No later stage on your roadmap builds on {}. Skip it? Your code stays as it is, and u \
             undoes the skip. (y/n)",
            session.item().name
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
        Question::ShowSolution => invocation::message(&session.solution_question()).into_owned(),
        Question::Undo { text } => format!("{text} (y/n)"),
        Question::Review(review) => format!(
            "Review {} from scratch? You passed it {}. Your solution will be saved, and the \
                 exercise stays completed. (y/n)",
            standard_names::label(&review.name, &review.title),
            match review.days_since_pass {
                0 => "today".into(),
                days => format!("{} ago", count(days, "day")),
            }
        ),
        Question::Mock(mock) => format!(
            "Start a {}? The clock starts right away. (y/n)",
            agenda::mock(mock)
        ),
    }
}

/// Asks whether to take a later stage's starting code, and says where that leads.
fn skip_ahead_question(session: &Session, stage: &str) -> String {
    let question = if session.is_at_open_stage() {
        format!(
            "Skip {}, and get the starting code for {stage}? You continue with your roadmap's next \
             exercise, which may be outside this project.",
            session.item().name
        )
    } else {
        format!("Switch the project to the starting code for {stage}?")
    };
    format!("{question} {SWITCH_TERMS}")
}

fn clip(mut lines: Vec<String>, rows: usize) -> Vec<String> {
    if lines.len() > rows && lines.first().is_some_and(String::is_empty) {
        lines.remove(0);
    }
    lines.truncate(rows);
    lines
}

fn not_started(session: &Session, rows: usize) -> Vec<String> {
    let mut offers = Vec::new();
    offers.extend(starting_code_offer(session).or_else(|| previous_stage_reminder(session)));
    offers.extend(patch_offer(session));
    task::opening(session, &offers, rows)
}

fn join_question(session: &Session, offer: &StartingCode) -> String {
    let project_dir = |project: &str| paths::shown(format!("{PROJECTS}/{project}"));
    let own_dir = paths::shown(&session.item().path);

    let question = match (&offer.reason, &offer.with_companion) {
        (JoinReason::Companion { project, .. }, _) => format!(
            "{} has your own code. Switch to the reference?",
            project_dir(project)
        ),
        (_, Some(project)) => format!(
            "Switch both {own_dir} and {} to the course's code?",
            project_dir(project)
        ),
        (_, None) => format!("{own_dir} has your own code. Switch to the starting code?"),
    };
    format!("{question} {SWITCH_TERMS}")
}

fn starting_code_offer(session: &Session) -> Option<Notice> {
    let note = Note::StartingCode(session.current.details.code_offers.start.clone()?);
    Some(Notice::note(&note))
}

fn patch_offer(session: &Session) -> Option<Notice> {
    let note = Note::Patch(session.current.details.code_offers.patch.clone()?);
    Some(Notice::note(&note))
}

/// Says where the help is for an earlier part that fails.
fn broken_part_remark(session: &Session) -> Option<Notice> {
    if key_row::is_taken(session) {
        return None;
    }

    let broken = session.broken_part()?;
    let current = session.current_part()?;
    let purpose = format!("for the rules and hints of part {broken}");
    Some(Notice::info(format!("You are at part {current}.")).press(Action::Everything, &purpose))
}

/// Says which stage blocks the current one. It is short enough to stay above a failure, which it may explain.
fn previous_stage_reminder(session: &Session) -> Option<Notice> {
    let previous = session.sequence.blocked_by(&session.item().name)?;
    let reminder = Notice::warn(format!("This stage builds on {previous}."));

    Some(match session.current.details.code_offers.start {
        Some(_) => reminder.press(Action::Join, "to get the starting code"),
        None => reminder.and("Pass that first."),
    })
}

/// Renders the instructions for an incident that hasn't been started, above its failing tests.
fn new_incident(session: &Session, rows: usize) -> Vec<String> {
    let has_new_chapter =
        session.item().chapter.is_some() && session.is_new_chapter(session.current.item);
    let chapter = if has_new_chapter {
        ", or t for the chapter"
    } else {
        ""
    };
    let message = format!(
        "You are on call. Press i for the dashboard{chapter}. The alert is in the file {}, and \
         {RUNBOOK} is next to it. Mitigate before you debug: `backlings inspect {} --actions` lists \
         what you can do right now.",
        file::direction(session),
        session.item().name
    );

    let style = &session.style;
    let width = session.size.width;

    let mut lines = style.marked(Mark::Current, &invocation::message(&message), width);
    lines.push(String::new());

    let above = Rows {
        lines,
        names_key: true,
    };
    with_verdict(session, above, rows).lines
}

/// Fills the `rows` below the lines `above` with the status of the run, followed by its first failure
/// or else the latest verdict.
fn with_verdict(session: &Session, mut shown: Rows, rows: usize) -> Rows {
    let style = &session.style;
    let width = session.size.width;
    let own_rows = rows.saturating_sub(shown.lines.len());

    if let Work::Judging {
        step: Some(JudgeStep::Regressions { passed, .. } | JudgeStep::Soak { passed }),
        ..
    } = session.work
    {
        shown
            .lines
            .extend(own_tests_passed(session, passed, own_rows));
        return shown;
    }

    if let Some(number) = session.current.unconfirmed_part
        && session.is_confirming_part()
    {
        shown.lines.push(verdict::part_tests_passed(number, style));
    }
    shown.lines.extend(status_lines(session, own_rows));
    if let Some(read_error) = &session.current.read_error {
        let text = sanitize::one_line(&invocation::message(&read_error.text), &Style::plain());
        shown.lines.extend(style.marked(Mark::Failed, &text, width));
        shown.names_key |= read_error.names_key;
        return shown;
    }

    if let Some(remark) = remark(session, own_rows) {
        shown.add(session, &remark);
    }

    let height = rows.saturating_sub(shown.lines.len());
    if let Some(failure) = session.early_failure() {
        shown
            .lines
            .extend(verdict::failure(failure, width, Some(height), style));
    } else if let Some((wait, remaining)) = session.wait() {
        let lines = verdict::wait(wait, remaining, width, Some(height), style);
        shown.lines.extend(lines);
    } else if let Some(judged) = &session.current.verdict {
        let more = if key_row::is_taken(session) || shown.names_key {
            ""
        } else {
            "press a to see everything"
        };
        let viewport = Viewport {
            width: Some(width),
            height: Some(height),
            more,
        };
        shown
            .lines
            .extend(verdict_lines(session, &judged.view(), viewport));
    } else if session.is_busy() && session.has_statement() {
        let lines = task::with_statement(session, shown, rows);
        return Rows {
            lines,
            names_key: true,
        };
    }
    shown
}

/// Renders a verdict. During a run, it is dimmed so that it isn't mistaken for the result of this save.
fn verdict_lines(session: &Session, view: &View<'_>, viewport: Viewport) -> Vec<String> {
    let style = &session.style;
    if !session.is_busy() {
        return verdict::lines(view, viewport, style);
    }

    let stale_lines = verdict::lines(view, viewport, &style.without_color());
    Vec::from_iter(stale_lines.iter().map(|line| style.paint(Tone::Dim, line)))
}

/// Returns the most important thing to know before reading the verdict, if there is one.
fn remark(session: &Session, rows: usize) -> Option<Notice> {
    let fits = |remark: &Notice| {
        notice::full_width(session, remark).len() + layout::failure_rows(session) <= rows
    };

    stage_check::remark(session)
        .filter(fits)
        .or_else(|| starting_code_offer(session).filter(fits))
        .or_else(|| previous_stage_reminder(session))
        .or_else(|| starting_code_offer(session))
        .or_else(|| broken_part_remark(session))
        .or_else(|| session.request_reminder())
}

/// Renders a run that has passed the exercise's own tests and is busy with the others.
fn own_tests_passed(session: &Session, passed: usize, rows: usize) -> Vec<String> {
    let style = &session.style;

    let headline = verdict::own_tests_passed(session.item().noun(), passed, style);
    let mut lines = vec![headline, String::new()];
    lines.extend(status(session).map(|status| style.strong(Tone::Info, status)));

    if let Some(failure) = session.early_failure() {
        lines.push(String::new());
        let height = rows.saturating_sub(lines.len());
        lines.extend(verdict::failure(
            failure,
            session.size.width,
            Some(height),
            style,
        ));
    }
    lines
}

/// Renders what the judge is doing, if anything.
fn status_lines(session: &Session, rows: usize) -> Vec<String> {
    let Some(mut status) = status(session) else {
        return Vec::new();
    };
    let has_news = session.early_failure().is_some() || session.wait().is_some();
    let has_result = session.current.verdict.is_some() || has_news;
    if has_result && !has_news {
        status.push_str(" (previous result below)");
    }

    let status = session.style.strong(Tone::Info, status);
    let mut lines = text::fold_hanging(&status, session.size.width);
    if has_result && rows > 6 {
        lines.push(String::new());
    }
    lines
}

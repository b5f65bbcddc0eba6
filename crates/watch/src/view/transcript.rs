//! Renders the session as lines that are only ever appended, for a pipe or a screen reader.

use std::sync::Arc;

use backlings_base::paths;
use backlings_diagnosis::ExplainedMain;
use backlings_judge::{JudgeStep, Wait};
use backlings_study::note::{Audience, Note};
use backlings_ui::verdict::{self, Viewport};
use backlings_ui::{Style, markdown, note, output, own_main, sanitize};

use super::pass;
use super::stage_check::describe_failure;
use crate::session::{Judged, NOT_RUN_ON_SAVE, Notice, Pass, Session, Work};

/// Follows any message that names a key.
const NO_KEYS: &str = "Keys only work in full-screen mode.";

/// The verdict repeats the first failure in full.
const FAILURE_ROWS: usize = 12;

/// Remembers what has been printed.
#[derive(Default)]
pub(crate) struct Transcript {
    /// The exercise's name and path.
    exercise: (String, String),
    verdict: Option<Arc<Judged>>,
    main: Option<Arc<ExplainedMain>>,
    read_error: Option<Notice>,
    /// The rules of the latest part.
    rules: String,
    /// The latest line about a stage's check.
    check: Option<String>,
    findings: Findings,
    is_building: bool,
    is_finished: bool,
}

/// What has been printed about a run in progress.
#[derive(Default)]
struct Findings {
    run: u64,
    has_failure: bool,
    /// The test whose wait was printed last, and what it expects.
    wait: Option<(Option<String>, String)>,
    has_last_part: bool,
}

impl Transcript {
    /// Returns the lines about whatever has changed since the last call. The session must be told
    /// once they have been printed.
    pub(crate) fn lines(&mut self, session: &Session) -> Vec<String> {
        if let Some(pass) = &session.passed
            && pass.moved
        {
            let mut lines = pass_lines(session, pass);
            lines.extend(notice(session));
            return lines;
        }

        let mut lines = super::summary::transcript(session);
        let item = session.item();
        let is_new_exercise = update(&mut self.exercise, (item.name.clone(), item.path.clone()));
        if is_new_exercise {
            lines.extend(introduction(session));
        }

        let is_building = matches!(
            session.work,
            Work::Judging {
                step: Some(JudgeStep::Dependencies { .. }),
                ..
            }
        );
        if is_building && !self.is_building {
            lines.extend(super::status::status(session));
        }
        self.is_building = is_building;

        let is_new_error = update(&mut self.read_error, session.current.read_error.clone());
        if is_new_error && let Some(error) = &self.read_error {
            lines.extend(notice_lines(error));
        }
        lines.extend(self.new_findings(session));
        lines.extend(self.new_result(session));
        lines.extend(self.new_main_output(session));
        lines.extend(self.new_rules(session));
        lines.extend(self.new_check(session));
        lines.extend(notice(session));

        if session.finished && !self.is_finished {
            let ending = super::summary::ending_transcript(session);
            lines.extend(ending.unwrap_or_else(|| prose(&session.farewell, session)));
        }
        self.is_finished = session.finished;
        lines
    }

    /// These only help if the verdict is some time away, which it isn't in a puzzle.
    fn new_findings(&mut self, session: &Session) -> Vec<String> {
        let Work::Judging { id, ref step, .. } = session.work else {
            return Vec::new();
        };
        let is_ending = matches!(step, Some(JudgeStep::Testing { done, total }) if done == total);
        if is_ending || !session.item().edits_project() || session.is_not_started() {
            return Vec::new();
        }

        let printed = &mut self.findings;
        if printed.run != id {
            *printed = Findings {
                run: id,
                ..Findings::default()
            };
        }

        let style = &session.style;
        let width = output::columns().unwrap_or(usize::MAX);
        if let Some(failure) = session.early_failure()
            && update(&mut printed.has_failure, true)
        {
            let mut lines = message("First failure, while the tests go on:");
            lines.extend(verdict::failure(failure, width, Some(FAILURE_ROWS), style));
            return lines;
        }
        if let Some((explained, remaining)) = session.wait()
            && let Wait { test, expected, .. } = &explained.wait
            && update(&mut printed.wait, Some((test.clone(), expected.clone())))
        {
            return verdict::wait(explained, remaining, width, None, style);
        }

        // Any other part's pass comes with the next part's rules.
        if let Some(number) = session.current.unconfirmed_part
            && number == session.current.details.parts.len()
            && update(&mut printed.has_last_part, true)
        {
            return message(&format!(
                "Part {number} passes its tests. Testing the earlier parts."
            ));
        }
        Vec::new()
    }

    fn new_result(&mut self, session: &Session) -> Vec<String> {
        let Some(judged) = &session.current.verdict else {
            return Vec::new();
        };

        let printed = self.verdict.replace(Arc::clone(judged));
        if printed.is_some_and(|printed| Arc::ptr_eq(&printed, judged)) {
            return Vec::new();
        }
        result(session, judged)
    }

    fn new_check(&mut self, session: &Session) -> Vec<String> {
        let text = if let Some(judged) = session.failed_check() {
            let stage = &judged.verdict.exercise;
            let instruction = format!("Run `backlings watch --plain {stage}` to go there");
            Some(describe_failure(&judged.verdict, &instruction))
        } else {
            let check = session.running_check.as_ref();
            check.map(|check| format!("Checking {} in the background.", check.stage))
        };

        let is_new = update(&mut self.check, text);
        match &self.check {
            Some(text) if is_new => message(text),
            _ => Vec::new(),
        }
    }

    fn new_main_output(&mut self, session: &Session) -> Vec<String> {
        const MAX_ROWS: usize = 100;

        let Some(main) = &session.main else {
            return Vec::new();
        };
        let Some(run) = &main.run else {
            return Vec::new();
        };
        let printed = self.main.replace(Arc::clone(run));
        if printed.is_some_and(|printed| Arc::ptr_eq(&printed, run)) {
            return Vec::new();
        }

        let mut lines = Vec::new();
        // After a pass, the next exercise has already been introduced.
        if main.item != session.current.item {
            lines.push(format!("From {}:", session.items[main.item].name));
        }
        let width = output::columns().unwrap_or(usize::MAX);
        lines.extend(own_main::lines(run, width, MAX_ROWS, &session.style));
        lines
    }

    /// A practical problem's next rules only arrive once the part's pass has been recorded.
    fn new_rules(&mut self, session: &Session) -> Vec<String> {
        let details = &session.current.details;
        if let Some(passed) = session.current.passed_part
            && let Some(rules) = details.rules.get(passed)
            && update(&mut self.rules, rules.clone())
        {
            let part = &details.parts[passed];
            let how_to_try = match session.how_to_try(passed) {
                Some(line) => format!("{line}\n\n"),
                None => String::new(),
            };
            let text = format!("Part {passed} passed. {how_to_try}Next: {part}\n\n{rules}");
            return prose(&text, session);
        }
        Vec::new()
    }
}

/// Stores `value`, and returns whether it differs from the one that was remembered.
fn update<T: PartialEq>(remembered: &mut T, value: T) -> bool {
    let is_new = *remembered != value;
    *remembered = value;
    is_new
}

fn pass_lines(session: &Session, pass: &Pass) -> Vec<String> {
    let name = &session.items[pass.item].name;

    let mut lines = pass::verdict_lines(session, pass);
    if pass.judged.names_key() {
        lines.extend(message(NO_KEYS));
    }
    if let Some(how_to_try) = &pass.how_to_try {
        lines.extend(prose(how_to_try, session));
    }
    lines.push(String::new());
    lines.extend(prose(&pass.after.with_answer_command(name), session));
    lines
}

fn notice(session: &Session) -> Vec<String> {
    match &session.notice {
        Some(notice) => notice_lines(notice),
        None => Vec::new(),
    }
}

fn introduction(session: &Session) -> Vec<String> {
    let item = session.item();
    let details = &session.current.details;

    let mut lines = message(&format!("Exercise {}: {}", item.name, item.title));
    let is_new = session.is_at_start() || (item.runs_on_request && !session.is_done(item));
    if is_new && !details.statement.is_empty() {
        lines.push(String::new());
        lines.extend(prose(markdown::without_title(&details.statement), session));
        lines.push(String::new());
    }

    for (id, _) in &details.reading {
        lines.extend(message(&format!(
            "A chapter comes first: `backlings read {id}`."
        )));
    }
    if let Some(offer) = details.code_offers.start.clone().map(Note::StartingCode) {
        lines.extend(message(&note::render(&offer, Audience::CommandLine)));
    }

    let subcommand = if item.has_dashboard() {
        "inspect"
    } else {
        "show"
    };
    lines.push(format!("Edit {}", paths::shown(&item.path)));
    if item.runs_on_request {
        lines.extend(message(&format!(
            "{NOT_RUN_ON_SAVE} Run `backlings run {}` to build and test your image.",
            item.name
        )));
    }
    lines.extend(message(&format!(
        "For help, run `backlings {subcommand}`, `backlings read` or `backlings hint`."
    )));
    lines
}

/// Renders a verdict and, after a pass, the command that moves on.
fn result(session: &Session, judged: &Judged) -> Vec<String> {
    if session.is_not_started() {
        return message("Not started.");
    }

    let view = &judged.view();
    let width = output::columns();
    let viewport = Viewport {
        width,
        height: Some(verdict::scrolling_height(view, width, output::rows())),
        more: "use the run command with --all to see everything",
    };

    let mut lines = verdict::lines(view, viewport, &session.style);
    if judged.names_key() {
        lines.extend(message(NO_KEYS));
    }
    if let Some(pass) = &session.passed
        && let Some(next) = pass.next
    {
        let name = &session.items[next].name;
        lines.extend(message(&format!(
            "To move on, run `backlings watch --plain {name}`."
        )));
    }
    lines
}

fn prose(text: &str, session: &Session) -> Vec<String> {
    markdown::lines(text, output::page(), &session.style)
}

fn message(text: &str) -> Vec<String> {
    output::paragraph(&sanitize::one_line(text, &Style::plain()))
}

fn notice_lines(notice: &Notice) -> Vec<String> {
    if notice.names_key {
        return message(&format!("{} {NO_KEYS}", notice.text));
    }
    message(&notice.text)
}

//! `backlings watch`: starts watch mode.

use backlings_base::exit::{Exit, bail_usage};
use backlings_study::agenda::Agenda;
use backlings_study::interview::{Mock, MockKind};
use backlings_study::labs;
use backlings_ui::terminal::Terminal;
use backlings_ui::{agenda, output};
use backlings_watch::{End, Summary, WatchContext};
use backlings_workspace::Context;
use jiff::Timestamp;

use super::shared::options::Global;
use super::shared::{interview_result, open};

/// The name under which the offer of the Go exercises is recorded as seen.
const GO_OFFER: &str = "go_exercises";

/// Options for `backlings watch`.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct Options {
    /// Name or path of the exercise to start with [default: the current exercise]
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::exercises))]
    exercise: Option<String>,
    /// Stay on an exercise after it passes, until you press `n`
    #[arg(long)]
    no_advance: bool,
    /// Poll for file changes four times per second (for network and container file systems)
    #[arg(long)]
    poll: bool,
    /// Command to open files with; supports the placeholders {file}, {line} and {column}
    #[arg(long, value_name = "COMMAND")]
    edit_cmd: Option<String>,
    /// Open each exercise in your editor as you reach it (never in a terminal editor)
    #[arg(long)]
    auto_open: bool,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    start(global, open::context(global)?, options)
}

/// Runs a mock coding interview that has just begun.
pub(crate) fn interview(global: &Global, context: Context, mock: Mock) -> anyhow::Result<Exit> {
    let current = context.store.progress().current.clone();
    run_interview(global, context, mock, current, Options::default().session())
}

pub(crate) fn start(
    global: &Global,
    mut context: Context,
    options: &Options,
) -> anyhow::Result<Exit> {
    open::adapt_plan(&mut context);
    let word = options.exercise.as_deref();
    let in_cwd = context
        .workspace
        .exercise_containing(&context.course, &context.cwd);
    let named = match word {
        Some(word) => Some(context.exercise(Some(word))?),
        None => in_cwd.or_else(|| context.current()),
    };
    named.map(labs::require_server).transpose()?;
    let start = named.map(|exercise| exercise.name.clone());
    if let Some(reason) = Terminal::unsupported_reason() {
        bail_usage!(
            "{reason}, so watch mode cannot start; use `backlings run` to run the tests once"
        );
    }
    let mut session = backlings_watch::Options {
        start,
        is_named: word.is_some(),
        ..options.session()
    };
    if let Some(mock) = context.mocks().live_coding() {
        let current = context.store.progress().current.clone();
        session.notice = Some("Resumed your mock interview. Press q to leave or end it.".into());
        return run_interview(global, context, mock, current, session);
    }
    session.notice = end_expired_interview(&context).or_else(|| {
        let (course, progress) = (&context.course, context.store.progress());
        // Watch mode has a more specific note for some exercises.
        let has_note =
            named.is_some_and(|it| backlings_study::arrival_note(course, progress, it).is_some());
        backlings_study::servers::reminder(course, progress).filter(|_| !has_note)
    });
    let (workspace, mut context) = (context.workspace.clone(), context);
    loop {
        let go_offer = backlings_report::language::held_back_offer(&context);
        let summary = run_session(global, context, session)?;
        if !matches!(
            summary.end,
            End::InterviewStarted
                | End::Practiced
                | End::LanguageChanged
                | End::VersionChanged
                | End::SequenceChanged
                | End::OrderChanged
        ) {
            exit_if_interrupted(summary.end);
            // This is shown once, so it waits until no other notice can replace it.
            if let Some(offer) = go_offer
                && !workspace.seen_tips().contains(GO_OFFER)
                && workspace.record_tip(GO_OFFER).is_ok()
            {
                output::lines([output::paragraph(&offer), vec![String::new()]].concat())?;
            }
            output::lines(goodbye(summary.agenda.as_ref()))?;
            return Ok(Exit::Passed);
        }
        context = open::again(&workspace, global)?;
        session = options.session();
        match context.mocks().live_coding() {
            // The learner left the interview to resume it later, and has been told how.
            Some(_) if summary.end == End::Practiced => return Ok(Exit::Passed),
            Some(mock) => {
                session.notice = Some("A mock interview was started in another terminal.".into());
                return run_interview(global, context, mock, Some(summary.current), session);
            }
            None if matches!(
                summary.end,
                End::Practiced | End::InterviewStarted | End::VersionChanged
            ) =>
            {
                session.start = Some(summary.current);
            }
            None => {
                // The other terminal may not have replanned yet.
                open::adapt_plan(&mut context);
                session.start = context.current().map(|exercise| exercise.name.clone());
                session.notice = Some(change_notice(summary.end, &context));
            }
        }
    }
}

/// Says why the exercises were loaded again.
fn change_notice(end: End, context: &Context) -> String {
    let progress = context.store.progress();
    let has_plan = progress
        .active_interview_plan(backlings_study::today())
        .is_some();
    match (
        end,
        backlings_study::first_project(&context.course, progress),
    ) {
        (End::LanguageChanged, _) => "The language was changed in another terminal.".into(),
        (End::OrderChanged, _) if has_plan => {
            "Your interview plan comes first. Tab switches between it and the project.".into()
        }
        (End::OrderChanged, Some(project)) => format!(
            "The {project} project now comes first. Press Tab to go back to the roadmap's order."
        ),
        (End::OrderChanged, None) => {
            "You're back in the roadmap's order. Press Tab to put the project first.".into()
        }
        _ => "Your list of exercises was changed in another terminal.".into(),
    }
}

/// Says how far the learner is and what is still due.
fn goodbye(agenda: Option<&Agenda>) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(agenda) = agenda {
        let due = agenda::due(agenda, |_| String::new()).unwrap_or_default();
        let standing = agenda::standing(agenda);
        lines = output::paragraph(format!("{standing}. {due}").trim_end());
    }
    lines.push("Run the same command to continue.".into());
    lines
}

impl Options {
    fn session(&self) -> backlings_watch::Options {
        backlings_watch::Options {
            no_advance: self.no_advance,
            poll: self.poll,
            auto_open: self.auto_open,
            edit_command: self.edit_cmd.clone(),
            ..backlings_watch::Options::default()
        }
    }
}

/// Ends a coding interview whose time ran out while watch mode wasn't running, and returns a notice
/// about it.
fn end_expired_interview(context: &Context) -> Option<String> {
    let mock = context.mocks().running().ok()??;
    if mock.kind != MockKind::Coding || Timestamp::now() <= mock.deadline() {
        return None;
    }
    Some(match interview_result::end(context, &mock) {
        Ok(_) => "Time ran out on your mock interview. Run `backlings mock` for the result.".into(),
        Err(error) => format!("Your mock interview couldn't be ended: {error:#}"),
    })
}

/// Runs an interview in watch mode, then makes `current` the learner's current exercise again.
fn run_interview(
    global: &Global,
    context: Context,
    mock: Mock,
    current: Option<String>,
    mut session: backlings_watch::Options,
) -> anyhow::Result<Exit> {
    session.interview = Some(mock.clone());
    let workspace = context.workspace.clone();
    let summary = run_session(global, context, session)?;
    let mut context = open::again(&workspace, global)?;
    if let Some(current) = current {
        context
            .store
            .update(|progress| progress.set_current(&current))?;
    }
    exit_if_interrupted(summary.end);
    match summary.end {
        End::InterviewOver => output::lines(interview_result::end(&context, &mock)?)?,
        _ => output::lines([
            "The interview is still in progress, and the clock keeps running.",
            "Run `backlings` to resume it, or `backlings mock end` to end it.",
        ])?,
    }
    Ok(Exit::Passed)
}

fn run_session(
    global: &Global,
    mut context: Context,
    mut options: backlings_watch::Options,
) -> anyhow::Result<Summary> {
    open::write_index(&context);
    if let Some(start) = &options.start {
        context.select_working_version(start);
    }
    options.track.clone_from(&global.track);
    let width = u16::try_from(Terminal::size().width).ok();
    let judge = context.judge()?.with_width(width);
    Ok(backlings_watch::run(WatchContext {
        workspace: context.workspace,
        store: context.store,
        course: context.course,
        judge,
        options,
    })?)
}

/// Follows the shell convention of 128 + the signal number. The terminal has already been restored.
fn exit_if_interrupted(end: End) {
    match end {
        End::Signal(number) => std::process::exit(128 + i32::from(number)),
        End::TerminalClosed => std::process::exit(129),
        End::Quit
        | End::Practiced
        | End::LanguageChanged
        | End::VersionChanged
        | End::SequenceChanged
        | End::OrderChanged
        | End::InterviewStarted
        | End::InterviewOver => {}
    }
}

//! `backlings watch`: starts watch mode.

use backlings_base::exit::{Exit, bail_usage};
use backlings_base::logging::LogError;
use backlings_course::Exercise;
use backlings_study::agenda::Agenda;
use backlings_study::interview::{Mock, MockKind};
use backlings_study::labs;
use backlings_ui::terminal::Terminal;
use backlings_ui::{agenda, output};
use backlings_watch::{End, Presentation};
use backlings_workspace::interviews::Mocks;
use backlings_workspace::setup::{self, AutoOpen, Settings};
use backlings_workspace::{Context, Workspace, reading};
use jiff::Timestamp;

use super::shared::options::Global;
use super::shared::{git_repository, interview_result, open, script_consent};

/// The name under which the offer of the Go exercises is recorded as seen.
const GO_OFFER: &str = "go_exercises";

/// The signal that a process gets when its terminal is closed.
const SIGHUP: i32 = 1;

/// What to run instead of full-screen watch mode.
pub(crate) const WITHOUT_TERMINAL: &str =
    "use `backlings watch --plain` to test every save, or `backlings run` to test once";

/// Options for `backlings watch`.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct Options {
    /// Name or path of the exercise to start with [default: the current exercise]
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::exercises))]
    exercise: Option<String>,
    /// Stay on an exercise after it passes, until you press `n`
    #[arg(long, overrides_with = "advance")]
    no_advance: bool,
    /// Go to the next exercise after a pass, whatever backlings.toml says
    #[arg(long)]
    advance: bool,
    /// Poll for file changes four times per second (for network and container file systems)
    #[arg(long, overrides_with = "no_poll")]
    poll: bool,
    /// Rely on file system events, whatever backlings.toml says
    #[arg(long)]
    no_poll: bool,
    /// Command to open files with; supports the placeholders {file}, {line} and {column}
    /// [default: $BACKLINGS_EDIT_CMD, or else your editor]
    #[arg(long, value_name = "COMMAND")]
    edit_cmd: Option<String>,
    /// Open each exercise in your editor as you reach it (never in a terminal editor)
    #[arg(long, overrides_with = "no_auto_open")]
    auto_open: bool,
    /// Only open an exercise when you press `o`, whatever backlings.toml says
    #[arg(long)]
    no_auto_open: bool,
    /// Print each result without moving the cursor or reading keys (for pipes and screen readers)
    #[arg(long)]
    plain: bool,
}

impl Options {
    /// Overrides the workspace's settings with the flags.
    fn apply_to(&self, mut settings: Settings, presentation: Presentation) -> Settings {
        // A script or a coding assistant that runs backlings mustn't take the editor's focus.
        let is_unattended = match presentation {
            Presentation::FullScreen => false,
            Presentation::Plain => settings.auto_open == AutoOpen::InEditor,
            Presentation::Once => true,
        };
        if self.auto_open {
            settings.auto_open = AutoOpen::Always;
        } else if self.no_auto_open || is_unattended {
            settings.auto_open = AutoOpen::Never;
        }

        settings.advance = self.advance || settings.advance && !self.no_advance;
        settings.poll = self.poll || settings.poll && !self.no_poll;
        settings
    }
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let presentation = if options.plain {
        Presentation::Plain
    } else {
        Presentation::default()
    };
    start(global, options, presentation)
}

/// Starts watch mode or, if the terminal doesn't allow that, prints the current exercise.
pub(crate) fn by_default(global: &Global) -> anyhow::Result<Exit> {
    let presentation = match Terminal::unsupported_reason() {
        Some(_) => Presentation::Once,
        None => Presentation::default(),
    };
    start(global, &Options::default(), presentation)
}

/// Runs a mock coding interview that has just begun.
pub(crate) fn interview(global: &Global, context: Context, mock: Mock) -> anyhow::Result<Exit> {
    let (settings, _) = setup::read_settings(&context.workspace);
    let session = backlings_watch::Options {
        interview: Some(mock),
        settings,
        ..Default::default()
    };
    run_session(global, context, session)
}

fn start(global: &Global, options: &Options, presentation: Presentation) -> anyhow::Result<Exit> {
    let mut context = open::context(global)?.into_inner();
    let word = options.exercise.as_deref();
    let unsupported_reason = match presentation {
        Presentation::FullScreen => Terminal::unsupported_reason(),
        Presentation::Plain | Presentation::Once => None,
    };

    // The plan decides the current exercise, but a usage error must leave it as it is.
    let is_unknown_name = word.is_some() && context.exercise(word).is_err();
    if unsupported_reason.is_none() && !is_unknown_name {
        open::adapt_plan(&mut context);
    }

    let exercise = first_exercise(&context, word)?;
    if let Some(exercise) = exercise {
        labs::require_server(exercise)?;
    }
    if let Some(reason) = unsupported_reason {
        bail_usage!("{reason}, so watch mode cannot start; {WITHOUT_TERMINAL}");
    }
    if let Some(exercise) = exercise {
        script_consent::ask(&context, exercise)?;
    }

    let (settings, ignored_settings) = setup::read_settings(&context.workspace);
    let mut session_options = backlings_watch::Options {
        presentation,
        start: exercise.map(|exercise| exercise.name.clone()),
        is_named: word.is_some(),
        settings: options.apply_to(settings, presentation),
        edit_command: options.edit_cmd.clone(),
        ..Default::default()
    };

    if let Some(mock) = Mocks::of(&context).live_coding() {
        session_options.interview = Some(mock);
        session_options.notice = Some("Resumed your mock interview.".into());
        return run_session(global, context, session_options);
    }

    let mut warnings = Vec::new();
    warnings.extend(end_expired_interview(&context));
    warnings.extend(ignored_settings.iter().map(ToString::to_string));
    session_options.notice = opening_notice(&context, exercise, presentation, &warnings)?;
    run_session(global, context, session_options)
}

/// Returns the exercise that `word` names, or else the one in the working directory or the current one.
fn first_exercise<'a>(
    context: &'a Context,
    word: Option<&str>,
) -> anyhow::Result<Option<&'a Exercise>> {
    if word.is_some() {
        return Ok(Some(context.exercise(word)?));
    }

    let in_cwd = context
        .workspace
        .exercise_containing(&context.course, &context.cwd);
    Ok(in_cwd.or_else(|| context.current()))
}

/// Returns the most important notice, because the first screen only has room for one.
fn opening_notice(
    context: &Context,
    exercise: Option<&Exercise>,
    presentation: Presentation,
    warnings: &[String],
) -> anyhow::Result<Option<String>> {
    if !warnings.is_empty() {
        return Ok(Some(warnings.join(" ")));
    }
    if presentation == Presentation::FullScreen
        && let Some(notice) = git_repository::offer(context)?
    {
        return Ok(Some(notice));
    }

    // Watch mode has a more specific note for some exercises.
    let course = &context.course;
    let progress = context.store.progress();
    if let Some(exercise) = exercise
        && backlings_study::arrival_note(course, progress, exercise).is_some()
    {
        return Ok(None);
    }
    Ok(backlings_study::servers::reminder(course, progress))
}

/// Says how far the learner is and what is still due.
fn goodbye(agenda: Option<&Agenda>, presentation: Presentation) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(agenda) = agenda {
        let due = agenda::due(agenda).unwrap_or_default();
        let standing = agenda::standing(agenda);
        lines = output::paragraph(format!("{standing}. {due}").trim_end());
    }
    lines.push("Run the same command to continue.".into());
    if presentation == Presentation::Once {
        lines.push("To test every save, run `backlings watch --plain`.".into());
    }
    lines
}

/// Ends a coding interview whose time ran out while watch mode wasn't running, and returns a notice
/// about it.
fn end_expired_interview(context: &Context) -> Option<String> {
    let mock = Mocks::of(context)
        .running()
        .log_error("looking for a mock interview")??;
    if mock.kind != MockKind::Coding || Timestamp::now() <= mock.deadline() {
        return None;
    }
    Some(match interview_result::end(context, &mock) {
        Ok(_) => "Time ran out on your mock interview. Run `backlings mock` for the result.".into(),
        Err(error) => format!("Your mock interview couldn't be ended: {error:#}"),
    })
}

/// Runs watch mode, and then prints an interview's result or says goodbye.
fn run_session(
    global: &Global,
    context: Context,
    mut options: backlings_watch::Options,
) -> anyhow::Result<Exit> {
    options.track.clone_from(&global.track);
    let workspace = context.workspace.clone();
    let reopen = || open::again(&workspace, global);
    let may_offer_go = backlings_report::language::new_versions_offer(&context).is_some();
    let presentation = options.presentation;

    let summary = backlings_watch::run(context, options, &reopen)?;
    match (summary.end, summary.interview) {
        (End::Signal(number), _) => super::exit_for_signal(number.into()),
        (End::TerminalClosed, _) => super::exit_for_signal(SIGHUP),
        // `backlings mock` has told the learner how to resume it.
        (End::InterviewLeft, _) => {}
        (End::InterviewOver, Some(mock)) => {
            output::lines(interview_result::end(&reopen()?, &mock)?)?;
        }
        (End::Quit, Some(_)) => output::lines([
            "The interview is still in progress, and the clock keeps running.",
            "Run `backlings` in a terminal to resume it, or `backlings mock end` to end it.",
        ])?,
        (End::Quit | End::InterviewOver, None) => {
            // This is shown once, so it waits until no other notice can replace it.
            if may_offer_go {
                offer_go_once(global, &workspace)?;
            }
            output::lines(goodbye(summary.agenda.as_ref(), presentation))?;
        }
    }
    Ok(Exit::Passed)
}

fn offer_go_once(global: &Global, workspace: &Workspace) -> anyhow::Result<()> {
    if reading::seen_tips(workspace).contains(GO_OFFER) {
        return Ok(());
    }
    let context = open::again(workspace, global)?;
    let Some(offer) = backlings_report::language::new_versions_offer(&context) else {
        return Ok(());
    };

    // An offer that can't be recorded would be repeated every time.
    let recorded = reading::record_tip(workspace, GO_OFFER)
        .log_error("recording the offer of the Go exercises");
    if recorded.is_none() {
        return Ok(());
    }

    let mut lines = output::paragraph(&offer);
    lines.push(String::new());
    output::lines(lines)
}

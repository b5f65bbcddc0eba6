//! `backlings run`: judges one exercise and prints the verdict.

use anyhow::Context as _;
use backlings_base::exit::{Exit, UsageError, bail_usage};
use backlings_base::supervise::Cancel;
use backlings_course::{Exercise, RealCheck, Runtime};
use backlings_diagnosis::{explain, explain_step};
use backlings_judge::{
    Judge, Sources, StageScope, TestFilter, TestPlan, Verdict, VerdictKind, disk_use,
};
use backlings_ops::real_tools::{Outcome, Report, Request, run_stage};
use backlings_progress::Progress;
use backlings_study::note::Note;
use backlings_study::passed_parts;
use backlings_ui::status_line::StepLine;
use backlings_ui::verdict::{self, View, ViewOptions, Viewport};
use backlings_ui::{Style, output, real_report};
use backlings_workspace::interviews::Mocks;
use backlings_workspace::judging::{self, Annotated, RecordStatus};
use backlings_workspace::{Context, answers, projects, setup};
use serde::Serialize;

use super::shared::json::VerdictJson;
use super::shared::options::{Format, FormatOption, Global};
use super::shared::real_json::RealJson;
use super::shared::verdict_exit::attempt_exit;
use super::shared::{interview_help, open, script_consent};

/// The signal that Ctrl-C sends.
const SIGINT: i32 = 2;

/// Options for `backlings run`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise name or path [default: the current exercise]
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::exercises))]
    exercise: Option<String>,
    /// Show every failure in full, and the output of passing tests
    #[arg(long)]
    all: bool,
    /// Run only the tests whose names contain FILTER, and show their full output; passing them
    /// doesn't complete the exercise
    #[arg(long, value_name = "FILTER")]
    test: Option<String>,
    /// Run each randomized test with only this seed, to reproduce a failure; the result is not
    /// recorded
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Also try your files with the real tool that the exercise simulates, such as Terraform
    #[arg(long, conflicts_with_all = ["test", "seed"])]
    real: bool,
    #[command(flatten)]
    format: FormatOption,
}

impl Options {
    fn shows_everything(&self) -> bool {
        self.all || self.test.is_some()
    }
}

/// The results of one run.
struct Attempt {
    sources: Sources,
    annotated: Annotated,
    status: RecordStatus,
    view_options: ViewOptions,
    /// The result of `--real`.
    real: Option<Report>,
}

impl Attempt {
    fn view(&self, format: Format) -> View<'_> {
        View {
            verdict: &self.annotated.verdict,
            notes: &self.annotated.notes,
            audience: format.audience(),
            options: self.view_options.clone(),
        }
    }

    fn exit(&self) -> Exit {
        let exit = attempt_exit(&self.annotated.verdict, self.status);
        let real_outcome = self.real.as_ref().map(|real| &real.outcome);
        match (exit, real_outcome) {
            (_, Some(Outcome::Environment(_))) => Exit::Environment,
            (Exit::Passed, Some(Outcome::Failed | Outcome::Unsupported(_))) => Exit::NotPassed,
            (exit, _) => exit,
        }
    }
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let format = options.format.format;
    let mut context = open::for_editing(global)?;
    let named = projects::exercise_to_open(&context, options.exercise.as_deref(), "run")?;
    let exercise = answers::working_version(&context, named);
    check_options(&context, &exercise, options)?;
    if format == Format::Text {
        script_consent::ask(&context, &exercise)?;
    }

    setup::install_version(&context.workspace, &context.course, &exercise)?;
    let sources = match open_sources(&context, &exercise) {
        Ok(sources) => sources,
        Err(error) if format == Format::Json => {
            output::json(&VerdictJson::environment_error(
                &exercise.name,
                error.to_string(),
            ))?;
            return Ok(Exit::Environment);
        }
        Err(error) => return Err(error),
    };

    let progress_before = context.store.progress().clone();
    let attempt = attempt(&mut context, &exercise, sources, options)?;

    match format {
        Format::Json => print_json(&attempt)?,
        Format::Text => print(&context, &exercise, &attempt, &progress_before, options)?,
    }
    if format == Format::Text && Mocks::of(&context).live_coding().is_none() {
        let recap = backlings_report::verdict::recap(&context, &progress_before, &Style::stdout())?;
        output::lines(recap)?;
    }

    disk_use::evict_old_builds(context.judge()?.cache(), &Cancel::new());
    Ok(attempt.exit())
}

/// Rejects the options that don't apply to the exercise, before anything is installed.
fn check_options(context: &Context, exercise: &Exercise, options: &Options) -> anyhow::Result<()> {
    if exercise.runs_on_request() {
        if options.test.is_some() || options.seed.is_some() {
            let name = &exercise.name;
            bail_usage!(
                "the tests of {name} are one scenario, so run it without `--test` or `--seed`"
            );
        }
        // It always uses the real tools, so `--real` changes nothing.
        return Ok(());
    }

    if options.real && exercise.real.is_none() {
        return Err(no_real_check(context, exercise).into());
    }

    if options.seed.is_some() && !exercise.runner().takes_seed() {
        let language = exercise.language();
        bail_usage!("the {language} tests always use the same seed, so run them without `--seed`");
    }

    if let Some(filter) = &options.test
        && !judging::may_match_test(context, exercise, filter)?
    {
        let tests = context.course.apparent_tests(exercise)?;
        return Err(no_such_test(exercise, filter, &tests).into());
    }
    Ok(())
}

fn open_sources(context: &Context, exercise: &Exercise) -> anyhow::Result<Sources> {
    open::ticket(context, exercise)?;
    Ok(context.sources(exercise)?)
}

/// Runs the tests, records the verdict, and then runs the real tool if that was requested.
fn attempt(
    context: &mut Context,
    exercise: &Exercise,
    sources: Sources,
    options: &Options,
) -> anyhow::Result<Attempt> {
    let judge = judge_for(context, exercise, options)?;
    let cancel = Cancel::new();
    let request = judge.request(&context.course, exercise, &sources, &cancel);
    let verdict = match exercise.runtime() {
        Some(runtime) => deploy(context, &request, runtime, options)?,
        None => run_tests(&request, options)?,
    };

    let audience = Some(options.format.format.audience());
    let (mut annotated, recorded) = judging::conclude(
        &context.workspace,
        &request,
        verdict,
        audience,
        &mut context.store,
    );
    drop(request);

    let mut view_options = interview_help::view_options(context, exercise, &annotated.verdict)?;
    let keeps_later_parts_secret = exercise.is_practical();
    view_options.ignores_parts = options.all && !keeps_later_parts_secret;

    let mut real = None;
    if options.real
        && let Some(check) = &exercise.real
    {
        annotated
            .notes
            .retain(|note| !matches!(note, Note::RealCheck { .. }));
        real = Some(check_real(context, exercise, check, &sources)?);
    }

    Ok(Attempt {
        sources,
        annotated,
        status: recorded.status,
        view_options,
        real,
    })
}

#[derive(Serialize)]
struct RunJson<'a> {
    #[serde(flatten)]
    verdict: VerdictJson,
    recorded: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    real: Option<RealJson<'a>>,
}

fn no_such_test(exercise: &Exercise, filter: &str, tests: &[String]) -> UsageError {
    let name = &exercise.name;
    let tests = tests.join(", ");
    UsageError(format!(
        "no test name contains \"{filter}\"; the tests of {name} are: {tests}"
    ))
}

fn no_real_check(context: &Context, exercise: &Exercise) -> UsageError {
    let names: Vec<&str> = context
        .course
        .exercises()
        .iter()
        .filter(|exercise| exercise.real.is_some())
        .map(|exercise| exercise.name.as_str())
        .collect();

    let mut message = format!(
        "{} has no real tool, so run it without `--real`",
        exercise.name
    );
    if !names.is_empty() {
        message += &format!("; these exercises have one: {}", names.join(", "));
    }
    UsageError(message)
}

fn check_real(
    context: &Context,
    exercise: &Exercise,
    check: &RealCheck,
    sources: &Sources,
) -> anyhow::Result<Report> {
    let request = Request {
        course: &context.course,
        exercise,
        check,
        sources,
        judge: &context.judge()?,
        state: &context.workspace.state(),
    };

    let line = StepLine::stderr();
    // Unlike our child processes, a container would outlive us, so Ctrl-C waits for its removal.
    let cancel = match check {
        RealCheck::Container(_) => backlings_watch::serve::quit_on_signal()?,
        _ => Cancel::new(),
    };

    let report = request.run(&cancel, &|step| line.show_text(step.into()));
    drop(line);
    Ok(report.unwrap_or_else(|_| super::exit_for_signal(SIGINT)))
}

/// Runs a stage in a real container or cluster. Ctrl-C waits until what it has created is removed.
fn deploy(
    context: &Context,
    request: &backlings_judge::Request<'_>,
    runtime: Runtime,
    options: &Options,
) -> anyhow::Result<Verdict> {
    let line = StepLine::stderr().announcing_steps(options.format.format == Format::Text);
    let cancel = backlings_watch::serve::quit_on_signal()?;
    let state = context.workspace.state();

    let verdict = run_stage(request, runtime, &state, &cancel, &|step| line.show(&step));
    drop(line);
    Ok(verdict.unwrap_or_else(|_| super::exit_for_signal(SIGINT)))
}

fn judge_for(context: &Context, exercise: &Exercise, options: &Options) -> anyhow::Result<Judge> {
    let filter = options.test.clone().map(TestFilter::Contains);
    let mut plan = TestPlan::interactive(filter, options.shows_everything());
    plan.parts_passed_before = passed_parts(&context.store, exercise);

    // The regression tests would only delay the real tool, and the pass no longer depends on them.
    if options.real && context.store.progress().is_done(&exercise.name) {
        plan.stage_scope = StageScope::OwnTests;
    }

    // The later parts' failures wouldn't be shown, and a stage's tests may take long to fail.
    let is_text = options.format.format == Format::Text;
    if is_text && !options.shows_everything() && exercise.edits_project() {
        plan.is_scheduled = true;
        plan.open_part =
            answers::current_part(context.working_copy(exercise), context.store.progress());
    }
    Ok(context.judge()?.with_plan(plan).with_seed(options.seed))
}

fn run_tests(request: &backlings_judge::Request<'_>, options: &Options) -> anyhow::Result<Verdict> {
    let exercise = request.exercise;
    let is_text = options.format.format == Format::Text;
    let line = StepLine::stderr()
        .announcing_builds(is_text)
        .announcing_steps(is_text && exercise.edits_project());
    let verdict = request.judge_once(&mut |step| match explain_step(request, &step) {
        Some(result) => line.show_finding(result),
        None => line.show(&step),
    });
    line.clear();
    let verdict = verdict.context("the run was canceled")?;

    // If the exercise has tests but none of them ran, the filter is to blame.
    if let Some(filter) = &options.test
        && matches!(verdict.kind, VerdictKind::NoTests { .. })
        && !verdict.expected.is_empty()
    {
        let verdict = explain(request, verdict);
        for note in View::of(&verdict).note_texts() {
            output::note(note);
        }
        return Err(no_such_test(exercise, filter, &verdict.expected).into());
    }
    Ok(verdict)
}

fn print_json(attempt: &Attempt) -> anyhow::Result<()> {
    output::json(&RunJson {
        verdict: VerdictJson::new(&attempt.view(Format::Json)),
        recorded: attempt.status == RecordStatus::Stored,
        real: attempt.real.as_ref().map(RealJson::new),
    })
}

fn print(
    context: &Context,
    exercise: &Exercise,
    attempt: &Attempt,
    progress_before: &Progress,
    options: &Options,
) -> anyhow::Result<()> {
    let view = &attempt.view(Format::Text);
    let real_report = attempt.real.as_ref();
    let style = Style::stdout();
    let viewport = if options.shows_everything() {
        Viewport::UNBOUNDED
    } else {
        let width = output::columns();
        Viewport {
            width,
            height: Some(verdict::scrolling_height(view, width, output::rows())),
            more: "use --all to see everything",
        }
    };

    let mut lines = backlings_report::verdict::lines(
        context,
        exercise,
        &attempt.sources,
        view,
        viewport,
        &style,
    );
    lines.extend(backlings_report::verdict::advice(
        context,
        exercise,
        view,
        progress_before,
        &style,
    ));
    if let Some(real_report) = real_report {
        lines.push(String::new());
        let width = output::columns();
        lines.extend(real_report::lines(real_report, options.all, width, &style));
    }

    let passed_real_check = real_report.is_none_or(|report| report.outcome == Outcome::Passed);
    if view.verdict.passed() && passed_real_check && attempt.status.has_changed_progress() {
        lines.extend(backlings_report::verdict::after_pass(
            context, exercise, &style,
        ));
    }

    // Printed verbatim, because the lines include the output of the learner's code.
    output::text(&(lines.join("\n") + "\n"))
}

//! `backlings run`: judges one exercise and prints the verdict.

use anyhow::Context as _;
use backlings_base::exit::{Exit, UsageError, bail_usage};
use backlings_base::supervise::Cancel;
use backlings_course::{Exercise, RealCheck};
use backlings_judge::{Sources, TestFilter, TestPlan, Verdict, VerdictKind, disk_use};
use backlings_ops::real_tools::{Outcome, Report, Request};
use backlings_study::note::Note;
use backlings_ui::status_line::StepLine;
use backlings_ui::verdict::{self, Viewport};
use backlings_ui::{Style, note, output, real_report};
use backlings_workspace::{Context, Occasion, Recorded, annotate};
use serde::Serialize;

use super::shared::json::VerdictJson;
use super::shared::options::{Format, FormatOption, Global};
use super::shared::real_json::RealJson;
use super::shared::{interview_help, open};

/// The exit status that a shell reports after Ctrl-C.
const INTERRUPTED: i32 = 130;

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
    /// Also check your files with the real tool that the exercise simulates, such as Terraform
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

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let format = options.format.format;
    let mut context = open::for_editing(global)?;
    let exercise =
        context.working_version(context.exercise_to_open(options.exercise.as_deref(), "run")?);
    if options.real && exercise.real.is_none() {
        return Err(no_real_check(&context, &exercise).into());
    }
    if options.seed.is_some() && !exercise.runner().takes_seed() {
        let language = exercise.language();
        bail_usage!("the {language} tests always use the same seed, so run them without `--seed`");
    }
    if let Some(filter) = &options.test {
        check_filter(&context, &exercise, filter)?;
    }
    context
        .workspace
        .install_version(&context.course, &exercise)?;
    let sources = open::ticket(&context, &exercise).and_then(|()| Ok(context.sources(&exercise)?));
    let sources = match sources {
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
    let before = context.store.progress().clone();
    let (mut verdict, recorded) = judge(&mut context, &exercise, &sources, options)?;
    interview_help::screen_verdict(&context, &exercise, &mut verdict, format.audience())?;
    let check = exercise.real.as_ref().filter(|_| options.real);
    let real = check
        .map(|check| check_real(&context, &exercise, check, &sources))
        .transpose()?;
    // A practical problem's later parts stay hidden.
    if format == Format::Text && options.all && !exercise.is_practical() {
        verdict.parts = backlings_course::Parts::default();
    }
    let real = real.as_ref();
    match format {
        Format::Json => output::json(&RunJson {
            verdict: VerdictJson::new(&verdict, verdict::summary(&verdict)),
            recorded: recorded.is_stored,
            real: real.map(RealJson::new),
        })?,
        Format::Text => print(
            &context, &exercise, &verdict, real, &sources, &recorded, options,
        )?,
    }
    if format == Format::Text && context.mocks().live_coding().is_none() {
        output::lines(backlings_report::verdict::recap(
            &context,
            &before,
            &Style::stdout(),
        )?)?;
    }
    disk_use::evict_old_builds(&context.judge()?, &Cancel::new());
    Ok(match (exit(&verdict), real.map(|real| &real.outcome)) {
        _ if recorded.is_lost => Exit::Environment,
        (_, Some(Outcome::Environment(_))) => Exit::Environment,
        (Exit::Passed, Some(Outcome::Failed | Outcome::Unsupported(_))) => Exit::NotPassed,
        (exit, _) => exit,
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

/// Rejects a filter that can't match, before that would install an exercise or open a ticket. After
/// that, only the judge knows the tests, because the learner may have added some.
fn check_filter(context: &Context, exercise: &Exercise, filter: &str) -> anyhow::Result<()> {
    let is_closed = context.ticket(exercise).is_some_and(|it| !it.is_open());
    if context.workspace.is_left_out(exercise) || is_closed {
        let mut names = String::from("tests");
        for it in context
            .course
            .regression_stages(exercise)
            .into_iter()
            .chain([exercise])
        {
            names += &format!(" {} {}", it.name, context.course.tests(it)?.text());
        }
        if !filter.split([':', '.']).all(|it| names.contains(it)) {
            let tests = context.course.apparent_tests(exercise)?;
            return Err(no_such_test(exercise, filter, &tests).into());
        }
    }
    Ok(())
}

fn no_such_test(exercise: &Exercise, filter: &str, tests: &[String]) -> UsageError {
    let (name, tests) = (&exercise.name, tests.join(", "));
    UsageError(format!(
        "no test name contains \"{filter}\"; the tests of {name} are: {tests}"
    ))
}

fn no_real_check(context: &Context, exercise: &Exercise) -> UsageError {
    let all = context.course.exercises().iter();
    let names: Vec<&str> = all
        .filter(|exercise| exercise.real.is_some())
        .map(|exercise| exercise.name.as_str())
        .collect();
    let mut message = format!(
        "{} has no check with a real tool, so run it without `--real`",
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
    Ok(report.unwrap_or_else(|_| std::process::exit(INTERRUPTED)))
}

fn judge(
    context: &mut Context,
    exercise: &Exercise,
    sources: &Sources,
    options: &Options,
) -> anyhow::Result<(Verdict, Recorded)> {
    let (workspace, course) = (&context.workspace, &context.course);
    let working_copy = workspace.working_copy(course, exercise);
    let version = working_copy.version_note(context.store.progress());
    let filter = options.test.clone().map(TestFilter::Contains);
    let plan = TestPlan::interactive(filter, options.shows_everything());
    let judge = context.judge()?.with_plan(plan);
    let judge = judge.with_seed(options.seed);
    let is_text = options.format.format == Format::Text;
    let line = StepLine::stderr().announcing_builds(is_text);
    let line = line.announcing_steps(is_text && exercise.edits_project());
    let verdict = judge.judge(course, exercise, sources, &Cancel::new(), &mut |step| {
        line.show(&step)
    });
    line.clear();
    let mut verdict = verdict.context("the run was canceled")?;
    if let Some(filter) = &options.test
        && matches!(verdict.kind, VerdictKind::NoTests { .. })
        && !verdict.expected.is_empty()
    {
        verdict.notes.iter().for_each(output::note);
        return Err(no_such_test(exercise, filter, &verdict.expected).into());
    }
    // The judge has used the course's own tests, so this can wait until the options are known to be valid.
    verdict
        .notes
        .extend(working_copy.restore_tests(&mut context.store));
    let audience = options.format.format.audience();
    let mut notes = annotate(workspace, course, exercise, sources, &mut verdict, audience);
    notes.retain(|it| !(options.real && matches!(it, Note::RealCheck { .. })));
    notes.extend(version);
    if options.test.is_some() && verdict.passed() {
        let exercise = exercise.name.clone();
        notes.push(Note::Filtered { exercise });
    }
    let recorded = match options.seed {
        Some(_) => Recorded::default(),
        None => working_copy.record(&verdict, sources, Occasion::Attempt, &mut context.store),
    };
    notes.extend(options.seed.map(Note::Seeded).or(recorded.note.clone()));
    if verdict.passed() && recorded.is_stored {
        notes.extend(working_copy.notes_after_pass(context.store.progress(), audience));
    }
    verdict
        .notes
        .extend(notes.iter().map(|it| note::render(it, audience)));
    verdict.notes.extend_from_slice(&recorded.warnings);
    Ok((verdict, recorded))
}

/// Returns the exit code for a verdict.
pub(super) fn exit(verdict: &Verdict) -> Exit {
    match verdict.kind {
        VerdictKind::Passed => Exit::Passed,
        VerdictKind::Environment { .. } => Exit::Environment,
        _ => Exit::NotPassed,
    }
}

fn print(
    context: &Context,
    exercise: &Exercise,
    verdict: &Verdict,
    real: Option<&Report>,
    sources: &Sources,
    recorded: &Recorded,
    options: &Options,
) -> anyhow::Result<()> {
    let style = Style::stdout();
    let viewport = if options.shows_everything() {
        Viewport::UNBOUNDED
    } else {
        let width = output::columns();
        Viewport {
            width,
            height: Some(verdict::scrolling_height(verdict, width, output::rows())),
            more: "use --all to see everything",
        }
    };
    let mut lines =
        backlings_report::verdict::lines(context, exercise, sources, verdict, viewport, &style);
    if let Some(real) = real {
        lines.push(String::new());
        let width = output::columns();
        lines.extend(real_report::lines(real, options.all, width, &style));
    }
    let passed = verdict.passed() && real.is_none_or(|real| real.outcome == Outcome::Passed);
    if passed && recorded.is_stored {
        lines.extend(backlings_report::verdict::after_pass(
            context, exercise, &style,
        ));
    }
    // Printed verbatim, because the lines include the output of the learner's code.
    output::text(&(lines.join("\n") + "\n"))
}

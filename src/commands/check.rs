//! `backlings check`: judges multiple exercises in parallel.

use std::sync::Mutex;

use backlings_base::exit::Exit;
use backlings_base::supervise::cores;
use backlings_base::sync::lock;
use backlings_base::text::{count, first_few};
use backlings_course::{Exercise, no_match};
use backlings_judge::{JudgeStep, unavailable};
use backlings_study::labs::SkippedLabs;
use backlings_study::note::Audience;
use backlings_ui::status_line::StepLine;
use backlings_ui::verdict::{self, View};
use backlings_ui::{Mark, Style, Tone, note, output};
use backlings_workspace::judging::{self, CheckResult, CheckSelection};
use backlings_workspace::{Context, planning};
use serde::Serialize;

use super::shared::filters::Filters;
use super::shared::json::VerdictJson;
use super::shared::open;
use super::shared::options::{Format, FormatOption, Global};
use super::shared::progress_bar::progress_bar;
use super::shared::verdict_exit::attempt_exit;

/// Options for `backlings check`.
#[derive(Debug, clap::Args)]
pub struct Options {
    #[command(flatten)]
    filters: Filters,
    /// Ignore cached results and rerun all tests
    #[arg(long)]
    force: bool,
    /// Number of parallel jobs [default: number of CPU cores]
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    #[command(flatten)]
    format: FormatOption,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let filters = &options.filters.filters;
    let format = options.format.format;
    let mut context = open::for_editing(global)?;

    let matching = planning::select(&context, filters)?;
    if matching.is_empty() && is_usage_error(&context, filters)? {
        if format == Format::Json {
            print_json(&CheckSelection::default(), &[])?;
        }
        return Err(no_match(filters).into());
    }

    let selection = judging::narrow_check(&context, matching, filters, output::note)?;
    let results = judge(&mut context, &selection.exercises, options)?;
    match format {
        Format::Json => print_json(&selection, &results)?,
        Format::Text => print(&context, &selection, &results)?,
    }

    // A check of everything is incomplete if some exercises couldn't be loaded.
    if filters.is_empty() && !context.course.broken_exercises().is_empty() {
        return Ok(Exit::Environment);
    }
    let worst = results.iter().map(exit_of).max_by_key(|exit| *exit as u8);
    Ok(worst.unwrap_or(Exit::Passed))
}

/// Judges the exercises behind a progress bar.
fn judge(
    context: &mut Context,
    exercises: &[Exercise],
    options: &Options,
) -> anyhow::Result<Vec<CheckResult>> {
    let format = options.format.format;
    let workers = options.jobs.map_or_else(cores, usize::from);
    let bar = progress_bar(exercises.len(), format);
    let status_line = Mutex::new(StepLine::stderr().announcing_builds(format == Format::Text));

    let on_step = |step| {
        if matches!(step, JudgeStep::Dependencies { .. }) {
            lock(&status_line).announce(&step);
        }
    };
    let on_done = |exercise: &Exercise| {
        bar.set_message(exercise.name.clone());
        bar.inc(1);
    };

    let results = judging::recheck(
        context,
        exercises,
        options.force,
        workers,
        &on_step,
        &on_done,
    );
    bar.finish_and_clear();
    results
}

/// Returns whether the filters match nothing regardless of progress. It is not an error if a
/// `status=` filter alone leaves the selection empty.
fn is_usage_error(context: &Context, filters: &[String]) -> anyhow::Result<bool> {
    let mut others = filters.to_vec();
    others.retain(|filter| !filter.starts_with("status="));
    Ok(!others.is_empty() && planning::select(context, &others)?.is_empty())
}

fn exit_of(result: &CheckResult) -> Exit {
    match result {
        CheckResult::Unchanged(_) => Exit::Passed,
        CheckResult::Judged(judged, recorded) => attempt_exit(&judged.verdict, recorded.status),
        CheckResult::Error(_) => Exit::Environment,
    }
}

fn print_json(selection: &CheckSelection, results: &[CheckResult]) -> anyhow::Result<()> {
    #[derive(Serialize)]
    struct Check<'a> {
        results: Vec<VerdictJson>,
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        skipped_labs: &'a [SkippedLabs],
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        skipped_stages: Vec<&'a str>,
    }

    let results = selection
        .exercises
        .iter()
        .zip(results)
        .map(|(exercise, result)| match result {
            CheckResult::Unchanged(tests) => VerdictJson::unchanged(&exercise.name, *tests),
            CheckResult::Judged(judged, _) => VerdictJson::new(&View {
                notes: &judged.notes,
                audience: Audience::Script,
                ..View::of(&judged.verdict)
            }),
            CheckResult::Error(error) => {
                VerdictJson::environment_error(&exercise.name, error.to_string())
            }
        })
        .collect();

    output::json(&Check {
        results,
        skipped_labs: &selection.skipped_labs,
        skipped_stages: selection
            .skipped_stages
            .iter()
            .map(|it| it.name.as_str())
            .collect(),
    })
}

fn print(
    context: &Context,
    selection: &CheckSelection,
    results: &[CheckResult],
) -> anyhow::Result<()> {
    let style = Style::stdout();
    let mut lines = Vec::new();
    let mut still_done = Vec::new();
    for (exercise, result) in selection.exercises.iter().zip(results) {
        if let CheckResult::Judged(_, recorded) = result {
            let render = |it| note::render(it, Audience::CommandLine);
            let reason = recorded.note.as_ref().map(render);
            for text in reason.iter().chain(&recorded.warnings) {
                output::note(format!("{}: {text}", exercise.name));
            }
        }

        if let Some(failure) = describe_failure(exercise, result) {
            let name = style.paint(Tone::Strong, &exercise.name);
            lines.push(format!("{} {name}: {failure}", style.sign(Mark::Failed)));
            if context.store.progress().is_done(&exercise.name) {
                still_done.push(exercise.name.clone());
            }
        }
    }
    let passed = results.len() - lines.len();

    lines.extend(skipped_lines(selection, &style));
    if !lines.is_empty() {
        lines.push(String::new());
    }

    let total = count(selection.exercises.len(), "exercise");
    if let Some(note) = still_done_note(&still_done) {
        lines.extend(output::paragraph(&note));
    }
    lines.push(format!("{passed} of {total} passed"));
    output::lines(lines)
}

/// Says that the completed exercises that failed have kept their passes.
fn still_done_note(names: &[String]) -> Option<String> {
    let (verb, name) = match names {
        [] => return None,
        [name] => ("counts", name.as_str()),
        _ => ("count", "NAME"),
    };
    Some(format!(
        "{} still {verb} as done. To find the code that passed, run `backlings restore {name} --list`.",
        first_few(names)
    ))
}

/// Returns `None` if the exercise passes.
fn describe_failure(exercise: &Exercise, result: &CheckResult) -> Option<String> {
    match result {
        CheckResult::Unchanged(_) => None,
        CheckResult::Judged(judged, _) if judged.verdict.passed() => None,
        CheckResult::Judged(judged, _) => match unavailable(exercise) {
            Some(error) => Some(format!("{}. {}", error.what, error.help)),
            None => Some(verdict::summary(&judged.verdict)),
        },
        CheckResult::Error(error) => Some(error.to_string()),
    }
}

fn skipped_lines(selection: &CheckSelection, style: &Style) -> Vec<String> {
    let pending = style.sign(Mark::Pending);
    let mut lines = Vec::new();
    for labs in &selection.skipped_labs {
        lines.push(format!("{pending} {}", labs.note()));
    }

    let (tickets, stages): (Vec<_>, Vec<_>) = selection
        .skipped_stages
        .iter()
        .partition(|it| it.is_ticket());
    if !tickets.is_empty() {
        lines.push(format!(
            "{pending} Skipped {}. Run `backlings run NAME` to open and test one.",
            count(tickets.len(), "ticket")
        ));
    }
    if !stages.is_empty() {
        lines.push(format!(
            "{pending} Skipped {}. Run `backlings check kind=stage` to test them.",
            count(stages.len(), "project stage")
        ));
    }
    lines
}

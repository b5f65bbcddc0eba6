//! `backlings dev mutants`: runs mutation testing and reports the surviving mutants.

use backlings_base::exit::{Exit, bail_usage};
use backlings_base::text::count;
use backlings_course::{Course, Filter};
use backlings_dev::mutants::{MutantRunner, MutationReport, Survivor};
use backlings_study::labs::{self, SkippedLabs};
use backlings_ui::{Mark, Style, Tone, output};
use serde::Serialize;

use super::setup::{self, course_dir, state_dir};
use crate::commands::shared::filters::Filters;
use crate::commands::shared::options::{Format, FormatOption, Global};
use crate::commands::shared::progress_bar::with_progress;

/// Options for `dev mutants`.
#[derive(Debug, clap::Args)]
pub struct Options {
    #[command(flatten)]
    filters: Filters,
    #[command(flatten)]
    format: FormatOption,
    /// Also rerun exercises that have not changed
    #[arg(long)]
    force: bool,
    /// Number of exercises to test in parallel [default: one per core]
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir(&dir)?;

    let terms = &options.filters.filters;
    let mut selected = Filter::parse(terms, &course)?.select(&course);
    // cargo-mutants only knows Rust.
    selected.retain(|exercise| exercise.runner().uses_cargo());
    if selected.is_empty() && !terms.is_empty() {
        bail_usage!("no exercise matches {}", terms.join(" "));
    }
    labs::require_requested(&selected, terms)?;
    for labs in SkippedLabs::remove(&mut selected, terms) {
        output::note(labs.note());
    }

    let runner = MutantRunner {
        course: &course,
        judge: &setup::judge(&dir)?,
        state: &state_dir(&dir),
        jobs: options
            .jobs
            .map_or_else(backlings_base::supervise::cores, usize::from),
        force: options.force,
    };

    let format = options.format.format;
    let reports = with_progress(format, |on_progress| runner.run(&selected, on_progress))?;
    match format {
        Format::Json => print_json(&reports)?,
        Format::Text => print(&reports)?,
    }
    Ok(exit(&reports))
}

fn exit(judged: &[MutationReport]) -> Exit {
    if judged.iter().any(|report| report.score.is_err()) {
        return Exit::Environment;
    }
    Exit::passed_if(judged.iter().all(MutationReport::is_clean))
}

/// Returns the total number of test gaps and of viable mutants.
fn tally(judged: &[MutationReport]) -> (usize, usize) {
    let holes = judged.iter().map(|report| report.holes.len()).sum();
    let viable = judged
        .iter()
        .filter_map(|report| report.score.as_ref().ok())
        .map(|score| score.viable())
        .sum();
    (holes, viable)
}

fn print_json(reports: &[MutationReport]) -> anyhow::Result<()> {
    #[derive(Serialize)]
    struct Json<'a> {
        holes: usize,
        viable: usize,
        exercises: Vec<ExerciseJson<'a>>,
    }
    #[derive(Serialize)]
    struct ExerciseJson<'a> {
        name: &'a str,
        caught: usize,
        timeouts: usize,
        given: usize,
        unviable: usize,
        equivalent: usize,
        holes: &'a [Survivor],
        stale: &'a [String],
        error: Option<&'a str>,
    }

    let (holes, viable) = tally(reports);
    let exercises = reports
        .iter()
        .map(|report| {
            let score = report.score.as_ref().ok();
            ExerciseJson {
                name: &report.name,
                caught: score.map_or(0, |score| score.caught),
                timeouts: score.map_or(0, |score| score.timeouts),
                given: score.map_or(0, |score| score.given),
                unviable: score.map_or(0, |score| score.unviable),
                equivalent: score.map_or(0, |score| score.survivors.len() - report.holes.len()),
                holes: &report.holes,
                stale: &report.stale,
                error: report.score.as_ref().err().map(String::as_str),
            }
        })
        .collect();

    output::json(&Json {
        holes,
        viable,
        exercises,
    })
}

fn print(judged: &[MutationReport]) -> anyhow::Result<()> {
    let style = Style::stdout();
    let mut lines = Vec::new();
    for report in judged {
        lines.extend(report_lines(report, &style));
    }

    let (holes, viable) = tally(judged);
    let share = 100.0 * holes as f64 / viable.max(1) as f64;
    lines.push(String::new());
    lines.push(format!(
        "{}: {holes} of {} survived ({share:.1}%)",
        count(judged.len(), "exercise"),
        count(viable, "mutant")
    ));
    output::lines(lines)
}

fn report_lines(report: &MutationReport, style: &Style) -> Vec<String> {
    let name = style.strong(Tone::Strong, &report.name);
    let score = match &report.score {
        Ok(score) => score,
        Err(error) => return vec![format!("{} {name}: {error}", style.sign(Mark::Failed))],
    };

    let sign = style.sign(Mark::passed_if(report.is_clean()));
    let survived = report.holes.len();
    let equivalent = score.survivors.len() - survived;
    let ignored = format!(
        "({} in provided code, {} failed to compile)",
        score.given, score.unviable
    );
    let mut lines = vec![format!(
        "{sign} {name}: {survived} of {} survived, {equivalent} equivalent, {} timed out {}",
        score.viable(),
        score.timeouts,
        style.paint(Tone::Dim, ignored)
    )];

    for hole in &report.holes {
        lines.extend(survivor_lines(hole, style));
    }
    for mutant in &report.stale {
        lines.push(format!(
            "    stale entry in `equivalent_mutants` (no such mutant survives in the \
             learner's code): {mutant}"
        ));
    }
    lines
}

fn survivor_lines(survivor: &Survivor, style: &Style) -> Vec<String> {
    let place = style.paint(Tone::Dim, &survivor.place);
    let mut lines = vec![format!("    {place} {}", survivor.name)];

    for line in survivor.diff.lines().skip(2) {
        let tone = match line.chars().next() {
            Some('-') => Tone::Bad,
            Some('+') => Tone::Good,
            _ => Tone::Dim,
        };
        lines.push(format!("        {}", style.paint(tone, line)));
    }
    lines
}

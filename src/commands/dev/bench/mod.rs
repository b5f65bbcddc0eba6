//! `backlings dev bench`: runs the benchmarks and prints the results.

mod comparison;
mod sample;

use std::path::Path;

use backlings_base::exit::Exit;
use backlings_base::logging::LogError;
use backlings_dev::bench::sample::SampleReport;
use backlings_dev::bench::{self, Plan, Row};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Mark, Style, Tone, output};
use serde::Serialize;

use crate::commands::shared::load_course;
use crate::commands::shared::options::{Format, FormatOption, Global};
use crate::commands::shared::progress_bar::progress_bar;

/// Options for `dev bench`.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("subject").args(["commands", "project", "sample"]))]
pub struct Options {
    /// Collect fewer samples, for a faster run
    #[arg(long)]
    quick: bool,
    /// Time everyday commands in a new workspace, and with 50 MB of history
    #[arg(long)]
    commands: bool,
    /// Time a failing and a passing save in each part of these projects' stages; with `--against` or
    /// `--keep`, time whole runs of their references instead
    #[arg(long, value_name = "NAME", num_args = 1..)]
    project: Vec<String>,
    /// Only time the stages that match these filters, such as `roadmap=senior` or a list of names
    #[arg(long, value_name = "FILTER", num_args = 1.., requires = "project")]
    stages: Vec<String>,
    /// Time the pass of each stage's first part instead, next to that part's tests alone
    #[arg(long, requires = "project")]
    parts: bool,
    /// Only build what the whole runs need, so that they can be timed later
    #[arg(long, requires = "keep", conflicts_with_all = ["commands", "sample", "parts"])]
    prepare: bool,
    #[command(flatten)]
    sample: sample::SampleOptions,
    #[command(flatten)]
    comparison: comparison::ComparisonOptions,
    #[command(flatten)]
    format: FormatOption,
}

/// The results of a run, which has either `rows` or a `sample`.
#[derive(Serialize)]
struct Bench {
    held: bool,
    debug_build: bool,
    load: Option<f64>,
    rows: Vec<Row>,
    #[serde(skip_serializing_if = "Option::is_none")]
    sample: Option<SampleReport>,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let format = options.format.format;
    let bar = progress_bar(0, format);
    let mut on_progress = |what: &str| {
        bar.tick();
        bar.set_message(what.to_string());
    };
    let mut on_result = |line: &str| match format {
        Format::Text => {
            bar.suspend(|| output::lines([line]))
                .log_error("printing a result");
        }
        Format::Json => output::note(line),
    };

    let results = measure(global, options, &mut on_progress, &mut on_result);
    bar.finish_and_clear();

    let results = results?;
    match format {
        Format::Json => output::json(&results)?,
        Format::Text if options.prepare => {
            output::text("Everything is built. To time it, leave out `--prepare`.\n")?
        }
        Format::Text => print(&results)?,
    }
    Ok(Exit::passed_if(results.held))
}

fn measure(
    global: &Global,
    options: &Options,
    on_progress: &mut dyn FnMut(&str),
    on_result: &mut dyn FnMut(&str),
) -> anyhow::Result<Bench> {
    // Benchmark the running executable, so the results describe this exact build.
    let program = std::env::current_exe()?;
    let plan = if options.quick {
        Plan::QUICK
    } else {
        Plan::FULL
    };

    let mut rows = Vec::new();
    let mut sample = None;
    if !options.project.is_empty() {
        rows = measure_projects(global, &program, options, on_progress, on_result)?;
    } else if let Some(plan) = options.sample.plan(options.quick, &options.comparison) {
        let mut course = load_course::from_options(global)?;
        course.select_languages(|_| plan.language);
        sample = Some(bench::sample::measure(
            &program,
            &course,
            &plan,
            on_progress,
        )?);
    } else if options.commands {
        let course = load_course::from_options(global)?;
        rows = options.comparison.run(&program, &course, |comparison| {
            bench::commands::measure(comparison, plan.samples, on_progress)
        })?;
    } else {
        rows = bench::run(&program, &plan, on_progress)?;
    }

    Ok(Bench {
        held: rows.iter().all(|row| row.holds != Some(false)),
        debug_build: env!("OPT_LEVEL") == "0",
        load: load(),
        rows,
        sample,
    })
}

#[cfg(unix)]
fn measure_projects(
    global: &Global,
    program: &Path,
    options: &Options,
    on_progress: &mut dyn FnMut(&str),
    on_result: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    use backlings_base::exit::bail_usage;
    use backlings_course::{Filter, Status};

    let course = load_course::from_options(global)?;
    let mut stages = Vec::new();
    for name in &options.project {
        let (_, of_project) = crate::commands::shared::project::named(&course, name)?;
        stages.extend(of_project);
    }

    let filter = Filter::parse(&options.stages, &course)?;
    stages.retain(|stage| filter.matches(stage, Status::Pending));
    if stages.is_empty() {
        let terms = options.stages.join(" ");
        bail_usage!("no stage matches {terms}");
    }

    let runs = if options.quick { 1 } else { 3 };
    if options.parts {
        return bench::parts::measure(program, &course, &stages, runs, on_progress);
    }
    if options.comparison.asks_for_whole_runs() {
        return options.comparison.run(program, &course, |comparison| {
            if options.prepare {
                bench::whole_run::prepare(comparison, &stages, on_progress)?;
                return Ok(Vec::new());
            }
            bench::whole_run::measure(comparison, &stages, runs, on_progress)
        });
    }

    let subject = bench::project::Subject {
        course: &course,
        stages: &stages,
        language: options.comparison.language.unwrap_or_default(),
        failing_saves: runs,
    };
    bench::project::measure(program, &subject, on_progress, on_result)
}

#[cfg(not(unix))]
fn measure_projects(
    _: &Global,
    _: &Path,
    _: &Options,
    _: &mut dyn FnMut(&str),
    _: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    anyhow::bail!("projects don't run on Windows; run this benchmark in WSL")
}

fn lines(rows: &[Row], style: &Style) -> Vec<String> {
    let has_p90 = rows.iter().any(|row| row.p90.is_some());
    let percentile = if has_p90 { "p90" } else { "p95" };
    let mut table = Table::new([
        ("", Column::Left),
        ("", Column::Left),
        ("median", Column::Right),
        (percentile, Column::Right),
        ("target", Column::Right),
        ("", Column::Left),
    ]);

    for row in rows {
        let mark = match row.holds {
            Some(true) => style.sign(Mark::Passed),
            Some(false) => style.sign(Mark::Failed),
            None => String::new(),
        };
        let target = match (row.bar, row.p90_bar) {
            (Some(bar), Some(p90_bar)) => format!("{bar}, p90 {p90_bar}"),
            (Some(bar), None) if row.bar_of_p95 => format!("p95 {bar}"),
            (Some(bar), None) => bar.to_string(),
            (None, _) => String::new(),
        };
        let number = |value: f64| format!("{value:.2}");
        table.row([
            mark,
            row.label.clone(),
            number(row.value),
            row.p90.or(row.p95).map_or_else(String::new, number),
            target,
            row.unit.to_string(),
        ]);
    }
    table.lines(None, style)
}

fn print(results: &Bench) -> anyhow::Result<()> {
    let style = Style::stdout();
    let mut lines = match &results.sample {
        Some(report) => sample::lines(report, &style),
        None => lines(&results.rows, &style),
    };
    lines.push(String::new());

    if results.debug_build {
        let warning = "This is a debug build, so the numbers are not representative. Use `cargo run \
            --release -- dev bench`.";
        lines.push(style.paint(Tone::Warn, warning));
    }
    if let Some(load) = results.load
        && load > cores()
    {
        let warning = format!(
            "The machine is busy (load {load:.1} on {} cores), so times are inflated and ratios \
             and p95 values are noisy.",
            cores()
        );
        lines.push(style.paint(Tone::Warn, warning));
    }
    output::lines(lines)
}

fn cores() -> f64 {
    backlings_base::supervise::cores() as f64
}

/// Returns the one-minute load average, if the OS reports it.
fn load() -> Option<f64> {
    let text = std::fs::read_to_string("/proc/loadavg").ok()?;
    text.split_whitespace().next()?.parse().ok()
}

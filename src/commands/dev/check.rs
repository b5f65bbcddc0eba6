//! `backlings dev check`: validates a course and prints the findings.

use std::path::Path;

use backlings_base::exit::{Exit, bail_usage};
use backlings_base::text::count;
use backlings_course::{BrokenExercise, Course, Exercise, Language, escape_controls};
use backlings_dev::check::{self, Checked, Checker, Finding, Report, Rule, Scope};
use backlings_study::labs::{self, SkippedLabs};
use backlings_ui::{Mark, Style, Tone, output};
use serde::Serialize;

use super::setup::{self, course_dir, jobs, state_dir};
use crate::commands::shared::filters::Filters;
use crate::commands::shared::options::{Format, FormatOption, Global};
use crate::commands::shared::progress_bar::with_progress;
use crate::commands::shared::project;

/// Options for `dev check`.
#[derive(Debug, clap::Args)]
pub struct Options {
    #[command(flatten)]
    filters: Filters,
    #[command(flatten)]
    format: FormatOption,
    /// How many times each solution must pass
    #[arg(long, value_name = "N", default_value_t = 2, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    repeat: u32,
    /// Keep every core busy during the check, to expose flaky tests
    #[arg(long)]
    load: bool,
    /// Ignore the results in the local cache
    #[arg(long)]
    force: bool,
    /// Number of parallel jobs [default: 1.5 per core, because some tests spend time waiting]
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Rerun everything and compare every result with `cargo test`. Resumes a full run that was
    /// interrupted or found problems, unless --force is given
    #[arg(long)]
    full: bool,
    /// Test every stub, every solution, and a sample of each exercise's wrong answers. The same SEED
    /// selects the same sample [default: the current commit]
    #[arg(long, value_name = "SEED", num_args = 0..=1, require_equals = true, default_missing_value = "", conflicts_with_all = ["full", "force"])]
    sample: Option<String>,
    /// Test only the solutions, even if the local cache has their results
    #[arg(long, conflicts_with_all = ["full", "force", "write", "sample", "records", "agree"])]
    solutions: bool,
    /// Run only the static checks and report missing or outdated verification records, without
    /// compiling. With --write, convert the current records of earlier releases
    #[arg(long, conflicts_with_all = ["full", "force", "sample", "agree", "load"])]
    records: bool,
    /// Test only the reference's commits for the parts of stages. With --sample, test three of them
    #[arg(long, conflicts_with_all = ["full", "write", "solutions", "records", "agree", "load"])]
    parts: bool,
    /// With --parts, test only the reference in this language
    #[arg(long, value_name = "NAME", requires = "parts")]
    language: Option<String>,
    /// Has no effect, because a change to something shared doesn't make a record outdated
    #[arg(long, conflicts_with_all = ["full", "force", "write"])]
    allow_stale: bool,
    /// Check that the tests still pass if a learner shadows a prelude name such as `Option` or
    /// `Vec` [default: on for the official course]
    #[arg(long)]
    names: bool,
    /// Also compare the results of the stub, the solution and one wrong answer with `cargo test`
    /// [default: on when checking the whole course]
    #[arg(long, overrides_with = "no_agree")]
    agree: bool,
    /// Skip the comparison with `cargo test`
    #[arg(long)]
    no_agree: bool,
    /// Save the outcomes in the course's verification records
    #[arg(long)]
    write: bool,
    /// List the wrong answers whose hints can never be shown
    #[arg(long, short)]
    verbose: bool,
}

impl Options {
    fn scope(&self, course_dir: &Path) -> Scope {
        if self.records {
            Scope::Records
        } else if self.solutions {
            Scope::Solutions
        } else if self.full {
            Scope::Full {
                restart: self.force,
            }
        } else if self.force {
            Scope::Force
        } else {
            match self.sample.as_deref() {
                Some("") => Scope::Sample(check::default_seed(course_dir)),
                Some(seed) => Scope::Sample(seed.into()),
                None => Scope::Changed,
            }
        }
    }
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir_lenient(&dir)?;

    let terms = &options.filters.filters;
    let is_whole_course = terms.is_empty();
    let (mut selected, broken_exercises) = check::select(&course, terms)?;
    let mut skipped_labs = Vec::new();
    if options.parts {
        selected = divided_stages(&course, selected, &broken_exercises)?;
    }
    if !options.records {
        labs::require_requested(&selected, terms)?;
        skipped_labs = SkippedLabs::among(&selected);
    }

    backlings_dev::scaffold::groups::make(&course, &dir)?;
    let mut judge = setup::judge(&dir)?;
    let is_read_only_sample = options.sample.is_some() && !options.write;
    if options.solutions || is_read_only_sample {
        judge = judge.without_incremental();
    }

    let scope = options.scope(&dir);
    // Comparing the judge with `cargo test` is slow, so only a thorough check does it by default.
    let is_thorough = is_whole_course || options.full;
    let skips_comparison = options.no_agree || options.records || options.solutions;
    let check_options = check::Options {
        languages: check::languages(&course, terms),
        repeat: options.repeat,
        load: options.load,
        scope: scope.clone(),
        jobs: jobs(options.jobs),
        agree: options.agree || (is_thorough && !skips_comparison),
        names: options.names || check::is_official(&course),
        write: options.write,
    };
    let checker = Checker {
        course: &course,
        judge: &judge,
        state: &state_dir(&dir),
        options: check_options,
    };

    let format = options.format.format;
    let report = with_progress(format, |on_progress| {
        if options.parts {
            let language = reference_language(&course, &selected, options)?;
            return check::check_parts(&checker, &selected, language, on_progress);
        }
        checker.check(&selected, &broken_exercises, is_whole_course, on_progress)
    })?;
    match format {
        Format::Json => print_json(&report, &scope, &skipped_labs)?,
        Format::Text => {
            let style = Style::stdout();
            let mut lines = lines(&report, &scope, &skipped_labs, &style);
            lines.extend(skipped_labs.iter().map(SkippedLabs::note));
            let notes = notes(&report, &scope, options, &course);
            lines.extend(notes.iter().map(|note| style.paint(Tone::Dim, note)));
            output::lines(lines)?;
        }
    }
    Ok(exit(&report))
}

/// Returns those of the `selected` exercises that `--parts` applies to.
fn divided_stages<'c>(
    course: &Course,
    mut selected: Vec<&'c Exercise>,
    broken_exercises: &[&BrokenExercise],
) -> anyhow::Result<Vec<&'c Exercise>> {
    if let Some(broken) = broken_exercises.first() {
        bail_usage!("{}", broken.error);
    }

    selected.retain(|stage| {
        let languages = course.project_languages(stage);
        languages
            .iter()
            .any(|&it| course.has_part_commits(stage, it))
    });
    if selected.is_empty() {
        bail_usage!(
            "none of these exercises is a stage with a commit for each part; create the commits \
             with `backlings dev reference`"
        );
    }
    Ok(selected)
}

/// Parses `--language`, which the project of every selected stage must offer.
fn reference_language(
    course: &Course,
    stages: &[&Exercise],
    options: &Options,
) -> anyhow::Result<Option<Language>> {
    let mut language = None;
    if let Some(name) = &options.language {
        for offering in stages.iter().filter_map(|it| course.project_of(it)) {
            language = Some(project::language(offering, name)?);
        }
    }
    Ok(language)
}

fn exit(report: &Report) -> Exit {
    if report.findings().any(|it| it.rule == Rule::Environment) {
        return Exit::Environment;
    }
    Exit::passed_if(report.findings().next().is_none())
}

fn print_json(report: &Report, scope: &Scope, skipped: &[SkippedLabs]) -> anyhow::Result<()> {
    #[derive(Serialize)]
    struct Json<'a> {
        findings: usize,
        #[serde(skip_serializing_if = "Option::is_none")]
        sample: Option<&'a str>,
        #[serde(rename = "track")]
        course: &'a [Finding],
        exercises: Vec<ExerciseJson<'a>>,
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        skipped_labs: &'a [SkippedLabs],
    }
    #[derive(Serialize)]
    struct ExerciseJson<'a> {
        #[serde(flatten)]
        checked: &'a Checked,
        judged: bool,
        wrong_answers: Option<usize>,
    }

    let exercises = report.exercises.iter().map(|checked| ExerciseJson {
        checked,
        judged: checked.judged > 0,
        wrong_answers: checked
            .expected_failures
            .as_ref()
            .map(|known| known.wrong.len()),
    });
    output::json(&Json {
        findings: report.findings().count(),
        sample: match scope {
            Scope::Sample(seed) => Some(seed),
            _ => None,
        },
        course: &report.course,
        exercises: exercises.collect(),
        skipped_labs: skipped,
    })
}

/// Returns informational notes, which don't affect the exit code.
fn notes(report: &Report, scope: &Scope, options: &Options, course: &Course) -> Vec<String> {
    let verbose = options.verbose;
    let mut notes = Vec::new();
    for checked in &report.exercises {
        for part in &checked.unproven_parts {
            notes.push(format!(
                "Part {part} of {} passes without its commit, so another language has to fail it.",
                checked.name
            ));
        }
    }

    if let Scope::Sample(seed) = scope {
        let parts = if options.parts { " --parts" } else { "" };
        notes.push(format!(
            "Sample seed: {seed}. Run `backlings dev check{parts} --sample={seed}` to repeat this sample."
        ));
    }

    let outdated = report
        .exercises
        .iter()
        .filter(|checked| !checked.outdated.is_empty())
        .count();
    // With `--records`, these are findings.
    if outdated > 0 && *scope != Scope::Records {
        notes.push(format!(
            "The records of {} are outdated. Run `backlings dev check --write` to update them.",
            count(outdated, "exercise")
        ));
    }

    let slow_answers = wrong_answers(report, |checked| &checked.near_limit);
    if !slow_answers.is_empty() {
        notes.push(format!(
            "{} used more than half of the time limit and may time out on a slower machine. \
             Make the tests fail sooner, or raise `limits.seconds`.",
            count(slow_answers.len(), "wrong answer")
        ));
        notes.extend(slow_answers);
    }

    let unseen_hints = wrong_answers(report, |checked| &checked.unseen_hints);
    if !unseen_hints.is_empty() {
        let how_to_list = if verbose {
            ""
        } else {
            "; use `--verbose` to list them"
        };
        notes.push(format!(
            "{} can never be shown because a wrong answer with a different hint fails in the \
             same way{how_to_list}.",
            count(unseen_hints.len(), "hint")
        ));
        if verbose {
            notes.extend(unseen_hints);
        }
    }

    let is_whole_course = report.exercises.len() == course.exercises().len();
    if is_whole_course && let Some(last_run) = check::last_full_run(course.bundle()) {
        notes.push(format!(
            "Last full run: {last_run} (`backlings dev check --full --write`)"
        ));
    }
    notes
}

/// Returns one line for each wrong answer that `select` selects, across all exercises.
fn wrong_answers(report: &Report, select: fn(&Checked) -> &[String]) -> Vec<String> {
    let mut lines = Vec::new();
    for checked in &report.exercises {
        for name in select(checked) {
            lines.push(format!("    {}: {name}", checked.name));
        }
    }
    lines
}

/// Renders the findings by exercise, followed by a summary.
fn lines(report: &Report, scope: &Scope, skipped: &[SkippedLabs], style: &Style) -> Vec<String> {
    let mut lines = Vec::new();
    group(&mut lines, "course", &report.course, style);
    for checked in &report.exercises {
        group(&mut lines, &checked.name, &checked.findings, style);
    }

    let findings = report.findings().count();
    let judged = report
        .exercises
        .iter()
        .filter(|checked| checked.judged > 0)
        .count();
    let total = report.exercises.len();
    let (mark, result) = match findings {
        0 => (Mark::Passed, "no problems found".to_string()),
        number => (Mark::Failed, count(number, "finding")),
    };
    let mut summary = format!(
        "{} {}: {result}",
        style.sign(mark),
        count(total, "exercise")
    );

    // `--records` never judges anything, so these counts would be misleading.
    if *scope != Scope::Records {
        let skipped_count: usize = skipped.iter().map(|labs| labs.exercises.len()).sum();
        let others = total - judged - skipped_count;
        // What a sample leaves out may well have changed.
        let state = match scope {
            Scope::Sample(_) => "not in the sample",
            _ => "unchanged",
        };
        let counts = match skipped_count {
            0 => format!(" ({judged} judged, {others} {state})"),
            _ => format!(" ({judged} judged, {others} {state}, {skipped_count} skipped)"),
        };
        summary.push_str(&style.paint(Tone::Dim, counts));
    }
    lines.push(summary);
    lines
}

/// Adds the findings about an exercise or the course, under its name.
fn group(lines: &mut Vec<String>, name: &str, findings: &[Finding], style: &Style) {
    if findings.is_empty() {
        return;
    }

    lines.push(format!(
        "{} {}",
        style.sign(Mark::Failed),
        style.strong(Tone::Strong, name)
    ));

    for finding in findings {
        lines.push(format!(
            "    {:<10} {}",
            finding.rule,
            style.paint(Tone::Dim, escape_controls(&finding.place))
        ));
        lines.extend(
            escape_controls(&finding.what)
                .lines()
                .map(|line| format!("               {line}")),
        );
    }
    lines.push(String::new());
}

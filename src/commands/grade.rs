//! `backlings grade`: grades student submissions, or merges the results of several partitions.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::exit::{Exit, UsageError};
use backlings_base::supervise::{Protection, Supervisor};
use backlings_base::text::count;
use backlings_course::{Course, Exercise, Filter, Language, Runner, no_match};
use backlings_grade::report::{self, Assignment, GradeFormat, dry_run, feedback, moodle};
use backlings_grade::{Class, Due, Finder, Grader, Journal, Layout, Partition, Results, mark_late};
use backlings_judge::{Fingerprints, Judge, submission};
use backlings_study::labs;
use backlings_ui::output;

use super::shared::filters::Filters;
use super::shared::load_course;
use super::shared::options::{Format, Global};
use super::shared::progress_bar::progress_bar;

/// Options for `backlings grade`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Directory or zip with the submissions: an export from a learning platform, or one directory,
    /// Git repository or archive per student
    #[arg(required_unless_present = "merge", value_hint = clap::ValueHint::AnyPath)]
    class: Option<PathBuf>,
    #[command(flatten)]
    filters: Filters,
    /// Language of the answers to grade; only exercises that have such a version are graded
    #[arg(long, value_enum, default_value_t, conflicts_with = "merge")]
    language: Language,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: GradeFormat,
    #[command(flatten)]
    assignment: Assignment,
    /// Show which file would be graded for each student, without running any tests
    #[arg(long, conflicts_with_all = ["merge", "feedback"])]
    dry_run: bool,
    /// Write one feedback file per submission to this directory, and a zip to upload if the class
    /// is from Moodle
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    feedback: Option<PathBuf>,
    /// How the submissions are arranged [default: detected from the file names]
    #[arg(long, value_enum, conflicts_with = "merge")]
    layout: Option<Layout>,
    /// Mark Blackboard and Gradescope submissions as late after this local time, for example
    /// "2030-01-31 18:00", or `none` [default: the last run's deadline for the same class and exercises]
    #[arg(long, value_name = "TIME", conflicts_with = "merge")]
    due: Option<Due>,
    /// File to save the grades in, so that later runs only grade what changed [default:
    /// grades.jsonl, or grades-N-of-M.jsonl with --partition]
    #[arg(long, value_name = "FILE")]
    journal: Option<PathBuf>,
    /// Split the class into M partitions and grade only partition N, for example 3/16
    #[arg(long, value_name = "N/M", default_value = "1/1")]
    partition: Partition,
    /// Merge the journals of all partitions into one report, without grading anything
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with_all = ["class", "journal", "partition", "force"])]
    merge: Vec<PathBuf>,
    /// Directory for build artifacts [default: the journal's path with a .cache extension]
    #[arg(long, value_name = "DIR")]
    cache: Option<PathBuf>,
    /// Ignore cached results and rerun all tests
    #[arg(long)]
    force: bool,
    /// Number of submissions to grade in parallel [default: number of CPU cores]
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Grade even if this machine lacks some of the sandbox's protections, and keep the others. Only
    /// use this on a disposable machine
    #[arg(long)]
    allow_partial_sandbox: bool,
    /// Disable the sandbox if your compiler doesn't work in it. Submissions can then access your
    /// files, environment variables, processes and network
    #[arg(long = "no-fence")]
    no_sandbox: bool,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    // Without a class, the command only merges the results of earlier runs.
    let Some(path) = &options.class else {
        let results = Results::merge(&options.merge)?;
        check_format(results.layout, options)?;
        return publish(&results, options);
    };
    if let Some(dir) = &options.feedback {
        feedback::check_location(dir, path)?;
    }

    let mut course = load_course::from_options(global)?;
    course.select_languages(|it| it.pick_version(&[options.language]));
    let exercises = assigned(&course, &options.filters.filters, options.language)?;

    let supervisor = Supervisor::from_current_exe()?;
    let finder = Finder::new(&course, &exercises, &supervisor, !options.no_sandbox)?;
    let mut class = read(path, &finder, options)?;
    let notes = mark_late(&mut class, &exercises, options.due, &journal_path(options));
    notes.into_iter().for_each(output::note);
    if options.dry_run {
        return dry_run::print(&class, &exercises, &finder, options.format);
    }

    check_format(Some(class.layout), options)?;
    let journal = grade(&course, &exercises, &finder, &supervisor, &class, options)?;
    let exit = publish(&Results::of_partition(&journal)?, options)?;

    // Grades for the whole course are incomplete if some exercises couldn't be loaded.
    if options.filters.filters.is_empty() && !course.broken_exercises().is_empty() {
        return Ok(Exit::Environment);
    }
    Ok(exit)
}

/// Rejects a format that can't represent the class.
fn check_format(layout: Option<Layout>, options: &Options) -> Result<(), UsageError> {
    if options.format == GradeFormat::Moodle {
        moodle::require_export(layout)?;
    }
    Ok(())
}

/// Writes the feedback files, if requested, and prints the report.
fn publish(results: &Results<'_>, options: &Options) -> anyhow::Result<Exit> {
    if let Some(dir) = &options.feedback {
        feedback::write(results, dir)?;
    }
    report::print(results, options.format, &options.assignment)
}

/// Selects the exercises to grade, and says which of the matching ones can't be graded.
fn assigned<'a>(
    course: &'a Course,
    filters: &[String],
    language: Language,
) -> anyhow::Result<Vec<&'a Exercise>> {
    course.require_intact(filters)?;
    let mut exercises = Filter::by_whole_names(filters, course)?.select(course);
    if exercises.is_empty() {
        return Err(no_match(filters).into());
    }
    keep_language(&mut exercises, filters, language)?;

    let why = "a submission could escape the sandbox through the lab's server";
    let is_lab = |exercise: &Exercise| exercise.lab_server().is_some();
    leave_out(&mut exercises, filters, is_lab, "lab", why)?;

    let why = "a project chooses its own build commands and dependencies";
    leave_out(&mut exercises, filters, Exercise::is_ticket, "ticket", why)?;
    leave_out(
        &mut exercises,
        filters,
        Exercise::edits_project,
        "project stage",
        why,
    )?;

    labs::require_requested(&exercises, filters)?;
    for skipped in labs::SkippedLabs::remove(&mut exercises, filters) {
        output::note(skipped.note());
    }
    separate_shared_tests(&mut exercises, filters, language);
    Ok(exercises)
}

/// Handles the exercises whose versions all have tests in Rust, such as a Dockerfile for each
/// language. Grading a class in Python only needs Rust if the filters ask for one.
fn separate_shared_tests(exercises: &mut Vec<&Exercise>, filters: &[String], language: Language) {
    if language != Language::Python {
        return;
    }

    let removed = labs::remove_unless_requested(exercises, filters, shares_tests);
    let names: Vec<&str> = removed.iter().map(|it| it.name.as_str()).collect();
    if !names.is_empty() {
        let names = names.join(", ");
        output::note(format!(
            "not graded: {names}, whose tests need Rust; name an exercise to grade it"
        ));
    }
}

fn shares_tests(exercise: &Exercise) -> bool {
    let mut others = exercise.separate_versions().skip(1);
    others.any(|other| other.runner() == exercise.runner())
}

/// Removes the exercises that have no version in `language`, and says so. Fails if the filters name
/// one, or if none is left.
fn keep_language(
    exercises: &mut Vec<&Exercise>,
    filters: &[String],
    language: Language,
) -> Result<(), UsageError> {
    // A version in no language is graded along with Rust, unless it replaces a Rust version.
    let replaces_rust = |exercise: &Exercise| {
        exercise.language() == Language::Any && exercise.has_version(Language::Rust)
    };
    let lacks_version =
        |exercise: &Exercise| exercise.listed_language() != language && !replaces_rust(exercise);
    let removed: Vec<&Exercise> = exercises
        .extract_if(.., |exercise| lacks_version(exercise))
        .collect();

    for exercise in &removed {
        if filters.contains(&exercise.name) {
            return Err(no_version(exercise, language));
        }
    }
    if exercises.is_empty()
        && let Some(exercise) = removed.first()
    {
        return Err(no_version(exercise, language));
    }

    if !removed.is_empty() {
        let number = count(removed.len(), "exercise");
        output::note(format!("not graded: {number} without a {language} version"));
    }
    Ok(())
}

fn no_version(exercise: &Exercise, language: Language) -> UsageError {
    UsageError(format!(
        "{} has no {language} version; grade it with `--language {}`",
        exercise.name,
        exercise.listed_language().name()
    ))
}

/// Removes the exercises of a kind that can't be graded, and says so. Fails if the filters ask for
/// one.
fn leave_out(
    exercises: &mut Vec<&Exercise>,
    filters: &[String],
    is_of_kind: impl Fn(&Exercise) -> bool,
    kind: &str,
    why: &str,
) -> anyhow::Result<()> {
    if let Some(requested) = labs::requested(exercises, filters, &is_of_kind).first() {
        anyhow::bail!(
            "the {kind} {0} can't be graded, because {why}; have students run `backlings run {0}` \
             themselves",
            requested.name
        );
    }

    let skipped = exercises.extract_if(.., |exercise| is_of_kind(exercise));
    let skipped: Vec<&str> = skipped.map(|exercise| exercise.name.as_str()).collect();
    if !skipped.is_empty() {
        let names = skipped.join(", ");
        output::note(format!("{kind}s are not graded, because {why}: {names}"));
    }
    Ok(())
}

/// Lists the submissions, and tells the teacher how the class was interpreted.
fn read(path: &Path, finder: &Finder<'_>, options: &Options) -> Result<Class, UsageError> {
    let class = Class::read(path, options.layout, options.partition, finder).map_err(|error| {
        UsageError(format!(
            "{} {error:#}; specify a learning platform's export, or a directory that contains one \
             subdirectory or archive per student",
            path.display()
        ))
    })?;

    let mut location = path.to_path_buf();
    location.extend(&class.wrappers);
    output::note(format!(
        "found {} in {} (layout: {})",
        count(class.submissions.len(), "submission"),
        location.display(),
        class.layout
    ));
    if !class.ignored.is_empty() {
        output::note(format!(
            "not treated as submissions: {}",
            class.ignored.join(", ")
        ));
    }

    Ok(class)
}

/// Grades the class, and returns the path of the journal that has the results.
fn grade(
    course: &Course,
    exercises: &[&Exercise],
    finder: &Finder<'_>,
    supervisor: &Supervisor,
    class: &Class,
    options: &Options,
) -> anyhow::Result<PathBuf> {
    if !options.no_sandbox {
        check_sandbox(supervisor.missing_protections(), options)?;
    }

    let path = journal_path(options);
    let cache = options
        .cache
        .clone()
        .unwrap_or(path.with_extension("cache"));
    let cwd = std::env::current_dir()?;
    let state = std::path::absolute(cache)?.join("backlings");
    let judge = Judge::new(supervisor.clone(), &cwd, &state);
    let compiler = describe_compilers(&judge, exercises)?;
    if !options.no_sandbox {
        submission::check_cache(&judge)?;
    }

    let journal = Journal::open(&path).with_context(|| {
        format!(
            "cannot save the grades to {} (use --journal to choose a different file)",
            path.display()
        )
    })?;

    let cores = backlings_base::supervise::cores();
    let grader = Grader {
        course,
        exercises,
        judge: &judge,
        fingerprints: Fingerprints::new(course),
        compiler,
        finder,
        sandboxed: !options.no_sandbox,
        force: options.force,
        jobs: options.jobs.map_or(cores, usize::from),
    };

    let bar = progress_bar(class.submissions.len(), Format::Text);
    bar.tick();
    let result = grader.grade(class, journal, &|name| {
        bar.set_message(name.to_string());
        bar.inc(1);
    });
    bar.finish_and_clear();
    let answers_judged = result?;

    output::note(format!(
        "judged {} against the course \"{}\"; grades saved to {}",
        count(answers_judged, "answer"),
        course.name(),
        path.display()
    ));
    Ok(path)
}

/// Fails if a protection is missing, unless the teacher accepts that.
fn check_sandbox(missing: &[Protection], options: &Options) -> anyhow::Result<()> {
    if missing.is_empty() {
        return Ok(());
    }

    let mut problem = String::from("the sandbox is incomplete here, so a submission could:");
    for protection in missing {
        problem += &format!("\n- {}", protection.risk());
    }
    if options.allow_partial_sandbox {
        output::note(problem);
        return Ok(());
    }

    let mut remedies: Vec<&str> = missing.iter().map(|it| it.remedy()).collect();
    remedies.dedup();
    anyhow::bail!(
        "nothing was graded: {problem}\n{}\nOn a disposable machine, you can add \
         `--allow-partial-sandbox` instead, which keeps the other protections.",
        remedies.join("\n")
    )
}

fn journal_path(options: &Options) -> PathBuf {
    match (&options.journal, options.partition) {
        (Some(path), _) => path.clone(),
        (None, Partition { of: 1, .. }) => "grades.jsonl".into(),
        (None, Partition { number, of }) => format!("grades-{number}-of-{of}.jsonl").into(),
    }
}

/// Names the compilers that the exercises use.
fn describe_compilers(judge: &Judge, exercises: &[&Exercise]) -> anyhow::Result<String> {
    let mut compilers = Vec::new();
    for runner in Runner::ALL {
        if exercises.iter().any(|exercise| exercise.runner() == runner) {
            compilers.push(judge.compiler(runner)?);
        }
    }
    Ok(compilers.join(", "))
}

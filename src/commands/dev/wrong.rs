//! `backlings dev wrong`: creates or edits a wrong answer and reports how it fails.

use std::io::IsTerminal;
use std::path::{Path, PathBuf};

use backlings_base::exit::{Exit, UsageError, bail_usage};
use backlings_base::logging::LogError;
use backlings_base::text::count;
use backlings_course::{Course, Exercise, ExpectedFailures, Language, names};
use backlings_dev::check::{
    Checked, Checker, Options as CheckOptions, Report, Rule, Scope, is_official,
};
use backlings_dev::scaffold::wrong_answer::Draft;
use backlings_judge::markers::PARTIAL_SOLUTION;
use backlings_study::labs;
use backlings_ui::{Mark, Style, output};

use super::setup::{self, course_dir, jobs, state_dir};
use crate::commands::shared::options::{Format, Global};
use crate::commands::shared::progress_bar::with_progress;

/// Options for `dev wrong`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Name of the exercise
    exercise: String,
    /// Name of the wrong answer to create or edit
    name: String,
    /// Edited solution files that contain the mistake; if omitted, the first run creates copies for
    /// you to edit
    files: Vec<PathBuf>,
    /// One sentence that describes the mistake [default: prompt for it]
    #[arg(long, value_name = "TEXT")]
    why: Option<String>,
    /// Hint to show a learner who makes this mistake [default: prompt for it]
    #[arg(long, value_name = "TEXT")]
    hint: Option<String>,
    /// The cause that the wrong answer belongs to, if the incident has several
    #[arg(long, value_name = "NAME")]
    cause: Option<String>,
    /// The version that the wrong answer belongs to [default: rust, if the exercise has that version]
    #[arg(long)]
    language: Option<String>,
    /// Record which tests the wrong answer fails, as `dev check --write` does
    #[arg(long)]
    write: bool,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    // Tolerate broken exercises, because the author may still be working on others.
    let course = Course::from_dir_lenient(&dir)?;
    let (version, language) = select_version(&course, options)?;
    let exercise = &with_cause(&version, options.cause.as_deref())?;
    labs::require_server(exercise)?;

    let mut draft = Draft::new(&course, exercise, &options.name)?;
    let edit_dir = state_dir(&dir)
        .join("wrong")
        .join(exercise.version_key())
        .join(exercise.cause_name().unwrap_or_default())
        .join(&options.name);

    // Without any files, the first run creates copies to edit, and the second one reads them.
    if !options.files.is_empty() {
        draft.load_files(&options.files)?;
    } else if let Some(paths) = draft.load_working_copies(&edit_dir)? {
        let mut lines = vec![
            "Introduce the mistake in these files, then run the same command again:".to_string(),
        ];
        lines.extend(paths.iter().map(|path| format!("  {}", path.display())));
        output::lines(lines)?;
        return Ok(Exit::Passed);
    }

    write_draft(&mut draft, options)?;
    if edit_dir.exists() {
        std::fs::remove_dir_all(&edit_dir).log_error("removing the edited copies");
    }

    let report = check(&dir, &course, exercise, language, options.write)?;
    let Some(checked) = report.exercises.first() else {
        return Ok(Exit::Environment);
    };
    let name = options.name.trim_end_matches(".diff");
    let (lines, exit) = describe_result(checked, name, &draft.path(), options.write);
    output::lines(lines)?;
    Ok(exit)
}

/// Finds the exercise in the requested language, or else in its default one.
fn select_version(course: &Course, options: &Options) -> anyhow::Result<(Exercise, Language)> {
    let exercise = find_exercise(course, &options.exercise)?;
    let language = match options.language.as_deref().map(Language::from_name) {
        Some(language) if language != exercise.listed_language() => language,
        _ => exercise.language(),
    };

    let Some(version) = exercise.in_language(language) else {
        bail_usage!("{} has no {language} version", exercise.name);
    };
    Ok((version, language))
}

fn find_exercise<'c>(course: &'c Course, name: &str) -> anyhow::Result<&'c Exercise> {
    if let Some(broken) = course.broken_exercise(name) {
        anyhow::bail!("{}", broken.error);
    }

    let Some(exercise) = course.exercise(name) else {
        let hint = names::hint(name, course.exercise_names());
        bail_usage!("unknown exercise \"{name}\"{hint}");
    };
    Ok(exercise)
}

/// Writes the wrong answer with its description and its hint.
fn write_draft(draft: &mut Draft<'_>, options: &Options) -> anyhow::Result<()> {
    let (old_why, old_hint) = draft.existing().map(|old| (old.why, old.hint)).unzip();

    let question = "One sentence that describes the mistake";
    let why = value_or_prompt(&options.why, old_why, "why", question)?;
    let question = "The hint for a learner who makes this mistake";
    let hint = value_or_prompt(&options.hint, old_hint, "hint", question)?;

    draft.write(&why, &hint)?;
    Ok(())
}

/// Runs `dev check` on one version of the exercise.
fn check(
    dir: &Path,
    course: &Course,
    exercise: &Exercise,
    language: Language,
    write: bool,
) -> anyhow::Result<Report> {
    let options = CheckOptions {
        languages: vec![language],
        repeat: 2,
        load: false,
        scope: Scope::Changed,
        jobs: jobs(None),
        agree: false,
        names: is_official(course),
        write,
    };
    let checker = Checker {
        course,
        judge: &setup::judge(dir)?,
        state: &state_dir(dir),
        options,
    };

    let is_whole_course = false;
    with_progress(Format::Text, |on_progress| {
        checker.check(&[exercise], &[], is_whole_course, on_progress)
    })
}

fn with_cause(exercise: &Exercise, cause: Option<&str>) -> Result<Exercise, UsageError> {
    let mut variants = exercise.variants().into_iter();
    variants.find(|it| it.cause_name() == cause).ok_or_else(|| {
        UsageError(match exercise.causes().join(", ").as_str() {
            "" => format!("{} has no `causes`; omit `--cause`", exercise.name),
            causes => format!("choose one of the causes with `--cause`: {causes}"),
        })
    })
}

/// Returns the option's value, or else the existing wrong answer's value, or else prompts for one.
fn value_or_prompt(
    option: &Option<String>,
    known: Option<String>,
    key: &str,
    question: &str,
) -> anyhow::Result<String> {
    if let Some(text) = option.clone().or(known) {
        return Ok(text);
    }
    if !(std::io::stdin().is_terminal() && std::io::stderr().is_terminal()) {
        bail_usage!("missing `--{key} TEXT` ({})", question.to_lowercase());
    }
    Ok(dialoguer::Input::new()
        .with_prompt(question)
        .interact_text()?)
}

/// Describes how the wrong answer fails, and whether the stub or another wrong answer fails the
/// same way.
fn describe_result(
    checked: &Checked,
    name: &str,
    path: &str,
    is_recorded: bool,
) -> (Vec<String>, Exit) {
    let style = Style::stdout();
    let problems: Vec<String> = checked
        .findings
        .iter()
        .filter(|finding| finding.place == path || finding.rule == Rule::Environment)
        .map(|finding| format!("  {}", finding.what))
        .collect();
    let mut lines = vec![format!(
        "{} {path}",
        style.sign(Mark::passed_if(problems.is_empty()))
    )];
    if !problems.is_empty() {
        lines.extend(problems);
        return (lines, Exit::NotPassed);
    }

    if let Some(expected_failures) = &checked.expected_failures
        && let Some(outcome) = expected_failures.wrong.get(name)
    {
        lines.push(match outcome.verdict.as_str() {
            "tests_failed" => format!("  Fails {}:", count(outcome.tests.len(), "test")),
            verdict => format!("  Verdict \"{verdict}\":"),
        });
        lines.extend(outcome.tests.iter().map(|test| format!("    {test}")));
        lines.push(format!(
            "  {}",
            hint_outlook(checked, expected_failures, name)
        ));
    }

    if !is_recorded {
        lines.push(format!(
            "Run `backlings dev check {} --write` to record the result.",
            checked.name
        ));
    }
    (lines, Exit::Passed)
}

/// Says whether a learner can see the hint of the wrong answer `name`.
fn hint_outlook(checked: &Checked, known: &ExpectedFailures, name: &str) -> String {
    if name.starts_with(PARTIAL_SOLUTION) || known.fails_like_stub(name) {
        return "Unfinished code fails in the same way, so the hint won't be shown.".into();
    }
    if !checked.unseen_hints.iter().any(|unseen| unseen == name) {
        return "A learner who makes this mistake will see its hint.".into();
    }

    let mut lookalikes = Vec::new();
    for (other, failure) in &known.wrong {
        if other != name && known.wrong.get(name) == Some(failure) {
            lookalikes.push(format!("{other}.diff"));
        }
    }
    format!(
        "The same tests fail for {}, so the hint won't be shown until they share it or a test \
         tells them apart.",
        lookalikes.join(", ")
    )
}

//! `backlings reset`: resets a part, an exercise, several exercises or the whole course.

mod question;

use backlings_base::exit::{UsageError, bail_usage};
use backlings_base::paths;
use backlings_base::text::{count, first_few};
use backlings_course::{Course, Exercise, Language};
use backlings_study::note::Audience;
use backlings_ui::{note, output, prompt};
use backlings_workspace::projects::MAP;
use backlings_workspace::rewind::{self, Losses, Reset, ResetCode, ResetPreview};
use backlings_workspace::{Context, STATE, WorkingCopy, answers, languages, setup};
use clap_complete::engine::ArgValueCandidates;

use super::shared::options::Global;
use super::shared::{candidates, open, project};

/// Ends the output of every command that can be undone.
pub(super) const WAY_BACK: &str = "Run `backlings undo` to go back.";

const CANCELED: &str = "Nothing was reset.";

/// Options for `backlings reset`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise names or paths, or filters such as topic=NAME and status=done [default: the current exercise]
    #[arg(value_name = "EXERCISE", add = ArgValueCandidates::new(candidates::exercises))]
    exercises: Vec<String>,
    /// Start the whole course over, with the hints and solutions hidden again
    #[arg(long, conflicts_with_all = ["exercises", "language", "part"])]
    all: bool,
    /// Go back to the start of the current part, and keep the parts that have passed
    #[arg(long, conflicts_with = "language")]
    part: bool,
    /// Don't ask for confirmation
    #[arg(long, short)]
    yes: bool,
    /// Switch an exercise to this language, keeping your code, or start a project's stage from
    /// the starter or reference in this language
    #[arg(long, value_name = "NAME")]
    language: Option<String>,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = &mut *open::for_editing(global)?;
    if options.all {
        return start_over(context, options.yes);
    }

    let exercise = match options.exercises.as_slice() {
        [] if options.language.is_none() => context.exercise(None)?.clone(),
        [word] if word == "all" && context.find_exercise(word).is_none() => {
            bail_usage!("to start the whole course over, run `backlings reset --all`");
        }
        [word] if !rewind::is_reset_filter(context, word) => context.exercise(Some(word))?.clone(),
        words => {
            if options.language.is_some() {
                bail_usage!("`--language` needs the name of one exercise or stage");
            }
            if options.part {
                bail_usage!("`--part` needs the name of one exercise or stage");
            }
            return reset_several(context, words, options.yes);
        }
    };

    match &options.language {
        Some(language) if exercise.is_stage() => {
            let language = starting_language(&context.course, &exercise, language)?;
            let copy = context.working_copy(&exercise);
            let losses = rewind::lost_to_starting_code(copy, &context.store);

            // A script that names the stage needs no `--yes`.
            let should_ask = !options.yes && prompt::possible();
            if should_ask && !question::confirm(&exercise.name, &losses, None)? {
                return output::messages([CANCELED]);
            }
            reset_stage_to(context, &exercise, language, losses)
        }
        Some(language) => switch_language(context, &exercise, language),
        None => reset_one(context, &exercise, options),
    }
}

/// Resets an exercise or its current part. It never asks if the learner has named the exercise.
fn reset_one(context: &mut Context, exercise: &Exercise, options: &Options) -> anyhow::Result<()> {
    let version = answers::working_version(context, exercise);
    let copy = context.working_copy(&version);
    let preview = ResetPreview::of(copy, &context.store);

    let mut target = exercise.name.clone();
    let mut losses = preview.whole;
    let mut advice = None;
    if options.part {
        let number = rewind::part_to_reset(copy, &context.store)?;
        target = format!("part {number} of {target}");
        losses = preview.part.map_or(losses, |part| part.losses);
    } else if preview.part.is_some_and(|part| part.losses.edits > 0) {
        advice = Some("To reset only the current part, add --part.");
    }

    let should_ask = !options.yes && options.exercises.is_empty();
    if should_ask && !question::confirm(&target, &losses, advice)? {
        return output::messages([CANCELED]);
    }
    if options.part {
        return reset_part(context, exercise, losses);
    }

    let reset = rewind::reset_selected(context, std::slice::from_ref(exercise))?;
    output::messages(describe(context, &reset, losses))
}

fn start_over(context: &mut Context, is_confirmed: bool) -> anyhow::Result<()> {
    if !is_confirmed {
        let losses = rewind::lost_to_start_over(context);
        if !question::confirm("the whole course", &losses, None)? {
            return output::messages([CANCELED]);
        }
    }

    let reset = rewind::start_over(context)?;
    if !context.store.operation_has_steps() {
        return output::messages(["Nothing to reset: you are at the start of the course."]);
    }

    let headline = "Started the course over. The hints and solutions are hidden again.";
    output::messages(describe_bulk(context, headline.into(), &reset))
}

fn reset_several(
    context: &mut Context,
    words: &[String],
    is_confirmed: bool,
) -> anyhow::Result<()> {
    let exercises = rewind::select_to_reset(context, words)?;
    if exercises.is_empty() {
        return output::messages(["Nothing to reset: you haven't started any of these exercises."]);
    }

    let names = Vec::from_iter(exercises.iter().map(|exercise| exercise.name.clone()));
    let target = format!("{} ({})", count(names.len(), "exercise"), first_few(&names));
    let losses = rewind::lost_to_reset(context, &exercises);
    if !is_confirmed && !question::confirm(&target, &losses, None)? {
        return output::messages([CANCELED]);
    }

    let reset = rewind::reset_selected(context, &exercises)?;
    if exercises.len() == 1 {
        return output::messages(describe(context, &reset, losses));
    }

    let headline = format!("Reset {target}.");
    output::messages(describe_bulk(context, headline, &reset))
}

fn reset_part(context: &mut Context, exercise: &Exercise, losses: Losses) -> anyhow::Result<()> {
    let exercise = setup::open_version(context, exercise)?;
    let name = &exercise.name;

    let copy = WorkingCopy::new(&context.workspace, &context.course, &exercise);
    let part = rewind::part_to_reset(copy, &context.store)?;
    let saved = rewind::reset_part(copy, &mut context.store)?;

    if !context.store.operation_has_steps() {
        return output::messages([format!(
            "Nothing to reset: {name} is already at the start of part {part}."
        )]);
    }

    let mut lines = vec![format!(
        "Reset {name} to the start of part {part}. No pass was removed."
    )];
    lines.extend(other_losses(name, &losses));
    lines.extend(saved.describe(&context.workspace));
    lines.push(WAY_BACK.into());
    output::messages(lines)
}

fn reset_stage_to(
    context: &mut Context,
    stage: &Exercise,
    language: Language,
    losses: Losses,
) -> anyhow::Result<()> {
    let reset = rewind::reset_stage_to(context, stage, language)?;
    let dir = paths::shown(stage.code_dir());

    let mut lines = vec![format!(
        "Reset {dir} to the {} starting code for {}.",
        language.name(),
        stage.name
    )];
    if context.course.nearest_map(stage, language)?.is_some() {
        let map = paths::shown(format!("{}/{MAP}", stage.code_dir()));
        lines.push(format!("Read {map} first."));
    }
    let previous = context.course.previous_stage(stage);
    if previous.is_some_and(|it| context.store.progress().is_bypassed(&it.name)) {
        lines.push("The earlier stages that you haven't passed now count as skipped.".into());
    }
    lines.extend(consequences(context, &reset, losses));
    output::messages(lines)
}

/// Describes the reset of one exercise.
fn describe(context: &Context, reset: &Reset, losses: Losses) -> Vec<String> {
    let mut lines = Vec::new();
    for ResetCode { exercise, .. } in &reset.code {
        let name = &exercise.name;
        lines.push(if exercise.is_side_stage() {
            format!("Reset {name}.")
        } else if !context.store.operation_has_steps() {
            format!("Nothing to reset: {name} already has its starting code.")
        } else if exercise.edits_project() {
            format!(
                "Reset {} to the code that {name} began from.",
                paths::shown(exercise.code_dir())
            )
        } else if exercise.causes().is_empty() {
            format!("Reset {name} to its starting code.")
        } else {
            format!("Reset {name} to its starting code, with a different cause.")
        });
    }

    lines.extend(consequences(context, reset, losses));
    lines
}

/// Names the losses that a reset's other lines don't mention.
fn other_losses(name: &str, losses: &Losses) -> Vec<String> {
    let mut lines = Vec::new();
    if losses.hints > 0 {
        lines.push(format!(
            "Removed {} for {name}.",
            count(losses.hints, "hint")
        ));
    }
    if let Some(code) = losses.other_code() {
        lines.push(format!("That also removed {code}."));
    }
    lines
}

/// Says what the reset of one exercise has removed, and where its code went.
fn consequences(context: &Context, reset: &Reset, losses: Losses) -> Vec<String> {
    let mut lines = reset.results.describe();
    if let Some(code) = reset.code.first() {
        lines.extend(other_losses(&code.exercise.name, &losses));
    }
    if let [name] = &reset.results.removed_passes[..] {
        lines.push(format!(
            "{name} is pending again. Run `backlings watch {name}` to work on it."
        ));
    }

    for code in &reset.code {
        lines.extend(code.saved.describe(&context.workspace));
        let added = rewind::added_files_note(context.working_copy(&code.exercise));
        lines.extend(added.map(|it| note::render(&it, Audience::CommandLine)));
    }
    if context.store.operation_has_steps() {
        lines.push(WAY_BACK.into());
    }
    lines
}

/// Describes the reset of any number of exercises in a few lines.
fn describe_bulk(context: &Context, headline: String, reset: &Reset) -> Vec<String> {
    let mut lines = vec![headline];
    lines.extend(reset.results.describe());

    if reset.code.iter().any(|code| code.saved.path.is_some()) {
        let attempts = paths::shown(format!("{STATE}/attempts"));
        lines.push(format!("Your code was saved in {attempts}"));
    }
    let mut notes: Vec<_> = reset
        .code
        .iter()
        .flat_map(|code| code.saved.moved_notes(&context.workspace))
        .collect();
    notes.dedup();
    lines.extend(notes);

    if let Some(current) = context.current() {
        lines.push(format!("The course continues at {}.", current.name));
    }
    lines.push(WAY_BACK.into());
    lines
}

/// Switches an exercise to another language. Neither version's code is reset.
fn switch_language(
    context: &mut Context,
    exercise: &Exercise,
    language: &str,
) -> anyhow::Result<()> {
    let name = &exercise.name;
    let languages = exercise.languages();
    let has_single_version = matches!(languages[..], [Language::Rust | Language::Any]);
    if has_single_version {
        bail_usage!(
            "`--language` only applies to the stages of a project and to exercises that have \
             several versions, and {name} is neither"
        );
    }

    let language = languages::find(language, &languages)?;
    let version_name = match language {
        Language::Any => format!("its {language} version"),
        _ => language.to_string(),
    };
    let message = if exercise.language() == language {
        format!("{name} is already in {version_name}. To start over, run `backlings reset {name}`.")
    } else {
        let mut message = format!("Switched {name} to {version_name}.");
        if answers::has_changes(context, exercise) {
            message += &format!(" Your {} code is kept.", exercise.language());
        }
        languages::switch_exercise(context, exercise, language)?;
        message
    };

    let new_version = setup::installed_exercise(context, Some(name))?;
    answers::prefer_version(context.working_copy(new_version))?;
    open::ticket(context, new_version)?;
    let path = paths::shown(new_version.edit_path());
    output::messages([message, format!("Open {path}")])
}

/// Finds the language that the user named, and checks that it has code to start `stage` from.
fn starting_language(
    course: &Course,
    stage: &Exercise,
    name: &str,
) -> Result<Language, UsageError> {
    let language = project::language(project::required_for(course, stage, "--language")?, name)?;
    match course.previous_stage(stage) {
        Some(previous) if !course.has_reference(previous, language) => Err(UsageError(format!(
            "the {} reference ends before {}; choose an earlier stage or another language",
            language.name(),
            stage.name
        ))),
        _ => Ok(language),
    }
}

//! `backlings reset`: resets exercises to their stubs.

use backlings_base::exit::{UsageError, bail_usage};
use backlings_base::text::{self, count};
use backlings_course::{Course, Exercise, Language, no_match};
use backlings_study::note::Audience;
use backlings_ui::{note, output, prompt};
use backlings_workspace::{Context, MAP, find_language};
use clap_complete::engine::ArgValueCandidates;

use super::shared::options::Global;
use super::shared::{candidates, open, project};

/// Options for `backlings reset`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise names or paths, or filters such as topic=NAME and status=done
    #[arg(required = true, value_name = "EXERCISE", add = ArgValueCandidates::new(candidates::exercises))]
    exercises: Vec<String>,
    /// Reset several exercises without asking for confirmation
    #[arg(long, short)]
    yes: bool,
    /// Switch an exercise to this language, keeping your code, or start a project's stage from
    /// the starter or reference in this language
    #[arg(long, value_name = "NAME")]
    language: Option<String>,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let mut context = open::for_editing(global)?;
    let exercises = match options.exercises.as_slice() {
        [word] if !is_filter(&context, word) => vec![context.exercise(Some(word))?.clone()],
        _ if options.language.is_some() => {
            bail_usage!("`--language` needs the name of one exercise or stage");
        }
        words => {
            let exercises = select_started(&context, words)?;
            if exercises.is_empty() {
                return output::lines([
                    "Nothing to reset: you haven't started any of these exercises.",
                ]);
            }
            if !options.yes && !confirm(&exercises)? {
                return output::lines(["Nothing was reset."]);
            }
            exercises
        }
    };
    if let (Some(language), [exercise]) = (&options.language, exercises.as_slice())
        && !exercise.is_stage()
    {
        return switch_language(&mut context, exercise, language);
    }
    let (workspace, course, store) = (&context.workspace, &context.course, &mut context.store);
    // Resetting a stage also undoes the later ones, so their own starting code doesn't apply.
    let is_selected = |stage: &&Exercise| exercises.iter().any(|it| it.name == stage.name);
    let (later, exercises): (Vec<_>, Vec<_>) = exercises
        .iter()
        .partition(|it| course.earlier_stages(it).iter().any(is_selected));
    for stage in later {
        workspace.working_copy(course, stage).reopen(store)?;
    }
    for exercise in exercises {
        let exercise = &workspace
            .working_copy(course, exercise)
            .version_to_judge(store.progress());
        let language = options.language.as_deref();
        let language = language
            .map(|name| starting_language(course, exercise, name))
            .transpose()?;
        workspace.install_version(course, exercise)?;
        let (name, dir) = (&exercise.name, exercise.code_dir());
        let working_copy = workspace.working_copy(course, exercise);
        let was_done = store.progress().is_done(name);
        let saved = match language {
            Some(language) => workspace
                .project(course, exercise)
                .reset_to_language(language, store)?,
            None => working_copy.reset(store)?,
        };
        let what = match language {
            Some(language) => format!("{dir} to the {} starting code for {name}", language.name()),
            None if exercise.is_side_stage() => name.clone(),
            None if exercise.edits_project() => format!("{dir} to the code that {name} began from"),
            None if exercise.causes().is_empty() => format!("{name} to its starting code"),
            None => format!("{name} to its starting code, with a different cause"),
        };
        let mut lines = vec![format!("Reset {what}.")];
        if was_done && !store.progress().is_done(name) {
            lines.push(format!(
                "It is pending again. Run `backlings watch {name}` to work on it."
            ));
        }
        let map = language.and_then(|it| course.map_path(exercise, it));
        lines.extend(map.map(|_| format!("Read {dir}/{MAP} first.")));
        lines.extend(saved.describe(workspace, exercise));
        let previous = course
            .previous_stage(exercise)
            .filter(|_| language.is_some());
        if previous.is_some_and(|it| store.progress().is_bypassed(&it.name)) {
            lines.push("The earlier stages that you haven't passed now count as skipped.".into());
        }
        let added = working_copy.added_files_note();
        lines.extend(added.map(|it| note::render(&it, Audience::CommandLine)));
        output::lines(lines)?;
    }
    open::write_index(&context);
    Ok(())
}

/// Switches an exercise to another language. Neither version's code is reset.
fn switch_language(
    context: &mut Context,
    exercise: &Exercise,
    language: &str,
) -> anyhow::Result<()> {
    let name = &exercise.name;
    let known = exercise.languages();
    if matches!(known[..], [Language::Rust | Language::Any]) {
        bail_usage!(
            "`--language` only applies to the stages of a project and to exercises that have \
             several versions, and {name} is neither"
        );
    }

    let language = find_language(language, &known)?;
    let version = match language {
        Language::Any => format!("its {language} version"),
        _ => language.to_string(),
    };
    let message = if exercise.language() == language {
        format!("{name} is already in {version}. To start over, run `backlings reset {name}`.")
    } else {
        let kept = is_started(context, exercise)
            .then(|| format!(" Your {} code is kept.", exercise.language()));
        context.switch_exercise(exercise, language)?;
        format!("Switched {name} to {version}.{}", kept.unwrap_or_default())
    };
    let switched = context.installed_exercise(Some(name))?;
    context.working_copy(switched).prefer_version()?;
    open::write_index(context);
    open::ticket(context, switched)?;
    let path = switched.edit_path();
    output::lines([message, format!("Open {path}")])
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

/// Unlike in other commands, part of a name isn't a filter here, because a typo must not reset
/// other exercises.
fn is_filter(context: &Context, word: &str) -> bool {
    word.contains('=') && context.find_exercise(word).is_none()
}

/// Returns the exercises that `words` select, except those that a reset wouldn't change.
fn select_started(context: &Context, words: &[String]) -> anyhow::Result<Vec<Exercise>> {
    let (mut filters, mut names) = (Vec::new(), Vec::new());
    for word in words {
        if is_filter(context, word) {
            filters.push(word.clone())
        } else {
            names.push(&context.exercise(Some(word))?.name)
        }
    }
    let mut selected = context.select(&filters)?;
    selected.retain(|exercise| names.is_empty() || names.contains(&&exercise.name));
    if selected.is_empty() {
        return Err(no_match(words).into());
    }
    selected.retain(|it| {
        context.store.progress().is_done(&it.name)
            || is_started(context, &context.working_version(it))
    });
    Ok(selected.into_iter().cloned().collect())
}

fn is_started(context: &Context, exercise: &Exercise) -> bool {
    let untouched = |sources| context.working_copy(exercise).is_untouched(&sources);
    !(context.workspace.is_left_out(exercise)
        || context.ticket(exercise).is_some_and(|it| it.is_new())
        || context.sources(exercise).is_ok_and(untouched))
}

fn confirm(exercises: &[Exercise]) -> anyhow::Result<bool> {
    let total = count(exercises.len(), "exercise");
    if !prompt::possible() {
        bail_usage!("this would reset {total}; add --yes to confirm");
    }
    let names: Vec<&str> = exercises.iter().map(|one| one.name.as_str()).collect();
    let mut lines = text::wrap(&names.join(", "), output::page(), "  ", "  ");
    lines.push("Your code will be saved, and completed exercises will be pending again.".into());
    output::lines(lines)?;
    Ok(prompt::confirm(&format!("Reset {total}?"))?)
}

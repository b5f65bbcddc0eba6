//! Says what a reset will remove, and asks whether to go on. Each function returns the answer.

use backlings_base::exit::bail_usage;
use backlings_base::text::{self, count, first_few};
use backlings_course::Exercise;
use backlings_study::passed_parts;
use backlings_ui::{output, prompt};
use backlings_workspace::rewind::{self, ResetPreview};
use backlings_workspace::{Context, answers};

use super::Options;

/// Asks about one exercise or its current part. If the learner has named the exercise, it only asks if
/// another stage's work is at stake, and a script needs no `--yes`.
pub(super) fn one(
    context: &Context,
    exercise: &Exercise,
    options: &Options,
) -> anyhow::Result<bool> {
    let is_named = !options.exercises.is_empty();
    if is_named && !prompt::possible() {
        return Ok(true);
    }

    let mut target = exercise.name.clone();
    if options.part {
        let part = rewind::part_to_reset(exercise, &context.store)?;
        target += &format!(" to the start of part {part}");
    }
    if !prompt::possible() {
        bail_usage!("this would reset {target}; add --yes to confirm");
    }

    let preview = preview(context, exercise);
    let keeps_parts = options.part && passed_parts(&context.store, exercise) > 0;
    let other_stages = match &preview.part {
        Some(part) if keeps_parts => &part.other_stages,
        // The reset will change nothing, and say why.
        None if keeps_parts => return Ok(true),
        _ => &preview.other_stages,
    };
    if is_named && other_stages.is_empty() {
        return Ok(true);
    }

    let mut losses = Vec::from_iter(other_work(other_stages));
    if !options.part {
        losses.extend(passes_at_stake(context, exercise, &preview));
    }
    ask(losses, &target)
}

/// Asks before a stage's starting code replaces the work on other stages.
pub(super) fn starting_code(context: &Context, stage: &Exercise) -> anyhow::Result<bool> {
    if !prompt::possible() {
        return Ok(true);
    }

    let other_stages = rewind::lost_to_starting_code(context.working_copy(stage), &context.store);
    match other_work(&other_stages) {
        Some(loss) => ask(vec![loss], &stage.name),
        None => Ok(true),
    }
}

pub(super) fn several(context: &Context, exercises: &[Exercise]) -> anyhow::Result<bool> {
    let total = count(exercises.len(), "exercise");
    if !prompt::possible() {
        bail_usage!("this would reset {total}; add --yes to confirm");
    }

    let names: Vec<&str> = exercises.iter().map(|one| one.name.as_str()).collect();
    let mut lines = text::wrap(&names.join(", "), output::page(), "  ", "  ");

    let mut other_stages = Vec::new();
    for stage in exercises.iter().filter(|it| it.is_stage()) {
        for other in preview(context, stage).other_stages {
            if !names.contains(&other.as_str()) && !other_stages.contains(&other) {
                other_stages.push(other);
            }
        }
    }
    if let Some(loss) = other_work(&other_stages) {
        lines.extend(output::paragraph(&loss));
    }

    let passed = exercises
        .iter()
        .filter(|it| !context.store.progress().awaits_pass(&it.name));
    lines.push(format!(
        "Your code will be saved, and {} will be pending again.",
        count(passed.count(), "passed exercise")
    ));
    output::lines(lines)?;

    Ok(prompt::confirm(&format!("Reset {total}?"))?)
}

fn preview(context: &Context, exercise: &Exercise) -> ResetPreview {
    let version = answers::working_version(context, exercise);
    ResetPreview::of(context.working_copy(&version), &context.store)
}

fn ask(mut losses: Vec<String>, target: &str) -> anyhow::Result<bool> {
    losses.push("Your code will be saved, and `backlings undo` brings it back.".into());
    output::lines(output::paragraph(&losses.join(" ")))?;
    Ok(prompt::confirm(&format!("Reset {target}?"))?)
}

fn other_work(stages: &[String]) -> Option<String> {
    if stages.is_empty() {
        return None;
    }
    Some(format!(
        "The project will lose your work on {}.",
        first_few(stages)
    ))
}

/// Says which passes a reset of the whole exercise would remove.
fn passes_at_stake(
    context: &Context,
    exercise: &Exercise,
    preview: &ResetPreview,
) -> Option<String> {
    let name = &exercise.name;
    if !context.store.progress().awaits_pass(name) {
        return Some(format!("This removes your pass of {name}."));
    }

    let mut text = match passed_parts(&context.store, exercise) {
        0 => return None,
        passed => format!("This removes your {}.", count(passed, "passed part")),
    };
    if preview.part.is_some() {
        text += " To go back only to the start of the current part, add --part.";
    }
    Some(text)
}

//! `backlings solution STAGE`: shows the reference's changes for a stage, or takes its code.

use backlings_base::exit::{UsageError, bail_usage};
use backlings_base::paths;
use backlings_course::{Exercise, Language};
use backlings_judge::project::is_lock_file;
use backlings_study::note::Audience;
use backlings_ui::{Style, diff, note, output};
use backlings_workspace::files::Saved;
use backlings_workspace::projects::{self, ProjectCode};
use backlings_workspace::{Context, rewind};

use super::options::Options;
use crate::commands::shared::project;

/// Returns the language of the reference to use. Showing another language than the learner's only
/// needs a note, but their own code is never replaced by one unless they ask for it.
pub(super) fn language(
    context: &Context,
    stage: &Exercise,
    options: &Options,
) -> anyhow::Result<Language> {
    let fallback = ProjectCode::of(context, stage).reference_language(context.store.progress());

    if let Some(name) = &options.language {
        let project = project::required_for(&context.course, stage, "--language")?;
        let requested = project::language(project, name)?;
        check_ticket_language(stage, requested, fallback, options)?;
        if !context.course.has_reference(stage, requested) {
            return Err(no_reference(stage, requested, fallback).into());
        }
        return Ok(requested);
    }

    let learners_language =
        projects::project_language(&context.workspace, stage).unwrap_or(fallback);
    if learners_language == fallback {
        return Ok(fallback);
    }

    check_ticket_language(stage, learners_language, fallback, options)?;
    if options.take {
        return Err(no_reference(stage, learners_language, fallback).into());
    }
    output::note(format!(
        "there is no {} reference for {}, so this is the {} one",
        learners_language.name(),
        stage.name,
        fallback.name()
    ));
    Ok(fallback)
}

/// Rejects taking or comparing with a reference in another language than the ticket's.
fn check_ticket_language(
    stage: &Exercise,
    language: Language,
    ticket_language: Language,
    options: &Options,
) -> anyhow::Result<()> {
    let uses_learners_code = options.take || options.diff;
    if stage.is_ticket() && uses_learners_code && language != ticket_language {
        bail_usage!(
            "{0} is in {1}; to switch, run `backlings reset {0} --language {2}`",
            stage.name,
            ticket_language.name(),
            language.name()
        );
    }
    Ok(())
}

fn no_reference(stage: &Exercise, language: Language, fallback: Language) -> UsageError {
    UsageError(format!(
        "there is no {} reference for {}; use `--language {}` for the one in that language",
        language.name(),
        stage.name,
        fallback.name()
    ))
}

/// Returns what the learner should know about the reference.
pub(super) fn notes(
    context: &Context,
    stage: &Exercise,
    language: Language,
    options: &Options,
) -> Vec<String> {
    let mut notes = Vec::new();
    if stage.is_stage() && !options.diff && !options.take && options.part.is_none() {
        notes.push(diff::stage_caption(language));
    }
    if let Some(framework) = ProjectCode::of(context, stage).framework_note(language) {
        notes.push(note::render(&framework, Audience::CommandLine));
    }
    notes
}

/// Returns the reference's changes or, with `--diff`, its differences from the learner's project.
pub(super) fn text(
    context: &Context,
    stage: &Exercise,
    language: Language,
    options: &Options,
) -> anyhow::Result<String> {
    let style = Style::stdout();
    if !options.diff {
        let changes = context.course.changes(stage, language)?;
        return Ok(diff::lines(&changes, &style).join("\n") + "\n");
    }

    let learners_files = projects::sources_without_opening(context, stage)?;
    let mut reference = context.course.reference_after(stage, language)?;
    reference.retain(|file| !is_lock_file(&file.name));

    let differences = reference
        .iter()
        .map(|file| diff::with_solution(&learners_files, file, &style));
    Ok(differences.collect())
}

/// Rejects `--take` if the reference would undo the learner's later stages.
pub(super) fn check_take(
    context: &Context,
    stage: &Exercise,
    options: &Options,
) -> anyhow::Result<()> {
    let replaces_with_side_stage =
        stage.is_optional_stage() || (stage.is_side_stage() && options.part.is_some());
    if replaces_with_side_stage && ProjectCode::of(context, stage).is_past(context.store.progress())
    {
        bail_usage!(
            "the reference for {0} lacks the later stages, so taking it would undo them; read it \
             with `backlings solution {0} --spoil`, and adapt it to your code",
            stage.name
        );
    }
    Ok(())
}

/// Puts the reference's code in the learner's project, and says what to do next.
pub(super) fn take(
    context: &mut Context,
    stage: &Exercise,
    language: Language,
) -> anyhow::Result<()> {
    let name = &stage.name;
    let Taken {
        saved,
        description,
        losses,
    } = copy_reference(context, stage, language)?;

    let mut lines = vec![format!(
        "{} now has the {} reference's {description}.",
        paths::shown(stage.code_dir()),
        language.name()
    )];
    lines.extend(losses);
    lines.extend(saved.describe(&context.workspace));
    lines.push(crate::commands::reset::WAY_BACK.into());

    let progress = context.store.progress();
    if let Some(command) = ProjectCode::of(context, stage).skip_command(progress) {
        lines.push(format!(
            "To skip the stage without testing this code, run `{command}`."
        ));
    } else if stage.is_ticket() && !progress.is_done(name) {
        lines.push(format!(
            "Run `backlings run {name}` to complete the ticket."
        ));
    }
    output::lines(lines)
}

/// What copying the reference did.
struct Taken {
    saved: Saved,
    /// Says what was copied.
    description: String,
    /// Sentences about the stages whose code is gone.
    losses: Vec<String>,
}

fn copy_reference(
    context: &mut Context,
    stage: &Exercise,
    language: Language,
) -> anyhow::Result<Taken> {
    let name = &stage.name;
    let project = ProjectCode::new(&context.workspace, &context.course, stage);

    let may_add_files = stage.is_side_stage() && !stage.is_optional_stage();
    if may_add_files
        && let Some(saved) = project.add_reference_files(language, &mut context.store)?
    {
        return Ok(Taken {
            saved,
            description: format!("files for {name}, next to your own code"),
            losses: Vec::new(),
        });
    }

    let saved = project.take_reference(language, &mut context.store)?;
    let description = if stage.starts_with_fault() {
        format!("fix for {name}")
    } else {
        format!("code as of the end of {name}")
    };
    Ok(Taken {
        saved,
        description,
        losses: rewind::lost_to_take(context.working_copy(stage), None, &context.store),
    })
}

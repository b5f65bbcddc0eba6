//! `backlings init`: creates a workspace.

mod closing;
mod options;
mod questions;

pub use options::Options;
pub(super) use options::Then;

use backlings_base::exit::{Exit, UsageError};
use backlings_course::{Course, Language};
use backlings_report::language;
use backlings_ui::{invocation, output};
use backlings_workspace::setup::{self, Extent, InitOptions, SourceClone};
use backlings_workspace::{Context, Workspace, languages, planning};

use super::shared::open;
use super::shared::options::Global;
use super::shared::{git_repository, load_course};
use questions::{Choices, FirstStep};

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let course = load_course::from_options(global)?;
    create(global, course, options, Then::Exit)?;
    Ok(Exit::Passed)
}

/// Fails if the course has no warm-up.
pub(super) fn require_warm_up(course: &Course) -> Result<(), UsageError> {
    match course.warm_up() {
        Some(_) => Ok(()),
        None => Err(UsageError(
            "this course has no warm-up; run the command without --warm-up".into(),
        )),
    }
}

/// Asks the questions and creates a workspace. Returns `false` if the learner doesn't go on.
pub(super) fn create(
    global: &Global,
    course: Course,
    options: &Options,
    then: Then,
) -> anyhow::Result<bool> {
    if options.warm_up {
        require_warm_up(&course)?;
    }
    let dir = setup::check_new_dir(&options.dir)?;
    let mut course = SourceClone::without_edits(&Workspace::at(&dir), course)?;
    let Some(choices) = questions::ask(&mut course, options)? else {
        output::lines(["Canceled. No workspace was created."])?;
        return Ok(false);
    };

    let languages = &choices.languages;
    let init = InitOptions {
        roadmap: choices.roadmap.clone(),
        git: !options.no_git,
        languages: languages.clone(),
        extent: if options.minimal {
            Extent::Languages
        } else {
            Extent::Roadmap
        },
    };
    let created = setup::init(&options.dir, &course, &init)?;
    let context = &mut *open::created(created.workspace.clone(), course, global)?;
    set_up(context)?;

    let mut notes = vec![language_note(context, &choices)];
    if !choices.was_roadmap_asked {
        notes.insert(0, closing::other_roadmaps(context));
    }
    apply_first_step(context, &choices.first)?;
    let installation = setup::refresh_roadmap(&context.workspace, &context.course, &context.store);
    if let Some(failure) = installation.failure {
        anyhow::bail!(failure);
    }
    notes.extend(installation.notes);

    notes.extend(
        created
            .git_error
            .as_deref()
            .map(git_repository::explain_failure),
    );
    // This comes last, so that the editor shows no changes until the learner makes one.
    if created.git {
        super::shared::opened::sync_with_git(context);
        notes.extend(git_repository::commit_or_explain(context));
    }

    closing::print(context, &created, &options.dir, &notes, then)
}

/// Adds the settings, and the task that starts backlings as it was started now.
fn set_up(context: &Context) -> anyhow::Result<()> {
    setup::create_settings(&context.workspace)?;

    let command = invocation::task_command(context.workspace.root());
    setup::add_start_task(&context.workspace, &command)?;
    Ok(())
}

/// Says what the learner's languages mean for the course. It is empty for the default language.
fn language_note(context: &Context, choices: &Choices) -> String {
    let languages = &choices.languages;
    let is_default = |language: Language| language == Language::default();
    if is_default(languages.base()) && languages.project().is_none_or(is_default) {
        return String::new();
    }

    let mut sentences = languages::describe_starters(context);
    if choices.first == FirstStep::Roadmap {
        sentences.extend(language::roadmap_note(context, &choices.roadmap));
    }
    sentences.join(" ")
}

fn apply_first_step(context: &mut Context, step: &FirstStep) -> anyhow::Result<()> {
    let Context {
        workspace,
        course,
        store,
        ..
    } = context;
    match step {
        FirstStep::Roadmap => {}
        FirstStep::WarmUp => {
            store.update(|progress| backlings_study::set_warm_up(course, progress, true))?;
        }
        FirstStep::Project(name) => {
            store.update(|progress| {
                backlings_study::set_first_project(course, progress, Some(name))
            })?;
        }
        FirstStep::Interview(plan) => planning::rebuild_plan(workspace, course, store, plan)?,
    }
    Ok(())
}

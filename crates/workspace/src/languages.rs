//! Switches the language of the coding problems, of one exercise or of a project's starter.
//!
//! Each version of an exercise has its own files, so switching never replaces the learner's code.

use anyhow::Context as _;
use backlings_base::exit::{UsageError, bail_usage};
use backlings_base::paths;
use backlings_course::{Course, Exercise, Language, unknown};
use backlings_progress::{Languages, Operation, OperationKind};

use crate::interviews::Mocks;
use crate::projects::{self, ProjectCode};
use crate::setup::{self, CargoPackages};
use crate::{Context, answers, files, planning};

/// Returns the possible [base languages](Language::can_be_base) that a course has exercises in.
pub fn base_languages(course: &Course) -> Vec<Language> {
    let has_exercises = |language: &Language| {
        let mut exercises = course.exercises().iter();
        *language == Language::default() || exercises.any(|it| it.has_version(*language))
    };
    Language::FOR_EXERCISES
        .into_iter()
        .filter(|it| it.can_be_base() && has_exercises(it))
        .collect()
}

/// Returns the languages that a course has coding exercises or starters in.
pub fn course_languages(course: &Course) -> Vec<Language> {
    let starters = course
        .projects()
        .iter()
        .flat_map(|it| &it.languages)
        .copied();
    let versions = course.exercises().iter().flat_map(Exercise::versions);
    let runners = versions.map(|version| version.runner().language());

    let mut languages = base_languages(course);
    for language in starters.chain(runners) {
        if !languages.contains(&language) {
            languages.push(language);
        }
    }
    languages
}

/// Finds the language that the user named among `known`, ignoring case.
pub fn find(name: &str, known: &[Language]) -> Result<Language, UsageError> {
    let found = Language::find(name, known);
    found.ok_or_else(|| unknown("language", name, known.iter().map(|it| it.name())))
}

/// Applies the learner's languages to a workspace that has just been opened.
pub fn open_in_languages(context: &mut Context) -> anyhow::Result<()> {
    select_languages(context);
    CargoPackages::new(&context.workspace, &context.course).restore_kit()?;
    setup::add_languages(
        &context.workspace,
        &context.course,
        context.store.progress(),
    )?;
    // The course may have gained a version of an exercise since the learner started another.
    let missing = files::missing_versions(&context.workspace, &context.course);
    if !missing.is_empty() {
        let others = missing.iter().flat_map(|it| it.separate_versions().skip(1));
        keep_versions(context, started_versions(context, others))?;
    }
    Ok(())
}

/// Applies languages that were added or removed. Work that the learner has started stays in its
/// language, as long as they accept that.
pub fn follow_languages(context: &mut Context) -> anyhow::Result<()> {
    let languages = &context.store.progress().languages;
    let replaced = context.course.exercises().iter().filter(|it| {
        languages.accepts(it.language()) && languages.version_of(it) != Some(it.language())
    });
    keep_versions(context, started_versions(context, replaced))
}

/// Returns the versions that the learner has edited, unless they chose one for that exercise.
fn started_versions<'c>(
    context: &Context,
    versions: impl Iterator<Item = &'c Exercise>,
) -> Vec<(String, Language)> {
    let course = &context.course;
    let languages = &context.store.progress().languages;
    versions
        .filter(|it| languages.switched(&it.name).is_none())
        .filter_map(|it| course.exercise(&it.name)?.in_language(it.language()))
        .filter(|it| answers::is_started(&context.workspace, course, it))
        .map(|it| (it.name.clone(), it.language()))
        .collect()
}

/// Keeps some exercises in these versions, and then selects and installs the learner's versions.
pub fn keep_versions(
    context: &mut Context,
    mut versions: Vec<(String, Language)>,
) -> anyhow::Result<()> {
    // If an exercise appears twice, the language that the learner prefers has to come last.
    let accepted = context.store.progress().languages.accepted();
    versions.sort_by_key(|(_, language)| accepted.iter().rev().position(|it| it == language));
    if !versions.is_empty() {
        context.store.update(|progress| {
            for (name, language) in &versions {
                progress.languages.switch(name, *language);
            }
        })?;
    }

    let former_languages =
        Vec::from_iter(context.course.exercises().iter().map(Exercise::language));
    select_languages(context);
    install_versions(context)?;
    if files::layout(&context.workspace).is_on_demand() {
        // The other exercises are installed with the roadmap, or when they are opened.
        return Ok(());
    }

    // The workspace has no directory for an exercise that had no version for the learner.
    let course = &context.course;
    let languages = &context.store.progress().languages;
    let mut new_versions = Vec::new();
    for (exercise, former_language) in course.exercises().iter().zip(former_languages) {
        let has_new_version =
            exercise.language() != former_language && languages.accepts(exercise.language());
        if has_new_version && files::can_install(&context.workspace, course, exercise) {
            new_versions.push(exercise);
        }
    }
    setup::install(&context.workspace, course, &new_versions)
}

fn select_languages(context: &mut Context) {
    let languages = &context.store.progress().languages;
    context
        .course
        .select_languages(|it| languages.version_of(it));
}

fn install_versions(context: &Context) -> anyhow::Result<()> {
    let workspace = &context.workspace;
    let course = &context.course;

    setup::add_languages(workspace, course, context.store.progress())
        .and_then(|()| setup::install_selected_versions(workspace, course))
        .context("cannot install the exercises in your language")
}

/// Returns whether the learner has worked on an exercise that `languages` gives them in `language`.
pub fn has_work_in(context: &Context, language: Language, languages: &Languages) -> bool {
    let exercises = context.course.exercises().iter();
    exercises
        .filter(|it| languages.version_of(it) == Some(language))
        .filter_map(|it| it.in_language(language))
        .filter(|it| it.needs().writes == Some(language))
        .any(|it| {
            context.store.progress().is_done(&it.name)
                || answers::is_started(&context.workspace, &context.course, &it)
        })
}

/// Saves the choice, and replaces the starters that the learner hasn't edited. Returns
/// sentences about the projects. The caller rebuilds the interview plan.
pub fn choose(context: &mut Context, mut choice: Languages) -> anyhow::Result<Vec<String>> {
    require_no_coding_mock(context)?;
    let before = context.store.progress().languages.clone();
    let new_base = choice.base();
    if new_base.can_be_base() {
        add_started_design_languages(context, &mut choice, before.accepted());
    }

    context.store.update(|it| it.languages.choose(choice))?;
    if new_base != before.base() {
        // Even the problems that have been started move to the new language.
        select_languages(context);
    }

    follow_language_list(context, before.accepted())?;
    switch_starters(context)?;
    Ok(describe_starters(context))
}

/// Adds to `choice` each of the `former_languages` in which the learner has begun design exercises.
fn add_started_design_languages(
    context: &Context,
    choice: &mut Languages,
    former_languages: &[Language],
) {
    for &language in former_languages {
        if !language.has_design_exercises() {
            continue;
        }

        let mut extended_choice = choice.clone();
        extended_choice.add(language);
        if extended_choice != *choice && has_work_in(context, language, &extended_choice) {
            *choice = extended_choice;
        }
    }
}

/// Appends a language to the learner's list.
pub fn add(context: &mut Context, language: Language) -> anyhow::Result<()> {
    let before = context.store.progress().languages.accepted().to_vec();
    context.store.update(|it| it.languages.add(language))?;
    follow_language_list(context, &before)
}

/// Removes a language from the learner's list, unless it is their first.
pub fn remove(context: &mut Context, language: Language) -> anyhow::Result<()> {
    let before = context.store.progress().languages.clone();
    if language == before.base() {
        require_no_coding_mock(context)?;
    }
    context.store.update(|it| it.languages.remove(language))?;
    follow_language_list(context, before.accepted())
}

/// Adapts the current exercise and the files to a list of languages that has replaced `before`.
fn follow_language_list(context: &mut Context, before: &[Language]) -> anyhow::Result<()> {
    context.store.update(|progress| {
        if before.iter().any(|it| !progress.languages.accepts(*it)) {
            backlings_study::follow_languages(&context.course, progress);
        }
    })?;
    follow_languages(context)?;
    if before != context.store.progress().languages.accepted() {
        answers::mark_unselected_as_inactive(&context.workspace, &context.course)?;
    }
    Ok(())
}

/// Replaces the unedited starters that aren't in the learner's language.
fn switch_starters(context: &mut Context) -> anyhow::Result<()> {
    let course = &context.course;
    let workspace = &context.workspace;

    for first in projects::first_stages(course) {
        if let Some(language) = context.store.progress().languages.project()
            && course.project_languages(first).contains(&language)
            && !projects::is_left_out(workspace, course, first)
            && projects::project_language(workspace, first) != Some(language)
        {
            let project = ProjectCode::new(workspace, course, first);
            project.switch_starter(language, &mut context.store)?;
        }
    }
    Ok(())
}

/// Says which projects are in the learner's language.
pub fn describe_starters(context: &Context) -> Vec<String> {
    let course = &context.course;

    let Some(language) = context.store.progress().languages.project() else {
        return Vec::new();
    };

    let mut switched_dirs = Vec::new();
    let mut notes = Vec::new();
    for first_stage in projects::first_stages(course) {
        if !course.project_languages(first_stage).contains(&language)
            || projects::is_left_out(&context.workspace, course, first_stage)
        {
            continue;
        }
        if projects::project_language(&context.workspace, first_stage) == Some(language) {
            switched_dirs.push(paths::shown(first_stage.code_dir()));
        } else {
            notes.push(format!(
                "The project in {} has your changes, so it was left as it is. To start it \
                 over, run `backlings reset {} --language {}`.",
                paths::shown(first_stage.code_dir()),
                first_stage.name,
                language.name()
            ));
        }
    }

    let has_exceptions = !notes.is_empty();
    match &switched_dirs[..] {
        [] => {}
        [dir] => notes.push(format!("The project in {dir} is in {language}.")),
        _ if has_exceptions => notes.push(format!("The other projects are in {language}.")),
        _ => notes.push(format!("The projects are in {language}.")),
    }
    notes
}

/// Gives the learner the new versions in their language, except where they have started another.
pub fn accept_new_versions(context: &mut Context) -> anyhow::Result<()> {
    require_no_coding_mock(context)?;
    context.store.update(|it| it.languages.accept_held_back())?;
    follow_languages(context)?;
    planning::rebuild_active_plan(&context.workspace, &context.course, &mut context.store)
}

/// Switches one exercise to its version in `language`.
pub fn switch_exercise(
    context: &mut Context,
    exercise: &Exercise,
    language: Language,
) -> anyhow::Result<()> {
    require_no_coding_mock(context)?;

    let operation = Operation::new(OperationKind::SwitchLanguage, &[&exercise.name]);
    context.store.in_operation(operation, |store| {
        store.update(|progress| progress.languages.switch(&exercise.name, language))
    })?;

    select_languages(context);
    install_versions(context)
}

/// An interview has prepared the files of one language, and the others may hold a solution.
fn require_no_coding_mock(context: &Context) -> anyhow::Result<()> {
    if Mocks::of(context).live_coding().is_some() {
        bail_usage!(
            "the language can't change during a coding interview; run `backlings mock end` first"
        );
    }
    Ok(())
}

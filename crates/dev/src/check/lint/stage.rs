//! Checks what is specific to the stages of a project.

use backlings_base::text::count;
use backlings_course::project::Project;
use backlings_course::project::config::ProjectConfig;
use backlings_course::project::ticket::{FIX, REGRESSION_TEST};
use backlings_course::{Course, Exercise, ExerciseKind, HouseRule, Language, Stage, Ticket};

use super::words::too_short;
use crate::check::finding::{Finding, Rule};

const MIN_STATEMENT_WORDS: usize = 150;

/// Checks a stage's statement, and that its starters and references can be used.
pub(super) fn exercise(course: &Course, stage: &Exercise) -> Vec<Finding> {
    let mut findings = Vec::new();
    // The layout rule reports missing files.
    if let Ok(statement) = course.statement(stage) {
        let place = stage.main_path();
        findings.extend(too_short(&place, &statement, MIN_STATEMENT_WORDS));
        if !statement.contains("```") {
            let what = "the statement needs an example in a code block";
            findings.push(Finding::new(Rule::Header, place, what).under(HouseRule::Texts));
        }
    }

    match &stage.kind {
        ExerciseKind::Stage(settings) => {
            findings.extend(side_stage(course, stage, settings));
            findings.extend(companion(course, stage));
            findings.extend(runtime(course, stage));
        }
        ExerciseKind::Ticket(ticket) => findings.extend(regression_test(course, stage, ticket)),
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => {}
    }

    let required_language = stage.needs().writes;
    for &language in course.project_languages(stage) {
        if required_language.is_none_or(|required| required == language) {
            findings.extend(code_in(course, stage, language));
            findings.extend(commit_count(course, stage, language));
        }
    }

    if course.previous_stage(stage).is_none()
        && let Err(error) = course.former_starters(stage)
    {
        findings.push(Finding::new(Rule::Files, stage.dir(), error.to_string()));
    }
    findings
}

/// Checks that the stage's reference, or else the project's starter, applies and names its language.
fn code_in(course: &Course, stage: &Exercise, language: Language) -> Option<Finding> {
    let (place, files) = if course.has_reference(stage, language) {
        let mut files = course.reference_after(stage, language);

        // A required side stage may only add files, which `added_files` checks.
        let is_required_side_stage = stage.stage().is_some_and(|it| it.side && !it.optional);
        if files.is_ok()
            && is_required_side_stage
            && let Err(error) = course.added_files(stage, language)
        {
            files = Err(error);
        }
        (Course::changes_path(stage, language), files)
    } else if course.previous_stage(stage).is_none() {
        let files = course.starter(stage, language);
        (course.starter_path(stage, language), files)
    } else {
        return None;
    };

    let finding = |what: String| Some(Finding::new(Rule::Files, place, what));
    let files = match files {
        Ok(files) => files,
        Err(error) => return finding(error.to_string()),
    };

    match ProjectConfig::among(&files) {
        Ok(config) if config.language == Some(language) => None,
        Ok(_) => finding(format!(
            "backlings.toml must have `language = \"{}\"`",
            language.name()
        )),
        Err(error) => finding(error.to_string()),
    }
}

/// Checks that a reference that is divided into parts has a commit for each of them.
pub(in crate::check) fn commit_count(
    course: &Course,
    stage: &Exercise,
    language: Language,
) -> Option<Finding> {
    let commits = course.part_changes(stage, language).ok()?.len();
    if commits == 0 || commits == stage.parts.len() {
        return None;
    }

    let what = format!(
        "the reference has {}, but the stage has {}; edit the commits with `backlings dev reference`",
        count(commits, "commit"),
        count(stage.parts.len(), "part")
    );
    Some(Finding::new(
        Rule::Files,
        Course::changes_path(stage, language),
        what,
    ))
}

fn companion(course: &Course, exercise: &Exercise) -> Option<Finding> {
    let companion = exercise.companion()?;
    let tests = course.apparent_tests(exercise).unwrap_or_default();

    let what = if course.companion_stage(exercise).is_none() {
        let name = &companion.stage;
        format!("`companion` must name a stage of another project, but \"{name}\" isn't one")
    } else if !tests.iter().any(|test| test.contains(&companion.tests)) {
        let part = &companion.tests;
        format!("no test starts the companion, because none has \"{part}\" in its name")
    } else {
        return None;
    };
    Some(Finding::new(Rule::Files, exercise.dir(), what))
}

fn runtime(course: &Course, stage: &Exercise) -> Option<Finding> {
    let what = course.runtime_settings(stage, stage.runtime()?).err()?;
    Some(Finding::new(Rule::Files, stage.dir(), what))
}

fn side_stage(course: &Course, exercise: &Exercise, stage: &Stage) -> Option<Finding> {
    if !stage.side || course.previous_stage(exercise).is_some() {
        return None;
    }

    let what = "a side stage must come after a numbered stage";
    Some(Finding::new(Rule::Files, exercise.dir(), what))
}

fn regression_test(course: &Course, exercise: &Exercise, ticket: &Ticket) -> Option<Finding> {
    let tests = course.apparent_tests(exercise).unwrap_or_default();
    let has_regression_test = tests.iter().any(|test| test.contains(REGRESSION_TEST));
    if ticket.tests.learner_tests == has_regression_test {
        return None;
    }

    let what = format!(
        "`learner_tests = true` and a test named `{REGRESSION_TEST}…` must be used together"
    );
    Some(Finding::new(Rule::Tests, exercise.root_path(), what))
}

/// The names of the diffs and maps that a stage or a ticket stores.
#[derive(Default)]
pub(super) struct Diffs {
    pub(super) in_exercise_dir: Vec<String>,
    pub(super) in_solution_dir: Vec<String>,
}

pub(super) fn diffs(course: &Course, stage: &Exercise) -> Diffs {
    match (&stage.kind, course.project_of(stage)) {
        (ExerciseKind::Stage(_), Some(project)) => stage_diffs(course, stage, project),
        (ExerciseKind::Ticket(_), Some(_)) => {
            let languages = stage.languages().into_iter();
            let histories = languages.map(|language| format!("history/{}.diff", language.name()));
            Diffs {
                in_exercise_dir: histories.collect(),
                in_solution_dir: vec![FIX.into()],
            }
        }
        _ => Diffs::default(),
    }
}

/// Lists the starters, maps and references that belong in a stage's two directories.
fn stage_diffs(course: &Course, stage: &Exercise, project: &Project) -> Diffs {
    let dir = format!("{}/", stage.dir());
    let mut diffs = Diffs::default();

    if course.previous_stage(stage).is_none() {
        for language in &project.languages {
            diffs
                .in_exercise_dir
                .push(format!("starter/{}.diff", language.name()));
        }
    }
    for path in course.former_starter_paths(stage).unwrap_or_default() {
        if let Some(name) = path.strip_prefix(&dir) {
            diffs.in_exercise_dir.push(name.into());
        }
    }

    for &language in &project.languages {
        if let Some(path) = course.map_path(stage, language) {
            diffs.in_exercise_dir.push(path[dir.len()..].into());
        }
        let may_have_reference =
            language == project.default_language() || course.has_reference(stage, language);
        if may_have_reference && stage.has_solution() {
            diffs
                .in_solution_dir
                .push(format!("{}.diff", language.name()));
        }
    }
    diffs
}

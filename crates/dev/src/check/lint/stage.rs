//! Checks what is specific to the stages of a project.

use backlings_course::project::Project;
use backlings_course::project::config::ProjectConfig;
use backlings_course::project::ticket::{FIX, REGRESSION_TEST};
use backlings_course::{Course, Exercise, ExerciseKind, HouseRule, Stage, Ticket};

use super::words::too_short;
use crate::check::finding::{Finding, Rule};

const MIN_STATEMENT_WORDS: usize = 150;

/// Checks a stage's statement, and that its starters and references can be used.
pub(super) fn exercise(course: &Course, stage: &Exercise) -> Vec<Finding> {
    let mut found = Vec::new();
    // The layout rule reports missing files.
    if let Ok(statement) = course.statement(stage) {
        let place = stage.main_path();
        found.extend(too_short(&place, &statement, MIN_STATEMENT_WORDS));
        if !statement.contains("```") {
            let what = "the statement needs an example in a code block";
            found.push(Finding::new(Rule::Header, place, what).under(HouseRule::Texts));
        }
    }
    match &stage.kind {
        ExerciseKind::Stage(own) => found.extend(side_stage(course, stage, own)),
        ExerciseKind::Ticket(own) => found.extend(regression_test(course, stage, own)),
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => {}
    }
    let languages = course.project_languages(stage).iter().copied();
    for language in languages.filter(|it| stage.needs().writes.is_none_or(|own| own == *it)) {
        let (place, files) = if course.has_reference(stage, language) {
            let mut files = course.reference_after(stage, language);
            if stage.stage().is_some_and(|it| it.side && !it.optional) {
                files = files.and_then(|files| course.added_files(stage, language).and(Ok(files)));
            }
            (Course::changes_path(stage, language), files)
        } else if course.previous_stage(stage).is_none() {
            let files = course.starter(stage, language);
            (course.starter_path(stage, language), files)
        } else {
            continue;
        };
        let error = match files.map(|files| ProjectConfig::among(&files)) {
            Ok(Ok(config)) if config.language == Some(language) => continue,
            Ok(Ok(_)) => format!(
                "backlings.toml must have `language = \"{}\"`",
                language.name()
            ),
            Ok(Err(error)) => error.to_string(),
            Err(error) => error.to_string(),
        };
        found.push(Finding::new(Rule::Files, place, error));
    }
    if course.previous_stage(stage).is_none()
        && let Err(error) = course.former_starters(stage)
    {
        found.push(Finding::new(Rule::Files, stage.dir(), error.to_string()));
    }
    found
}

fn side_stage(course: &Course, exercise: &Exercise, stage: &Stage) -> Option<Finding> {
    let what = "a side stage must come after a numbered stage";
    (stage.side && course.previous_stage(exercise).is_none())
        .then(|| Finding::new(Rule::Files, exercise.dir(), what))
}

fn regression_test(course: &Course, exercise: &Exercise, ticket: &Ticket) -> Option<Finding> {
    let tests = course.apparent_tests(exercise).unwrap_or_default();
    let what = format!(
        "`learner_tests = true` and a test named `{REGRESSION_TEST}…` must be used together"
    );
    (ticket.tests.learner_tests != tests.iter().any(|it| it.contains(REGRESSION_TEST)))
        .then(|| Finding::new(Rule::Tests, exercise.root_path(), what))
}

/// Returns the diffs and maps that belong in a stage's exercise directory and in its solution directory.
pub(super) fn diffs(course: &Course, stage: &Exercise) -> [Vec<String>; 2] {
    match (&stage.kind, course.project_of(stage)) {
        (ExerciseKind::Stage(_), Some(project)) => stage_diffs(course, stage, project),
        (ExerciseKind::Ticket(_), Some(_)) => {
            let languages = stage.languages().into_iter();
            let histories = languages.map(|it| format!("history/{}.diff", it.name()));
            [histories.collect(), vec![FIX.into()]]
        }
        _ => Default::default(),
    }
}

fn stage_diffs(course: &Course, stage: &Exercise, project: &Project) -> [Vec<String>; 2] {
    let is_first = course.previous_stage(stage).is_none();
    let starters = project.languages.iter().filter(|_| is_first);
    let references = project.languages.iter().filter(|language| {
        **language == project.default_language() || course.has_reference(stage, **language)
    });
    let dir = format!("{}/", stage.dir());
    let former = course.former_starter_paths(stage).unwrap_or_default();
    let former = former.iter().filter_map(|it| it.strip_prefix(&dir));
    let starters = starters.map(|it| format!("starter/{}.diff", it.name()));
    let maps = project
        .languages
        .iter()
        .filter_map(|it| course.map_path(stage, *it));
    let maps = maps.map(|path| path[dir.len()..].to_string());
    [
        starters
            .chain(former.map(String::from))
            .chain(maps)
            .collect(),
        references.map(|it| format!("{}.diff", it.name())).collect(),
    ]
}

//! Checks an exercise's text: the problem statement, steps, `after.md` and wrong-answer diffs.

use backlings_course::{Course, Exercise, HouseRule, Runner, problem_text, steps};

use super::words::too_short;
use super::{imports, incident, layout, metadata, stage};
use crate::check::finding::{Finding, Rule};
use crate::check::verify::{expectations, shadowing};

const MIN_AFTERWORD_WORDS: usize = 80;
/// The minimum and maximum length of a problem statement, in lines.
const STATEMENT_LINES: (usize, usize) = (15, 70);
/// The minimum for a Python or Go version, whose problems have fewer rules.
const MIN_PYTHON_STATEMENT_LINES: usize = 8;
const MAX_COLUMNS: usize = 110;
/// The minimum number of wrong answers per exercise. Drills and added versions need fewer because
/// there are fewer ways to get them wrong.
const MIN_WRONG_ANSWERS: usize = 3;
/// The minimum for each of a ticket's languages.
const MIN_WRONG_FIXES: usize = 2;
const MIN_DRILL_WRONG_ANSWERS: usize = 2;
const DRILLS: &str = "coding_practice";

/// Runs static checks on an exercise. If `named` is set, its tests must not use a glob import from
/// `super`.
pub fn exercise(course: &Course, exercise: &Exercise, named: bool) -> Vec<Finding> {
    let mut found = metadata::exercise(course, exercise);
    found.extend(layout::exercise(course, exercise));
    found.extend(test_imports(course, exercise, named));
    found.extend(problem(course, exercise));
    found.extend(afterword(course, exercise));
    found.extend(wrong_answers(course, exercise));
    found.extend(line_lengths(course, exercise));
    found
}

/// Checks that the tests don't rely on the learner's imports and, if `named` is set, that they
/// don't use `super::*`.
fn test_imports(course: &Course, exercise: &Exercise, named: bool) -> Option<Finding> {
    let place = format!("{}/tests.rs", exercise.dir());
    let text = |path: &str| course.bundle().text(path).ok();
    if !exercise.declares_tests() {
        return None;
    }
    let tests = text(&place)?;
    if named && shadowing::has_glob_import(&tests) {
        let what = "`use super::*` lets the learner's names shadow the ones the tests use: import each \
            item from `super` by name";
        return Some(Finding::new(Rule::Tests, place, what));
    }
    let borrowed = imports::borrowed(&text(&exercise.main_path())?, &tests);
    (!borrowed.is_empty()).then(|| {
        let what = format!(
            "the tests rely on the learner's imports for {}: add the imports to tests.rs so \
             that other solutions also compile",
            borrowed.join(", ")
        );
        Finding::new(Rule::Tests, place, what)
    })
}

/// Checks the problem statement and the stub's steps. If the solution repeats the statement, the
/// two must be identical.
fn problem(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    if exercise.edits_project() {
        return stage::exercise(course, exercise);
    }
    let main = &exercise.files[0];
    let (place, solved) = (
        exercise.main_path(),
        format!("{}/{main}", course.solution_dir_of(exercise, main)),
    );
    // The layout rule reports missing files.
    let (Ok(stub), Ok(solution)) = (course.bundle().text(&place), course.bundle().text(&solved))
    else {
        return Vec::new();
    };
    let header = |source| -> Vec<&str> {
        let lines = problem_text::header(main, source).lines();
        lines.map(str::trim_end).collect()
    };
    let (text, repeated) = (header(&stub), header(&solution));
    let mut found = statement_length(exercise, &place, text.len());
    if !repeated.is_empty() && repeated != text {
        found.push(Finding::new(
            Rule::Header,
            &solved,
            format!(
                "the problem statement differs from the one in {place}: remove it here, and the \
                 stub's statement will be used"
            ),
        ));
    }
    if exercise.is_incident() {
        if exercise.declares_tests() {
            found.extend(ending(&place, &stub));
            found.extend(ending(&solved, &solution).filter(|_| solved != place));
        }
        found.extend(incident::exercise(course, exercise));
        return found;
    }
    let mut steps = 0;
    for file in &exercise.files {
        let path = format!("{}/{file}", exercise.dir());
        let Ok(source) = course.bundle().text(&path) else {
            continue;
        };
        let here = steps::in_file(exercise, file, &source);
        if let Some((line, what)) = steps::gap(&here, steps + 1) {
            found.push(Finding::new(Rule::Steps, format!("{path}:{line}"), what));
        }
        steps += u32::try_from(here.len()).unwrap_or(u32::MAX);
        if file.ends_with(".rs") && file == main {
            found.extend(ending(&path, &source));
        }
    }
    if steps == 0 {
        let how = match exercise.runner() {
            _ if !exercise.has_failing_steps() => "a `TODO step 1: …` comment",
            Runner::Rust => "`todo!(\"step 1: …\")`",
            Runner::Go => "`panic(\"step 1: …\")`",
            Runner::Python => "`raise NotImplementedError(\"step 1: …\")`",
        };
        found.push(Finding::new(
            Rule::Steps,
            &place,
            format!("the stub has no steps: add {how}"),
        ));
    }
    if exercise.has_failing_steps() {
        found.extend(ending(&solved, &solution).filter(|_| exercise.declares_tests()));
        for step in steps::in_file(exercise, main, &solution) {
            let place = format!("{solved}:{}", step.line);
            found.push(Finding::new(
                Rule::Steps,
                place,
                format!(
                    "the solution still contains {}",
                    expectations::a_step(exercise)
                ),
            ));
        }
    }
    found
}

fn statement_length(exercise: &Exercise, place: &str, lines: usize) -> Vec<Finding> {
    let (fewest, most) = match exercise.runner() {
        Runner::Rust => STATEMENT_LINES,
        Runner::Python | Runner::Go => (MIN_PYTHON_STATEMENT_LINES, STATEMENT_LINES.1),
    };
    if (fewest..=most).contains(&lines) {
        return Vec::new();
    }
    let what = format!(
        "the problem statement (the comment at the top) has {lines} lines, but must have {fewest} to {most}"
    );
    vec![Finding::new(Rule::Header, place, what)]
}

fn ending(path: &str, source: &str) -> Option<Finding> {
    let mut last = source
        .lines()
        .rev()
        .map(str::trim)
        .filter(|line| !line.is_empty());
    let right = (last.next(), last.next()) == (Some("mod tests;"), Some("#[cfg(test)]"));
    (!right).then(|| {
        Finding::new(
            Rule::Layout,
            path,
            "the file must end with `#[cfg(test)]` and `mod tests;`",
        )
    })
}

fn afterword(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let place = format!("{}/after.md", exercise.afterword_dir());
    match course.bundle().text(&place) {
        Ok(text) => too_short(&place, &text, MIN_AFTERWORD_WORDS),
        Err(_) => Vec::new(),
    }
}

/// Checks that there are enough wrong answers, that they apply, and that none is a duplicate. How
/// they fail is checked when they are judged.
fn wrong_answers(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let dir = format!("{}/wrong", exercise.solution_dir());
    let (Ok(answers), Ok(solution)) = (course.wrong_answers(exercise), course.solution(exercise))
    else {
        return Vec::new();
    };
    let minimum = if exercise.ticket().is_some() {
        MIN_WRONG_FIXES
    } else if course.topic(exercise).id == DRILLS || exercise.subdirectory().is_some() {
        MIN_DRILL_WRONG_ANSWERS
    } else {
        MIN_WRONG_ANSWERS
    };
    let mut found = Vec::new();
    if answers.len() < minimum {
        let what = format!(
            "expected at least {minimum} wrong answers, found {}",
            answers.len()
        );
        found.push(Finding::new(Rule::Wrong, &dir, what).under(HouseRule::WrongAnswers));
    }
    let mut seen: Vec<(String, Vec<backlings_course::File>)> = Vec::new();
    for (name, answer) in answers {
        let place = format!("{dir}/{name}.diff");
        let apply = || -> anyhow::Result<_> {
            let (answer, base) = (
                answer?,
                course.wrong_answer_base(exercise, &name, &solution)?,
            );
            let files = answer.apply(&base)?;
            anyhow::ensure!(
                answer.conditions().next().is_none()
                    || answer.hint_fits(&files, &base, exercise.edits_project()),
                "its code doesn't meet its own `if:` and `unless:` lines"
            );
            Ok(files)
        };
        let files = match apply() {
            Ok(files) => files,
            Err(error) => {
                found.push(Finding::new(Rule::Wrong, place, error.to_string()));
                continue;
            }
        };
        match seen.iter().find(|(_, known)| *known == files) {
            Some((same, _)) => found.push(Finding::new(
                Rule::Wrong,
                place,
                format!("duplicate of {same}.diff"),
            )),
            None => seen.push((name, files)),
        }
    }
    found
}

fn line_lengths(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let mut found = Vec::new();
    for file in exercise.files.iter().chain(&exercise.given) {
        let path = format!("{}/{file}", exercise.dir());
        let Ok(source) = course.bundle().text(&path) else {
            continue;
        };
        let long = source
            .lines()
            .zip(1..)
            .filter(|(line, _)| line.chars().count() > MAX_COLUMNS);
        found.extend(long.map(|(line, number)| {
            let width = line.chars().count();
            Finding::new(
                Rule::Layout,
                format!("{path}:{number}"),
                format!("line is too long: {width} columns, but the limit is {MAX_COLUMNS}"),
            )
        }));
    }
    found
}

//! Checks an exercise's text: the problem statement, steps, `after.md` and wrong-answer diffs.

use backlings_course::{
    Course, Exercise, File, HouseRule, Runner, WrongAnswer, problem_text, steps,
};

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

/// Runs static checks on an exercise. With `forbid_glob`, its tests must not use a glob import from
/// `super`.
pub fn exercise(course: &Course, exercise: &Exercise, forbid_glob: bool) -> Vec<Finding> {
    let mut findings = metadata::exercise(course, exercise);
    findings.extend(layout::exercise(course, exercise));
    findings.extend(test_imports(course, exercise, forbid_glob));
    findings.extend(problem(course, exercise));
    findings.extend(afterword(course, exercise));
    findings.extend(wrong_answers(course, exercise));
    findings.extend(line_lengths(course, exercise));
    findings
}

/// Checks that the tests don't rely on the learner's imports and, with `forbid_glob`, that they
/// don't use `super::*`.
fn test_imports(course: &Course, exercise: &Exercise, forbid_glob: bool) -> Option<Finding> {
    if !exercise.declares_tests() {
        return None;
    }

    let place = format!("{}/tests.rs", exercise.dir());
    let text = |path: &str| course.bundle().text(path).ok();
    let tests = text(&place)?;
    if forbid_glob && shadowing::has_glob_import(&tests) {
        let what = "`use super::*` lets the learner's names shadow the ones the tests use: import each \
            item from `super` by name";
        return Some(Finding::new(Rule::Tests, place, what));
    }

    let stub = text(&exercise.main_path())?;
    let borrowed_names = imports::borrowed(&stub, &tests);
    if borrowed_names.is_empty() {
        return None;
    }
    let what = format!(
        "the tests rely on the learner's imports for {}: add the imports to tests.rs so \
         that other solutions also compile",
        borrowed_names.join(", ")
    );
    Some(Finding::new(Rule::Tests, place, what))
}

/// Checks the problem statement and the stub's steps. If the solution repeats the statement, the
/// two must be identical.
fn problem(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    if exercise.edits_project() {
        return stage::exercise(course, exercise);
    }

    let main = &exercise.files[0];
    let stub_path = exercise.main_path();
    let solution_path = format!("{}/{main}", course.solution_dir_of(exercise, main));
    // The layout rule reports missing files.
    let (Ok(stub), Ok(solution)) = (
        course.bundle().text(&stub_path),
        course.bundle().text(&solution_path),
    ) else {
        return Vec::new();
    };

    let stub_statement = statement_lines(main, &stub);
    let solution_statement = statement_lines(main, &solution);
    let mut findings = statement_length(exercise, &stub_path, stub_statement.len());
    if !solution_statement.is_empty() && solution_statement != stub_statement {
        findings.push(Finding::new(
            Rule::Header,
            &solution_path,
            format!(
                "the problem statement differs from the one in {stub_path}: remove it here, and the \
                 stub's statement will be used"
            ),
        ));
    }

    if exercise.is_incident() {
        if exercise.declares_tests() {
            findings.extend(check_ending(&stub_path, &stub));
            // A file that the fix doesn't change serves as both the stub and the solution.
            if solution_path != stub_path {
                findings.extend(check_ending(&solution_path, &solution));
            }
        }
        findings.extend(incident::exercise(course, exercise));
        return findings;
    }

    findings.extend(stub_steps(course, exercise));
    if exercise.has_failing_steps() {
        if exercise.declares_tests() {
            findings.extend(check_ending(&solution_path, &solution));
        }
        for step in steps::in_file(exercise, main, &solution) {
            let what = format!(
                "the solution still contains {}",
                expectations::a_step(exercise)
            );
            findings.push(Finding::new(
                Rule::Steps,
                format!("{solution_path}:{}", step.line),
                what,
            ));
        }
    }
    findings
}

fn statement_lines<'a>(file: &str, source: &'a str) -> Vec<&'a str> {
    problem_text::header(file, source)
        .lines()
        .map(str::trim_end)
        .collect()
}

/// Checks that the stub has steps, and that they are numbered consecutively across its files.
fn stub_steps(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut step_count = 0;
    for file in &exercise.files {
        let path = format!("{}/{file}", exercise.dir());
        let Ok(source) = course.bundle().text(&path) else {
            continue;
        };

        let file_steps = steps::in_file(exercise, file, &source);
        if let Some((line, what)) = steps::gap(&file_steps, step_count + 1) {
            findings.push(Finding::new(Rule::Steps, format!("{path}:{line}"), what));
        }
        step_count += u32::try_from(file_steps.len()).unwrap_or(u32::MAX);

        if file.ends_with(".rs") && *file == exercise.files[0] {
            findings.extend(check_ending(&path, &source));
        }
    }

    if step_count == 0 {
        let what = format!("the stub has no steps: add {}", example_step(exercise));
        findings.push(Finding::new(Rule::Steps, exercise.main_path(), what));
    }
    findings
}

fn example_step(exercise: &Exercise) -> &'static str {
    if !exercise.has_failing_steps() {
        return "a `TODO step 1: …` comment";
    }
    match exercise.runner() {
        Runner::Rust => "`todo!(\"step 1: …\")`",
        Runner::Go => "`panic(\"step 1: …\")`",
        Runner::Python => "`raise NotImplementedError(\"step 1: …\")`",
    }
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

fn check_ending(path: &str, source: &str) -> Option<Finding> {
    let mut last = source
        .lines()
        .rev()
        .map(str::trim)
        .filter(|line| !line.is_empty());
    if last.next() == Some("mod tests;") && last.next() == Some("#[cfg(test)]") {
        return None;
    }

    let what = "the file must end with `#[cfg(test)]` and `mod tests;`";
    Some(Finding::new(Rule::Layout, path, what))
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

    let minimum = min_wrong_answers(course, exercise);
    let mut findings = Vec::new();
    if answers.len() < minimum {
        let what = format!(
            "expected at least {minimum} wrong answers, found {}",
            answers.len()
        );
        findings.push(Finding::new(Rule::Wrong, &dir, what).under(HouseRule::WrongAnswers));
    }

    let mut distinct_answers: Vec<(String, Vec<File>)> = Vec::new();
    for (name, answer) in answers {
        let place = format!("{dir}/{name}.diff");
        let applied = match answer {
            Ok(answer) => apply_wrong_answer(course, exercise, &name, &answer, &solution),
            Err(error) => Err(error.into()),
        };
        let files = match applied {
            Ok(files) => files,
            Err(error) => {
                findings.push(Finding::new(Rule::Wrong, place, error.to_string()));
                continue;
            }
        };

        match distinct_answers
            .iter()
            .find(|(_, earlier_files)| *earlier_files == files)
        {
            Some((earlier_name, _)) => findings.push(Finding::new(
                Rule::Wrong,
                place,
                format!("duplicate of {earlier_name}.diff"),
            )),
            None => distinct_answers.push((name, files)),
        }
    }
    findings
}

fn min_wrong_answers(course: &Course, exercise: &Exercise) -> usize {
    if !exercise.has_solution() {
        0
    } else if exercise.ticket().is_some() {
        MIN_WRONG_FIXES
    } else if course.topic(exercise).id == DRILLS || exercise.subdirectory().is_some() {
        MIN_DRILL_WRONG_ANSWERS
    } else {
        MIN_WRONG_ANSWERS
    }
}

/// Returns the files of a wrong answer, provided that its own hint applies to them.
fn apply_wrong_answer(
    course: &Course,
    exercise: &Exercise,
    name: &str,
    answer: &WrongAnswer,
    solution: &[File],
) -> anyhow::Result<Vec<File>> {
    let base = course.wrong_answer_base(exercise, name, solution)?;
    let files = answer.apply(&base)?;

    anyhow::ensure!(
        answer.conditions().next().is_none()
            || answer.hint_fits(&files, &base, exercise.edits_project()),
        "its code doesn't meet its own `if:` and `unless:` lines"
    );
    Ok(files)
}

fn line_lengths(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let mut findings = Vec::new();
    for file in exercise.files.iter().chain(&exercise.given) {
        let path = format!("{}/{file}", exercise.dir());
        let Ok(source) = course.bundle().text(&path) else {
            continue;
        };

        for (line, number) in source.lines().zip(1..) {
            let width = line.chars().count();
            if width > MAX_COLUMNS {
                let what =
                    format!("line is too long: {width} columns, but the limit is {MAX_COLUMNS}");
                findings.push(Finding::new(Rule::Layout, format!("{path}:{number}"), what));
            }
        }
    }
    findings
}

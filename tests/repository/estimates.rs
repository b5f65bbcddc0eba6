//! Applies the authoring guide's rule for estimating how long an exercise takes.

use std::collections::HashMap;

use backlings_course::{Course, Exercise, ExerciseKind, File};

use crate::parts::has_part_commits;

/// A longer list of concepts is more detailed rather than harder.
const MAX_CONCEPTS: usize = 6;
const MINUTES_PER_RULE: usize = 2;
/// A stage with small parts states the same requirements in about twice as many rules.
const MINUTES_PER_SMALL_RULE: usize = 1;

#[test]
fn no_estimate_is_below_the_rule() {
    let course = backlings::official::course().unwrap();
    let mut too_low = Vec::new();
    for exercise in course.exercises() {
        let minimum = minimum_minutes(&course, exercise);
        if let Some(minutes) = minimum.filter(|it| *it > exercise.minutes as usize) {
            let dir = exercise.shared_dir();
            too_low.push(format!("{dir}/exercise.toml needs minutes = {minutes}"));
        }
    }
    assert!(too_low.is_empty(), "\n{}", too_low.join("\n"));
}

/// Returns `None` if the time isn't spent on writing code, or if it is an interview's time limit.
fn minimum_minutes(course: &Course, exercise: &Exercise) -> Option<usize> {
    let lines_per_minute = match exercise.kind {
        ExerciseKind::Incident(_) | ExerciseKind::Ticket(_) => return None,
        ExerciseKind::Files if course.topic(exercise).id == "interview_prep" => return None,
        ExerciseKind::Code(_) if exercise.is_practical() => return None,
        ExerciseKind::Code(_) => 2,
        ExerciseKind::Files | ExerciseKind::Stage(_) => 4,
    };
    let minutes_per_rule = if has_part_commits(course, exercise) {
        MINUTES_PER_SMALL_RULE
    } else {
        MINUTES_PER_RULE
    };

    let concepts = exercise.concepts.len().min(MAX_CONCEPTS);
    let minutes = lines_to_write(course, exercise) * concepts / lines_per_minute
        + minutes_per_rule * rules(course, exercise);
    let step = if minutes <= 60 { 5 } else { 15 };
    Some((minutes + step / 2) / step * step)
}

fn rules(course: &Course, exercise: &Exercise) -> usize {
    let statement = course.problem_markdown(exercise).unwrap();
    let starts = statement.lines().filter_map(|line| line.split_once(". "));
    starts
        .filter(|(number, _)| number.trim().parse::<u8>().is_ok())
        .count()
}

/// Counts the solution's lines that the stub doesn't have. Moving a line doesn't count.
fn lines_to_write(course: &Course, exercise: &Exercise) -> usize {
    let stub = course.stub(exercise).unwrap();
    let solution = course.solution(exercise).unwrap();
    let mut added: HashMap<&str, usize> = HashMap::new();
    for line in solution.iter().flat_map(code_lines) {
        *added.entry(line).or_default() += 1;
    }
    for line in stub.iter().flat_map(code_lines) {
        added
            .entry(line)
            .and_modify(|it| *it = it.saturating_sub(1));
    }
    added.values().sum()
}

/// Leaves out comments, imports and lines that have only punctuation.
fn code_lines(file: &File) -> Vec<&str> {
    let comment = match file.name.rsplit('.').next() {
        Some("lock" | "md" | "sum") => return Vec::new(),
        Some("rs" | "go") => "//",
        Some("sql") => "--",
        _ => "#",
    };
    let skipped = [comment, "use ", "import ", "from "];
    let lines = str::from_utf8(&file.bytes).unwrap().lines().map(str::trim);
    lines
        .filter(|line| line.contains(char::is_alphanumeric))
        .filter(|line| !skipped.iter().any(|start| line.starts_with(start)))
        .collect()
}

//! Chooses the neutral stub for an exercise's language.

use backlings_course::{Course, CourseError, Exercise, Runner};

use super::neutral_stub::neutral_stub;
use super::{neutral_go, neutral_python};

/// Returns the neutral stub's problem statement as Markdown.
pub fn neutral_problem(course: &Course, exercise: &Exercise) -> Result<String, CourseError> {
    let stub = course.bundle().text(&exercise.main_path())?;
    let neutral = neutral_file(exercise, exercise.main_file(), stub.as_bytes(), b"");
    let stub = neutral.as_deref().unwrap_or(stub.as_bytes());
    Ok(exercise.problem_in(&String::from_utf8_lossy(stub)))
}

/// Returns the neutral stub for a file that the learner edits.
pub fn neutral_file(exercise: &Exercise, name: &str, stub: &[u8], tests: &[u8]) -> Option<Vec<u8>> {
    // A practical problem's steps are its parts, which say nothing about the approach.
    if exercise.is_practical() {
        return None;
    }

    let stub = str::from_utf8(stub).ok()?;
    let tests = str::from_utf8(tests).ok()?;
    let neutral = match exercise.runner() {
        Runner::Python => {
            (name == exercise.main_file()).then(|| neutral_python::neutral_stub(stub))
        }
        Runner::Go => (name == exercise.main_file()).then(|| neutral_go::neutral_stub(stub)),
        Runner::Rust => {
            let applies = name.ends_with(".rs") && exercise.files.iter().any(|own| own == name);
            (applies && stub.contains("todo!(")).then(|| neutral_stub(stub, tests))
        }
    };
    neutral.map(String::into_bytes)
}

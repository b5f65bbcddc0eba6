//! Moves a failure from the test that noticed it to the learner's function or script.

use std::path::Path;

use backlings_base::iter::only;
use backlings_base::syntax::Syntax;
use backlings_base::text::is_word_break;
use backlings_course::{Course, Exercise, steps};
use backlings_judge::{Failure, Location, RuleReference, Sources};

/// Prepares a failure for display. A wrong result points to the function that returned it, a
/// stage's test points to its rules, and a line that is of no use to the learner is left out.
/// JSON keeps the original location.
pub fn relocate_failure(
    workspace: &Path,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    failure: &mut Failure,
) {
    failure.rules = broken_rules(course, exercise, &failure.test).map(Box::new);

    let Some(location) = &failure.location else {
        return;
    };

    let dir = exercise.code_dir();
    let is_in_learners_code = sources
        .files
        .iter()
        .any(|file| location.path_from(&dir) == Some(file.name.as_str()));
    if is_in_learners_code {
        return;
    }

    if let Some(input) = failure.context()
        && let Some(function) = called_function(course, exercise, sources, input)
    {
        failure.location = Some(function);
    } else if let Some(script) = failed_script(exercise, sources, failure) {
        failure.location = Some(script);
    } else if !is_useful(workspace, exercise, location, sources) {
        failure.location = None;
    }
}

/// Returns whether the learner has a location's file, and a reason to read it.
fn is_useful(
    workspace: &Path,
    exercise: &Exercise,
    location: &Location,
    sources: &Sources,
) -> bool {
    if !location.path.ends_with(".rs") {
        return true;
    }
    let is_in_rust = sources.files.iter().any(|it| it.name.ends_with(".rs"));
    // A SQL exercise's messages have the line of the learner's own file.
    let is_beside_answer =
        location.path.starts_with(&exercise.code_dir()) && !exercise.main_file().ends_with(".sql");
    (is_in_rust || is_beside_answer) && workspace.join(&location.path).is_file()
}

/// Returns the line of bash's error in the script that a failure names, or else its first command.
fn failed_script(exercise: &Exercise, sources: &Sources, failure: &Failure) -> Option<Location> {
    if exercise.edits_project() {
        return None;
    }

    let script = failure
        .message
        .split([' ', '`', '\n'])
        .filter(|word| word.ends_with(".sh"))
        .find_map(|name| sources.files.iter().find(|file| file.name == name))?;
    let text = script.text();
    let line_count = text.lines().count();

    let reported_line = bash_error_line(&failure.message, &script.name)
        .or_else(|| bash_error_line(&failure.output, &script.name));
    let is_command = |line: &str| Syntax::SCRIPT.is_code(line);
    let line = match reported_line {
        // bash reports an unexpected end of file after the last line.
        Some(line) => line.min(line_count),
        None => text
            .lines()
            .position(is_command)
            .map_or(line_count.max(1), |index| index + 1),
    };
    Some(Location::new(&script.name, line).under(&exercise.dir()))
}

/// Returns the number in the first `SCRIPT: line NUMBER:` of some output.
fn bash_error_line(output: &str, script: &str) -> Option<usize> {
    let (_, after_prefix) = output.split_once(&format!("{script}: line "))?;
    let (number, _) = after_prefix.split_once(':')?;
    number.parse().ok()
}

/// Refers to the rules that a test checks. A regression test is named `STAGE::TEST`.
fn broken_rules(course: &Course, exercise: &Exercise, test: &str) -> Option<RuleReference> {
    let earlier = test
        .split_once("::")
        .and_then(|(stage, test)| Some((course.exercise(stage)?, test)));
    let (exercise, test) = earlier.unwrap_or((exercise, test));
    let numbers = Vec::from_iter(exercise.rules.get(test)?.iter().copied());
    if numbers.is_empty() {
        return None;
    }

    let path = exercise.main_path();
    Some(RuleReference { numbers, path })
}

/// Returns the location of the learner's function that a test called with `input`. That is the
/// only one that the stub left to write, or else the one that `input` names.
fn called_function(
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    input: &str,
) -> Option<Location> {
    let name = exercise.main_file();
    let path = exercise.main_path();
    let answer = sources.files.iter().find(|it| it.name == name)?;
    let stub = course.bundle().text(&path).ok()?;

    let mut functions = Vec::new();
    for step in steps::in_file(exercise, name, &stub) {
        let enclosing_function = stub
            .lines()
            .take(step.line)
            .filter_map(defined_function)
            .last();
        functions.extend(enclosing_function);
    }
    // A constructor doesn't produce the result that a test checks.
    functions.retain(|function| !["new", "New", "__init__"].contains(function));
    functions.dedup();

    let function = match functions[..] {
        [function] => function,
        _ => named_function(input, &functions)?,
    };

    let line = only_definition(&answer.text(), function)?;
    Some(Location::new(path, line))
}

/// Returns the last of `functions` that `input` calls, or else the last one that it mentions. An
/// argument's type can have a function's name, as in `Handle(Send{})`.
fn named_function<'f>(input: &str, functions: &[&'f str]) -> Option<&'f str> {
    let find = |word: &str| functions.iter().copied().find(|name| *name == word);

    let mut before_parentheses = input.rsplit('(').skip(1);
    let called = before_parentheses.find_map(|text| find(text.rsplit(is_word_break).next()?));
    called.or_else(|| input.rsplit(is_word_break).find_map(find))
}

/// Returns the line that defines a function, unless several types have a method of that name.
fn only_definition(code: &str, function: &str) -> Option<usize> {
    let definitions = code
        .lines()
        .zip(1..)
        .filter(|(line, _)| defined_function(line) == Some(function));

    only(definitions).map(|(_, number)| number)
}

/// Returns the name of the function whose definition starts on this line.
fn defined_function(line: &str) -> Option<&str> {
    if let Some(rest) = line.strip_prefix("func ") {
        let method = rest.strip_prefix('(').and_then(|it| it.split_once(") "));
        return method.map_or(rest, |it| it.1).split(is_word_break).next();
    }

    let mut words = line
        .split_whitespace()
        .skip_while(|word| ["pub", "const", "async"].contains(word));
    words.next().filter(|word| ["fn", "def"].contains(word))?;
    words.next()?.split(is_word_break).next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_call_takes_precedence_over_a_type_of_the_same_name() {
        let named = |input| named_function(input, &["Handle", "Send"]);

        assert_eq!(named("from Handle(0, Send{ID:0})"), Some("Handle"));
        assert_eq!(named("Handle(0), then Send(1)"), Some("Send"));
        assert_eq!(named("after Send"), Some("Send"));
    }

    #[test]
    fn a_method_that_two_types_have_gets_no_location() {
        let code =
            "func (s *Server) Handle() {}\nfunc (p *Phone) Send() {}\nfunc (p *Phone) Handle() {}";

        assert_eq!(only_definition(code, "Send"), Some(2));
        assert_eq!(only_definition(code, "Handle"), None);
    }
}

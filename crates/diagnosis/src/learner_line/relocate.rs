//! Moves a failure from the test that noticed it to the learner's function or script.

use std::path::Path;

use backlings_base::iter::only;
use backlings_base::text::is_word_break;
use backlings_course::{Course, Exercise, File, steps};
use backlings_judge::{Failure, Location, Request, Sources};

use crate::{ExplainedFailure, Trace};

/// Prepares a failure for display. A wrong result points to the function that returned it, and a
/// line that is of no use to the learner is left out. JSON keeps the original location.
pub fn relocate_failure(request: &Request<'_>, explained: &mut ExplainedFailure) {
    let Request {
        course,
        exercise,
        sources,
        ..
    } = *request;
    remove_library_notices(&mut explained.failure);
    remove_citation(explained);
    remove_trivial_stack(explained);

    let failure = &mut explained.failure;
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
    } else if !is_useful(request.judge.dir(), location, sources) {
        failure.location = None;
    }
}

/// Removes shuttle's notices, which only distract from the failure. The records' hashes include them.
fn remove_library_notices(failure: &mut Failure) {
    const NOTICES: [&str; 2] = ["Test deadlocked, and SHUTTLE_", "test panicked in task '"];
    let is_notice = |line: &str| NOTICES.iter().any(|notice| line.starts_with(notice));

    for text in [&mut failure.message, &mut failure.output] {
        *text = Vec::from_iter(text.split('\n').filter(|line| !is_notice(line))).join("\n");
    }
}

/// Removes an output line such as `see main.tf:3`, which only repeats the failure's location.
fn remove_citation(explained: &mut ExplainedFailure) {
    if let Some(location) = explained.learner_location()
        && let Some(line) = location.line
    {
        let citation = format!("see {}:{line}", location.file_name());
        let lines = explained.output.split_inclusive('\n');
        explained.failure.output = lines.filter(|it| it.trim() != citation).collect();
    }
}

/// Removes a stack trace whose only frame is the line that the failure already shows.
fn remove_trivial_stack(explained: &mut ExplainedFailure) {
    let Some(Trace {
        summary,
        frame: Some(frame),
        ..
    }) = &explained.trace
    else {
        return;
    };

    let place = format!(", line {}, ", frame.line);
    let lines = Vec::from_iter(explained.details.lines().map(str::trim));
    let quotes = lines.iter().filter(|it| it.ends_with(&frame.code)).count();
    let is_known = |line: &&str| {
        line.starts_with("Traceback ")
            || line.contains(&place)
            || line.ends_with(&frame.code)
            || line == summary
    };
    if quotes == 1 && lines.iter().all(is_known) {
        explained.failure.details.clear();
    }
}

/// Returns whether a location is in a file that the learner has, and that is in their language.
fn is_useful(workspace: &Path, location: &Location, sources: &Sources) -> bool {
    let path = Path::new(&location.path);
    let has_same_language = |file: &File| Path::new(&file.name).extension() == path.extension();

    sources.files.iter().any(has_same_language) && workspace.join(path).is_file()
}

/// Returns the script that a failure names, with the line of bash's error if there is one.
fn failed_script(exercise: &Exercise, sources: &Sources, failure: &Failure) -> Option<Location> {
    if exercise.edits_project() {
        return None;
    }

    let script = failure
        .message
        .split([' ', '`', '\n'])
        .filter(|word| word.ends_with(".sh"))
        .find_map(|name| sources.files.iter().find(|file| file.name == name))?;
    let line_count = script.text().lines().count();

    let line = bash_error_line(&failure.message, &script.name)
        .or_else(|| bash_error_line(&failure.output, &script.name));
    Some(Location {
        path: format!("{}/{}", exercise.dir(), script.name),
        // bash reports an unexpected end of file after the last line.
        line: line.map(|line| line.min(line_count)),
        column: None,
    })
}

/// Returns the number in the first `SCRIPT: line NUMBER:` of some output.
fn bash_error_line(output: &str, script: &str) -> Option<usize> {
    let (_, after_prefix) = output.split_once(&format!("{script}: line "))?;
    let (number, _) = after_prefix.split_once(':')?;
    number.parse().ok()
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
    use crate::{Frame, TraceKind};

    #[test]
    fn shuttles_notices_are_not_shown() {
        let mut failure = Failure {
            message: "deadlock\ntest panicked in task 'main-thread'\nin: a story".into(),
            output: "mine\nTest deadlocked, and SHUTTLE_CAPTURE_BACKTRACE is not set.".into(),
            ..Failure::default()
        };

        remove_library_notices(&mut failure);

        assert_eq!(failure.message, "deadlock\nin: a story");
        assert_eq!(failure.output, "mine");
    }

    #[test]
    fn text_without_a_notice_keeps_its_line_endings() {
        let mut failure = Failure {
            output: "one\r\ntwo\n".into(),
            ..Failure::default()
        };

        remove_library_notices(&mut failure);

        assert_eq!(failure.output, "one\r\ntwo\n");
    }

    #[test]
    fn output_that_repeats_the_location_is_left_out() {
        let mut failure = ExplainedFailure::from(Failure {
            location: Some("exercises/a/capacity.ini:24".into()),
            output: "see capacity.ini:24\nsee capacity.ini:3\n".into(),
            ..Failure::default()
        });
        remove_citation(&mut failure);
        assert_eq!(failure.output, "see capacity.ini:3\n");
    }

    #[test]
    fn a_stack_trace_is_left_out_unless_it_has_another_frame() {
        const ONE_FRAME: &str = "File \"a.py\", line 3, in get\n  a[key]\nKeyError: 'eu'";
        let trace = Trace {
            kind: TraceKind::Error,
            summary: "KeyError: 'eu'".into(),
            frame: Some(Frame {
                path: "a.py".into(),
                line: 3,
                code: "a[key]".into(),
            }),
        };

        for (details, is_kept) in [
            (
                format!("Traceback (most recent call last):\n{ONE_FRAME}"),
                false,
            ),
            ("a.go:3: a[key]".into(), false),
            (
                format!("File \"a.py\", line 9, in put\n  get()\n{ONE_FRAME}"),
                true,
            ),
        ] {
            let mut failure = ExplainedFailure::from(Failure {
                details,
                ..Failure::default()
            });
            failure.trace = Some(trace.clone());
            remove_trivial_stack(&mut failure);
            assert_eq!(!failure.details.is_empty(), is_kept);
        }
    }

    #[test]
    fn tests_in_rust_are_only_of_use_to_an_answer_in_rust() {
        let workspace = Path::new(env!("CARGO_MANIFEST_DIR"));
        let location = Location::new("src/lib.rs", 1);
        for (answer, expected) in [("cache.rs", true), ("service.yaml", false)] {
            let sources = Sources::from_files(vec![File::new(answer, "")]);
            assert_eq!(is_useful(workspace, &location, &sources), expected);
        }
    }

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

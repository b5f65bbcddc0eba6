//! Finds out whether the learner's debug output is what makes a test exceed a limit.

use backlings_base::supervise::Cancelled;
use backlings_base::text;
use backlings_course::Runner;

use crate::mistakes::certainty;
use crate::sources::source_lines;
use crate::{Failure, Request, Sources, TimeLimit, Verdict, VerdictKind};

/// Words that suggest a limit in a test's own message. A false match only costs a rerun.
const LIMIT_WORDS: [&str; 9] = [
    "alloc",
    "memory",
    "heap",
    "bytes",
    "KiB",
    "MiB",
    "at most",
    "more than",
    "limit",
];

/// Adds what is known about the print statements to a verdict. Returns whether they are the cause
/// of its first failure.
pub(super) fn blame(request: &Request<'_>, verdict: &mut Verdict) -> Result<bool, Cancelled> {
    match verdict.kind {
        VerdictKind::TestsFailed => confirm(request, verdict),
        // A rerun of an infinite loop would use up the whole limit again.
        VerdictKind::TimedOut {
            time: TimeLimit::Cpu | TimeLimit::Wall,
            ..
        }
        | VerdictKind::OutOfMemory { .. }
        | VerdictKind::TooMuchOutput { .. } => {
            if let Some(prints) = describe_prints(request) {
                let note = format!("Printing counts toward the limits, so try without {prints}.");
                verdict.notes.push(note);
            }
            Ok(false)
        }
        _ => Ok(false),
    }
}

/// Reruns the first failing test without the print statements, and blames them if it passes.
fn confirm(request: &Request<'_>, verdict: &mut Verdict) -> Result<bool, Cancelled> {
    let Some(failure) = verdict.first_failure().filter(|it| may_be_over_limit(it)) else {
        return Ok(false);
    };
    let Some(prints) = describe_prints(request) else {
        return Ok(false);
    };
    if !super::run_test(request, &silenced(request), &failure.test)?.passed() {
        return Ok(false);
    }

    verdict.known_mistake = None;
    verdict.remedy = Some(format!(
        "This test passes if you remove {prints}. Printing counts toward its limits."
    ));
    Ok(true)
}

fn may_be_over_limit(failure: &Failure) -> bool {
    let has_limit_word = LIMIT_WORDS.iter().any(|it| failure.message.contains(it));
    !failure.is_todo() && (has_limit_word || certainty::is_over_limit(failure))
}

/// Names the print statements outside `main`, as in "the print on line 7", if there are any.
fn describe_prints(request: &Request<'_>) -> Option<String> {
    let runner = request.exercise.runner();

    let mut places = Vec::new();
    for file in &request.sources.files {
        let code = source_lines::code(file, runner).unwrap_or_default();
        for (index, (line, is_in_main)) in source_lines::marking_main(code, runner).enumerate() {
            if is_in_main || silence(line.trim_start(), runner).is_none() {
                continue;
            }
            let mut place = (index + 1).to_string();
            if file.name != request.exercise.main_file() {
                place += &format!(" of {}", file.name);
            }
            places.push(place);
        }
    }

    match places.as_slice() {
        [] => None,
        [only] => Some(format!("the print on line {only}")),
        several => Some(format!("the prints on lines {}", text::first_few(several))),
    }
}

/// Returns the sources with print statements that neither print nor evaluate their arguments.
pub(super) fn silenced(request: &Request<'_>) -> Sources {
    let runner = request.exercise.runner();
    source_lines::rewrite(request.sources, runner, |line| silence(line, runner))
}

/// Disables a line's print statement, if it has one. The statement stays in the code, so that its
/// variables and imports are still used.
fn silence(line: &str, runner: Runner) -> Option<String> {
    if line.starts_with(['#', '/']) {
        return None;
    }

    let Some((before, call)) = split_at_print(line, runner) else {
        // `dbg!` returns its argument, so it can also be part of an expression.
        let has_dbg = runner == Runner::Rust && line.contains("dbg!(");
        return has_dbg.then(|| line.replace("dbg!(", "("));
    };
    Some(match runner {
        Runner::Rust => format!("{before}_ = || {call}"),
        Runner::Python => format!("{before}False and {call}"),
        Runner::Go => {
            let code = call.split(" // ").next()?;
            let (call, after) = code.split_at(code.rfind(')')? + 1);
            format!("{before}if false {{ {call} }}{after}")
        }
    })
}

/// Splits a line where a print statement starts.
fn split_at_print(line: &str, runner: Runner) -> Option<(&str, &str)> {
    let calls: &[&str] = match runner {
        Runner::Rust => &["println!", "print!", "eprintln!", "eprint!", "dbg!"],
        Runner::Python => &[
            "print(",
            "print (",
            "pprint(",
            "pprint.pp",
            "sys.stdout.write(",
            "sys.stderr.write(",
            "logging.debug(",
            "logging.info(",
            "logging.warning(",
        ],
        Runner::Go => &[
            "fmt.Print",
            "fmt.Fprintf(os.Std",
            "fmt.Fprintln(os.Std",
            "log.Print",
            "print(",
            "println(",
        ],
    };

    let separators = line.match_indices([':', ';', '{', '>']);
    let statement_starts = separators.map(|(index, _)| index + 1);
    [0].into_iter().chain(statement_starts).find_map(|start| {
        let statement = line[start..].trim_start();
        let is_print = calls.iter().any(|call| statement.starts_with(call));
        let is_value = statement.starts_with("dbg!") && !statement.contains(';');
        (is_print && !is_value).then(|| line.split_at(line.len() - statement.len()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_print_statement_is_disabled_in_place() {
        for (runner, line, expected) in [
            (Runner::Python, "if a: print(a,", "if a: False and print(a,"),
            (
                Runner::Rust,
                "0 => eprintln!(),",
                "0 => _ = || eprintln!(),",
            ),
            (Runner::Rust, "let a = dbg!(b);", "let a = (b);"),
            (Runner::Rust, "dbg!(a)", "(a)"),
            (Runner::Go, "println(a) // (b)", "if false { println(a) }"),
        ] {
            assert_eq!(silence(line, runner).as_deref(), Some(expected));
        }
    }

    #[test]
    fn other_code_is_left_alone() {
        for line in ["fingerprint(a)", "# was: print(a)", "self.print(a)"] {
            assert_eq!(silence(line, Runner::Python), None);
        }
    }
}

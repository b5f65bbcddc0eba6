//! Finds out whether the learner's debug output is what makes a test exceed a limit.

use backlings_base::supervise::Cancelled;
use backlings_course::Runner;

use crate::sources::source_lines;
use crate::{Failure, Location, Prints, Request, Sources, TimeLimit, Verdict, VerdictKind};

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

/// Returns the print statements, if they may be why the verdict's first failure exceeded a limit.
pub(super) fn suspects(
    request: &Request<'_>,
    verdict: &Verdict,
) -> Result<Option<Prints>, Cancelled> {
    match verdict.kind {
        VerdictKind::TestsFailed => confirm(request, verdict),
        // A rerun of an infinite loop would use up the whole limit again.
        VerdictKind::TimedOut {
            time: TimeLimit::Cpu | TimeLimit::Wall,
            ..
        }
        | VerdictKind::OutOfMemory { .. }
        | VerdictKind::TooMuchOutput { .. } => Ok(find_prints(request)),
        _ => Ok(None),
    }
}

/// Reruns the first failing test without the print statements, and returns them if it passes.
fn confirm(request: &Request<'_>, verdict: &Verdict) -> Result<Option<Prints>, Cancelled> {
    let Some(failure) = verdict.first_failure().filter(|it| may_be_over_limit(it)) else {
        return Ok(None);
    };
    let Some(mut prints) = find_prints(request) else {
        return Ok(None);
    };
    if !super::run_test(request, &silenced(request), &failure.test)?.passed() {
        return Ok(None);
    }

    prints.are_cause = true;
    Ok(Some(prints))
}

fn may_be_over_limit(failure: &Failure) -> bool {
    !failure.is_todo() && (failure.is_over_limit() || failure.says(&LIMIT_WORDS))
}

fn find_prints(request: &Request<'_>) -> Option<Prints> {
    let runner = request.exercise.runner();

    let mut locations = Vec::new();
    for file in &request.sources.files {
        let code = source_lines::code(file, runner).unwrap_or_default();
        for (index, (line, is_in_main)) in source_lines::marking_main(&code, runner).enumerate() {
            if !is_in_main && silence(line.trim_start(), runner).is_some() {
                locations.push(Location::new(&file.name, index + 1));
            }
        }
    }

    if locations.is_empty() {
        return None;
    }
    Some(Prints {
        locations,
        are_cause: false,
    })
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

//! Simulates the `cargo` command.

use shellsim::cargo::Invocation;
use shellsim::{Call, Result, among, failed};
use sim_common::limitation::unmodeled;
use sim_common::{note, spelling};

use super::note_test_filter;
use crate::Project;
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, skip};

const COMMON_SUBCOMMANDS: &str = "build check clippy fetch install test";

/// The plugins that run the same tests as `cargo test`.
const TEST_RUNNERS: &str = "llvm-cov nextest tarpaulin";

/// The plugins that run other subcommands or tasks.
const TASK_RUNNERS: &str = "all-features hack insta make xtask";

pub(crate) fn run(runner: &mut Runner, args: &[&str], call: Call) -> Result<String> {
    let project = runner.scenario.project;
    if let ["--version" | "-V" | "version", ..] = args {
        return Ok(UNKNOWN_OUTPUT.into());
    }

    let cargo = Invocation::parse(args);
    if project != Project::Rust {
        if among(cargo.subcommand, "binstall install") {
            runner.history.push(args.join(" "));
            return Ok(skip("`cargo install`"));
        }
        return failed(format!(
            "cargo: this is a {project:?} project, with no Cargo.toml"
        ));
    }

    if may_run_checks(&cargo) {
        unmodeled(
            &format!("the commands that `cargo {}` runs", cargo.subcommand),
            "Call `cargo test` or `cargo clippy` directly.",
        );
    }

    let has_tested = runner.job.commands.iter().any(|it| it.is(project.test()));
    if cargo.subcommand == "test" && cargo.args.has("--doc") && !has_tested {
        note::warning(
            "Because `cargo test --doc` only runs the examples in a library's documentation, it \
             doesn't count as running the tests."
                .into(),
        );
    }

    // The simulator only tracks the components of the default toolchain.
    let missing = match cargo.toolchain {
        None => missing(runner, cargo.subcommand),
        Some(_) => None,
    };
    let error = missing.or(cargo.usage_error());
    runner.record(&recorded_words(&cargo), error, call)
}

/// Returns whether a plugin may run the checks, as `cargo careful test` and `cargo xtest` do.
fn may_run_checks(cargo: &Invocation) -> bool {
    let name = cargo.subcommand;
    if among(name, COMMON_SUBCOMMANDS) || among(name, TEST_RUNNERS) {
        return false;
    }

    let mut wrapped = name
        .get(1..)
        .into_iter()
        .chain(cargo.args.operands.first().copied());
    among(name, TASK_RUNNERS) || wrapped.any(|word| among(word, "clippy test"))
}

/// Returns the error for a subcommand that isn't installed.
pub(crate) fn missing(runner: &Runner, subcommand: &str) -> Option<String> {
    let error = format!("error: no such command: `{subcommand}`");
    // Many plugins put a letter in front of the subcommand that they replace, as `binstall` does.
    if let Some(meant) = spelling::misspelled(subcommand, COMMON_SUBCOMMANDS)
        && !subcommand.ends_with(meant)
        && !runner.has_seen(&format!("cargo-{subcommand}"))
    {
        return Some(format!("{error}; did you mean `{meant}`?"));
    }
    if among(subcommand, TEST_RUNNERS) && !runner.has_seen(subcommand) {
        return Some(format!("{error}; install `cargo-{subcommand}` first"));
    }

    runner.missing_components.error(subcommand)
}

/// Returns the words to record, which start with `cargo test` only if the command runs the tests.
fn recorded_words<'a>(cargo: &Invocation<'a>) -> Vec<&'a str> {
    let mut words = cargo.words.clone();
    let operand = cargo.args.operands.first().copied().unwrap_or_default();

    let subcommand = match (cargo.subcommand, operand) {
        ("test" | "nextest", _) if cargo.args.has("--no-run") => "build",
        ("test", _) if cargo.args.has("--doc") => {
            words.retain(|word| *word != "--doc");
            "test --doc"
        }
        ("nextest", "run" | "r") => {
            words.retain(|word| *word != operand);
            "test"
        }
        ("llvm-cov", "clean" | "report" | "run" | "show-env") => cargo.subcommand,
        ("llvm-cov" | "tarpaulin", _) if !cargo.args.has("--version -V") => "test",
        ("test", _) => {
            let filters = format!("--lib --bin --test --example --examples --ignored {operand}");
            note_test_filter(&words, &filters);
            "test"
        }
        _ => cargo.subcommand,
    };
    [&["cargo", subcommand], &words[..]].concat()
}

//! Says what to type instead of a command or an option that other tools have. clap only suggests
//! names with a similar spelling, such as `reset` for `test`.

use backlings_base::exit::UsageError;
use clap::Command;
use clap::error::{ContextKind, ErrorKind};

/// The words that people try, and what to do instead.
const GUESSES: [(&[&str], &str); 7] = [
    (
        &["status", "stats"],
        "run `backlings progress` to see how far you are and what comes next",
    ),
    (
        &["test", "tests"],
        "run `backlings run` to test your current exercise",
    ),
    (
        &["verify", "check-all"],
        "run `backlings check` to test all of your exercises",
    ),
    (
        &["ls", "search", "exercises"],
        "run `backlings list` to list your exercises, or add a word to search for",
    ),
    (
        &["start", "continue", "resume"],
        "run `backlings` to start, or to pick up where you left off",
    ),
    (
        &["next"],
        "run `backlings` to continue with your next exercise, and press n there to move past it",
    ),
    (
        &["--manual-run"],
        "use `backlings run` to test once, or `backlings watch --poll` if your saves are missed",
    ),
];

/// Returns a better error than clap's if it is clear what an unknown argument means.
pub(super) fn explain(program: Command, error: &clap::Error) -> Option<UsageError> {
    let context = match error.kind() {
        ErrorKind::InvalidSubcommand => ContextKind::InvalidSubcommand,
        ErrorKind::UnknownArgument => ContextKind::InvalidArg,
        _ => return None,
    };
    let word = error.get(context)?.to_string();
    let command = typed_command(&program);

    // After a command, a word isn't a guess at another command.
    let is_option = word.starts_with('-');
    if !is_option && command.get_name() != program.get_name() {
        return None;
    }

    let advice = match GUESSES.iter().find(|(words, _)| words.contains(&&*word)) {
        Some((_, advice)) => advice.to_string(),
        None => format_advice(&program, command, word.strip_prefix("--")?)?,
    };
    Some(UsageError(format!("there is no `{word}`; {advice}")))
}

/// Returns the last command before the unknown argument, or `program` if there is none.
fn typed_command(program: &Command) -> &Command {
    let lenient = program.clone().ignore_errors(true);
    let all_matches = lenient.try_get_matches().unwrap_or_default();

    let mut command = program;
    let mut matches = &all_matches;
    while let Some((name, inner_matches)) = matches.subcommand()
        && let Some(inner) = command.find_subcommand(name)
    {
        command = inner;
        matches = inner_matches;
    }
    command
}

/// Explains an output format that was typed as an option, such as `--json`.
fn format_advice(program: &Command, command: &Command, format: &str) -> Option<String> {
    let advice = format!("use `--format {format}`");
    if has_format(command, format) {
        return Some(advice);
    }

    let names: Vec<&str> = program
        .get_subcommands()
        .filter(|other| has_format(other, format))
        .map(Command::get_name)
        .collect();
    if names.is_empty() {
        return None;
    }

    let names = names.join(", ");
    Some(format!("{advice} after one of these commands: {names}"))
}

fn has_format(command: &Command, format: &str) -> bool {
    command
        .get_arguments()
        .filter(|option| option.get_long() == Some("format"))
        .flat_map(|option| option.get_possible_values())
        .any(|choice| choice.matches(format, false))
}

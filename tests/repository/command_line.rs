//! Checks the definition of the command line against the help and the manual.

use std::process::Command;

use backlings::cli::Cli;
use clap::CommandFactory as _;

use super::succeed;

#[test]
fn cli_definition_is_valid() {
    Cli::command().debug_assert();
}

/// Returns whether `text` contains `name`, and not just as the prefix of a longer name.
fn mentions(text: &str, name: &str) -> bool {
    let continues_name = |next: char| next.is_alphanumeric() || next == '-';
    text.split(name)
        .skip(1)
        .any(|rest| !rest.starts_with(continues_name))
}

/// Collects the subcommands and long flags under `command` that `page` doesn't mention.
fn undocumented(page: &str, path: &str, command: &clap::Command) -> Vec<String> {
    let mut missing = Vec::new();
    if !mentions(page, path) {
        missing.push(path.to_string());
    }
    for flag in command.get_arguments().filter_map(clap::Arg::get_long) {
        if !mentions(page, &format!("--{flag}")) {
            missing.push(format!("--{flag} (of `{path}`)"));
        }
    }
    for subcommand in command.get_subcommands() {
        let path = format!("{path} {}", subcommand.get_name());
        missing.extend(undocumented(page, &path, subcommand));
    }
    missing
}

#[test]
fn command_reference_mentions_every_subcommand_and_flag() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/reference/commands.md");
    let page = std::fs::read_to_string(path).unwrap();
    let missing = undocumented(&page, "backlings", &Cli::command());
    assert!(
        missing.is_empty(),
        "docs/reference/commands.md does not mention:\n{}",
        missing.join("\n")
    );
}

#[test]
fn every_command_is_in_exactly_one_group() {
    let help = succeed(Command::new(env!("CARGO_BIN_EXE_backlings")).arg("--help"));
    let help = String::from_utf8(help.stdout).unwrap();
    let (groups, _) = help.split_once("Options:").unwrap();
    let rows = groups.lines().filter_map(|line| line.strip_prefix("  "));
    let mut grouped = Vec::from_iter(rows.filter_map(|row| row.split(' ').next()));
    // The continuation lines of a description are indented further.
    grouped.retain(|name| !name.is_empty());
    let command = Cli::command();
    let mut defined = Vec::from_iter(command.get_subcommands().map(clap::Command::get_name));
    defined.sort_unstable();
    grouped.sort_unstable();
    assert_eq!(grouped, defined);
}

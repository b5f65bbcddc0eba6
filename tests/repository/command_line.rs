//! Checks the definition of the command line against the help.

use std::process::Command;

use backlings::cli::Cli;
use clap::CommandFactory as _;

use super::succeed;

#[test]
fn cli_definition_is_valid() {
    Cli::command().debug_assert();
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

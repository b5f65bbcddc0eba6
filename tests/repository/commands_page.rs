//! Generates `docs/reference/commands.md` from clap's definitions, and checks that it is current.

use std::{env, fs};

use backlings::cli::Cli;
use clap::builder::{PossibleValue, StyledStr};
use clap::{Arg, Command, CommandFactory as _};

use super::root;

const PAGE: &str = "docs/reference/commands.md";
const REGENERATE: &str = "UPDATE_REFERENCE=1 cargo test --test repository commands_page";

fn page() -> String {
    let mut program = Cli::command().disable_help_subcommand(true);
    program.build();
    let links = program.get_subcommands().map(|command| {
        let name = command.get_name();
        format!("[{name}](#backlings-{name})")
    });
    let links = Vec::from_iter(links).join(" ·\n");
    let global = table(program.get_arguments().filter(|arg| is_global(arg)));
    let sections: String = program.get_subcommands().map(section).collect();
    format!(
        "<!-- Generated from the help texts in src. To regenerate it, run: {REGENERATE} -->

# Commands and options

This page lists every command with its options, as `backlings help COMMAND` does.
[Keys and filters](keys-and-filters.md) and [exit codes](scripting.md#exit-codes) have their own pages.

{links}

## Global options

Every command accepts these options.
{global}{sections}"
    )
}

fn is_global(arg: &Arg) -> bool {
    arg.is_global_set() || arg.get_id() == "help"
}

/// Describes a command, followed by its subcommands.
fn section(command: &Command) -> String {
    let name = command.get_bin_name().unwrap();
    let heading = "#".repeat(name.split(' ').count());
    let about = sentence(command.get_about(), name);
    let usage = command.clone().render_usage().to_string();
    let usage = usage.trim_start_matches("Usage:").lines().map(str::trim);
    let usage = Vec::from_iter(usage).join("\n");
    let table = table(command.get_arguments().filter(|arg| !is_global(arg)));
    let subcommands: String = command.get_subcommands().map(section).collect();
    format!("\n{heading} {name}\n\n{about}\n\n```text\n{usage}\n```\n{table}{subcommands}")
}

fn table<'a>(args: impl Iterator<Item = &'a Arg>) -> String {
    let rows: String = args.filter(|arg| !arg.is_hide_set()).map(row).collect();
    if rows.is_empty() {
        return rows;
    }
    format!("\n| Argument | Description |\n| --- | --- |\n{rows}")
}

fn row(arg: &Arg) -> String {
    let name = match (arg.get_short(), arg.get_long()) {
        (Some(short), Some(_)) => format!("`-{short}`, `{arg}`"),
        _ => format!("`{arg}`"),
    };
    let mut description = sentence(arg.get_help(), &name);
    let values = Vec::from_iter(arg.get_possible_values().iter().map(value));
    if !values.is_empty() {
        description += &format!(" Values: {}.", values.join(", "));
    }
    if let [default] = arg.get_default_values()
        && arg.get_action().takes_values()
    {
        description += &format!(" Default: `{}`.", default.to_string_lossy());
    }
    format!("| {name} | {} |\n", description.replace('|', "\\|"))
}

fn value(value: &PossibleValue) -> String {
    match (value.get_name(), value.get_help()) {
        // Most commands have these formats, and their names say enough.
        (name @ ("text" | "json" | "html" | "ics"), _) | (name, None) => format!("`{name}`"),
        (name, Some(help)) => format!("`{name}` ({help})"),
    }
}

/// Punctuates a help text, and makes its `[default: …]` a separate sentence.
fn sentence(help: Option<&StyledStr>, owner: &str) -> String {
    let help = help.unwrap_or_else(|| panic!("{owner} needs a doc comment"));
    match help.to_string().split_once(" [default") {
        Some((text, default)) => format!("{text}. Default{}.", default.trim_end_matches(']')),
        None => format!("{help}."),
    }
}

#[test]
fn the_page_is_current() {
    let (path, expected) = (root().join(PAGE), page());
    if env::var_os("UPDATE_REFERENCE").is_some() {
        fs::write(path, expected).unwrap();
        return;
    }
    let actual = fs::read_to_string(path).unwrap();
    assert!(
        actual == expected,
        "{PAGE} is out of date:\n{}\nRegenerate it with `{REGENERATE}`.",
        diffy::create_patch(&actual, &expected)
    );
}

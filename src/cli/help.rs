//! Lays out the top-level help: `-h` has the everyday commands, and `--help` has all of them, grouped
//! by purpose.

use backlings_base::text;
use backlings_ui::{invocation, output};

/// The widest that the help gets.
pub(super) const MAX_WIDTH: usize = 100;

/// A heading and its commands. clap can only list subcommands under a single heading.
type Group = (&'static str, &'static [&'static str]);

const EVERY_DAY: Group = (
    "Every day",
    &["watch", "list", "progress", "hint", "read", "reset", "undo"],
);

const GROUPS: [Group; 6] = [
    EVERY_DAY,
    (
        "Exercises",
        &[
            "run", "show", "solution", "redo", "restore", "check", "serve", "inspect", "export",
        ],
    ),
    ("The course", &["roadmap", "skip", "book", "glossary"]),
    (
        "Reviews and interviews",
        &["review", "quiz", "plan", "mock", "placement", "checklist"],
    ),
    ("Setup", &["init", "update", "doctor", "completions", "man"]),
    ("Teaching", &["grade", "dev"]),
];

const START_HERE: &str =
    "Run `backlings` without a command to start, or to pick up where you left off.";

const MORE_HELP: &str = "Run `backlings --help` for all commands and options.";

/// Replaces the list of commands in the top-level help.
pub(super) fn grouped(command: clap::Command) -> clap::Command {
    let everyday_commands = command_list(&command, &[EVERY_DAY]);
    let more_help = invocation::message(MORE_HELP);

    let all_commands = command_list(&command, &GROUPS);
    let options = command
        .clone()
        .help_template("Options:\n{options}{after-help}")
        .render_help();

    // Both forms share the template, so whatever differs has to be in the text after the help.
    command
        .help_template("{about-with-newline}\n{usage-heading} {usage}{after-help}")
        .after_help(format!("{everyday_commands}\n\n{more_help}"))
        .after_long_help(format!("{all_commands}\n\n{options}"))
}

/// Says how to start, and describes the commands of `groups`.
fn command_list(command: &clap::Command, groups: &[Group]) -> String {
    let width = output::columns().map_or(MAX_WIDTH, |columns| columns.min(MAX_WIDTH));
    let names = groups.iter().flat_map(|(_, names)| *names);
    let name_width = names.map(|name| name.len()).max().unwrap_or(0);

    let mut lines = text::wrap(&invocation::message(START_HERE), width, "", "");
    for (heading, names) in groups {
        lines.extend([String::new(), format!("{heading}:")]);
        for name in *names {
            let about = command.find_subcommand(name).and_then(|it| it.get_about());
            let about = about.map(ToString::to_string).unwrap_or_default();
            let label = format!("  {name:name_width$}  ");
            lines.extend(text::wrap(&about, width, &label, &" ".repeat(label.len())));
        }
    }
    lines.join("\n")
}

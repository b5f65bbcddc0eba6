//! `backlings man`: generates the man page.

use std::io;

use backlings_ui::output;
use clap::Command;
use clap_mangen::Man;

/// Prints the man page as roff. View it with `backlings man | man -l -`.
pub(crate) fn run(program: Command) -> anyhow::Result<()> {
    let mut program = program.disable_help_subcommand(true);
    program.build();
    let man = Man::new(program.clone());

    let mut page = Vec::new();
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    man.render_synopsis_section(&mut page)?;
    man.render_description_section(&mut page)?;
    man.render_options_section(&mut page)?;

    // By default, `clap_mangen` refers to a separate page for each command, which nobody installs.
    page.extend(b".SH COMMANDS\n");
    page.extend(subcommands(&program)?.as_bytes());

    man.render_extra_section(&mut page)?;
    man.render_version_section(&mut page)?;
    output::text(&String::from_utf8_lossy(&page))
}

/// Returns a subsection for each visible command below `parent`, at any depth.
fn subcommands(parent: &Command) -> io::Result<String> {
    let mut roff = String::new();
    for command in parent.get_subcommands() {
        if !command.is_hide_set() {
            roff += &subsection(command)?;
            roff += &subcommands(command)?;
        }
    }
    Ok(roff)
}

/// Returns a command's usage, description and options.
fn subsection(command: &Command) -> io::Result<String> {
    let man = Man::new(without_shared_options(command));
    let mut sections = Vec::new();
    man.render_synopsis_section(&mut sections)?;
    man.render_description_section(&mut sections)?;
    man.render_options_section(&mut sections)?;

    let name = command.get_bin_name().unwrap_or(command.get_name());
    let mut roff = format!(".SS {name}\n");
    for line in String::from_utf8_lossy(&sections).lines() {
        // A section heading would end the subsection, so it becomes a paragraph break.
        let is_heading = line.starts_with(".SH ");
        roff += if is_heading { ".PP" } else { line };
        roff.push('\n');
    }
    Ok(roff)
}

/// Hides the options that every command has, because the top of the page lists them.
fn without_shared_options(command: &Command) -> Command {
    command.clone().mut_args(|arg| {
        let is_shared = arg.is_global_set() || arg.get_id() == "help";
        if is_shared { arg.hide(true) } else { arg }
    })
}

//! `backlings serve LAB`: runs a lab's server for use with `cargo test` or a client.

use std::thread;

use backlings_course::{Exercise, LabServer};
use backlings_judge::JudgeError;
use backlings_judge::labs::{LabVariable, client_command};
use backlings_ui::status_line::StepLine;
use backlings_ui::{Mark, Style, output};
use backlings_watch::serve::{QUIT_INTERVAL, guard_workspace, quit_on_signal};
use backlings_workspace::Context;

pub(super) fn run(context: &Context, lab: &Exercise, server: LabServer) -> anyhow::Result<()> {
    let judge = context.judge()?;
    let quit = quit_on_signal()?;
    let mut guard = guard_workspace(&context.workspace, lab, &quit)?;

    let mut lease = judge.servers().lease(server)?;
    let line = StepLine::stderr();
    let variables = match lease.ready(&quit, &mut |step| line.show(&step)) {
        Ok(variables) => variables,
        Err(JudgeError::Cancelled) => return Ok(guard.check()?),
        Err(JudgeError::Environment(error)) => return Err(error.into()),
    };
    line.clear();

    // Printed verbatim, because wrapping would break the commands.
    output::text(&instructions(lab, server, &variables))?;

    while !quit.is_cancelled() {
        if let Err(error) = lease.check() {
            // The guard stops the server too.
            guard.check()?;
            return Err(error.into());
        }
        thread::sleep(QUIT_INTERVAL);
    }
    guard.check()?;
    output::text("\nStopped.\n")
}

fn instructions(lab: &Exercise, server: LabServer, variables: &[LabVariable]) -> String {
    let uses_cargo = lab.needs().writes_rust();
    let purpose = if uses_cargo {
        "To run the tests with cargo, in"
    } else {
        "In"
    };
    let mut text = format!(
        "{} {} is running. Press Ctrl-C to stop it and delete its data.\n\n\
         {purpose} another terminal:\n\n",
        Style::stdout().sign(Mark::Passed),
        server.product()
    );

    for LabVariable { name, value } in variables {
        text += &format!("  export {name}={value}\n");
    }
    if uses_cargo {
        text += &format!("  cargo test --test {}\n", lab.name);
    }

    let urls = variables.iter().map(|variable| &variable.value);
    let commands = Vec::from_iter(urls.filter_map(|url| client_command(server, url)));
    if !commands.is_empty() {
        text += "\nTo connect with a client:\n\n";
    }
    for command in commands {
        text += &format!("  {command}\n");
    }
    text
}

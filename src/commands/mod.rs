//! Subcommand implementations. Each one passes its arguments to the lower layers and prints the
//! result.

pub(crate) mod shared;

pub mod book;
pub mod check;
pub mod checklist;
pub mod completions;
pub mod default;
pub mod dev;
pub mod doctor;
pub mod export;
pub mod glossary;
pub mod grade;
pub mod hint;
pub mod init;
pub mod inspect;
pub mod list;
pub mod man;
pub mod mock;
pub mod placement;
pub mod plan;
pub mod progress;
pub mod quiz;
pub mod read;
pub mod reset;
pub mod restore;
pub mod review;
pub mod roadmap;
pub mod run;
pub mod serve;
pub mod show;
pub mod skip;
pub mod solution;
pub mod undo;
pub mod update;
pub mod watch;

use backlings_base::exit::{Exit, UsageError};
use backlings_ui::output;

/// Prints an error to stderr and returns the corresponding exit code.
pub fn report(error: &anyhow::Error) -> Exit {
    log::error!("{error:#}");
    if output::is_broken_pipe(error) {
        return Exit::Passed;
    }

    output::error(error);
    if error.is::<UsageError>() || error.is::<backlings_course::FilterError>() {
        Exit::Usage
    } else {
        Exit::Environment
    }
}

/// Ends the process right away, with the code that a shell reports for a signal.
fn exit_for_signal(number: i32) -> ! {
    let code = 128 + number;
    log::info!("exit code {code}");
    std::process::exit(code)
}

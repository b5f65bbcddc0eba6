//! Creates the sample data after each start, and prints what the learner pastes into another terminal.

use std::net::SocketAddr;
use std::sync::Mutex;

use backlings_base::logging::LogError;
use backlings_base::supervise::Cancel;
use backlings_base::sync::lock;
use backlings_ops::serve::{SampleData, create_sample_data, shell_definitions};
use backlings_ui::{Mark, Style, sanitize};

use super::Session;

/// The lines that were printed last. A restart only prints them again if they have changed.
#[derive(Default)]
pub(super) struct Variables {
    printed: Mutex<Vec<String>>,
}

impl Variables {
    pub(super) fn announce(&self, session: &Session, data: SampleData) {
        if let Some(problem) = &data.problem {
            let message = format!("Some sample data is missing for now, because {problem}.");
            session.status(Mark::Attention, &message);
        }

        let of_system = shell_definitions(&session.judge, session.port);
        let of_system = of_system.log_error("reading the shell's definitions");
        let lines = [data.assignments, of_system.unwrap_or_default()].concat();

        let mut printed = lock(&self.printed);
        if lines.is_empty() {
            return;
        }
        if lines == *printed {
            return session.status(Mark::Passed, "The variables that you pasted still work.");
        }

        let heading = if printed.is_empty() {
            "To run the examples, paste this into another terminal:"
        } else {
            "The variables have changed, so paste them again:"
        };
        session.status(Mark::Passed, heading);
        for line in &lines {
            session.print(&sanitize::one_line(line, &Style::plain()));
        }
        session.print("");
        *printed = lines;
    }
}

/// Call this once the service listens on `address`.
pub(super) fn create_samples(
    session: &Session,
    address: SocketAddr,
    stop: &Cancel,
) -> Option<SampleData> {
    let samples = session.samples();
    if samples.is_empty() {
        return None;
    }

    let dir = session.judge.cache_dir(&format!("serve/{}", session.port));
    let dir = dir.log_error("creating the directory for the sample data's headers")?;
    let url = format!("http://{address}");
    Some(create_sample_data(&samples, &url, &dir, stop))
}

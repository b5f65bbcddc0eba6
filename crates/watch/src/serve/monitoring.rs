//! Puts the learner on call, with Prometheus, Alertmanager and their terminal as the pager.

use std::thread;

use backlings_base::supervise::Cancel;
use backlings_base::text;
use backlings_course::project::serving::Monitoring;
use backlings_judge::JudgeError;
use backlings_ops::monitoring::{Daemon, Prometheus, Rules, start_alertmanager};
use backlings_ops::serve::scrape_ports;
use backlings_ui::{Mark, sanitize};

use super::{QUIT_INTERVAL, Session, alert_webhook, http};

/// How far each server's port is above the service's.
const PROMETHEUS_OFFSET: u16 = 11;
const ALERTMANAGER_OFFSET: u16 = 12;

/// Runs both servers next to a project, and reports their state.
pub(super) struct Monitor<'a> {
    session: &'a Session,
    rule_file: &'a str,
    webhook_port: u16,
}

impl<'a> Monitor<'a> {
    pub(super) fn new(session: &'a Session, settings: &'a Monitoring) -> std::io::Result<Self> {
        Ok(Self {
            session,
            rule_file: &settings.rules,
            webhook_port: alert_webhook::start(session.style)?,
        })
    }

    /// Runs whichever of the servers are installed, until `stop` is canceled.
    pub(super) fn run(&self, stop: &Cancel) {
        let alertmanager = self.start_alertmanager(stop);
        let alertmanager_port = alertmanager.as_ref().ok().map(|(_, port)| *port);
        let prometheus = self.start_prometheus(alertmanager_port, stop);

        let mut daemons = match prometheus {
            Ok(daemon) => vec![daemon],
            Err(error) => return self.warn("Running without monitoring, which is optional", error),
        };

        match alertmanager {
            Ok((daemon, port)) => {
                let message =
                    format!("Alertmanager is at http://127.0.0.1:{port}. Alerts will appear here.");
                self.session.status(Mark::Passed, &message);
                daemons.push(daemon);
            }
            Err(error) => self.warn("Alerts will only appear in Prometheus", error),
        }

        while !stop.is_cancelled() {
            for daemon in &mut daemons {
                if let Err(error) = daemon.check() {
                    return self.warn("Monitoring is off until the next save", error.into());
                }
            }
            thread::sleep(QUIT_INTERVAL);
        }
    }

    fn start_alertmanager(&self, stop: &Cancel) -> Result<(Daemon, u16), JudgeError> {
        let port = self.free_port(ALERTMANAGER_OFFSET)?;
        let daemon = start_alertmanager(&self.session.judge, port, self.webhook_port, stop)?;
        Ok((daemon, port))
    }

    /// Starts Prometheus, and reports its address and whether it loaded the learner's rules.
    fn start_prometheus(
        &self,
        alertmanager_port: Option<u16>,
        stop: &Cancel,
    ) -> Result<Daemon, JudgeError> {
        let session = self.session;
        let rule_file = self.rule_file;

        let port = self.free_port(PROMETHEUS_OFFSET)?;
        let prometheus = Prometheus {
            port,
            job: session.exercise.project().unwrap_or_default(),
            target_ports: scrape_ports(&session.judge, session.port)?,
            alertmanager_port,
            project_dir: &session.workspace.root().join(session.exercise.code_dir()),
            rule_file,
        };
        let (daemon, rules) = prometheus.start(&session.judge, stop)?;

        let (mark, about_rules) = match rules {
            Rules::Loaded => (Mark::Passed, format!("with {rule_file}.")),
            Rules::Missing => (
                Mark::Attention,
                format!("without rules, because {rule_file} doesn't exist yet."),
            ),
            Rules::Invalid(errors) => (
                Mark::Failed,
                format!(
                    "but it rejected your rules. Fix them and save.\n{}",
                    errors.join("\n")
                ),
            ),
        };
        self.report(
            mark,
            &format!("Prometheus is at http://127.0.0.1:{port}, {about_rules}"),
        );
        Ok(daemon)
    }

    fn free_port(&self, offset: u16) -> std::io::Result<u16> {
        let listener = http::listen(self.session.port.checked_add(offset))?;
        Ok(listener.local_addr()?.port())
    }

    fn warn(&self, consequence: &str, error: JudgeError) {
        if let JudgeError::Environment(error) = error {
            let help = text::capitalized(error.help.trim_end_matches('.'));
            let message = format!("{consequence}: {}.\n{help}.", error.what);
            self.report(Mark::Attention, &message);
        }
    }

    /// Prints a message that may quote a server's log.
    fn report(&self, mark: Mark, message: &str) {
        let lines: Vec<String> = sanitize::lines(message, &self.session.style).collect();
        self.session.status(mark, &lines.join("\n"));
    }
}

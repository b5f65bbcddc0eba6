//! Builds, inspects and removes the image of one run.

use std::collections::BTreeMap;
use std::path::Path;

use backlings_base::text::mentions_any;
use backlings_course::{ContentHash, RuntimeTest};
use backlings_judge::EnvironmentError;
use serde::Deserialize;

use super::build_output::{self, machine_problem};
use super::client::Client;
use super::fault::Fault;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;

/// How many lines to show from the end of a failed build.
const SHOWN_LINES: usize = 30;

/// A project's image, which may not exist yet.
pub(super) struct Image<'a> {
    pub(super) engine: &'a Client,
    /// The name of everything that the run creates. It is derived from the workspace and the exercise,
    /// so that the next run can clean up if backlings is killed.
    pub(super) owner: String,
    /// The image's full name. Without `localhost`, Docker and Podman would complete it differently.
    pub(super) name: String,
}

/// The settings that a Dockerfile has given its image.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct ImageConfig {
    env: Option<Vec<String>>,
    exposed_ports: Option<BTreeMap<String, serde_json::Value>>,
    pub(super) stop_signal: Option<String>,
    pub(super) working_dir: Option<String>,
}

impl ImageConfig {
    /// Returns the value that `ENV` has given a variable.
    pub(super) fn variable(&self, name: &str) -> Option<&str> {
        let mut entries = self.env.iter().flatten();
        let value = entries.find_map(|entry| entry.strip_prefix(name)?.strip_prefix('='));
        value.filter(|value| !value.is_empty())
    }

    /// Returns the image's `PORT`, or else the port in its `EXPOSE` if there is exactly one.
    pub(super) fn port(&self) -> Option<u16> {
        if let Some(port) = self.variable("PORT") {
            return port.parse().ok();
        }

        let exposed: Vec<&String> = self.exposed_ports.as_ref()?.keys().collect();
        match exposed[..] {
            [only] => only.strip_suffix("/tcp")?.parse().ok(),
            _ => None,
        }
    }
}

impl<'a> Image<'a> {
    pub(super) fn of(engine: &'a Client, session: &Session<'_>) -> Self {
        let hash = ContentHash::of([("", session.dir().as_os_str().as_encoded_bytes())]);
        let owner = format!("backlings-{}", &hash.to_string()[..16]);
        Self {
            engine,
            name: format!("localhost/{owner}:test"),
            owner,
        }
    }

    /// Builds the Dockerfile in `project`. A failure that the machine caused is an environment error.
    pub(super) fn build(&self, session: &mut Session<'_>, project: &Path) -> Result<(), Stop> {
        // Without the label, the result could be an image that the learner already has.
        let label = format!("--label={}", self.owner);
        let args = [
            "build",
            "-f",
            "Dockerfile",
            "-t",
            &self.name,
            &label,
            "--force-rm",
            ".",
        ];

        (session.on_step)("building the image");
        let show_progress = |output: &str| {
            if let Some(step) = build_output::current_step(output) {
                (session.on_step)(&format!("building the image: {step}"));
            }
        };
        let engine = self.engine;
        let mut step = engine.build(&args, project, session.cancel, &show_progress)?;
        if step.passed {
            step.summary = Some("Built the image.".into());
            session.report().steps.push(step);
            session.passed_tests.push(RuntimeTest::ImageBuilds);
            return Ok(());
        }

        let lines: Vec<&str> = step.output.lines().collect();
        let last_lines = lines[lines.len().saturating_sub(SHOWN_LINES)..].join("\n");
        let cause = build_output::cause(&step.output);
        let stop = match machine_problem(&step.output, &last_lines) {
            Some(problem) => Stop::Environment(EnvironmentError::new(
                format!("{problem}: {cause}"),
                "Check your network, your registry settings and the free disk space.",
            )),
            None => {
                let what = match build_output::failed_step(&step.output) {
                    Some(failed) => format!("The build failed at `{failed}`:\n{cause}"),
                    None => format!("The build failed:\n{cause}"),
                };
                Fault::new(what).with_output(&last_lines).into()
            }
        };

        if lines.len() > SHOWN_LINES {
            step.summary = Some(last_lines);
        }
        session.report().steps.push(step);
        Err(stop)
    }

    pub(super) fn config(&self) -> Result<ImageConfig, Stop> {
        let format = "{{json .Config}}";
        let args = ["image", "inspect", "--format", format, &self.name];
        let config = self.engine.query(&args)?;
        serde_json::from_str(&config).map_err(|error| self.engine.failure(&args, error))
    }

    /// Removes the image, but leaves its layers as the next build's cache. Returns a note if it may be left.
    pub(super) fn remove(&self) -> Option<String> {
        let args = ["image", "rm", "--no-prune", &self.name];
        remove(self.engine, "image", &args)
    }
}

/// Runs a command that removes something. Returns a note if that may still exist.
pub(super) fn remove(client: &Client, what: &str, args: &[&str]) -> Option<String> {
    const MISSING: [&str; 4] = [
        "no such container",
        "no such image",
        "no such volume",
        "image not known",
    ];

    let removal = client.run(args);
    if removal.is_ok_and(|step| step.passed || mentions_any(&step.output, &MISSING)) {
        return None;
    }

    let command = client.line(args);
    Some(format!("The {what} couldn't be removed. Run `{command}`."))
}

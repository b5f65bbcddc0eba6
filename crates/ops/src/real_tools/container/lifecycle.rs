//! Creates and removes the image and the container of one check.

use std::path::Path;

use backlings_base::logging::LogError as _;
use backlings_base::text::mentions_any;
use backlings_course::{ContainerCheck, ContentHash};
use backlings_judge::EnvironmentError;
use backlings_judge::external::free_ports;

use super::build_failure::machine_problem;
use super::client::Client;
use super::stop_signal::StopSignal;
use crate::real_tools::report::Step;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;

/// How many lines to show from the end of a failed build or of the container's log.
const SHOWN_LINES: usize = 30;

/// A project's image and container, which may not exist yet.
pub(super) struct Container<'a> {
    client: &'a Client,
    project: &'a Path,
    /// The name of both. It is derived from the project's path, so that the next check can remove
    /// them if backlings is killed.
    name: String,
}

impl<'a> Container<'a> {
    pub(super) fn of(client: &'a Client, project: &'a Path) -> Self {
        let hash = ContentHash::of([("", project.as_os_str().as_encoded_bytes())]);
        Self {
            client,
            project,
            name: format!("backlings-{}", &hash.to_string()[..16]),
        }
    }

    /// Builds the image and records that step. A failure that the machine caused is an environment
    /// error.
    pub(super) fn build(&self, session: &mut Session<'_>) -> Result<(), Stop> {
        // Without the label, the result could be an image that the learner already has.
        let label = format!("--label={}", self.name);
        let mut args = vec![
            "build",
            "-f",
            "Dockerfile",
            "-t",
            &self.name,
            &label,
            "--force-rm",
        ];
        if self.client.is_podman() {
            // Podman would keep each layer as an image of its own.
            args.push("--layers=false");
        }
        args.push(".");

        (session.on_step)("building the image, which can take several minutes");
        let mut step = self.client.build(&args, self.project, session.cancel)?;
        if step.passed {
            step.summary = Some("Built the image.".into());
            return session.record(step);
        }

        let lines: Vec<&str> = step.output.lines().collect();
        let last_lines = lines[lines.len().saturating_sub(SHOWN_LINES)..].join("\n");
        let problem = machine_problem(&step.output, &last_lines);
        if lines.len() > SHOWN_LINES {
            step.summary = Some(last_lines);
        }

        let result = session.record(step);
        if let Some(problem) = problem {
            return Err(Stop::Environment(EnvironmentError::new(
                problem,
                "check your network, your registry settings and the free disk space",
            )));
        }
        result
    }

    /// Starts the container, and returns the port of 127.0.0.1 on which it is published.
    pub(super) fn start(
        &self,
        session: &mut Session<'_>,
        check: &ContainerCheck,
    ) -> Result<u16, Stop> {
        (session.on_step)("starting the container");
        let [host_port] = free_ports()?;
        let container_port = self.exposed_port()?.unwrap_or(check.port);
        let options = run_options(check, host_port, container_port);

        let mut args = vec!["run", "--detach", "--pull=never", "--name", &self.name];
        args.extend(options.iter().map(String::as_str));
        args.push(&self.name);
        let mut step = self.client.run(&args)?;
        if step.passed {
            step.output.clear();
        }

        let is_machine_problem = !step.passed && !is_about_the_image(&step.output);
        let result = session.record(step);
        if is_machine_problem {
            let engine = self.client.program.name;
            return Err(Stop::Environment(EnvironmentError::new(
                format!("{engine} couldn't start a container"),
                format!("check that `{engine} run` works with another image"),
            )));
        }

        result?;
        Ok(host_port)
    }

    /// Returns the port in the image's `EXPOSE`, if there is exactly one.
    fn exposed_port(&self) -> Result<Option<u16>, Stop> {
        let config = self.image_config()?;
        let Some(ports) = config["ExposedPorts"].as_object() else {
            return Ok(None);
        };

        let ports: Vec<&String> = ports.keys().collect();
        Ok(match ports[..] {
            [only] => only.strip_suffix("/tcp").and_then(|port| port.parse().ok()),
            _ => None,
        })
    }

    pub(super) fn stop_signal(&self) -> Result<StopSignal, Stop> {
        let config = self.image_config()?;
        Ok(StopSignal::new(config["StopSignal"].as_str().unwrap_or("")))
    }

    fn image_config(&self) -> Result<serde_json::Value, Stop> {
        let config = self.inspect("image", "{{json .Config}}")?;
        let config = serde_json::from_str(&config).log_error("parsing an image's configuration");
        Ok(config.unwrap_or_default())
    }

    /// Returns the container's exit status, or `None` while it is running.
    pub(super) fn exit_status(&self) -> Result<Option<i32>, Stop> {
        let state = self.inspect("container", "{{.State.Running}} {{.State.ExitCode}}")?;
        Ok(state.strip_prefix("false ").and_then(|it| it.parse().ok()))
    }

    fn inspect(&self, kind: &str, format: &str) -> Result<String, Stop> {
        let args = [kind, "inspect", "--format", format, &self.name];
        self.client.query(&args)
    }

    /// Sends a signal to the container's first process.
    pub(super) fn send(&self, signal: &StopSignal) -> Result<(), Stop> {
        self.client.query(&["kill", &signal.option(), &self.name])?;
        Ok(())
    }

    /// Returns the end of what the service has printed.
    pub(super) fn log(&self) -> Result<String, Stop> {
        let tail = format!("--tail={SHOWN_LINES}");
        Ok(self.client.run(&["logs", &tail, &self.name])?.output)
    }

    /// Removes the container, its anonymous volumes and the image. Returns a note about each one
    /// that may be left.
    pub(super) fn remove(&self) -> Vec<String> {
        let mut remove_container = vec!["container", "rm", "--force", "--volumes"];
        if self.client.is_podman() {
            remove_container.push("--time=0");
        }
        let remove_image = vec!["image", "rm", "--no-prune"];

        let mut notes = Vec::new();
        for mut args in [remove_container, remove_image] {
            args.push(&self.name);
            let result = self.client.run(&args);
            let is_gone = result.is_ok_and(|step| is_gone_after(&step));
            if !is_gone {
                let kind = args[0];
                let command = self.client.line(&args);
                notes.push(format!("The {kind} couldn't be removed. Run `{command}`."));
            }
        }

        notes
    }
}

/// Returns the options of `run` that publish the container's `port` and set up its environment.
fn run_options(check: &ContainerCheck, published: u16, port: u16) -> Vec<String> {
    let mut options = vec![
        format!("--publish=127.0.0.1:{published}:{port}"),
        format!("--env=PORT={port}"),
    ];
    for (name, value) in &check.env {
        options.push(format!("--env={name}={value}"));
    }
    for dir in &check.tmpfs {
        options.push(format!("--tmpfs={dir}:mode=1777"));
    }

    options
}

/// Returns whether a removal succeeded, or had nothing to remove.
fn is_gone_after(removal: &Step) -> bool {
    const MISSING: [&str; 3] = ["no such container", "no such image", "image not known"];

    removal.passed || mentions_any(&removal.output, &MISSING)
}

/// Returns whether a container failed to start because of its `CMD`, `ENTRYPOINT` or `USER`.
fn is_about_the_image(error: &str) -> bool {
    const SIGNS: [&str; 5] = [
        "exec: ",
        "executable",
        "no command",
        "unable to find group",
        "unable to find user",
    ];
    SIGNS.iter().any(|it| error.to_lowercase().contains(it))
}

//! Starts, observes and removes the container of one run, and its volume.

use backlings_base::text::{mentions_any, one_line};
use backlings_judge::EnvironmentError;
use backlings_judge::external::free_ports;

use super::fault::{Fault, LOG_LINES};
use super::image::{Image, remove};
use super::settings::Settings;
use super::stop_signal::StopSignal;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;

/// A container of an image, and its volume. Neither may exist yet.
pub(super) struct Container<'a> {
    image: &'a Image<'a>,
    /// The name of both.
    name: &'a str,
}

impl<'a> Container<'a> {
    pub(super) fn of(image: &'a Image<'a>) -> Self {
        let name = &image.owner;
        Self { image, name }
    }

    /// Starts the container, and returns the port of 127.0.0.1 on which it is published.
    pub(super) fn start(
        &self,
        session: &mut Session<'_>,
        settings: &Settings,
    ) -> Result<u16, Stop> {
        let engine = self.image.engine;
        let [host_port] = free_ports()?;
        let options = settings.run_options(host_port, self.name);

        let mut args = vec!["run", "--detach", "--pull=never", "--name", self.name];
        args.extend(options.iter().map(String::as_str));
        args.push(&self.image.name);
        let mut step = engine.run(&args)?;
        if step.passed {
            step.output.clear();
            session.report().steps.push(step);
            return Ok(host_port);
        }

        let error = step.output.clone();
        session.report().steps.push(step);
        if let Some(cause) = cause_in_image(&error) {
            let what = format!("The container couldn't start: {cause}");
            return Err(Fault::new(what).into());
        }

        let engine = engine.program.name;
        Err(Stop::Environment(EnvironmentError::new(
            format!("{engine} couldn't start a container: {}", one_line(&error)),
            format!("Check that `{engine} run` works with another image."),
        )))
    }

    /// Returns the container's exit status, or `None` while it is running.
    pub(super) fn exit_status(&self) -> Result<Option<i32>, Stop> {
        let format = "{{.State.Running}} {{.State.ExitCode}}";
        let args = ["container", "inspect", "--format", format, self.name];
        let state = self.image.engine.query(&args)?;
        Ok(state.strip_prefix("false ").and_then(|it| it.parse().ok()))
    }

    /// Sends a signal to the container's first process.
    pub(super) fn send(&self, signal: &StopSignal) -> Result<(), Stop> {
        let args = ["kill", &signal.option(), self.name];
        self.image.engine.query(&args)?;
        Ok(())
    }

    /// Returns the end of what the service has printed.
    pub(super) fn log(&self) -> Result<String, Stop> {
        let tail = format!("--tail={LOG_LINES}");
        Ok(self.image.engine.run(&["logs", &tail, self.name])?.output)
    }

    /// Removes the container and its anonymous volumes. Returns a note if it may be left.
    pub(super) fn remove(&self) -> Option<String> {
        let mut args = vec!["container", "rm", "--force", "--volumes"];
        if self.image.engine.is_podman() {
            args.push("--time=0");
        }
        args.push(self.name);
        remove(self.image.engine, "container", &args)
    }

    /// Removes the container, the volume and the image. Returns a note about each one that may be left.
    pub(super) fn remove_all(&self) -> Vec<String> {
        let remove_volume = ["volume", "rm", "--force", self.name];
        let notes = [
            self.remove(),
            remove(self.image.engine, "volume", &remove_volume),
            self.image.remove(),
        ];
        notes.into_iter().flatten().collect()
    }
}

/// Returns why a container failed to start, if that was because of its `CMD`, `ENTRYPOINT` or `USER`.
pub(super) fn cause_in_image(error: &str) -> Option<&str> {
    const SIGNS: [&str; 5] = [
        "exec: ",
        "executable",
        "no command",
        "unable to find group",
        "unable to find user",
    ];

    // Each layer of the engine puts its own words in front of the error.
    let line = error.lines().find(|line| mentions_any(line, &SIGNS))?;
    Some(line.find("exec: ").map_or(line, |start| &line[start..]))
}

//! Runs an exercise or a project as a server, and restarts it on every save.

mod alert_webhook;
mod http;
mod lab;
mod monitoring;
mod saves;
mod variables;
mod web_client;

use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::sync::Arc;
use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use backlings_base::logging::LogError;
use backlings_base::supervise::{Cancel, ExitKind, LimitExceeded, Termination};
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::project::serving::Sample;
use backlings_course::{Course, Exercise, PORT_VARIABLE, ServerTest, Utility};
use backlings_diagnosis::BlockedWrites;
use backlings_judge::project::ShellSettings;
use backlings_judge::{
    Judge, JudgeError, Overrides, ServerBuild, Service, Sources, Verdict, project, server,
};
use backlings_ops::serve::{
    invalid_port, own_data_dir, own_host, run_server_test, run_service, system_stage,
    temporary_data_dir,
};
use backlings_ui::status_line::StepLine;
use backlings_ui::verdict::{self, View, Viewport};
use backlings_ui::{Mark, Style, invocation, output, sanitize};
use backlings_workspace::{Workspace, files};

use crate::workspace_guard::WorkspaceGuard;
use monitoring::Monitor;
use saves::Saves;
use variables::{Variables, create_samples};

/// How often to check for Ctrl-C while waiting for a save.
pub const QUIT_INTERVAL: Duration = Duration::from_millis(50);
/// How long a project may take to listen before we point out that it doesn't.
const SLOW_START: Duration = Duration::from_secs(15);

/// Returns a token that is canceled by Ctrl-C or a termination signal, so that the port is free
/// again by the time backlings exits.
#[cfg(unix)]
pub fn quit_on_signal() -> std::io::Result<Cancel> {
    use signal_hook::consts::{SIGHUP, SIGINT, SIGTERM};

    let quit = Cancel::new();
    let mut signals = signal_hook::iterator::Signals::new([SIGINT, SIGTERM, SIGHUP])?;
    let token = quit.clone();
    backlings_base::sync::spawn("signals", move || {
        signals.forever().for_each(|_| token.cancel())
    })?;
    Ok(quit)
}

/// Without signals, Ctrl-C ends backlings, and the server ends with it.
#[cfg(not(unix))]
pub fn quit_on_signal() -> std::io::Result<Cancel> {
    Ok(Cancel::new())
}

/// Starts a guard that cancels `quit` if the workspace is gone.
pub fn guard_workspace(
    workspace: &Workspace,
    exercise: &Exercise,
    quit: &Cancel,
) -> anyhow::Result<WorkspaceGuard> {
    let arguments = format!("serve {}", exercise.name);
    let quit = quit.clone();

    WorkspaceGuard::start(workspace, &arguments, move || quit.cancel())
        .context("cannot start a thread")
}

/// Everything that stays the same between restarts.
pub struct Session {
    pub workspace: Workspace,
    pub course: Arc<Course>,
    pub exercise: Exercise,
    pub judge: Judge,
    pub port: u16,
    /// Whether to leave out the sample data.
    pub is_empty: bool,
    pub quit: Cancel,
    pub style: Style,
}

/// What to run.
enum Server {
    Exercise(Box<ServerBuild>, ServerTest),
    Project(Box<Service>),
}

/// What runs next to the server, if its exercise has it.
struct Sidecars<'a> {
    web_client_port: Option<u16>,
    monitor: Option<Monitor<'a>>,
    /// Tells a lab where the learner's files and the pager are.
    lab_env: Overrides,
    variables: Variables,
}

/// The thread that supervises a server. Dropping this stops the server and waits until it is gone.
struct Running<'scope> {
    stop: Cancel,
    thread: Option<ScopedJoinHandle<'scope, ()>>,
}

impl Running<'_> {
    fn is_alive(&self) -> bool {
        self.thread.as_ref().is_some_and(|it| !it.is_finished())
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        self.stop.cancel();
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}

impl Session {
    /// Starts the server and restarts it after every save, until the learner quits or the
    /// workspace is gone.
    pub fn serve(&self) -> anyhow::Result<()> {
        let mut guard = guard_workspace(&self.workspace, &self.exercise, &self.quit)?;
        let sidecars = &self.start_sidecars()?;
        let root = self.workspace.root();
        let mut saves = Saves::watch(root, Arc::clone(&self.course), &self.exercise);
        if self.exercise.edits_project() {
            self.describe_environment();
        }

        thread::scope(|scope| {
            let mut running: Option<Running<'_>> = None;
            let mut last_sources = None;
            while !self.quit.is_cancelled() {
                match self.build(&mut last_sources) {
                    Some(server) => {
                        let verb = if running.is_some() {
                            "Restarted"
                        } else {
                            "Serving"
                        };
                        // Dropping the old server stops it, which releases the port.
                        drop(running.take());

                        let stop = Cancel::new();
                        let token = stop.clone();
                        let thread = scope.spawn(move || self.run(server, verb, sidecars, &token));
                        running = Some(Running {
                            stop,
                            thread: Some(thread),
                        });
                    }
                    None => self.report_failed_build(running.as_ref()),
                }

                while !self.quit.is_cancelled() {
                    let is_saved = saves.wait(QUIT_INTERVAL) && guard.check().is_ok();
                    if is_saved && self.needs_restart(running.as_ref(), last_sources.as_ref()) {
                        break;
                    }
                }
            }
        });

        guard.check()?;
        self.print("\nStopped.");
        Ok(())
    }

    fn report_failed_build(&self, running: Option<&Running<'_>>) {
        if self.quit.is_cancelled() {
            return;
        }

        let message = if running.is_some_and(Running::is_alive) {
            "The previous build is still running. Fix the error and save again."
        } else {
            "Fix the error and save to start the server, or press Ctrl-C to stop."
        };
        self.status(Mark::Attention, message);
    }

    /// Decides whether a save calls for a new build. If only tests changed, it tells the learner.
    fn needs_restart(&self, running: Option<&Running<'_>>, built: Option<&Sources>) -> bool {
        if !running.is_some_and(Running::is_alive) {
            return true;
        }
        if self.serves_sample_data() {
            log::debug!("not restarting, because the server only has sample data");
            return false;
        }
        if self.only_tests_changed(built) {
            self.status(
                Mark::Passed,
                "Only tests changed, so the service keeps running with its data.",
            );
            return false;
        }
        true
    }

    /// Returns whether the server is for the learner to inspect, so that a restart would only
    /// change its paths and PIDs, or undo their experiments.
    fn serves_sample_data(&self) -> bool {
        let exercise = &self.exercise;
        let runs_scripts = exercise.needs().programs.contains(&Utility::Bash);
        exercise.lab_server().is_some() || runs_scripts && !exercise.edits_project()
    }

    /// Returns whether a save can't affect the running service, whose data a restart would delete.
    fn only_tests_changed(&self, built: Option<&Sources>) -> bool {
        if !self.exercise.edits_project() {
            return false;
        }
        let Some(built) = built else {
            return false;
        };

        Sources::read(self.workspace.root(), &self.exercise)
            .log_error("reading the project")
            .is_some_and(|now| project::only_tests_changed(built, &now))
    }

    fn start_sidecars(&self) -> anyhow::Result<Sidecars<'_>> {
        let course = &*self.course;
        let stage = &self.exercise;

        let files = course
            .web_client(stage)
            .map(|client| client.files(course))
            .transpose()?;
        let client = files.map(|files| web_client::start(files, self.port));
        let monitor = course
            .monitoring(stage)
            .map(|settings| Monitor::new(self, settings));

        Ok(Sidecars {
            web_client_port: client.transpose().context("cannot start the web client")?,
            monitor: monitor.transpose().context("cannot listen for alerts")?,
            lab_env: lab::prepare(self)?,
            variables: Variables::default(),
        })
    }

    /// Announces and runs one build of the server, until it exits or `stop` is canceled.
    fn run(&self, mut server: Server, verb: &str, sidecars: &Sidecars<'_>, stop: &Cancel) {
        if let Server::Exercise(build, _) = &mut server {
            build.env.extend_from_slice(&sidecars.lab_env);
        }

        let announcement = self.announcement(verb, &server);
        let address = self.address(&server);
        if !self.exercise.edits_project() {
            self.status(Mark::Passed, &announcement);
            return self.supervise(server, stop);
        }

        // Otherwise, the other program would be announced as the learner's service.
        if TcpStream::connect_timeout(&address, QUIT_INTERVAL).is_ok() {
            let message = format!(
                "Another program is listening on {address}. Stop it and save again, or press \
                 Ctrl-C and choose another port with `--port`."
            );
            return self.status(Mark::Attention, &message);
        }

        // A whole system takes longer, and explains by itself why a process doesn't start.
        let warn_after = match server {
            Server::Project(_) => Some(SLOW_START),
            Server::Exercise(..) => None,
        };
        thread::scope(|scope| {
            scope.spawn(|| {
                self.supervise(server, stop);
                stop.cancel();
            });
            let is_listening = self.wait_until_listening(address, warn_after, stop);
            if !is_listening {
                return;
            }

            // This comes first, because the service's log would push the announcement off the screen.
            let data = create_samples(self, address, stop).unwrap_or_default();
            if stop.is_cancelled() {
                return;
            }

            self.status(Mark::Passed, &announcement);
            self.announce_clients(address, sidecars);
            sidecars.variables.announce(self, data);
            if let Some(monitor) = &sidecars.monitor {
                monitor.run(stop);
            }
        });
    }

    /// Returns the sample data to create. A data directory of the learner's own gets none, because every
    /// restart would add more.
    fn samples(&self) -> Vec<&Sample> {
        if self.is_empty || own_data_dir().is_some() {
            return Vec::new();
        }
        self.course.samples(&self.exercise)
    }

    /// Says how to connect to a project's service.
    fn announce_clients(&self, address: SocketAddr, sidecars: &Sidecars<'_>) {
        if let Some(project) = self.course.project_of(&self.exercise)
            && let Some(command) = project.client_command(address)
        {
            self.status(Mark::Passed, &format!("Connect with `{command}`."));
        }

        // The web client only forwards requests to 127.0.0.1.
        if let Some(port) = sidecars.web_client_port
            && address.ip() == Ipv4Addr::LOCALHOST
        {
            let message =
                format!("The web client is at http://127.0.0.1:{port}. Open it in a browser.");
            self.status(Mark::Passed, &message);
        }
    }

    /// Says how the service's configuration differs from the one in the tests. It leaves out the
    /// values, which may be secrets.
    fn describe_environment(&self) {
        let sources = Sources::read(self.workspace.root(), &self.exercise).ok();
        let config = sources.and_then(|it| ProjectConfig::among(&it.files).ok());
        let settings = ShellSettings::of(&self.course, &self.exercise, config.as_ref());
        let has_servers = !self.exercise.needs().servers.is_empty();

        let names = settings.passed.join(", ");
        if !names.is_empty() {
            let mut message = format!("Using {names} from your shell, unlike the tests.");
            if has_servers {
                message += " backlings still sets the variables that connect the processes and \
                    servers that it starts.";
            }
            self.status(Mark::Attention, &message);
        }

        if !settings.withheld.is_empty() {
            let message = format!(
                "Ignoring {} from your shell, so that the service can't reach a real server. To \
                 pass a variable on, list it in `pass_env` in the project's {CONFIG}.",
                settings.withheld.join(", ")
            );
            self.status(Mark::Attention, &message);
        }

        for name in settings.relative_paths() {
            let dir = self.workspace.root().join(self.exercise.code_dir());
            let message = format!(
                "{name} is a relative path, so it starts from {}, where your service runs.",
                self.workspace.display_path(&dir)
            );
            self.status(Mark::Attention, &message);
        }

        if let Some(port) = invalid_port() {
            let message = format!(
                "PORT={port} is not a port from 1 to 65535, so your service should reject it. To \
                 listen on any free port, unset PORT and use `--port 0`."
            );
            self.status(Mark::Attention, &message);
        }
    }

    /// Returns where a stage's server listens. A whole system's entrance doesn't depend on `HOST`.
    fn address(&self, server: &Server) -> SocketAddr {
        let host = match server {
            Server::Project(_) => own_host(),
            Server::Exercise(..) => None,
        };
        SocketAddr::new(host.unwrap_or(Ipv4Addr::LOCALHOST.into()), self.port)
    }

    /// Returns `false` if the server stops first. Prints one warning if it takes over `warn_after`.
    fn wait_until_listening(
        &self,
        address: SocketAddr,
        warn_after: Option<Duration>,
        stop: &Cancel,
    ) -> bool {
        let mut warn_at = warn_after.map(|delay| Instant::now() + delay);
        while !stop.is_cancelled() {
            if TcpStream::connect_timeout(&address, QUIT_INTERVAL).is_ok() {
                return true;
            }
            if warn_at.is_some_and(|time| Instant::now() >= time) {
                warn_at = None;
                let message = format!(
                    "Nothing is listening on {address} yet. If the service has finished starting, \
                     check which address it binds."
                );
                self.status(Mark::Attention, &message);
            }
            thread::sleep(QUIT_INTERVAL);
        }
        false
    }

    fn announcement(&self, verb: &str, server: &Server) -> String {
        let keys = if self.serves_sample_data() {
            "Press Ctrl-C to stop."
        } else {
            "Save to restart it, or press Ctrl-C to stop."
        };
        let Some(project) = self.course.project_of(&self.exercise) else {
            return format!("{verb} {}. {keys}", self.exercise.name);
        };

        let url = project.url(self.address(server));
        let mut message = format!("{verb} {} at {url}. {keys}", project.name);
        if let Some(dir) = temporary_data_dir(&self.judge, &self.exercise, self.port)
            && matches!(server, Server::Project(_))
            && project.may_use("DATA_DIR")
        {
            let dir = self.workspace.display_path(&dir);
            message += &format!(" DATA_DIR is {dir}, which every restart clears.");
        }
        message
    }

    /// Compiles the files that are on disk now. If that fails, prints the reason. `last_sources`
    /// holds the files of the previous call, and is updated.
    fn build(&self, last_sources: &mut Option<Sources>) -> Option<Server> {
        let exercise = &self.exercise;
        let sources = match Sources::read(self.workspace.root(), exercise) {
            Ok(sources) => sources,
            Err(error) => {
                output::error(&files::explain_missing(&self.workspace, exercise, error).into());
                return None;
            }
        };

        let previous_sources = last_sources.replace(sources.clone());
        if let Some(previous_sources) = previous_sources
            && exercise.edits_project()
            && let Some(name) = project::changed_data_file(&previous_sources, &sources)
        {
            let message = format!(
                "{name} changed. If your service writes that file, add it to .gitignore, or else \
                 every write restarts the service."
            );
            self.status(Mark::Attention, &message);
        }

        self.compile(&sources)
    }

    /// Builds the server. If that fails, prints the reason.
    fn compile(&self, sources: &Sources) -> Option<Server> {
        let course = &*self.course;
        let line = StepLine::stderr()
            .announcing_builds(true)
            .announcing_steps(self.exercise.edits_project());
        let on_step = &mut |step| line.show(&step);

        // A whole system is started by a test, like an exercise's server.
        let stage = project::ProjectExercise::of(&self.exercise);
        let system = match stage {
            Some(_) => system_stage(course, &self.exercise, sources),
            None => None,
        };
        let exercise = system.unwrap_or(&self.exercise);
        let request = self.judge.request(course, exercise, sources, &self.quit);

        if let Some(stage) = stage
            && system.is_none()
        {
            let outcome = project::build_project(&request.reporting(on_step), stage).ok()?;
            line.clear();
            let service = self.built_or_report(outcome)?;
            return Some(Server::Project(Box::new(service)));
        }

        let outcome = server::build(&request.reporting(on_step)).ok()?;
        line.clear();
        let build = self.built_or_report(outcome)?;

        match self.server_test(exercise, sources) {
            Ok(test) => Some(Server::Exercise(Box::new(build), test)),
            Err(error) => {
                output::error(&error);
                None
            }
        }
    }

    /// Returns what was built, or prints the verdict of a failed build.
    fn built_or_report<T>(&self, outcome: Result<T, Verdict>) -> Option<T> {
        outcome
            .inspect_err(|failure| self.print_verdict(failure))
            .ok()
    }

    fn print_verdict(&self, failure: &Verdict) {
        let viewport = Viewport {
            width: output::columns(),
            ..Viewport::UNBOUNDED
        };
        let explained = failure.clone().into();
        let lines = verdict::lines(&View::of(&explained), viewport, &self.style);
        self.print(&format!("\n{}", lines.join("\n")));
    }

    /// Finds the test that runs the server, and warns if it predates the stable port.
    fn server_test(&self, exercise: &Exercise, sources: &Sources) -> anyhow::Result<ServerTest> {
        let name = &exercise.name;
        let Some(test) = self.course.server_test(exercise, &sources.files)? else {
            anyhow::bail!(
                "your code no longer has the ignored test `serve_until_stopped`, which starts the \
                 server; undo that edit, or start over with `backlings reset {name}`"
            );
        };

        let picks_its_own_port = sources.files.iter().any(|file| {
            let text = file.text();
            file.name == test.file
                && text.contains("\"127.0.0.1:0\"")
                && !text.contains(PORT_VARIABLE)
        });
        if picks_its_own_port {
            output::note(format!(
                "`{}` in {} binds port 0, so the port changes on every restart; for a stable \
                 port, make it bind the one in the {PORT_VARIABLE} environment variable",
                test.function, test.file
            ));
        }
        Ok(test)
    }

    /// Runs the server and prints its output. Explains why it ended, unless we stopped it.
    fn supervise(&self, server: Server, stop: &Cancel) {
        let judge = &self.judge;
        let exercise = &self.exercise;
        let port = self.port;

        let mut unexplained = BlockedWrites::of(judge, exercise);
        let mut print = |line: &str| {
            let shown = sanitize::lines(line, &self.style).next();
            self.print(&shown.unwrap_or_default());

            if let Some(blocked) = unexplained.as_ref().and_then(|it| it.in_line(line)) {
                self.status(Mark::Attention, &blocked.remedy);
                unexplained = None;
            }
        };

        let is_project = matches!(server, Server::Project(_));
        let termination = match server {
            Server::Exercise(build, test) => {
                run_server_test(judge, exercise, *build, &test, port, stop, &mut print)
            }
            Server::Project(service) => run_service(
                judge,
                &self.course,
                exercise,
                *service,
                port,
                stop,
                &mut print,
            ),
        };

        let outcome = match termination {
            Ok(Termination::Cancelled) | Err(JudgeError::Cancelled) => return,
            Ok(Termination::Exited(ExitKind::Code(0))) => "exited".into(),
            Ok(Termination::Exceeded(LimitExceeded::Memory(bytes))) => {
                format!("was stopped because it used {} MiB of memory", bytes >> 20)
            }
            Ok(Termination::Exited(ExitKind::Code(code))) if is_project => {
                format!("exited with status {code}")
            }
            // This is the status of the test that runs the system, not that of the service.
            Ok(Termination::Exited(ExitKind::Code(_))) if exercise.edits_project() => {
                "stopped for the reason above".into()
            }
            Ok(_) => "crashed".into(),
            Err(JudgeError::Environment(error)) => {
                format!("could not run: {}; {}", error.what, error.help)
            }
        };

        let message = format!("The server {outcome}. Save a change to start it again.");
        self.status(Mark::Failed, &invocation::message(&message));
    }

    fn status(&self, mark: Mark, message: &str) {
        let line = format!("{} {message}", self.style.sign(mark));
        let line = output::wrap_message(&line, output::columns());
        self.print(&format!("\n{line}"));
    }

    /// Prints a line. If nobody is reading the output anymore, the session ends.
    fn print(&self, line: &str) {
        if output::text(&format!("{line}\n")).is_err() {
            self.quit.cancel();
        }
    }
}

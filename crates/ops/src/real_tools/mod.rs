//! Checks a learner's files with the real tools that the course's simulators stand in for.
//!
//! A check never touches the learner's own infrastructure. `session` gives every tool a copy of the
//! files and an isolated environment, and `server` starts throwaway servers on loopback. Only
//! `container` uses something of the learner's, which is the container engine or the kind cluster on their
//! machine. `stage` runs the same code for the stages that count, when the learner asks for them.

mod container;
mod inventory;
mod kubernetes;
mod linters;
mod moto;
mod redis;
mod report;
mod request;
mod rust_tests;
mod server;
mod session;
mod stage;
mod stop;
mod terraform;
mod tool;

pub use inventory::{Installed, inventory, runtime_inventory};
pub use report::{Outcome, Report, Step};
pub use request::Request;
pub use stage::run_stage;

use backlings_base::paths;
use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::project::config::ProjectConfig;
use backlings_course::{ContainerCheck, CourseError, File, RealCheck};

use session::Session;
use stop::Stop;

impl Request<'_> {
    /// Runs the check. `on_step` receives a description of each step as it starts.
    pub fn run(&self, cancel: &Cancel, on_step: &dyn Fn(&str)) -> Result<Report, Cancelled> {
        let dir = self.state.join("cache/real").join(&self.exercise.name);
        match Session::open(dir, cancel, on_step) {
            Ok(mut session) => {
                let result = self.run_steps(&mut session);
                std::mem::take(session.report()).finish(result)
            }
            Err(stop) => Report::default().finish(Err(stop)),
        }
    }

    /// Runs the check that the exercise names. The files that the learner edits come first in
    /// `files`.
    fn run_steps(&self, session: &mut Session<'_>) -> Result<(), Stop> {
        let (files, editable_count) = match self.check.project_file() {
            Some(name) => (vec![self.project_file(session, name)?], 1),
            None => (self.files()?, self.exercise.files.len()),
        };
        let main_file = &files[0];

        match self.check {
            RealCheck::GithubActions { .. } => {
                linters::github_actions(session, &files[..editable_count])
            }
            RealCheck::GitlabCi {} => linters::gitlab_ci(session, main_file),
            RealCheck::Dockerfile {} => linters::dockerfile(session, main_file),
            RealCheck::Compose { variables } => linters::compose(session, main_file, variables),
            RealCheck::PrometheusRules { tests, .. } => {
                linters::prometheus_rules(session, main_file, tests)
            }
            RealCheck::Kubernetes {} => kubernetes::check(session, main_file),
            RealCheck::Terraform { modules, plans } => {
                terraform::check(session, &files, modules, plans)
            }
            RealCheck::Redis {} => redis::check(session, self),
            RealCheck::Aws {} => moto::check(session, self),
            RealCheck::Container(check) => self.check_deployment(session, check),
        }
    }

    /// Checks a project's container, and then its manifest, which doesn't need a working engine.
    fn check_deployment(
        &self,
        session: &mut Session<'_>,
        check: &ContainerCheck,
    ) -> Result<(), Stop> {
        let dir = self.state.with_file_name(self.exercise.code_dir());
        let servers = ProjectConfig::among(&self.sources.files).map(|config| config.servers);
        let result = container::check(session, &dir, &servers.unwrap_or_default(), check);

        if let (Ok(()) | Err(Stop::Environment(_)), Some(name)) = (&result, &check.manifest) {
            let manifest = self.project_file(session, name)?;
            kubernetes::check_if_installed(session, &manifest)?;
        }
        result
    }

    /// Returns one of a project's files. The check fails if it is missing.
    fn project_file(&self, session: &mut Session<'_>, name: &str) -> Result<File, Stop> {
        if let Some(file) = self.sources.files.iter().find(|file| file.name == name) {
            return Ok(file.clone());
        }

        let path = paths::shown(format!("{}/{name}", self.exercise.code_dir()));
        let note = format!("Create {path}, and make sure that it isn't in .gitignore.");
        session.report().notes.push(note);
        Err(Stop::Rejected)
    }

    /// Returns the editable files, followed by the course's own. Files that the learner added are
    /// left out, because a tool might read them as configuration.
    fn files(&self) -> Result<Vec<File>, CourseError> {
        let mut files = self.course.original_files(self.exercise)?;
        for file in &mut files[..self.exercise.files.len()] {
            if let Some(edited) = self.sources.files.iter().find(|it| it.name == file.name) {
                file.bytes.clone_from(&edited.bytes);
            }
        }
        Ok(files)
    }
}

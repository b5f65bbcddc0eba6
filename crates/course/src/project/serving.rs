//! What `backlings serve` says about a project's service, and what it runs next to it.

use std::net::SocketAddr;
use std::path::{Component, Path};

use serde::Deserialize;

use super::Project;
use crate::{Course, CourseError, Exercise, File};

/// A web client: static files that call the service's API.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WebClient {
    /// The first stage that has it.
    pub from: String,
    /// The course directory that holds its files.
    pub dir: String,
}

/// Monitoring with Prometheus and Alertmanager.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Monitoring {
    /// The first stage that has it.
    pub from: String,
    /// The path of the rule file in the learner's project.
    pub rules: String,
}

impl WebClient {
    pub const INDEX: &str = "index.html";

    /// Returns the name that the course file at `path` has in the client, if it belongs to it.
    pub fn file_name<'a>(&self, path: &'a str) -> Option<&'a str> {
        path.strip_prefix(&self.dir)?.strip_prefix('/')
    }

    /// Reads the client's files. Fails if the index page isn't among them.
    pub fn files(&self, course: &Course) -> Result<Vec<File>, CourseError> {
        let bundle = course.bundle();
        bundle.file(&self.dir, Self::INDEX)?;
        let paths = bundle.list(&self.dir)?;
        let names = paths.iter().filter_map(|path| self.file_name(path));
        names.map(|name| bundle.file(&self.dir, name)).collect()
    }
}

impl Project {
    /// Returns the URL of the service at `address`.
    pub fn url(&self, address: SocketAddr) -> String {
        format!("{}://{address}", self.scheme.as_deref().unwrap_or("http"))
    }

    /// Returns a command that connects to the service at `address`, if the project has one.
    pub fn client_command(&self, address: SocketAddr) -> Option<String> {
        let command = self.client.as_ref()?;
        let command = command.replace("{host}", &address.ip().to_string());
        Some(command.replace("{port}", &address.port().to_string()))
    }

    /// Returns the mistakes in `web_client` and `monitoring`.
    pub(crate) fn serving_errors(&self, is_exercise: impl Fn(&String) -> bool) -> Vec<String> {
        let mut settings = Vec::new();
        if let Some(client) = &self.web_client {
            settings.push(("web_client", &client.from, &client.dir));
        }
        if let Some(monitoring) = &self.monitoring {
            settings.push(("monitoring", &monitoring.from, &monitoring.rules));
        }

        let mut errors = Vec::new();
        for (key, first_stage, path) in settings {
            let place = format!("project \"{}\": `{key}`", self.name);
            if !is_exercise(first_stage) {
                errors.push(format!(
                    "{place} starts from the unknown stage \"{first_stage}\""
                ));
            }
            let is_name = |part| matches!(part, Component::Normal(_));
            if path.ends_with('/') || !Path::new(path).components().all(is_name) {
                errors.push(format!(
                    "{place} has \"{path}\", but needs a relative path without `..` or a final slash"
                ));
            }
        }
        errors
    }
}

impl Course {
    /// Returns the web client that `serve` offers for a stage.
    pub fn web_client(&self, stage: &Exercise) -> Option<&WebClient> {
        let client = self.project_of(stage)?.web_client.as_ref();
        client.filter(|it| self.is_at_or_after(stage, &it.from))
    }

    /// Returns the monitoring that `serve` starts for a stage.
    pub fn monitoring(&self, stage: &Exercise) -> Option<&Monitoring> {
        let monitoring = self.project_of(stage)?.monitoring.as_ref();
        monitoring.filter(|it| self.is_at_or_after(stage, &it.from))
    }

    fn is_at_or_after(&self, stage: &Exercise, first: &str) -> bool {
        stage.name == first
            || self
                .regression_stages(stage)
                .iter()
                .any(|it| it.name == first)
    }
}

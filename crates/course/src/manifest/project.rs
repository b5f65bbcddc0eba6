//! Projects, as declared in `info.toml`.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Component, Path};

use backlings_base::text::matches_name;
use serde::Deserialize;

use crate::{Exercise, Language};

/// A `[[project]]` in `info.toml`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Project {
    /// The identifier, which is also the name of the project's directory.
    pub name: String,
    /// What the learner builds, in a few words.
    #[serde(default)]
    pub about: String,
    /// The languages that have a starter. The first is for learners who haven't chosen another.
    pub languages: Vec<Language>,
    /// See [`Self::default_language`].
    reference: Option<Language>,
    /// The framework that a language's reference uses, for learners whose project doesn't.
    #[serde(default)]
    pub frameworks: BTreeMap<Language, String>,
    /// The environment variables that the service gets from the tests and from `serve`.
    #[serde(default)]
    pub env: BTreeMap<String, String>,
    /// The other variables that the stages define, which only `serve` takes from the learner's
    /// shell. A name that ends in `*` is a prefix.
    #[serde(default)]
    pub variables: Vec<String>,
    /// Once a stage's tests pass, those whose names contain this text run again as soak tests.
    pub soak_tests: Option<String>,
    /// The scheme of the URL that `serve` prints, if it isn't `http`.
    scheme: Option<String>,
    /// A command that connects to the service, with `{host}` and `{port}` for its address.
    client: Option<String>,
    pub web_client: Option<WebClient>,
    pub monitoring: Option<Monitoring>,
    /// What `serve` creates and defines for the statements' commands, in this order.
    #[serde(default, rename = "sample")]
    pub samples: Vec<Sample>,
}

impl Project {
    /// Returns whether the environment variable `name` configures the project's service.
    pub fn defines(&self, name: &str) -> bool {
        self.env.contains_key(name) || matches_name(&self.variables, name)
    }

    /// Returns whether the service may read the variable `name`, as far as the course says.
    pub fn may_use(&self, name: &str) -> bool {
        self.variables.is_empty() || self.defines(name)
    }

    /// Returns the language that has a reference for every stage, and the wrong answers.
    pub fn default_language(&self) -> Language {
        self.reference.unwrap_or(self.languages[0])
    }

    /// Returns the language of the starter for a learner who prefers `wanted`.
    pub fn starter_language(&self, wanted: Option<Language>) -> Language {
        let offered = wanted.filter(|it| self.languages.contains(it));
        offered.unwrap_or(self.languages[0])
    }

    /// Returns the mistakes in `languages` and `reference`.
    pub(crate) fn language_error(&self) -> Option<String> {
        let what = if self.languages.is_empty() {
            "`languages` must name at least one language"
        } else if !self.languages.contains(&self.default_language()) {
            "`reference` must be one of its `languages`"
        } else {
            return None;
        };
        Some(format!("project \"{}\": {what}", self.name))
    }

    /// Returns the language of an exercise's stub and solution.
    pub fn language_of(&self, exercise: &Exercise) -> Language {
        let own = exercise.needs().writes;
        own.unwrap_or(self.default_language())
    }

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

    /// Returns the mistakes in `web_client`, `monitoring` and `sample`.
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

        for Sample { from, .. } in self.samples.iter().filter(|it| !is_exercise(&it.from)) {
            errors.push(format!(
                "project \"{}\": a `sample` starts from the unknown stage \"{from}\"",
                self.name
            ));
        }
        errors
    }
}

/// A request that creates sample data, a shell variable, or both.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sample {
    /// The first stage that has it.
    pub from: String,
    pub post: Option<SampleRequest>,
    pub variable: Option<SampleVariable>,
}

/// A POST request to the learner's service.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SampleRequest {
    pub path: String,
    /// The name of an earlier variable, whose header the request has.
    pub header: Option<String>,
    #[serde(default)]
    pub json: String,
}

/// A shell variable. In its text, `{url}` is the service's URL, and a JSON pointer such as
/// `{/user/token}` is a value from the response.
#[derive(Clone, Debug, Deserialize)]
#[serde(untagged, deny_unknown_fields)]
pub enum SampleVariable {
    Value {
        name: String,
        value: String,
    },
    /// An HTTP header, for `curl -H`.
    Header {
        name: String,
        header: String,
    },
}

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

//! Images, and the containers that run from them.

use learner_files::Place;

use crate::commands::packages::{self, CERTIFICATES};
use crate::commands::probes::Serving;
use crate::commands::users;
use crate::error::{Result, refused};
use crate::exec_form::exec_form_mistake;
use crate::filesystem::{Content, File, Files, Program, READ};
use crate::shell::Shell;
use crate::shell::expand::Vars;

/// Parts of the names of packages that tend to depend on ca-certificates.
const CERTIFICATE_USERS: &[&str] = &[
    "cert", "curl", "git", "http", "java", "python", "ssl", "tls",
];

/// The files that one step added or changed.
#[derive(Clone, Debug)]
pub struct Layer {
    /// The step as written in the Dockerfile.
    pub step: String,
    /// The files and their paths.
    pub files: Vec<(String, File)>,
}

/// The image that a stage produces.
#[derive(Clone, Debug, Default)]
pub struct Image {
    /// The layers from bottom to top. The first layer represents the entire base image.
    pub layers: Vec<Layer>,
    /// The value of `USER`, or an empty string for root.
    pub user: String,
    /// The ports listed in `EXPOSE`, in the form `8080/tcp`.
    pub exposed: Vec<String>,
    /// The value of `STOPSIGNAL`.
    pub stop_signal: Option<String>,
    /// The variables that `ENV` sets.
    pub env: Vars,
    /// The value of `WORKDIR`, or an empty string for the root directory.
    pub workdir: String,
    /// The words of `ENTRYPOINT`. The shell form becomes a call to the shell.
    pub entrypoint: Vec<String>,
    /// The words of `CMD`, in the same form.
    pub cmd: Vec<String>,
    pub(crate) files: Files,
    pub(crate) args: Vars,
    pub(crate) shell: Vec<String>,
    pub(crate) cmd_is_inherited: bool,
    pub(crate) healthcheck: Vec<String>,
    pub(crate) entrypoint_place: Option<Place>,
    pub(crate) cmd_place: Option<Place>,
    pub(crate) healthcheck_place: Option<Place>,
    /// The cache key of the last layer.
    pub(crate) key: u64,
}

/// The program that a container runs.
#[derive(Clone, Debug)]
pub struct Started {
    /// The binary that is running.
    pub program: Program,
    /// Whether the program receives signals. This is false if its parent is a shell. Some
    /// shells exec the command automatically, but the Dockerfile reference only guarantees this
    /// with an explicit `exec`.
    pub gets_signals: bool,
}

impl Image {
    /// Returns an image that has no files and Docker's default shell.
    pub(crate) fn empty() -> Self {
        Self {
            shell: vec!["/bin/sh".into(), "-c".into()],
            ..Self::default()
        }
    }

    /// Returns the total size of all layers, including files that later layers delete.
    pub fn size(&self) -> u64 {
        self.layers
            .iter()
            .flat_map(|layer| &layer.files)
            .map(|(_, file)| file.size)
            .sum()
    }

    /// Returns whether the user can read root CA certificates at the default path or at
    /// `SSL_CERT_FILE`.
    pub fn has_certificates(&self) -> bool {
        let path = self
            .env
            .get("SSL_CERT_FILE")
            .map_or(CERTIFICATES, String::as_str);
        let user = users::find(&self.files, &self.user).unwrap_or_default();
        if self.files.get(path).is_none() {
            packages::suspect_unknown(&self.files, CERTIFICATE_USERS, "ca-certificates");
        }
        self.files.content(path) == Some(&Content::Certificates)
            && self.files.allows(path, user, READ)
    }

    /// Starts a container.
    pub fn start(&self) -> Result<Started> {
        let command = [&self.entrypoint[..], &self.cmd].concat();
        if command.is_empty() {
            return refused("the final stage has no ENTRYPOINT or CMD");
        }
        let mut shell = Shell::new(self)?;
        run(&mut shell, &command).inspect_err(|error| {
            // Once the program runs, the cause can be in any step.
            if error.to_string().starts_with("exec ") {
                error.blame(self.entrypoint_place.as_ref().or(self.cmd_place.as_ref()));
            }
        })?;
        shell.events.started.map_or_else(
            || refused(format!("{command:?} exits without starting shop")),
            Ok,
        )
    }

    /// Runs the health check with `shop` either responding or down. If the check passes, returns
    /// whether it requested `/healthz`.
    pub fn check_health(&self, shop_answers: bool) -> Result<bool> {
        if self.healthcheck.is_empty() {
            return refused("the final stage has no HEALTHCHECK");
        }
        let mut shell = Shell::new(self)?;
        if shop_answers {
            shell.serving = Serving::Shop;
        }
        run(&mut shell, &self.healthcheck).inspect_err(|error| {
            // What keeps the program from starting usually fails its health check too.
            if self.start().is_ok() {
                error.blame(self.healthcheck_place.as_ref());
            }
        })?;
        Ok(shell.events.asked_for_health)
    }

    /// Returns the variables visible to a step. `ENV` overrides `ARG`.
    pub(crate) fn vars(&self) -> Vars {
        self.args
            .clone()
            .into_iter()
            .chain(self.env.clone())
            .collect()
    }

    pub(crate) fn add_layer(&mut self, step: &str, key: u64, files: Files) {
        let changed = files
            .0
            .iter()
            .filter(|(path, file)| self.files.0.get(*path) != Some(file));
        let changed = changed
            .map(|(path, file)| (path.clone(), file.clone()))
            .collect();
        self.layers.push(Layer {
            step: step.into(),
            files: changed,
        });
        (self.key, self.files) = (key, files);
    }
}

/// Runs a container's command. A failure points out any mistake in the command's form.
fn run(shell: &mut Shell, command: &[String]) -> Result {
    match (shell.start(command), exec_form_mistake(command)) {
        (Err(error), Some(mistake)) => Err(error.because(&mistake)),
        (result, _) => result.map(drop),
    }
}

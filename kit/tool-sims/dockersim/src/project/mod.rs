//! Builds and starts a learner's own project instead of `shop`.
//!
//! Nothing is compiled or interpreted, so the project's code is assumed to work. The simulator only
//! checks that each step has the files, tools and packages that the code refers to.

mod data_files;
pub(crate) mod go;
pub(crate) mod programs;
pub(crate) mod rust;

use std::collections::BTreeMap;
use std::sync::Arc;

use sim_common::{limitation, note};

use crate::builder::Builder;
use crate::context::Context;
use crate::error::{Error, Result, refused, unsupported};
use crate::filesystem::{File, Files, User};
use crate::image::Image;
use crate::path;
use crate::shell::Shell;

/// What a platform such as Kubernetes changes when it starts a container.
#[derive(Clone, Debug, Default)]
pub struct Container {
    /// Replaces the image's `ENTRYPOINT` and `CMD`.
    pub command: Option<Vec<String>>,
    /// Replaces the image's `WORKDIR`.
    pub workdir: Option<String>,
    /// Replaces the image's `USER`.
    pub user: Option<String>,
    /// Overrides the image's variables.
    pub env: BTreeMap<String, String>,
    /// The directories that empty volumes cover.
    pub mounts: Vec<String>,
    /// The port on which the service has to accept connections from outside, if it is known.
    pub port: Option<u64>,
}

/// Whether a program runs in a `RUN` step or in a container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Phase {
    #[default]
    Build,
    Start {
        port: Option<u64>,
    },
}

/// A learner's project, with the files that `.dockerignore` excludes too.
#[derive(Clone, Debug)]
pub(crate) struct Project {
    pub files: Arc<Files>,
    pub phase: Phase,
}

impl Project {
    /// Returns the paths and the contents of the text files with this extension.
    pub fn sources<'a>(&'a self, extension: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
        let paths = self
            .files
            .0
            .keys()
            .filter(move |it| it.ends_with(extension));
        paths.filter_map(|path| Some((path.as_str(), self.files.text(path)?)))
    }

    /// Fails in a `RUN` step, because only the project's code knows what it would do there.
    pub fn expect_container(&self, program: &str) -> Result {
        if self.phase == Phase::Build {
            return unsupported(format!("running `{program}` during the build"), "");
        }
        Ok(())
    }
}

/// Builds the image of the project in `context`, and starts a container.
///
/// Returns the reason if the real build or start would fail. If the simulator can't tell, it shows a
/// note that ends with `advice`.
pub fn check_project(
    dockerfile: &str,
    context: &Context,
    container: &Container,
    advice: &str,
) -> std::result::Result<(), String> {
    let doubt = match (
        simulate(dockerfile, context, container),
        limitation::pending(),
    ) {
        (Err(Error::Unknown(doubt)), _) | (_, Some(doubt)) => doubt,
        (Err(Error::Refused(why)), None) => return Err(why),
        (Ok(()), None) => return Ok(()),
    };

    let reason = doubt.lines().next().unwrap_or_default();
    note::warning(format!(
        "Whether your image builds and starts is unchecked, because {reason} {advice}"
    ));
    Ok(())
}

pub(crate) fn simulate(dockerfile: &str, context: &Context, container: &Container) -> Result {
    let project = Project {
        files: Arc::new(context.files.clone()),
        phase: Phase::Build,
    };
    check_layout(&project)?;

    let context = Context {
        project: Some(project.clone()),
        ..context.clone()
    };
    let built = Builder::default().build(dockerfile, &context);
    let mut image = built
        .map_err(|error| error.during("building the image"))?
        .image;

    configure(&mut image, container)?;
    start(&image, &project, container).map_err(|error| error.during("starting a container"))
}

fn check_layout(project: &Project) -> Result {
    let has = |path| project.files.get(path).is_some();
    if has("/Cargo.toml") {
        rust::check_layout(project)
    } else if has("/go.mod") || project.sources(".py").next().is_some() {
        Ok(())
    } else {
        unsupported("projects in other languages than Rust, Python and Go", "")
    }
}

fn configure(image: &mut Image, container: &Container) -> Result {
    if let Some(command) = &container.command {
        (image.entrypoint, image.cmd) = (command.clone(), Vec::new());
    }
    if let Some(workdir) = &container.workdir {
        image.workdir.clone_from(workdir);
    }
    if let Some(user) = &container.user {
        image.user.clone_from(user);
    }
    image.env.extend(container.env.clone());

    for mount in &container.mounts {
        let dir = path::join("/", mount);
        let volume = File {
            mode: 0o777,
            ..File::dir()
        };
        image.files.remove(&dir);
        image.files.put(&dir, volume)?;
    }
    Ok(())
}

fn start(image: &Image, project: &Project, container: &Container) -> Result {
    let command = [&image.entrypoint[..], &image.cmd].concat();
    let new_shell = || -> Result<Shell> {
        let mut shell = Shell::new(image)?;
        let port = container.port;
        shell.project = Some(Project {
            phase: Phase::Start { port },
            ..project.clone()
        });
        Ok(shell)
    };

    let mut shell = new_shell()?;
    if let Err(error) = shell.start(&command) {
        // A script may prepare a volume, whose owner and permissions the platform decides.
        let mut as_root = new_shell()?;
        as_root.user = User::default();
        if shell.events.ran_shell && !matches!(as_root.start(&command), Err(Error::Refused(_))) {
            return unsupported("everything that the start script does", "");
        }
        return Err(error);
    }

    let Some(started) = &shell.events.started else {
        return refused(format!("{command:?} exits without starting the service"));
    };
    rust::check_program(project, &started.program)?;
    data_files::check(&shell, project)
}

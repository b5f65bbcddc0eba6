//! Finds the learner's kind cluster, and loads an image into its nodes.

use backlings_judge::EnvironmentError;

use super::kubeconfig;
use crate::real_tools::container::client::Client;
use crate::real_tools::container::engine;
use crate::real_tools::container::image::{Image, remove};
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;
use crate::real_tools::tool::{self, Program};

/// The name of the course's cluster.
const NAME: &str = "backlings";

/// The course's cluster, whose nodes are containers.
pub(super) struct KindCluster {
    /// The engine that runs the nodes.
    pub(super) engine: Client,
    pub(super) commands: Commands,
    kind: Client,
    nodes: Vec<String>,
}

/// The commands with which the learner manages the cluster.
pub(super) struct Commands {
    /// How to run kind in their shell.
    kind: String,
}

impl Commands {
    fn new(kind: &Program, engine: &Client) -> Self {
        let is_on_path = which::which(kind.name).is_ok();
        let mut command = if is_on_path {
            kind.name.into()
        } else {
            kind.path.display().to_string()
        };

        // kind prefers any `docker` command, even one without an engine.
        if engine.is_podman() {
            command.insert_str(0, "KIND_EXPERIMENTAL_PROVIDER=podman ");
        }
        Self { kind: command }
    }

    fn line(&self, verb: &str) -> String {
        let kubeconfig = kubeconfig::IN_HOME;
        format!(
            "`{} {verb} --name {NAME} --kubeconfig ~/{kubeconfig}`",
            self.kind
        )
    }

    fn create(&self) -> String {
        format!("Create it with {}.", self.line("create cluster"))
    }

    /// Says how to write the cluster's kubeconfig again.
    pub(super) fn export(&self) -> String {
        format!("Run {}.", self.line("export kubeconfig"))
    }

    /// Says how to replace a cluster that doesn't work.
    pub(super) fn recreate(&self) -> String {
        format!(
            "If the cluster has just started, try again in a minute. Otherwise, run {}, and create \
             it again.",
            self.line("delete cluster")
        )
    }
}

impl KindCluster {
    /// Looks for the cluster in each engine that is running.
    pub(super) fn find(session: &Session<'_>) -> Result<Self, Stop> {
        let program = session.find(&tool::KIND)?;

        let mut first_commands = None;
        for engine in engine::connect_all(session)? {
            let commands = Commands::new(&program, &engine);
            let kind = engine
                .caller(program.clone())
                .env("KIND_EXPERIMENTAL_PROVIDER", engine.program.name);

            // Without such a cluster, kind succeeds and only writes to stderr.
            let nodes = kind.query(&["get", "nodes", "--name", NAME])?;
            if !nodes.is_empty() {
                return Ok(Self {
                    engine,
                    commands,
                    kind,
                    nodes: nodes.lines().map(String::from).collect(),
                });
            }
            first_commands.get_or_insert(commands);
        }

        Err(Stop::Environment(EnvironmentError::new(
            format!("there is no kind cluster named {NAME}"),
            first_commands.map(|it| it.create()).unwrap_or_default(),
        )))
    }

    pub(super) fn describe(&self) -> String {
        format!("{NAME}, in {}", self.engine.program.name)
    }

    /// Copies the image into the nodes. `kind load docker-image` would run `docker` even for Podman, so
    /// this goes through an archive.
    pub(super) fn load(&self, session: &Session<'_>, image: &Image<'_>) -> Result<(), Stop> {
        (session.on_step)("loading the image into the cluster");
        let archive = session.dir().join("image.tar");
        let archive = archive.to_string_lossy();

        let save = ["save", "--output", &archive, &image.name];
        self.engine.transfer(&save, session.cancel)?;
        let load = ["load", "image-archive", &archive, "--name", NAME];
        self.kind.transfer(&load, session.cancel)
    }

    /// Removes the image from the nodes, which kind has no command for. Returns a note for each node
    /// that may still have it.
    pub(super) fn unload(&self, image: &Image<'_>) -> Vec<String> {
        let unload = |node: &String| {
            let args = ["exec", node, "crictl", "rmi", &image.name];
            remove(&self.engine, "node's copy of the image", &args)
        };
        self.nodes.iter().filter_map(unload).collect()
    }
}

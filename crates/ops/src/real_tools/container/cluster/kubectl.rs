//! Runs kubectl against the course's cluster, in a namespace of its own.

use backlings_base::text::{mentions_any, one_line};
use backlings_course::File;
use backlings_judge::EnvironmentError;
use backlings_judge::external::daemon::Daemon;
use backlings_judge::external::{free_ports, secret};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::kind::Commands;
use super::kubeconfig::{self, CONTEXT, IN_HOME};
use super::manifest::Endpoint;
use super::pod::LogSource;
use crate::real_tools::container::client::Client;
use crate::real_tools::container::fault::{Fault, LOG_LINES};
use crate::real_tools::session::{Command, Session};
use crate::real_tools::stop::Stop;
use crate::real_tools::tool;

/// The label that says which workspace has created a namespace.
const OWNER_LABEL: &str = "backlings-owner";

/// Lowercase messages of an API server that can't be reached or is overloaded.
const OUTAGE: [&str; 6] = [
    "connection refused",
    "deadline exceeded",
    "error from server (internalerror)",
    "error from server (serviceunavailable)",
    "the connection to the server",
    "unable to connect",
];

/// A connection to the cluster.
pub(super) struct Kubectl {
    client: Client,
    /// The path of a private copy of the context that has been checked.
    kubeconfig: String,
    /// A new name for each run, because a deleted namespace lingers while its pods terminate.
    pub(super) namespace: String,
}

/// A port of 127.0.0.1 that leads to one pod, until this is dropped.
pub(super) struct PortForward {
    pub(super) port: u16,
    _kubectl: Daemon,
}

#[derive(Deserialize)]
struct List<T> {
    items: Vec<T>,
}

impl Kubectl {
    /// Checks the course's kubeconfig, and only then that the cluster is ready.
    pub(super) fn connect(session: &Session<'_>, commands: &Commands) -> Result<Self, Stop> {
        // With another home directory, kubectl sees neither the learner's kubeconfig nor their aliases.
        let client = Client::new(session.find(&tool::KUBECTL)?)
            .env("HOME", session.home())
            .with_remedy(commands.recreate());

        let path = std::env::home_dir().unwrap_or_default().join(IN_HOME);
        let file = format!("--kubeconfig={}", path.display());
        let context = format!("--context={CONTEXT}");
        let view = ["config", "view", "--minify", "--flatten", "--output=json"];
        let view = client.run(&[&view[..], &[&file, &context]].concat())?;
        let config = serde_json::from_str(&view.output).map_err(|_| {
            let what = format!("~/{IN_HOME} has no usable context named {CONTEXT}");
            EnvironmentError::new(what, commands.export())
        })?;
        kubeconfig::require_local(&config, &commands.export())?;

        let copy = session.configure("kubeconfig", &view.output)?;
        let kubectl = Self {
            client: client.env("KUBECONFIG", &copy),
            kubeconfig: copy.to_string_lossy().into(),
            namespace: format!("backlings-{}", secret()[..6].to_lowercase()),
        };

        if !kubectl.has_ready_node()? {
            let what = "the cluster has no node that is ready";
            return Err(EnvironmentError::new(what, commands.recreate()).into());
        }
        Ok(kubectl)
    }

    fn has_ready_node(&self) -> Result<bool, Stop> {
        let nodes: Vec<Value> = self.list(&["nodes"])?;
        let conditions = nodes
            .iter()
            .filter_map(|node| node["status"]["conditions"].as_array());
        let is_ready = |it: &Value| it["type"] == "Ready" && it["status"] == "True";
        Ok(conditions.flatten().any(is_ready))
    }

    /// Returns the objects in a manifest, as kubectl understands its YAML. This contacts no server.
    pub(super) fn parse(&self, session: &Session<'_>, file: &File) -> Result<Vec<Value>, Stop> {
        let path = session.configure("manifest.yaml", &file.text())?;
        let path = path.to_string_lossy();

        // Removing an annotation that no object has makes kubectl print them all unchanged.
        let args = [
            "annotate",
            "--local",
            "--output=json",
            "-f",
            &path,
            "backlings-",
        ];
        let step = self.client.run(&args)?;
        let objects = serde_json::Deserializer::from_str(&step.output).into_iter();
        match objects.collect() {
            Ok(objects) if step.passed => Ok(objects),
            _ => Err(rejection("kubectl can't read", file, &step.output, &path).into()),
        }
    }

    /// Creates the namespace for `owner`, and applies the objects that were made from `file`.
    pub(super) fn apply(
        &self,
        session: &Session<'_>,
        owner: &str,
        file: &File,
        objects: &[Value],
    ) -> Result<(), Stop> {
        let namespace = json!({
            "apiVersion": "v1",
            "kind": "Namespace",
            "metadata": {"name": self.namespace, "labels": {OWNER_LABEL: owner}},
        });
        let items = [&[namespace], objects].concat();
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        let path = session.configure("objects.json", &list.to_string())?;
        let path = path.to_string_lossy();

        let args = ["apply", "-f", &path];
        let step = self.client.run(&self.scoped(&args))?;
        if step.passed {
            Ok(())
        } else if mentions_any(&step.output, &OUTAGE) {
            Err(self.client.failure(&args, one_line(&step.output)))
        } else {
            Err(rejection("The cluster rejected", file, &step.output, &path).into())
        }
    }

    /// Lists the objects that `args` select.
    pub(super) fn list<T: DeserializeOwned>(&self, args: &[&str]) -> Result<Vec<T>, Stop> {
        let args = [&["get"], args, &["--output=json"]].concat();
        let json = self.client.query(&self.scoped(&args))?;
        let list: List<T> =
            serde_json::from_str(&json).map_err(|error| self.client.failure(&args, error))?;
        Ok(list.items)
    }

    /// Returns the end of a container's log, or nothing if it has none. In a crash loop, the kubelet may
    /// just have replaced the instance that `source` names, so this alternates with the other one.
    pub(super) fn log(&self, source: &LogSource) -> String {
        const ATTEMPTS: usize = 6;
        /// kubectl prints this in place of the log, and succeeds.
        const REMOVED: &str = "unable to retrieve container logs";

        let tail = format!("--tail={LOG_LINES}");
        let read = |is_previous: bool| {
            let mut args = vec!["logs", &source.pod, "--container", &source.container, &tail];
            if is_previous {
                args.push("--previous");
            }
            let log = self.client.query(&self.scoped(&args)).ok()?;
            (!log.is_empty() && !log.starts_with(REMOVED)).then_some(log)
        };

        let instances = [source.is_previous, !source.is_previous].into_iter();
        let log = instances.cycle().take(ATTEMPTS).find_map(read);
        log.unwrap_or_default()
    }

    /// Deletes the namespace's pods, without waiting for them to terminate.
    pub(super) fn delete_pods(&self) -> Result<(), Stop> {
        let args = ["delete", "pods", "--all", "--wait=false"];
        self.client.query(&self.scoped(&args))?;
        Ok(())
    }

    /// Forwards a free port to a pod that the Service selects.
    pub(super) fn forward(
        &self,
        session: &Session<'_>,
        endpoint: &Endpoint,
    ) -> Result<PortForward, Stop> {
        let [port] = free_ports()?;
        let service = format!("service/{}", endpoint.service);
        let ports = format!("{port}:{}", endpoint.port);
        let args = ["port-forward", "--address=127.0.0.1", &service, &ports];
        let command = Command::new(&self.client.program, &args)
            .arg(format!("--namespace={}", self.namespace))
            .env("KUBECONFIG", &self.kubeconfig);

        let supervisor = session.supervisor.clone();
        let job = session.job(&command);
        let mut daemon = Daemon::spawn(supervisor, "kubectl port-forward", job, "Forwarding from")?;
        daemon.wait_until_ready(session.cancel)?;
        Ok(PortForward {
            port,
            _kubectl: daemon,
        })
    }

    /// Returns whether a namespace of `owner` exists, even if it is terminating.
    pub(super) fn has_namespace_of(&self, owner: &str) -> Result<bool, Stop> {
        let namespaces: Vec<Value> = self.list(&["namespaces", &selector(owner)])?;
        Ok(!namespaces.is_empty())
    }

    /// Deletes every namespace of `owner`, with its pods and volumes. Returns a note if that fails.
    pub(super) fn delete_namespaces_of(&self, owner: &str) -> Option<String> {
        let selector = selector(owner);
        let args = ["delete", "namespaces", &selector, "--wait=false"];
        self.client.query(&self.scoped(&args)).err()?;

        Some(format!(
            "The namespace couldn't be deleted. Run `kubectl --kubeconfig ~/{IN_HOME} delete \
             namespaces {selector}`."
        ))
    }

    /// Adds the namespace and a time limit to a command.
    fn scoped<'a>(&'a self, args: &[&'a str]) -> Vec<&'a str> {
        let options = ["--namespace", &self.namespace, "--request-timeout=30s"];
        [args, &options].concat()
    }
}

fn selector(owner: &str) -> String {
    format!("--selector={OWNER_LABEL}={owner}")
}

/// Quotes kubectl's errors about the file at `path`, which was made from the learner's `file`.
fn rejection(lead: &str, file: &File, output: &str, path: &str) -> Fault {
    let name = &file.name;
    let is_error = |line: &&str| {
        let is_json = line.starts_with([' ', '{', '}']);
        !is_json && !line.ends_with(" created") && !line.starts_with("Warning: ")
    };
    let errors = Vec::from_iter(output.lines().filter(is_error)).join("\n");
    Fault::new(format!("{lead} {name}:\n{}", errors.replace(path, name)))
}

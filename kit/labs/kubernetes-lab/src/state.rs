//! The state in which a scenario has settled, and the assertions about it.

use std::collections::BTreeMap;
use std::sync::Mutex;

use clustersim::{Container, Pod};
use serde_json::Value;
use subprocess::lock;

use crate::control_plane::ControlPlane;
use crate::kinds::{CONFIG_MAP, SECRET};
use crate::objects::{condition, is_owned_by, is_ready, items, name, selects, text, uid};
use crate::settle::{Objects, settle};
use crate::{Cluster, manifest, registry};

/// A copy of the scenario's objects.
pub struct State {
    objects: Objects,
    /// The ConfigMaps and Secrets.
    sources: Vec<Value>,
    /// What is wrong with a pod, by UID.
    complaints: BTreeMap<String, Vec<String>>,
    /// The output of `kubectl get pods`, unless all of them are ready.
    pod_table: String,
}

/// A Deployment and its pods.
pub struct Deployment<'s> {
    /// The object, with its defaults.
    pub object: &'s Value,
    /// The pods of all its revisions.
    pub pods: Vec<&'s Value>,
    state: &'s State,
}

/// A place to which a Service sends requests.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Endpoint {
    /// The name of the pod's Deployment.
    pub deployment: String,
    /// The pod's port.
    pub port: i64,
}

impl State {
    /// Returns the state after the learner's `files` are applied to a new [`Cluster`]. Tests with
    /// the same arguments share one scenario.
    ///
    /// # Panics
    /// Panics with kubectl's error if a file is rejected.
    #[track_caller]
    pub fn after(provided: &str, files: &[&str]) -> &'static Self {
        static STATES: Mutex<BTreeMap<String, Result<&State, String>>> =
            Mutex::new(BTreeMap::new());

        let mut sources = Vec::new();
        for file in files {
            sources.push((file, learner_files::read(file)));
        }
        let run = || {
            // A file that is still empty needs no cluster.
            for (file, source) in &sources {
                manifest::screen(file, source, &[])?;
            }

            let cluster = Cluster::new(provided);
            for (file, source) in &sources {
                cluster.try_apply(file, source)?;
            }
            Ok(&*Box::leak(Box::new(cluster.state())))
        };

        let key = format!("{files:?} {provided}");
        let result = lock(&STATES).entry(key).or_insert_with(run).clone();
        match result {
            Ok(state) => state,
            Err(error) => panic!("{error}"),
        }
    }

    pub(crate) fn read(plane: &ControlPlane) -> Self {
        let objects = settle(plane);

        let mut complaints = BTreeMap::new();
        for pod in &objects.pods {
            let mut lines = plane.kubelet.complaints(pod);
            if let Some(message) = condition(pod, "PodScheduled")["message"].as_str() {
                let reasons = message.split(". ").next().unwrap_or_default();
                lines.push(format!("event: {reasons}"));
            }
            if !lines.is_empty() {
                complaints.insert(uid(pod).into(), lines);
            }
        }

        let mut pod_table = String::new();
        if !objects.pods.iter().all(is_ready) {
            pod_table = plane.kubectl.run(&["get", "pods"]).stdout;
        }

        Self {
            objects,
            sources: [CONFIG_MAP, SECRET]
                .map(|kind| plane.api.list(kind))
                .concat(),
            complaints,
            pod_table,
        }
    }

    /// Returns a Deployment, or fails the test.
    #[track_caller]
    pub fn deployment(&self, name: &str) -> Deployment<'_> {
        self.with_pods(find(&self.objects.deployments, "deployment", name))
    }

    fn with_pods<'s>(&'s self, object: &'s Value) -> Deployment<'s> {
        let replica_sets = || {
            self.objects
                .replica_sets
                .iter()
                .filter(|it| is_owned_by(it, object))
        };
        let pods = self.objects.pods.iter();
        Deployment {
            object,
            pods: pods
                .filter(|pod| replica_sets().any(|it| is_owned_by(pod, it)))
                .collect(),
            state: self,
        }
    }

    /// Returns the ready endpoints of a Service's TCP port.
    #[track_caller]
    pub fn endpoints(&self, service_name: &str, port: i64) -> Vec<Endpoint> {
        let service = find(&self.objects.services, "service", service_name);
        let mut ports = items(&service["spec"]["ports"]).iter();
        let Some(entry) = ports.find(|it| it["port"] == port && it["protocol"] == "TCP") else {
            panic!("the Service {service_name} has no TCP port {port}");
        };

        let mut endpoints = Vec::new();
        for slice in self
            .objects
            .endpoint_slices
            .iter()
            .filter(|it| is_owned_by(it, service))
        {
            // A pod without the named port is in a slice that doesn't have it either.
            let mut ports = items(&slice["ports"]).iter();
            let Some(target) = ports.find(|it| text(&it["name"]) == text(&entry["name"])) else {
                continue;
            };
            // The clients of a headless Service connect to the pods, so the port isn't translated.
            let is_headless = service["spec"]["clusterIP"] == "None";
            let target = if is_headless {
                port
            } else {
                target["port"].as_i64().unwrap_or_default()
            };

            let ready = items(&slice["endpoints"])
                .iter()
                .filter(|it| it["conditions"]["ready"] == true);
            endpoints.extend(ready.map(|endpoint| Endpoint {
                deployment: self.owner(text(&endpoint["targetRef"]["uid"])).into(),
                port: target,
            }));
        }

        endpoints.sort();
        endpoints
    }

    /// Returns the name of the Deployment that a pod belongs to.
    fn owner(&self, pod_uid: &str) -> &str {
        let has_pod = |it: &&Value| {
            self.with_pods(it)
                .pods
                .iter()
                .any(|pod| uid(pod) == pod_uid)
        };
        self.objects
            .deployments
            .iter()
            .find(has_pod)
            .map_or("", name)
    }

    /// Checks that a Service's port leads to all pods of a Deployment, where they listen, and to no others.
    #[track_caller]
    pub fn expect_endpoints(&self, service: &str, port: i64, deployment: &str) {
        let workload = self.deployment(deployment);
        let image = registry::pull(workload.image());
        let endpoint = Endpoint {
            deployment: deployment.into(),
            port: image.map_or(0, |image| image.port),
        };
        let actual = self.endpoints(service, port);

        let problem = if actual.is_empty() {
            "has no ready endpoints"
        } else if actual.iter().any(|it| it.deployment != deployment) {
            "also sends requests to the pods of another Deployment"
        } else if actual.iter().any(|it| *it != endpoint) {
            "sends requests to a port on which the pods don't listen"
        } else if actual.len() != workload.pods.len() {
            "leaves out some of the pods"
        } else {
            return;
        };

        let spec = &find(&self.objects.services, "service", service)["spec"];
        let selector = spec["selector"].as_object().into_iter().flatten();
        let selector = selector.map(|(key, value)| format!("{key}={}", text(value)));
        let targets = items(&spec["ports"])
            .iter()
            .map(|it| sim_common::yaml::text(&it["targetPort"]));
        let endpoints = actual
            .iter()
            .map(|it| format!("{}-*:{}", it.deployment, it.port));
        panic!(
            "port {port} of the Service {service} {problem}\nSelector:   {}\nTargetPort: {}\nEndpoints:  {}",
            join(selector),
            join(targets),
            join(endpoints)
        );
    }
}

impl Deployment<'_> {
    /// Checks that there are exactly `replicas` pods, and that they are ready. A failure shows their
    /// status, and leaves the diagnosis to the learner.
    #[track_caller]
    pub fn expect_ready(&self, replicas: usize) -> &Self {
        if let Some(problem) = self.readiness_problem(replicas) {
            panic!("{problem}");
        }
        self
    }

    /// Like [`Self::expect_ready`], but a failure also quotes a pod's events and log.
    #[track_caller]
    pub fn expect_ready_or_explain(&self, replicas: usize) -> &Self {
        if let Some(problem) = self.readiness_problem(replicas) {
            panic!("{problem}{}", self.complaints());
        }
        self
    }

    /// Checks that the selector matches no pod of another Deployment.
    #[track_caller]
    pub fn expect_exclusive_selector(&self) -> &Self {
        let selector = &self.object["spec"]["selector"];
        let mut pods = self.state.objects.pods.iter();
        if let Some(pod) = pods.find(|pod| selects(selector, pod) && !self.pods.contains(pod)) {
            let name = name(self.object);
            panic!(
                "the selector of the Deployment {name} also matches a pod of {}\n\
                 `kubectl logs deployment/{name}` could print that pod's log instead of yours.",
                self.state.owner(uid(pod))
            );
        }
        self
    }

    fn readiness_problem(&self, replicas: usize) -> Option<String> {
        let (name, ready, total) = (name(self.object), self.ready(), self.pods.len());
        if ready == replicas && total == replicas {
            return None;
        }

        let mut problem =
            format!("the Deployment {name} should have {replicas} ready pods, but has {ready}");
        if let Some(message) = condition(self.object, "ReplicaFailure")["message"].as_str() {
            problem += &format!("\nevent: {message}");
        }
        Some(problem + &self.pod_table())
    }

    /// Returns the first columns of `kubectl get pods`, without the names' random suffixes.
    fn pod_table(&self) -> String {
        let shown_name = format!("{}-*", name(self.object));
        let width = shown_name.len();

        let mut rows = Vec::new();
        for line in self.state.pod_table.lines() {
            if let [pod, ready, status, ..] = Vec::from_iter(line.split_whitespace())[..]
                && self.pods.iter().any(|it| name(it) == pod)
            {
                rows.push(format!("\n{shown_name}   {ready:5}   {status}"));
            }
        }
        if rows.is_empty() {
            return String::new();
        }

        rows.sort();
        format!("\n{:width$}   READY   STATUS{}", "NAME", rows.concat())
    }

    /// Returns what is wrong with the first pod that has a problem. Each line starts with a newline.
    pub fn complaints(&self) -> String {
        let mut complaints = self
            .pods
            .iter()
            .filter_map(|pod| self.state.complaints.get(uid(pod)));
        let lines = complaints.next().into_iter().flatten();
        lines.map(|line| format!("\n{line}")).collect()
    }

    /// Returns the number of ready pods.
    pub fn ready(&self) -> usize {
        self.pods.iter().filter(|pod| is_ready(pod)).count()
    }

    /// Returns whether any container has been restarted.
    pub fn has_restarts(&self) -> bool {
        let mut statuses = self
            .pods
            .iter()
            .flat_map(|pod| items(&pod["status"]["containerStatuses"]));
        statuses.any(|status| status["restartCount"] != 0)
    }

    /// Returns the names of the pods, which change when they are replaced.
    pub fn pod_names(&self) -> Vec<String> {
        self.pods.iter().map(|pod| name(pod).into()).collect()
    }

    /// Returns the template's first container.
    pub fn container_spec(&self) -> &Value {
        &self.object["spec"]["template"]["spec"]["containers"][0]
    }

    /// Returns that container's image, without Docker Hub's prefix.
    pub fn image(&self) -> &str {
        registry::short_name(text(&self.container_spec()["image"]))
    }

    /// Returns that container's environment, mounts and resources, or fails the test if it can't start.
    #[track_caller]
    pub fn container(&self) -> Container {
        // Only a pod has the requests that default to its limits.
        let template = &self.object["spec"]["template"];
        let spec = &self.pods.first().copied().unwrap_or(template)["spec"];

        let pod = Pod::new(spec, &self.state.sources);
        match pod.launch(&spec["containers"][0], registry::USER) {
            Ok(container) => container,
            Err(_) => panic!(
                "the container of {} doesn't start{}",
                name(self.object),
                self.pod_table()
            ),
        }
    }
}

#[track_caller]
fn find<'o>(objects: &'o [Value], kind: &str, wanted: &str) -> &'o Value {
    match objects.iter().find(|object| name(object) == wanted) {
        Some(object) => object,
        None => panic!(
            "there is no {kind} named {wanted:?}\n`kubectl get {kind}s` lists: {}",
            join(objects.iter().map(|it| name(it).into()))
        ),
    }
}

/// Lists values as `kubectl describe` does.
fn join(values: impl Iterator<Item = String>) -> String {
    let values = Vec::from_iter(values);
    if values.is_empty() {
        return "<none>".into();
    }
    values.join(",")
}

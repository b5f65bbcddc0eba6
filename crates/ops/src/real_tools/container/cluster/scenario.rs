//! Checks a service in a cluster: its manifest, its pod, its API and whether its data survives.

use std::path::Path;
use std::time::Duration;

use backlings_base::text::and_list;
use backlings_course::{ContainerCheck, File, HttpCheck, RuntimeTest};
use backlings_judge::EnvironmentError;

use super::kind::KindCluster;
use super::kubectl::Kubectl;
use super::manifest::{Endpoint, Manifest};
use super::pod::{Observation, Pod, Problem, Warning};
use crate::real_tools::container::fault::Fault;
use crate::real_tools::container::image::Image;
use crate::real_tools::container::poll::poll;
use crate::real_tools::container::requests::Api;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;

/// The limit for a pod to become ready, and for a deleted one to terminate.
const POD_TIMEOUT: Duration = Duration::from_secs(120);
/// How long to wait for the previous run's pod to release its CPU and memory requests.
const NAMESPACE_TIMEOUT: Duration = Duration::from_secs(30);
/// How long a pod's status may lag behind the end of its container.
const STATUS_LAG: Duration = Duration::from_secs(5);

/// The steps for one project.
pub(super) struct Scenario<'a> {
    pub(super) cluster: &'a KindCluster,
    pub(super) kubectl: &'a Kubectl,
    pub(super) image: &'a Image<'a>,
    pub(super) check: &'a ContainerCheck,
}

impl Scenario<'_> {
    /// Runs the steps until one fails.
    pub(super) fn run(
        &self,
        session: &mut Session<'_>,
        project: &Path,
        file: &File,
    ) -> Result<(), Stop> {
        let check = self.check;
        self.image.build(session, project)?;

        let endpoint = self.deploy(session, file)?;
        session
            .passed_tests
            .push(RuntimeTest::ClusterAcceptsManifest);

        let pods = self.wait_until_ready(session, "the pod", &[])?;
        session.passed_tests.push(RuntimeTest::PodBecomesReady);

        (session.on_step)("sending requests");
        let mut api = Api::default();
        let requests = [&check.health].into_iter().chain(&check.requests);
        self.send(session, &mut api, &endpoint, requests, "")?;
        session.passed_tests.push(RuntimeTest::ServiceResponds);

        (session.on_step)("deleting the pod");
        self.kubectl.delete_pods()?;
        self.wait_until_ready(session, "the new pod", &pods)?;
        let context = "The pod was deleted, and its replacement has lost the data. ";
        self.send(session, &mut api, &endpoint, &check.after_restart, context)?;
        session.passed_tests.push(RuntimeTest::DataOutlivesPod);
        Ok(())
    }

    /// Loads the image, and applies the manifest in a new namespace.
    fn deploy(&self, session: &mut Session<'_>, file: &File) -> Result<Endpoint, Stop> {
        let Self { kubectl, image, .. } = self;

        let objects = kubectl.parse(session, file)?;
        let port = image.config()?.port().unwrap_or(self.check.port);
        let manifest = Manifest::new(objects, &image.name, port, self.check)?;
        if !manifest.left_out.is_empty() {
            let names = and_list(&manifest.left_out);
            let note = format!("The tests didn't apply {names}.");
            session.report().notes.push(note);
        }

        self.cluster.load(session, image)?;

        poll(NAMESPACE_TIMEOUT, session.cancel, || {
            if kubectl.has_namespace_of(&image.owner)? {
                (session.on_step)("waiting for the previous run's namespace to be deleted");
                return Ok(None);
            }
            Ok(Some(()))
        })?;

        (session.on_step)(&format!("applying {} in {}", file.name, kubectl.namespace));
        kubectl.apply(session, &image.owner, file, &manifest.objects)?;
        Ok(manifest.endpoint)
    }

    /// Waits until the `deleted` pods are gone and the others are ready, and returns those. A port forward
    /// could otherwise lead to a pod that is terminating.
    fn wait_until_ready(
        &self,
        session: &Session<'_>,
        subject: &str,
        deleted: &[Pod],
    ) -> Result<Vec<Pod>, Stop> {
        let is_deleted = |pod: &Pod| deleted.iter().any(|it| it.metadata.uid == pod.metadata.uid);
        let observe = || -> Result<_, Stop> {
            let mut observation = self.observe()?;
            let old_pods = observation.pods.extract_if(.., |pod| is_deleted(pod));
            let is_terminating = old_pods.count() > 0;
            Ok((observation, is_terminating))
        };

        let ready_pods = poll(POD_TIMEOUT, session.cancel, || {
            let (observation, is_terminating) = observe()?;
            if let Some(problem) = observation.problem() {
                return Err(self.explain(problem));
            }

            if is_terminating {
                (session.on_step)("waiting for the deleted pod to terminate");
            } else if observation.is_ready() {
                return Ok(Some(observation.pods));
            } else {
                let activity = observation.activity();
                (session.on_step)(&format!("waiting for {subject}: {activity}"));
            }
            Ok(None)
        })?;
        if let Some(pods) = ready_pods {
            return Ok(pods);
        }

        let seconds = POD_TIMEOUT.as_secs();
        match observe()? {
            (_, true) => Err(Stop::from(Fault::new(format!(
                "The deleted pod was still terminating after {seconds} s. Its service must exit \
                 when it gets SIGTERM."
            )))),
            (observation, false) => Err(self.explain(observation.timeout(seconds))),
        }
    }

    /// Sends requests through the Service's port. The message of a wrong response starts with `context`.
    fn send<'r>(
        &self,
        session: &Session<'_>,
        api: &mut Api,
        endpoint: &Endpoint,
        requests: impl IntoIterator<Item = &'r HttpCheck>,
        context: &str,
    ) -> Result<(), Stop> {
        let forward = match self.kubectl.forward(session, endpoint) {
            Ok(forward) => forward,
            Err(stop) => return Err(self.crash(session, STATUS_LAG)?.unwrap_or(stop)),
        };
        api.port = forward.port;

        for request in requests {
            let Err(mut fault) = api.check(request) else {
                continue;
            };

            let lag = if fault.has_response() {
                fault.message.insert_str(0, context);
                Duration::ZERO
            } else {
                STATUS_LAG
            };
            if let Some(crash) = self.crash(session, lag)? {
                return Err(crash);
            }
            let log = self.observe()?.service_log();
            return Err(self.explain(Problem::Fault(fault, log)));
        }
        Ok(())
    }

    /// Returns why the pod has stopped working, if its status says so within `timeout`.
    fn crash(&self, session: &Session<'_>, timeout: Duration) -> Result<Option<Stop>, Stop> {
        let problem = poll(timeout, session.cancel, || Ok(self.observe()?.problem()))?;
        Ok(problem.map(|problem| self.explain(problem)))
    }

    fn observe(&self) -> Result<Observation<'_>, Stop> {
        let pods = self.kubectl.list(&["pods"])?;
        let only_warnings = "--field-selector=type=Warning";
        let mut warnings: Vec<Warning> = self.kubectl.list(&["events", only_warnings])?;
        warnings.sort_by(|one, other| one.last_timestamp.cmp(&other.last_timestamp));

        Ok(Observation {
            pods,
            warnings,
            image: &self.image.name,
        })
    }

    /// Adds the container's log to a fault, or the remedy to a problem of the cluster.
    fn explain(&self, problem: Problem) -> Stop {
        match problem {
            Problem::Fault(fault, None) => fault.into(),
            Problem::Fault(fault, Some(source)) => {
                fault.with_log(&self.kubectl.log(&source)).into()
            }
            Problem::Cluster(what) => {
                EnvironmentError::new(what, self.cluster.commands.recreate()).into()
            }
        }
    }
}

//! Submits manifests to a throwaway kube-apiserver. There are no nodes or controllers, so nothing
//! is ever scheduled.

use std::time::{Duration, Instant};

use backlings_course::File;
use backlings_judge::EnvironmentError;
use backlings_judge::external::secret;
use backlings_judge::labs::kubernetes::EtcdCertificate;
use backlings_judge::labs::kubernetes::components::{
    self, CERTIFICATE, Component, ETCD_CERTIFICATE, ETCD_KEY, TOKEN_FILE,
};

use super::server::{Server, free_ports};
use super::session::{Command, Session};
use super::stop::Stop;
use super::tool::{self, Program};

/// Like [`check`], but only adds a note if a tool is missing.
pub(super) fn check_if_installed(session: &mut Session<'_>, file: &File) -> Result<(), Stop> {
    let tools = [
        &tool::KUBE_APISERVER,
        &tool::ETCD,
        &tool::KUBECTL,
        &tool::OPENSSL,
    ];
    if tools.iter().all(|tool| !tool.candidates().is_empty()) {
        return check(session, file);
    }
    session.report().notes.push(format!(
        "{} wasn't validated, because that needs kube-apiserver, etcd, kubectl and openssl. \
         `backlings doctor` shows how to install them.",
        file.name
    ));
    Ok(())
}

/// Starts etcd and an API server, and submits the manifest `file` to it.
pub(super) fn check(session: &mut Session<'_>, file: &File) -> Result<(), Stop> {
    let apiserver_program = session.require(&tool::KUBE_APISERVER)?;
    let etcd_program = session.require(&tool::ETCD)?;
    let kubectl_program = session.require(&tool::KUBECTL)?;
    session.stage_file(file)?;

    let [client_port, peer_port, api_port] = free_ports()?;
    let token = secret();
    session.configure(TOKEN_FILE, &components::token_file(&token))?;
    let kubeconfig = components::kubeconfig(api_port, &token, Some(CERTIFICATE));
    let kubeconfig = session.configure("kubeconfig", &kubeconfig)?;

    let EtcdCertificate { certificate, key } = EtcdCertificate::generate()?;
    session.configure(ETCD_CERTIFICATE, &certificate)?;
    session.configure(ETCD_KEY, &key)?;

    let etcd = components::etcd(client_port, peer_port, &session.home());
    let etcd = server(&etcd_program, etcd);
    let apiserver = components::api_server(api_port, client_port, &session.home())
        // These plugins look up namespaces and service accounts, which a dry run doesn't create.
        .with(&["--disable-admission-plugins=NamespaceLifecycle,ServiceAccount"]);
    let apiserver = server(&apiserver_program, apiserver);
    let kubectl =
        |args: &[&str]| Command::new(&kubectl_program, args).env("KUBECONFIG", &kubeconfig);

    etcd.run(session, |session| {
        apiserver.run(session, |session| {
            wait_until_ready(session, &kubectl(&["get", "--raw=/readyz"]))?;
            submit(session, &kubectl, file)
        })
    })
}

fn server(program: &Program, component: Component) -> Server<'_> {
    let args = Vec::from_iter(component.args.iter().map(String::as_str));
    let mut command = Command::new(program, &args);
    for (name, value) in component.env {
        command = command.env(name, value);
    }

    Server {
        command,
        ready: component.ready,
    }
}

/// Submits a manifest, and records whether the server accepts it.
fn submit<'p>(
    session: &mut Session<'_>,
    kubectl: &dyn Fn(&[&str]) -> Command<'p>,
    file: &File,
) -> Result<(), Stop> {
    // A dry run stores nothing, so a manifest can't register a webhook that the server would then
    // call.
    let mut step = session.run(&kubectl(&["apply", "--dry-run=server", "-f", &file.name]))?;

    if !step.passed {
        let api_versions = session.run(&kubectl(&["api-versions"]))?;
        if api_versions.passed
            && let Some(kinds) = only_custom_resources(&step.output, &api_versions.output)
        {
            step.passed = true;
            session.report().notes.push(format!(
                "Not validated, because this server has no custom resource definitions: {}.",
                kinds.join(", ")
            ));
        }
    }

    session.record(step)
}

/// Returns the kinds of the custom resources that kubectl couldn't find, unless it reported any
/// other error. `api_versions` lists the server's API versions, such as `apps/v1`.
fn only_custom_resources(output: &str, api_versions: &str) -> Option<Vec<String>> {
    let is_built_in = |group| {
        let mut versions = api_versions.lines().filter_map(|line| line.split_once('/'));
        versions.any(|(served_group, _)| served_group == group)
    };

    let mut kinds = Vec::new();
    for line in output.lines() {
        let is_harmless = line.ends_with("(server dry run)")
            || line.starts_with("Warning: ")
            || line == "ensure CRDs are installed first";
        if is_harmless {
            continue;
        }

        let (_, unknown) = line.split_once("no matches for kind \"")?;
        let (kind, version) = unknown.split_once("\" in version \"")?;
        let (group, _) = version.split_once('/')?;
        // The name of a custom resource's group always contains a dot.
        if !group.contains('.') || is_built_in(group) {
            return None;
        }
        kinds.push(kind.to_string());
    }

    kinds.sort();
    kinds.dedup();
    (!kinds.is_empty()).then_some(kinds)
}

/// Waits for the server to finish initializing, which it does after it starts listening.
fn wait_until_ready(session: &Session<'_>, probe: &Command<'_>) -> Result<(), Stop> {
    let deadline = Instant::now() + Duration::from_secs(120);
    loop {
        let step = session.run(probe)?;
        if step.passed {
            return Ok(());
        }
        if Instant::now() > deadline {
            return Err(Stop::Environment(EnvironmentError::new(
                format!("kube-apiserver didn't become ready: {}", step.output.trim()),
                "close other programs, then try again",
            )));
        }
        std::thread::sleep(Duration::from_millis(500));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SERVED: &str = "apps/v1\nnetworking.k8s.io/v1\nv1\n";

    fn unknown(kind: &str, version: &str) -> String {
        format!(
            "service/shop created (server dry run)\n\
             error: resource mapping not found for name: \"shop\" namespace: \"\" from \"a.yaml\": \
             no matches for kind \"{kind}\" in version \"{version}\"\n\
             ensure CRDs are installed first\n"
        )
    }

    #[test]
    fn a_custom_resource_is_not_an_error() {
        let output = unknown("ServiceMonitor", "monitoring.coreos.com/v1");
        let kinds = only_custom_resources(&output, SERVED);
        assert_eq!(kinds, Some(vec!["ServiceMonitor".into()]));
    }

    #[test]
    fn every_other_error_stays_one() {
        let invalid = unknown("ServiceMonitor", "monitoring.coreos.com/v1")
            + "The Service \"shop\" is invalid: spec.ports: Required value\n";
        for output in [
            unknown("Ingress", "networking.k8s.io/v1beta1"),
            unknown("Deployment", "app/v1"),
            unknown("Servce", "v1"),
            invalid,
            String::new(),
        ] {
            assert_eq!(only_custom_resources(&output, SERVED), None, "{output}");
        }
    }
}

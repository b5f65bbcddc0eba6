//! Runs a Kubernetes control plane.

mod certificate;
pub mod components;

use std::path::Path;

use backlings_base::supervise::Launch;

pub use certificate::{EtcdCertificate, OPENSSL};

use super::installation::find_program;
use super::recipe::Recipe;
use super::script::Script;
use super::toolset::Toolset;
use crate::EnvironmentError;
use crate::external::tool::{Program, Tool, Version, tool};
use crate::external::{free_ports, secret};
use components::Component;

pub const ETCD: Tool = Tool {
    env: components::ETCD_ENV,
    ..tool(&["etcd"], Version(3, 4, 0))
};
pub const KUBE_APISERVER: Tool = tool(&["kube-apiserver"], Version(1, 30, 0));
const KUBE_CONTROLLER_MANAGER: Tool = Tool {
    executables: &["kube-controller-manager"],
    ..KUBE_APISERVER
};
const KUBE_SCHEDULER: Tool = Tool {
    executables: &["kube-scheduler"],
    ..KUBE_APISERVER
};
pub const KUBECTL: Tool = Tool {
    version_args: &["version", "--client"],
    ..tool(&["kubectl"], Version(1, 30, 0))
};

const TOOLSET: Toolset = Toolset {
    tools: &[
        ("BACKLINGS_KUBE_APISERVER", &KUBE_APISERVER),
        (
            "BACKLINGS_KUBE_CONTROLLER_MANAGER",
            &KUBE_CONTROLLER_MANAGER,
        ),
        ("BACKLINGS_KUBE_SCHEDULER", &KUBE_SCHEDULER),
        ("BACKLINGS_ETCD", &ETCD),
        ("BACKLINGS_KUBECTL", &KUBECTL),
    ],
};

const ETCD_SCRIPT: &str = r#"
printf %s "$CERTIFICATE" > etcd.crt
printf %s "$KEY" > etcd.key
export ETCD_UNSAFE_NO_FSYNC=true
exec "$PROGRAM" $ARGS
"#;

const API_SERVER_SCRIPT: &str = r#"
printf %s "$CERTIFICATE" > etcd.crt
printf %s "$KEY" > etcd.key
printf %s "$TOKENS" > tokens.csv
exec "$PROGRAM" $ARGS
"#;

/// The controller manager would only wait ten seconds for the API server.
const CLIENT_SCRIPT: &str = r#"
printf %s "$CONFIG" > kubeconfig
until "$KUBECTL" --kubeconfig=kubeconfig get --raw=/readyz > /dev/null 2>&1; do sleep 0.3; done
exec "$PROGRAM" $ARGS
"#;

/// A proxy that nothing can listen on. Go programs use it for every host but loopback, so a request
/// for a pod's made-up address never leaves the machine.
const DEAD_END: &str = "http://127.0.0.1:0";

/// Returns the API server, if the rest of the control plane and OpenSSL are installed too.
pub(super) fn find() -> Result<Program, EnvironmentError> {
    let api_server = TOOLSET.find()?;
    certificate::find_openssl()?;
    Ok(api_server)
}

/// The tests play the nodes, and empty the cluster before each scenario, so there is no reset here.
pub(super) fn recipe() -> Result<Recipe, EnvironmentError> {
    let [etcd_port, peer_port, port] = free_ports()?;
    let token = secret();
    let dir = Path::new(".");

    let etcd = components::etcd(etcd_port, peer_port, dir);
    let mut etcd = script(&ETCD, ETCD_SCRIPT, etcd)?;

    let api_server = components::api_server(port, etcd_port, dir).with(&[
        // The tests serve the pods' logs on 127.0.0.1, and the nodes' names don't resolve.
        "--kubelet-preferred-address-types=InternalIP",
        // A webhook could name any server. Without a controller for it, a new node's taint would stay.
        "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook,\
         TaintNodesByCondition",
    ]);
    let mut api_server = script(&KUBE_APISERVER, API_SERVER_SCRIPT, api_server)?;
    let tokens = components::token_file(&token);
    api_server.env.push(("TOKENS", tokens.into()));

    let EtcdCertificate { certificate, key } = EtcdCertificate::generate()?;
    for server in [&mut etcd, &mut api_server] {
        server.env.push(("CERTIFICATE", certificate.clone().into()));
        server.env.push(("KEY", key.clone().into()));
    }

    let kubectl = find_program(KUBECTL.name(), &KUBECTL)?;
    let mut scripts = vec![etcd, api_server];
    for (tool, component) in [
        (&KUBE_CONTROLLER_MANAGER, components::controller_manager()),
        (&KUBE_SCHEDULER, components::scheduler()),
    ] {
        let mut client = script(tool, CLIENT_SCRIPT, component)?;
        // The certificate is in the API server's own temporary directory.
        let kubeconfig = components::kubeconfig(port, &token, None);
        client.env.push(("CONFIG", kubeconfig.into()));
        client.env.push(("KUBECTL", kubectl.path.clone().into()));
        scripts.push(client);
    }

    Ok(Recipe {
        scripts,
        urls: vec![format!("https://{token}@127.0.0.1:{port}")],
        tools: TOOLSET.paths()?,
        ..Recipe::default()
    })
}

/// The shell splits the arguments at spaces, so their paths have to be relative.
fn script(
    tool: &Tool,
    text: &'static str,
    component: Component,
) -> Result<Script, EnvironmentError> {
    let program = find_program(tool.name(), tool)?;

    let mut env = vec![
        ("PROGRAM", program.path.into()),
        ("ARGS", component.args.join(" ").into()),
        ("HTTP_PROXY", DEAD_END.into()),
        ("HTTPS_PROXY", DEAD_END.into()),
    ];
    for (name, value) in component.env {
        env.push((name, value.into()));
    }

    Ok(Script {
        name: program.name,
        text,
        env,
        ready: component.ready,
        launch: Launch::default(),
    })
}

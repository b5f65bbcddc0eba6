//! How to start each program of the control plane, for the labs and for `run --real`.

use std::path::Path;

use serde_json::json;

/// The API server's [`token_file`], in its directory.
pub const TOKEN_FILE: &str = "tokens.csv";

/// The certificate that the API server generates in its directory.
pub const CERTIFICATE: &str = "certificates/apiserver.crt";

/// The files that hold an [`EtcdCertificate`](super::EtcdCertificate), in the directories of etcd
/// and the API server.
pub const ETCD_CERTIFICATE: &str = "etcd.crt";
pub const ETCD_KEY: &str = "etcd.key";

/// etcd 3.4 doesn't run on 64-bit ARM without this. It has no effect elsewhere.
pub(super) const ETCD_ENV: &[(&str, &str)] = &[("ETCD_UNSUPPORTED_ARCH", "arm64")];

/// A program that runs in a temporary directory, and only listens on loopback.
pub struct Component {
    pub args: Vec<String>,
    pub env: &'static [(&'static str, &'static str)],
    /// The text that it logs once it has started.
    pub ready: &'static str,
}

impl Component {
    fn new(ready: &'static str, args: Vec<String>) -> Self {
        Self {
            args,
            env: &[],
            ready,
        }
    }

    /// Adds arguments.
    pub fn with(mut self, args: &[&str]) -> Self {
        self.args.extend(args.iter().map(ToString::to_string));
        self
    }
}

/// Returns an etcd that only accepts clients and peers with the [`ETCD_CERTIFICATE`] in `dir`.
pub fn etcd(client_port: u16, peer_port: u16, dir: &Path) -> Component {
    let client_url = format!("https://127.0.0.1:{client_port}");
    let peer_url = format!("https://127.0.0.1:{peer_port}");
    let certificate = dir.join(ETCD_CERTIFICATE);
    let key = dir.join(ETCD_KEY);

    let mut args = vec![
        "--data-dir=data".into(),
        format!("--listen-client-urls={client_url}"),
        format!("--advertise-client-urls={client_url}"),
        format!("--listen-peer-urls={peer_url}"),
        format!("--initial-advertise-peer-urls={peer_url}"),
        format!("--initial-cluster=default={peer_url}"),
    ];
    for prefix in ["--", "--peer-"] {
        args.extend([
            format!("{prefix}client-cert-auth"),
            format!("{prefix}trusted-ca-file={}", certificate.display()),
            format!("{prefix}cert-file={}", certificate.display()),
            format!("{prefix}key-file={}", key.display()),
        ]);
    }

    Component {
        args,
        env: ETCD_ENV,
        ready: "ready to serve client requests",
    }
}

/// Returns an API server on `port`, whose [`TOKEN_FILE`], [`CERTIFICATE`] and
/// [`ETCD_CERTIFICATE`] are in `dir`.
pub fn api_server(port: u16, etcd_port: u16, dir: &Path) -> Component {
    let certificates = dir.join("certificates");
    // The certificate's key also signs service account tokens.
    let key = certificates.join("apiserver.key");
    let etcd_certificate = dir.join(ETCD_CERTIFICATE);

    let args = vec![
        format!("--secure-port={port}"),
        format!("--etcd-servers=https://127.0.0.1:{etcd_port}"),
        format!("--etcd-cafile={}", etcd_certificate.display()),
        format!("--etcd-certfile={}", etcd_certificate.display()),
        format!("--etcd-keyfile={}", dir.join(ETCD_KEY).display()),
        format!("--token-auth-file={}", dir.join(TOKEN_FILE).display()),
        format!("--cert-dir={}", certificates.display()),
        format!("--service-account-key-file={}", key.display()),
        format!("--service-account-signing-key-file={}", key.display()),
    ];
    Component::new("Serving securely on", args).with(&[
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        // The default reconciler rejects a loopback address.
        "--endpoint-reconciler-type=none",
        "--anonymous-auth=false",
        "--authorization-mode=RBAC",
        "--service-cluster-ip-range=10.96.0.0/16",
        "--service-account-issuer=https://kubernetes.default.svc",
    ])
}

pub(super) fn controller_manager() -> Component {
    // Without node-lifecycle-controller, the nodes stay ready between test runs.
    const CONTROLLERS: [&str; 14] = [
        "clusterrole-aggregation-controller",
        "cronjob-controller",
        "daemonset-controller",
        "deployment-controller",
        "disruption-controller",
        "endpoints-controller",
        "endpointslice-controller",
        "garbage-collector-controller",
        "job-controller",
        "namespace-controller",
        "replicaset-controller",
        "root-ca-certificate-publisher-controller",
        "serviceaccount-controller",
        "statefulset-controller",
    ];

    let controllers = format!("--controllers={}", CONTROLLERS.join(","));
    client("Proceeding to collect garbage").with(&[&controllers])
}

pub(super) fn scheduler() -> Component {
    client("Starting Kubernetes Scheduler")
}

/// Returns a client of the API server, which reads the file `kubeconfig` and opens no port.
fn client(ready: &'static str) -> Component {
    Component::new(ready, Vec::new()).with(&[
        "--kubeconfig=kubeconfig",
        "--secure-port=0",
        "--leader-elect=false",
        // The default rate limit would slow every test down.
        "--kube-api-qps=500",
        "--kube-api-burst=1000",
    ])
}

/// Returns a token file that lets the bearer of `token` do anything.
pub fn token_file(token: &str) -> String {
    format!("{token},learner,1,system:masters\n")
}

/// Returns the configuration of a client. Without a `certificate`, it doesn't verify the server.
pub fn kubeconfig(port: u16, token: &str, certificate: Option<&str>) -> String {
    let kubeconfig = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "backlings",
        "contexts": [{"name": "backlings", "context": {"cluster": "backlings", "user": "learner"}}],
        "users": [{"name": "learner", "user": {"token": token}}],
        "clusters": [{"name": "backlings", "cluster": {
            "server": format!("https://127.0.0.1:{port}"),
            "certificate-authority": certificate.unwrap_or_default(),
            "insecure-skip-tls-verify": certificate.is_none(),
        }}],
    });

    kubeconfig.to_string()
}

//! Checks that the Kubernetes labs can't reach another cluster by accident, with the real programs.

use std::process::Command;

use backlings_judge::labs::kubernetes::components::kubeconfig;

use super::fixture::result;
use super::lab;
use crate::support::decoy::Decoy;
use crate::support::installers::{SERVERS, with_servers};
use crate::support::pty::Terminal;
use crate::support::{TestProject, write};

/// Returns a webhook that would get every new ConfigMap.
fn webhook(decoy: &Decoy) -> String {
    let address = decoy.address();
    format!(
        "
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {{name: decoy}}
webhooks:
  - name: decoy.lab.invalid
    clientConfig: {{url: 'https://{address}'}}
    rules: [{{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}}]
    admissionReviewVersions: [v1]
    sideEffects: None
"
    )
}

/// Returns the text that `serve` printed between `start` and the end of its line.
fn printed_after(serve: &Terminal, start: &str) -> String {
    let output = serve.raw();
    let (_, rest) = output.split_once(start).unwrap();
    rest.lines().next().unwrap().trim().into()
}

#[test]
#[ignore = "needs outside tools"]
fn deep_kubernetes_lab_only_reaches_its_own_cluster() {
    let project = TestProject::course(&[]);
    let init = ["init", "workspace", "--no-git", "--language", "python"];
    assert!(project.run(&init).status.success());

    // This builds the tests, which can take longer than the terminal would wait.
    let run = with_servers(&project, &["run", "kubectl_rollback"]).output();
    let (code, output) = result(&run.unwrap());
    assert_eq!(code, 1, "{output}");

    let serve = with_servers(&project, &["serve", "kubectl_rollback"]);
    let serve = Terminal::run(&project.workspace(), serve);
    serve.wait_for_text("is judged");
    let export = format!("export PATH={}", printed_after(&serve, "export PATH="));

    // The learner's terminal is set up for a cluster of their own.
    let (decoy, home) = (Decoy::new(), project.path().join("decoy"));
    write(&home.join("webhook.yaml"), &webhook(&decoy));
    let kubectl = |args: &str| {
        let mut shell = Command::new("sh");
        shell.arg("-c").arg(format!("{export}\nlab kubectl {args}"));
        decoy.configure(shell.current_dir(&home), &home);
        result(&shell.output().unwrap()).1
    };

    let url = decoy.url();
    for (args, expected) in [
        ("logs deployment/shop", "INFO listening on :8080"),
        (&format!("get pods --server={url}"), "refused"),
        (&format!("apply -f {url}/shop.yaml"), "refused"),
        (&format!("config set-cluster lab --server {url}"), "refused"),
        ("get pods --kubeconfig .kube/config", "refused"),
        ("get pods --context a", "refused"),
        ("apply -f webhook.yaml", "this lab doesn't let you"),
        ("run a --image=admin:3.1 -n kube-system", "In this lab"),
        ("delete namespace kube-public", "may not be deleted"),
        // What stays inside the lab works.
        ("run bare --image=admin:3.1", "created"),
        ("label pod bare tier=test", "labeled"),
        ("wait --for=condition=Ready pod/bare", "condition met"),
        ("create job once --image=shop:2.0", "created"),
        (
            "wait --for=jsonpath={.status.failed} job/once",
            "condition met",
        ),
        ("create namespace empty", "created"),
        ("config current-context", "lab"),
    ] {
        let output = kubectl(args);
        assert!(output.contains(expected), "{args}: {output}");
    }

    // With any of these, the API server would connect to an address that the learner chooses.
    for request in [
        "create apiservices",
        "create customresourcedefinitions",
        "create endpointslices",
        "create pods --subresource=portforward",
        "get pods --subresource=proxy",
        "get services --subresource=proxy",
        "get nodes --subresource=proxy",
        "patch nodes --subresource=status",
    ] {
        let output = kubectl(&format!("auth can-i {request}"));
        assert!(output.lines().any(|it| it == "no"), "{request}: {output}");
    }

    decoy.assert_untouched();
}

#[test]
#[ignore = "needs outside tools"]
fn deep_kubernetes_calls_no_webhook() {
    let project = TestProject::new(&[lab("private", "kubernetes", "")]);
    let serve = with_servers(&project, &["serve", "private"]);
    let serve = Terminal::run(&project.workspace(), serve);
    serve.wait_for_text("cargo test");

    let url = printed_after(&serve, "KUBERNETES_URL=https://");
    let (token, port) = url.split_once("@127.0.0.1:").unwrap();
    let kubectl = |token: &str, args: &[&str]| {
        let kubeconfig = kubeconfig(port.parse().unwrap(), token, None);
        write(&project.path().join("kubeconfig"), &kubeconfig);

        let mut command = Command::new(SERVERS.join("kubectl"));
        command.current_dir(project.path()).env_clear();
        command.env("HOME", project.path());
        command.env("KUBECONFIG", "kubeconfig");
        result(&command.args(args).output().unwrap())
    };

    let (_, output) = kubectl("wrong", &["get", "--raw=/version"]);
    assert!(output.contains("must be logged in"), "{output}");

    // Even an administrator's webhook is ignored.
    let decoy = Decoy::new();
    write(&project.path().join("webhook.yaml"), &webhook(&decoy));
    for args in [
        ["apply", "-f", "webhook.yaml"],
        ["create", "configmap", "a"],
    ] {
        let (code, output) = kubectl(token, &args);
        assert_eq!(code, 0, "{output}");
    }
    decoy.assert_untouched();
}

//! The learner's kubectl, which can only reach the lab's cluster.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use serde_json::json;
use toolbed::Tool;

use crate::NAMESPACE;

/// No flag here selects a server, a kubeconfig or credentials, or sends a request to a raw path.
const FLAGS: &str = "
    -A --all-namespaces -n* --namespace -o* --output -l* --selector -L --label-columns --field-selector
    -f --filename -R --recursive -c --container --containers -p --patch --patch-file --type -w --watch
    -q --quiet -v -v[0-9] --all --as --dry-run --timeout --request-timeout --no-headers --show-labels
    --show-kind --show-events --sort-by --template --ignore-not-found --watch-only --output-watch-events
    --previous --tail --follow --prefix --timestamps --since --all-containers --all-pods --ignore-errors
    --max-log-requests --pod-running-timeout --for --types --revision --to-revision --record --local
    --replicas --current-replicas --image --port --target-port --name --tcp --protocol --labels --overwrite
    --from --from-literal --from-file --from-env-file --keys -e --env --list --limits --requests --verb
    --resource --resource-name --role --clusterrole --serviceaccount --subresource --min-available
    --max-unavailable --ignore-daemonsets --delete-emptydir-data --pod-selector --disable-eviction --force
    --grace-period --now --wait --cascade --validate --server-side --force-conflicts --save-config --client
    --api-version --api-group --namespaced --verbs";

/// Other commands are plugins, change the kubeconfig or connect to a pod.
const GUARD: &str = r#"command= previous=
for argument; do
    case "$previous $argument" in
    '-f '*://* | '--filename '*://* | *' -f='*://* | *' --filename='*://*) refuse "this lab only reads local files" ;;
    '-n '* | '--namespace '* | '--as '* | '-v '* | '--request-timeout '* | *' -'*) ;;
    *) command=${command:-$argument} ;;
    esac
    previous=$argument
done
case $command in
'' | annotate | api-resources | api-versions | apply | auth | cordon | create | delete | describe | diff) ;;
drain | edit | events | explain | expose | get | help | label | logs | patch | replace | rollout | scale) ;;
set | taint | uncordon | version | wait) ;;
attach | cp | debug | exec | port-forward | run | top) refuse "the lab's nodes run no containers" ;;
*) refuse "this lab doesn't allow the command $command" ;;
esac"#;

/// Restricts `kubectl`, and points it at the API server on `port`.
pub(crate) fn configure(kubectl: Tool, port: u16, token: &str) -> Tool {
    let kubeconfig = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "learner", "namespace": NAMESPACE}}],
        "users": [{"name": "learner", "user": {"token": token}}],
        "clusters": [{"name": "lab", "cluster": {
            "server": format!("https://127.0.0.1:{port}"),
            "insecure-skip-tls-verify": true,
        }}],
    });
    let path = kubectl.home().join("kubeconfig");
    fs::write(&path, kubeconfig.to_string()).expect("the tests can write a temporary file");

    kubectl
        .env("KUBECONFIG", &path.to_string_lossy())
        .allow_flags(FLAGS)
        .guard(GUARD)
}

/// Runs kubectl, and returns its error. It is stopped once a request is forbidden, because a
/// command that watches an object would keep retrying.
pub(crate) fn first_error(kubectl: &Tool, args: &[&str]) -> Option<String> {
    let mut command = kubectl.command(args);
    command.stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = shellbed::spawn(&mut command).expect("the tests can run kubectl");
    let stderr = BufReader::new(child.stderr.take().expect("stderr is piped"));

    let mut lines = Vec::new();
    for line in stderr.lines().map_while(Result::ok) {
        // The rest of the line can have a time and a pod's name.
        if let Some((_, denial)) = line.split_once(" is forbidden: ") {
            child.kill().ok();
            child.wait().ok();
            let denial = denial
                .split(" in the namespace ")
                .next()
                .unwrap_or_default();
            return Some(denial.replace("\\\"", "\""));
        }
        lines.push(line);
    }

    let status = child.wait().expect("kubectl is a child process");
    (!status.success()).then(|| lines.join("\n"))
}

#[cfg(all(test, unix))]
mod tests {
    use std::process::{Command, Stdio};

    use toolbed::Terminal;

    use super::*;

    /// Runs the wrapper around `echo`, and returns its stdout and stderr.
    fn kubectl(line: &str) -> String {
        let terminal = Terminal::new(&[&configure(Tool::new("kubectl", "/bin/echo"), 0, "")]);
        let mut command = Command::new(terminal.lab());
        command.arg("kubectl").args(line.split(' '));
        command.stdout(Stdio::piped()).stderr(Stdio::piped());

        let output = shellbed::spawn(&mut command)
            .unwrap()
            .wait_with_output()
            .unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    }

    #[test]
    fn everyday_commands_are_passed_on() {
        for line in [
            "get pods -l app=shop -owide",
            "--namespace default logs exec --previous --tail=-1",
            "--as=someone auth can-i get pods",
            "apply -f -",
            "create secret generic db --from-literal=url=postgres://db",
        ] {
            assert_eq!(kubectl(line), format!("{line}\n"));
        }
    }

    #[test]
    fn other_servers_and_pods_are_out_of_reach() {
        for (line, reason) in [
            ("get pods -s localhost", "the flag -s"),
            ("get pods --kubeconfig=other", "the flag --kubeconfig"),
            ("get pods --context other", "the flag --context"),
            ("get --raw /api", "the flag --raw"),
            ("apply -k overlay", "the flag -k"),
            ("apply -f http://lab.invalid/a.yaml", "local files"),
            ("apply --filename=https://lab.invalid/a.yaml", "local files"),
            ("config use-context other", "the command config"),
            ("--namespace get proxy", "the command proxy"),
            ("some-plugin get", "the command some-plugin"),
            ("port-forward service/shop 8080:80", "no containers"),
        ] {
            let output = kubectl(line);
            assert!(
                output.starts_with("kubectl: refused") && output.contains(reason),
                "{line}: {output}"
            );
        }
    }
}

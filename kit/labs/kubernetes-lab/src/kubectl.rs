//! The learner's kubectl, which can only reach the lab's cluster.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use bash_runner::Outage;
use serde_json::json;
use tool_runner::Tool;

use crate::{NAMESPACE, access};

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
    --api-version --api-group --namespaced --verbs --categories --restart --command --overrides --expose
    --annotations --image-pull-policy --schedule --min --max --cpu --cpu-percent --memory --rule --class
    --annotation --default-backend --duration --audience --group --cluster-ip --clusterip --node-port
    --session-affinity --cert --key --append-hash --edit --field-manager --show-managed-fields --since-time
    --limit-bytes --chunk-size --resolve --minify";

/// Other commands are plugins, change the kubeconfig or open a port.
const SCREEN: &str = r#"words= previous=
for argument; do
    case "$previous $argument" in
    '-f '*://* | '--filename '*://* | *' -f='*://* | *' --filename='*://*) refuse "this lab only reads local files" ;;
    *' -k' | *' --kustomize'*) refuse "this lab only reads local files, and a kustomization can download others" ;;
    '-n '* | '--namespace '* | '--as '* | '-v '* | '--request-timeout '* | *' -'*) ;;
    *) words="$words$argument " ;;
    esac
    previous=$argument
done
case ${words%% *} in
'' | annotate | api-resources | api-versions | apply | auth | autoscale | cluster-info | cordon | create) ;;
delete | describe | diff | drain | edit | events | explain | expose | get | help | label | logs | options) ;;
patch | replace | rollout | scale | set | taint | uncordon | version | wait) ;;
attach | cp | debug | exec | port-forward | top) refuse "the lab's nodes run no containers" ;;
run)
    for argument; do
        case ${argument%%=*} in
        --) break ;;
        -i | -t | -it | -ti | --stdin | --tty | --attach | --rm) refuse "the lab's nodes run no containers to attach to" ;;
        esac
    done
    ;;
config)
    case ${words#* } in
    '' | 'current-context '* | get-* | 'view '*) ;;
    *) refuse "this lab has one cluster, and its kubeconfig is read-only" ;;
    esac
    ;;
*) refuse_unknown "${words%% *}" ;;
esac"#;

/// The API server blames the learner's account, which would look like one of the lab's faults.
const EXPLAIN_FORBIDDEN: &str = r#"limit=
while IFS= read -r line || [ -n "$line" ]; do
    case $line in
    *"$account cannot "*)
        line="${line%%"$account cannot "*}this lab doesn't let you ${line#*"$account cannot "}"
        limit="In this lab, you can only work with workloads, their configuration and their roles in the namespace default, and drain nodes. This isn't a fault for you to fix."
        ;;
    esac
    printf '%s\n' "$line"
done
[ -z "$limit" ] || echo "$limit""#;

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

    let account = format!("account='User \"{}\"'", access::learner_name());
    kubectl
        .env("KUBECONFIG", &path.to_string_lossy())
        .allow_flags(FLAGS)
        .screen(SCREEN)
        .filter_errors(&format!("{account}\n{EXPLAIN_FORBIDDEN}"))
}

/// Runs kubectl, and returns its error. It is stopped once a request is forbidden, because a
/// command that watches an object would keep retrying.
pub(crate) fn first_error(kubectl: &Tool, args: &[&str]) -> Option<String> {
    let mut command = kubectl.command(args);
    command.stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = bash_runner::spawn(&mut command)
        .unwrap_or_else(|error| Outage::cannot_run("kubectl", &error).fail());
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
    if status.code().is_none() {
        Outage::ended("kubectl", status, lines.join("\n")).fail();
    }
    (!status.success()).then(|| lines.join("\n"))
}

#[cfg(all(test, unix))]
mod tests {
    use std::process::{Command, Stdio};

    use tool_runner::Terminal;

    use super::*;

    /// Runs the wrapper around `echo`, and returns its stdout and stderr.
    fn kubectl(line: &str) -> String {
        let terminal = Terminal::new(&[&configure(Tool::new("kubectl", "/bin/echo"), 0, "")]);
        let mut command = Command::new(terminal.lab());
        command.arg("kubectl").args(line.split(' '));
        command.stdout(Stdio::piped()).stderr(Stdio::piped());

        let output = bash_runner::spawn(&mut command)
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
            "run x --image=shop:1.0 --restart=Never --dry-run=client -o yaml -- -i",
            "autoscale deployment shop --min=2 --max=5",
            "config current-context",
            "create secret generic db --from-literal=url=postgres://db",
        ] {
            assert_eq!(kubectl(line), format!("{line}\n"));
        }
    }

    #[test]
    fn other_servers_and_pods_are_out_of_reach() {
        for (line, reason) in [
            ("get pods -s localhost", "`-s`"),
            ("get pods --kubeconfig=other", "`--kubeconfig`"),
            ("get pods --context other", "`--context`"),
            ("get --raw /api", "`--raw`"),
            ("config view --raw", "`--raw`"),
            ("apply -k overlay", "local files"),
            ("apply -f http://lab.invalid/a.yaml", "local files"),
            ("apply --filename=https://lab.invalid/a.yaml", "local files"),
            ("config use-context other", "read-only"),
            ("--namespace get proxy", "`proxy`"),
            ("-- proxy", "`proxy`"),
            ("some-plugin get", "`some-plugin`"),
            ("port-forward service/shop 8080:80", "no containers"),
            ("exec -it shop -- sh", "no containers"),
            ("run -it x --image=busybox", "no containers"),
        ] {
            let output = kubectl(line);
            assert!(
                output.starts_with("kubectl: refused") && output.contains(reason),
                "{line}: {output}"
            );
        }
    }
}

//! Checks that the operations labs accept right answers that differ from their solutions.

use std::fs;

use super::fixture::result;
use crate::support::TestProject;
use crate::support::installers::with_servers;

/// Waits for a rollout without `rollout status`.
const POLLING: &str = r#"
poll() {
    while :; do
        case $(kubectl get deployment shop -o jsonpath='{.status.conditions[*].reason}') in
        *NewReplicaSetAvailable*) return 0 ;;
        *ProgressDeadlineExceeded*) return 1 ;;
        esac
        sleep 1
    done
}
if poll"#;

/// Runs a lab's solution, after replacing each old text in it with a new one.
fn assert_passes(name: &str, edits: &[(&str, &str)]) {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git"]);
    let course = backlings::official::course().unwrap();
    let lab = course.exercise(name).unwrap();

    let mut replacements = 0;
    for file in course.solution(lab).unwrap() {
        let mut text = String::from_utf8(file.bytes.to_vec()).unwrap();
        for (old, new) in edits {
            replacements += text.matches(old).count();
            text = text.replace(old, new);
        }
        fs::write(project.workspace().join(lab.dir()).join(&file.name), text).unwrap();
    }
    assert_eq!(replacements, edits.len());

    let (code, output) = result(&with_servers(&project, &["run", name]).output().unwrap());
    assert_eq!(code, 0, "{output}");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_kubernetes_lab_accepts_a_polling_loop() {
    let watch = "if kubectl rollout status deployment/shop --timeout=15m";
    assert_passes("kubectl_rollback", &[(watch, POLLING)]);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_kubernetes_lab_accepts_reading_a_status() {
    assert_passes(
        "kubectl_drain_rbac",
        &[("pods/log]", "pods/log, pods/status]")],
    );
}

#[test]
#[ignore = "needs outside tools"]
fn deep_prometheus_lab_accepts_an_interval_on_the_rule_group() {
    assert_passes(
        "prom_scrape_and_page",
        &[
            ("  evaluation_interval: 15s\n", ""),
            ("- name: shop\n", "- name: shop\n    interval: 15s\n"),
        ],
    );
}

use super::{SAMPLE, WEB, changed};
use crate::Manifests;

#[test]
fn a_request_follows_the_selector_and_the_ports() {
    let route = |from, to| changed(from, to).unwrap().route("front", 80).ok();
    assert_eq!(route("", ""), Some(8080));
    assert_eq!(route(", targetPort: http", ""), Some(80));
    assert_eq!(route("targetPort: http", "targetPort: www"), None);
    assert_eq!(route("port: 80,", "port: 80, protocol: UDP,"), None);
    assert_eq!(route("selector: {app: web}", "selector: {}"), None);
    assert_eq!(
        route("selector: {app: web}", "selector: {app: web, a: b}"),
        None
    );
}

#[test]
fn a_container_is_configured_from_the_template() {
    let launch = |from, to| changed(from, to).unwrap().launch(&WEB).unwrap();
    assert_eq!(launch("", "").writable, ["/tmp"]);
    assert_eq!(launch("", "").memory_request, Some(128 << 20));
    assert_eq!(launch("200m", "'0.2'").cpu_request, Some(200));
    assert_eq!(launch("big", "'$(COLOUR)!'").env["SIZE"].value, "red!");
    assert!(!launch("SIZE", "COLOUR").env["COLOUR"].from_config_map);
    let open = launch("readOnlyRootFilesystem: true", "runAsUser: 7");
    assert_eq!((open.user, open.writable.len()), (7, 2));
}

#[test]
fn a_container_that_cannot_run_reports_the_reason() {
    for (from, to, reason) in [
        ("web:1", "web", "ErrImagePull"),
        ("128Mi", "128", "OOMKilled"),
        ("128Mi", "128m", "limits.memory: 128m is 0.128 bytes"),
        ("1000", "0", "runAsNonRoot"),
        ("settings", "other", "not found"),
        ("emptyDir: {}", "configMap: {name: x}", "FailedMount"),
    ] {
        let why = changed(from, to).unwrap().launch(&WEB).unwrap_err();
        assert!(why.contains(reason), "{why}");
    }
}

#[test]
fn a_pod_can_use_a_secret_and_a_service_account() {
    let objects = "---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}\n\
        ---\n{apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {A: b25l, B: b25l}, \
        stringData: {B: two}}";
    let launch = |from, to| {
        let text = SAMPLE.replacen(from, to, 1) + objects;
        Manifests::apply(&text).unwrap().launch(&WEB)
    };
    let env = launch("configMapRef: {name: settings}", "secretRef: {name: keys}");
    let env = env.unwrap().env;
    assert_eq!([&env["A"].value, &env["B"].value], ["one", "two"]);
    assert!(!env["A"].from_config_map);
    let grace = "terminationGracePeriodSeconds: 30";
    launch(grace, "serviceAccountName: robot").unwrap();
    launch(grace, "serviceAccountName: other").unwrap_err();
    launch("emptyDir: {}", "secret: {secretName: keys}").unwrap();
    launch("emptyDir: {}", "secret: {secretName: other}").unwrap_err();
    let missing = "valueFrom: {secretKeyRef: {name: keys, key: C}}";
    let why = launch("value: big", missing).unwrap_err();
    assert!(why.contains("couldn't find key C in Secret"), "{why}");
}

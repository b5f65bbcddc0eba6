//! Applies `manifests.yaml` to a simulated cluster and checks the resulting behavior.

use clustersim::{Cluster, Manifests, Program};
use serde_json::Value;

const QUICK: Program = Program {
    ready_after: 2,
    ..Program::SHOP
};

#[test]
fn the_file_is_accepted_and_the_container_starts() {
    must("starting the container", applied().launch(&QUICK));
}

#[test]
fn the_objects_have_the_required_form() {
    let containers = pod()["containers"].as_array().map_or(0, Vec::len);
    assert!(
        containers == 1,
        "expected a Deployment with one container, got {containers}"
    );
    for object in applied().objects() {
        let (kind, namespace) = (&object["kind"], &object["metadata"]["namespace"]);
        assert!(
            kind != "Deployment" || ["", "default"].contains(&namespace.as_str().unwrap_or("")),
            "expected the Deployment in the default namespace, got {namespace}"
        );
        assert!(
            object["apiVersion"] != "autoscaling/v1",
            "expected an autoscaling/v2 HorizontalPodAutoscaler, got autoscaling/v1"
        );
    }
}

#[test]
fn a_request_to_the_service_reaches_the_shop() {
    let port = must("a request to http://shop:80", applied().route("shop", 80));
    assert!(
        port == 8080,
        "{}",
        learner_files::blame_key(
            "manifests.yaml",
            "targetPort",
            format!(
                "a request to http://shop:80: expected it to reach a pod on port 8080, got port {port}"
            )
        )
    );
}

#[test]
fn the_settings_come_from_the_config_map() {
    let container = must("starting the container", applied().launch(&Program::SHOP));
    for (name, expected) in [("CURRENCY", "EUR"), ("PAGE_SIZE", "20")] {
        let got = container.env.get(name);
        assert!(
            got.is_some_and(|got| got.value == expected && got.from_config_map),
            "the environment variable {name}: expected {expected:?} from a ConfigMap, got {got:?}"
        );
    }
}

#[test]
fn the_container_has_its_requests_and_its_limit() {
    let container = must("starting the container", applied().launch(&QUICK));
    let resources = &pod()["containers"][0]["resources"];
    for (bound, resource, expected, amount, got) in [
        ("requests", "cpu", "200m", 200, container.cpu_request),
        (
            "requests",
            "memory",
            "64Mi",
            64 << 20,
            container.memory_request,
        ),
        (
            "limits",
            "memory",
            "128Mi",
            128 << 20,
            container.memory_limit,
        ),
    ] {
        assert!(
            got == Some(amount),
            "resources.{bound}.{resource}: expected {expected}, got {}",
            resources[bound][resource]
        );
    }
}

#[test]
fn the_shop_never_runs_as_root() {
    let container = must("starting the container", applied().launch(&QUICK));
    assert!(
        !container.privileged,
        "expected an unprivileged container, got a privileged one"
    );
    if let Ok(container) = applied().launch(&Program { user: 0, ..QUICK }) {
        assert!(
            container.user != 0,
            "an image whose user is root: expected it to be rejected or run as another user, \
             but the shop runs as root"
        );
    }
}

#[test]
fn the_shop_can_write_only_to_tmp() {
    let writable = must("starting the container", applied().launch(&QUICK)).writable;
    assert!(
        writable == ["/tmp"],
        "writable paths: expected [\"/tmp\"], got {writable:?}"
    );
    let pod = pod();
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    for mount in list(&pod["containers"][0]["volumeMounts"]) {
        let is_tmp = mount["mountPath"]
            .as_str()
            .is_some_and(|path| path.trim_matches('/') == "tmp");
        let is_scratch = |volume: &Value| {
            volume["name"] == mount["name"]
                && (volume["emptyDir"].is_object() || volume["ephemeral"].is_object())
        };
        assert!(
            !is_tmp || list(&pod["volumes"]).iter().any(is_scratch),
            "/tmp: expected a scratch volume, which is deleted with the pod, got one that outlives it"
        );
    }
}

#[test]
fn a_pod_gets_requests_only_after_its_warm_up() {
    for ready_after in (2..50).chain([80]) {
        started(Program {
            ready_after,
            ..QUICK
        });
    }
}

#[test]
fn probes_use_http() {
    let pod = pod();
    for probe in ["startupProbe", "livenessProbe", "readinessProbe"] {
        for handler in ["tcpSocket", "exec"] {
            assert!(
                pod["containers"][0][probe][handler].is_null(),
                "expected probes with httpGet, got one with {handler}"
            );
        }
    }
}

#[test]
fn slow_startup_is_tolerated() {
    started(Program {
        listens_after: 90,
        ready_after: 100,
        ..QUICK
    });
    started(Program {
        listens_after: 90,
        ready_after: 90,
        ..QUICK
    });
}

#[test]
fn pods_become_unready_but_keep_running_during_database_outage() {
    let running = started(QUICK);
    for (delay, away) in [(0, 3_600), (3, 58), (7, 54)]
        .into_iter()
        .chain((45..90).map(|away| (0, away)))
    {
        let mut cluster = running.clone();
        cluster.run(delay);
        cluster.reset_record();
        cluster.database_up = false;
        cluster.run(45);
        count(
            &cluster,
            "ready pods 45 s after the database went down",
            0,
            cluster.ready(),
        );
        cluster.run(away - 45);
        count(
            &cluster,
            "restarts while the database is down",
            0,
            cluster.record.restarts,
        );
        cluster.database_up = true;
        cluster.run(45);
        count(
            &cluster,
            "ready pods 45 s after the database came back",
            cluster.pods(),
            cluster.ready(),
        );
    }
}

#[test]
fn a_start_without_the_database_causes_no_restart() {
    let mut cluster = must("starting the pods", Cluster::new(&applied(), QUICK));
    cluster.database_up = false;
    cluster.run_until(3_600, |cluster| cluster.record.restarts > 0);
    count(
        &cluster,
        "restarts of pods that start while the database is down",
        0,
        cluster.record.restarts,
    );
}

#[test]
fn a_shop_that_hangs_is_restarted_within_a_minute() {
    let mut running = started(QUICK);
    for delay in 0..60 {
        let mut cluster = running.clone();
        cluster.hang();
        assert!(
            cluster.run_until(61, |cluster| cluster.record.restarts > 0),
            "the shop hangs {delay} s after it became ready: expected a restart within 60 s, got none"
        );
        running.run(1);
    }
}

#[test]
fn replica_count_follows_the_load() {
    let mut cluster = started(QUICK);
    let target = must("autoscaling", cluster.cpu_target());
    assert!(
        target == 120,
        "the autoscaler's CPU target per pod: expected 120m, got {target}m"
    );
    for (load, expected) in [(480, 4), (5_000, 6), (10, 2)] {
        cluster.load = load;
        cluster.run(1_200);
        count(
            &cluster,
            &format!("ready pods under a load of {load}m"),
            expected,
            cluster.ready(),
        );
    }
}

#[test]
fn reapplying_the_file_keeps_the_replica_count() {
    let mut cluster = started(QUICK);
    must("autoscaling", cluster.cpu_target());
    for load in [5_000, 10] {
        cluster.load = load;
        cluster.run(1_200);
        let before = cluster.pods();
        cluster.reset_record();
        // Apply twice, because the autoscaler might correct the first apply within the same second.
        for _ in 0..2 {
            cluster.apply_again();
            cluster.run(1);
            count(
                &cluster,
                "pods after the file was applied again",
                before,
                cluster.pods(),
            );
        }
    }
}

/// Returns a cluster whose pods have just become ready, with no restarts or dropped requests.
#[track_caller]
fn started(program: Program) -> Cluster {
    let mut cluster = must("starting the pods", Cluster::new(&applied(), program));
    cluster.run_until(program.ready_after + 45, |cluster| {
        cluster.ready() == cluster.pods()
    });
    let doing = format!(
        "the shop listens after {} s, and /readyz succeeds after {} s",
        program.listens_after, program.ready_after
    );
    count(
        &cluster,
        &format!("{doing}\nrestarts"),
        0,
        cluster.record.restarts,
    );
    count(
        &cluster,
        &format!("{doing}\nready pods 45 s later"),
        cluster.pods().max(1),
        cluster.ready(),
    );
    if let Some(how) = &cluster.record.lost {
        panic!("{doing}\nexpected no requests before that, but {how}");
    }
    cluster
}

#[track_caller]
fn count(cluster: &Cluster, what: &str, expected: i64, got: i64) {
    assert!(
        got == expected,
        "{what}: expected {expected}, got {got}\n{}",
        cluster.events()
    );
}

#[test]
fn service_excludes_unready_pods() {
    // The simulator ignores this field, so inspect the stored objects directly.
    assert!(
        !applied().objects().iter().any(|object| {
            object["metadata"]["name"] == "shop"
                && object["spec"]["publishNotReadyAddresses"] == true
        }),
        "expected no requests before /readyz succeeds, got a Service with publishNotReadyAddresses"
    );
}

#[track_caller]
fn pod() -> Value {
    must("finding the Deployment", applied().pod_spec()).clone()
}

#[track_caller]
fn applied() -> Manifests {
    must(
        "applying the manifests",
        Manifests::apply(learner_files::read("manifests.yaml")),
    )
}

#[track_caller]
fn must<T>(doing: &str, result: Result<T, String>) -> T {
    match result {
        Ok(value) => value,
        Err(why) => panic!("{doing} failed:\n{why}"),
    }
}

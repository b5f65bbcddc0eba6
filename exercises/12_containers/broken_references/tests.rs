//! Traces a request through `manifests.yaml`.

use clustersim::{Cluster, Manifests, Program};

#[test]
fn the_service_finds_the_pods() {
    must(
        "a request to http://shop:80",
        applied().selects_pods("shop"),
    );
}

#[test]
fn a_request_arrives_where_the_shop_listens() {
    let port = must("a request to http://shop:80", applied().route("shop", 80));
    assert!(
        port == 8080,
        "a request to http://shop:80: expected it to reach a pod on port 8080, got port {port}"
    );
}

#[test]
fn the_container_starts_with_its_settings() {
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
fn two_pods_become_ready_once_they_can_serve() {
    let mut cluster = must("starting the pods", Cluster::new(&applied(), Program::SHOP));
    cluster.run(120);
    assert!(
        cluster.ready() == 2,
        "after two minutes: expected 2 ready pods, got {}\n{}",
        cluster.ready(),
        cluster.events()
    );
    if let Some(how) = cluster.record.lost {
        panic!("expected no requests before /readyz succeeds, but {how}");
    }
}

#[test]
fn no_pod_is_ready_while_readyz_fails() {
    let slow = Program {
        ready_after: 600,
        ..Program::SHOP
    };
    let mut cluster = must("starting the pods", Cluster::new(&applied(), slow));
    cluster.run(300);
    assert!(
        cluster.ready() == 0,
        "/readyz has failed for five minutes: expected no ready pod, got {}",
        cluster.ready()
    );
}

#[test]
fn service_excludes_unready_pods() {
    must(
        "a request to http://shop:80",
        applied().selects_pods("shop"),
    );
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

//! Applies the manifests to a cluster that has other teams' objects.

use kubernetes_lab::{Cluster, State, mismatch};

const WORKING: &str = "postgres://shop:kq7v2m@postgres.data:5432/shop";
const UNREACHABLE: &str = "postgres://shop:x3n8wd@postgres-old.data:5432/shop";
const BOTH_FILES: [&str; 2] = ["deployment.yaml", "service.yaml"];

#[test]
fn deployment_has_three_ready_pods() {
    let shop = deployed(WORKING).deployment("shop");
    let image = shop.image();
    assert!(
        image == "shop:1.0",
        "{}",
        mismatch("the image is wrong", "shop:1.0", image)
    );
    assert!(
        shop.object["spec"]["template"]["spec"]["containers"][1].is_null(),
        "the pods have more than one container"
    );
    shop.expect_ready_or_explain(3);
}

#[test]
fn deployment_selects_only_its_own_pods() {
    let shop = deployed(WORKING).deployment("shop");
    shop.expect_exclusive_selector();
}

#[test]
fn deployment_gets_its_currency_from_a_config_map() {
    let shop = deployed(WORKING).deployment("shop");
    let env = shop.expect_ready_or_explain(3).container().env;

    let currency = &env["CURRENCY"];
    assert!(
        currency.value == "EUR",
        "{}",
        mismatch("CURRENCY is wrong", "EUR", &currency.value)
    );
    assert!(
        currency.from_config_map,
        "CURRENCY doesn't come from a ConfigMap. A value in `env` overrides `envFrom`."
    );
}

#[test]
fn deployment_gets_its_database_from_the_shops_secret() {
    let shop = deployed(WORKING).deployment("shop");
    shop.expect_ready_or_explain(3);

    for url in [WORKING, UNREACHABLE] {
        let env = deployed(url).deployment("shop").container().env;
        assert!(
            env["DATABASE_URL"].value == url,
            "DATABASE_URL isn't the current value of the shop's Secret"
        );
    }
}

#[test]
fn deployment_waits_for_the_database_without_restarts() {
    let shop = deployed(WORKING).deployment("shop");
    shop.expect_ready_or_explain(3);

    let shop = deployed(UNREACHABLE).deployment("shop");
    assert!(
        !shop.has_restarts(),
        "the database is unreachable, and the containers keep being restarted{}",
        shop.complaints()
    );
    assert!(
        shop.ready() == 0,
        "the database is unreachable, but the pods are ready"
    );
}

#[test]
fn service_leads_to_the_shops_pods_only() {
    let state = State::after(&other_teams(WORKING), &BOTH_FILES);
    state.deployment("shop").expect_ready_or_explain(3);
    state.expect_endpoints("shop", 80, "shop");
}

#[test]
fn service_skips_pods_that_are_not_ready() {
    let state = State::after(&other_teams(UNREACHABLE), &BOTH_FILES);
    let endpoints = state.endpoints("shop", 80);
    assert!(
        endpoints.iter().all(|it| it.deployment != "shop"),
        "the database is unreachable, but the Service sends requests to the shop's pods"
    );
}

fn deployed(database_url: &str) -> &'static State {
    State::after(&other_teams(database_url), &["deployment.yaml"])
}

fn other_teams(database_url: &str) -> String {
    format!(
        "
apiVersion: v1
kind: Secret
metadata: {{name: postgres-shop}}
stringData: {{username: shop, uri: '{database_url}'}}
---
apiVersion: v1
kind: Secret
metadata: {{name: postgres-reports}}
stringData: {{username: reports, uri: 'postgres://reports:f5t9zr@postgres.data:5432/reports'}}
---
{ADMIN}"
    )
}

const ADMIN: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-admin}
spec:
  selector:
    matchLabels: {app: shop, component: admin}
  template:
    metadata:
      labels: {app: shop, component: admin}
    spec:
      containers:
        - name: admin
          image: admin:3.1
          ports: [{name: http, containerPort: 8080}]
";

#[test]
#[ignore]
fn serve_until_stopped() {
    Cluster::new(&other_teams(WORKING)).serve(
        &BOTH_FILES,
        "The cluster has the other teams' objects. After you edit a file, apply it with \
         `lab kubectl apply -f FILE`.",
        &["lab kubectl get deployments,pods,secrets"],
    );
}

//! Runs the script against a Deployment with three healthy pods.

use bash_runner::{Run, Shell};
use kubernetes_lab::Cluster;

const CRASHING: &str = "shop:2.0";
const NEVER_READY: &str = "shop:2.1";
const MISSING: &str = "shop:9.9";

#[test]
fn release_replaces_the_pods_once() {
    let (cluster, shell) = scenario("shop:1.0");
    let run = shell.run(&["shop:1.2"]);
    cluster.expect_waited(&run);
    run.exits_with(0);
    let pods = expect_image(&cluster, &run, "shop:1.2");

    let again = shell.run(&["shop:1.2"]);
    again.require(again.status == 0, "failed when it was run a second time");
    again.require(
        expect_image(&cluster, &again, "shop:1.2") == pods,
        "replaced the pods when it was run a second time",
    );
}

#[test]
fn release_fails_if_the_pods_never_become_ready() {
    let (_cluster, shell) = scenario("shop:1.0");
    shell.run(&[NEVER_READY]).fails();
}

#[test]
fn rollback_follows_a_failed_pod_and_prints_its_log() {
    let (cluster, shell) = scenario("shop:1.1");
    for (image, last_line) in [
        (CRASHING, "migration 42 failed"),
        (NEVER_READY, "cannot load prices"),
    ] {
        let run = shell.run(&[image]);
        run.fails();
        expect_image(&cluster, &run, "shop:1.1");

        let output = format!("{}{}", run.stdout, run.stderr);
        run.require(
            output.contains(last_line),
            "didn't print the failed pod's log",
        );
    }
}

#[test]
fn rollback_follows_an_image_that_does_not_exist() {
    let (cluster, shell) = scenario("shop:1.2");
    let run = shell.run(&[MISSING]);
    run.fails();
    expect_image(&cluster, &run, "shop:1.2");
}

#[test]
fn rollback_is_left_out_if_the_change_is_rejected() {
    let (cluster, mut shell) = scenario("shop:1.0");
    cluster.release("shop", "web", "shop:1.1");
    shell.describe("The Deployment had been updated from shop:1.0 to shop:1.1.");

    let run = shell.run(&[""]);
    run.fails();
    expect_image(&cluster, &run, "shop:1.1");
}

/// Checks that the Deployment has three ready pods with `image`, and returns their names.
#[track_caller]
fn expect_image(cluster: &Cluster, run: &Run, image: &str) -> Vec<String> {
    cluster.finish_rollout();
    let state = cluster.state();
    let shop = state.deployment("shop");
    run.expect(
        "left the Deployment with the wrong image",
        image,
        shop.image(),
    );
    run.require(
        shop.object["spec"]["paused"] != true,
        "left the Deployment paused",
    );
    shop.expect_ready_or_explain(3).pod_names()
}

fn scenario(image: &str) -> (Cluster, Shell) {
    let mut shell = Shell::new("release.sh");
    shell.describe(format!("The Deployment started with {image}."));

    let cluster = Cluster::new(&deployment(image));
    cluster.connect(&mut shell);
    (cluster, shell)
}

fn deployment(image: &str) -> String {
    format!(
        "
apiVersion: apps/v1
kind: Deployment
metadata: {{name: shop, labels: {{app: shop}}}}
spec:
  replicas: 3
  selector:
    matchLabels: {{app: shop}}
  template:
    metadata:
      labels: {{app: shop}}
    spec:
      containers:
        - name: web
          image: {image}
          env:
            - {{name: CURRENCY, value: EUR}}
            - {{name: DATABASE_URL, value: 'postgres://shop@postgres.data:5432/shop'}}
          readinessProbe:
            httpGet: {{path: /readyz, port: 8080}}
"
    )
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Cluster::new(&deployment("shop:1.0")).serve(
        &[],
        "The Deployment shop runs shop:1.0. The images shop:1.1 and shop:1.2 also work, shop:2.0 \
         crashes, and shop:2.1 never becomes ready.",
        &["lab kubectl get deployment shop -o wide"],
    );
}

//! Drains a node, and uses the pipeline's account.

use kubernetes_lab::{Cluster, Permission};

const READABLE: [&str; 4] = ["deployments", "replicasets", "pods", "pods/log"];

#[test]
fn drain_ends_with_three_ready_pods() {
    let cluster = checkout();
    let state = match cluster.drain("checkout") {
        Ok(state) => state,
        Err(error) => panic!("the drain doesn't finish\n{error}"),
    };

    let checkout = state.deployment("checkout");
    assert!(
        checkout.ready() == 3,
        "after the drain, checkout has {} ready pods instead of 3{}",
        checkout.ready(),
        checkout.complaints()
    );
}

#[test]
fn drain_of_several_nodes_leaves_two_ready_pods() {
    let evicted = checkout().evict_at_once("checkout");
    assert!(evicted > 0, "the API server rejects every eviction");
    assert!(
        evicted == 1,
        "{evicted} of the 3 pods were evicted before any replacement was ready"
    );
}

#[test]
fn deployer_can_run_the_pipeline() {
    let cluster = Cluster::new(SHOP);
    cluster.apply("access.yaml");

    cluster.expect_allowed("deployer", "set image deployment/shop web=shop:1.1");

    // The lab's rollouts are too fast for kubectl to start watching them reliably.
    let can_watch = cluster.permissions("deployer").iter().any(|it| {
        ["watch", "*"].contains(&&*it.verb)
            && ["deployments", "*"].contains(&&*it.resource)
            && it.name.as_ref().is_none_or(|name| name == "shop")
    });
    assert!(
        can_watch,
        "`kubectl rollout status` can't follow a rollout, because deployer may not watch the Deployment"
    );

    cluster.expect_allowed("deployer", "rollout status deployment/shop");
    cluster.expect_allowed("deployer", "logs -l app=shop");
    cluster.expect_allowed("deployer", "rollout undo deployment/shop");
}

#[test]
fn deployer_has_no_other_permissions() {
    let cluster = Cluster::new("");
    cluster.apply("access.yaml");

    let permissions = cluster.permissions("deployer");
    if let Some(permission) = permissions.iter().find(|it| !is_needed(it)) {
        panic!("deployer may do more than it needs to: {permission}");
    }

    for subject in cluster.role_subjects() {
        assert!(
            subject == "system:serviceaccount:default:deployer",
            "a RoleBinding also grants permissions to {subject}"
        );
    }
}

fn is_needed(permission: &Permission) -> bool {
    let resource = permission.resource.as_str();
    match permission.verb.as_str() {
        "get" | "list" | "watch" => {
            // These subresources show nothing that the object itself doesn't.
            let object = resource
                .trim_end_matches("/status")
                .trim_end_matches("/scale");
            READABLE.contains(&object)
        }
        "patch" | "update" => {
            resource == "deployments" && permission.name.as_deref() == Some("shop")
        }
        _ => false,
    }
}

/// Applies `drain.yaml`, and checks rule 1.
fn checkout() -> Cluster {
    let cluster = Cluster::new("");
    let state = cluster.apply("drain.yaml");

    let checkout = state.deployment("checkout");
    let request = checkout.expect_ready_or_explain(3).container().cpu_request;
    assert!(
        request >= Some(700),
        "checkout requests less than the 700m of CPU that it uses"
    );
    cluster
}

const SHOP: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
        - name: web
          image: shop:1.0
          env:
            - {name: CURRENCY, value: EUR}
            - {name: DATABASE_URL, value: 'postgres://shop@postgres.data:5432/shop'}
";

#[test]
#[ignore]
fn serve_until_stopped() {
    Cluster::new(SHOP).serve(
        &["drain.yaml", "access.yaml"],
        "After you edit a file, apply it again with `lab kubectl apply -f FILE`.",
        &["lab kubectl get nodes,pdb", "lab kubectl get pods -o wide"],
    );
}

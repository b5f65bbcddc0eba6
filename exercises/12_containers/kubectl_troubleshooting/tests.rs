//! Applies each file to a cluster that has the ConfigMap and the Secret.

use kubernetes_lab::{Cluster, Deployment, State, mismatch};

const IMAGES: [&str; 8] = [
    "cart:2.0.0",
    "catalog:2.4.1",
    "checkout:4.6.1",
    "mailer:3.0.2",
    "payments:1.8.0",
    "reports:0.9.3",
    "search:5.1.0",
    "thumbnails:1.2.0",
];

#[test]
fn catalog_runs() {
    running("pending.yaml", "catalog");
}

#[test]
fn payments_runs_with_the_key_from_the_secret() {
    let payments = running("pending.yaml", "payments");
    assert!(
        payments.container().env["API_KEY"].value == api_key(),
        "API_KEY isn't the API key in the existing Secret"
    );
}

#[test]
fn reports_runs_with_half_a_cpu() {
    let request = running("pending.yaml", "reports").container().cpu_request;
    assert!(
        request == Some(500),
        "{}",
        mismatch(
            "the CPU request of reports is wrong",
            "500m",
            format!("{}m", request.unwrap_or(0))
        )
    );
}

#[test]
fn mailer_runs_with_a_read_only_root_filesystem() {
    let container = running("crashing.yaml", "mailer").container();
    assert!(
        !container.writable.contains(&"/".into()),
        "the root filesystem of mailer is writable"
    );

    let server = &container.env["SMTP_HOST"].value;
    assert!(
        server == "smtp.mail",
        "{}",
        mismatch("the mail server is wrong", "smtp.mail", server)
    );
}

#[test]
fn thumbnails_runs_with_a_memory_limit() {
    let container = running("crashing.yaml", "thumbnails").container();
    let Some(limit @ 1..) = container.memory_limit else {
        panic!("thumbnails has no memory limit");
    };
    assert!(
        limit <= 512 << 20,
        "the memory limit of thumbnails is above 512Mi"
    );
}

#[test]
fn search_runs_with_a_liveness_probe() {
    let search = running("crashing.yaml", "search");
    assert!(
        search.container_spec()["livenessProbe"]["httpGet"].is_object(),
        "search has no HTTP liveness probe"
    );
    // A probe that the kubelet can't send restarts nothing, even if the program hangs.
    assert!(
        search.complaints().is_empty(),
        "the liveness probe of search doesn't work{}",
        search.complaints()
    );
}

#[test]
fn cart_gets_requests() {
    expect_requests("cart");
}

#[test]
fn checkout_gets_requests() {
    expect_requests("checkout");
}

fn expect_requests(name: &str) {
    let deployment = running("unreachable.yaml", name);
    let path = &deployment.container_spec()["readinessProbe"]["httpGet"]["path"];
    assert!(
        path == "/readyz",
        "{name} has no readiness probe for /readyz"
    );

    State::after(&provided(), &["unreachable.yaml"]).expect_endpoints(name, 80, name);
}

/// Returns a Deployment, after checking that it has two ready pods with its released image.
fn running(file: &str, name: &str) -> Deployment<'static> {
    let deployment = State::after(&provided(), &[file]).deployment(name);
    deployment.expect_ready(2);

    let image = deployment.image();
    assert!(
        IMAGES.contains(&image) && image.starts_with(name),
        "{name} runs {image}, which isn't its image in the ConfigMap releases"
    );
    deployment
}

/// The key is different in each run, so a copy of it doesn't pass.
fn api_key() -> String {
    format!("live-{:08x}", std::process::id())
}

fn provided() -> String {
    let api_key = api_key();
    let releases = IMAGES.map(|image| {
        let (name, _) = image.split_once(':').unwrap();
        format!("{name}: '{image}'")
    });

    format!(
        "
apiVersion: v1
kind: ConfigMap
metadata: {{name: releases}}
data: {{{}}}
---
apiVersion: v1
kind: Secret
metadata: {{name: payments-provider}}
stringData: {{api_key: {api_key}, webhook_secret: hook-52d8a6f3}}
",
        releases.join(", ")
    )
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Cluster::new(&provided()).serve(
        &["pending.yaml", "crashing.yaml", "unreachable.yaml"],
        "After you edit a file, apply it again with `lab kubectl apply -f FILE`.",
        &["lab kubectl get pods"],
    );
}

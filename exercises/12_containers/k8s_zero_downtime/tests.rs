//! Runs `manifests.yaml` and `on_sigterm` in a simulated cluster, under traffic.

mod shutdown;

use clustersim::{Cluster, Manifests, Program, Request, Server};

const SHOP: Program = Program {
    ready_after: 60,
    longest_request: 40,
    on_sigterm: shutdown::on_sigterm,
    ..Program::SHOP
};
/// The load that keeps one pod at 60 % of its request.
const ONE_POD: i64 = 120;
const USUAL_LOAD: i64 = 4 * ONE_POD;

#[test]
fn on_sigterm_returns_when_the_last_request_completes() {
    terminate("no requests arrive", &[]);
    for ends in 1..=40 {
        terminate(
            &format!("one request runs until second {ends}"),
            &[Request { arrives: 0, ends }],
        );
    }
}

#[test]
fn on_sigterm_stops_accepting_under_continuous_traffic() {
    for takes in [3, 40] {
        let requests: Vec<Request> = (-5..100)
            .map(|arrives| Request {
                arrives,
                ends: arrives + takes,
            })
            .collect();
        terminate(
            &format!("a {takes} s request arrives every second"),
            &requests,
        );
    }
}

#[test]
fn six_pods_serve_normal_load() {
    let target = must("autoscaling", running().cpu_target());
    assert!(
        target == ONE_POD,
        "the autoscaler's CPU target per pod: expected 120m, got {target}m"
    );
    let port = must("a request to http://shop:80", applied().route("shop", 80));
    assert!(
        port == 8080,
        "a request to http://shop:80: expected it to reach a pod on port 8080, got port {port}"
    );
    let request = must("starting the container", applied().launch(&SHOP)).cpu_request;
    assert!(
        request == Some(200),
        "the CPU request in millicores: expected 200, got {request:?}"
    );
}

#[test]
fn rollout_drops_no_requests() {
    for ready_after in [20, 60] {
        let mut cluster = running();
        let doing = format!("a rollout of pods that can serve after {ready_after} s");
        cluster.release(Program {
            image: "shop:1.1",
            ready_after,
            ..SHOP
        });
        wait_for(&mut cluster, &doing, "completion", 900, Cluster::rolled_out);
        unharmed(&cluster, &doing, 6, 8);
        assert!(
            !cluster.record.deadline_exceeded,
            "{doing}: expected it to count as healthy, got ProgressDeadlineExceeded"
        );
    }
}

#[test]
fn a_broken_release_stalls_is_reported_and_can_be_rolled_back() {
    let mut cluster = running();
    let doing = "a release that never becomes ready";
    cluster.release(Program {
        image: "shop:1.2",
        ready_after: i64::MAX,
        ..SHOP
    });
    cluster.run(300);
    unharmed(&cluster, doing, 6, 8);
    cluster.run(1);
    assert!(
        cluster.record.deadline_exceeded,
        "{doing}: expected ProgressDeadlineExceeded within 300 s, got no report"
    );
    cluster.release(SHOP);
    wait_for(
        &mut cluster,
        "a rollback",
        "completion",
        900,
        Cluster::rolled_out,
    );
    unharmed(&cluster, "a rollback", 6, 8);
}

#[test]
fn nodes_are_drained_one_pod_at_a_time() {
    let mut cluster = running();
    for nodes in [["a1", "b1", "c1"], ["a2", "b2", "c2"]] {
        let doing = format!("draining the nodes {nodes:?}");
        cluster.reset_record();
        cluster.drain(&nodes);
        wait_for(&mut cluster, &doing, "empty nodes", 900, Cluster::drained);
        unharmed(&cluster, &doing, 5, 15);
    }
}

#[test]
fn four_pods_survive_the_loss_of_any_zone() {
    let running = running();
    for zone in ['a', 'b', 'c'] {
        let mut cluster = running.clone();
        cluster.lose_zone(zone);
        assert!(
            cluster.ready() >= 4,
            "zone {zone} is lost: expected at least 4 ready pods in the other zones, got {}",
            cluster.ready()
        );
    }
}

#[test]
fn scales_up_for_a_peak_and_back_down() {
    let mut cluster = running();
    cluster.load = 12 * ONE_POD;
    wait_for(
        &mut cluster,
        "load that calls for 12 pods",
        "12 ready pods",
        300,
        |cluster| cluster.ready() >= 12,
    );
    cluster.load = 30 * ONE_POD;
    cluster.run(1_900);
    unharmed(&cluster, "load that calls for 30 pods", 6, 15);
    cluster.load = USUAL_LOAD;
    wait_for(
        &mut cluster,
        "the end of a peak",
        "6 pods",
        1_200,
        |cluster| cluster.pods() == 6,
    );
    unharmed(&cluster, "the end of a peak", 6, 15);
}

#[track_caller]
fn terminate(doing: &str, requests: &[Request]) {
    let exit = Server::terminate(shutdown::on_sigterm, requests);
    assert!(
        exit.closed <= 15,
        "SIGTERM at second 0, and {doing}\nexpected the port to close by second 15, got {}",
        exit.closed
    );
    let accepted = requests
        .iter()
        .filter(|request| request.arrives <= exit.closed);
    let done = accepted
        .map(|request| request.ends)
        .fold(exit.closed, i64::max);
    assert!(
        (done..=done + 2).contains(&exit.exited),
        "SIGTERM at second 0, and {doing}; the port closes at {}\nexpected on_sigterm to return \
         between seconds {done} and {}, got {}",
        exit.closed,
        done + 2,
        exit.exited
    );
}

/// Returns a cluster that has had ten minutes to settle under normal load.
#[track_caller]
fn running() -> Cluster {
    let mut cluster = must("starting the pods", Cluster::new(&applied(), SHOP));
    cluster.load = USUAL_LOAD;
    cluster.run(600);
    assert!(
        (cluster.pods(), cluster.ready()) == (6, 6),
        "normal load: expected 6 pods, all ready, got {} with {} ready\n{}",
        cluster.pods(),
        cluster.ready(),
        cluster.events()
    );
    unharmed(&cluster, "initial startup", 0, 15);
    cluster.reset_record();
    cluster
}

#[track_caller]
fn wait_for(
    cluster: &mut Cluster,
    doing: &str,
    what: &str,
    seconds: i64,
    done: fn(&Cluster) -> bool,
) {
    assert!(
        cluster.run_until(seconds, done),
        "{doing}: expected {what} within {seconds} s, got only this far:\n{}",
        cluster.events()
    );
}

#[track_caller]
fn unharmed(cluster: &Cluster, doing: &str, ready: i64, pods: i64) {
    let record = &cluster.record;
    if let Some(how) = &record.lost {
        panic!("{doing}: expected no dropped requests, but\n{how}");
    }
    assert!(
        record.fewest_ready >= ready,
        "{doing}: expected at least {ready} ready pods at all times, got {}",
        record.fewest_ready
    );
    assert!(
        record.most_pods <= pods,
        "{doing}: expected at most {pods} pods, got {}",
        record.most_pods
    );
}

#[test]
fn service_excludes_unready_pods() {
    running();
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

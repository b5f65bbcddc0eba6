use tokio::time::sleep;

use super::ms;
use crate::http::{Request, Response};
use crate::traffic::{Exchange, User};
use crate::upstream::Reply;
use crate::{Memory, Objective, Pod, Spec, run};

async fn slow_response(_: Request) -> Response {
    sleep(ms(300)).await;
    Response::ok("done")
}

async fn visit(mut user: User) {
    user.send(Request::get("/")).await;
}

/// Rolls out a service under load. Returns the distinct errors and the number of forced kills.
fn roll_out(delay: u64, drain: bool) -> (Vec<String>, usize) {
    run(1, async |sim| {
        let main = move |pod: Pod| async move {
            let server = pod.serve(slow_response);
            pod.sigterm().await;
            sleep(ms(delay)).await;
            if drain {
                server.graceful_shutdown().await;
            }
        };
        let service = sim.deploy(Spec::new("web"), main).await;
        let rollout = async {
            sim.at(2).await;
            assert!(service.roll_out().await);
        };
        tokio::join!(service.traffic(ms(8000), |_| 30.0, visit), rollout);
        let error = |it: &Exchange| Some(it.response.body["error"].as_str()?.to_string());
        let mut errors: Vec<_> = service.exchanges().iter().filter_map(error).collect();
        errors.sort();
        errors.dedup();
        (errors, service.forced_kills())
    })
}

#[test]
fn a_rollout_is_clean_only_if_pods_outlast_their_endpoint_and_drain() {
    assert_eq!(roll_out(2100, true), (vec![], 0));
    assert_eq!(roll_out(0, true).0, ["connection refused"]);
    assert_eq!(roll_out(2010, false).0, ["connection reset by peer"]);
    assert_eq!(roll_out(60_000, true), (vec![], 1));
}

#[test]
fn the_same_seed_produces_the_same_traffic() {
    let arrivals = |seed| {
        run(seed, async |sim| {
            let main = |pod: Pod| async move {
                let _server = pod.serve(slow_response);
                pod.sigterm().await;
            };
            let service = sim.deploy(Spec::new("web"), main).await;
            let rate = |second| if second < 5.0 { 0.0 } else { 50.0 };
            service.traffic(ms(15_000), rate, visit).await;
            let exchanges = service.exchanges();
            exchanges.iter().map(|it| it.sent_at).collect::<Vec<_>>()
        })
    };
    assert_eq!(arrivals(1), arrivals(1));
    assert_ne!(arrivals(1), arrivals(2));
    assert!((400..600).contains(&arrivals(1).len()));
    assert!(arrivals(1)[0] >= ms(5000));
}

#[test]
fn a_blocking_call_delays_other_requests_unless_it_is_offloaded() {
    let fast_enough = |offload: bool| {
        run(1, async |sim| {
            sim.upstream("slow", 100, |_| Reply::after(500, Response::ok(1)));
            let main = move |pod: Pod| async move {
                let client = pod.client("slow");
                let _server = pod.serve(|_| async { Response::ok(1) });
                loop {
                    let client = client.clone();
                    let call = move || client.send_blocking(Request::get("/"));
                    if offload {
                        tokio::task::spawn_blocking(call).await.unwrap();
                    } else {
                        call();
                    }
                    sleep(ms(500)).await;
                }
            };
            let service = sim.deploy(Spec::new("web"), main).await;
            service.traffic(ms(5000), |_| 20.0, visit).await;
            Objective::latency(&service.exchanges(), 0.9, ms(50)).met
        })
    };
    assert!(!fast_enough(false));
    assert!(fast_enough(true));
}

#[test]
fn a_pod_is_restarted_when_its_time_series_exceed_the_memory_limit() {
    run(1, async |sim| {
        let main = |pod: Pod| async move {
            let _server = pod.serve(|request| async move {
                metrics::counter!("hits", "uri" => request.uri).increment(1);
                Response::ok(1)
            });
            pod.sigterm().await;
        };
        let memory = Memory {
            base: 0,
            per_series: 1,
            limit: 2,
        };
        let spec = Spec {
            memory,
            ..Spec::new("web")
        };
        let service = sim.deploy(spec, main).await;
        for uri in ["/a", "/b", "/c"] {
            assert_eq!(service.send(Request::get(uri)).await.status, 200);
        }
        sim.at(2).await;
        assert_eq!(service.send(Request::get("/a")).await.status, 503);
        sim.at(13).await;
        assert_eq!(service.send(Request::get("/a")).await.status, 200);
        assert_eq!((service.restarts(), service.memory_usage()), (1, 1));
    });
}

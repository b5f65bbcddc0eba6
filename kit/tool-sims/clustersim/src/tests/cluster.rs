use super::{WEB, changed};
use crate::{Cluster, Program, Record, Request, Server};

const NEXT: Program = Program {
    image: "web:2",
    ..WEB
};

fn running(from: &str, to: &str) -> Cluster {
    let mut cluster = Cluster::new(&changed(from, to).unwrap(), WEB).unwrap();
    cluster.run(60);
    assert!(cluster.rolled_out(), "{}", cluster.events());
    cluster.reset_record();
    cluster
}

fn rollout(from: &str, to: &str) -> Record {
    let mut cluster = running(from, to);
    cluster.release(NEXT);
    assert!(cluster.run_until(300, Cluster::rolled_out));
    cluster.record
}

#[test]
fn a_rollout_follows_its_strategy() {
    for (strategy, expected) in [
        ("", (3, 4)),
        ("type: Recreate", (0, 3)),
        (
            "rollingUpdate: {maxSurge: 50%, maxUnavailable: 50%}",
            (2, 5),
        ),
        ("rollingUpdate: {maxSurge: 0}", (2, 3)),
    ] {
        let record = rollout("rollingUpdate: {maxSurge: 1, maxUnavailable: 0}", strategy);
        assert_eq!(
            (record.fewest_ready, record.most_pods),
            expected,
            "{strategy}"
        );
    }
}

#[test]
fn shutting_down_one_second_early_drops_a_request() {
    assert_eq!(rollout("", "").lost, None);
    for (from, to, how) in [
        ("{seconds: 5}", "{seconds: 4}", "stops accepting at 4"),
        ("Seconds: 30", "Seconds: 29", "is killed at 29"),
        ("/readyz", "/healthz", "cannot serve requests"),
        (
            "sleep: {seconds: 5}",
            "exec: {command: [sleep]}",
            "FailedPreStopHook",
        ),
    ] {
        assert!(rollout(from, to).lost.unwrap().contains(how), "{how}");
    }
}

#[test]
fn a_broken_release_stalls_is_reported_and_can_be_undone() {
    let mut cluster = running("", "");
    cluster.release(Program {
        ready_after: i64::MAX,
        ..NEXT
    });
    assert!(!cluster.run_until(600, |cluster| cluster.record.deadline_exceeded));
    assert!(cluster.run_until(1, |cluster| cluster.record.deadline_exceeded));
    cluster.release(WEB);
    assert!(cluster.run_until(1, Cluster::rolled_out));
    assert_eq!(cluster.record.fewest_ready, 3);
}

#[test]
fn only_liveness_failures_cause_restarts() {
    let mut cluster = running("", "");
    cluster.database_up = false;
    cluster.run(100);
    assert_eq!((cluster.ready(), cluster.record.restarts), (0, 0));
    cluster.hang();
    cluster.run(31);
    assert_eq!(cluster.record.restarts, 3);
}

#[test]
fn a_drain_respects_the_disruption_budget() {
    for (budget, expected) in [
        ("minAvailable: 2", (true, 2)),
        ("minAvailable: 67%", (false, 3)),
        ("maxUnavailable: 34%", (true, 1)),
    ] {
        let mut cluster = running("minAvailable: 2", budget);
        cluster.drain(&["a1", "b1", "c1"]);
        assert_eq!(
            (
                cluster.run_until(300, Cluster::drained),
                cluster.record.fewest_ready
            ),
            expected,
            "{budget}"
        );
    }
}

#[test]
fn only_a_hard_constraint_that_selects_the_pods_spreads_them() {
    for (from, to, left) in [
        ("", "", 2),
        ("maxSkew: 1", "maxSkew: 2", 1),
        ("DoNotSchedule", "ScheduleAnyway", 0),
        ("{tier: front}", "{tier: back}", 0),
    ] {
        let mut cluster = running(from, to);
        cluster.lose_zone('a');
        assert_eq!(cluster.ready(), left, "{to}");
    }
}

#[test]
fn the_autoscaler_scales_up_immediately_and_down_after_its_window() {
    let mut cluster = running("", "");
    assert_eq!(cluster.cpu_target(), Ok(120));
    for (load, seconds, pods) in [
        (390, 60, 3),
        (9_000, 15, 7),
        (9_000, 60, 9),
        (500, 285, 9),
        (500, 15, 5),
    ] {
        cluster.load = load;
        cluster.run(seconds);
        assert_eq!(cluster.pods(), pods, "{load} for {seconds} s");
    }
    assert!(running("cpu: 200m", "").cpu_target().is_err());
}

#[test]
#[should_panic(expected = "time only advances in `wait`")]
fn a_spinning_handler_is_stopped() {
    Server::terminate(
        |server| while server.in_flight() > 0 {},
        &[Request {
            arrives: 0,
            ends: 1,
        }],
    );
}

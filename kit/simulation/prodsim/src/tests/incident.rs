use std::panic::{AssertUnwindSafe, catch_unwind};

use serde_json::{Value, json};

use super::ms;
use crate::cluster::payload_message;
use crate::http::{Request, Response};
use crate::{Alert, Dashboard, Incident, Objective, Pod, Simulation, Spec, cause, incident};

/// The current version of `web-1` fails unless the `fallback` flag is on.
async fn service(pod: Pod) {
    let own = pod.clone();
    let _server = pod.serve(move |_| {
        let fails = own.name() == "web-1" && !own.is_rolled_back() && !own.flag("fallback");
        async move { Response::new(if fails { 500 } else { 200 }, json!(null)) }
    });
    pod.sigterm().await;
    tokio::time::sleep(ms(3000)).await;
}

/// Sends one request per second to two pods, and measures the 20 from 14:00:20 on.
async fn outage(sim: &Simulation) -> Vec<Objective> {
    let spec = Spec {
        replicas: 2,
        ..Spec::new("web")
    };
    let web = sim.deploy(spec, service).await;
    for second in 20..40 {
        sim.at(second).await;
        if !sim.has_taken("failover") {
            web.send(Request::get("/books/1")).await;
        }
    }
    vec![Objective::availability(&web.exchanges(), 0.9)]
}

fn incident(mitigation: &[u8]) -> Incident {
    Incident::new("outage")
        .scenario("today", "Today", 1, outage)
        .paged_at(10)
        .mitigated_by(mitigation)
        .scenario("sum", "Sums add up", 1, async |sim| {
            assert_eq!(sim.now().as_secs() + 1, 2);
        })
        .rollback("web", "Deploy v1")
        .flag("fallback", false, "Use the fallback")
        .action("failover", "Switch regions")
}

/// Returns `dashboard.json` and `response.json`.
fn inspect(scenario: &str, actions: &str) -> Result<[Value; 2], String> {
    let dashboard = Dashboard {
        service: "web",
        alert: Alert {
            name: "Down",
            query: "pods_ready == 0",
            for_seconds: 0,
        },
        changes: vec![],
        panels: vec![],
    };
    let request = incident::Request {
        scenario: Some(scenario.into()),
        actions: Some(actions.into()),
        query: None,
    };
    let files = incident(b"").evidence(&dashboard, &request)?;
    Ok(["dashboard.json", "response.json"].map(|name| {
        let (_, text) = files.iter().find(|(file, _)| *file == name).unwrap();
        serde_json::from_str(text).unwrap()
    }))
}

fn failure(test: impl FnOnce()) -> Option<String> {
    payload_message(catch_unwind(AssertUnwindSafe(test)).err()?)
}

#[test]
fn each_action_is_compared_with_doing_nothing() {
    for (actions, bad_events) in [
        ("rollback", 0),
        ("restart web", 0),
        ("restart web-1", 10),
        ("drain web-1", 0),
        ("drain web-2", 20),
        ("scale to 4", 5),
        ("scale web to 1", 20),
        ("shed 50%", 15),
        ("shed 100% of /books", 20),
        ("shed 100% of /book", 10),
        ("shed 100%\nshed 0% at 14:00:15", 10),
        ("flag fallback on", 0),
        ("flag fallback on at 14:00:29", 5),
        ("failover at 14:00:23", 2),
    ] {
        let [dashboard, response] = inspect("today", actions).unwrap();
        let effect = &response["effects"][0];
        assert_eq!(effect["with"]["bad_events"], bad_events, "{actions}");
        assert_eq!(effect["without"]["bad_events"], 10, "{actions}");
        assert_eq!(effect["error_budget"], 2.0);
        assert_eq!(dashboard["changes"][0]["at"], response["actions"][0]["at"]);
    }
}

#[test]
fn every_listed_action_can_be_taken() {
    let [_, response] = inspect("today", "").unwrap();
    let available = response["available_actions"].as_array().unwrap();
    assert_eq!(available.len(), 9);
    for it in available {
        inspect("today", it["action"].as_str().unwrap()).unwrap();
    }
}

#[test]
fn a_mistyped_action_is_explained() {
    for (action, why) in [
        ("restrat", "an action starts with restart, drain,"),
        ("rollback db", "you can roll back web"),
        (
            "drain web-3",
            "no such pod at 14:00:10; choose web-1 or web-2",
        ),
        ("scale db to 2", "name a service: web"),
        ("scale to 21", "from 0 to 20"),
        ("shed 101%", "from 0 to 100"),
        ("shed 50% of /books/:id", "one literal path"),
        ("shed 50% of /books/*", "one literal path"),
        ("shed 50% of /books,/cart", "one literal path"),
        ("restart web #1", "`restart POD`"),
        ("flag fallbak on", "choose fallback"),
        ("restart 14:00:20", "as in `at 14:00:10`"),
        ("restart at 14:00:60", "as in `at 14:00:10`"),
        ("restart at 14:00:09", "can't act before 14:00:10"),
        ("restart at 14:15", "the replay ends at 14:00:39"),
        (&"restart\n".repeat(21), "at most 20 actions"),
    ] {
        let error = inspect("today", action).unwrap_err();
        assert!(error.contains(why), "{action}: {error}");
    }
    let error = inspect("tomorrow", "").unwrap_err();
    assert!(error.ends_with("choose today or sum"), "{error}");
}

#[test]
fn a_failed_assertion_still_leaves_evidence() {
    let [dashboard, _] = inspect("sum", "").unwrap();
    let objective = &dashboard["objectives"][0];
    assert_eq!(objective["objective"], "Sums add up");
    assert_eq!(objective["met"], false);
    assert!(failure(|| incident(b"").check("sum")).is_some());
}

#[test]
fn a_required_mitigation_must_work_however_the_file_is_saved() {
    let check = |file: &[u8]| failure(|| incident(file).check("today"));
    let text = "\u{feff}# My plan\r\nDrain WEB-1 AT 14:00:12 # the bad pod\r\n";
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!((check(text.as_bytes()), check(&utf16)), (None, None));
    for (file, why) in [
        ("# Nothing yet", "hasn't been mitigated"),
        ("drain web-2", "objective missed"),
        (
            "drain web-1\n\ndrain web-1",
            "mitigation.txt, line 3: there is no",
        ),
    ] {
        let message = check(file.as_bytes()).unwrap();
        assert!(message.contains(why), "{file}: {message}");
    }
}

#[test]
fn the_seed_selects_a_cause() {
    let causes = ['a', 'b', 'c'];
    assert_eq!(cause("\u{feff}# Seed\r\n3001\r\n".as_bytes(), &causes), 'b');
    let message = failure(|| assert_eq!(cause(b"many", &causes), 'a'));
    assert!(message.unwrap().contains("must contain a number"));
}

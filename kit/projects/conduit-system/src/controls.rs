//! The HTTP API with which the learner starts and ends outages and traffic in `backlings serve`.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use fault_injection::balancer::Balancer;
use fault_injection::fake::{Call, Fake, Reply};
use http_tests::{json, lock};

use crate::output::{print_as, print_call};
use crate::{moderate, notify};

const TRAFFIC: &str = "/traffic";
const MODERATION_OUTAGE: &str = "/outages/moderation";
const NOTIFIER_OUTAGE: &str = "/outages/notifier";

/// Whether each switch is on, by its path.
type Switches = BTreeMap<&'static str, bool>;

/// A set of switches. `PUT` turns one on, and `DELETE` turns it off.
pub struct Controls {
    switches: Arc<Mutex<Switches>>,
    /// Gives the API a URL that survives restarts.
    entrance: Balancer,
    _api: Fake,
}

impl Controls {
    /// Listens on `port`, or on a free port if that one is taken.
    pub fn start(port: u16) -> Self {
        let switches = [TRAFFIC, MODERATION_OUTAGE, NOTIFIER_OUTAGE].map(|path| (path, false));
        let switches = Arc::new(Mutex::new(Switches::from(switches)));
        let shared = switches.clone();
        let api = Fake::start("controls", move |call| handle(&mut lock(&shared), call));
        let entrance = Balancer::start_on(port).unwrap_or_else(|_| Balancer::start());
        entrance.add("controls", api.address());
        Self {
            switches,
            entrance,
            _api: api,
        }
    }

    /// Starts a moderation service that prints its calls and can have an outage.
    pub fn moderator(&self) -> Fake {
        self.fake("moderation", MODERATION_OUTAGE, moderate)
    }

    /// Starts a notification service that prints its calls and can have an outage.
    pub fn notifier(&self) -> Fake {
        self.fake("notifier", NOTIFIER_OUTAGE, notify)
    }

    pub fn is_traffic_on(&self) -> bool {
        lock(&self.switches)[TRAFFIC]
    }

    pub fn print_usage(&self) {
        println!("To simulate users or an outage, run these. Use DELETE to end each one.");
        for path in [TRAFFIC, MODERATION_OUTAGE, NOTIFIER_OUTAGE] {
            println!("curl -X PUT http://{}{path}", self.entrance.address());
        }
    }

    fn fake(&self, name: &'static str, outage: &'static str, script: fn(&Call) -> Reply) -> Fake {
        let switches = self.switches.clone();
        Fake::start(name, move |call| {
            let reply = if lock(&switches)[outage] {
                Reply::status(503)
            } else {
                script(call)
            };
            print_call(name, call, &reply);
            reply
        })
    }
}

fn handle(switches: &mut Switches, call: &Call) -> Reply {
    let (status, body) = match (call.method(), switches.get_mut(call.path())) {
        (method @ ("PUT" | "DELETE"), Some(is_on)) => {
            *is_on = method == "PUT";
            let state = if *is_on { "on" } else { "off" };
            print_as("controls", &format!("{} is {state}", call.path()));
            (200, json!(switches))
        }
        ("GET", _) if call.path() == "/" => (200, json!(switches)),
        (_, switch) => {
            let status = if switch.is_some() { 405 } else { 404 };
            let paths = Vec::from_iter(switches.keys().copied()).join(", ");
            let error = format!("send PUT or DELETE to one of {paths}");
            (status, json!({"error": error}))
        }
    };
    Reply::Respond(status, format!("{body}\n"))
}

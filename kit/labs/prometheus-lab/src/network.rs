//! An HTTP proxy that plays every target and receiver.

use std::collections::BTreeMap;
use std::io::{self, BufReader};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::{mem, thread};

use http_tests::wire::http::{header, read_any_request_head, read_body};
use serde_json::Value;
use sim_common::yaml;
use subprocess::lock;

use crate::http::{self, Response};
use crate::services::{OUTAGES, Services};
use crate::time::Speed;
use crate::{Alert, nearby_port};

pub(crate) const ALERTMANAGER: &str = "alertmanager:9093";
/// The usual example configuration scrapes Prometheus itself.
pub(crate) const PROMETHEUS: [&str; 2] = ["prometheus:9090", "localhost:9090"];

const WEBHOOKS: [&str; 5] = [
    "http://pager:8080/shop",
    "http://pager:8080/payments",
    "http://pager:8080/parcels",
    "http://tickets:8080/alerts",
    HEARTBEAT,
];
const HEARTBEAT: &str = "http://heartbeat:8080/parcels";

/// As for Conduit's outages, so that the default port 8080 gives 8085.
const PORT_OFFSET: u16 = 5;

/// The lab's hosts. On port 8080, they are `shop-1` to `shop-3`, `payments`, and the receivers
/// `pager`, `tickets` and `heartbeat`.
#[derive(Clone)]
pub struct Network {
    address: SocketAddr,
    state: Arc<Mutex<State>>,
}

/// An alert that a webhook has received.
#[derive(Clone, Debug)]
pub struct Delivery {
    /// The webhook's URL.
    pub url: String,
    /// The alert's labels.
    pub alert: Alert,
    /// The alert's annotations, with their templates expanded.
    pub annotations: Value,
    /// Whether the notification says that the alert is over.
    pub is_resolved: bool,
}

struct State {
    services: Services,
    /// Where the lab's own Prometheus and Alertmanager, and a project's replicas, really listen.
    servers: BTreeMap<String, SocketAddr>,
    deliveries: Vec<Delivery>,
    /// The webhook that prints notifications during `backlings serve`.
    terminal: Option<SocketAddr>,
    /// The alerts in the last heartbeat that was printed.
    heartbeat: Vec<Alert>,
    /// The outages that the learner can start.
    outages: Vec<&'static str>,
}

struct Request {
    method: String,
    /// The URL without its query.
    url: String,
    content_type: String,
    body: String,
}

impl Network {
    pub(crate) fn start(speed: Speed) -> Self {
        let port = nearby_port(PORT_OFFSET).unwrap_or(0);
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))
            .expect("the tests can listen on loopback");
        let network = Self {
            address: listener.local_addr().expect("a listener has an address"),
            state: Arc::new(Mutex::new(State {
                services: Services::new(speed),
                servers: BTreeMap::new(),
                deliveries: Vec::new(),
                terminal: None,
                heartbeat: Vec::new(),
                outages: OUTAGES.into(),
            })),
        };

        let proxy = network.clone();
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let proxy = proxy.clone();
                thread::spawn(move || proxy.handle(&client));
            }
        });
        network
    }

    /// Takes down a host such as `shop-1`. With `errors`, half of the shop's requests fail instead.
    pub fn start_outage(&self, name: &str) {
        assert!(OUTAGES.contains(&name), "there is no outage named {name}");
        self.set_outage(name, true);
    }

    pub(crate) fn set_outage(&self, name: &str, is_active: bool) {
        self.state().services.set_outage(name, is_active);
    }

    pub(crate) fn has_outage(&self, name: &str) -> bool {
        self.state().services.has_outage(name)
    }

    /// Replaces the outages that the learner can start.
    pub(crate) fn offer_outages(&self, names: &[&'static str]) {
        self.state().outages = names.into();
    }

    /// Returns what the webhooks have received, oldest first.
    pub fn deliveries(&self) -> Vec<Delivery> {
        self.state().deliveries.clone()
    }

    pub(crate) fn proxy_url(&self) -> String {
        format!("http://{}", self.address)
    }

    pub(crate) fn add_server(&self, name: &str, address: SocketAddr) {
        self.state().servers.insert(name.into(), address);
    }

    pub(crate) fn print_notifications_with(&self, webhook: SocketAddr) {
        self.state().terminal = Some(webhook);
    }

    pub(crate) fn has_delivered(&self, alert: &Alert, url: &str) -> bool {
        let deliveries = &self.state().deliveries;
        deliveries
            .iter()
            .any(|it| it.url == url && it.alert == *alert)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    fn handle(&self, client: &TcpStream) -> io::Result<()> {
        let mut reader = BufReader::new(client);
        let (method, target, headers) = read_any_request_head(&mut reader)?;
        let body = read_body(&mut reader, &headers)?.unwrap_or_default();
        let request = Request {
            method,
            url: target.split('?').next().unwrap_or_default().into(),
            content_type: header(&headers, "content-type")
                .unwrap_or(http::JSON)
                .into(),
            body: String::from_utf8_lossy(&body).into_owned(),
        };
        self.respond(&request, &target).write(client)
    }

    /// The servers only quote the status, so its reason says what a real network would have said.
    fn respond(&self, request: &Request, target: &str) -> Response {
        let refused = || Response::new("502 Connection Refused", "Connection refused\n");
        if request.method == "CONNECT" {
            return Response::new("502 No Host In This Lab Uses HTTPS", "");
        }
        // Without a host, this is a request to the proxy itself.
        let Some((address, path)) = split_url(&request.url) else {
            return self.control(&request.method, &request.url);
        };
        let (host, port) = address.rsplit_once(':').unwrap_or((address, "80"));
        if self.has_outage(host) {
            return refused();
        }

        let server = self.state().servers.get(address).copied();
        if let Some(server) = server {
            let path_and_query = split_url(target).map_or(path, |(_, rest)| rest);
            let response = http::send_as(
                &request.content_type,
                server,
                &request.method,
                path_and_query,
                &request.body,
            );
            return response.unwrap_or_else(|_| refused());
        }

        let response = match host {
            "chaos" => Some(self.control(&request.method, path)),
            "pager" | "tickets" | "heartbeat" if port == "8080" => Some(self.notify(request)),
            "shop-1" | "shop-2" | "shop-3" | "payments" if port == "8080" => {
                self.state().services.respond(host, path)
            }
            "pager" | "tickets" | "heartbeat" => None,
            "shop-1" | "shop-2" | "shop-3" | "payments" => None,
            "alertmanager" | "prometheus" | "localhost" => None,
            _ => Some(Response::new(
                "502 No Such Host",
                "No such host. This lab only reaches its own hosts.\n",
            )),
        };
        response.unwrap_or_else(refused)
    }

    fn notify(&self, request: &Request) -> Response {
        if !WEBHOOKS.contains(&request.url.as_str()) {
            return Response::not_found();
        }
        let Ok(notification) = serde_json::from_str::<Value>(&request.body) else {
            return Response::new("400 Bad Request", "Expected a notification in JSON\n");
        };

        let terminal = self.state().terminal;
        if let Some(terminal) = terminal {
            if request.url != HEARTBEAT || self.is_new_heartbeat(&notification) {
                http::send(terminal, "POST", "/", &request.body).ok();
            }
        } else {
            let alerts = yaml::list(&notification["alerts"]).into_iter();
            let deliveries = alerts.map(|alert| Delivery {
                url: request.url.clone(),
                alert: Alert::from_json(alert),
                annotations: alert["annotations"].clone(),
                is_resolved: alert["status"] == "resolved",
            });
            self.state().deliveries.extend(deliveries);
        }
        Response::ok("")
    }

    /// A heartbeat repeats every few seconds, which would push the pages off the screen.
    fn is_new_heartbeat(&self, notification: &Value) -> bool {
        let alerts = yaml::list(&notification["alerts"]).into_iter();
        let alerts = Vec::from_iter(alerts.map(Alert::from_json));
        mem::replace(&mut self.state().heartbeat, alerts.clone()) != alerts
    }

    /// Starts or ends an outage, with the same requests as Conduit's paging drill.
    fn control(&self, method: &str, path: &str) -> Response {
        let name = path.strip_prefix("/outages/").unwrap_or_default();
        let outages = self.state().outages.clone();
        if !outages.contains(&name) || !["PUT", "DELETE"].contains(&method) {
            let names = outages.join(", ");
            let usage = format!("Use PUT or DELETE on /outages/NAME, with one of: {names}.\n");
            return Response::new("404 Not Found", usage);
        }

        let is_active = method == "PUT";
        self.set_outage(name, is_active);
        Response::ok(describe_outage(name, is_active) + "\n")
    }
}

/// Says that an outage has just started or ended.
pub(crate) fn describe_outage(name: &str, is_active: bool) -> String {
    let verb = if is_active { "started" } else { "ended" };
    format!("The outage `{name}` has {verb}.")
}

/// Returns the host with its port, and the path.
fn split_url(url: &str) -> Option<(&str, &str)> {
    let rest = url.strip_prefix("http://")?;
    Some(rest.find('/').map_or((rest, "/"), |at| rest.split_at(at)))
}

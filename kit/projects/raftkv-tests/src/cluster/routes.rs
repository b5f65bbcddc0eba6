//! The gateway's endpoints.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::json;
use subprocess::lock;

use super::client::{Client, Failure};
use super::http::{Request, Response, percent_decode};
use super::nodes::{Cluster, Nodes};
use crate::Stage;
use crate::protocol::{Node, Op, name};

const ENDPOINTS: &str = "the endpoints are GET, PUT and POST /kv/KEY or /nodes/ID/kv/KEY, \
    GET /nodes, and POST /nodes/ID/ACTION, where ACTION is kill, restart, disconnect or reconnect";

pub(super) struct Gateway {
    cluster: Cluster,
    stage: Stage,
    /// Clients are reused, because the nodes keep a session for each one forever.
    idle_clients: Mutex<Vec<Client>>,
    client_count: AtomicUsize,
}

impl Gateway {
    pub fn new(cluster: Cluster, stage: Stage) -> Self {
        Self {
            cluster,
            stage,
            idle_clients: Mutex::default(),
            client_count: AtomicUsize::new(0),
        }
    }

    pub fn route(&self, Request { method, path, body }: Request) -> Response {
        if let Some(key) = path.strip_prefix("/kv/") {
            return self.access(None, &method, key, body);
        }
        match (
            method.as_str(),
            &path.splitn(5, '/').collect::<Vec<_>>()[..],
        ) {
            ("GET", ["", "nodes"]) => self.list_nodes(),
            ("POST", ["", "nodes", id, action]) => {
                self.with_node(id, |node| self.control(node, action))
            }
            (_, ["", "nodes", id, "kv", key]) => {
                self.with_node(id, |node| self.access(Some(node), &method, key, body))
            }
            _ => Response::error(404, ENDPOINTS),
        }
    }

    fn with_node(&self, id: &str, respond: impl FnOnce(Node) -> Response) -> Response {
        match (0..self.cluster.size).find(|&node| name(node) == id) {
            Some(node) => respond(node),
            None => Response::error(404, "there is no such node; see GET /nodes"),
        }
    }

    /// Reads or writes a key at `node`, or else at the leader.
    fn access(&self, node: Option<Node>, method: &str, key: &str, body: String) -> Response {
        let Some(key) = percent_decode(key) else {
            return Response::error(400, "the key must be percent-encoded UTF-8");
        };
        match method {
            "GET" => self.execute(node, &Op::Get(key)),
            "PUT" => self.execute(node, &Op::Put(key, body)),
            "POST" => self.execute(node, &Op::Append(key, body)),
            _ => Response::error(404, ENDPOINTS),
        }
    }

    fn execute(&self, node: Option<Node>, op: &Op) -> Response {
        if self.stage == Stage::Election {
            return Response::error(501, "a cluster serves requests from raftkv_replication on");
        }
        let mut client = lock(&self.idle_clients).pop().unwrap_or_else(|| {
            let number = self.client_count.fetch_add(1, Ordering::Relaxed) + 1;
            Client::new(number, self.stage >= Stage::Clients)
        });
        let result = match node {
            Some(node) => client.call_node(&self.cluster, node, op),
            None => client.call(&self.cluster, op),
        };
        lock(&self.idle_clients).push(client);
        match result {
            Ok((node, value)) => Response::ok(json!({ "node": name(node), "value": value })),
            Err(Failure::Down) => Response::error(503, "this node is down"),
            Err(Failure::Redirected(leader)) => {
                let leader = leader.map_or("unknown".into(), name);
                Response::error(421, &format!("not_leader, and the leader is {leader}"))
            }
            Err(Failure::NoLeader) => Response::error(503, "no running node is the leader"),
            Err(Failure::NoReply) if op.value().is_none() => Response::error(504, "timed out"),
            Err(Failure::NoReply) => {
                Response::error(504, "timed out, but the write may still take effect")
            }
        }
    }

    /// Responds with a JSON array that has one node per line.
    fn list_nodes(&self) -> Response {
        let all = 0..self.cluster.size;
        let lines: Vec<_> = self
            .cluster
            .with(|nodes| all.map(|node| nodes.status(node).to_string()).collect());
        Response::ok(format_args!("[{}]", lines.join(",\n ")))
    }

    fn control(&self, node: Node, action: &str) -> Response {
        let act = match action {
            "kill" => Nodes::kill,
            "restart" => Nodes::restart,
            "disconnect" => Nodes::disconnect,
            "reconnect" => Nodes::reconnect,
            _ => return Response::error(404, ENDPOINTS),
        };
        Response::ok(self.cluster.with(move |nodes| {
            act(nodes, node);
            nodes.status(node)
        }))
    }
}

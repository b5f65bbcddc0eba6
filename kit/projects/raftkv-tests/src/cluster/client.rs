//! A client of the cluster, which follows the leader and retries.

use std::thread;
use std::time::{Duration, Instant};

use super::nodes::Cluster;
use crate::protocol::{Node, Op, Reply, RequestId};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(1);
const RETRY_DELAY: Duration = Duration::from_millis(20);

/// Why a request has no result.
#[derive(Debug, PartialEq)]
pub(super) enum Failure {
    /// Every node that was tried was down, or rejected the request at once.
    NoLeader,
    /// A node accepted the request, so a write may have taken effect, or still may.
    NoReply,
    /// The only node that was asked is down.
    Down,
    /// The only node that was asked replied with `not_leader`, and named this leader.
    Redirected(Option<Node>),
}

pub(super) struct Client {
    id: RequestId,
    /// The node to try next.
    node: Node,
    /// Whether the nodes recognize a retry. Otherwise, they must never see a `seq` twice.
    has_session: bool,
}

impl Client {
    pub fn new(number: usize, has_session: bool) -> Self {
        let id = RequestId {
            client: format!("c{number}"),
            seq: 0,
        };
        Self {
            id,
            node: 0,
            has_session,
        }
    }

    /// Returns the node that replied, and the result.
    pub fn call(&mut self, cluster: &Cluster, op: &Op) -> Result<(Node, Option<String>), Failure> {
        let deadline = Instant::now() + REQUEST_TIMEOUT;
        let mut failure = Failure::NoLeader;
        self.id.seq += 1;
        while Instant::now() < deadline {
            let node = self.node;
            let (reply, was_accepted) = self.attempt(cluster, op);
            self.node = match reply {
                Some(Reply::Value(value)) => return Ok((node, value)),
                Some(Reply::NotLeader(Some(leader))) if leader != node => leader,
                _ => (node + 1) % cluster.size,
            };
            if was_accepted {
                failure = Failure::NoReply;
            }
            if !self.has_session {
                // Another attempt could execute the write twice.
                if was_accepted && op.value().is_some() {
                    break;
                }
                self.id.seq += 1;
            }
            thread::sleep(RETRY_DELAY);
        }
        Err(failure)
    }

    /// Like [`Client::call`], but only asks `node`, once.
    pub fn call_node(
        &mut self,
        cluster: &Cluster,
        node: Node,
        op: &Op,
    ) -> Result<(Node, Option<String>), Failure> {
        self.id.seq += 1;
        self.node = node;
        match self.attempt(cluster, op) {
            (Some(Reply::Value(value)), _) => Ok((node, value)),
            (Some(Reply::NotLeader(leader)), _) => Err(Failure::Redirected(leader)),
            (None, true) => Err(Failure::NoReply),
            (None, false) => Err(Failure::Down),
        }
    }

    /// Returns the reply, if any, and whether the node went to work instead of replying at once.
    fn attempt(&self, cluster: &Cluster, op: &Op) -> (Option<Reply>, bool) {
        let (node, id, op) = (self.node, self.id.clone(), op.clone());
        let sent = cluster.with(move |nodes| {
            let replies = nodes.request(node, &id, &op)?;
            Some((replies.try_recv().ok(), replies))
        });
        match sent {
            None => (None, false),
            Some((Some(reply), _)) => (Some(reply), false),
            Some((None, replies)) => (replies.recv_timeout(ATTEMPT_TIMEOUT).ok(), true),
        }
    }
}

#[cfg(all(test, unix))]
mod tests {
    use std::process::Command;

    use super::*;

    /// `n1` redirects to `n3`, which replies with the `seq` that it got.
    fn redirecting_node() -> Command {
        let script = r#"read -r start; echo {}
        while read -r line; do
            seq=${line#*'"seq":'}; seq=${seq%%,*}
            case $start in
                *'"id":"n1"'*) result='"error":"not_leader","leader":"n3"';;
                *) result="\"value\":\"$seq\"";;
            esac
            printf '{"reply":[{"client":"c1","seq":%s,%s}]}\n' "$seq" "$result"
        done"#;
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        command
    }

    #[test]
    fn a_request_for_one_node_does_not_follow_the_leader() {
        let cluster = Cluster::start(3, redirecting_node);
        cluster.with(|nodes| nodes.kill(2));
        let ask = |node| Client::new(1, true).call_node(&cluster, node, &Op::get("x"));
        assert_eq!(ask(0), Err(Failure::Redirected(Some(2))));
        assert_eq!(ask(1), Ok((1, Some("1".into()))));
        assert_eq!(ask(2), Err(Failure::Down));
    }

    #[test]
    fn a_redirected_request_only_keeps_its_seq_in_a_session() {
        let cluster = Cluster::start(3, redirecting_node);
        let get = Op::Get("x".into());
        for (has_session, seq) in [(true, "1"), (false, "2")] {
            let result = Client::new(1, has_session).call(&cluster, &get);
            assert_eq!(result, Ok((2, Some(seq.into()))));
        }
    }
}

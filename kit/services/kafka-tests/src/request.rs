//! Decodes the settings that a client reveals in its requests.

use kafka_protocol::messages::{ApiKey, JoinGroupRequest, ProduceRequest, RequestHeader};
use kafka_protocol::protocol::{Decodable, Message};

/// A request that a [`Proxy`](crate::Proxy) has received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// A producer writes records.
    Produce {
        /// How many replicas must store them: 0, 1, or -1 for all that are in sync.
        acks: i16,
    },
    /// A consumer joins a group with the classic protocol.
    JoinGroup {
        /// The group's ID.
        group: String,
        /// How long the coordinator waits for a heartbeat.
        session_timeout_ms: i32,
    },
    /// A consumer keeps its session alive.
    Heartbeat,
    /// A consumer leaves its group.
    LeaveGroup,
}

impl Request {
    /// Returns `None` for any other type of request.
    pub(crate) fn decode(header: &RequestHeader, body: &[u8]) -> Option<Self> {
        match ApiKey::try_from(header.request_api_key).ok()? {
            ApiKey::Produce => {
                let request: ProduceRequest = decode_body(header, body)?;
                Some(Self::Produce { acks: request.acks })
            }
            ApiKey::JoinGroup => {
                let request: JoinGroupRequest = decode_body(header, body)?;
                Some(Self::JoinGroup {
                    group: request.group_id.to_string(),
                    session_timeout_ms: request.session_timeout_ms,
                })
            }
            ApiKey::Heartbeat => Some(Self::Heartbeat),
            ApiKey::LeaveGroup => Some(Self::LeaveGroup),
            _ => None,
        }
    }
}

fn decode_body<R: Decodable + Message>(header: &RequestHeader, mut body: &[u8]) -> Option<R> {
    // A version that is newer than kafka-protocol often only adds error codes.
    let version = header.request_api_version.min(R::VERSIONS.max);
    R::decode(&mut body, version).ok()
}

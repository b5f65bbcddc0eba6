//! The state machine. The same requests in the same order lead to the same state.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::protocol::{Op, Request};

#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Store {
    values: BTreeMap<String, String>,
    sessions: BTreeMap<String, Session>,
}

/// A client's latest request. One is enough, because a client has only one outstanding.
#[derive(Clone, Debug, Deserialize, Serialize)]
struct Session {
    seq: u64,
    result: Option<String>,
}

impl Store {
    /// Runs a request unless it is a duplicate, and returns whether it ran.
    pub fn execute_once(&mut self, request: &Request) -> bool {
        let session = self.sessions.get(&request.client);
        if session.is_some_and(|session| request.seq <= session.seq) {
            return false;
        }
        let session = Session {
            seq: request.seq,
            result: self.execute(request),
        };
        self.sessions.insert(request.client.clone(), session);
        true
    }

    /// Returns the result of a request, if it is the latest one that its client has had executed.
    pub fn cached_result(&self, request: &Request) -> Option<Option<String>> {
        let session = self.sessions.get(&request.client)?;
        (session.seq == request.seq).then(|| session.result.clone())
    }

    fn execute(&mut self, request: &Request) -> Option<String> {
        match request.op {
            Op::Get => self.values.get(&request.key).cloned(),
            Op::Put => {
                self.values
                    .insert(request.key.clone(), request.value.clone());
                None
            }
            Op::Append => {
                let value = self.values.entry(request.key.clone()).or_default();
                value.push_str(&request.value);
                Some(value.clone())
            }
        }
    }
}

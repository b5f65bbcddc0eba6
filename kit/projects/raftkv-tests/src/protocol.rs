//! The lines of JSON that a node reads and writes.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Map, Value, json};

/// A node's number. Node 0 has the ID `n1`.
pub type Node = usize;

/// The keys and values that survive a node's restart.
pub(crate) type Storage = BTreeMap<String, String>;

/// Returns a node's ID in the protocol.
pub(crate) fn name(node: Node) -> String {
    format!("n{}", node + 1)
}

/// An operation on the key-value store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    /// Reads a key.
    Get(String),
    /// Sets a key to a value.
    Put(String, String),
    /// Adds a suffix to a key's value.
    Append(String, String),
}

impl Op {
    /// Returns an [`Op::Get`].
    pub fn get(key: &str) -> Self {
        Self::Get(key.into())
    }

    /// Returns an [`Op::Put`].
    pub fn put(key: &str, value: &str) -> Self {
        Self::Put(key.into(), value.into())
    }

    /// Returns an [`Op::Append`].
    pub fn append(key: &str, suffix: &str) -> Self {
        Self::Append(key.into(), suffix.into())
    }

    pub(crate) fn key(&self) -> &str {
        match self {
            Self::Get(key) | Self::Put(key, _) | Self::Append(key, _) => key,
        }
    }

    /// Returns the value of a write.
    pub(crate) fn value(&self) -> Option<&str> {
        match self {
            Self::Get(_) => None,
            Self::Put(_, value) | Self::Append(_, value) => Some(value),
        }
    }

    pub(crate) fn verb(&self) -> &'static str {
        match self {
            Self::Get(_) => "get",
            Self::Put(..) => "put",
            Self::Append(..) => "append",
        }
    }
}

/// Identifies a request. A retry has the same ID.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RequestId {
    pub client: String,
    pub seq: u64,
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", self.client, self.seq)
    }
}

/// One line of a node's input.
pub(crate) enum Event<'a> {
    Start {
        node: Node,
        nodes: usize,
        storage: &'a Storage,
    },
    Request(&'a RequestId, &'a Op),
    /// The body is JSON text.
    Message {
        from: Node,
        body: &'a str,
    },
    Timer,
}

impl Event<'_> {
    /// Returns the event's line, without the newline.
    pub fn to_line(&self, now: u64, random: u32) -> String {
        let (kind, fields) = match self {
            Self::Start {
                node,
                nodes,
                storage,
            } => {
                let (id, storage) = (name(*node), json!(storage));
                let nodes: Value = (0..*nodes).map(name).collect();
                let fields = format!(r#","id":"{id}","nodes":{nodes},"storage":{storage}"#);
                ("start", fields)
            }
            Self::Request(id, op) => {
                let (client, seq, verb, key) =
                    (json!(id.client), id.seq, op.verb(), json!(op.key()));
                let mut fields =
                    format!(r#","client":{client},"seq":{seq},"op":"{verb}","key":{key}"#);
                if let Some(value) = op.value() {
                    fields += &format!(r#","value":{}"#, json!(value));
                }
                ("request", fields)
            }
            Self::Message { from, body } => (
                "message",
                format!(r#","from":"{}","body":{body}"#, name(*from)),
            ),
            Self::Timer => ("timer", String::new()),
        };
        let line = format!(r#"{{"type":"{kind}","now":{now},"random":{random}{fields}}}"#);
        // JSON allows these in a string, but Node's `readline` or Java's `Scanner` ends a line there.
        ['\u{85}', '\u{2028}', '\u{2029}']
            .into_iter()
            .fold(line, |line, separator| {
                if line.contains(separator) {
                    line.replace(separator, &format!("\\u{:04x}", u32::from(separator)))
                } else {
                    line
                }
            })
    }
}

/// What a node reports that it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It follows a leader, or waits for one.
    Follower,
    /// It asks for votes.
    Candidate,
    /// It has won the election of its term.
    Leader,
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Follower => "follower",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        })
    }
}

/// A node's reply to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The request succeeded with this result.
    Value(Option<String>),
    /// The client should try another node, such as this one.
    NotLeader(Option<Node>),
}

/// One line of a node's output.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Output {
    /// `None` deletes the key.
    pub store: BTreeMap<String, Option<String>>,
    /// Receivers and bodies as JSON text. Sorted by receiver, so that the order in which a node
    /// iterates over its peers doesn't affect a run.
    pub send: Vec<(Node, String)>,
    /// Sorted by request.
    pub reply: Vec<(RequestId, Reply)>,
    pub wake: Option<u64>,
    pub term: Option<u64>,
    pub role: Option<Role>,
    /// Log indexes and their requests.
    pub applied: Vec<(u64, RequestId)>,
}

impl Output {
    /// Parses a line from a cluster of `nodes` nodes. An error says what is wrong with the line.
    pub fn parse(line: &str, nodes: usize) -> Result<Self, String> {
        let fields = match serde_json::from_str(line) {
            Ok(Value::Object(fields)) => fields,
            Ok(_) => return Err("it isn't a JSON object".into()),
            Err(_) if line.trim().is_empty() => return Err("it is empty".into()),
            Err(_) if line.starts_with('\u{feff}') => {
                return Err("it starts with a byte order mark (U+FEFF)".into());
            }
            Err(error) if error.is_eof() => {
                return Err("its JSON is incomplete. The whole object goes on one line".into());
            }
            Err(error) => return Err(format!("it isn't JSON ({error})")),
        };
        let mut output = Self::default();
        for (field, value) in fields {
            match field.as_str() {
                "store" | "send" | "reply" | "wake" | "term" | "role" | "applied"
                    if value.is_null() => {}
                "store" => output.store = store(value)?,
                "send" => output.send = list(&field, value, |it| message(it, nodes))?,
                "reply" => output.reply = list(&field, value, |it| reply(it, nodes))?,
                "applied" => output.applied = list(&field, value, applied)?,
                "wake" => output.wake = Some(number(&field, Some(&value))?),
                "term" => output.term = Some(number(&field, Some(&value))?),
                "role" => output.role = Some(role(&value)?),
                _ => {
                    return Err(format!(
                        "`{field}` isn't one of store, send, reply, wake, term, role and applied"
                    ));
                }
            }
        }
        output.send.sort_by_key(|(to, _)| *to);
        output.reply.sort_by(|a, b| a.0.cmp(&b.0));
        Ok(output)
    }

    /// Makes the line's changes to `storage`.
    pub fn write_to(&self, storage: &mut Storage) {
        for (key, value) in &self.store {
            match value {
                Some(value) => storage.insert(key.clone(), value.clone()),
                None => storage.remove(key),
            };
        }
    }
}

/// Returns whether an invalid line is a message for people, rather than an attempt at a response.
pub(crate) fn is_prose(line: &str) -> bool {
    // This is how various languages print a missing value, or an object that wasn't serialized.
    const VALUES: [&str; 11] = [
        "{",
        "[{",
        "[]",
        "\"",
        "b'",
        "&{",
        "map[",
        "[object ",
        "None",
        "null",
        "undefined",
    ];
    let line = line.trim_start_matches('\u{feff}').trim();
    !line.is_empty() && !VALUES.iter().any(|value| line.starts_with(value))
}

type Object = Map<String, Value>;

fn list<T>(
    field: &str,
    value: Value,
    parse: impl Fn(&Object) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    let wrong = || format!("`{field}` must be an array of objects");
    let item = |item: &Value| {
        parse(item.as_object().ok_or_else(wrong)?).map_err(|error| format!("in `{field}`, {error}"))
    };
    value
        .as_array()
        .ok_or_else(wrong)?
        .iter()
        .map(item)
        .collect()
}

fn store(value: Value) -> Result<BTreeMap<String, Option<String>>, String> {
    let Value::Object(changes) = value else {
        return Err("`store` must be an object".into());
    };
    let change = |(key, value)| match value {
        Value::String(value) => Ok((key, Some(value))),
        Value::Null => Ok((key, None)),
        _ => Err(format!(
            "in `store`, the value of {key:?} must be a string or null"
        )),
    };
    changes.into_iter().map(change).collect()
}

fn message(fields: &Object, nodes: usize) -> Result<(Node, String), String> {
    let body = fields.get("body").ok_or("`body` is missing")?;
    Ok((node("to", fields.get("to"), nodes)?, body.to_string()))
}

fn reply(fields: &Object, nodes: usize) -> Result<(RequestId, Reply), String> {
    let field = |name| fields.get(name).filter(|value| !value.is_null());
    let reply = match (field("error"), field("value")) {
        (None, None) => Reply::Value(None),
        (None, Some(Value::String(value))) => Reply::Value(Some(value.clone())),
        (None, Some(_)) => return Err("`value` must be a string or null".into()),
        (Some(error), _) if error == "not_leader" => {
            let leader = field("leader").map(|id| node("leader", Some(id), nodes));
            Reply::NotLeader(leader.transpose()?)
        }
        (Some(_), _) => return Err("the only `error` is \"not_leader\"".into()),
    };
    Ok((request_id(fields)?, reply))
}

fn applied(fields: &Object) -> Result<(u64, RequestId), String> {
    Ok((number("index", fields.get("index"))?, request_id(fields)?))
}

fn request_id(fields: &Object) -> Result<RequestId, String> {
    let client = fields.get("client").and_then(Value::as_str);
    Ok(RequestId {
        client: client.ok_or("`client` must be a string")?.into(),
        seq: number("seq", fields.get("seq"))?,
    })
}

fn role(value: &Value) -> Result<Role, String> {
    match value.as_str() {
        Some("follower") => Ok(Role::Follower),
        Some("candidate") => Ok(Role::Candidate),
        Some("leader") => Ok(Role::Leader),
        _ => Err("`role` must be \"follower\", \"candidate\" or \"leader\"".into()),
    }
}

fn number(field: &str, value: Option<&Value>) -> Result<u64, String> {
    let number = value.and_then(Value::as_u64);
    number.ok_or_else(|| format!("`{field}` must be an integer that isn't negative"))
}

fn node(field: &str, value: Option<&Value>, nodes: usize) -> Result<Node, String> {
    let id = value.and_then(Value::as_str);
    let node = (0..nodes).find(|&node| id == Some(&name(node)));
    node.ok_or_else(|| format!("`{field}` must be the ID of a node in the cluster"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_is_one_line_of_json() {
        let id = RequestId {
            client: "c1".into(),
            seq: 7,
        };
        let line = Event::Request(&id, &Op::Put("a\"".into(), "b\n".into())).to_line(5, 9);
        assert!(!line.contains('\n'));
        let expected = json!({
            "type": "request", "now": 5, "random": 9, "client": "c1", "seq": 7,
            "op": "put", "key": "a\"", "value": "b\n",
        });
        assert_eq!(serde_json::from_str::<Value>(&line).unwrap(), expected);
    }

    #[test]
    fn unicode_line_separators_are_escaped() {
        let text = "a\u{85}\u{2028}\u{2029}";
        let body = &json!(text).to_string();
        let line = Event::Message { from: 0, body }.to_line(0, 0);
        assert!(line.is_ascii(), "{line}");
        assert_eq!(serde_json::from_str::<Value>(&line).unwrap()["body"], text);
    }

    #[test]
    fn null_fields_count_as_absent() {
        let output = Output::parse(r#"{"send":null,"wake":null}"#, 1);
        assert_eq!(output, Ok(Output::default()));
    }

    #[test]
    fn messages_keep_their_order_for_each_receiver() {
        let line = r#"{"send":[{"to":"n3","body":2},{"to":"n2","body":[]},{"to":"n3","body":1}]}"#;
        let expected = [(1, "[]".into()), (2, "2".into()), (2, "1".into())];
        assert_eq!(Output::parse(line, 3).unwrap().send, expected);
    }

    #[test]
    fn an_error_names_the_field() {
        for (line, expected) in [
            ("hello", "isn't JSON"),
            ("5", "isn't a JSON object"),
            (r#"{"replies":[]}"#, "`replies`"),
            (r#"{"wake":1.5}"#, "`wake`"),
            (r#"{"store":{"term":3}}"#, "\"term\" must be a string"),
            (r#"{"send":[{"to":"n4","body":1}]}"#, "in `send`, `to`"),
            (r#"{"reply":[{"client":"c1"}]}"#, "in `reply`, `seq`"),
        ] {
            let error = Output::parse(line, 3).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}

//! A record holds all the changes of one command, so they are applied together.
//!
//! It is a RESP array with three elements for each change: the key, the value and a state. The
//! state is "deleted", "permanent" or the key's deadline.

use std::io::{self, BufRead};

use crate::resp::{self, Bytes, Reply};
use crate::store::Change;

pub fn encode(changes: &[Change]) -> Bytes {
    let fields = changes.iter().flat_map(|change| match change {
        Change::Put {
            key,
            value,
            deadline,
        } => [
            Reply::Bulk(key.clone()),
            Reply::Bulk(value.clone()),
            Reply::text(&deadline.map_or("permanent".into(), |time| time.to_string())),
        ],
        Change::Delete { key } => [
            Reply::Bulk(key.clone()),
            Reply::text(""),
            Reply::text("deleted"),
        ],
    });
    let mut record = Vec::new();
    Reply::Array(fields.collect())
        .write(&mut record, 2)
        .expect("writing to a Vec can't fail");
    record.into()
}

pub fn read(input: &mut impl BufRead) -> io::Result<Vec<Change>> {
    let fields = resp::read_command(input)?;
    let changes: Option<_> = fields.chunks(3).map(decode).collect();
    changes.ok_or_else(|| resp::invalid("invalid record"))
}

fn decode(fields: &[Bytes]) -> Option<Change> {
    let [key, value, state] = fields else {
        return None;
    };
    let (key, value) = (key.clone(), value.clone());
    let deadline = match &**state {
        b"deleted" => return Some(Change::Delete { key }),
        b"permanent" => None,
        time => Some(resp::parse_int(time)?),
    };
    Some(Change::Put {
        key,
        value,
        deadline,
    })
}

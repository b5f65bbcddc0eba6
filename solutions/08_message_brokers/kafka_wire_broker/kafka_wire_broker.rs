pub mod codec;

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpListener};
use std::ops::Range;
use std::sync::Mutex;

pub const MAX_FRAME: i32 = 1 << 20;

const NO_ERROR: i16 = 0;
const UNSUPPORTED_VERSION: i16 = 35;

// The locations of two fields in a record batch's header.
const BASE_OFFSET: Range<usize> = 0..8;
const RECORD_COUNT: Range<usize> = 57..61;

/// The discriminants are Kafka's error codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    OffsetOutOfRange = 1,
    UnknownTopicOrPartition = 3,
}

/// One partition.
#[derive(Default)]
pub struct Log {
    /// Pairs of (offset after the batch's last record, batch).
    batches: Vec<(i64, Vec<u8>)>,
}

/// The codec builds the Metadata response from these two fields.
pub struct Broker {
    pub addr: SocketAddr,
    pub topics: BTreeMap<String, BTreeMap<i32, Log>>,
}

/// Serves one client. The tests ignore the return value.
pub fn connection(mut stream: impl Read + Write, broker: &Mutex<Broker>) -> io::Result<()> {
    loop {
        let mut length = [0; 4];
        stream.read_exact(&mut length)?;
        let length = i32::from_be_bytes(length);
        // The client controls the length, so check it before allocating.
        if !(0..=MAX_FRAME).contains(&length) {
            return Err(io::ErrorKind::InvalidData.into());
        }

        let mut frame = vec![0; length as usize];
        stream.read_exact(&mut frame)?;
        if let Some(response) = codec::handle(broker, &frame)? {
            let length = (response.len() as i32).to_be_bytes();
            stream.write_all(&[&length[..], &response].concat())?;
        }
    }
}

/// Returns the body of the ApiVersions response.
pub fn api_versions(version: i16) -> Vec<u8> {
    let code = match version {
        0 => NO_ERROR,
        _ => UNSUPPORTED_VERSION,
    };

    // List the versions even after an error, so that a newer client can retry with one of them.
    let mut body = code.to_be_bytes().to_vec();
    body.extend((codec::SUPPORTED.len() as i32).to_be_bytes());
    for number in codec::SUPPORTED.as_flattened() {
        body.extend(number.to_be_bytes());
    }
    body
}

impl Broker {
    /// Given. Creates a broker with these topics and partition counts.
    pub fn new(addr: SocketAddr, topics: &[(&str, i32)]) -> Self {
        let logs = |count| (0..count).map(|p| (p, Log::default())).collect();
        let topics = topics
            .iter()
            .map(|&(name, count)| (name.into(), logs(count)))
            .collect();
        Self { addr, topics }
    }

    pub fn produce(
        &mut self,
        topic: &str,
        partition: i32,
        mut batch: Vec<u8>,
    ) -> Result<i64, Code> {
        let base = self.end(topic, partition)?;
        let count = i32::from_be_bytes(batch[RECORD_COUNT].try_into().expect("four bytes"));
        // The records' offsets are relative to this field, and the CRC doesn't cover it, so the
        // rest of the batch can be stored as it is.
        batch[BASE_OFFSET].copy_from_slice(&base.to_be_bytes());

        let log = self
            .topics
            .get_mut(topic)
            .and_then(|logs| logs.get_mut(&partition))
            .ok_or(Code::UnknownTopicOrPartition)?;
        log.batches.push((base + i64::from(count), batch));
        Ok(base)
    }

    pub fn end(&self, topic: &str, partition: i32) -> Result<i64, Code> {
        let log = self.log(topic, partition)?;
        Ok(log.batches.last().map_or(0, |(end, _)| *end))
    }

    pub fn fetch(
        &self,
        topic: &str,
        partition: i32,
        offset: i64,
        max_bytes: usize,
    ) -> Result<Vec<u8>, Code> {
        if !(0..=self.end(topic, partition)?).contains(&offset) {
            return Err(Code::OffsetOutOfRange);
        }

        // The first batch may start before `offset`. The client skips the earlier records.
        let batches = &self.log(topic, partition)?.batches;
        let first = batches.partition_point(|(end, _)| *end <= offset);

        let mut bytes = Vec::new();
        for (_, batch) in &batches[first..] {
            // Always return the first batch, or one large batch would block the consumer forever.
            if !bytes.is_empty() && bytes.len() + batch.len() > max_bytes {
                break;
            }
            bytes.extend(batch);
        }
        Ok(bytes)
    }

    fn log(&self, topic: &str, partition: i32) -> Result<&Log, Code> {
        self.topics
            .get(topic)
            .and_then(|logs| logs.get(&partition))
            .ok_or(Code::UnknownTopicOrPartition)
    }
}

/// Given. Runs your broker as a standalone server.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
    let listener = TcpListener::bind(format!("127.0.0.1:{port}")).expect("the port is free");
    let addr = listener.local_addr().expect("the listener is bound");
    println!("kcat -b {addr} -L");
    println!("seq 3 | kcat -b {addr} -P -t orders -p 0");
    println!("kcat -b {addr} -C -t orders -e");
    let broker = &Mutex::new(Broker::new(addr, &[("orders", 2)]));
    std::thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            scope.spawn(move || connection(stream, broker));
        }
    });
}

#[cfg(test)]
mod tests;

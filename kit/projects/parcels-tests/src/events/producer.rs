//! Runs the service with a topic of its own.

use std::time::Duration;

use kafka_tests::{Broker, Proxy, StoredRecord, Topic};

use super::topics::{PARTITIONS, Writes, create_topic, list};
use super::waiting::wait_for_kafka;
use crate::grpc::{Call, Client, Code};
use crate::proto::{RecordScanRequest, Scan, ScanStatus};
use crate::report::{check, fail, note, wait};
use crate::requests::scan;
use crate::service::{Env, Service};

/// The delivery timeout in a test that doesn't want it to expire.
const LONG_TIMEOUT: Duration = Duration::from_secs(60);

/// The learner's service, which reaches the broker through a proxy.
pub struct Producer {
    /// The running program.
    pub service: Service,
    /// A gRPC client of the service.
    pub client: Client,
    /// The address in `KAFKA_BROKERS`.
    pub proxy: Proxy,
    /// The topic in `KAFKA_TOPIC`.
    pub topic: Topic,
    env: Env,
}

impl Producer {
    /// Starts the service with a healthy broker.
    #[track_caller]
    pub fn start() -> Self {
        Self::start_with(Writes::Accepted, Env::new())
    }

    /// Starts the service with more variables.
    #[track_caller]
    pub fn start_with(writes: Writes, env: Env) -> Self {
        Self::launch(Proxy::start(Broker::from_env()), writes, env)
    }

    /// Starts the service while the proxy refuses connections.
    #[track_caller]
    pub fn start_during_outage(env: Env) -> Self {
        let proxy = Proxy::start(Broker::from_env());
        note("The broker is down.");
        proxy.refuse();

        Self::launch(proxy, Writes::Accepted, env)
    }

    #[track_caller]
    fn launch(proxy: Proxy, writes: Writes, extra_env: Env) -> Self {
        let topic = create_topic("scans", PARTITIONS, writes);
        let mut env = vec![
            ("KAFKA_BROKERS", proxy.address().to_string()),
            ("KAFKA_TOPIC", topic.name().into()),
            ("KAFKA_TIMEOUT_MS", LONG_TIMEOUT.as_millis().to_string()),
        ];
        env.extend(extra_env);

        let service = Service::start(&env);
        Self {
            client: service.client(),
            service,
            proxy,
            topic,
            env,
        }
    }

    /// Replaces the service with a new process, which has no parcels.
    #[track_caller]
    pub fn restart(&mut self) {
        note("The test restarts the service.");
        self.service = Service::start(&self.env);
        self.client = self.service.client();
    }

    /// Sends a scan, and waits until the call has ended.
    #[track_caller]
    pub fn scan(&self, id: &str, location: &str) -> Call<RecordScanRequest> {
        self.finish(self.client.send(scan(id, ScanStatus::InTransit, location)))
    }

    /// Waits until a call has ended, which takes longer if the producer has to connect.
    #[track_caller]
    pub fn finish(&self, call: Call<RecordScanRequest>) -> Call<RecordScanRequest> {
        wait_for_kafka("RecordScan must respond", || {
            if call.has_ended() {
                return Ok(());
            }
            Err(format!(
                "It's still waiting. Produce requests so far: {}",
                self.proxy.writes()
            ))
        });
        call
    }

    /// Repeats a scan for as long as it fails with `UNAVAILABLE`.
    #[track_caller]
    pub fn scan_until_stored(&self, id: &str, location: &str) -> Scan {
        let expected = "RecordScan must succeed once the broker is healthy";
        wait_for_kafka(expected, || {
            self.scan(id, location).outcome().map_err(|status| {
                check(status.code == Code::Unavailable, expected, &status);
                status.to_string()
            })
        })
    }

    /// Sends a scan, and returns once the proxy holds its record.
    #[track_caller]
    pub fn hold(&self, request: RecordScanRequest) -> Call<RecordScanRequest> {
        note("The proxy holds all writes.");
        self.proxy.hold_writes();
        let earlier_writes = self.proxy.writes();

        let call = self.client.send(request);
        wait_for_kafka("RecordScan must send a record to the broker", || {
            self.check_waiting(&call);
            if self.proxy.writes() == earlier_writes {
                return Err("No Produce request arrived.".into());
            }
            Ok(())
        });
        call
    }

    /// Checks that a call whose record is being held hasn't ended.
    #[track_caller]
    pub fn check_waiting(&self, call: &Call<RecordScanRequest>) {
        let expected = "RecordScan must wait for the broker's acknowledgment";
        if call.has_ended() {
            let status = call.status(expected);
            fail(
                expected,
                format!("It returned {status} before the broker had the record."),
            );
        }
    }

    /// Ends the proxy's fault.
    pub fn resume(&self) {
        note("The proxy forwards everything again.");
        self.proxy.resume();
    }

    /// Waits until the topic has `count` records, and checks that it has no more.
    #[track_caller]
    pub fn records(&self, count: usize) -> Vec<StoredRecord> {
        wait("the service must connect to KAFKA_BROKERS", || {
            self.proxy.has_had_client().then_some(())
        });

        let expected = "the topic must have one record for each accepted scan";
        wait_for_kafka(expected, || {
            let records = self.topic.records();
            let actual = format!("Accepted scans: {count}. {}", list(&records));
            check(records.len() <= count, expected, &actual);

            if records.len() < count {
                return Err(actual);
            }
            Ok(records)
        })
    }
}

//! Runs the Kafka stages for `backlings serve`.

use std::collections::HashSet;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use kafka_tests::{Broker, Proxy, Topic};
use subprocess::{TempDir, lock, poll};

use super::topics::{PARTITIONS, Writes, create_topic, describe, unique_name};
use crate::demo::Demo;
use crate::grpc::{Code, Incoming, Server};
use crate::proto::{NotifyRequest, NotifyResponse};
use crate::service::Service;

const READ_INTERVAL: Duration = Duration::from_millis(300);
const SLOW_CALL: Duration = Duration::from_secs(20);

/// The idempotency keys that the notifier has seen.
type Keys = Arc<Mutex<HashSet<String>>>;

/// Runs the service, and prints the records that it publishes.
pub fn serve_producer() {
    let topic = create_topic("scans", PARTITIONS, Writes::Accepted);
    let proxy = Proxy::start(Broker::from_env());
    let demo = with_topic(&topic, proxy.address());

    let dir = TempDir::create();
    let switch = dir.path().join("outage");
    println!("To cut the service off from the broker, until you remove the file:");
    println!("  touch '{}'", switch.display());
    refuse_while_exists(proxy, switch);

    print_new_records("record", topic);
    demo.run();
}

/// Runs the service, two consumers and a notifier that prints its calls.
pub fn serve_consumers() {
    let topic = create_topic("scans", PARTITIONS, Writes::Accepted);
    let dead_letters = create_topic("dead-letters", 1, Writes::Accepted);
    let demo = with_topic(&topic, Broker::from_env().address());

    println!("To write a poison message, and read the dead letters:");
    println!("  echo p1:hello | {} -P -K:", kcat(&topic));
    println!(r"  {} -C -e -f '%k %h\n'", kcat(&dead_letters));
    println!(
        "Notify rejects a scan in Atlantis, and first takes {} s for one in Antarctica.",
        SLOW_CALL.as_secs()
    );

    let mut env = demo.env().clone();
    env.extend([
        ("ROLE", "consumer".into()),
        ("KAFKA_GROUP", unique_name("notifications")),
        ("KAFKA_DEAD_LETTER_TOPIC", dead_letters.name().into()),
    ]);

    let keys = Keys::default();
    let _consumers = ["A", "B"].map(|name| {
        let keys = keys.clone();
        let notifier = Server::start(0, None, move |call| notify(name, &keys, call));

        let mut env = env.clone();
        env.push(("NOTIFIER_ADDR", notifier.address.to_string()));
        let consumer = Service::spawn_printing(name, &env);

        let pid = consumer.process().pid();
        println!("Stop consumer {name} with `kill {pid}`, or crash it with `kill -9 {pid}`.");
        (consumer, notifier)
    });

    print_new_records("record", topic);
    print_new_records("dead letter", dead_letters);
    demo.run();
}

fn with_topic(topic: &Topic, broker: SocketAddr) -> Demo {
    println!("To list the topic's partitions, and read its records:");
    println!("  {} -L", kcat(topic));
    println!(r"  {} -C -e -f '%p:%o %k %h\n'", kcat(topic));

    Demo::default().with_collector().with_env(vec![
        ("KAFKA_BROKERS", broker.to_string()),
        ("KAFKA_TOPIC", topic.name().into()),
    ])
}

fn kcat(topic: &Topic) -> String {
    format!(
        "kcat -b {} -t {}",
        Broker::from_env().address(),
        topic.name()
    )
}

fn refuse_while_exists(proxy: Proxy, file: PathBuf) {
    thread::spawn(move || {
        loop {
            poll(Duration::MAX, || file.exists().then_some(()));
            proxy.refuse();
            println!("broker: the outage has begun");

            poll(Duration::MAX, || (!file.exists()).then_some(()));
            proxy.resume();
            println!("broker: the outage is over");
        }
    });
}

fn print_new_records(label: &'static str, topic: Topic) {
    thread::spawn(move || {
        let mut printed = HashSet::new();
        loop {
            for stored in topic.records() {
                if printed.insert((stored.partition, stored.offset)) {
                    println!("{label}: {}", describe(&stored));
                }
            }
            thread::sleep(READ_INTERVAL);
        }
    });
}

fn notify(consumer: &str, keys: &Keys, call: Incoming<NotifyRequest>) {
    let is_new = lock(keys).insert(call.request.idempotency_key.clone());
    let kind = if is_new { "a call" } else { "a duplicate" };
    println!(
        "notifier: {kind} from consumer {consumer}: {}",
        call.request
    );

    let location = call
        .request
        .scan
        .as_ref()
        .map(|scan| scan.location.as_str());
    match location {
        Some("Atlantis") => call.fail(Code::InvalidArgument),
        Some("Antarctica") if is_new => {
            thread::spawn(move || {
                thread::sleep(SLOW_CALL);
                call.reply(NotifyResponse {});
            });
        }
        _ => call.reply(NotifyResponse {}),
    }
}

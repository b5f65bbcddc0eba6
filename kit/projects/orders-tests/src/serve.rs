//! Runs a shop for `backlings serve`.

use std::panic::{self, AssertUnwindSafe};

use awssim::http::{self, Request, Response};
use seeded::Rng;
use serde_json::json;

use crate::{Fault, Shop, Stage, model};

/// The arguments of each suggested curl command, with the first stage in which it is useful.
const COMMANDS: [(Stage, &str); 8] = [
    (
        Stage::Api,
        r#"{url}/orders -H 'Idempotency-Key: a' -d '{"card":"visa","items":{"book":2}}'"#,
    ),
    (
        Stage::Payment,
        r#"{url}/orders -H 'Idempotency-Key: b' -d '{"card":"stolen","items":{"pen":1}}'"#,
    ),
    (Stage::Api, "{url}/orders/a"),
    (Stage::Api, "{url}/sim/state"),
    (Stage::Api, "-X POST {url}/sim/random-faults"),
    (Stage::Payment, "-X POST {url}/sim/bank-outage"),
    (Stage::Api, "-X POST {url}/sim/heal"),
    (Stage::Recovery, "-X POST {url}/sim/redrive"),
];

impl Stage {
    /// Serves the shop's API until the process is stopped, and prints every call. After each
    /// request, it delivers all events without waiting for their visibility timeouts.
    pub fn serve(self) {
        panic::set_hook(Box::new(|panic| {
            println!("error: {}", panic.payload_as_str().unwrap_or_default())
        }));
        let shop = self.shop_before_setup();
        shop.trace.is_live.set(true);
        if self > Self::Api {
            attempt(|| shop.run_setup());
        }
        let commands = COMMANDS.iter().filter(|(stage, _)| *stage <= self);
        let commands = Vec::from_iter(commands.map(|(_, it)| format!("curl --noproxy '*' {it}")));
        let mut rng = Rng::new(1);
        let mut respond = |request: &Request| {
            let response = attempt(|| shop.respond(request, &mut rng));
            attempt(|| shop.aws.settle());
            shop.invocations.take();
            shop.deliveries.take();
            response.unwrap_or_else(|| awssim::gateway::refusal(500))
        };
        http::serve(
            &mut respond,
            &Vec::from_iter(commands.iter().map(String::as_str)),
        );
    }
}

/// Keeps serving after something that would fail a test.
fn attempt<T>(action: impl FnOnce() -> T) -> Option<T> {
    panic::catch_unwind(AssertUnwindSafe(action)).ok()
}

impl Shop {
    fn respond(&self, request: &Request, rng: &mut Rng) -> Response {
        let text = match (request.method.as_str(), request.path()) {
            ("GET", "/sim/state") => return Response::new(200, self.summary()),
            ("POST", "/sim/random-faults") => {
                self.inject_random_faults(rng.fork());
                "Some of the next calls will fail or be delayed.\n"
            }
            ("POST", "/sim/bank-outage") => {
                self.intercept(|_, call| {
                    (call.operation == "POST /charges").then_some(Fault::Unavailable)
                });
                "The bank is down.\n"
            }
            ("POST", "/sim/heal") => {
                self.heal();
                "All services work again.\n"
            }
            ("POST", "/sim/redrive") => {
                self.redrive();
                "Any dead letters were moved back to their queues.\n"
            }
            _ => return self.aws.answer(request),
        };
        Response::new(200, text)
    }

    fn summary(&self) -> String {
        let mut text = String::new();
        for (id, order) in self.orders() {
            let reason = order
                .reason
                .map(|it| format!(" ({it})"))
                .unwrap_or_default();
            text += &format!("order {id}: {}{reason}, {:?}\n", order.state, order.items);
        }
        for (sku, product) in model::stock(&self.aws) {
            text += &format!(
                "stock of {sku}: {} at {} cents\n",
                product.available, product.price
            );
        }
        for queue in ["placed", "reserved", "paid", "dead"] {
            let input = json!({"QueueUrl": queue, "AttributeNames": ["All"]});
            let output = self
                .aws
                .sqs("GetQueueAttributes", input)
                .unwrap_or_default();
            let count = output["Attributes"]["ApproximateNumberOfMessages"].as_str();
            text.extend(count.map(|count| format!("queue {queue}: {count} waiting\n")));
        }
        for charge in &self.bank.borrow().charges {
            text += &format!(
                "charge {}: {} cents for order {}\n",
                charge.id, charge.amount, charge.order
            );
        }
        for (key, body) in model::receipts(&self.aws) {
            text += &format!("receipt {key}: {body}\n");
        }
        text
    }
}

pub mod platform;
pub mod saga;

use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::routing::{get, post};
use axum::{Json, Router};
use platform::{Ask, Breaker, Budget, Caller, Platform, Service, Unavailable};
use saga::{Event, Message};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use tokio::time::{Duration, Instant, timeout_at};

/// The timeout for one attempt.
pub const ATTEMPT: Duration = Duration::from_millis(300);
/// The overall timeout for one request or message.
pub const TOTAL: Duration = Duration::from_millis(500);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    Placed,
    Paid,
    Shipped,
    Cancelled,
}

#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct Page {
    pub orders: BTreeMap<u64, Status>,
    pub cents: u64,
}

/// Add the fields that you need. All requests share one `Shop`.
pub struct Shop {
    platform: Platform,
    catalog: (Breaker, Budget),
    bank: (Breaker, Budget),
    /// The read model: each order's status, and its price or 0.
    lines: Mutex<BTreeMap<u64, (Status, u64)>>,
}

impl Shop {
    pub fn new(platform: Platform) -> Self {
        Self {
            platform,
            catalog: Default::default(),
            bank: Default::default(),
            lines: Mutex::default(),
        }
    }

    /// `tokio::time::timeout_at(deadline, future).await` returns `Err` if the deadline passes
    /// first.
    async fn call(
        &self,
        service: Service,
        ask: Ask,
        caller: Caller,
    ) -> Result<Option<u64>, Unavailable> {
        // Each service has its own breaker and budget, so one outage doesn't affect the other
        // service.
        let (breaker, budget) = match service {
            Service::Catalog => &self.catalog,
            Service::Bank => &self.bank,
        };
        budget.deposit();

        for is_retry in [false, true] {
            let now = Instant::now();
            // The budget caps retries, so that they can't multiply the load during an outage.
            if now >= caller.deadline || !breaker.allows() || (is_retry && !budget.withdraw()) {
                break;
            }

            // Look up the service for each attempt, because the last instance may be gone.
            let deadline = caller.deadline.min(now + ATTEMPT);
            let port = self.platform.lookup(service);
            let attempt = self
                .platform
                .send(port, &ask, Caller { deadline, ..caller });
            let result = timeout_at(deadline, attempt)
                .await
                .unwrap_or(Err(Unavailable));
            // `Ok(None)` counts as a success, because a healthy service can say no.
            breaker.record(result.is_ok());
            if result.is_ok() {
                return result;
            }
        }
        Err(Unavailable)
    }

    pub async fn price(&self, item: String, caller: Caller) -> Result<u64, StatusCode> {
        match self.call(Service::Catalog, Ask::Price(item), caller).await {
            Ok(price) => price.ok_or(StatusCode::NOT_FOUND),
            Err(Unavailable) => Err(StatusCode::SERVICE_UNAVAILABLE),
        }
    }

    pub async fn place(&self, item: String, caller: Caller) -> Result<u64, StatusCode> {
        let cents = self.price(item, caller).await?;

        // Payment happens asynchronously, so customers can order even while the bank is down.
        let order = self.platform.new_id();
        self.platform.publish(Message {
            order,
            event: Event::Placed { cents, pieces: 1 },
            correlation: caller.request_id,
            causation: None,
        });
        Ok(order)
    }

    pub async fn pay(&self, id: u64, message: Message) -> Result<(), Unavailable> {
        let order = message.order;
        let (ask, on_success, on_decline) = match message.event {
            Event::Placed { cents, pieces } => (
                Ask::Charge { order, cents },
                Event::Paid { pieces },
                Some(Event::Declined),
            ),
            Event::Cancelled => (Ask::Refund { order }, Event::Refunded, None),
            _ => return Ok(()),
        };
        let caller = Caller {
            request_id: message.correlation,
            deadline: Instant::now() + TOTAL,
        };

        // After a failed call, the charge may have gone through, so it isn't a decline. Return the
        // error, and the bus redelivers the message.
        let response = self.call(Service::Bank, ask, caller).await?;
        if let Some(event) = response.map(|_| on_success).or(on_decline) {
            self.platform.publish(Message {
                event,
                causation: Some(id),
                ..message
            });
        }
        Ok(())
    }

    pub fn project(&self, _id: u64, message: Message) {
        let (status, cents) = match message.event {
            Event::Placed { cents, .. } => (Status::Placed, cents),
            Event::Paid { .. } => (Status::Paid, 0),
            Event::Shipped => (Status::Shipped, 0),
            Event::Cancelled => (Status::Cancelled, 0),
            _ => return,
        };

        // Keeping the maximum gives the same result in any order and with duplicates.
        let mut lines = self.lines.lock().unwrap();
        let line = lines.entry(message.order).or_insert((status, 0));
        let (old_status, old_cents) = *line;
        *line = (old_status.max(status), old_cents.max(cents));
    }

    pub fn page(&self) -> Page {
        let mut page = Page::default();
        for (&order, &(status, cents)) in self.lines.lock().unwrap().iter() {
            page.orders.insert(order, status);
            if status != Status::Cancelled {
                page.cents += cents;
            }
        }
        page
    }
}

/// Given: the gateway. It assigns each request an ID and a deadline.
pub fn router(platform: &Platform) -> Router {
    type Shared = State<Arc<Shop>>;
    fn caller(shop: &Shop, headers: &HeaderMap) -> Caller {
        let number = |name: &str| headers.get(name)?.to_str().ok()?.parse::<u64>().ok();
        let left = number("x-time-left-ms").map_or(TOTAL, Duration::from_millis);
        Caller {
            request_id: number("x-request-id").unwrap_or_else(|| shop.platform.new_id()),
            deadline: Instant::now() + left.min(TOTAL),
        }
    }
    let price = |shop: Shared, Path(item): Path<String>, headers: HeaderMap| async move {
        shop.price(item, caller(&shop, &headers)).await.map(Json)
    };
    let place = |shop: Shared, Path(item): Path<String>, headers: HeaderMap| async move {
        let order = shop.place(item, caller(&shop, &headers)).await;
        order.map(|order| (StatusCode::ACCEPTED, Json(order)))
    };
    let shop = Arc::new(Shop::new(platform.clone()));
    Router::new()
        .route("/prices/{item}", get(price))
        .route("/orders/{item}", post(place))
        .route(
            "/orders",
            get(|shop: Shared| async move { Json(shop.page()) }),
        )
        .with_state(shop.clone())
        .merge(platform.controls(shop))
}

/// Given: serves the shop on a loopback port, with three units in stock.
#[test]
#[ignore = "serves until Ctrl-C"]
fn serve_until_stopped() {
    let platform = Platform::default();
    platform.world().inventory.stock = 3;
    webcall::serve(
        router(&platform),
        &[
            "curl -X POST {url}/faults/bank/hangs {url}/orders/tea {url}/deliver",
            "curl {url}/orders",
            "sleep 2; curl -X POST {url}/faults/bank/none {url}/deliver",
            "curl {url}/orders",
        ],
    );
}

#[cfg(test)]
mod tests;

//! The whole system, with a proxy wherever the game day injects a fault.

use std::sync::{Arc, Mutex};

use conduit_payments::payments_api::SERVICE_TOKEN;
use conduit_payments::processes::{impatient_payments, with_broker};
use conduit_payments::provider::{Fault, Operation, Provider};
use conduit_payments::standby::Standby;
use fault_injection::balancer::Balancer;
use fault_injection::fake::Fake;
use fault_injection::{postgres, tcp};
use http_tests::{Database, Launch, Service, concurrently, lock};
use rabbitmq_tests::Broker;

use crate::history::History;
use crate::plan::Plan;

/// The processes come first, so that they are killed before their dependencies are dropped.
pub struct Cluster {
    pub api: [Service; 2],
    pub worker: Service,
    pub payments: [Service; 2],
    pub provider: Provider,
    /// The provider holds its response to the next call of this operation, and resets this.
    pub provider_trap: Arc<Mutex<Option<Operation>>>,
    pub broker: Broker,
    pub standby: Standby,
    pub standby_link: tcp::Proxy,
    /// Only the first API replica's commits can be held.
    pub conduit_database: ProxiedDatabase,
    pub payments_database: ProxiedDatabase,
    pub history: Arc<History>,
    payments_balancer: Balancer,
    _notifier: Fake,
}

pub struct ProxiedDatabase {
    /// Holds commits. It forwards to `link`.
    pub statements: postgres::Proxy,
    /// Causes outages.
    pub link: tcp::Proxy,
    pub database: Database,
}

impl ProxiedDatabase {
    fn create() -> Self {
        let database = Database::create();
        let link = tcp::Proxy::start(database.address());
        Self {
            statements: postgres::Proxy::start(&database.url_via(link.address())),
            link,
            database,
        }
    }
}

impl Cluster {
    #[track_caller]
    pub fn start(plan: &Plan) -> Self {
        let (conduit, money) = (ProxiedDatabase::create(), ProxiedDatabase::create());
        let (broker, notifier) = (Broker::start(), conduit_system::notifier());
        let (history, provider_trap) = (Arc::default(), Arc::default());
        let provider = scripted_provider(plan, &history, &provider_trap);
        let standby_link = tcp::Proxy::start(Standby::address());
        let payments_balancer = Balancer::start();

        let conduit_url = conduit.database.url_via(conduit.link.address());
        let standby_url = conduit.database.url_via(standby_link.address());
        let payments_url = format!("http://{}", payments_balancer.address());
        let api = |name, url: &str| {
            with_broker(conduit_system::replica(&conduit.database, name), &broker)
                .env("DATABASE_URL", url)
                .env("DATABASE_REPLICA_URL", &standby_url)
                .env("REPLICA_POLL_MS", "50")
                .env("PAYMENTS_URL", &payments_url)
                .env("SERVICE_TOKEN", SERVICE_TOKEN)
        };
        let payments = |name| {
            with_broker(impatient_payments(&money.database, &provider), &broker)
                .env("DATABASE_URL", money.statements.url())
                .name(name)
        };
        let worker = with_broker(
            conduit_system::worker(&conduit.database, &notifier),
            &broker,
        );
        let [api_a, api_b, worker, payments_a, payments_b] = Launch::start_together([
            api("replica A", conduit.statements.url()),
            api("replica B", &conduit_url),
            worker.env("DATABASE_URL", &conduit_url),
            payments("payments A"),
            payments("payments B"),
        ]);
        let cluster = Self {
            api: [api_a, api_b],
            worker,
            payments: [payments_a, payments_b],
            provider,
            provider_trap,
            broker,
            standby: Standby::lock(&conduit.database),
            standby_link,
            conduit_database: conduit,
            payments_database: money,
            history,
            payments_balancer,
            _notifier: notifier,
        };
        cluster.register_payments();
        cluster
    }

    pub fn processes(&self) -> impl Iterator<Item = &Service> {
        self.payments.iter().chain([&self.worker]).chain(&self.api)
    }

    /// Kills both instances of the payments service if they are running, and starts them again.
    pub fn restart_payments(&self) {
        concurrently(2, |index| self.payments[index].restart());
        self.register_payments();
    }

    /// Points `PAYMENTS_URL` at the instances' current ports.
    pub fn register_payments(&self) {
        for service in &self.payments {
            self.payments_balancer
                .add(service.name(), service.address());
        }
    }
}

/// Starts a provider whose faults depend on the tip, and not on the order in which calls arrive.
fn scripted_provider(
    plan: &Plan,
    history: &Arc<History>,
    trap: &Arc<Mutex<Option<Operation>>>,
) -> Provider {
    let provider = Provider::start();
    provider.set_page_size(20);
    let (history, trap) = (history.clone(), trap.clone());
    provider.on_event(move |line| {
        if let Some((reference, text)) = line.split_once(' ') {
            history.record(reference, text);
        }
    });
    let tips = plan.tips.iter();
    let faults = tips.map(|tip| (tip.method.clone(), tip.provider_faults.clone()));
    let faults: Vec<_> = faults.collect();
    provider.script(move |attempt| {
        if lock(&trap).take_if(|it| *it == attempt.operation).is_some() {
            return Fault::HoldAfter;
        }
        let of_tip = faults.iter().find(|it| it.0 == attempt.payment_method);
        let fault = of_tip.and_then(|it| it.1.get(attempt.number - 1));
        fault.copied().unwrap_or(Fault::None)
    });
    provider
}

//! The payments service alone, with its database and the provider.

use fault_injection::audit::Timeline;
use fault_injection::postgres;
use http_tests::{Database, Launch, Response, Service};

use crate::payments_api::{get_payment, payment_fields, payment_status, put_payment};
use crate::provider::{Attempt, Kind, Provider, Webhook};
use crate::timing::eventually;

pub struct Harness {
    pub service: Service,
    pub provider: Provider,
    pub database: Database,
    pub launch: Launch,
}

impl Harness {
    #[track_caller]
    pub fn start(configure: impl FnOnce(&Database, &Provider) -> Launch) -> Self {
        let (database, provider) = (Database::create(), Provider::start());
        let launch = configure(&database, &provider);
        Self::launch(launch, database, provider)
    }

    /// Also returns the proxy that the service's statements go through.
    #[track_caller]
    pub fn start_proxied(
        configure: impl FnOnce(&Database, &Provider) -> Launch,
    ) -> (postgres::Proxy, Self) {
        let (database, provider) = (Database::create(), Provider::start());
        let proxy = postgres::Proxy::start(&database.url());
        let launch = configure(&database, &provider).env("DATABASE_URL", proxy.url());
        (proxy, Self::launch(launch, database, provider))
    }

    #[track_caller]
    pub fn launch(launch: Launch, database: Database, provider: Provider) -> Self {
        Self {
            service: launch.clone().start(),
            provider,
            database,
            launch,
        }
    }

    /// Starts a second instance with the same configuration.
    #[track_caller]
    pub fn second_instance(&self) -> Service {
        self.launch.clone().name("payments B").start()
    }

    /// Records a new payment.
    #[track_caller]
    pub fn pay(&self, id: &str, payee: &str, amount: i64, method: &str) -> Response {
        self.provider.record(id, "the test sends the payment");
        let request = put_payment(&self.service, id, payment_fields(payee, amount, method));
        request.about("with a new ID").send().expect_status(201)
    }

    /// Waits for the first call about a payment.
    #[track_caller]
    pub fn expect_call(&self, id: &str) -> Attempt {
        let attempt = self.provider.wait_for_attempt(|it| it.reference == id);
        let message = "expected POST /v1/charges with the payment's ID as `reference`";
        attempt.unwrap_or_else(|| self.fail(id, message))
    }

    /// Records a payment of 1000, and waits for its charge, which stays `processing`.
    #[track_caller]
    pub fn prepare(&self, id: &str, payee: &str) {
        self.pay(id, payee, 1000, "pm_processing");
        self.expect_call(id);
    }

    /// Settles a payment's charge at the provider, and returns the webhook that reports it.
    #[track_caller]
    pub fn settle(&self, id: &str) -> Webhook {
        self.provider.settle(id);
        match self.provider.transactions(Kind::Charge, id).first() {
            Some(charge) => charge.webhook(),
            None => self.fail(id, "expected a valid request for a charge"),
        }
    }

    /// Waits until a payment is no longer pending, and checks its status and its charges.
    #[track_caller]
    pub fn expect_settled(&self, id: &str, expected: &str, about: &str) {
        let settled = || payment_status(&self.service, id).filter(|it| it != "pending");
        let status = eventually(settled).or_else(|| payment_status(&self.service, id));
        let status = status.as_deref().unwrap_or("missing");
        self.provider
            .record(id, &format!("the payment is {status}"));
        if status != expected {
            let problem = format!("expected the status {expected}, but the payment is {status}");
            self.fail(id, &format!("{about}: {problem}"));
        }
        let problem = match &self.provider.transactions(Kind::Charge, id)[..] {
            [] => "the payment has settled without a charge",
            [charge] if charge.status.name() == expected => return,
            [_] => "the payment's status differs from its charge's",
            _ => "expected one charge, but the provider has several for this payment",
        };
        self.fail(id, &format!("{about}: {problem}"));
    }

    /// Checks a payment's status right now.
    #[track_caller]
    pub fn expect_status(&self, id: &str, expected: &str, about: &str) {
        let response = get_payment(&self.service, id).about(about).send();
        let response = response.expect_status(200);
        let status = response.string("/payment/status");
        if status != expected {
            self.provider
                .record(id, &format!("the payment is {status}"));
            let problem = format!("expected the status {expected}, but the payment is {status}");
            self.fail(id, &format!("{about}: {problem}"));
        }
    }

    /// Sends the queued webhooks, and resends each one until it is acknowledged.
    #[track_caller]
    pub fn deliver_webhooks(&self, service: &Service) {
        for webhook in self.provider.take_webhooks() {
            let send = || self.provider.send_webhook(&webhook, service.address());
            if eventually(|| send().then_some(())).is_none() {
                let message = "expected a 2xx status for a webhook with a valid signature";
                self.fail(&webhook.reference, message);
            }
        }
    }

    /// Fails the test with the timeline of a payment.
    #[track_caller]
    pub fn fail(&self, id: &str, message: &str) -> ! {
        let (timeline, operation) = (Timeline::new(), format!("the payment {id}"));
        self.provider.add_to(&timeline, &operation, id);
        timeline.fail(&self.service, &operation, message)
    }
}

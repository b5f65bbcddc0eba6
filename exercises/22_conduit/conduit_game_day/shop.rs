//! Makes payments, and edits the provider's books behind the service's back.

use conduit_payments::events::{EXCHANGE, PAYMENTS_QUEUE, REFUND};
use conduit_payments::payments_api::{
    balance, entries, payment_fields, payment_status, put_payment,
};
use conduit_payments::payments_harness::Harness;
use conduit_payments::provider::{Kind, Provider, Status, Transaction};
use conduit_payments::timing::eventually;
use http_tests::{Database, Launch, Service, json};
use rabbitmq_tests::Broker;

/// The payments service alone, with a provider whose webhooks are only sent on request.
pub struct Shop {
    pub service: Service,
    pub provider: Provider,
    pub database: Database,
}

impl Shop {
    #[track_caller]
    pub fn start(configure: impl FnOnce(&Database, &Provider) -> Launch) -> Self {
        Self::new(Harness::start(configure))
    }

    pub fn new(harness: Harness) -> Self {
        Self {
            service: harness.service,
            provider: harness.provider,
            database: harness.database,
        }
    }

    /// Records a payment to Alice.
    #[track_caller]
    pub fn record(&self, id: &str, amount: i64, method: &str) {
        let request = put_payment(&self.service, id, payment_fields("alice", amount, method));
        request.send().expect_status(201);
    }

    /// Records payments of 1000 to Alice, and waits until they have succeeded.
    #[track_caller]
    pub fn pay(&self, ids: &[&str]) {
        ids.iter().for_each(|id| self.record(id, 1000, "pm_ok"));
        ids.iter().for_each(|id| self.wait_for(id, "succeeded"));
    }

    #[track_caller]
    pub fn wait_for(&self, id: &str, status: &str) {
        if eventually(|| payment_status(&self.service, id).filter(|it| it == status)).is_none() {
            let message = format!("expected the status of the payment {id} to become {status}");
            self.service.fail(&message);
        }
    }

    /// Asks for a refund, as the worker does.
    #[track_caller]
    pub fn request_refund(&self, broker: &Broker, id: &str) {
        let body = json!({"id": id}).to_string();
        let is_consuming = || broker.consumers(PAYMENTS_QUEUE).filter(|count| *count > 0);
        if eventually(is_consuming).is_none() || !broker.publish(EXCHANGE, REFUND, body) {
            self.service
                .fail("expected the payments service to consume its queue");
        }
        self.service
            .note(&format!("The test published refund.requested for {id}."));
    }

    /// Adds a succeeded transaction to the provider's books.
    pub fn insert(&self, kind: Kind, reference: &str, amount: i64) -> Transaction {
        self.insert_as(Status::Succeeded, kind, reference, amount)
    }

    pub fn insert_as(
        &self,
        status: Status,
        kind: Kind,
        reference: &str,
        amount: i64,
    ) -> Transaction {
        let charges = self.provider.transactions(Kind::Charge, reference);
        let charge = charges.into_iter().next().filter(|_| kind != Kind::Charge);
        let description = format!("a {} {} of {amount}", status.name(), kind.name());
        self.service
            .note(&format!("The provider got {description} for {reference}."));
        self.provider.insert(Transaction {
            id: String::new(),
            kind,
            reference: reference.into(),
            amount,
            status,
            charge: charge.map(|charge| charge.id),
            payment_method: "pm_ok".into(),
        })
    }

    pub fn remove(&self, kind: Kind, reference: &str) {
        let is_kept = |it: &Transaction| it.kind != kind || it.reference != reference;
        self.provider.with_books(|books| books.retain(is_kept));
        self.service.note(&format!(
            "The provider lost the {} of {reference}.",
            kind.name()
        ));
    }

    #[track_caller]
    pub fn expect_balance(&self, account: &str, expected: i64, about: &str) {
        let get = || balance(&self.service, account);
        if eventually(|| (get() == expected).then_some(())).is_none() {
            let message = format!(
                "{about}: expected {account} to have {expected}, got {}",
                get()
            );
            self.service.fail(&message);
        }
    }

    /// Checks that exactly the payments in `expected` have been charged back in the ledger.
    #[track_caller]
    pub fn expect_chargebacks(&self, expected: &[&str], about: &str) {
        // Once a later payment is visible, a projection that lags has caught up.
        self.pay(&["last"]);
        let find = || {
            let all = entries(&self.service, "alice");
            let is_current = all.iter().any(|entry| entry.reference == "last");
            let chargebacks = all.into_iter().filter(|entry| entry.kind == "chargeback");
            let mut references: Vec<String> = chargebacks.map(|entry| entry.reference).collect();
            references.sort();
            (is_current && references.len() >= expected.len()).then_some(references)
        };
        match eventually(find) {
            Some(found) if found == expected => {}
            found => {
                println!("Alice's chargebacks: {:?}", found.unwrap_or_default());
                let message =
                    format!("{about}: expected chargeback entries for exactly {expected:?}");
                self.service.fail(&message);
            }
        }
    }
}

//! Creates an account with the given resources, and adds those that the learner's `setup` creates.

use std::rc::Rc;
use std::sync::OnceLock;

use awssim::http::Request;
use serde_json::json;

use crate::{Function, Invocation, Shop, Stage};

impl Stage {
    /// Returns a new shop in which `setup` has run. It has 10 each of `book` (1,200 cents), `pen`
    /// (150) and `lamp` (4,999), and the bank declines the card `stolen`.
    pub fn shop(self) -> Rc<Shop> {
        static SETUP_CALLS: OnceLock<Vec<Request>> = OnceLock::new();
        if self == Self::Api {
            return self.shop_before_setup();
        }
        let calls = SETUP_CALLS.get_or_init(|| {
            let first = self.shop_before_setup();
            first.run_setup();
            // The stage that introduces `setup` has separate tests for its parts.
            if self > Self::Events {
                first.expect_mappings();
            }
            first.setup_calls.take()
        });
        let shop = self.shop_before_setup();
        for request in calls {
            shop.aws.answer(request);
        }
        shop
    }

    /// Like [`Stage::shop`], with only the resources that the statements provide.
    pub fn shop_before_setup(self) -> Rc<Shop> {
        let shop = Rc::new(Shop::new(self));
        let aws = &shop.aws;
        for (table, key) in [("orders", "id"), ("stock", "sku")] {
            let definition = json!({
                "TableName": table, "KeySchema": [{"AttributeName": key, "KeyType": "HASH"}],
                "AttributeDefinitions": [{"AttributeName": key, "AttributeType": "S"}],
                "StreamSpecification": {
                    "StreamEnabled": table == "orders", "StreamViewType": "NEW_AND_OLD_IMAGES",
                },
            });
            aws.dynamodb("CreateTable", definition)
                .expect("the account is empty");
        }
        aws.s3("CreateBucket", json!({"Bucket": "receipts"}))
            .expect("the account is empty");
        for function in Function::ALL {
            let shop = Rc::downgrade(&shop);
            aws.function(function.name(), move |_, event| {
                let shop = shop.upgrade().expect("the shop owns the account");
                shop.execute(&Invocation {
                    function,
                    event: event.clone(),
                })
            });
            aws.set_paused(function.name(), function.stage() > self);
        }
        aws.route("POST /orders", Function::PlaceOrder.name());
        aws.route("GET /orders/{id}", Function::GetOrder.name());
        aws.lag_reads();
        for (sku, price) in [("book", 1_200), ("pen", 150), ("lamp", 4_999)] {
            shop.add_stock(sku, 10, price);
        }
        // This makes the initial stock visible to eventually consistent reads.
        aws.advance(1);
        shop.bank.borrow_mut().blocked_cards.insert("stolen".into());
        shop
    }
}

impl Shop {
    /// Invokes `setup`, and returns whether it succeeded.
    pub fn try_setup(&self) -> bool {
        self.aws.invoke(Function::Setup.name(), &json!({})).is_ok()
    }

    /// Invokes `setup`, which must succeed.
    pub fn run_setup(&self) {
        assert!(
            self.try_setup(),
            "setup should succeed when none of its calls gets a fault, but it failed"
        );
    }

    /// Checks that each of this stage's consumers has an event source.
    pub fn expect_mappings(&self) {
        let functions = Function::ALL.into_iter();
        for function in functions.filter(|it| it.has_event_source() && it.stage() <= self.stage) {
            let found = self.aws.lambda(
                "ListEventSourceMappings",
                json!({"FunctionName": function.name()}),
            );
            assert!(
                found.is_ok_and(|it| it["EventSourceMappings"] != json!([])),
                "setup created no event source mapping for {function}"
            );
        }
    }
}

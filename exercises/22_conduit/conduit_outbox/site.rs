//! The API, its workers and the notification service that they call.

use std::thread;
use std::time::Duration;

use conduit_api::{User, create_article, register};
use conduit_system::new_comment;
use fault_injection::audit::Timeline;
use fault_injection::fake::{Call, Fake};
use http_tests::{Database, Launch, Service};

/// How long to watch for a call that must not happen. This is several polling intervals.
pub const QUIET: Duration = Duration::from_millis(100);

/// The lease of [`Site::impatient_worker`].
pub const LEASE: Duration = Duration::from_millis(400);

/// The API with an article by Alice, and the notification service. Bob writes the comments.
pub struct Site {
    pub api: Service,
    pub notifier: Fake,
    pub database: Database,
    pub alice: User,
    pub bob: User,
    pub slug: String,
    pub timeline: Timeline,
}

pub fn operation(text: &str) -> String {
    format!("the comment {text:?}")
}

pub fn is_about(call: &Call, text: &str) -> bool {
    call.json()["body"] == text
}

impl Site {
    #[track_caller]
    pub fn start() -> Self {
        let database = Database::create();
        Self::start_with(
            conduit_system::replica(&database, "API"),
            database,
            conduit_system::notifier(),
        )
    }

    #[track_caller]
    pub fn start_with(api: Launch, database: Database, notifier: Fake) -> Self {
        let api = api.start();
        let [alice, bob] = ["alice", "bob"].map(|name| register(&api, name));
        let slug = create_article(&api, &alice, "Hello", &[]);
        Self {
            api,
            notifier,
            database,
            alice,
            bob,
            slug,
            timeline: Timeline::new(),
        }
    }

    pub fn worker(&self) -> Launch {
        conduit_system::worker(&self.database, &self.notifier)
    }

    /// Configures a worker whose attempts time out and whose leases expire during a test.
    pub fn impatient_worker(&self) -> Launch {
        self.worker()
            .env("NOTIFY_TIMEOUT_MS", "300")
            .env("OUTBOX_LEASE_MS", LEASE.as_millis().to_string())
    }

    #[track_caller]
    pub fn comment(&self, text: &str) {
        let request = new_comment(&self.api, &self.bob, &self.slug, text);
        request
            .about("with a valid comment")
            .send()
            .expect_status(201);
        self.timeline
            .record(&operation(text), "the API responds 201");
    }

    pub fn attempts(&self, text: &str) -> Vec<Call> {
        let calls = self.notifier.calls().into_iter();
        calls.filter(|call| is_about(call, text)).collect()
    }

    #[track_caller]
    pub fn expect_attempt(&self, worker: &Service, text: &str) -> Call {
        let call = self.notifier.wait_for_call(|call| is_about(call, text));
        let message = "expected a notification with the comment's `body`, but none was sent";
        call.unwrap_or_else(|| self.fail(worker, text, message))
    }

    /// Waits until a notification is delivered, and returns its attempts, which must have one key.
    #[track_caller]
    pub fn expect_delivery(&self, worker: &Service, text: &str, about: &str) -> Vec<Call> {
        let is_delivery = |call: &Call| is_about(call, text) && call.succeeded();
        if self.notifier.wait_for_call(is_delivery).is_none() {
            self.fail(
                worker,
                text,
                &format!("{about}: expected the notification to be delivered, but it wasn't"),
            );
        }
        let attempts = self.attempts(text);
        if attempts
            .iter()
            .any(|call| call.key().is_none() || call.key() != attempts[0].key())
        {
            self.fail(
                worker,
                text,
                &format!(
                    "{about}: expected one Idempotency-Key on all attempts for a notification"
                ),
            );
        }
        attempts
    }

    /// Checks that each of the comments has caused one call, and that no more follow.
    #[track_caller]
    pub fn expect_one_attempt_each(
        &self,
        worker: &Service,
        texts: &[impl AsRef<str>],
        about: &str,
    ) {
        let mut texts = texts.iter().map(AsRef::as_ref);
        thread::sleep(QUIET);
        if let Some(text) = texts.find(|text| self.attempts(text).len() > 1) {
            self.fail(
                worker,
                text,
                &format!(
                    "{about}: expected the notification to be sent once, but it was sent again"
                ),
            );
        }
    }

    /// Checks that each of `texts` is delivered if its comment exists, and is never sent otherwise.
    #[track_caller]
    pub fn expect_notifications_for_stored_comments(
        &self,
        worker: &Service,
        texts: &[String],
        about: &str,
    ) {
        let list = self
            .api
            .get(&format!("/api/articles/{}/comments", self.slug));
        let list = list.send().expect_status(200);
        let exists = |text: &&String| {
            list.array("/comments")
                .iter()
                .any(|it| it["body"] == **text)
        };
        let (stored, lost): (Vec<&String>, Vec<&String>) = texts.iter().partition(exists);
        for text in stored {
            self.timeline.record(&operation(text), "the comment exists");
            self.expect_delivery(worker, text, &format!("for a comment that exists {about}"));
        }
        self.comment("Last");
        self.expect_delivery(worker, "Last", &format!("for a new comment {about}"));
        if let Some(text) = lost.iter().find(|text| !self.attempts(text).is_empty()) {
            self.fail(
                worker,
                text,
                &format!("{about}: a notification was sent for a comment that doesn't exist"),
            );
        }
    }

    #[track_caller]
    pub fn fail(&self, process: &Service, text: &str, message: &str) -> ! {
        self.notifier
            .add_to(&self.timeline, &operation(text), |call| {
                is_about(call, text)
            });
        self.timeline.fail(process, &operation(text), message)
    }
}

//! Generates load for a service.

use std::pin::Pin;
use std::time::Duration;

use seeded::Rng;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

use crate::Deployment;
use crate::http::{Request, Response};

/// A request and its response, as the client saw them.
#[derive(Clone, Debug)]
pub struct Exchange {
    /// When the request was sent, measured from the start of the simulation.
    pub sent_at: Duration,
    /// How long the client waited.
    pub latency: Duration,
    /// The request.
    pub request: Request,
    /// The response.
    pub response: Response,
}

/// One visit to the service.
pub struct User {
    /// The user's number. The first user is 1.
    pub id: u64,
    /// The user's own random numbers, which don't depend on how the service behaves.
    pub rng: Rng,
    deployment: Deployment,
    /// When the user arrived, until the first request has been sent.
    arrival: Option<Instant>,
}

impl User {
    /// Sends a request and waits for the response.
    pub async fn send(&mut self, request: Request) -> Response {
        let arrival = self.arrival.take().unwrap_or_else(Instant::now);
        self.deployment.send_at(arrival, request).await
    }
}

type Visit<'a> = dyn FnMut(User) -> Pin<Box<dyn Future<Output = ()> + Send>> + 'a;

impl Deployment {
    /// Sends users to the service for `duration`, and waits until they have all finished.
    ///
    /// `rate` returns the users per second, given the seconds since the simulation started. Users
    /// arrive at random intervals however slow the service is (an open-loop load), and each of
    /// them runs `visit`. A panic in `visit` fails the test.
    pub async fn traffic<F>(
        &self,
        duration: Duration,
        rate: impl Fn(f64) -> f64,
        mut visit: impl FnMut(User) -> F,
    ) where
        F: Future<Output = ()> + Send + 'static,
    {
        // Type erasure keeps the scheduling code out of the exercise's build.
        self.send_users(duration, &rate, &mut |user| Box::pin(visit(user)))
            .await;
    }

    fn send_users<'a>(
        &'a self,
        duration: Duration,
        rate: &'a dyn Fn(f64) -> f64,
        visit: &'a mut Visit<'a>,
    ) -> Pin<Box<dyn Future<Output = ()> + 'a>> {
        Box::pin(async move {
            let context = &self.0.context;
            let mut rng = context.fork_rng();
            let mut users = JoinSet::new();
            let mut arrival = Instant::now();
            let end = arrival + duration;
            let mut id = 0;
            while arrival < end {
                // The gaps are exponentially distributed. The rate is looked up at least once a
                // second, so that it can rise from zero.
                let rate = rate((arrival - context.start).as_secs_f64());
                let gap = -(1.0 - rng.unit()).ln() / rate;
                arrival += Duration::from_secs_f64(gap.min(1.0));
                if gap < 1.0 && arrival < end {
                    sleep_until(arrival).await;
                    id += 1;
                    users.spawn(visit(User {
                        id,
                        rng: rng.fork(),
                        deployment: self.clone(),
                        arrival: Some(arrival),
                    }));
                }
            }
            sleep_until(end).await;
            users.join_all().await;
        })
    }
}

//! Keeps a process running in `backlings serve`.

use std::env;
use std::num::NonZeroU16;
use std::time::Duration;

use fault_injection::balancer::Balancer;
use http_tests::{Launch, Service, kill_descendants_on_exit};

use crate::print_as;

/// A process that is replaced when it exits, like a pod.
pub struct Supervised<'a> {
    pub name: &'static str,
    launch: Launch,
    pub service: Service,
    /// Forwards to this process alone, so that its URL survives restarts.
    pub entrance: Balancer,
    /// The shared load balancer, if the process gets traffic from it.
    balancer: Option<&'a Balancer>,
}

impl<'a> Supervised<'a> {
    pub fn start(
        name: &'static str,
        mut launch: Launch,
        port: u16,
        balancer: Option<&'a Balancer>,
    ) -> Self {
        // This lets the learner reproduce the test of an invalid port.
        if let Ok(value) = env::var("PORT")
            && value.parse::<NonZeroU16>().is_err()
        {
            launch = launch.env("PORT", value);
        }
        let process = Self {
            name,
            service: start(&launch),
            launch,
            entrance: Balancer::start_on(port).unwrap_or_else(|_| Balancer::start()),
            balancer,
        };
        process.register();
        process
    }

    /// Adds the process to the shared load balancer.
    pub fn join(&mut self, balancer: &'a Balancer) {
        self.balancer = Some(balancer);
        self.register();
    }

    fn register(&self) {
        for balancer in self.balancer.into_iter().chain([&self.entrance]) {
            balancer.add(self.name, self.service.address());
        }
    }

    pub fn check_readiness(&self) {
        let Some(balancer) = self.balancer else {
            return;
        };
        // The learner may not have written /ready yet.
        let response = self.service.get("/ready").attempt();
        let is_missing = response.is_ok_and(|response| response.status() == 404);
        let path = if is_missing { "/health" } else { "/ready" };
        let was_ready = balancer.backend(self.name).is_in_rotation;
        if balancer.check(self.name, path) != was_ready {
            let change = if was_ready { "leaves" } else { "rejoins" };
            print_as("balancer", &format!("{} {change} the rotation", self.name));
        }
    }

    pub fn replace_if_exited(&mut self) {
        if let Some(status) = self.service.wait_for_exit(Duration::ZERO) {
            print_as(self.name, &format!("exited ({status})"));
            self.service = start(&self.launch);
            self.register();
            print_as(
                self.name,
                &format!("restarted (PID {})", self.service.pid()),
            );
        }
    }
}

/// Starts a process that `kill -9` takes down as a whole.
fn start(launch: &Launch) -> Service {
    let service = launch.clone().start();
    kill_descendants_on_exit(service.pid());
    service
}

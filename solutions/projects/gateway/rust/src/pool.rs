//! A service's backends, and whose turn it is.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use crate::canary::Canary;

/// A backend's address. Each call in flight holds a clone, so the reference count counts the calls.
pub type Lease = Arc<SocketAddr>;

struct Backend {
    address: Lease,
    is_healthy: bool,
    is_canary: bool,
    expires: Option<Instant>,
}

impl Backend {
    fn new(address: SocketAddr) -> Self {
        Self {
            address: Lease::new(address),
            is_healthy: true,
            is_canary: false,
            expires: None,
        }
    }

    fn is_active(&self) -> bool {
        self.expires.is_none_or(|it| Instant::now() < it)
    }
}

#[derive(Default)]
pub struct Pool {
    backends: Vec<Backend>,
    turn: usize,
    canary_turn: usize,
    pub canary: Canary,
}

impl Pool {
    pub fn new(addresses: &[SocketAddr]) -> Self {
        Self {
            backends: addresses.iter().copied().map(Backend::new).collect(),
            ..Self::default()
        }
    }

    pub fn pick(&mut self, tried: &[SocketAddr], user: Option<&[u8]>) -> Option<Lease> {
        let mut usable = Vec::from_iter(self.backends.iter().filter(|it| it.is_healthy));
        usable.retain(|it| !tried.contains(&it.address) && it.is_active());
        let to_canary = self.canary.includes(user) && usable.iter().any(|it| it.is_canary);
        usable.retain(|it| it.is_canary == to_canary);
        let turn = if to_canary {
            &mut self.canary_turn
        } else {
            &mut self.turn
        };
        let backend = usable[turn.checked_rem(usable.len())?];
        // If retries took turns, one broken backend of two would always be next.
        if tried.is_empty() {
            *turn += 1;
        }
        Some(backend.address.clone())
    }

    pub fn set_health(&mut self, address: SocketAddr, is_healthy: bool) {
        if let Some(backend) = self.find(address) {
            backend.is_healthy = is_healthy;
        }
    }

    pub fn record_failure(&mut self, address: SocketAddr) {
        if self.find(address).is_some_and(|it| it.is_canary) {
            self.canary.record_failure();
        }
    }

    pub fn register(&mut self, address: SocketAddr, is_canary: bool, ttl: Duration) {
        self.forget_drained();
        let expires = Some(Instant::now() + ttl);
        match self.find(address) {
            Some(backend) => (backend.is_canary, backend.expires) = (is_canary, expires),
            None => self.backends.push(Backend {
                is_canary,
                expires,
                ..Backend::new(address)
            }),
        }
    }

    pub fn deregister(&mut self, address: SocketAddr) {
        if let Some(backend) = self.find(address) {
            backend.expires = Some(Instant::now());
        }
    }

    pub fn states(&mut self) -> BTreeMap<SocketAddr, &'static str> {
        self.forget_drained();
        let state = |it: &Backend| if it.is_active() { "active" } else { "draining" };
        self.backends
            .iter()
            .map(|it| (*it.address, state(it)))
            .collect()
    }

    fn forget_drained(&mut self) {
        self.backends
            .retain(|it| it.is_active() || Lease::strong_count(&it.address) > 1);
    }

    fn find(&mut self, address: SocketAddr) -> Option<&mut Backend> {
        self.backends.iter_mut().find(|it| *it.address == address)
    }
}

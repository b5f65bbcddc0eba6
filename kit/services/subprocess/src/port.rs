//! Reserves a TCP port for a process that hasn't started yet.

use std::hash::{BuildHasher, RandomState};
use std::net::{Ipv4Addr, TcpListener, UdpSocket};
use std::ops::Range;
use std::sync::Mutex;

use crate::lock;

/// These ports are below the ephemeral range, so no outgoing connection can take one.
const PORTS: Range<u16> = 20_000..32_000;

/// Held while starting a process or checking a port, because a fork would inherit the listener that
/// checks the port and, on macOS, another new process's pipes.
pub(crate) static SPAWNING: Mutex<()> = Mutex::new(());

/// A free TCP port. Holding the UDP port of the same number keeps other test processes from picking
/// it.
#[derive(Debug)]
pub struct Port {
    number: u16,
    _reservation: UdpSocket,
}

impl Port {
    /// Returns the port's number.
    pub fn number(&self) -> u16 {
        self.number
    }

    /// Finds a free port on 127.0.0.1, and reserves it until the value is dropped.
    pub fn reserve() -> Self {
        let _spawning = lock(&SPAWNING);
        let random = RandomState::new();
        let candidates = (0..1000).map(|attempt| random.hash_one(attempt) % PORTS.len() as u64);
        let mut free = candidates.filter_map(|offset| Self::take(PORTS.start + offset as u16));
        free.next()
            .expect("the tests can't find a free port on 127.0.0.1")
    }

    fn take(number: u16) -> Option<Self> {
        let address = (Ipv4Addr::LOCALHOST, number);
        let _reservation = UdpSocket::bind(address).ok()?;
        TcpListener::bind(address).ok()?;
        Some(Self {
            number,
            _reservation,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reserved_port_is_not_handed_out_twice() {
        let port = Port::reserve();
        assert!(PORTS.contains(&port.number));
        assert!(Port::take(port.number).is_none());
    }
}

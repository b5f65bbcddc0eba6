//! CIDR blocks.

use crate::error::{Result, fail, unsupported};
use std::fmt;
use std::net::{Ipv4Addr, Ipv6Addr};

/// A CIDR block such as `10.0.0.0/16`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cidr {
    pub(crate) first: u64,
    /// The prefix length.
    pub length: usize,
}

impl Cidr {
    /// Parses a CIDR block and clears its host bits.
    pub fn parse(text: &str) -> Result<Self> {
        if text.contains("::") {
            return unsupported("IPv6 CIDR blocks here", "Use an IPv4 block.");
        }
        let (address, length) = text.split_once('/').unwrap_or_default();
        let (Ok(address), Ok(length @ 0..=32)) =
            (address.parse::<Ipv4Addr>(), length.parse::<usize>())
        else {
            fail!(Value, "expected a CIDR block, got {text:?}");
        };
        Ok(Self {
            first: u64::from(address.to_bits()) >> (32 - length) << (32 - length),
            length,
        })
    }

    /// Returns whether this block contains every address in `other`.
    pub fn contains(self, other: Self) -> bool {
        self.first <= other.first && other.first + other.size() <= self.first + self.size()
    }

    pub(crate) fn size(self) -> u64 {
        1 << (32 - self.length)
    }

    pub(crate) fn address(self) -> String {
        Ipv4Addr::from_bits(self.first as u32).to_string()
    }

    pub(crate) fn part(self, bits: usize, number: usize) -> Result<Self> {
        if bits > 32 - self.length {
            fail!(
                Value,
                "the prefix of {self} cannot be extended by {bits} bits"
            );
        }
        if number as u64 >> bits != 0 {
            fail!(
                Value,
                "with {bits} more prefix bits, {self} has no subnet number {number}"
            );
        }
        let length = self.length + bits;
        Ok(Self {
            first: self.first + ((number as u64) << (32 - length)),
            length,
        })
    }
}

/// Implements `cidrsubnet` for IPv6. Returns `None` if there is no such subnet.
pub(crate) fn ipv6_subnet(block: &str, bits: usize, number: usize) -> Option<String> {
    let (address, length) = block.split_once('/')?;
    let address = address.parse::<Ipv6Addr>().ok()?.to_bits();
    let length = length.parse::<u32>().ok()?;
    let longer = length.checked_add(bits.try_into().ok()?)?;
    let offset = (number as u128).checked_shl(128_u32.checked_sub(longer)?)?;
    let host_mask = u128::MAX.checked_shr(length)?;
    let first = Ipv6Addr::from_bits(address & !host_mask | offset);
    (offset <= host_mask).then(|| format!("{first}/{longer}"))
}

impl fmt::Display for Cidr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address(), self.length)
    }
}

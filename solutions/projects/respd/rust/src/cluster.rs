//! Hash slots, and the nodes that own them.

use std::net::SocketAddr;
use std::ops::RangeInclusive;
use std::str::FromStr;

use crate::resp::Bytes;

const SLOT_COUNT: usize = 16384;

/// The address of each slot's owner.
#[derive(Clone)]
pub struct Slots(Vec<SocketAddr>);

impl FromStr for Slots {
    type Err = String;

    fn from_str(nodes: &str) -> Result<Self, String> {
        let mut owners = vec![None; SLOT_COUNT];
        for node in nodes.split(',') {
            let (address, slots) =
                parse_node(node).ok_or_else(|| format!("{node:?} isn't IP:PORT=FIRST-LAST"))?;
            for slot in slots {
                match owners.get_mut(slot) {
                    Some(owner @ None) => *owner = Some(address),
                    _ => return Err(format!("slot {slot} is repeated or too high")),
                }
            }
        }
        let owners: Option<_> = owners.into_iter().collect();
        Ok(Self(owners.ok_or("some slots have no owner")?))
    }
}

fn parse_node(node: &str) -> Option<(SocketAddr, RangeInclusive<usize>)> {
    let (address, slots) = node.split_once('=')?;
    let (first, last) = slots.split_once('-')?;
    Some((
        address.parse().ok()?,
        first.parse().ok()?..=last.parse().ok()?,
    ))
}

impl Slots {
    /// Returns an error unless the keys are all in one slot that the given node owns.
    pub fn check<'a>(
        &self,
        keys: impl Iterator<Item = &'a Bytes>,
        node: SocketAddr,
    ) -> Result<(), String> {
        let mut slots = keys.map(|key| key_slot(key));
        let Some(slot) = slots.next() else {
            return Ok(());
        };
        if slots.any(|other| other != slot) {
            return Err("CROSSSLOT the keys are in different slots".into());
        }
        let owner = self.0[slot];
        if owner != node {
            return Err(format!("MOVED {slot} {owner}"));
        }
        Ok(())
    }
}

pub fn key_slot(key: &[u8]) -> usize {
    usize::from(crc16(hash_tag(key).unwrap_or(key))) % SLOT_COUNT
}

fn hash_tag(key: &[u8]) -> Option<&[u8]> {
    let start = key.iter().position(|&byte| byte == b'{')? + 1;
    let length = key[start..].iter().position(|&byte| byte == b'}')?;
    (length > 0).then(|| &key[start..start + length])
}

/// CRC-16/XMODEM.
fn crc16(data: &[u8]) -> u16 {
    let mut crc = 0;
    for &byte in data {
        crc ^= u16::from(byte) << 8;
        for _ in 0..8 {
            crc = if crc & 0x8000 == 0 {
                crc << 1
            } else {
                (crc << 1) ^ 0x1021
            };
        }
    }
    crc
}

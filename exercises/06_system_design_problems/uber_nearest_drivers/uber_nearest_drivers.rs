//! # Uber: nearest-driver search and dispatch
//!
//! Drivers report their locations every few seconds. Find the nearest available drivers, and offer
//! each trip to one driver at a time. The grid and the geometry helpers are in `map.rs`. Times are
//! in seconds and never decrease.
//!
//! 1. `geohash` alternately bisects the longitude and latitude ranges, starting with longitude. A
//!    value exactly at the midpoint belongs to the upper half. Each group of five bits, most
//!    significant bit first, selects a character from `BASE32`.
//! 2. `nearest` returns the `k` nearest available drivers that are at most `REACH` away, nearest
//!    first. Ties go to the lower driver ID. A driver is available unless they have an open offer,
//!    are on a trip, or haven't reported a location for `STALE` seconds or more.
//! 3. `nearest` looks up drivers in `grid`, measures distances with `meters`, and stops as soon as
//!    no further ring can change the result. The grid wraps around, so its last column is adjacent
//!    to its first.
//! 4. `offer` picks the nearest available driver within `REACH` who has never been offered this
//!    trip. The offer stays open for `HOLD` seconds, so an offer made at time 0 has expired at
//!    time 15. `offer` returns `None` for a trip that has an open offer or has been accepted.
//! 5. `accept` succeeds only if this driver has an open offer for this trip. The driver is then on
//!    the trip until `finish`. `decline` ends such an offer. In all other cases, these three
//!    methods do nothing.
//!
//! Example: D2 is closer than D1. At time 0, trip 1 is offered to D2. At time 3, trip 2 is offered
//! to D1. At time 15, D2 is available again and can no longer accept trip 1.
//!
//! How it's tested: the tests check known geohashes. They search among 2,000 drivers at the
//! equator, at 70 degrees north and on the 180th meridian, compare the results against a full scan,
//! and count cell lookups and distance calculations. Random dispatch calls are compared against a
//! simple model.

use std::collections::{HashMap, HashSet};

mod map;
use map::{COLUMNS, Driver, Grid, Place, cell_of, meters, nearest_possible, ring};

pub type Trip = u32;

pub const BASE32: &[u8; 32] = b"0123456789bcdefghjkmnpqrstuvwxyz";
/// The search radius in meters.
pub const REACH: u32 = 3000;
/// A location is out of date after this many seconds.
pub const STALE: u64 = 30;
/// An offer stays open for this many seconds.
pub const HOLD: u64 = 15;

/// `len` is at most 12.
pub fn geohash(place: Place, len: usize) -> String {
    todo!("step 1: bisect five times per character")
}

#[derive(Default)]
pub struct Dispatch {
    /// Each driver is listed only in the cell of their last reported location.
    pub grid: Grid,
    // What state do you need for each driver and each trip?
}

impl Dispatch {
    pub fn update(&mut self, driver: Driver, place: Place, now: u64) {
        todo!("step 2: record the location and move the driver in the grid")
    }

    /// Returns drivers with their distances in meters. `k` is at least 1.
    pub fn nearest(&self, place: Place, k: usize, now: u64) -> Vec<(Driver, u32)> {
        todo!("step 3: search ring by ring")
    }

    pub fn offer(&mut self, trip: Trip, place: Place, now: u64) -> Option<Driver> {
        todo!("step 4: hold the nearest driver who hasn't been offered this trip")
    }

    pub fn accept(&mut self, trip: Trip, driver: Driver, now: u64) -> bool {
        todo!("step 5: turn an open offer into a trip")
    }

    pub fn decline(&mut self, trip: Trip, driver: Driver, now: u64) {
        todo!("step 6: end an open offer")
    }

    pub fn finish(&mut self, driver: Driver) {
        todo!("step 7: free a driver who is on a trip")
    }
}

#[cfg(test)]
mod tests;

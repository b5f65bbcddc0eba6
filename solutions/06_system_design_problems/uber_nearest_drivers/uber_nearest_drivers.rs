use std::collections::{HashMap, HashSet};
use std::ops::Range;

mod map;
use map::{COLUMNS, Driver, Grid, Place, cell_of, meters, nearest_possible, ring};

pub type Trip = u32;

pub const BASE32: &[u8; 32] = b"0123456789bcdefghjkmnpqrstuvwxyz";
const BITS_PER_CHAR: usize = 5;
/// The search radius in meters.
pub const REACH: u32 = 3000;
/// A location is out of date after this many seconds.
pub const STALE: u64 = 30;
/// An offer stays open for this many seconds.
pub const HOLD: u64 = 15;

/// `len` is at most 12.
pub fn geohash(place: Place, len: usize) -> String {
    let mut lon = -180.0..180.0;
    let mut lat = -90.0..90.0;
    let mut hash = String::new();
    let mut digit = 0;

    // Interleaving the two coordinates' bits makes every prefix name a rectangular cell.
    for position in 0..len * BITS_PER_CHAR {
        let bit = if position % 2 == 0 {
            bisect(&mut lon, place.lon)
        } else {
            bisect(&mut lat, place.lat)
        };
        digit = digit * 2 + bit;

        if (position + 1) % BITS_PER_CHAR == 0 {
            hash.push(char::from(BASE32[digit]));
            digit = 0;
        }
    }
    hash
}

/// Narrows `range` to the half that contains `value`, and returns 1 if that is the upper half.
fn bisect(range: &mut Range<f64>, value: f64) -> usize {
    let middle = (range.start + range.end) / 2.0;
    if value >= middle {
        range.start = middle;
        1
    } else {
        range.end = middle;
        0
    }
}

/// An accepted offer is a hold that never expires.
const ACCEPTED: u64 = u64::MAX;

#[derive(Default)]
pub struct Dispatch {
    /// Each driver is listed only in the cell of their last reported location.
    pub grid: Grid,
    /// Each driver's last location, and when they reported it.
    locations: HashMap<Driver, (Place, u64)>,
    /// The trip that each driver is held for, and when the hold expires.
    holds: HashMap<Driver, (Trip, u64)>,
    /// When each trip's latest hold expires.
    trip_held_until: HashMap<Trip, u64>,
    /// Every offer so far, so that no driver gets the same trip twice.
    offered: HashSet<(Trip, Driver)>,
}

impl Dispatch {
    pub fn update(&mut self, driver: Driver, place: Place, now: u64) {
        if let Some((old, _)) = self.locations.insert(driver, (place, now)) {
            self.grid.remove(cell_of(old), driver);
        }
        self.grid.insert(cell_of(place), driver);
    }

    /// Returns drivers with their distances in meters. `k` is at least 1.
    pub fn nearest(&self, place: Place, k: usize, now: u64) -> Vec<(Driver, u32)> {
        self.search(place, k, |driver| self.is_available(driver, now))
    }

    pub fn offer(&mut self, trip: Trip, place: Place, now: u64) -> Option<Driver> {
        let held_until = self.trip_held_until.get(&trip);
        if held_until.is_some_and(|&until| now < until) {
            return None;
        }

        let is_eligible =
            |driver| self.is_available(driver, now) && !self.offered.contains(&(trip, driver));
        let (driver, _) = self.search(place, 1, is_eligible).pop()?;

        self.offered.insert((trip, driver));
        self.hold(trip, driver, now + HOLD);
        Some(driver)
    }

    pub fn accept(&mut self, trip: Trip, driver: Driver, now: u64) -> bool {
        let open = self.has_open_offer(trip, driver, now);
        if open {
            self.hold(trip, driver, ACCEPTED);
        }
        open
    }

    pub fn decline(&mut self, trip: Trip, driver: Driver, now: u64) {
        if self.has_open_offer(trip, driver, now) {
            // A hold that expires now frees both the driver and the trip.
            self.hold(trip, driver, now);
        }
    }

    pub fn finish(&mut self, driver: Driver) {
        if let Some((_, ACCEPTED)) = self.holds.get(&driver) {
            self.holds.remove(&driver);
        }
    }

    /// Reserves the driver and the trip for each other. The hold is a lease, so a driver who never
    /// responds needs no cleanup.
    fn hold(&mut self, trip: Trip, driver: Driver, until: u64) {
        self.holds.insert(driver, (trip, until));
        self.trip_held_until.insert(trip, until);
    }

    fn has_open_offer(&self, trip: Trip, driver: Driver, now: u64) -> bool {
        let hold = self.holds.get(&driver);
        hold.is_some_and(|&(held_for, until)| held_for == trip && now < until && until != ACCEPTED)
    }

    fn is_available(&self, driver: Driver, now: u64) -> bool {
        let (_, reported_at) = self.locations[&driver];
        let hold = self.holds.get(&driver);
        let is_held = hold.is_some_and(|&(_, until)| now < until);
        now - reported_at < STALE && !is_held
    }

    /// Searches rings of cells outward from `place` for the `k` nearest drivers that `keep`
    /// accepts.
    fn search(&self, place: Place, k: usize, keep: impl Fn(Driver) -> bool) -> Vec<(Driver, u32)> {
        let mut best: Vec<(Driver, u32)> = Vec::new();
        for radius in 0.. {
            // Having `k` drivers isn't enough to stop, because the next ring may hold a closer one.
            // Stop only when the whole ring is farther away than the kth best.
            let cutoff = best.get(k - 1).map_or(REACH, |&(_, distance)| distance);
            if nearest_possible(place, radius) > cutoff {
                break;
            }

            for (x, y) in ring(cell_of(place), radius) {
                // The grid wraps around at the 180th meridian. Unlike `%`, `rem_euclid` also wraps
                // negative columns.
                for driver in self.grid.drivers_in((x.rem_euclid(COLUMNS), y)) {
                    let (location, _) = self.locations[&driver];
                    let distance = meters(place, location);
                    if distance <= REACH && keep(driver) {
                        best.push((driver, distance));
                    }
                }
            }

            best.sort_by_key(|&(driver, distance)| (distance, driver));
            best.truncate(k);
        }
        best
    }
}

#[cfg(test)]
mod tests;

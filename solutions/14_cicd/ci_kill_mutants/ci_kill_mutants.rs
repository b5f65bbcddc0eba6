#[derive(Debug, Clone, Copy)]
pub struct Config {
    pub seats: u32,
    /// How long a hold lasts. At least 1.
    pub ticks: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Error {
    NoSuchSeat,
    Taken,
    Sold,
    Gone,
}

/// Given. A `Box<dyn SeatStore>` can hold any type that implements this trait.
pub trait SeatStore {
    /// Returns the ticket.
    fn hold(&mut self, user: &str, key: u32, seat: u32) -> Result<u64, Error>;
    fn confirm(&mut self, ticket: u64) -> Result<(), Error>;
    fn cancel(&mut self, ticket: u64) -> Result<(), Error>;
    fn taken(&self) -> Vec<u32>;
    /// Advances this store's clock, which starts at 0. Nothing else changes the clock.
    fn advance(&mut self, ticks: u64);
}

/// The largest venue, because some bugs only appear when it is full.
const SEATS: u32 = 100;
const HOLD_TICKS: u64 = 10;

/// Panics if the stores created by `new` violate the contract.
pub fn suite(new: &dyn Fn(Config) -> Box<dyn SeatStore>) {
    let fresh = || {
        new(Config {
            seats: SEATS,
            ticks: HOLD_TICKS,
        })
    };

    every_seat_can_be_held_once(&mut *fresh());
    hold_expires_exactly_on_time(&mut *fresh());
    sale_is_permanent(&mut *fresh());
    cancel_frees_only_its_own_hold(&mut *fresh());
    new_request_gets_a_new_ticket(&mut *fresh());
    stores_are_independent(&mut *fresh(), &mut *fresh());
}

fn every_seat_can_be_held_once(store: &mut dyn SeatStore) {
    for seat in 0..SEATS {
        store.hold("ada", seat, seat).unwrap();
    }
    assert_eq!(store.hold("ada", SEATS, SEATS), Err(Error::NoSuchSeat));

    // A seat is taken for another user, and for the same user with another key.
    assert_eq!(store.hold("bob", 5, 5), Err(Error::Taken));
    let unused_key = SEATS + 1;
    assert_eq!(store.hold("ada", unused_key, 5), Err(Error::Taken));

    // The contract doesn't specify the order, so a correct store may use any.
    let mut taken = store.taken();
    taken.sort_unstable();
    assert_eq!(taken, (0..SEATS).collect::<Vec<_>>());
}

fn hold_expires_exactly_on_time(store: &mut dyn SeatStore) {
    // Start after tick 0, to catch a store that counts from its own creation.
    store.advance(3);
    let ticket = store.hold("ada", 1, 4).unwrap();

    // Test both sides of the boundary. The retry one tick before it must not extend the hold.
    store.advance(HOLD_TICKS - 1);
    assert_eq!(store.hold("ada", 1, 4), Ok(ticket));

    store.advance(1);
    assert!(store.taken().is_empty());
    assert_eq!(store.confirm(ticket), Err(Error::Gone));
    assert_eq!(store.cancel(ticket), Err(Error::Gone));
}

fn sale_is_permanent(store: &mut dyn SeatStore) {
    let ticket = store.hold("ada", 1, 4).unwrap();
    assert_eq!(store.confirm(ticket), Ok(()));
    assert_eq!(store.hold("ada", 1, 4), Ok(ticket));
    assert_eq!(store.taken(), [4]);

    // A sale outlives the hold's expiry.
    store.advance(5 * HOLD_TICKS);
    assert_eq!(store.confirm(ticket), Ok(()));
    assert_eq!(store.hold("bob", 2, 4), Err(Error::Taken));
    assert_eq!(store.cancel(ticket), Err(Error::Sold));
    // Check the state as well as the result, because a failed call must change nothing.
    assert_eq!(store.taken(), [4]);
}

fn cancel_frees_only_its_own_hold(store: &mut dyn SeatStore) {
    let old = store.hold("ada", 1, 4).unwrap();
    store.hold("ada", 2, 5).unwrap();
    assert_eq!(store.cancel(old), Ok(()));
    assert_eq!(store.taken(), [5]);

    // The old ticket must not act on the seat's next hold.
    store.hold("bob", 3, 4).unwrap();
    assert_eq!(store.cancel(old), Err(Error::Gone));
    assert_eq!(store.confirm(old), Err(Error::Gone));
}

fn stores_are_independent(first: &mut dyn SeatStore, second: &mut dyn SeatStore) {
    first.hold("ada", 1, 4).unwrap();
    assert!(second.taken().is_empty());
}

fn new_request_gets_a_new_ticket(store: &mut dyn SeatStore) {
    let old = store.hold("ada", 1, 4).unwrap();
    // The same user and key with another seat isn't a retry.
    assert_ne!(store.hold("ada", 1, 5).unwrap(), old);

    // Neither is the same request once its hold has expired.
    store.advance(5 * HOLD_TICKS);
    assert_ne!(store.hold("ada", 1, 4).unwrap(), old);
}

#[cfg(test)]
mod tests;

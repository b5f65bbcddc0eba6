//! # Corporate Flight Bookings
//!
//! An airline runs one shuttle flight a day, and companies book seats for whole ranges of days.
//! Implement `seats_per_flight`, which returns the total number of seats booked on each flight.
//!
//! 1. The flights are numbered from 0 to `flights - 1`. A flight without bookings has a total of 0.
//!    There may be no flights or no bookings.
//! 2. A booking `(first, last, seats)` adds `seats` to every flight from `first` through `last`,
//!    inclusive.
//! 3. `seats` is negative for a cancellation. Totals may be negative, and they may not fit in an
//!    `i32`.
//! 4. Return `None` if any booking has `first > last` or refers to a flight that doesn't exist.
//! 5. The time per booking must not grow in proportion to the length of its range.
//!
//! Unlike the well-known problem, this version numbers the flights from 0, and has cancellations
//! and invalid bookings.
//!
//! Example: with 4 flights, the bookings `[(0, 2, 5), (1, 3, 2), (2, 2, -4)]` produce
//! `[5, 7, 3, 2]`.
//!
//! How it's tested: the tests cover examples and 1,000 random cases, checked by updating one flight
//! at a time. One test measures how the time grows when the bookings become both longer and more
//! numerous.

/// Returns the total seats for each flight, or `None` if a `(first, last, seats)` is invalid.
pub fn seats_per_flight(flights: usize, bookings: &[(usize, usize, i32)]) -> Option<Vec<i64>> {
    todo!("step 1: apply the bookings without visiting every flight in each range")
}

#[cfg(test)]
mod tests;

//! # Spaced repetition for solved problems
//!
//! You have solved eighty problems, and have time for three tonight. Write the program that chooses them.
//! Each problem has a card. `review` notes an attempt with a quality from 0 to 5, by the method SM-2.
//!
//! 1. A quality below 3 starts over: `streak` and `interval` become 1. The easiness stays.
//! 2. Otherwise `streak` grows by 1. If it is now 1, the interval is 1. If it is 2, the interval is 6. Later
//!    it is the old interval times the old easiness, rounded up. Then the easiness changes by -14, 0 or +10
//!    for the qualities 3, 4 and 5. It never falls below 130.
//! 3. In both cases the card is due `interval` days after today.
//! 4. `session` sorts the cards that are due today or earlier. The highest value of days late divided by
//!    `interval` comes first. The lower id wins a tie.
//! 5. It lists them in that order, but passes over a card if two of its pattern are listed already. Then
//!    come the cards that were passed over, in the same order. Then come new cards, by id. The list ends at
//!    `slots`.
//!
//! Sums and products of days, intervals and easiness fit into a `u64`. `slots` can be any `usize`.
//!
//! An example: a card has streak 3, interval 15 and easiness 250. After quality 3 on day 30, it has streak
//! 4, interval 38 and easiness 236. It is due on day 68.
//!
//! Before you write: how can you compare 1/3 with 2/5 without dividing?
//!
//! How it is judged: examples, all short rows of qualities, and random sets of cards.

use std::collections::HashMap;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    pub id: u32,
    pub pattern: &'static str,
    /// Attempts since the card began or started over.
    pub streak: u32,
    /// The gap in days. It is at least 1 unless the card is new.
    pub interval: u64,
    /// In hundredths: 250 means 2.5.
    pub easiness: u64,
    /// `None` for a new card.
    pub due: Option<u64>,
}

pub fn review(card: &mut Card, quality: u8, today: u64) {
    todo!("step 1: set the streak, the interval, the easiness and the day")
}

/// The ids of today's cards, at most `slots` of them. All ids differ.
pub fn session(cards: &[Card], today: u64, slots: usize) -> Vec<u32> {
    todo!("step 2: sort the cards, and fill the slots")
}

#[cfg(test)]
mod tests;

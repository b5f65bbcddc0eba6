//! The daily time for reviews, which limits both the suggested reviews and the advice for weak subjects.

/// The most that a day's suggested reviews add up to, in estimated minutes.
pub const DAILY_MINUTES: u32 = 45;

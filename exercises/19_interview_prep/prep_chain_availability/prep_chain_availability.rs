//! # How often is all of it there?
//!
//! Each box in your drawing works 99.9% of the time. The interviewer asks how long the whole system is down
//! in a year. Each part is given as the availability of one copy, from 0 to 1, and a number of copies.
//! That number is at most 100,000.
//!
//! 1. A part works while at least one of its copies works. So without copies, it never works.
//! 2. The system works while all its parts work. So without parts, it always works.
//! 3. All copies fail independently. Give the expected hours down in a year of 8,766 hours.
//!
//! An example: three parts of (0.999, 1) are down for 26.3 hours. With two copies of one of them, it is 17.5
//! hours.
//!
//! Before you write: what has to happen for a part with three copies to fail?
//!
//! How it is judged: examples, and random systems for which the tests add up the chance of each combination
//! of working and failed copies.

pub const YEAR: f64 = 8766.0;

pub fn hours_down(parts: &[(f64, u32)]) -> f64 {
    todo!("step 1: combine the copies, and then the parts")
}

#[cfg(test)]
mod tests;

//! Splits a class into partitions that can be graded separately.

use std::fmt;
use std::str::FromStr;

use backlings_course::ContentHash;
use serde::{Deserialize, Serialize};

/// A subset of a class: partition `number` (starting at 1) out of `of`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Partition {
    pub number: u16,
    pub of: u16,
}

impl Partition {
    /// Returns whether a submission belongs to this partition. Only its name is hashed, so adding a
    /// late submission doesn't move any others.
    pub(super) fn contains(self, name: &str) -> bool {
        let hash = ContentHash::of([(name, [].as_slice())]).to_small_int();
        hash % u64::from(self.of) + 1 == u64::from(self.number)
    }
}

impl FromStr for Partition {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (number, of) = text.split_once('/').unwrap_or_default();
        match (number.parse(), of.parse()) {
            (Ok(number @ 1..), Ok(of)) if number <= of => Ok(Self { number, of }),
            _ => Err(
                "expected N/M with N between 1 and M, such as 3/16 for the third of 16 partitions",
            ),
        }
    }
}

impl fmt::Display for Partition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.number, self.of)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_are_roughly_equal_in_size() {
        let names: Vec<String> = (0..8_000).map(|at| format!("s{at:05}.zip")).collect();
        for number in 1..=16 {
            let part = Partition { number, of: 16 };
            let size = names.iter().filter(|name| part.contains(name)).count();
            assert!((400..600).contains(&size), "{part}: {size}");
        }
    }
}

//! How many samples a benchmark takes.

/// The size of a benchmark run.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// The number of samples per measurement.
    pub samples: usize,
    /// The number of saves to judge before measuring watch mode's memory.
    pub verdicts: u32,
    /// The number of exercises in the large course.
    pub exercises: usize,
}

impl Plan {
    /// Enough samples for a meaningful p95.
    pub const FULL: Self = Self {
        samples: 40,
        verdicts: 50,
        exercises: 1_000,
    };
    /// Enough samples to catch a large regression.
    pub const QUICK: Self = Self {
        samples: 8,
        ..Self::FULL
    };
}

//! # Partition Equal Subset Sum
//!
//! You want to split jobs of known sizes between two machines so that both finish at the same time.
//! Is that possible? Implement `can_halve`.
//!
//! 1. Return true if the sizes can be partitioned into two subsets with equal sums. Each job goes
//!    into exactly one subset. There may be no jobs.
//! 2. The subsets may contain different numbers of jobs, or be empty. Sizes may repeat or be 0.
//! 3. The total `t` is at most 200,000. Make at most `2 n (t + n + 1)` reads for `n` jobs.
//! 4. Keep one or two rows, not a whole table. The limit is 256 KiB of heap memory for 201 jobs
//!    with a total of 8,002.
//!
//! Example: `[3, 3, 2, 2, 2]` can be partitioned, but `[1, 2, 5]` can't.
//!
//! Treat the type `N` as a number that fits in a `u32`. `into()` converts it to a `u64`, and the
//! tests count each conversion as one read.
//!
//! How it's tested: the tests cover examples; 500 random lists, checked against all subsets; and
//! read counts and memory use for the jobs in rule 4. Tests with large inputs also have a
//! two-second CPU time limit.

/// Returns whether the sizes can be partitioned into two subsets with equal sums.
pub fn can_halve<N: Copy + Into<u64> + std::fmt::Debug>(sizes: &[N]) -> bool {
    todo!("step 1: for each job in turn, update the set of reachable subset sums")
}

#[cfg(test)]
mod tests;

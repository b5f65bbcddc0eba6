//! Seeded randomness for tests. The same seed always produces the same run on every machine.
//!
//! [`Rng`] generates numbers, choices and words. [`cases`] checks a property on inputs of
//! increasing size, so the first failure is a small one, and prints the seed of the failing case.
//! [`replay`] reruns that case. Setting the `SEEDED_CASE` environment variable to the seed makes
//! every call to [`cases`] do the same.
//!
//! ```
//! seeded::cases(200, |rng| {
//!     let mut xs = rng.vec(rng.size(), |rng| rng.range(-9..=9));
//!     let sum: i64 = xs.iter().sum();
//!     rng.shuffle(&mut xs);
//!     assert_eq!(xs.iter().sum::<i64>(), sum, "the order of {xs:?} changed its sum");
//! });
//! ```
//!
//! The generator is not cryptographically secure: one output is enough to predict all later ones.

use std::fmt;
use std::ops::{Bound, RangeBounds};

/// The largest [`Rng::size`] that [`cases`] uses.
pub const MAX_SIZE: usize = 100;

/// The environment variable that selects a single case by its seed.
const CASE_VARIABLE: &str = "SEEDED_CASE";
/// The environment variable with the command that runs this exercise from the learner's directory.
const COMMAND_VARIABLE: &str = "BACKLINGS_RUN_COMMAND";

/// The number of low bits of a case's seed that hold its size.
const SIZE_BITS: u32 = 8;

/// A small, fast, deterministic random number generator.
///
/// The algorithm is SplitMix64: G. L. Steele, D. Lea and C. H. Flood, "Fast splittable pseudorandom
/// number generators", OOPSLA 2014, with the constants of S. Vigna's public-domain version at
/// <https://prng.di.unimi.it/splitmix64.c>. It has a period of 2^64, and adjacent seeds produce
/// unrelated sequences.
#[derive(Clone, PartialEq, Eq)]
pub struct Rng {
    seed: u64,
    state: u64,
}

impl Rng {
    /// Creates a generator whose output depends only on `seed`.
    pub fn new(seed: u64) -> Self {
        Self { seed, state: seed }
    }

    /// Returns the initial seed.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Returns the suggested input size for this case, which grows from 1 to [`MAX_SIZE`] over the
    /// cases.
    ///
    /// The size is encoded in the seed, so a replayed case has the same size as the original. It is
    /// only meaningful for generators created by [`cases`] and [`replay`].
    pub fn size(&self) -> usize {
        (self.seed & ((1 << SIZE_BITS) - 1)) as usize
    }

    /// Returns the next 64 random bits.
    pub fn next_u64(&mut self) -> u64 {
        self.state = self.state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.state;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a number in `0..n`.
    ///
    /// # Panics
    /// Panics if `n` is 0.
    pub fn below(&mut self, n: usize) -> usize {
        assert!(n > 0, "seeded: below(0) has an empty range");
        self.scaled(n as u128) as usize
    }

    /// Returns a number in a range of any integer type: `range(1..=6)`, `range(-5i64..5)`,
    /// `range::<u8>(..)`.
    ///
    /// # Panics
    /// Panics if the range is empty.
    pub fn range<T: Int>(&mut self, range: impl RangeBounds<T>) -> T {
        let low = match range.start_bound() {
            Bound::Included(&low) => low.widen(),
            Bound::Excluded(&low) => low.widen() + 1,
            Bound::Unbounded => T::LOWEST.widen(),
        };
        let high = match range.end_bound() {
            Bound::Included(&high) => high.widen(),
            Bound::Excluded(&high) => high.widen() - 1,
            Bound::Unbounded => T::HIGHEST.widen(),
        };

        assert!(
            low <= high,
            "seeded: the range from {low} to {high} is empty"
        );
        let width = (high - low + 1) as u128;
        T::narrow(low + self.scaled(width) as i128)
    }

    /// Returns a number in `[0, 1)` with 53 random bits.
    pub fn unit(&mut self) -> f64 {
        (self.next_u64() >> 11) as f64 / (1u64 << 53) as f64
    }

    /// Returns `true` with the given probability: never for 0.0, always for 1.0.
    pub fn chance(&mut self, probability: f64) -> bool {
        self.unit() < probability
    }

    /// Returns an element chosen uniformly at random.
    ///
    /// # Panics
    /// Panics if the slice is empty.
    pub fn pick<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        assert!(!from.is_empty(), "seeded: cannot pick from an empty slice");
        &from[self.below(from.len())]
    }

    /// Returns an index into `weights`, with probability proportional to its weight. For example,
    /// use `weighted(&[5, 3, 1])` to mix three operations.
    ///
    /// # Panics
    /// Panics if `weights` is empty or all weights are 0.
    pub fn weighted(&mut self, weights: &[u32]) -> usize {
        let total: u64 = weights.iter().map(|&w| u64::from(w)).sum();
        assert!(
            total > 0,
            "seeded: weighted needs at least one nonzero weight"
        );

        let mut left = self.scaled(u128::from(total));
        for (i, &weight) in weights.iter().enumerate() {
            match left.checked_sub(u64::from(weight)) {
                Some(rest) => left = rest,
                None => return i,
            }
        }
        unreachable!("the drawn number is below the sum of the weights")
    }

    /// Shuffles the elements (Fisher-Yates). Every permutation is equally likely.
    pub fn shuffle<T>(&mut self, xs: &mut [T]) {
        for i in (1..xs.len()).rev() {
            xs.swap(i, self.below(i + 1));
        }
    }

    /// Returns `len` elements, each created by `make`.
    pub fn vec<T>(&mut self, len: usize, mut make: impl FnMut(&mut Rng) -> T) -> Vec<T> {
        (0..len).map(|_| make(self)).collect()
    }

    /// Returns `len` random bytes.
    pub fn bytes(&mut self, len: usize) -> Vec<u8> {
        self.vec(len, |rng| rng.range(..))
    }

    /// Returns a string of `len` letters from `a` to `z`.
    pub fn word(&mut self, len: usize) -> String {
        (0..len).map(|_| self.range(b'a'..=b'z') as char).collect()
    }

    /// Returns an independent generator for one part of a test, so that it gets the same sequence
    /// regardless of how many numbers the rest of the test generates.
    pub fn fork(&mut self) -> Rng {
        Rng::new(self.next_u64())
    }

    /// Returns a number below `width` (at most 2^64) by taking the high half of a product. The bias
    /// is less than `width` / 2^64, far too small for a test to detect.
    fn scaled(&mut self, width: u128) -> u64 {
        ((u128::from(self.next_u64()) * width) >> 64) as u64
    }
}

impl fmt::Debug for Rng {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Rng(seed {})", self.seed)
    }
}

/// Calls `property` `n` times, each time with a different generator. [`Rng::size`] grows from case
/// to case, up to [`MAX_SIZE`]. Every run uses the same cases.
///
/// If the property panics, the panic propagates, and a line after its message says which case
/// failed and how to rerun it.
///
/// # Panics
/// Panics if `SEEDED_CASE` is not a valid seed.
pub fn cases(n: usize, mut property: impl FnMut(&mut Rng)) {
    if let Ok(asked) = std::env::var(CASE_VARIABLE) {
        match asked.parse() {
            Ok(seed) => return replay(seed, property),
            Err(_) => panic!("seeded: {CASE_VARIABLE} must be a numeric seed, but it is {asked:?}"),
        }
    }

    for case in 0..n {
        run(seed_of(case, n), &mut property, || {
            let command = std::env::var(COMMAND_VARIABLE);
            let command = command.as_deref().unwrap_or("backlings run EXERCISE");
            format!(
                "this was case {} of {n}: rerun it with `{command} --seed {}`",
                case + 1,
                seed_of(case, n)
            )
        });
    }
}

/// Calls `property` once, with the generator that [`cases`] used for this seed.
pub fn replay(seed: u64, property: impl FnOnce(&mut Rng)) {
    run(seed, property, || {
        format!("this was the case with seed {seed}")
    });
}

/// Returns a case's seed: the case number in the high bits and the size in the low bits.
fn seed_of(case: usize, n: usize) -> u64 {
    let size = ((case + 1) * MAX_SIZE).div_ceil(n);
    (case as u64) << SIZE_BITS | size as u64
}

fn run(seed: u64, property: impl FnOnce(&mut Rng), describe: impl Fn() -> String) {
    let announce = OnPanic(describe);
    property(&mut Rng::new(seed));
    std::mem::forget(announce);
}

/// Prints its text when dropped, which only happens during a panic. libtest shows the text below
/// the panic message.
struct OnPanic<F: Fn() -> String>(F);

impl<F: Fn() -> String> Drop for OnPanic<F> {
    fn drop(&mut self) {
        eprintln!("{}", (self.0)());
    }
}

/// The integer types that [`Rng::range`] supports: `i8` to `i64`, `u8` to `u64`, `isize` and
/// `usize`.
pub trait Int: Copy + sealed::Sealed {
    #[doc(hidden)]
    const LOWEST: Self;
    #[doc(hidden)]
    const HIGHEST: Self;
    #[doc(hidden)]
    fn widen(self) -> i128;
    #[doc(hidden)]
    fn narrow(wide: i128) -> Self;
}

mod sealed {
    pub trait Sealed {}
}

macro_rules! ints {
    ($($int:ty)*) => {$(
        impl sealed::Sealed for $int {}
        impl Int for $int {
            const LOWEST: Self = <$int>::MIN;
            const HIGHEST: Self = <$int>::MAX;
            fn widen(self) -> i128 {
                self as i128
            }
            fn narrow(wide: i128) -> Self {
                wide as $int
            }
        }
    )*};
}

ints! { i8 i16 i32 i64 isize u8 u16 u32 u64 usize }

#[cfg(test)]
mod tests;

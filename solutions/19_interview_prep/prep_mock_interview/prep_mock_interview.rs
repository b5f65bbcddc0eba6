use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A start and an end time. A time `T` can only be copied and compared.
pub type Shift<T> = (T, T);

/// The maximum number of concurrent shifts, and the earliest time at which it occurs.
pub type Answer<T> = Option<(usize, T)>;

pub fn examples() -> Vec<(Vec<Shift<u32>>, Answer<u32>)> {
    vec![
        // Nobody works: there are no shifts, or only an empty one.
        (vec![], None),
        (vec![(3, 3)], None),
        // The end is exclusive, so back-to-back shifts don't overlap.
        (vec![(1, 2), (2, 3)], Some((1, 1))),
        // Duplicates count separately.
        (vec![(1, 2), (1, 2)], Some((2, 1))),
        // The input isn't sorted, and the earliest time wins a tie.
        (vec![(5, 6), (1, 2)], Some((1, 1))),
    ]
}

/// Takes O(n^2) time.
pub fn brute<T: Ord + Copy>(shifts: &[Shift<T>]) -> Answer<T> {
    let active_at = |time: T| {
        shifts
            .iter()
            .filter(|&&(start, end)| start <= time && time < end)
            .count()
    };

    // The count only rises when a shift starts, so the peak is at one of the start times.
    shifts
        .iter()
        .map(|&(start, _)| (active_at(start), start))
        .filter(|&(count, _)| count > 0)
        .max_by_key(|&(count, time)| (count, Reverse(time)))
}

/// A sweep line in O(n log n) time. Sorting by start time reduces this to the streaming problem.
pub fn optimal<T: Ord + Copy>(shifts: &[Shift<T>]) -> Answer<T> {
    let mut sorted = shifts.to_vec();
    sorted.sort_unstable();

    let mut online = Online::empty();
    for shift in sorted {
        online.push(shift);
    }
    online.answer()
}

pub struct Online<T> {
    best: Answer<T>,
    /// A min-heap of the active shifts' end times.
    ends: BinaryHeap<Reverse<T>>,
}

impl<T: Ord + Copy> Online<T> {
    pub fn empty() -> Self {
        Self {
            best: None,
            ends: BinaryHeap::new(),
        }
    }

    pub fn push(&mut self, shift: Shift<T>) {
        let (start, end) = shift;
        self.ends.push(Reverse(end));

        // Remove the shifts that have ended, including this one if it is empty. Each shift is
        // removed only once, so a push takes amortized O(log n) time.
        while self.ends.peek().is_some_and(|&Reverse(end)| end <= start) {
            self.ends.pop();
        }

        // The comparison is strict, so a tie keeps the earlier time.
        let count = self.ends.len();
        let peak = self.best.map_or(0, |(peak, _)| peak);
        if count > peak {
            self.best = Some((count, start));
        }
    }

    pub fn answer(&self) -> Answer<T> {
        self.best
    }
}

#[cfg(test)]
mod tests;

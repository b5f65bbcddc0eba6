//! Converts counts of parts between the ways in which the releases have divided an exercise.

use crate::Exercise;

/// An exercise's current and former divisions into parts. Each one subdivides the one before it, so
/// its size, the number of its parts, identifies it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Divisions {
    /// See [`Exercise::former_parts`].
    former: Vec<Vec<usize>>,
    current_size: usize,
}

impl Exercise {
    pub fn divisions(&self) -> Divisions {
        Divisions::new(&self.former_parts, self.parts.len())
    }
}

impl Divisions {
    pub fn new(former: &[Vec<usize>], current_size: usize) -> Self {
        Self {
            former: former.to_vec(),
            current_size,
        }
    }

    /// Returns the size of each division, oldest first.
    pub fn sizes(&self) -> impl Iterator<Item = usize> {
        self.former.iter().map(Vec::len).chain([self.current_size])
    }

    /// Returns how many current parts the first `count` parts of a division have become, unless there
    /// is no division of that size.
    pub fn convert(&self, count: usize, size: usize) -> Option<usize> {
        if size == self.current_size {
            return Some(count);
        }

        let ends = self.former.iter().find(|ends| ends.len() == size)?;
        Some(ends.iter().take(count).next_back().copied().unwrap_or(0))
    }

    /// Says what is wrong if a division doesn't subdivide the one before it.
    pub(crate) fn error(&self) -> Option<String> {
        let size = self.current_size;
        let current: Vec<usize> = (1..=size).collect();
        let successors = self.former.iter().skip(1).chain([&current]);

        for (ends, next) in self.former.iter().zip(successors) {
            let is_ascending = ends.is_sorted_by(|one, other| one < other);
            if !is_ascending || ends.contains(&0) || ends.last() != Some(&size) {
                return Some(format!(
                    "{ends:?} in `former_parts` must list part numbers in ascending order, and end \
                     with the number of parts, which is {size}"
                ));
            }

            let is_subdivided = ends.len() < next.len() && ends.iter().all(|it| next.contains(it));
            if !is_subdivided {
                return Some(format!(
                    "{ends:?} in `former_parts` isn't subdivided by {next:?}, which follows it; list \
                     only the divisions whose parts were split, oldest first"
                ));
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_converts_in_both_directions_without_gaining_a_part() {
        let divisions = Divisions::new(&[vec![3, 6], vec![1, 3, 5, 6]], 6);

        assert_eq!(divisions.convert(0, 2), Some(0));
        assert_eq!(divisions.convert(1, 2), Some(3));
        assert_eq!(divisions.convert(3, 4), Some(5));
        assert_eq!(divisions.convert(4, 6), Some(4));
        assert_eq!(divisions.convert(4, 9), None);
    }

    #[test]
    fn each_division_must_subdivide_the_one_before_it() {
        let error = |former: &[Vec<usize>]| Divisions::new(former, 4).error();

        assert_eq!(error(&[]), None);
        assert_eq!(error(&[vec![2, 4], vec![1, 2, 4]]), None);
        assert!(error(&[vec![3, 4], vec![1, 2, 4]]).is_some());
        for ends in [
            vec![],
            vec![0, 4],
            vec![2, 2, 4],
            vec![2, 3],
            vec![1, 2, 3, 4],
        ] {
            assert!(error(&[ends]).is_some());
        }
    }
}

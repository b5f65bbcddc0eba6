const GROUP_BITS: usize = 64;

/// One or more groups of 64 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// A run of `groups` groups in which every bit is `bit`.
    Fill { bit: bool, groups: usize },
    /// One group.
    Literal(u64),
}

/// A compressed sequence of bits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bitmap {
    words: Vec<Word>,
    /// The number of bits.
    len: usize,
}

impl Bitmap {
    /// Appends `count` complete groups, each equal to `group`. The bitmap must end on a group
    /// boundary.
    fn append(&mut self, group: u64, count: usize) {
        if count == 0 {
            return;
        }
        self.len += GROUP_BITS * count;

        let is_uniform = group == 0 || group == u64::MAX;
        if !is_uniform {
            self.words
                .extend(std::iter::repeat_n(Word::Literal(group), count));
            return;
        }

        // Extend a fill of the same bit, so that every bitmap has only one encoding.
        let bit = group == u64::MAX;
        match self.words.last_mut() {
            Some(Word::Fill { bit: last, groups }) if *last == bit => *groups += count,
            _ => self.words.push(Word::Fill { bit, groups: count }),
        }
    }

    /// Appends `count` copies of `bit`.
    pub fn push(&mut self, bit: bool, count: usize) {
        let group = if bit { u64::MAX } else { 0 };
        let mut count = count;

        // Top up an incomplete last group first, because `append` needs a group boundary.
        let used = self.len % GROUP_BITS;
        if used > 0
            && let Some(Word::Literal(last)) = self.words.last_mut()
        {
            let added = count.min(GROUP_BITS - used);
            let updated = *last | ((group & low_bits(added)) << used);
            *last = updated;
            self.len += added;
            count -= added;

            if used + added == GROUP_BITS {
                // The last group is now complete and may have to become a fill.
                self.words.pop();
                self.len -= GROUP_BITS;
                self.append(updated, 1);
            }
        }

        self.append(group, count / GROUP_BITS);
        let rest = count % GROUP_BITS;
        if rest > 0 {
            self.words.push(Word::Literal(group & low_bits(rest)));
            self.len += rest;
        }
    }

    /// Returns `op(a, b)` for the bits `a` of this bitmap and the bits `b` of another bitmap of the
    /// same length.
    pub fn combine(&self, other: &Bitmap, op: impl Fn(u64, u64) -> u64) -> Bitmap {
        assert_eq!(self.len, other.len, "the bitmaps must have the same length");
        let mut result = Bitmap::default();
        let mut left = self.words.iter().map(|word| word.run());
        let mut right = other.words.iter().map(|word| word.run());

        // The current run on each side: its bit pattern, and how many of its groups remain.
        let (mut left_group, mut left_count) = (0, 0);
        let (mut right_group, mut right_count) = (0, 0);
        while result.len < self.len {
            if left_count == 0 {
                (left_group, left_count) = left.next().expect("the words cover the length");
            }
            if right_count == 0 {
                (right_group, right_count) = right.next().expect("the words cover the length");
            }

            // Neither pattern changes until the shorter run ends, so one call covers all of it.
            let group = op(left_group, right_group);
            let groups = left_count.min(right_count);
            let rest = self.len - result.len;
            if rest < GROUP_BITS {
                // `op` may have set bits past the end of the bitmap.
                result.words.push(Word::Literal(group & low_bits(rest)));
                result.len += rest;
            } else {
                result.append(group, groups);
            }

            left_count -= groups;
            right_count -= groups;
        }
        result
    }

    /// Given: returns the bits that are set in both bitmaps.
    pub fn and(&self, other: &Bitmap) -> Bitmap {
        self.combine(other, |a, b| a & b)
    }

    /// Given: returns the bits that are set in at least one bitmap.
    pub fn or(&self, other: &Bitmap) -> Bitmap {
        self.combine(other, |a, b| a | b)
    }

    /// Returns the complement of the bitmap.
    pub fn not(&self) -> Bitmap {
        // `combine` already clears the bits past the end. The second operand is unused.
        self.combine(self, |a, _| !a)
    }

    /// Returns the number of set bits.
    pub fn count_ones(&self) -> usize {
        let runs = self.words.iter().map(|word| word.run());
        runs.map(|(group, groups)| group.count_ones() as usize * groups)
            .sum()
    }

    /// Returns the positions of the set bits in ascending order.
    pub fn ones(&self) -> Box<dyn Iterator<Item = usize> + '_> {
        let mut start = 0;
        let ones = self.words.iter().flat_map(move |word| {
            let (group, groups) = word.run();
            let bits = start..start + GROUP_BITS * groups;
            start = bits.end;

            // Skip a fill of zeros without visiting its bits.
            let bits = if group == 0 { 0..0 } else { bits };
            bits.filter(move |bit| (group >> (bit % GROUP_BITS)) & 1 == 1)
        });
        Box::new(ones)
    }
}

impl Word {
    /// Given: returns the word's 64-bit pattern and the number of groups it covers.
    fn run(self) -> (u64, usize) {
        match self {
            Word::Fill { bit: true, groups } => (u64::MAX, groups),
            Word::Fill { bit: false, groups } => (0, groups),
            Word::Literal(group) => (group, 1),
        }
    }
}

/// Given: returns a mask with the lowest `n` bits set, for `n` up to 64.
fn low_bits(n: usize) -> u64 {
    u64::MAX.checked_shr(64 - n as u32).unwrap_or(0)
}

#[cfg(test)]
mod tests;

use counted::Probe;
use std::collections::BTreeMap;

/// A predicate on the column.
#[derive(Clone, Debug)]
pub enum Pred {
    Eq(u16),
    In(Vec<u16>),
    IsNull,
    And(Box<Pred>, Box<Pred>),
    Or(Box<Pred>, Box<Pred>),
    Not(Box<Pred>),
}

/// A bitmap of the matching rows for each value, and one for NULL.
pub struct BitmapIndex {
    rows: usize,
    values: BTreeMap<u16, Bitmap>,
    nulls: Bitmap,
}

/// The rows for which a predicate is true, and the rows for which it's false. It's unknown for all
/// other rows.
struct Truth {
    yes: Bitmap,
    no: Bitmap,
}

impl BitmapIndex {
    /// Builds the index for a column.
    pub fn build(column: &[Option<u16>]) -> Self {
        let rows = column.len();
        let mut values = BTreeMap::new();
        let mut nulls = Bitmap::default();

        for (row, value) in column.iter().enumerate() {
            let bitmap = match value {
                Some(value) => values.entry(*value).or_insert_with(Bitmap::default),
                None => &mut nulls,
            };

            // Touch only this row's bitmap. It catches up on the rows it missed with one run of
            // zeros.
            bitmap.push(false, row - bitmap.len());
            bitmap.push(true, 1);
        }

        // Pad every bitmap to the same length, which the bitwise operations require.
        for bitmap in values.values_mut().chain([&mut nulls]) {
            bitmap.push(false, rows - bitmap.len());
        }

        BitmapIndex {
            rows,
            values,
            nulls,
        }
    }

    /// Returns the rows for which the predicate is true.
    pub fn eval(&self, pred: &Pred) -> Bitmap {
        self.truth(pred).yes
    }

    /// Returns the rows where a predicate is true and the rows where it's false.
    fn truth(&self, pred: &Pred) -> Truth {
        match pred {
            Pred::Eq(value) => self.one_of(&[*value]),
            Pred::In(values) => self.one_of(values),
            Pred::IsNull => Truth {
                yes: self.nulls.clone(),
                no: self.nulls.not(),
            },
            Pred::And(left, right) => {
                let left = self.truth(left);
                let right = self.truth(right);
                // One false side decides the result, even if the other side is unknown.
                Truth {
                    yes: left.yes.and(&right.yes),
                    no: left.no.or(&right.no),
                }
            }
            Pred::Or(left, right) => {
                let left = self.truth(left);
                let right = self.truth(right);
                // Likewise, one true side decides an OR.
                Truth {
                    yes: left.yes.or(&right.yes),
                    no: left.no.and(&right.no),
                }
            }
            Pred::Not(operand) => {
                let operand = self.truth(operand);
                // Swap the sets instead of inverting `yes`, so that an unknown row stays unknown.
                Truth {
                    yes: operand.no,
                    no: operand.yes,
                }
            }
        }
    }

    /// Returns the rows whose value is one of these, and the rows with a different value.
    fn one_of(&self, values: &[u16]) -> Truth {
        let mut yes = Bitmap::default();
        yes.push(false, self.rows);
        for bitmap in values.iter().filter_map(|value| self.values.get(value)) {
            yes = yes.or(bitmap);
        }

        // A comparison with NULL is unknown, so the NULL rows belong to neither set.
        let no = yes.or(&self.nulls).not();
        Truth { yes, no }
    }
}

/// Given: a compressed sequence of bits, as in the previous exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bitmap {
    /// `Probe` lets the tests count how often a word is accessed.
    words: Vec<Probe<Word>>,
    len: usize,
}

/// One or more groups of 64 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Word {
    Fill { bit: bool, groups: usize },
    Literal(u64),
}

impl Bitmap {
    /// The number of bits.
    fn len(&self) -> usize {
        self.len
    }

    /// Appends `count` copies of `bit`.
    pub fn push(&mut self, bit: bool, count: usize) {
        let group = if bit { u64::MAX } else { 0 };
        let mut count = count;
        let used = self.len % 64;
        if used > 0
            && count > 0
            && let Some(Word::Literal(last)) = self.words.pop().map(|word| *word)
        {
            let added = count.min(64 - used);
            let full = last | (group & low_bits(added)) << used;
            count -= added;
            if used + added == 64 {
                self.len -= used;
                self.append(full, 1);
            } else {
                self.words.push(Probe::new(Word::Literal(full)));
                self.len += added;
            }
        }
        self.append(group, count / 64);
        let rest = count % 64;
        if rest > 0 {
            self.words
                .push(Probe::new(Word::Literal(group & low_bits(rest))));
            self.len += rest;
        }
    }

    /// Returns the bits that are set in both bitmaps.
    pub fn and(&self, other: &Bitmap) -> Bitmap {
        self.combine(other, |a, b| a & b)
    }

    /// Returns the bits that are set in at least one bitmap.
    pub fn or(&self, other: &Bitmap) -> Bitmap {
        self.combine(other, |a, b| a | b)
    }

    /// Returns the complement of the bitmap.
    pub fn not(&self) -> Bitmap {
        self.combine(self, |a, _| !a)
    }

    /// Returns the positions of the set bits in ascending order.
    pub fn ones(&self) -> impl Iterator<Item = usize> {
        let mut start = 0;
        self.words.iter().flat_map(move |word| {
            let (group, groups) = word.run();
            let bits = start..start + 64 * groups;
            start = bits.end;
            let bits = if group == 0 { 0..0 } else { bits };
            bits.filter(move |bit| group >> (bit % 64) & 1 == 1)
        })
    }

    fn combine(&self, other: &Bitmap, op: impl Fn(u64, u64) -> u64) -> Bitmap {
        let (one, two) = (self.len, other.len);
        assert_eq!(one, two, "and, or: the bitmaps have different lengths");
        let mut result = Bitmap::default();
        let mut left = self.words.iter().map(|word| word.run());
        let mut right = other.words.iter().map(|word| word.run());
        let (mut a, mut b) = ((0, 0), (0, 0));
        while result.len < self.len {
            if a.1 == 0 {
                a = left.next().expect("the words cover the length");
            }
            if b.1 == 0 {
                b = right.next().expect("the words cover the length");
            }
            let (group, groups) = (op(a.0, b.0), a.1.min(b.1));
            let rest = self.len - result.len;
            if rest < 64 {
                let last = Word::Literal(group & low_bits(rest));
                result.words.push(Probe::new(last));
                result.len += rest;
            } else {
                result.append(group, groups);
            }
            a.1 -= groups;
            b.1 -= groups;
        }
        result
    }

    /// Appends `count` complete groups, each equal to `group`.
    fn append(&mut self, group: u64, count: usize) {
        if count == 0 {
            return;
        }
        self.len += 64 * count;
        let bit = group == u64::MAX;
        if group != 0 && !bit {
            let literal = Probe::new(Word::Literal(group));
            self.words.extend(std::iter::repeat_n(literal, count));
            return;
        }
        match self.words.last_mut().map(|word| &mut **word) {
            Some(Word::Fill { bit: last, groups }) if *last == bit => *groups += count,
            _ => {
                let groups = count;
                self.words.push(Probe::new(Word::Fill { bit, groups }));
            }
        }
    }
}

impl Word {
    /// Returns the word's 64-bit pattern and the number of groups it covers.
    fn run(self) -> (u64, usize) {
        match self {
            Word::Fill { bit: true, groups } => (u64::MAX, groups),
            Word::Fill { bit: false, groups } => (0, groups),
            Word::Literal(group) => (group, 1),
        }
    }
}

/// Returns a mask with the lowest `n` bits set, for `n` up to 64.
fn low_bits(n: usize) -> u64 {
    u64::MAX.checked_shr(64 - n as u32).unwrap_or(0)
}

#[cfg(test)]
mod tests;

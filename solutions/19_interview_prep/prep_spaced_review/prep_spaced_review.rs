use std::collections::HashMap;

/// The lowest quality that counts as a pass.
const HARD: u8 = 3;
/// The highest quality.
const EASY: u8 = 5;

const SECOND_INTERVAL_DAYS: u64 = 6;

/// Ease factors are in hundredths.
const EASINESS_SCALE: u64 = 100;
const HARD_PENALTY: u64 = 14;
const EASY_BONUS: u64 = 10;
const MIN_EASINESS: u64 = 130;

const MAX_PER_PATTERN: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    pub id: u32,
    pub pattern: &'static str,
    /// The number of attempts since the card was created or last reset.
    pub streak: u32,
    /// The review interval in days. It is at least 1 unless the card is new.
    pub interval: u64,
    /// The ease factor in hundredths, so 250 means 2.5.
    pub easiness: u64,
    /// `None` for a new card.
    pub due: Option<u64>,
}

/// Records an attempt and schedules the next one, using the SM-2 algorithm.
pub fn review(card: &mut Card, quality: u8, today: u64) {
    card.streak = if quality < HARD { 1 } else { card.streak + 1 };

    // The interval grows by the old ease factor, so update the interval first.
    card.interval = match card.streak {
        1 => 1,
        2 => SECOND_INTERVAL_DAYS,
        _ => (card.interval * card.easiness).div_ceil(EASINESS_SCALE),
    };
    card.easiness = match quality {
        HARD => (card.easiness - HARD_PENALTY).max(MIN_EASINESS),
        EASY => card.easiness + EASY_BONUS,
        _ => card.easiness,
    };

    card.due = Some(today + card.interval);
}

/// Returns the IDs of at most `slots` cards to review today. All card IDs are distinct.
pub fn session(cards: &[Card], today: u64, slots: usize) -> Vec<u32> {
    let mut due = Vec::new();
    let mut new = Vec::new();
    for card in cards {
        match card.due {
            None => new.push(card.id),
            Some(day) if day <= today => due.push((today - day, card)),
            Some(_) => {}
        }
    }
    new.sort_unstable();

    // Sort by days overdue divided by interval, highest first. Cross-multiplying compares the
    // fractions exactly.
    due.sort_by(|(a_overdue, a), (b_overdue, b)| {
        let by_urgency = (b_overdue * a.interval).cmp(&(a_overdue * b.interval));
        by_urgency.then(a.id.cmp(&b.id))
    });

    // Interleave the patterns, so that one of them doesn't crowd out the others.
    let mut selected = Vec::new();
    let mut deferred = Vec::new();
    let mut pattern_counts = HashMap::new();
    for (_, card) in due {
        let count = pattern_counts.entry(card.pattern).or_insert(0);
        *count += 1;
        if *count <= MAX_PER_PATTERN {
            selected.push(card.id);
        } else {
            deferred.push(card.id);
        }
    }

    let mut ids = [selected, deferred, new].concat();
    ids.truncate(slots);
    ids
}

#[cfg(test)]
mod tests;

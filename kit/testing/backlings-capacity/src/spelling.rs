//! Finds the name that the learner probably meant.

/// Nobody misspells a longer name, and comparing it would be slow.
const MAX_NAME_BYTES: usize = 64;

/// Returns the known name that is closest to the input, if any is close enough.
pub(crate) fn did_you_mean<'a>(
    input: &str,
    known: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    if input.len() > MAX_NAME_BYTES {
        return None;
    }

    let is_close = |(edits, name): &(usize, &str)| {
        let is_abbreviation = input.len() >= 3 && name.contains(input);
        is_abbreviation || *edits <= input.len().max(name.len()).div_ceil(3)
    };
    known
        .into_iter()
        .filter(|name| name.len() <= MAX_NAME_BYTES)
        .map(|name| (edit_distance(input, name), name))
        .filter(is_close)
        .min()
        .map(|(_, name)| name)
}

/// Returns the Levenshtein distance, in bytes.
fn edit_distance(from: &str, to: &str) -> usize {
    let mut previous: Vec<usize> = (0..=to.len()).collect();
    for (row, one) in from.bytes().enumerate() {
        let mut current = vec![row + 1];
        for (column, other) in to.bytes().enumerate() {
            let replace = previous[column] + usize::from(one != other);
            let delete = previous[column + 1] + 1;
            let insert = current[column] + 1;
            current.push(replace.min(delete).min(insert));
        }
        previous = current;
    }
    previous[to.len()]
}

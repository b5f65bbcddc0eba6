//! Chooses an incident's cause from the seed in the learner's workspace.

/// Returns the cause that a seed selects. Pass `include_bytes!("seed.txt")`, and list the causes in
/// the same order as `causes` in `exercise.toml`.
///
/// # Panics
/// Panics if the file doesn't contain a seed.
#[track_caller]
pub fn cause<T: Clone>(seed_file: &[u8], causes: &[T]) -> T {
    let text = learner_files::decode_lossy(seed_file);
    let mut lines = text.lines().map(str::trim);
    let seed = lines.find(|line| !line.is_empty() && !line.starts_with('#'));
    let Some(seed) = seed.and_then(|seed| seed.parse::<u64>().ok()) else {
        panic!(
            "seed.txt must contain a number: undo your edit, or delete it and run `backlings update`"
        );
    };
    causes[(seed % causes.len() as u64) as usize].clone()
}

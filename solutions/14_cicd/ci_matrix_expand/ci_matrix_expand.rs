use std::collections::BTreeMap;

/// Maps variable names to values.
pub type Combination = BTreeMap<&'static str, &'static str>;

#[derive(Debug, Clone)]
pub struct Matrix {
    /// Each axis has a name and its values.
    pub axes: Vec<(&'static str, Vec<&'static str>)>,
    pub exclude: Vec<Combination>,
    pub include: Vec<Combination>,
}

/// Returns the jobs of a matrix, in order.
pub fn expand(matrix: &Matrix) -> Vec<Combination> {
    // Exclude first, so that an `include` entry can bring a combination back.
    let mut combinations = product(matrix);
    combinations.retain(|job| !matrix.exclude.iter().any(|entry| contains_all(job, entry)));

    let mut jobs = combinations.clone();
    for entry in &matrix.include {
        let mut matched = false;

        // Match against the original values, because an entry may overwrite what an earlier one
        // added. `zip` stops before the jobs that `include` entries appended.
        for (job, original) in jobs.iter_mut().zip(&combinations) {
            if is_compatible(original, entry) {
                job.extend(entry);
                matched = true;
            }
        }
        if !matched {
            jobs.push(entry.clone());
        }
    }
    jobs
}

/// Returns the Cartesian product of the axes, with the first axis varying slowest.
fn product(matrix: &Matrix) -> Vec<Combination> {
    if matrix.axes.is_empty() {
        // The loop below would return one empty combination instead of none.
        return Vec::new();
    }

    let mut combinations = vec![Combination::new()];
    for (name, values) in &matrix.axes {
        for partial in std::mem::take(&mut combinations) {
            for value in values {
                let mut extended = partial.clone();
                extended.insert(name, value);
                combinations.push(extended);
            }
        }
    }
    combinations
}

/// Returns whether a job has every pair of the entry.
fn contains_all(job: &Combination, entry: &Combination) -> bool {
    entry
        .iter()
        .all(|(name, value)| job.get(name) == Some(value))
}

/// Returns whether the entry could be added without changing any of these axis values.
fn is_compatible(axes: &Combination, entry: &Combination) -> bool {
    entry
        .iter()
        .all(|(name, value)| axes.get(name).is_none_or(|axis_value| axis_value == value))
}

#[cfg(test)]
mod tests;

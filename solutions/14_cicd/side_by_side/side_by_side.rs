#[derive(Debug, Clone)]
pub struct Release {
    pub reads: Vec<&'static str>,
    pub writes: Vec<&'static str>,
}

/// Checks schema compatibility: returns whether both releases can use these columns at once.
pub fn together(a: &Release, b: &Release, columns: &[&str]) -> bool {
    let works = |own: &Release, other: &Release| {
        within(&own.writes, columns) && within(&own.reads, &other.writes)
    };
    // Every column that is read is also written, and every written column exists, so the columns
    // that are read exist too.
    works(a, b) && works(b, a)
}

fn within(some: &[&str], all: &[&str]) -> bool {
    some.iter().all(|column| all.contains(column))
}

#[cfg(test)]
mod tests;

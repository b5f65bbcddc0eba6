use std::cmp::Ordering;

/// Parses the components of a version. Returns `None` if one of them isn't a number.
fn numbers(version: &str) -> Option<Vec<u64>> {
    let mut numbers = Vec::new();
    for part in version.split('.') {
        match part.parse() {
            Ok(number) => numbers.push(number),
            Err(_) => return None,
        }
    }
    Some(numbers)
}

/// Compares two versions, with the older one ordered first. Returns `None` if either is invalid.
pub fn compare_versions(a: &str, b: &str) -> Option<Ordering> {
    let a = numbers(a)?;
    let b = numbers(b)?;

    // Go to the end of the longer version, and read a missing component as 0.
    for i in 0..a.len().max(b.len()) {
        let x = a.get(i).unwrap_or(&0);
        let y = b.get(i).unwrap_or(&0);
        if x != y {
            return Some(x.cmp(y));
        }
    }

    Some(Ordering::Equal)
}

#[cfg(test)]
mod tests;

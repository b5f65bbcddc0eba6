//! Return the square of the number.

pub fn square(n: u32) -> u32 {
    n * n
}

#[cfg(test)]
mod tests;

//! Return twice the number.

pub fn double(n: u32) -> u32 {
    n * 2
}

#[cfg(test)]
mod tests;

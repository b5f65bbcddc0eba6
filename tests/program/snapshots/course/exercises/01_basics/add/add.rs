//! Return the sum of two numbers.

pub fn add(a: u32, b: u32) -> u32 {
    todo!("step 1: add the numbers")
}

#[cfg(test)]
mod tests;

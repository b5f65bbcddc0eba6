//! Return the square of the number.

pub fn square(n: u32) -> u32 {
    todo!("step 1: square the number")
}

#[cfg(test)]
mod tests;

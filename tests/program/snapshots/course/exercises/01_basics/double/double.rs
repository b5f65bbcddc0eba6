//! Return twice the number.

pub fn double(n: u32) -> u32 {
    todo!("step 1: double the number")
}

#[cfg(test)]
mod tests;

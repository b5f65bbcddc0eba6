//! Return the balance after the transactions.

pub fn balance(amounts: &[i32]) -> i32 {
    todo!("step 1: add up the amounts")
}

#[cfg(test)]
mod tests;

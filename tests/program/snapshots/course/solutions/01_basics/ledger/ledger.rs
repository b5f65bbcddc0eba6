//! Return the balance after the transactions.

pub fn balance(amounts: &[i32]) -> i32 {
    amounts.iter().sum()
}

#[cfg(test)]
mod tests;

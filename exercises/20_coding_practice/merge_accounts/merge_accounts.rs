//! # Accounts Merge
//!
//! Some people have signed up several times, each time with a name and some email addresses.
//! Implement `merge_accounts`, which merges each person's accounts into one.
//!
//! 1. Accounts that share an address belong to the same person, even if they are only linked
//!    through other accounts. All of a person's accounts have the same name, but matching names
//!    prove nothing.
//! 2. A merged account has the name and all of the person's addresses, without duplicates and in
//!    ascending order.
//! 3. Return the merged accounts in any order. There may be no accounts, but each has at least one
//!    address.
//! 4. Take O(n log n) time: at most `200 n` comparisons, hashes and clones for `n` listed
//!    addresses. Recursion is fine.
//!
//! Example, with numbers as addresses: Ann `[2]`, Ann `[1]`, Ann `[5]` and Ann `[1, 2]` merge into
//! Ann `[1, 2]` and Ann `[5]`.
//!
//! How it's tested: the tests cover examples; 600 random cases, checked by merging pairs until none
//! are left; and operation counts for up to 20,000 accounts.

use std::hash::Hash;

/// Returns one merged account per person.
pub fn merge_accounts<A: Ord + Hash + Clone + std::fmt::Debug>(
    accounts: &[(String, Vec<A>)],
) -> Vec<(String, Vec<A>)> {
    todo!("step 1: union the accounts that share an address, then collect each group")
}

#[cfg(test)]
mod tests;

//! # Accounts Merge
//!
//! Some people have signed up several times, each time with a name and some email addresses.
//! Implement `merge_accounts`, which merges each person's accounts into one.
//!
//! 1. Accounts that share an address belong to the same person, even if they are only linked
//!    through other accounts. Matching names prove nothing. There may be no accounts.
//! 2. A merged account has the name from the person's first account. It contains all of the
//!    person's addresses, without duplicates and in ascending order.
//! 3. Return the merged accounts in the order of those first accounts. An account with no addresses
//!    is never merged.
//! 4. Make at most `200 n` comparisons, hashes and clones for `n` listed addresses. Chains of
//!    linked accounts may be long, so don't follow them recursively.
//!
//! Unlike the well-known problem, this version specifies the order of the result, and a person's
//! accounts may have different names.
//!
//! Example, with numbers as addresses: Ann `[2]`, Bo `[1]`, Ann `[5]` and Cy `[1, 2]` merge into
//! Ann `[1, 2]` and Ann `[5]`.
//!
//! How it's tested: the tests cover examples; 600 random cases, checked by merging pairs until none
//! are left; and up to 20,000 accounts on a 256 KiB stack. Tests with large inputs also have a
//! two-second CPU time limit.

use std::hash::Hash;

/// Returns one merged account per person.
pub fn merge_accounts<A: Ord + Hash + Clone + std::fmt::Debug>(
    accounts: &[(String, Vec<A>)],
) -> Vec<(String, Vec<A>)> {
    todo!("step 1: union the accounts that share an address, then collect each group")
}

#[cfg(test)]
mod tests;

/// Returns the maximum number of children that can be served with one cookie each.
pub fn served(appetites: &[u32], cookies: &[u32]) -> usize {
    let mut appetites = appetites.to_vec();
    let mut cookies = cookies.to_vec();
    appetites.sort_unstable();
    cookies.sort_unstable();

    let mut served = 0;
    for cookie in cookies {
        // A cookie that is too small for the next child is too small for all remaining children.
        if served < appetites.len() && appetites[served] <= cookie {
            served += 1;
        }
    }
    served
}

#[cfg(test)]
mod tests;

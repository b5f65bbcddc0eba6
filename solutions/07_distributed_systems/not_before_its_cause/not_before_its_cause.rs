/// The causal delivery check: returns whether the write from replica `from` can be applied now.
pub fn ready(write: &[u64], from: usize, applied: &[u64]) -> bool {
    let is_next = write[from] == applied[from] + 1;
    let mut others = (0..write.len()).filter(|&replica| replica != from);
    is_next && others.all(|replica| write[replica] <= applied[replica])
}

#[cfg(test)]
mod tests;

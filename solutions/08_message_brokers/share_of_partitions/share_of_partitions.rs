/// The range assignor: returns each member with its assigned partitions.
pub fn shares(members: &[&str], partitions: u32) -> Vec<(String, Vec<u32>)> {
    let mut names = members.to_vec();
    names.sort_unstable();
    let count = names.len() as u32;
    let start = |i: u32| i * (partitions / count) + i.min(partitions % count);
    names
        .into_iter()
        .zip(0..)
        .map(|(name, i)| (name.to_string(), (start(i)..start(i + 1)).collect()))
        .collect()
}

#[cfg(test)]
mod tests;

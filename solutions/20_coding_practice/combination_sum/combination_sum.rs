/// Returns all combinations of sizes that add up to `target`.
pub fn combination_sum(sizes: &[u32], target: u32) -> Vec<Vec<u32>> {
    let mut sizes = sizes.to_vec();

    sizes.sort_unstable();
    let mut all = Vec::new();
    fill(&sizes, target, &mut Vec::new(), &mut all);
    all
}

fn fill(sizes: &[u32], remaining: u32, chosen: &mut Vec<u32>, all: &mut Vec<Vec<u32>>) {
    if remaining == 0 {
        all.push(chosen.clone());
        return;
    }
    for (i, &size) in sizes.iter().enumerate() {
        if size > remaining {
            break;
        }
        chosen.push(size);
        fill(&sizes[i..], remaining - size, chosen, all);
        chosen.pop();
    }
}

#[cfg(test)]
mod tests;

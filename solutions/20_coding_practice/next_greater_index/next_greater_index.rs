/// Returns the index of the next greater element for each element.
pub fn next_greater<T: Ord>(xs: &[T]) -> Vec<Option<usize>> {
    let mut answer = vec![None; xs.len()];
    // Indexes that have no answer yet. Their values are non-increasing from bottom to top.
    let mut waiting: Vec<usize> = Vec::new();

    for (at, x) in xs.iter().enumerate() {
        while let Some(&top) = waiting.last() {
            // The values below the top are at least as large, so they keep waiting too.
            if xs[top] >= *x {
                break;
            }
            answer[top] = Some(at);
            waiting.pop();
        }
        waiting.push(at);
    }

    answer
}

#[cfg(test)]
mod tests;

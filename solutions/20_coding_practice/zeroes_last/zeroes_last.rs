/// Moves all elements that equal the default to the end, preserving the order of the others.
pub fn zeroes_last<T: Default + PartialEq>(xs: &mut [T]) {
    let empty = T::default();
    let mut write = 0;
    for read in 0..xs.len() {
        if xs[read] != empty {
            // Everything between the two indexes is empty, so the swap keeps the order.
            xs.swap(write, read);
            write += 1;
        }
    }
}

#[cfg(test)]
mod tests;

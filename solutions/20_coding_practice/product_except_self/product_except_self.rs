use std::fmt::Debug;

/// A number that can be multiplied but not divided.
pub trait Monoid: Clone + Debug {
    /// Returns the value that leaves any other value unchanged when multiplied with it.
    fn one() -> Self;

    /// Returns `self` times `right`.
    fn mul(&self, right: &Self) -> Self;
}

/// Returns, for each index, the product of all the other elements.
pub fn product_except_self<T: Monoid>(items: &[T]) -> Vec<T> {
    let mut products = Vec::with_capacity(items.len());
    let mut prefix = T::one();
    for item in items {
        products.push(prefix.clone());
        prefix = prefix.mul(item);
    }
    let mut suffix = T::one();
    for (product, item) in products.iter_mut().zip(items).rev() {
        *product = product.mul(&suffix);
        suffix = item.mul(&suffix);
    }
    products
}

#[cfg(test)]
mod tests;

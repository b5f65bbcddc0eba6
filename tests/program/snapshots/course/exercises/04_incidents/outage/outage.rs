pub const POOL_SIZE: u32 = 1;

#[cfg(test)]
mod tests;

use lock::Mutex;

pub mod lock;

pub struct Places {
    free: Mutex<usize>,
}

pub struct Place<'a> {
    places: &'a Places,
}

impl Places {
    /// Provided.
    pub fn new(count: usize) -> Self {
        Self {
            free: Mutex::new(count),
        }
    }

    /// Tries to acquire a slot (a permit), and returns a guard that releases it when dropped.
    pub fn take(&self) -> Option<Place<'_>> {
        let mut free = self.free.lock().unwrap();
        *free = free.checked_sub(1)?;
        Some(Place { places: self })
    }
}

impl Drop for Place<'_> {
    fn drop(&mut self) {
        *self.places.free.lock().unwrap() += 1;
    }
}

#[cfg(test)]
mod tests;

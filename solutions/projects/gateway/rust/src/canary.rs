//! Decides which users get the new version.

use serde::Deserialize;

#[derive(Default, Deserialize)]
pub struct Canary {
    pub percent: u32,
    max_failures: u64,
    #[serde(skip)]
    failures: u64,
}

impl Canary {
    pub fn is_valid(&self) -> bool {
        self.percent <= 100 && self.max_failures > 0
    }

    pub fn includes(&self, user: Option<&[u8]>) -> bool {
        user.is_some_and(|it| fnv1a(it) % 100 < self.percent)
    }

    pub fn record_failure(&mut self) {
        self.failures += 1;
        if self.failures == self.max_failures {
            self.percent = 0;
            println!("rolled back the canary");
        }
    }
}

fn fnv1a(bytes: &[u8]) -> u32 {
    bytes.iter().fold(2_166_136_261, |hash, byte| {
        (hash ^ u32::from(*byte)).wrapping_mul(16_777_619)
    })
}

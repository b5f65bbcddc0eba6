//! Password hashing with Argon2id.
//!
//! Hashing is slow on purpose. It runs on a blocking thread, where it can't stall other requests.

use std::sync::Arc;

use argon2::{Argon2, Params, PasswordHash, PasswordHasher, PasswordVerifier};
use tokio::sync::Semaphore;
use tokio::task::spawn_blocking;

use crate::error::ApiError;

/// Each hash takes 19 MiB, so without a limit, a burst of logins would exhaust the memory.
const MAX_CONCURRENT_HASHES: usize = 4;

#[derive(Clone)]
pub struct Passwords {
    argon2: Argon2<'static>,
    permits: Arc<Semaphore>,
}

impl Passwords {
    /// The default parameters (19 MiB, two passes) follow OWASP's advice. `fast` is only for tests.
    pub fn new(fast: bool) -> Self {
        let params = if fast {
            Params::new(Params::MIN_M_COST, 1, 1, None).expect("the minimum parameters are valid")
        } else {
            Params::default()
        };
        let argon2 = Argon2::from(params);
        let permits = Arc::new(Semaphore::new(MAX_CONCURRENT_HASHES));
        Self { argon2, permits }
    }

    /// Returns one string that holds the parameters, a new random salt and the hash.
    pub async fn hash(&self, password: String) -> Result<String, ApiError> {
        let argon2 = self.argon2.clone();
        let work = move || argon2.hash_password(password.as_bytes());
        let hash = self.run(work).await?;
        Ok(hash.map_err(ApiError::internal)?.to_string())
    }

    /// Uses the parameters stored in `hash`, so old hashes keep working when the defaults change.
    pub async fn verify(&self, password: String, hash: &str) -> Result<bool, ApiError> {
        let Ok(hash) = PasswordHash::new(hash) else {
            return Ok(false);
        };
        let argon2 = self.argon2.clone();
        let work = move || argon2.verify_password(password.as_bytes(), &hash).is_ok();
        self.run(work).await
    }

    async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, ApiError> {
        let permit = self.permits.clone().acquire_owned().await;
        let permit = permit.map_err(ApiError::internal)?;
        let task = spawn_blocking(move || {
            // The thread holds the permit, because it keeps running if the client disconnects.
            let _permit = permit;
            work()
        });
        task.await.map_err(ApiError::internal)
    }
}

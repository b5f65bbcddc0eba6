//! Password hashing with Argon2id.
//!
//! Hashing is slow on purpose. It runs on a blocking thread, where it can't stall other requests.

use argon2::{Argon2, Params, PasswordHash, PasswordHasher, PasswordVerifier};
use tokio::task::spawn_blocking;

use crate::error::ApiError;

#[derive(Clone)]
pub struct Passwords {
    argon2: Argon2<'static>,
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
        Self { argon2 }
    }

    /// Returns one string that holds the parameters, a new random salt and the hash.
    pub async fn hash(&self, password: String) -> Result<String, ApiError> {
        let argon2 = self.argon2.clone();
        let hash = spawn_blocking(move || argon2.hash_password(password.as_bytes()))
            .await
            .map_err(ApiError::internal)?;
        Ok(hash.map_err(ApiError::internal)?.to_string())
    }

    /// Uses the parameters stored in `hash`, so old hashes keep working when the defaults change.
    pub async fn verify(&self, password: String, hash: &str) -> Result<bool, ApiError> {
        let Ok(hash) = PasswordHash::new(hash) else {
            return Ok(false);
        };
        let argon2 = self.argon2.clone();
        spawn_blocking(move || argon2.verify_password(password.as_bytes(), &hash).is_ok())
            .await
            .map_err(ApiError::internal)
    }
}

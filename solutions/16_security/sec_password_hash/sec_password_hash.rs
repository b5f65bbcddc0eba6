use argon2::{Algorithm, Argon2, Params, PasswordHash, PasswordHasher, Version};

pub const MIN_CHARS: usize = 15;
pub const MAX_BYTES: usize = 1024;

#[derive(Debug, PartialEq)]
pub enum PolicyError {
    TooShort,
    TooLong,
}

#[derive(Debug, PartialEq)]
pub enum Verdict {
    Ok,
    /// The password is correct. Replace the stored string with this one.
    OkRehash(String),
    Wrong,
}

/// The source of all salts and hashes for `Passwords`, so that the tests can count them.
pub trait Engine {
    /// Returns new random bytes on every call.
    fn salt(&self) -> [u8; 16];
    /// Calls your `argon2id` function.
    fn argon2id(
        &self,
        password: &[u8],
        salt: &[u8],
        pepper: &[u8],
        params: &Params,
    ) -> PasswordHash;
}

/// Returns the parameters for a production service.
pub fn recommended() -> Params {
    // OWASP's minimum for Argon2id. The memory cost is what makes guessing on GPUs expensive.
    const MEMORY_KIB: u32 = 19 * 1024;
    const PASSES: u32 = 2;
    const LANES: u32 = 1;

    Params::new(MEMORY_KIB, PASSES, LANES, None).expect("these settings are valid")
}

/// May panic if the crate rejects the input, such as a salt shorter than 8 bytes.
pub fn argon2id(password: &[u8], salt: &[u8], pepper: &[u8], params: &Params) -> PasswordHash {
    Argon2::new_with_secret(pepper, Algorithm::Argon2id, Version::V0x13, params.clone())
        .expect("the pepper is not huge")
        .hash_password_with_salt(password, salt)
        .expect("the salt has a valid length")
}

pub struct Passwords<'a> {
    pub engine: &'a dyn Engine,
    pub pepper: &'a [u8],
    /// The current parameters.
    pub params: Params,
}

impl Passwords<'_> {
    /// Returns the string to store for a new password.
    pub fn hash(&self, password: &str) -> Result<String, PolicyError> {
        if password.len() > MAX_BYTES {
            return Err(PolicyError::TooLong);
        }
        if password.chars().count() < MIN_CHARS {
            return Err(PolicyError::TooShort);
        }
        Ok(self.hash_with_new_salt(password))
    }

    /// Verifies a login. Every parsable string in the table was produced by Argon2id, version 0x13.
    pub fn verify(&self, stored: Option<&str>, password: &str) -> Verdict {
        if password.len() > MAX_BYTES {
            return Verdict::Wrong;
        }

        let parsed = stored.and_then(|text| {
            let phc = PasswordHash::new(text).ok()?;
            let params = Params::try_from(&phc).ok()?;
            Some((params, phc.salt?, phc.hash?))
        });
        let Some((params, salt, hash)) = parsed else {
            // Take as long as for an existing user, or the timing would reveal which users exist.
            self.hash_with_new_salt(password);
            return Verdict::Wrong;
        };

        // Only the stored salt and parameters can reproduce the stored hash.
        let submitted = self
            .engine
            .argon2id(password.as_bytes(), &salt, self.pepper, &params);
        // The crate compares hashes in constant time.
        if submitted.hash != Some(hash) {
            return Verdict::Wrong;
        }

        // A login is the only time that we have the password, so upgrade an outdated hash now.
        let costs = |params: &Params| (params.m_cost(), params.t_cost(), params.p_cost());
        if costs(&params) == costs(&self.params) {
            Verdict::Ok
        } else {
            Verdict::OkRehash(self.hash_with_new_salt(password))
        }
    }

    /// A unique salt gives equal passwords different hashes, which defeats precomputed tables.
    fn hash_with_new_salt(&self, password: &str) -> String {
        let salt = self.engine.salt();
        self.engine
            .argon2id(password.as_bytes(), &salt, self.pepper, &self.params)
            .to_string()
    }
}

#[cfg(test)]
mod tests;

pub mod crypto;

use crypto::{Kms, KmsError, Random, decrypt, encrypt};

/// The format version, and the algorithm (1 means AES-256-GCM).
const HEADER: [u8; 2] = [1, 1];

/// Where a record is stored.
#[derive(Clone, Copy, Debug)]
pub struct Location<'a> {
    pub tenant: u64,
    pub table: &'a str,
    pub column: &'a str,
    pub row: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum VaultError {
    Invalid,
    Unavailable,
}

impl From<KmsError> for VaultError {
    fn from(error: KmsError) -> Self {
        match error {
            // Callers can't tell this from any other tampering, so an attacker learns nothing.
            KmsError::Rejected => Self::Invalid,
            KmsError::Unavailable => Self::Unavailable,
        }
    }
}

/// Binds a ciphertext to its location, so that it fails to decrypt if it is copied elsewhere.
fn associated_data(at: Location) -> Vec<u8> {
    let mut aad = HEADER.to_vec();
    aad.extend(at.tenant.to_be_bytes());
    aad.extend(at.row.to_be_bytes());
    // The length keeps ("ab", "c") distinct from ("a", "bc").
    aad.extend((at.table.len() as u64).to_be_bytes());
    aad.extend(at.table.bytes());
    aad.extend(at.column.bytes());
    aad
}

fn assemble(wrapped: &[u8], payload: &[u8]) -> Vec<u8> {
    let length = u16::try_from(wrapped.len()).expect("a wrapped key has at most 1,000 bytes");
    [&HEADER, &length.to_be_bytes(), wrapped, payload].concat()
}

/// Splits a record into the wrapped key and the payload, which is the nonce and the ciphertext.
fn split(record: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = record.strip_prefix(&HEADER)?.split_first_chunk()?;
    rest.split_at_checked(u16::from_be_bytes(*length).into())
}

pub fn seal(
    kms: &dyn Kms,
    random: &mut dyn Random,
    at: Location,
    plaintext: &[u8],
) -> Result<Vec<u8>, VaultError> {
    // Each data key encrypts only one value, so even a repeated nonce is harmless.
    let (key, nonce) = (random.key(), random.nonce());
    let wrapped = kms.wrap_key(at.tenant, &key)?;
    let ciphertext = encrypt(&key, &nonce, &associated_data(at), plaintext);
    Ok(assemble(&wrapped, &[&nonce[..], &ciphertext].concat()))
}

pub fn open(kms: &dyn Kms, at: Location, record: &[u8]) -> Result<Vec<u8>, VaultError> {
    let (wrapped, payload) = split(record).ok_or(VaultError::Invalid)?;
    let (nonce, ciphertext) = payload.split_first_chunk().ok_or(VaultError::Invalid)?;

    // Ask the KMS every time. A cached data key would keep working after `shred`.
    let key = kms.unwrap_key(at.tenant, wrapped)?;
    decrypt(&key, nonce, &associated_data(at), ciphertext).ok_or(VaultError::Invalid)
}

pub fn rewrap(kms: &dyn Kms, at: Location, record: &[u8]) -> Result<Vec<u8>, VaultError> {
    let (wrapped, payload) = split(record).ok_or(VaultError::Invalid)?;

    // Only the data key is encrypted again, so rotation is cheap however large the value is.
    let key = kms.unwrap_key(at.tenant, wrapped)?;
    Ok(assemble(&kms.wrap_key(at.tenant, &key)?, payload))
}

pub fn shred(kms: &dyn Kms, tenant: u64) -> Result<(), VaultError> {
    // Without the master keys, no copy of the tenant's data keys can be unwrapped, even in a
    // backup.
    Ok(kms.destroy(tenant)?)
}

#[cfg(test)]
mod tests;

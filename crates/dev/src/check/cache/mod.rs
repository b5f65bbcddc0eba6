//! Verification records and the local cache, which let `dev check` skip unchanged targets.

pub(crate) mod fingerprint;
pub(crate) mod full_run;
pub(crate) mod local;
mod own_files;
pub(crate) mod record;

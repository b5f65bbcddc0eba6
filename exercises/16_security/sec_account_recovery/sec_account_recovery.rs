//! # Secure password reset flow
//!
//! A "forgot password" link is a second way to log in, so it needs its own threat model (A06:2025
//! Insecure Design and A07:2025 Authentication Failures). Each rule below addresses an abuse case.
//! `backend.rs` provides the database, job queue and mailer. Each backend call is atomic, but
//! other requests can run between any two calls. The three limits are independent and apply per
//! clock hour, as counted by `hit`.
//!
//! 1. User enumeration: neither the result of `request` nor the backend calls that it makes reveal
//!    whether an account exists. An IP address gets 20 requests, each of which is queued unchanged
//!    for `send_link`. Further ones are `RateLimited` and aren't queued.
//! 2. Mailbox flooding and lockout: whatever an attacker types, `send_link` emails only an
//!    account's owner, and at most 3 times per account. Only the latest link that was sent works,
//!    and a flood of requests can't take it away from the owner.
//! 3. Stolen links: a link is `RESET_URL` followed by a `random_token`, and is valid for less than
//!    3,600 seconds. Someone who reads the token table, whose keys come from `hash(token)`, can't
//!    reset a password.
//! 4. Guessing and replay: `redeem` returns `RateLimited` after 10 calls from one IP address, then
//!    `WeakPassword` for fewer than 15 characters, and then `InvalidToken` for an unusable token.
//!    The first two errors leave the token usable. A token works only once, even for concurrent
//!    calls.
//! 5. Persistent access: an intruder may know the old password, be logged in or logging in, or hold
//!    another token. Once a reset has set the new password, exactly as typed, none of that gives
//!    them access. A failed reset leaves the account unchanged.
//! 6. Old mailboxes: after `change_email`, no link that was sent to the previous address ever works
//!    again, even if it was being sent during the change.
//!
//! ```text
//! request("ANN@example.com")            Ok, and the job emails ann@example.com
//! request("nobody@example.com")         Ok, and the job does nothing
//! redeem(token, "short")                WeakPassword
//! redeem(token, "a long passphrase")    Ok, and Ann is logged out everywhere
//! redeem(token, "another passphrase")   InvalidToken
//! ```
//!
//! How it's tested: each abuse case runs against the in-memory backend, next to legitimate users
//! who must still succeed. For races, the tests run a second request before each of your backend
//! calls.

pub mod backend;

use backend::{Backend, ResetRequest, Token, hash};
use std::net::IpAddr;

const RESET_URL: &str = "https://shop.example/reset?token=";
/// How long a link is valid, in seconds.
const LIFETIME: u64 = 3600;
const REQUESTS_PER_IP: u32 = 20;
const EMAILS_PER_ACCOUNT: u32 = 3;
const REDEEMS_PER_IP: u32 = 10;
const MIN_PASSWORD_CHARS: usize = 15;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ResetError {
    RateLimited,
    WeakPassword,
    InvalidToken,
}

pub fn request(backend: &Backend, request: &ResetRequest, now: u64) -> Result<(), ResetError> {
    todo!("step 1: handle the form without revealing who has an account")
}

pub fn send_link(backend: &Backend, request: &ResetRequest, now: u64) {
    todo!("step 2: get a link to the account's owner")
}

pub fn redeem(
    backend: &Backend,
    token: &str,
    password: &str,
    ip: IpAddr,
    now: u64,
) -> Result<(), ResetError> {
    todo!("step 3: give the account back to its owner")
}

/// The caller has already authenticated the user and verified the new address.
pub fn change_email(backend: &Backend, user: usize, email: &str) {
    todo!("step 4: change the address, and consider who can read the old mailbox")
}

#[cfg(test)]
mod tests;

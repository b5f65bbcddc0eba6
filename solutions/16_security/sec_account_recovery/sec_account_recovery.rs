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
    if backend.hit(&format!("request:{}", request.ip), now) > REQUESTS_PER_IP {
        return Err(ResetError::RateLimited);
    }

    // The account is looked up in the background job, so neither the response nor its timing
    // reveals whether it exists.
    backend.enqueue(request);
    Ok(())
}

pub fn send_link(backend: &Backend, request: &ResetRequest, now: u64) {
    let Some((user, email)) = backend.find_user(&request.email) else {
        return;
    };

    // Check the limit before deleting anything, or a flood of requests would revoke the owner's
    // last link without sending a new one.
    if backend.hit(&format!("email:{user}"), now) > EMAILS_PER_ACCOUNT {
        return;
    }
    backend.delete_tokens(user);

    // Store only the hash, so that a leaked table contains no usable links.
    let token = backend.random_token();
    let stored = Token {
        user,
        email: email.clone(),
        expires: now + LIFETIME,
    };
    backend.insert_token(&hash(&token), stored);

    // The attacker controls the request, so use the stored address and a fixed URL.
    backend.send_email(&email, &format!("{RESET_URL}{token}"));
}

pub fn redeem(
    backend: &Backend,
    token: &str,
    password: &str,
    ip: IpAddr,
    now: u64,
) -> Result<(), ResetError> {
    if backend.hit(&format!("redeem:{ip}"), now) > REDEEMS_PER_IP {
        return Err(ResetError::RateLimited);
    }
    if password.chars().count() < MIN_PASSWORD_CHARS {
        return Err(ResetError::WeakPassword);
    }

    // Reading and deleting in one atomic call lets only one of two concurrent requests succeed.
    let stored = backend
        .take_token(&hash(token))
        .ok_or(ResetError::InvalidToken)?;
    // Comparing the addresses catches a link that was being sent during `change_email`.
    if now >= stored.expires || stored.email != backend.email_of(stored.user) {
        return Err(ResetError::InvalidToken);
    }

    // The password changes first, so that nobody can log in with the old one after the revocation.
    backend.set_password(stored.user, password);
    backend.revoke_sessions(stored.user);
    backend.delete_tokens(stored.user);
    Ok(())
}

/// The caller has already authenticated the user and verified the new address.
pub fn change_email(backend: &Backend, user: usize, email: &str) {
    backend.set_email(user, email);
    backend.delete_tokens(user);
}

#[cfg(test)]
mod tests;

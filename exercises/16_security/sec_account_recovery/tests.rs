use super::ResetError::{self, InvalidToken, RateLimited, WeakPassword};
use super::backend::{Account, Backend, ResetRequest, hash};
use super::{change_email, redeem, request, send_link};
use std::cell::Cell;
use std::net::IpAddr;
use std::rc::Rc;

const ANN: &str = "ann.smith@example.com";
const BOB: &str = "bob@example.com";
const PASSWORD: &str = "a long passphrase";

#[test]
fn link_resets_the_password_once() {
    let backend = setup();
    let token = token_for(&backend, ANN, 0);
    assert_eq!(
        account(&backend, 0),
        ("old".into(), 2),
        "(password, sessions) before the reset"
    );
    assert_eq!(reset(&backend, &token, 1), Ok(()), "the first use");
    assert_eq!(
        redeem(&backend, &token, "another passphrase", ip(2), 2),
        Err(InvalidToken),
        "a replay"
    );
    assert_eq!(account(&backend, 0).0, PASSWORD, "Ann's password");
    assert_eq!(
        account(&backend, 1),
        ("old".into(), 2),
        "Bob's (password, sessions)"
    );
}

#[test]
fn request_does_not_reveal_whether_an_account_exists() {
    let [known, unknown] = [ANN, "nobody@example.com"].map(|email| {
        let backend = setup();
        for _ in 0..5 {
            assert_eq!(
                request(&backend, &form(email, 1), 0),
                Ok(()),
                "a request for {email}"
            );
        }
        backend.data.take().calls
    });
    assert_eq!(
        known, unknown,
        "backend calls for a known and an unknown address"
    );
    let backend = setup();
    send_link(&backend, &form("nobody@example.com", 1), 0);
    assert_eq!(
        backend.data.take().outbox,
        [],
        "emails for an unknown address"
    );
}

#[test]
fn link_and_recipient_do_not_come_from_the_request() {
    let backend = setup();
    // The dotless i has the same uppercase form as an ordinary i.
    send_link(&backend, &form("ann.smıth@example.com", 1), 0);
    let data = backend.data.take();
    let token = data.generated.first().expect("random_token wasn't called");
    assert_eq!(
        data.outbox,
        [(
            ANN.into(),
            format!("https://shop.example/reset?token={token}")
        )]
    );
}

#[test]
fn leaked_table_contains_no_usable_token() {
    let backend = setup();
    let token = token_for(&backend, ANN, 0);
    assert_eq!(
        reset(&backend, &hash(&token), 0),
        Err(InvalidToken),
        "the hash used as a token"
    );
    let tokens = backend.data.take().tokens;
    assert!(
        !format!("{tokens:?}").contains(&token),
        "the table contains the token: {tokens:?}"
    );
}

#[test]
fn token_expires_after_an_hour() {
    for (age, expected, sessions) in [(3599, Ok(()), 0), (3600, Err(InvalidToken), 2)] {
        let backend = setup();
        let token = token_for(&backend, ANN, 1000);
        assert_eq!(
            reset(&backend, &token, 1000 + age),
            expected,
            "after {age} seconds"
        );
        assert_eq!(
            account(&backend, 0).1,
            sessions,
            "sessions after a reset at {age} seconds"
        );
    }
}

#[test]
fn weak_password_leaves_the_token_usable() {
    let backend = setup();
    let token = token_for(&backend, ANN, 0);
    assert_eq!(
        redeem(&backend, "unknown", "", ip(1), 0),
        Err(WeakPassword),
        "an empty password"
    );
    for (length, expected) in [(14, Err(WeakPassword)), (15, Ok(()))] {
        assert_eq!(
            redeem(&backend, &token, &"é".repeat(length), ip(1), 0),
            expected,
            "{length} times é"
        );
    }
}

#[test]
fn new_link_replaces_the_old_one() {
    let backend = setup();
    let [old, bobs, new] = [ANN, BOB, ANN].map(|email| token_for(&backend, email, 0));
    assert_eq!(
        reset(&backend, &old, 0),
        Err(InvalidToken),
        "Ann's first link"
    );
    assert_eq!(reset(&backend, &new, 0), Ok(()), "Ann's second link");
    assert_eq!(reset(&backend, &bobs, 0), Ok(()), "Bob's link");
}

#[test]
fn flood_neither_fills_the_mailbox_nor_locks_the_owner_out() {
    let backend = setup();
    for from in 10..40 {
        let spelling =
            [ANN, "Ann.Smith@example.com", "ann.smıth@example.com"][usize::from(from % 3)];
        assert_eq!(
            submit(&backend, spelling, from, 0),
            Ok(()),
            "a request from {}",
            ip(from)
        );
    }
    assert_eq!(
        backend.data.borrow().outbox.len(),
        3,
        "emails after requests from 30 IP addresses"
    );
    send_link(&backend, &form(BOB, 1), 0);
    assert!(
        latest_token(&backend, BOB).is_some(),
        "expected an email to Bob after the flood of requests for Ann, but none was sent"
    );
    let token = latest_token(&backend, ANN).expect("no email was sent to Ann");
    assert_eq!(
        reset(&backend, &token, 3599),
        Ok(()),
        "Ann's latest link after the flood"
    );
    let token = token_for(&backend, ANN, 3600);
    assert_eq!(
        reset(&backend, &token, 3600),
        Ok(()),
        "a new link in the next hour"
    );
}

#[test]
fn email_limit_belongs_to_the_account() {
    let backend = setup();
    for _ in 0..3 {
        send_link(&backend, &form(ANN, 1), 0);
    }
    change_email(&backend, 0, "new@example.com");
    send_link(&backend, &form("new@example.com", 1), 0);
    assert_eq!(
        backend.data.take().outbox.len(),
        3,
        "emails after three requests, a change of address and a fourth request"
    );
}

#[test]
fn ip_limits_are_independent() {
    let backend = setup();
    let token = token_for(&backend, ANN, 0);
    for count in 1..=20 {
        assert_eq!(
            submit(&backend, &format!("{count}@example.com"), 9, 0),
            Ok(()),
            "request {count}"
        );
    }
    assert_eq!(
        submit(&backend, BOB, 9, 0),
        Err(RateLimited),
        "request 21 from one IP address"
    );
    assert_eq!(
        latest_token(&backend, BOB),
        None,
        "the email for request 21"
    );
    for count in 1..=10 {
        assert_eq!(
            redeem(&backend, "guess", PASSWORD, ip(9), 0),
            Err(InvalidToken),
            "guess {count}"
        );
    }
    for password in [PASSWORD, "short"] {
        assert_eq!(
            redeem(&backend, &token, password, ip(9), 0),
            Err(RateLimited),
            "after 10 guesses"
        );
    }
    assert_eq!(
        reset(&backend, &token, 0),
        Ok(()),
        "the same token from another IP address"
    );
}

#[test]
fn concurrent_redeems_succeed_only_once() {
    for turn in 0..12 {
        let (backend, successes) = (setup(), Rc::new(Cell::new(0)));
        let token = token_for(&backend, ANN, 0);
        let (copy, count) = (token.clone(), successes.clone());
        interleave(&backend, turn, move |backend| {
            count.set(reset(backend, &copy, 0).is_ok().into())
        });
        let first = u8::from(reset(&backend, &token, 0).is_ok());
        assert_eq!(
            first + successes.get(),
            1,
            "successes when a second redeem runs before call {turn}"
        );
    }
}

#[test]
fn reset_ends_all_other_access() {
    for turn in 0..12 {
        let backend = setup();
        let token = token_for(&backend, ANN, 0);
        // Two jobs that run at the same time can leave two tokens behind.
        let twin = backend
            .get_token(&hash(&token))
            .expect("no token is stored under the hash");
        backend.insert_token(&hash("twin"), twin);
        interleave(&backend, turn, |backend| {
            let account = &mut backend.data.borrow_mut().accounts[0];
            account.sessions += usize::from(account.password == "old");
        });
        assert_eq!(reset(&backend, &token, 0), Ok(()), "the reset");
        assert_eq!(
            account(&backend, 0).1,
            0,
            "sessions after a login with the old password before call {turn}"
        );
        assert_eq!(
            reset(&backend, "twin", 0),
            Err(InvalidToken),
            "another token after the reset"
        );
    }
}

#[test]
fn email_change_invalidates_links_to_the_old_address() {
    let backend = setup();
    let token = token_for(&backend, ANN, 0);
    change_email(&backend, 0, "new@example.com");
    assert_eq!(
        backend.email_of(0),
        "new@example.com",
        "the address on file"
    );
    change_email(&backend, 0, ANN);
    assert_eq!(
        reset(&backend, &token, 0),
        Err(InvalidToken),
        "after changing the address and back"
    );
    for turn in 0..12 {
        let backend = setup();
        interleave(&backend, turn, |backend| {
            change_email(backend, 0, "new@example.com")
        });
        send_link(&backend, &form(ANN, 1), 0);
        backend.before_call.take();
        if backend.email_of(0) != ANN
            && let Some(token) = latest_token(&backend, ANN)
        {
            assert_eq!(
                reset(&backend, &token, 0),
                Err(InvalidToken),
                "the address changed before call {turn} of send_link"
            );
        }
    }
}

#[test]
fn the_example_from_the_statement() {
    let backend = setup();
    backend.set_email(0, "ann@example.com");
    for email in ["ANN@example.com", "nobody@example.com"] {
        assert_eq!(
            submit(&backend, email, 1, 0),
            Ok(()),
            "a request for {email}"
        );
    }
    assert_eq!(
        backend.data.borrow().outbox.len(),
        1,
        "emails after both requests"
    );
    let token = latest_token(&backend, "ann@example.com").expect("no email was sent to Ann");
    for (password, expected) in [
        ("short", Err(WeakPassword)),
        (PASSWORD, Ok(())),
        ("another passphrase", Err(InvalidToken)),
    ] {
        assert_eq!(
            redeem(&backend, &token, password, ip(1), 0),
            expected,
            "{password:?}"
        );
    }
    assert_eq!(
        account(&backend, 0),
        (PASSWORD.into(), 0),
        "Ann's (password, sessions)"
    );
}

#[test]
fn every_call_counts_toward_its_own_ip_limit_until_the_next_hour() {
    let backend = setup();
    // The first time is the last second of a clock hour.
    for now in [1_700_002_799, 1_700_002_800] {
        for address in ["192.0.2.7", "198.51.100.7"] {
            let source: IpAddr = address.parse().unwrap();
            for count in 1..=11 {
                let expected = if count > 10 {
                    RateLimited
                } else {
                    WeakPassword
                };
                assert_eq!(
                    redeem(&backend, &count.to_string(), "short", source, now),
                    Err(expected),
                    "redeem {count} with a weak password from {source} at {now}"
                );
            }
            let form = ResetRequest {
                ip: source,
                ..form("Ann.Smith@example.com", 0)
            };
            for count in 1..=21 {
                let expected = if count > 20 {
                    (Err(RateLimited), vec![])
                } else {
                    (Ok(()), vec![form.clone()])
                };
                let result = request(&backend, &form, now);
                let jobs = std::mem::take(&mut backend.data.borrow_mut().queue);
                assert_eq!(
                    (result, jobs),
                    expected,
                    "(result, jobs) of request {count} from {source} at {now}"
                );
            }
        }
    }
}

#[test]
fn valid_token_counts_toward_the_limit_and_the_password_is_kept_as_typed() {
    let backend = setup();
    let [anns, bobs] = [ANN, BOB].map(|email| token_for(&backend, email, 0));
    for _ in 0..9 {
        _ = reset(&backend, "guess", 0);
    }
    let password = " Fifteen Chars ";
    assert_eq!(
        redeem(&backend, &bobs, password, ip(1), 0),
        Ok(()),
        "call 10, with Bob's token and {password:?}"
    );
    assert_eq!(
        reset(&backend, &anns, 0),
        Err(RateLimited),
        "call 11, with Ann's token"
    );
    assert_eq!(
        [0, 1].map(|user| account(&backend, user)),
        [("old".into(), 2), (password.into(), 0)],
        "Ann's and Bob's (password, sessions)"
    );
}

#[test]
fn link_sent_in_the_middle_of_an_email_change_does_not_work() {
    for turn in 0..12 {
        let backend = setup();
        interleave(&backend, turn, |backend| {
            send_link(backend, &form(ANN, 1), 0)
        });
        change_email(&backend, 0, "new@example.com");
        backend.before_call.take();
        if let Some(token) = latest_token(&backend, ANN) {
            assert_eq!(
                (reset(&backend, &token, 0), account(&backend, 0).0),
                (Err(InvalidToken), "old".into()),
                "(result, password) for a link that was sent before call {turn} of change_email"
            );
        }
        let token = token_for(&backend, "new@example.com", 0);
        assert_eq!(
            reset(&backend, &token, 0),
            Ok(()),
            "a link to the new address"
        );
    }
}

#[test]
fn link_to_an_old_address_never_changes_the_password() {
    for turn in 0..12 {
        let backend = setup();
        interleave(&backend, turn, |backend| {
            change_email(backend, 0, "new@example.com")
        });
        send_link(&backend, &form(ANN, 1), 0);
        backend.before_call.take();
        if backend.email_of(0) != ANN
            && let Some(token) = latest_token(&backend, ANN)
        {
            _ = reset(&backend, &token, 0);
            assert_eq!(
                account(&backend, 0),
                ("old".into(), 2),
                "(password, sessions) after using the link, when the address changed before call {turn} of send_link"
            );
        }
    }
}

/// Ann is user 0, and Bob is user 1.
fn setup() -> Backend {
    let backend = Backend::default();
    let account = |email: &str| Account {
        email: email.into(),
        password: "old".into(),
        sessions: 2,
    };
    backend.data.borrow_mut().accounts = vec![account(ANN), account(BOB)];
    backend
}

fn ip(last: u8) -> IpAddr {
    [192, 0, 2, last].into()
}

fn form(email: &str, from: u8) -> ResetRequest {
    ResetRequest {
        email: email.into(),
        host: "attacker.example".into(),
        ip: ip(from),
    }
}

/// Submits the form and runs the background job.
fn submit(backend: &Backend, email: &str, from: u8, now: u64) -> Result<(), ResetError> {
    let result = request(backend, &form(email, from), now);
    let jobs = std::mem::take(&mut backend.data.borrow_mut().queue);
    jobs.iter().for_each(|job| send_link(backend, job, now));
    result
}

fn latest_token(backend: &Backend, email: &str) -> Option<String> {
    let data = backend.data.borrow();
    let (_, link) = data.outbox.iter().rfind(|(to, _)| to == email)?;
    Some(link.rsplit('=').next()?.into())
}

fn token_for(backend: &Backend, email: &str, now: u64) -> String {
    assert_eq!(
        submit(backend, email, 1, now),
        Ok(()),
        "a request for {email}"
    );
    latest_token(backend, email).expect("no email was sent")
}

fn reset(backend: &Backend, token: &str, now: u64) -> Result<(), ResetError> {
    redeem(backend, token, PASSWORD, ip(1), now)
}

fn account(backend: &Backend, user: usize) -> (String, usize) {
    let account = &backend.data.borrow().accounts[user];
    (account.password.clone(), account.sessions)
}

/// Runs `rival` just before the backend call with the given number.
fn interleave(backend: &Backend, turn: usize, mut rival: impl FnMut(&Backend) + 'static) {
    let mut calls = 0;
    backend.before_call.replace(Some(Box::new(move |backend| {
        if calls == turn {
            rival(backend);
        }
        calls += 1;
    })));
}

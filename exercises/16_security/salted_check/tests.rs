use super::{Hasher, Salt, check, store};
use argon2::{Argon2, Params};
use counted::fail;

#[test]
fn record_contains_the_salt_and_the_salted_hash() {
    for (password, salt) in [("tulip", [1; 16]), ("tulip", [2; 16]), (" Rosé ", [3; 16])] {
        let record = store(password, salt, &mut Counting(0));
        assert!(
            record.salt == salt,
            "expected the salt {salt:?} in the record, got {:?}",
            record.salt
        );

        let expected = Counting(0).hash(password, &salt);
        if record.hash != expected {
            fail(
                format_args!("store({password:?}): the hash of this password with its salt"),
                format_args!("{expected:02x?}"),
                format_args!("{:02x?}", record.hash),
            );
        }
    }
}

#[test]
fn only_the_stored_password_is_accepted() {
    let words = [
        "tulip",
        "Tulip",
        "tulip ",
        "tuli",
        "",
        "tulipé",
        &"a".repeat(73),
        &"a".repeat(74),
    ];
    for (stored, salt) in words.into_iter().zip(0..) {
        let record = store(stored, [salt; 16], &mut Counting(0));
        for typed in words {
            let got = check(Some(&record), typed, &mut Counting(0));
            assert!(
                got == (stored == typed),
                "stored {stored:?}, typed {typed:?}: expected {}, got {got}",
                !got
            );
        }
    }
}

#[test]
fn the_whole_hash_is_compared() {
    for at in 0..32 {
        let mut record = store("tulip", [1; 16], &mut Counting(0));
        record.hash[at] ^= 1;
        assert!(
            !check(Some(&record), "tulip", &mut Counting(0)),
            "byte {at} of the stored hash differs: expected false, got true"
        );
    }
    let mut record = store("tulip", [1; 16], &mut Counting(0));
    record.hash.reverse();
    assert!(
        !check(Some(&record), "tulip", &mut Counting(0)),
        "the bytes of the stored hash are reordered: expected false, got true"
    );
}

#[test]
fn an_unknown_user_is_never_accepted() {
    for typed in ["tulip", "dummy", ""] {
        assert!(
            !check(None, typed, &mut Counting(0)),
            "check(None, {typed:?}): expected false, got true"
        );
    }
    for byte in 0..=255 {
        assert!(
            !check(None, "tulip", &mut Fixed(byte)),
            "an unknown user, and the hash happens to be [{byte}; 32]: expected false, got true"
        );
    }
}

#[test]
fn each_check_costs_one_hash() {
    let record = store("tulip", [1; 16], &mut Counting(0));
    for (who, record) in [("a known user", Some(&record)), ("an unknown user", None)] {
        for typed in ["tulip", "rose", "", "é", &"a".repeat(2000)] {
            let mut hasher = Counting(0);
            check(record, typed, &mut hasher);
            assert!(
                hasher.0 == 1,
                "{who} types {typed:?}: expected 1 hash, got {}",
                hasher.0
            );
        }
    }
}

struct Fixed(u8);

impl Hasher for Fixed {
    fn hash(&mut self, _: &str, _: &Salt) -> [u8; 32] {
        [self.0; 32]
    }
}

struct Counting(usize);

impl Hasher for Counting {
    fn hash(&mut self, password: &str, salt: &Salt) -> [u8; 32] {
        self.0 += 1;
        let mut hash = [0; 32];
        let argon2 = Argon2::from(Params::new(8, 1, 1, None).unwrap());
        argon2
            .hash_password_into(password.as_bytes(), salt, &mut hash)
            .unwrap();
        hash
    }
}

use super::{Sealed, Vault, decrypt, encrypt};
use counted::expect;

const VAULT: Vault = Vault { key: [42; 32] };

#[test]
fn encrypt_matches_published_test_vectors() {
    let (key, nonce, block) = ("00".repeat(32), "00".repeat(12), "00".repeat(16));
    for (source, parts) in [
        (
            "GCM specification, test case 13",
            [
                key.as_str(),
                &nonce,
                "",
                "",
                "530f8afbc74536b9a963b4f1c4cb738b",
            ],
        ),
        (
            "GCM specification, test case 14",
            [
                &key,
                &nonce,
                "",
                &block,
                "cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919",
            ],
        ),
        (
            "NIST, gcmEncryptExtIV256.rsp",
            [
                "92e11dcdaa866f5ce790fd24501f92509aacf4cb8b1339d50c9c1240935dd08b",
                "ac93a1a6145299bde902f21a",
                "1e0889016f67601c8ebea4943bc23ad6",
                "2d71bcfa914e4ac045b2aa60955fad24",
                "8995ae2e6df3dbf96fac7b7137bae67feca5aa77d51d4a0a14d9c51e1da474ab",
            ],
        ),
    ] {
        let [key, nonce, aad, text, expected] = parts.map(unhex);
        let got = encrypt(
            &key.try_into().unwrap(),
            &nonce.try_into().unwrap(),
            &aad,
            &text,
        );
        assert!(
            got == expected,
            "{source}\n  expected {expected:02x?}\n  got      {got:02x?}"
        );
    }
}

#[test]
fn cell_decrypts_in_its_own_row() {
    for (row, text) in [
        (7, "healthy"),
        (0, ""),
        (1, "\u{feff}\u{fffd}\0"),
        (2, &"ill ".repeat(70)),
        (u64::MAX, " 39 °C\0 since the day before yesterday\n"),
    ] {
        expect!(
            VAULT.open(row, &seal(row, text)),
            Some(text.to_owned()),
            "sealing and opening {text:?} in row {row}"
        );
    }
}

#[test]
fn the_row_is_the_associated_data() {
    let cell = seal(7, "healthy");
    let got = decrypt(
        &VAULT.key,
        &cell.nonce,
        &[0, 0, 0, 0, 0, 0, 0, 7],
        &cell.bytes,
    )
    .map(String::from_utf8);
    assert!(
        got == Some(Ok("healthy".into())),
        "decrypting a cell from row 7 with associated data 00 00 00 00 00 00 00 07: expected \
         its plaintext, got {got:?}"
    );
}

#[test]
fn cell_does_not_decrypt_anywhere_else() {
    let cell = seal(7, "healthy");
    for row in (0..64).map(|bit| 7 ^ (1 << bit)) {
        expect!(
            VAULT.open(row, &cell),
            None,
            "opening a cell moved from row 7 to row {row}"
        );
    }
    expect!(
        Vault { key: [43; 32] }.open(7, &cell),
        None,
        "opening a cell encrypted with another key"
    );
    expect!(
        VAULT.open(8, &seal(7, "")),
        None,
        "opening an empty string moved from row 7 to row 8"
    );
    expect!(
        VAULT.open(7, &seal(0, "ill")),
        None,
        "opening a cell moved from row 0 to row 7"
    );
    let bytes = encrypt(&VAULT.key, &cell.nonce, &[], b"ill");
    expect!(
        VAULT.open(7, &Sealed { bytes, ..cell }),
        None,
        "opening a cell without associated data"
    );
}

#[test]
fn detects_every_modification() {
    let cell = seal(7, "ill");
    for bit in 0..8 * (12 + cell.bytes.len()) {
        let mut changed = cell.clone();
        *changed
            .nonce
            .iter_mut()
            .chain(&mut changed.bytes)
            .nth(bit / 8)
            .unwrap() ^= 1 << (bit % 8);
        expect!(
            VAULT.open(7, &changed),
            None,
            "opening a cell with bit {bit} flipped"
        );
    }
    for length in 0..cell.bytes.len() {
        let mut cut = cell.clone();
        cut.bytes.truncate(length);
        expect!(
            VAULT.open(7, &cut),
            None,
            "opening a cell truncated to {length} bytes"
        );
    }
    let mut longer = cell;
    longer.bytes.push(0);
    expect!(
        VAULT.open(7, &longer),
        None,
        "opening a cell with an extra byte"
    );
}

#[test]
fn rejects_invalid_utf8() {
    let nonce = [1; 12];
    let bytes = encrypt(&VAULT.key, &nonce, &7u64.to_be_bytes(), &[0xff]);
    expect!(
        VAULT.open(7, &Sealed { nonce, bytes }),
        None,
        "opening a cell that contains the byte ff"
    );
}

#[test]
fn each_cell_gets_a_new_random_nonce() {
    let mut rng = seeded::Rng::new(1);
    for vault in [VAULT, VAULT] {
        for text in ["healthy", ""].repeat(50) {
            let mut drawn = Vec::new();
            let cell = vault.seal(7, text, &mut || {
                let nonce: [u8; 12] = rng.bytes(12).try_into().unwrap();
                drawn.push(nonce);
                nonce
            });
            assert!(
                drawn.contains(&cell.nonce),
                "expected a nonce that `random` returned during this call to seal, got {:?}",
                cell.nonce
            );
        }
    }
}

fn seal(row: u64, text: &str) -> Sealed {
    VAULT.seal(row, text, &mut || *b"twelve bytes")
}

fn unhex(text: &str) -> Vec<u8> {
    (0..text.len())
        .step_by(2)
        .map(|at| u8::from_str_radix(&text[at..at + 2], 16).unwrap())
        .collect()
}

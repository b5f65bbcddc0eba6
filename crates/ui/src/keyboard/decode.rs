//! Decodes keys from the bytes that a Unix terminal sends.

use super::burst::Burst;
use super::key::Key;

const ESCAPE: u8 = 0x1b;
const PASTE_START: &[u8] = b"\x1b[200~";
const PASTE_END: &[u8] = b"\x1b[201~";

/// Moves all complete keys into `burst`, leaving any incomplete sequence in `bytes`. If
/// `is_complete` is set, no more bytes are expected, so a lone ESC is the Escape key.
pub(super) fn extend(burst: &mut Burst, bytes: &mut Vec<u8>, is_complete: bool) {
    let mut rest = bytes.as_slice();
    while let Some((key, length)) = first(rest, is_complete) {
        match &rest[..length] {
            PASTE_START => {
                burst.is_bracketed = true;
                burst.is_open = true;
            }
            PASTE_END => burst.is_open = false,
            _ => burst.keys.extend(key),
        }
        rest = &rest[length..];
    }
    *bytes = rest.to_vec();
}

/// Decodes the first key (`None` if it's unsupported) and its length in bytes. Returns `None` if
/// more bytes are needed.
fn first(bytes: &[u8], is_complete: bool) -> Option<(Option<Key>, usize)> {
    let (&byte, rest) = bytes.split_first()?;
    let key = match byte {
        ESCAPE => return escape(rest, is_complete).map(|(key, length)| (key, length + 1)),
        b'\r' | b'\n' => Some(Key::Enter),
        b'\t' => Some(Key::Tab),
        0x7f | 0x08 => Some(Key::Backspace),
        0x01..=0x1a => Some(Key::Ctrl(char::from(byte - 1 + b'a'))),
        0x20..=0x7e => Some(Key::Char(char::from(byte))),
        0x80.. => return character(bytes, is_complete),
        _ => None,
    };
    Some((key, 1))
}

/// Decodes the bytes that follow an ESC. Like [`first`], returns the key if it's supported and the
/// number of bytes that it used, or `None` if more are needed.
fn escape(bytes: &[u8], is_complete: bool) -> Option<(Option<Key>, usize)> {
    match bytes {
        [] if is_complete => Some((Some(Key::Escape), 0)),
        [] => None,
        // An ESC followed by another ESC is the Escape key.
        [ESCAPE, ..] => Some((Some(Key::Escape), 0)),
        [b'[', body @ ..] => {
            let is_final_byte = |byte: &u8| matches!(byte, 0x40..=0x7e);
            match body.iter().position(is_final_byte) {
                // The length includes the bracket and the final byte.
                Some(end) => Some((sequence(&body[..end], body[end]), end + 2)),
                // Discard a truncated sequence.
                None if is_complete => Some((None, bytes.len())),
                None => None,
            }
        }
        [b'O', end, ..] => Some((sequence(&[], *end), 2)),
        [b'O'] if !is_complete => None,
        // Alt plus a character.
        [_, ..] => Some((None, 1)),
    }
}

/// Decodes a control sequence, ignoring Shift, Alt and Ctrl (the second parameter).
fn sequence(parameters: &[u8], end: u8) -> Option<Key> {
    let number = parameters
        .split(|&byte| byte == b';')
        .next()
        .unwrap_or_default();
    Some(match (end, number) {
        (b'A', _) => Key::Up,
        (b'B', _) => Key::Down,
        (b'H', _) | (b'~', b"1" | b"7") => Key::Home,
        (b'F', _) | (b'~', b"4" | b"8") => Key::End,
        (b'~', b"5") => Key::PageUp,
        (b'~', b"6") => Key::PageDown,
        _ => return None,
    })
}

fn character(bytes: &[u8], is_complete: bool) -> Option<(Option<Key>, usize)> {
    let chunk = bytes.utf8_chunks().next()?;
    if let Some(character) = chunk.valid().chars().next() {
        return Some((Some(Key::Char(character)), character.len_utf8()));
    }
    let broken = chunk.invalid().len();
    let cut_off = broken == bytes.len() && broken < 4;
    (is_complete || !cut_off).then_some((None, broken))
}

#[cfg(test)]
mod tests {

    use super::*;

    fn keys(bytes: &mut Vec<u8>, last: bool) -> Vec<Key> {
        let mut burst = Burst::default();
        extend(&mut burst, bytes, last);
        burst.keys
    }

    fn all(text: &str) -> Vec<Key> {
        keys(&mut text.as_bytes().to_vec(), true)
    }

    #[test]
    fn decodes_every_supported_key() {
        let text = "aG ?\r\x7f\x03\x1a\x1b[A\x1bOB\x1b[5~\x1b[6~\x1b[H\x1b[4~é漢";
        let expected = [
            Key::Char('a'),
            Key::Char('G'),
            Key::Char(' '),
            Key::Char('?'),
            Key::Enter,
            Key::Backspace,
            Key::Ctrl('c'),
            Key::Ctrl('z'),
            Key::Up,
            Key::Down,
            Key::PageUp,
            Key::PageDown,
            Key::Home,
            Key::End,
            Key::Char('é'),
            Key::Char('漢'),
        ];
        assert_eq!(all(text), expected);
    }

    #[test]
    fn modifiers_and_unknown_sequences_are_ignored() {
        assert_eq!(all("\x1b[1;5A\x1b[6;2~"), [Key::Up, Key::PageDown]);
        assert_eq!(
            all("\x1b[200~q\x1b[24;1R\x1bx\x1b[?1;2cr\0"),
            [Key::Char('q'), Key::Char('r')]
        );
        assert_eq!(all("\x1b[<0;10;10Mq"), [Key::Char('q')], "a mouse event");
    }

    #[test]
    fn a_trailing_escape_waits_for_more_bytes() {
        let mut bytes = b"a\x1b".to_vec();
        assert_eq!(keys(&mut bytes, false), [Key::Char('a')]);
        assert_eq!(bytes, b"\x1b");
        bytes.extend(b"[");
        assert!(keys(&mut bytes, false).is_empty());
        bytes.extend(b"B");
        assert_eq!(keys(&mut bytes, false), [Key::Down]);
        assert!(bytes.is_empty());
        assert_eq!(all("\x1b"), [Key::Escape]);
        assert_eq!(all("\x1b\x1b"), [Key::Escape, Key::Escape]);
        assert_eq!(all("\x1b\x1b[A"), [Key::Escape, Key::Up]);
    }

    #[test]
    fn a_character_may_be_split_across_reads() {
        let mut bytes = vec![0xe6, 0xbc];
        assert!(keys(&mut bytes, false).is_empty());
        bytes.push(0xa2);
        assert_eq!(keys(&mut bytes, false), [Key::Char('漢')]);
        assert_eq!(keys(&mut vec![0xff, b'q', 0xe6], true), [Key::Char('q')]);
    }

    #[test]
    fn splitting_the_input_does_not_change_the_keys() {
        seeded::cases(256, |rng| {
            let bytes = rng.bytes(rng.size());
            let (before, after) = bytes.split_at(rng.range(..=bytes.len()));

            let mut buffer = before.to_vec();
            let mut found = keys(&mut buffer, false);
            buffer.extend(after);
            found.extend(keys(&mut buffer, true));

            assert!(buffer.is_empty(), "{before:?} {after:?}");
            assert_eq!(
                found,
                keys(&mut bytes.clone(), true),
                "{before:?} {after:?}"
            );
        });
    }
}

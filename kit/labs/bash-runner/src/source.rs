//! Turns a script, as an editor saved it, into text that bash accepts.

use learner_files::note;

#[track_caller]
pub(crate) fn decode(name: &str, bytes: &[u8]) -> String {
    assert!(
        !bytes.contains(&0),
        "bash can't run {name} because it is encoded as UTF-16. Save it as UTF-8."
    );
    let saved = String::from_utf8_lossy(bytes);
    for (character, what, fix) in [
        (
            '\u{feff}',
            "a byte order mark (BOM)",
            "as UTF-8 without a BOM",
        ),
        ('\r', "Windows (CRLF) line endings", "with LF line endings"),
    ] {
        if saved.contains(character) {
            note(&format!(
                "{name} has {what}. The tests accept that, but bash doesn't, so save it {fix} before you run it yourself."
            ));
        }
    }
    learner_files::decode_lossy(bytes)
        .replace("\r\n", "\n")
        .replace('\r', "\n")
}

/// Panics like `todo!` if the script is still a stub.
#[track_caller]
pub(crate) fn require_commands(name: &str, text: &str) {
    let mut lines = text.lines().map(str::trim);
    if lines.clone().all(|it| it.is_empty() || it.starts_with('#')) {
        let step = lines.find_map(|it| it.strip_prefix("# TODO "));
        let step = step.unwrap_or("write the script");
        panic!("not yet implemented: {step}\n{name} has no commands yet");
    }
}

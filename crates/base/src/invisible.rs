//! Finds the characters that an editor doesn't show, or shows as an ordinary space. They usually
//! arrive with text that was pasted from a web page or a word processor.

use std::collections::BTreeMap;
use std::fmt;

/// The most kinds of characters, and the most lines for each, that are listed for one file.
const MAX_LISTED: usize = 3;

/// A position in a file. Both numbers start at 1.
struct Place {
    line: usize,
    column: usize,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

/// Returns one message for each kind of invisible character in the text of `file`.
pub fn describe(file: &str, text: &str) -> Vec<String> {
    let mut messages = Vec::new();
    for ((character, name), places) in find(text).into_iter().take(MAX_LISTED) {
        let code = u32::from(character);
        let first = &places[0];
        let fix = fix(character);
        let others = other_places(&places[1..]);

        messages.push(format!(
            "{file}:{first} has an invisible {name} (U+{code:04X}). {fix}.{others}"
        ));
    }

    messages
}

/// Returns the places of each invisible character, keyed by the character and its name.
fn find(text: &str) -> BTreeMap<(char, &'static str), Vec<Place>> {
    let mut found = BTreeMap::<_, Vec<Place>>::new();
    for (content, line) in text.lines().zip(1..) {
        let mut previous = ' ';
        for (character, column) in content.chars().zip(1..) {
            if let Some(name) = name(character, previous) {
                let places = found.entry((character, name)).or_default();
                places.push(Place { line, column });
            }
            previous = character;
        }
    }

    found
}

fn fix(character: char) -> &'static str {
    match character {
        '\r' | '\u{85}' | '\u{2028}' | '\u{2029}' => "Replace it with an ordinary line break",
        _ if character.is_whitespace() => "Replace it with an ordinary space",
        _ => "Delete it",
    }
}

fn other_places(places: &[Place]) -> String {
    let listed: Vec<String> = places
        .iter()
        .take(MAX_LISTED)
        .map(Place::to_string)
        .collect();
    let listed = listed.join(", ");

    match places.len() {
        0 => String::new(),
        1..=MAX_LISTED => format!(" It is also at {listed}."),
        all => format!(" There are {all} more, starting at {listed}."),
    }
}

/// Returns the name of `character` if it is invisible, or looks like an ordinary space.
fn name(character: char, previous: char) -> Option<&'static str> {
    Some(match character {
        ' '..='~' | '\t' => return None,
        // Emoji and several scripts need these.
        '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}' if !previous.is_ascii() => return None,
        '\r' => "carriage return",
        '\u{a0}' => "no-break space",
        '\u{ad}' => "soft hyphen",
        '\u{200b}' => "zero-width space",
        '\u{200c}' => "zero-width non-joiner",
        '\u{200d}' => "zero-width joiner",
        '\u{2028}' => "line separator",
        '\u{2029}' => "paragraph separator",
        '\u{202f}' => "narrow no-break space",
        '\u{2060}' => "word joiner",
        '\u{3000}' => "ideographic space",
        '\u{feff}' => "byte order mark",
        '\u{fe00}'..='\u{fe0f}' => "variation selector",
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            "text direction mark"
        }
        '\u{34f}' | '\u{180e}' | '\u{2061}'..='\u{2064}' | '\u{2800}' | '\u{3164}' => "character",
        _ if character.is_control() => "control character",
        _ if character.is_whitespace() => "typographic space",
        _ => return None,
    })
}

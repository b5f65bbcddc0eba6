//! The head of a request
//!
//! A server can answer only when it knows what is asked. That stands in the head of the
//! request: text, which a program has to take apart.
//!
//! Write `parse_head` and `header`. `parse_head` gets what has come up to now. That is the head
//! or the beginning of it, and never anything behind it.
//!
//! 1. A head is a first line, any number of fields, and an empty line. Each line ends with CR
//!    and LF, in Rust `"\r\n"`. CR or LF alone is a character like any other. If the empty line
//!    has not come yet, the answer is `None`.
//! 2. The first line has three parts with one blank between them: method, path, version. With
//!    more or fewer parts the answer is `None`. No part is empty. What they say is not checked.
//! 3. A field is a name, a colon and a value. The first colon ends the name. Blanks around the
//!    value don't belong to it, but those within it do. A field without a colon makes the
//!    answer `None`. The name is neither checked nor trimmed.
//!
//! `header` finds the value of a field by its name. Large and small letters are the same there.
//!
//! An example:
//!
//! ```text
//! GET /notes HTTP/1.1          method "GET", path "/notes"
//! Host: shop.test:8080         header("host") is Some("shop.test:8080")
//!                              the empty line: the head is complete
//! ```
//!
//! How it is judged: heads that real programs have sent, each of them also cut off at every
//! place; each mistake on its own; and random heads. No name comes twice in a head.
//! Names are ASCII, and the only white space around a value is blanks.

/// The head of a request.
pub struct Head {
    pub method: String,
    pub path: String,
    /// Names and values, in the order in which they came.
    pub fields: Vec<(String, String)>,
}

/// Reads a head; `None` if it is not complete, or not a head.
pub fn parse_head(head: &str) -> Option<Head> {
    todo!("step 1: is the empty line there? Then the first line, and after it the fields")
}

impl Head {
    /// The value of the field with this name.
    pub fn header(&self, name: &str) -> Option<&str> {
        todo!("step 2: look through the fields")
    }
}

#[cfg(test)]
mod tests;

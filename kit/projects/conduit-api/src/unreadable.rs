//! Damages an article in the service's SQLite file, to find out which requests fetch it. SQLite can
//! still filter, sort and count its row, but a program fails when it converts the values.

use std::fs;
use std::path::{Path, PathBuf};

use http_tests::{Service, Signal};

use crate::requests::{User, article_fields, new_article, with};
use crate::sqlite::{Pages, columns, header_and_values};

const TITLE: &str = "Unreadable Row";
const DESCRIPTION: &str = "Fetching this fails";

/// A byte that never appears in UTF-8.
const INVALID: u8 = 0xff;

/// An article that a test is going to damage.
pub struct UnreadableArticle {
    pub slug: String,
}

impl UnreadableArticle {
    /// Publishes the article, which is an ordinary one for now.
    #[track_caller]
    pub fn publish(service: &Service, author: &User, tags: &[&str]) -> Self {
        let fields = with(article_fields(TITLE, tags), "description", DESCRIPTION);
        let request = new_article(service, author, fields).about("with a valid article");
        let response = request.send().expect_status(201);
        Self {
            slug: response.capture("/article/slug", "SLUG"),
        }
    }

    /// Stops the service, damages the article and starts the service again. The slug and the
    /// description become invalid UTF-8, which Rust and Python reject. Go's strings may hold any
    /// bytes, but not the NULL that replaces the title.
    #[track_caller]
    pub fn damage(self, service: &Service) {
        service.signal(Signal::Kill);
        for path in files_below(&service.data_dir()) {
            let Some(mut file) = checkpoint(&path) else {
                continue;
            };

            clear_title(&mut file);
            // Changing only the last byte keeps the indexes in order.
            for text in [&self.slug, DESCRIPTION] {
                let damaged = [&text.as_bytes()[..text.len() - 1], &[INVALID]].concat();
                replace(&mut file, text.as_bytes(), &damaged);
            }
            fs::write(&path, file).expect("the tests can't write to the service's database");
        }

        service.note(&format!(
            "In the database, set the description of \"{TITLE}\" to CAST(x'ff' AS TEXT). The test \
             also sets its title to NULL, which is what a Go program notices."
        ));
        service.restart();
    }
}

fn files_below(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries
            .flatten()
            .flat_map(|entry| files_below(&entry.path()))
            .collect(),
        Err(_) => vec![path.into()],
    }
}

/// Returns the contents of a SQLite file with its write-ahead log applied, and removes that log.
fn checkpoint(path: &Path) -> Option<Vec<u8>> {
    let file = fs::read(path).ok()?;
    if !file.starts_with(b"SQLite format 3\0") {
        return None;
    }

    let [wal, index] = ["-wal", "-shm"].map(|suffix| format!("{}{suffix}", path.display()));
    let log = fs::read(&wal).unwrap_or_default();
    let merged = Pages::new(&file, &log)?.checkpoint();

    // Neither file exists unless the database is in WAL mode.
    let _ = (fs::remove_file(wal), fs::remove_file(index));
    Some(merged)
}

fn clear_title(file: &mut [u8]) {
    let rows = Pages::new(file, &[]).map(|pages| pages.all_rows());
    let records = Vec::from_iter(rows.into_iter().flatten().filter_map(without_title));
    for [old, new] in records {
        replace(file, &old, &new);
    }
}

/// If this is the article's row, returns its record, and one of the same size in which the title is
/// NULL and its bytes are part of the description.
fn without_title(cell: &[u8]) -> Option<[Vec<u8>; 2]> {
    let (header, _) = header_and_values(cell)?;
    let mut values = columns(cell)?;
    let position = |text: &str| values.iter().position(|value| *value == text.as_bytes());
    let (title, description) = (position(TITLE)?, position(DESCRIPTION)?);
    let old = [header, &values.concat()].concat();

    // The header's size is followed by the types. Each ends with a byte whose top bit is clear.
    let mut types = Vec::from_iter(header.split_inclusive(|byte| *byte < 0x80));
    let longer = format!("{TITLE}{DESCRIPTION}");
    let text_type = [u8::try_from(13 + 2 * longer.len()).ok()?];
    (types[1 + title], values[title]) = (&[0], &[]);
    (types[1 + description], values[description]) = (&text_type, longer.as_bytes());

    Some([old, [types.concat(), values.concat()].concat()])
}

/// Replaces each occurrence of `old` with `new`, which has the same length.
fn replace(file: &mut [u8], old: &[u8], new: &[u8]) {
    for start in 0..file.len() {
        if file[start..].starts_with(old) {
            file[start..][..old.len()].copy_from_slice(new);
        }
    }
}

//! Lists the directory or zip archive that contains a class.

use std::fs::File;
use std::path::Path;

use anyhow::{Context as _, Result, bail};
use backlings_course::escape_controls;

use crate::extract::is_archive;
use crate::source::{Kind, Source};

/// The maximum number of files and directories in a zip archive of a whole class.
const MAX_ZIP_ENTRIES: usize = 2_000_000;

pub(super) struct Directory {
    /// The directory's own name, or the archive's name without its extension.
    pub(super) name: String,
    /// The entries, sorted by name. Hidden files, journals and caches are left out.
    pub(super) items: Vec<Item>,
    /// The names of the entries that were left out.
    pub(super) skipped: Vec<String>,
    /// Whether the directory is a learner's workspace.
    pub(super) is_workspace: bool,
}

pub(super) struct Item {
    pub(super) name: String,
    pub(super) source: Source,
}

impl Directory {
    /// Opens the class that the teacher specified. Links in it are followed.
    pub(super) fn open(path: &Path) -> Result<Self> {
        let real = path.canonicalize().context("cannot be read")?;
        let name = display_name(real.file_name().unwrap_or_default().as_encoded_bytes());
        let class = Item {
            name,
            source: Source::at(path),
        };

        let mut dir = class.open()?;
        for item in &mut dir.items {
            if item.source.kind == Kind::Other
                && let Some(link) = item.source.path()
            {
                item.source = Source::at(link);
            }
        }

        Ok(dir)
    }

    pub(super) fn item(&self, name: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.name == name)
    }

    /// Returns the entries that could be a student's work.
    pub(super) fn submissions(&self) -> impl Iterator<Item = &Item> {
        self.items.iter().filter(|item| !item.is_stray())
    }
}

impl Item {
    /// Lists a directory, or a zip archive that is on disk.
    pub(super) fn open(&self) -> Result<Directory> {
        let (name, root) = match (self.source.kind, self.source.path()) {
            (Kind::Directory, _) => (self.name.as_str(), self.source.clone()),
            (Kind::File, Some(path)) if self.name.to_lowercase().ends_with(".zip") => {
                let file = File::open(path).context("cannot be read")?;
                let root = Source::zip(file, MAX_ZIP_ENTRIES)
                    .context("cannot be read as a zip archive")?;
                (self.name.trim_end_matches(".zip"), root)
            }
            _ if is_archive(&self.name) => bail!("is not a zip archive, so extract it first"),
            _ => bail!("is not a directory or zip archive"),
        };

        let mut dir = Directory {
            name: name.into(),
            items: Vec::new(),
            skipped: Vec::new(),
            is_workspace: false,
        };
        root.each_child(&mut |name, source| {
            let name = display_name(name);
            dir.is_workspace |= name == backlings_workspace::STATE;
            let is_our_output = name.ends_with(".jsonl") || name.ends_with(".cache");
            if is_our_output || name.starts_with('.') || name == "__MACOSX" {
                dir.skipped.push(name);
            } else {
                dir.items.push(Item { name, source });
            }
            Ok(())
        })
        .context("cannot be read")?;

        dir.items.sort_by(|one, two| one.name.cmp(&two.name));
        Ok(dir)
    }

    /// Returns whether this is a file that a platform, a file manager or the teacher left here.
    pub(super) fn is_stray(&self) -> bool {
        const STEMS: [&str; 6] = [
            "submission_metadata",
            "thumbs",
            "desktop",
            "readme",
            "grades",
            "gradebook",
        ];
        const SPREADSHEETS: [&str; 5] = ["csv", "tsv", "xls", "xlsx", "ods"];

        let name = self.name.to_lowercase();
        let (stem, extension) = name.rsplit_once('.').unwrap_or((&name, ""));
        self.source.kind == Kind::File
            && !is_archive(&name)
            && (STEMS.contains(&stem) || SPREADSHEETS.contains(&extension))
    }
}

/// Escapes a file name so that it is safe to print on one line. Distinct names stay distinct.
fn display_name(name: &[u8]) -> String {
    let mut text = String::new();
    for chunk in name.utf8_chunks() {
        text += &escape_controls(&chunk.valid().replace('\\', "\\\\").replace('\n', "\\n"));
        text += &chunk.invalid().escape_ascii().to_string();
    }
    text
}

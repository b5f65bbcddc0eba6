//! A website in a temporary directory.

use std::fs::{self, File};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime};

use tcp_tests::{Launch, Server};

use crate::binary;

/// The modification time of the files, 2023-11-14T22:13:20.900Z.
const MODIFIED_MS: u64 = 1_700_000_000_900;

const INDEX: &str = r#"<!doctype html>
<meta charset="utf-8">
<title>httpd</title>
<link rel="stylesheet" href="style.css">
<img src="logo.svg" alt="The image didn't load." width="96">
<h1>Your server sent this page</h1>
<p id="script">The script didn't run. Check its Content-Type.</p>
<p>Open your browser's network panel and reload to see the conditional requests.</p>
<p><a href="docs/">A directory</a> and <a href="hello.txt">a text file</a></p>
<script type="module" src="app.js"></script>
"#;
const STYLE: &str = "body { font-family: sans-serif; margin: 4em; }\nh1 { color: seagreen; }\n";
const SCRIPT: &str = "document.getElementById(\"script\").textContent = \"The script ran.\";\n";
const LOGO: &str = r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24">
  <circle cx="12" cy="12" r="12" fill="seagreen"/>
  <path d="M6 12l4 4 8-8" fill="none" stroke="white" stroke-width="2"/>
</svg>
"#;

/// Files that contain their own path. Only those under `site` are public.
const PLAIN_FILES: &[&str] = &[
    "index.html",
    "secret.txt",
    "site-private/index.html",
    "site-private/secret.txt",
    "site/..data/notes..txt",
    "site/100%.txt",
    "site/LOUD.HTML",
    "site/a b+c.txt",
    "site/a%20b.txt",
    "site/a;b=c&d.txt",
    "site/app.min.js",
    "site/café.txt",
    "site/css",
    "site/data.json",
    "site/docs/guide/intro.txt",
    "site/docs/index.html",
    "site/echo.txt",
    "site/echo/hello.txt",
    "site/echoes/one.txt",
    "site/headers",
    "site/headers.txt",
    "site/news/archive.txt",
    "site/odd/index.html/inner.txt",
    "site/page.html.bak",
    "site/page.html.br",
    "site/photo.jpg",
    "site/v1.js/LICENSE",
    "site/what?.txt",
];

/// Symbolic links and their targets.
const LINKS: &[(&str, &str)] = &[
    ("current", "site"),
    ("site/broken.txt", "missing.txt"),
    ("site/docs/up.txt", "../hello.txt"),
    ("site/indirect.txt", "leak.txt"),
    ("site/latest", "docs/guide"),
    ("site/leak.txt", "../secret.txt"),
    ("site/loop.txt", "loop.txt"),
    ("site/parent", ".."),
    ("site/private", "../site-private"),
    ("site/today.html", "news/index.html"),
    ("site/trap/index.html", "../../site-private/index.html"),
];

/// A server whose document root is a directory named `site`, with private files next to it. It
/// dereferences to the [`Server`].
pub struct Site(Server);

impl Site {
    /// The size of `large.bin`, which is more than any socket buffer holds.
    pub const LARGE_BYTES: usize = 32 * 1024 * 1024;

    /// Returns a site that earlier tests may have used, like [`Server::shared`].
    #[track_caller]
    pub fn shared() -> Self {
        Self::shared_with(&[])
    }

    /// Like [`Site::shared`], with more settings.
    #[track_caller]
    pub fn shared_with(settings: &[(&str, u64)]) -> Self {
        Self(Server::shared_with(&format!("site {settings:?}"), || {
            let launch = Launch::new();
            let root = create(launch.data_dir());
            // A failure's commands leave this out, because `backlings serve` creates the same site.
            let launch = launch.env_shown_as("DOCUMENT_ROOT", root.display(), "");
            let add = |launch: Launch, &(name, value)| launch.env(name, value);
            settings.iter().fold(launch, add)
        }))
    }

    /// Returns the document root. `current`, next to it, is a symbolic link to it.
    pub fn root(&self) -> PathBuf {
        self.data_dir().join("site")
    }

    /// Returns a file's contents. `path` is relative to the document root.
    pub fn read(&self, path: &str) -> Vec<u8> {
        fs::read(self.root().join(path)).expect("the tests can't read a file")
    }

    /// Creates or overwrites a file, whose modification time becomes `age_ms` milliseconds (at most 20,000)
    /// before a fixed time. That time is just before the end of a second.
    pub fn edit(&self, path: &str, contents: &str, age_ms: u64) {
        write_with_age(&self.root().join(path), contents, age_ms);
        let (contents, time) = (contents.escape_debug(), timestamp(age_ms));
        self.note_command(&format!(
            "printf '{contents}' > {path}; touch -d {time} {path}"
        ));
    }

    /// Like [`Site::edit`], with `padding` spaces on each side of `word`.
    pub fn edit_padded(&self, path: &str, word: &str, padding: usize, age_ms: u64) {
        let (spaces, time) = (" ".repeat(padding), timestamp(age_ms));
        write_with_age(
            &self.root().join(path),
            [&spaces, word, &spaces].concat(),
            age_ms,
        );
        self.note_command(&format!(
            "printf '%{padding}s{word}%{padding}s' > {path}; touch -d {time} {path}"
        ));
    }

    /// Deletes a file or a symbolic link.
    pub fn remove(&self, path: &str) {
        fs::remove_file(self.root().join(path)).expect("the tests can't delete a file");
        self.note_command(&format!("rm {path}"));
    }

    /// Creates a symbolic link.
    pub fn link(&self, path: &str, target: &str) {
        link(&self.root().join(path), Path::new(target));
        self.note_command(&format!("ln -s {target} {path}"));
    }

    /// Records the shell command that makes the same change, so that a replay can ask for it.
    fn note_command(&self, command: &str) {
        self.note(&format!("In DOCUMENT_ROOT, run: {command}"));
    }
}

impl Deref for Site {
    type Target = Server;

    fn deref(&self) -> &Server {
        &self.0
    }
}

/// Creates the files in an empty directory, and returns the document root.
pub(crate) fn create(dir: &Path) -> PathBuf {
    for path in PLAIN_FILES {
        write(&dir.join(path), format!("{path}\n"));
    }
    let root = dir.join("site");
    write(&root.join("index.html"), INDEX);
    write(&root.join("style.css"), STYLE);
    write(&root.join("app.js"), SCRIPT);
    write(&root.join("logo.svg"), LOGO);
    write(&root.join("hello.txt"), "Hello\n");
    write(&root.join("empty.txt"), "");
    write(&root.join("noise.png"), binary(300_000));
    let large = File::create(root.join("large.bin"));
    let large = large.and_then(|file| file.set_len(Site::LARGE_BYTES as u64));
    large.expect("the tests can't create a file");
    for (path, target) in LINKS {
        link(&dir.join(path), Path::new(target));
    }
    link(&root.join("absolute.txt"), &root.join("hello.txt"));
    // Opening a named pipe blocks. Without `mkfifo`, this is just another missing file.
    let mut mkfifo = Command::new("mkfifo");
    mkfifo.arg(root.join("pipe.txt")).output().ok();
    root
}

/// The modification time is fixed, so that a replay against `backlings serve` gets the same ETags.
fn write(path: &Path, contents: impl AsRef<[u8]>) {
    write_with_age(path, contents, 0);
}

fn write_with_age(path: &Path, contents: impl AsRef<[u8]>, age_ms: u64) {
    create_parent(path);
    fs::write(path, contents).expect("the tests can't write a file");
    let time = SystemTime::UNIX_EPOCH + Duration::from_millis(MODIFIED_MS - age_ms);
    let file = File::options().write(true).open(path);
    file.and_then(|file| file.set_modified(time))
        .expect("the tests can't set a modification time");
}

/// Formats the time `age_ms` before [`MODIFIED_MS`] for `touch -d`.
fn timestamp(age_ms: u64) -> String {
    let ms = MODIFIED_MS % 60_000 - age_ms;
    format!("2023-11-14T22:13:{:02}.{:03}Z", ms / 1000, ms % 1000)
}

fn link(path: &Path, target: &Path) {
    #[cfg(unix)]
    use std::os::unix::fs::symlink;
    #[cfg(windows)]
    use std::os::windows::fs::symlink_file as symlink;

    create_parent(path);
    symlink(target, path).expect("the tests can't create a symbolic link");
}

fn create_parent(path: &Path) {
    let parent = path.parent().expect("the path is in a directory");
    fs::create_dir_all(parent).expect("the tests can't create a directory");
}

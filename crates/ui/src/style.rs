//! Defines all colors, symbols and hyperlinks.
//!
//! Color never carries meaning on its own. It always comes with a symbol and a word.

use std::borrow::Cow;
use std::io::IsTerminal;
use std::path::Path;

use backlings_base::text;

/// The role of a piece of text, which determines its color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Passed, done.
    Good,
    /// Failed.
    Bad,
    /// Needs attention.
    Warn,
    /// A hint, a path or code.
    Info,
    /// Less prominent than the surrounding text.
    Dim,
    /// More prominent than the surrounding text.
    Strong,
    /// Under the cursor.
    Selected,
}

/// A symbol, with a Unicode and an ASCII form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Passed, done.
    Passed,
    /// Failed.
    Failed,
    /// Not done yet.
    Pending,
    /// Begun, but not done yet.
    Started,
    /// Skipped, at least in part.
    Skipped,
    /// The learner's current position.
    Current,
    /// Needs attention.
    Attention,
    /// A list bullet.
    Bullet,
    /// Marks truncated text.
    Cut,
    /// Separates the parts of a line.
    Dot,
    /// A horizontal rule.
    Rule,
    /// The filled part of a progress bar.
    Full,
    /// The part of a progress bar that was done with help.
    Half,
    /// The empty part of a progress bar.
    Empty,
}

impl Mark {
    /// Returns the mark for work that is either done or pending.
    pub fn done_if(done: bool) -> Self {
        if done { Self::Passed } else { Self::Pending }
    }

    /// Returns the mark for a check that either passed or failed.
    pub fn passed_if(passed: bool) -> Self {
        if passed { Self::Passed } else { Self::Failed }
    }
}

/// The styling that an output stream supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Style {
    color: bool,
    links: Links,
    unicode: bool,
    bars: bool,
}

/// The kind of file hyperlink that a terminal supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Links {
    /// The terminal finds the paths in plain text, and can't follow a hyperlink to a file.
    Detected,
    /// No hyperlinks.
    No,
    /// Links without a hostname, which the terminal would mistake for a directory.
    Local,
    /// Links with a hostname, which lets the terminal recognize remote files.
    Named,
}

type Env<'a> = &'a dyn Fn(&str) -> Option<String>;

impl Style {
    /// Returns a style without escape sequences.
    pub const fn plain() -> Self {
        Self {
            color: false,
            links: Links::No,
            unicode: true,
            bars: true,
        }
    }

    /// Returns a style with colors and Unicode regardless of the environment, for tests.
    pub const fn colored() -> Self {
        Self {
            color: true,
            ..Self::plain()
        }
    }

    /// Returns this style with colors turned off.
    pub fn without_color(self) -> Self {
        Self {
            color: false,
            ..self
        }
    }

    /// Detects what stdout supports.
    pub fn stdout() -> Self {
        Self::detect(std::io::stdout().is_terminal() && enable_escapes(), &env)
    }

    /// Detects what stderr supports.
    pub fn stderr() -> Self {
        Self::detect(std::io::stderr().is_terminal() && enable_escapes(), &env)
    }

    fn detect(is_terminal: bool, env: Env) -> Self {
        let set = |name: &str| env(name).is_some_and(|value| !value.is_empty());
        // Windows terminals don't set TERM.
        let dumb = env("TERM").map_or(cfg!(unix), |term| term == "dumb" || term.is_empty());
        Self {
            color: is_terminal && !dumb && !set("NO_COLOR"),
            links: if is_terminal && !dumb {
                links(env)
            } else {
                Links::No
            },
            unicode: unicode(env),
            bars: env("TERM").as_deref() != Some("dumb"),
        }
    }

    /// Whether progress bars are drawn. A screen reader would spell them out, so `TERM=dumb` gets only
    /// the numbers.
    pub fn draws_bars(&self) -> bool {
        self.bars
    }

    /// Whether colors are enabled.
    pub fn color(&self) -> bool {
        self.color
    }

    /// Whether the terminal can display symbols other than ASCII.
    pub fn unicode(&self) -> bool {
        self.unicode
    }

    /// Styles `text` in the neutral graph color with this index. Red, yellow and green are left
    /// out, because they mean failure, rejection and success.
    pub fn series(&self, index: usize, text: &str) -> String {
        use console::Color::{Blue, Color256, Cyan, Magenta};
        let colors = [Cyan, Magenta, Blue, Color256(141), Color256(245)];
        let style = console::Style::new().force_styling(self.color);
        let style = style.fg(colors[index % colors.len()]);
        style.apply_to(text).to_string()
    }

    /// Styles `text` in the given tone.
    pub fn paint(&self, tone: Tone, text: impl AsRef<str>) -> String {
        let text = text.as_ref();
        if !self.color || text.is_empty() {
            return text.to_string();
        }
        let style = console::Style::new().force_styling(true);
        let style = match tone {
            Tone::Good => style.green(),
            Tone::Bad => style.red(),
            Tone::Warn => style.yellow(),
            Tone::Info => style.cyan(),
            Tone::Dim => style.dim(),
            Tone::Strong => style.bold(),
            Tone::Selected => style.reverse(),
        };
        style.apply_to(text).to_string()
    }

    /// Styles `text` in the given tone and in bold.
    pub fn strong(&self, tone: Tone, text: impl AsRef<str>) -> String {
        let text = self.paint(tone, text);
        self.paint(Tone::Strong, text)
    }

    /// Returns the symbol without color.
    pub fn mark(&self, mark: Mark) -> &'static str {
        let (unicode, ascii) = match mark {
            Mark::Passed => ("✓", "+"),
            Mark::Failed => ("✗", "x"),
            Mark::Pending | Mark::Dot => ("·", "-"),
            Mark::Started => ("◐", "~"),
            Mark::Skipped => ("─", "="),
            Mark::Current => ("▸", ">"),
            Mark::Attention => ("!", "!"),
            Mark::Bullet => ("•", "*"),
            Mark::Cut => ("…", "..."),
            Mark::Rule => ("─", "-"),
            Mark::Full => ("█", "#"),
            Mark::Half => ("▄", "="),
            Mark::Empty => ("░", "."),
        };
        if self.unicode { unicode } else { ascii }
    }

    /// Returns the symbol in its usual color.
    pub fn sign(&self, mark: Mark) -> String {
        let tone = match mark {
            Mark::Passed | Mark::Full => Tone::Good,
            Mark::Failed => Tone::Bad,
            Mark::Attention | Mark::Started => Tone::Warn,
            Mark::Current => Tone::Info,
            _ => Tone::Dim,
        };
        self.paint(tone, self.mark(mark))
    }

    /// Wraps a message beside a symbol.
    pub fn marked(&self, mark: Mark, message: &str, columns: usize) -> Vec<String> {
        text::wrap(message, columns, &format!("{} ", self.sign(mark)), "  ")
    }

    /// Truncates `text` to `columns` columns, ending it with an ellipsis if anything was removed.
    pub fn cut<'a>(&self, text: &'a str, columns: usize) -> Cow<'a, str> {
        if text::width(text) <= columns {
            return Cow::Borrowed(text);
        }
        let tail = self.mark(Mark::Cut);
        let tail = if text::width(tail) < columns {
            tail
        } else {
            ""
        };
        let mut cut = console::truncate_str(text, columns, tail);
        if text::width(&cut) > columns {
            // `console` adds up code points, but an emoji can be wider than its parts.
            let first_row = text::fold(&cut, columns - text::width(tail)).swap_remove(0);
            cut = Cow::Owned(first_row + tail);
        }
        if cut.contains('\x1b') && self.color() {
            return Cow::Owned(format!("{cut}\x1b[0m"));
        }
        cut
    }

    /// Drops as many leading directories from `path` as it takes to fit in `columns` columns.
    /// Returns `None` if the file name alone is too long.
    pub fn shorten_path(&self, path: &str, columns: usize) -> Option<String> {
        let cut = self.mark(Mark::Cut);
        // The workspace's name is all that tells the learner's file from the clone's.
        let workspace = path.find("/exercises/").map_or("", |at| &path[..=at]);
        let ends = [workspace, ""].into_iter().flat_map(|start| {
            let slashes = path.match_indices('/');
            slashes.map(move |(at, _)| format!("{start}{cut}{}", &path[at..]))
        });
        let mut candidates = std::iter::once(path.to_string()).chain(ends);
        candidates.find(|it| text::width(it) <= columns)
    }

    /// Makes `text` a hyperlink to a file if the terminal supports hyperlinks.
    pub fn link(&self, target: &Path, text: &str) -> String {
        if self.links == Links::Detected {
            // VS Code searches for the end of a path, but only if that is a word of its own.
            let cut = self.mark(Mark::Cut);
            return text.replace(&format!("{cut}/"), &format!("{cut} "));
        }

        match target.to_str() {
            Some(target) if self.links != Links::No => {
                let host = match self.links {
                    Links::Named => percent_encoded(&host()),
                    _ => String::new(),
                };
                let slash = if target.starts_with('/') { "" } else { "/" };
                let target = percent_encoded(target);
                format!("\x1b]8;;file://{host}{slash}{target}\x1b\\{text}\x1b]8;;\x1b\\")
            }
            _ => text.to_string(),
        }
    }
}

/// Turns on escape sequences, which are off by default in a Windows console. Returns whether they
/// work.
#[cfg(windows)]
fn enable_escapes() -> bool {
    crossterm::ansi_support::supports_ansi()
}

#[cfg(not(windows))]
fn enable_escapes() -> bool {
    true
}

fn env(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

/// Returns the hostname. If it's unknown, returns an empty string, which means localhost in a URL.
fn host() -> String {
    #[cfg(unix)]
    let host = rustix::system::uname().nodename().to_string_lossy().into();
    #[cfg(not(unix))]
    let host = String::new();
    host
}

fn links(env: Env) -> Links {
    // Over SSH or in a browser, VS Code looks for a `file:` URL on the machine with the window.
    let in_vscode = env("TERM_PROGRAM").is_some_and(|program| program == "vscode");
    if in_vscode && env("VSCODE_IPC_HOOK_CLI").is_some() {
        return Links::Detected;
    }

    // Zed treats the hostname as a directory, and so did VS Code before 2024.
    let in_editor = env("TERM_PROGRAM").is_some_and(|it| it == "vscode" || it == "zed");
    match (supports_links(env), in_editor) {
        (false, _) => Links::No,
        (true, true) => Links::Local,
        (true, false) => Links::Named,
    }
}

/// Whether the terminal supports OSC 8 hyperlinks (<https://github.com/Alhadis/OSC8-Adoption>).
/// Other terminals may print them as garbage.
fn supports_links(env: Env) -> bool {
    let term = env("TERM").unwrap_or_default();
    let program = env("TERM_PROGRAM").unwrap_or_default();
    if term.starts_with("screen") || term.starts_with("tmux") {
        // A multiplexer inherits the outer terminal's variables but has its own hyperlink support.
        let version = env("TERM_PROGRAM_VERSION").unwrap_or_default();
        return program == "tmux" && at_least(&version, (3, 4));
    }
    let programs = [
        "vscode",
        "zed",
        "iTerm.app",
        "WezTerm",
        "ghostty",
        "Hyper",
        "Tabby",
        "rio",
    ];
    let terms = ["kitty", "alacritty", "foot", "ghostty", "wezterm"];
    let is_known_terminal =
        programs.contains(&program.as_str()) || terms.iter().any(|name| term.contains(name));

    // GNOME Terminal and its relatives have had them since VTE 0.50.
    let vte_version = env("VTE_VERSION").unwrap_or_default();
    let is_recent_vte = vte_version
        .parse::<u32>()
        .is_ok_and(|version| version >= 5000);
    let is_windows_terminal = env("WT_SESSION").is_some();
    let is_konsole = env("KONSOLE_VERSION").is_some();

    is_known_terminal || is_recent_vte || is_windows_terminal || is_konsole
}

fn at_least(version: &str, wanted: (u32, u32)) -> bool {
    let mut numbers = version.split('.').map(|part| {
        let digits = part.split(|c: char| !c.is_ascii_digit()).next();
        digits.and_then(|it| it.parse().ok()).unwrap_or(0)
    });
    (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0)) >= wanted
}

/// Whether to use Unicode symbols. Non-UTF-8 locales get ASCII, and so does the Linux console,
/// whose font is limited.
fn unicode(env: Env) -> bool {
    if env("TERM").is_some_and(|term| term == "linux") {
        return false;
    }
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"]
        .iter()
        .find_map(|name| env(name).filter(|value| !value.is_empty()));
    locale.is_none_or(|locale| {
        let locale = locale.to_ascii_lowercase();
        locale.contains("utf-8") || locale.contains("utf8")
    })
}

fn percent_encoded(path: &str) -> String {
    let mut encoded = String::with_capacity(path.len());
    for byte in path.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~/:".contains(&byte) {
            encoded.push(char::from(byte));
        } else if byte == b'\\' {
            encoded.push('/');
        } else {
            encoded.push_str(&format!("%{byte:02X}"));
        }
    }
    encoded
}

#[cfg(test)]
mod tests {
    use super::*;

    fn detect(is_terminal: bool, vars: &[(&str, &str)]) -> Style {
        Style::detect(is_terminal, &|name| {
            let found = vars.iter().find(|(known, _)| *known == name);
            found.map(|(_, value)| (*value).to_string())
        })
    }

    #[test]
    fn colors_require_a_capable_terminal_and_respect_no_color() {
        let term = ("TERM", "xterm-256color");
        assert!(detect(true, &[term]).color);
        assert!(!detect(false, &[term]).color);
        assert!(!detect(true, &[term, ("NO_COLOR", "1")]).color);
        assert!(detect(true, &[term, ("NO_COLOR", "")]).color);
        assert!(!detect(true, &[("TERM", "dumb")]).color);
    }

    #[test]
    fn links_require_a_terminal_known_to_support_them() {
        let vte = ("VTE_VERSION", "7200");
        assert_eq!(
            detect(true, &[("TERM", "xterm-256color"), vte]).links,
            Links::Named
        );
        let vscode = ("TERM_PROGRAM", "vscode");
        assert_eq!(
            detect(true, &[("TERM", "xterm"), vscode]).links,
            Links::Local
        );
        let zed = [("TERM", "xterm-256color"), ("TERM_PROGRAM", "zed")];
        assert_eq!(detect(true, &zed).links, Links::Local);
        assert_eq!(detect(true, &[("TERM", "xterm-256color")]).links, Links::No);
        assert_eq!(
            detect(true, &[("TERM", "screen-256color"), vte]).links,
            Links::No
        );
        let tmux = |version| {
            let vars = [
                ("TERM", "tmux-256color"),
                ("TERM_PROGRAM", "tmux"),
                ("TERM_PROGRAM_VERSION", version),
            ];
            detect(true, &vars).links != Links::No
        };
        assert!(tmux("3.4"));
        assert!(tmux("3.10a"));
        assert!(!tmux("3.3a"));
    }

    #[test]
    fn symbols_fall_back_to_ascii() {
        assert_eq!(detect(true, &[("LANG", "C")]).mark(Mark::Passed), "+");
        assert_eq!(detect(true, &[("TERM", "linux")]).mark(Mark::Cut), "...");
        assert_eq!(
            detect(true, &[("LANG", "de_DE.UTF-8")]).mark(Mark::Passed),
            "✓"
        );
        assert_eq!(detect(true, &[]).mark(Mark::Passed), "✓");
        // The first variable that is set wins, as in setlocale(3).
        let vars = [("LC_ALL", ""), ("LC_CTYPE", "C"), ("LANG", "en_US.utf8")];
        assert_eq!(detect(true, &vars).mark(Mark::Failed), "x");
    }

    #[test]
    fn the_plain_style_leaves_text_unchanged() {
        let plain = Style::plain();
        assert_eq!(plain.strong(Tone::Bad, "no"), "no");
        assert_eq!(plain.link(Path::new("/a"), "text"), "text");
        assert!(Style::colored().paint(Tone::Bad, "no").contains("\x1b[31m"));
    }

    #[test]
    fn a_remote_vs_code_gets_paths_that_it_can_find_itself() {
        let vars = [
            ("TERM", "xterm"),
            ("TERM_PROGRAM", "vscode"),
            ("VSCODE_IPC_HOOK_CLI", "/tmp/vscode.sock"),
        ];
        let style = detect(true, &vars);
        let cut = style.mark(Mark::Cut);
        let link = |text: &str| style.link(Path::new("/w/a/b/c.rs"), text);

        assert_eq!(link("a/b/c.rs"), "a/b/c.rs");
        assert_eq!(link(&format!("{cut}/b/c.rs")), format!("{cut} b/c.rs"));
    }

    #[test]
    fn links_are_percent_encoded() {
        let style = Style {
            links: Links::Local,
            ..Style::plain()
        };
        let link = style.link(Path::new("/home/a b/ü\x1b.rs"), "x");
        assert_eq!(text::width(&link), 1);
        assert_eq!(
            link,
            "\x1b]8;;file:///home/a%20b/%C3%BC%1B.rs\x1b\\x\x1b]8;;\x1b\\"
        );
        let named = Style {
            links: Links::Named,
            ..style
        };
        let link = named.link(Path::new("/a"), "x");
        assert!(link.contains(&format!("file://{}/a", host())), "{link:?}");
    }

    #[test]
    fn truncation_counts_columns_and_resets_colors() {
        let plain = Style::plain();
        assert_eq!(plain.cut("abcdef", 6), "abcdef");
        assert_eq!(plain.cut("abcdef", 4), "abc…");
        assert_eq!(plain.cut("漢字漢字", 5), "漢字…");
        assert_eq!(plain.cut("abc", 1), "a");
        assert_eq!(plain.cut("abc", 0), "");
        let colored = Style::colored().cut("\x1b[31mabcdef", 3).into_owned();
        assert_eq!(text::width(&colored), 3);
        assert!(colored.ends_with("\x1b[0m"));
    }
}

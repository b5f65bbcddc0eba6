//! What backlings knows about each editor's command: where it shows itself, and how to tell it a line.

use std::ffi::OsString;

use super::{Position, fill_template};

/// The launchers of the JetBrains IDEs in which the course's languages can be written.
pub(super) const JETBRAINS: [&str; 5] = ["rustrover", "pycharm", "goland", "idea", "clion"];

/// Programs that run the command in their arguments in a new window or pane.
const TERMINALS: [&str; 13] = [
    "alacritty",
    "foot",
    "ghostty",
    "gnome-terminal",
    "kitty",
    "konsole",
    "tmux",
    "wezterm",
    "wt",
    "x-terminal-emulator",
    "xfce4-terminal",
    "xterm",
    "zellij",
];

/// Programs that run the command in their arguments in this terminal.
const WRAPPERS: [&str; 4] = ["env", "nice", "sudo", "doas"];

/// Where an editor shows itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Interface {
    Terminal,
    Window,
    Unknown,
}

/// How an editor's arguments name a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    /// Arguments with placeholders, separated by spaces.
    Template(&'static str),
    VsCode,
    Zed,
    JetBrains,
    Vim,
    /// An expression for the Neovim that hosts this terminal.
    NeovimExpression,
}

const FILE: Syntax = Syntax::Template("{file}");
const PLUS: &str = "+{line} {file}";
const SUFFIX: &str = "{file}:{line}:{column}";
const OPTIONS: &str = "--line {line} --column {column} {file}";

impl Syntax {
    /// Returns the arguments that open a position.
    pub(super) fn arguments(self, position: &Position) -> Vec<OsString> {
        let template = match self {
            Self::Template(template) => template,
            Self::VsCode => "-g {file}:{line}:{column}",
            Self::Zed => SUFFIX,
            Self::JetBrains => OPTIONS,
            Self::Vim => PLUS,
            Self::NeovimExpression => {
                return vec!["--remote-expr".into(), neovim_expression(position).into()];
            }
        };
        let arguments = template.split(' ');
        arguments.map(|it| fill_template(it, position)).collect()
    }

    /// Returns the argument that compares the two files after it.
    pub(super) fn diff_argument(self) -> Option<&'static str> {
        match self {
            Self::VsCode | Self::Zed => Some("--diff"),
            Self::JetBrains => Some("diff"),
            Self::Vim => Some("-d"),
            Self::Template(_) | Self::NeovimExpression => None,
        }
    }
}

/// Opens a position next to the terminal. `--remote` would replace the terminal, and takes no line.
fn neovim_expression(position: &Position) -> String {
    let path = position.path.to_string_lossy().replace('\'', "''");
    let commands = [
        "'stopinsert'",
        "'let g:backlings_terminal = &buftype ==# \"terminal\" ? win_getid() : -1'",
        // A floating terminal would cover the file, so it becomes a split.
        "'if &buftype ==# \"terminal\" && win_gettype() ==# \"popup\" | wincmd J | wincmd = | endif'",
        "'if &buftype ==# \"terminal\" | wincmd p | endif'",
        "'if !empty(&buftype) | aboveleft new | endif'",
        // A terminal that has shrunk only shows all of its rows if its cursor is in the last one.
        "'call win_execute(g:backlings_terminal, \"call cursor(line(''$''), 1)\")'",
        "'unlet g:backlings_terminal'",
        &format!("'drop ' .. fnameescape('{path}')"),
        &format!("'call cursor({}, {})'", position.line, position.column),
    ];
    format!("execute([{}])", commands.join(", "))
}

/// Returns a program's name in lowercase, without its directory and extension.
pub(super) fn program_name(program: &str) -> String {
    let name = program.rsplit(['/', '\\']).next().unwrap_or(program);
    let name = name.to_lowercase();
    let mut extensions = ["64.exe", ".exe", ".cmd", ".sh"].into_iter();
    let stem = extensions.find_map(|it| name.strip_suffix(it));
    stem.unwrap_or(&name).to_string()
}

/// Describes the editor that a command starts.
pub(super) fn describe(words: &[String]) -> (Interface, Syntax) {
    let Some((program, args)) = words.split_first() else {
        return (Interface::Unknown, FILE);
    };
    let name = program_name(program);

    let opens_window = TERMINALS.contains(&name.as_str());
    if opens_window || WRAPPERS.contains(&name.as_str()) {
        // The editor's own command follows the wrapper's options.
        let is_editor = |word: &String| by_name(&program_name(word)).is_some();
        let editor_start = args.iter().position(is_editor).unwrap_or(args.len());
        let (interface, syntax) = describe(&args[editor_start..]);
        if opens_window {
            return (Interface::Window, syntax);
        }
        return (interface, syntax);
    }

    let (interface, syntax) = by_name(&name).unwrap_or((Interface::Unknown, FILE));
    let is_remote = args.iter().any(|arg| arg.starts_with("--remote"));
    let returns_at_once = args.iter().any(|arg| arg == "-n" || arg == "--no-wait");
    match name.as_str() {
        "emacsclient" if returns_at_once => (Interface::Window, syntax),
        // Unlike Vim, Neovim takes everything after `--remote` for a file name.
        "nvim" if is_remote => (Interface::Unknown, FILE),
        // Without a server, the editor starts in this terminal after all.
        "vi" | "vim" if is_remote => (Interface::Unknown, syntax),
        _ => (interface, syntax),
    }
}

fn by_name(name: &str) -> Option<(Interface, Syntax)> {
    use Interface::{Terminal, Unknown, Window};
    use Syntax::Template;

    Some(match name {
        "vim" | "nvim" => (Terminal, Syntax::Vim),
        "vi" | "vis" | "joe" | "mcedit" | "ed" | "ne" | "jed" => (Terminal, Template(PLUS)),
        "emacs" | "emacsclient" | "kak" | "micro" => {
            (Terminal, Template("+{line}:{column} {file}"))
        }
        "nano" | "pico" => (Terminal, Template("+{line},{column} {file}")),
        "hx" | "helix" => (Terminal, Template(SUFFIX)),
        "code" | "code-insiders" | "code-oss" | "codium" | "vscodium" | "cursor" | "windsurf" => {
            (Window, Syntax::VsCode)
        }
        "zed" | "zeditor" => (Window, Syntax::Zed),
        _ if JETBRAINS.contains(&name) => (Window, Syntax::JetBrains),
        "kate" => (Window, Template(OPTIONS)),
        "mate" => (Window, Template("--line {line} {file}")),
        "gvim" | "mvim" => (Window, Syntax::Vim),
        "gedit" | "gnome-text-editor" | "xed" => (Window, Template(PLUS)),
        "subl" => (Window, Template(SUFFIX)),
        "atom" | "notepad" | "notepad++" | "open" | "xdg-open" => (Window, FILE),
        "neovide" => (Unknown, Template(PLUS)),
        "lapce" => (Unknown, Template(SUFFIX)),
        _ => return None,
    })
}

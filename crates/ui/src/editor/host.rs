//! Recognizes the editor that hosts this terminal, and finds its command even if that isn't on the
//! `PATH`.

use std::path::{Path, PathBuf};

use backlings_base::iter::only;

use super::known::{Interface, JETBRAINS, Syntax, program_name};
use super::system::System;
use super::{Editor, Origin, vscode};

/// An editor that has a built-in terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Host {
    /// VS Code or one of its forks, which all identify themselves as `vscode`.
    VsCode,
    Zed,
    JetBrains,
    Neovim,
}

impl Host {
    /// Returns the editor whose terminal this process runs in.
    pub fn current() -> Option<Self> {
        Self::of(&System::REAL)
    }

    pub(super) fn of(system: &System<'_>) -> Option<Self> {
        // Neovim itself may run in another editor's terminal.
        if system.variable("NVIM").is_some() {
            return Some(Self::Neovim);
        }

        let program = system.variable("TERM_PROGRAM");
        let emulator = system.variable("TERMINAL_EMULATOR");
        match (program.as_deref(), emulator.as_deref()) {
            (Some("vscode"), _) => Some(Self::VsCode),
            (Some("zed"), _) => Some(Self::Zed),
            (_, Some("JetBrains-JediTerm")) => Some(Self::JetBrains),
            _ => None,
        }
    }

    /// Returns the editor in whose terminal tmux was started, which replaces `TERM_PROGRAM`. The
    /// session may since have been attached somewhere else.
    pub(super) fn around_tmux(system: &System<'_>) -> Option<Self> {
        if system.variable("TERM_PROGRAM")? != "tmux" {
            return None;
        }

        let traces = [
            (vscode::ASKPASS, Self::VsCode),
            ("VSCODE_IPC_HOOK_CLI", Self::VsCode),
            ("VSCODE_INJECTION", Self::VsCode),
            ("ZED_TERM", Self::Zed),
        ];
        let (_, host) = traces
            .iter()
            .find(|(name, _)| system.variable(name).is_some())?;
        Some(*host)
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::VsCode => "VS Code",
            Self::Zed => "Zed",
            Self::JetBrains => "your IDE",
            Self::Neovim => "Neovim",
        }
    }

    pub(super) fn how_to_install_command(self) -> &'static str {
        match self {
            Self::VsCode if cfg!(target_os = "macos") => {
                "`code` isn't on the PATH; choose \"Shell Command: Install 'code' command in PATH\" \
                 in the Command Palette"
            }
            Self::VsCode => "`code` isn't on the PATH; add the `bin` directory of VS Code to it",
            Self::Zed if cfg!(target_os = "macos") => {
                "`zed` isn't on the PATH; choose \"cli: install\" in the command palette"
            }
            Self::Zed => {
                "`zed` isn't on the PATH; add its directory or, over SSH, Ctrl-click the file's path"
            }
            Self::JetBrains => {
                "the launcher of this IDE wasn't found; set EDITOR to it, such as `pycharm`"
            }
            Self::Neovim => "`nvim` isn't on the PATH; add its directory to it",
        }
    }

    /// Returns the command that opens a file in this editor, if it can be found.
    pub(super) fn editor(self, system: &System<'_>) -> Option<Editor> {
        let mut args = Vec::new();
        let (program, syntax) = match self {
            Self::VsCode => (vscode::command(system)?, Syntax::VsCode),
            Self::Zed => (zed(system)?, Syntax::Zed),
            Self::JetBrains => (jetbrains(system)?, Syntax::JetBrains),
            Self::Neovim => {
                args.extend(["--headless", "--clean", "--server"].map(String::from));
                args.push(system.variable("NVIM")?);
                (neovim(system)?, Syntax::NeovimExpression)
            }
        };

        Some(Editor {
            program: program.to_str()?.into(),
            args,
            interface: Interface::Window,
            syntax,
            origin: Origin::Host(self),
        })
    }
}

fn name_of(executable: &Path) -> String {
    program_name(&executable.to_string_lossy())
}

/// Zed's command is a separate program, which is installed next to the editor.
fn zed(system: &System<'_>) -> Option<PathBuf> {
    let installed = (system.ancestors)().into_iter().find_map(|executable| {
        let dir = executable.parent()?;
        match name_of(&executable).as_str() {
            "zed" if dir.ends_with("Contents/MacOS") => system.find(dir.join("cli")),
            "zed-editor" => system.find(dir.with_file_name("bin").join("zed")),
            _ => None,
        }
    });

    // Some distributions rename it, because ZFS has a `zed` too.
    installed
        .or_else(|| system.find("zeditor"))
        .or_else(|| system.find("zed"))
}

/// Finds the launcher of the JetBrains IDE whose terminal this is. It hands its arguments to the
/// instance that is already running.
fn jetbrains(system: &System<'_>) -> Option<PathBuf> {
    for executable in (system.ancestors)() {
        if JETBRAINS.contains(&name_of(&executable).as_str()) {
            return Some(executable);
        }
        if let Some(script) = jetbrains_script(&executable, system) {
            return Some(script);
        }
    }

    // With several IDEs installed, a guess could start the wrong one.
    only(JETBRAINS.iter().filter_map(|name| system.find(name)))
}

/// Finds the script that starts an older IDE, if `executable` is the Java that the IDE bundles.
fn jetbrains_script(executable: &Path, system: &System<'_>) -> Option<PathBuf> {
    if !executable.ends_with("jbr/bin/java") {
        return None;
    }

    let ide_dir = executable.ancestors().nth(3)?;
    let bin = ide_dir.join("bin");
    JETBRAINS
        .iter()
        .find_map(|name| system.find(bin.join(format!("{name}.sh"))))
}

fn neovim(system: &System<'_>) -> Option<PathBuf> {
    system.find("nvim").or_else(|| {
        let mut executables = (system.ancestors)().into_iter();
        executables.find(|executable| name_of(executable) == "nvim")
    })
}

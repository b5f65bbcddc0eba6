//! The judge's test binaries, lent to cargo, so that a sample makes machine code of no version twice.
//!
//! cargo starts this program in place of the compiler (the Cargo Book, `build.rustc-workspace-wrapper`). Where a binary is on offer, the
//! compiler checks the source with cargo's own arguments, and the binary is put where cargo expects it. All else is compiled as asked.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs, io};

use super::pieces::Piece;
use crate::supervise::remove_folder;
use crate::track::Exercise;

/// Tells this program that cargo has started it, and where the binaries are.
const FOLDER: &str = "BACKLINGS_BINARIES";
/// How cargo asks for a binary, and what is asked in its place.
const BUILD: &str = "--emit=dep-info,link";
const CHECK: &str = "--emit=dep-info,metadata";

/// The binaries of one run. Whatever fails here has cargo build its own.
pub(super) struct Binaries {
    dir: PathBuf,
    program: PathBuf,
}

impl Binaries {
    /// None yet, below a state folder.
    pub(super) fn new(state: &Path) -> io::Result<Self> {
        let dir = std::path::absolute(state.join("binaries"))?;
        remove_folder(&dir);
        fs::create_dir_all(state)?;
        // Fails where some of another run are left.
        fs::create_dir(&dir)?;
        let program = env::current_exe()?;
        Ok(Self { dir, program })
    }

    /// Takes the binary of a stub or a solution. Wrong answers cargo builds itself, and so one version of each exercise.
    pub(super) fn keep(&self, exercise: &Exercise, piece: &Piece, binary: &Path) {
        if matches!(piece, Piece::Stub | Piece::Solution) {
            let _ = fs::rename(binary, self.kept(exercise, piece));
        }
    }

    /// Has cargo's next build of an exercise take the binary of this piece, if there is one.
    pub(super) fn offer(&self, exercise: &Exercise, piece: Option<&Piece>) {
        let offered = self.dir.join(&exercise.name);
        let _ = fs::remove_file(&offered);
        if let Some(piece) = piece {
            let _ = fs::rename(self.kept(exercise, piece), offered);
        }
    }

    /// The variables that have cargo take what is offered.
    pub(super) fn variables(&self) -> [(&'static str, &Path); 2] {
        [
            ("RUSTC_WORKSPACE_WRAPPER", &self.program),
            (FOLDER, &self.dir),
        ]
    }

    fn kept(&self, exercise: &Exercise, piece: &Piece) -> PathBuf {
        let piece = String::from(piece.clone());
        self.dir.join(format!("{}.{piece}", exercise.name))
    }
}

impl Drop for Binaries {
    fn drop(&mut self) {
        remove_folder(&self.dir);
    }
}

/// Does the compiler's part, if cargo has started this program for it.
pub fn stand_in_for_rustc() -> Option<ExitCode> {
    let dir = PathBuf::from(env::var_os(FOLDER)?);
    let mut args = env::args_os().skip(1);
    let rustc = args.next()?;
    Some(
        compile(&rustc, args.collect(), &dir).unwrap_or_else(|error| {
            eprintln!("error: backlings cannot compile for cargo: {error}");
            ExitCode::FAILURE
        }),
    )
}

fn compile(rustc: &OsStr, mut args: Vec<OsString>, dir: &Path) -> io::Result<ExitCode> {
    let lent = lend(&mut args, dir);
    if !Command::new(rustc).args(args).status()?.success() {
        return Ok(ExitCode::FAILURE);
    }
    if let Some((offered, expected)) = lent {
        fs::rename(offered, expected)?;
    }
    Ok(ExitCode::SUCCESS)
}

/// If a binary is on offer for a call of the compiler, makes a check of the call, and says from where to where the binary goes.
fn lend(args: &mut [OsString], dir: &Path) -> Option<(PathBuf, PathBuf)> {
    let after = |flag: &str| args.iter().skip_while(|arg| *arg != flag).nth(1);
    let name = after("--crate-name")?.to_str()?;
    let offered = Some(dir.join(name)).filter(|path| path.is_file())?;
    let mut texts = args.iter().filter_map(|arg| arg.to_str());
    let extra = texts.find_map(|arg| arg.strip_prefix("extra-filename="));
    let (extra, suffix) = (extra.unwrap_or_default(), env::consts::EXE_SUFFIX);
    let expected = Path::new(after("--out-dir")?).join(format!("{name}{extra}{suffix}"));
    *args.iter_mut().find(|arg| *arg == BUILD)? = CHECK.into();
    Some((offered, expected))
}

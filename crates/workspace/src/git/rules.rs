//! The lines of `.gitignore` and `.gitattributes` that keep secrets out of Git, and that let it merge
//! the work of two computers.

/// These come first in `.gitignore`, so that the learner's own rules override them.
pub const SECRETS: &str = ".env\n.env.*\n.env-*\n.env_*\n*.env\n.envrc\n!.env.example\n";

/// These differ between computers, and are written again when they are needed.
pub const LOCAL_FILES: &str = "/ROADMAP.md\n\
    /Cargo.lock\n\
    /.backlings/*.bak\n\
    /.backlings/mocks/**/*.bak\n\
    /.backlings/*.merged-*\n";

/// Two computers may have installed different exercises and languages.
pub(crate) const INSTALLATION_MERGES: &str =
    "/exercises/Cargo.toml merge=union\n/.vscode/extensions.json merge=union\n";

/// A union merge keeps the lines of both sides, and needs no configuration. The readers of these files
/// expect that. Ignored files are listed too, because older workspaces track them.
///
/// Source code would no longer work, so a binary merge keeps one side's file whole. Git tracks the
/// plain snapshots and starts of releases up to 0.19.
pub const MERGES: &str = "/.backlings/** merge=union\n\
    /.backlings/history.jsonl eol=lf\n\
    /.backlings/progress.toml eol=lf\n\
    /ROADMAP.md merge=union\n\
    /Cargo.lock merge=union\n\
    /.backlings/attempts/** merge=binary\n\
    /.backlings/attempts/**/attempt.toml merge=union\n\
    /.backlings/starts/** merge=binary\n\
    /.backlings/starts/**/.backlings-* merge=union\n\
    /.backlings/kit/** merge=binary\n\
    /.backlings/laid/exercises/*/** merge=binary\n\
    /.backlings/**/*.rs merge=binary\n";

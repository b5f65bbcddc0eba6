//! Saves the instructions for reproducing a failure as a bash script.

use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::{env, fs};

use super::{Block, EarlierTest, Replay, stage};
use crate::curl::quote;

const HELPERS: &str = r#"
curl() { command curl -sS "$@"; echo; }
pause() { read -rp "$1 Then press Enter. "; }
"#;

pub(super) fn text(replay: &Replay, earlier: &[EarlierTest]) -> String {
    let mut script = comment(&format!("{}First run `{}`.", replay.preface, replay.serve));
    script += HELPERS;
    let mut earlier = earlier
        .iter()
        .filter(|it| !it.commands.is_empty())
        .peekable();
    if earlier.peek().is_some() {
        script += "\nearlier_tests() {\n";
        script.extend(earlier.map(|test| comment(&test.name) + &test.commands));
        script += "}\nif [ \"$1\" = --all ]; then earlier_tests > /dev/null; fi\n";
    }
    script += "\n# The test that failed.\n";
    for block in &replay.blocks {
        let one_line = |text: &str| quote(&text.trim_end().replace('\n', " "));
        script += &match block {
            Block::Command(command) => command.clone(),
            Block::Action(action) => format!("pause {}\n", one_line(action)),
            Block::Note(note) => format!("echo {}\n", one_line(note)),
        };
    }
    script
}

fn comment(text: &str) -> String {
    text.lines().map(|line| format!("# {line}\n")).collect()
}

/// Replaces the script of `test`, and returns the command that runs it.
pub(super) fn save(test: &str, script: &str) -> Option<String> {
    let dir = PathBuf::from(env::var_os("BACKLINGS_REPLAY_DIR")?);
    // The test's name would make the command too long for one line.
    let mut hasher = DefaultHasher::new();
    hasher.write(test.as_bytes());
    let path = dir.join(format!("{}-{:06x}.sh", stage(), hasher.finish() >> 40));
    fs::create_dir_all(&dir).ok()?;
    fs::write(&path, format!("# Replays {test}.\n{script}")).ok()?;
    Some(format!(
        "bash {}",
        quote(&in_workspace(&path).to_string_lossy())
    ))
}

/// Makes a path relative to the learner's workspace, like the other paths in a verdict.
fn in_workspace(path: &Path) -> &Path {
    let state = path.ancestors().find(|it| it.ends_with(".backlings"));
    let relative = state.and_then(|state| path.strip_prefix(state.parent()?).ok());
    relative.unwrap_or(path)
}

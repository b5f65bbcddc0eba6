//! Saves the instructions for reproducing a failure as a bash script.

use std::fs;

use subprocess::replay::{self, quote};

use super::{Block, EarlierTest, Replay};

const HELPERS: &str = r#"
# Set PORT if your service isn't on 8080.
curl() {
    local argument arguments=()
    for argument; do
        if [[ $argument = http://* ]]; then argument=${argument/:8080/:${PORT:-8080}}; fi
        arguments+=("$argument")
    done
    command curl -sS "${arguments[@]}"
    echo
}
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
    let dir = replay::dir()?;
    let path = dir.join(format!("{}.sh", replay::file_stem(test)));
    fs::create_dir_all(&dir).ok()?;
    fs::write(&path, format!("# Replays {test}.\n{script}")).ok()?;
    Some(format!("bash {}", replay::shell_path(&path)))
}

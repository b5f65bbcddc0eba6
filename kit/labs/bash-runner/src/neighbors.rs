//! Copies the files next to a script that it uses, such as an awk program or another script.

use std::fs;
use std::path::Path;

use crate::shell::write_program;
use crate::syntax::{mentions, without_comments};
use crate::{Shell, source};

/// A script can compute the name of such a file, as in `${0%.sh}.awk` or `lib/*.sh`.
const PROGRAM_EXTENSIONS: [&str; 7] = ["awk", "bash", "jq", "pl", "py", "sed", "sh"];

impl Shell {
    /// Copies what the script refers to in `dir`, directly or through another file. The rest could
    /// be the results of trying the script by hand, which would get in a test's way.
    pub(crate) fn copy_neighbors(&self, dir: &Path) {
        let mut code = without_comments(&self.text);
        let mut unused = entries(dir, "");
        unused.retain(|it| *it != self.script);
        while let Some(at) = unused.iter().position(|it| is_used(&code, it)) {
            let name = unused.swap_remove(at);
            let Ok(mut bytes) = fs::read(dir.join(&name)) else {
                unused.extend(entries(dir, &format!("{name}/")));
                continue;
            };
            let is_program = program_extension(&name).is_some() || bytes.starts_with(b"#!");
            if is_program && !bytes.contains(&0) {
                let text = source::decode(&name, &bytes);
                code = format!("{code}\n{}", without_comments(&text));
                bytes = text.into();
            }
            // backlings doesn't keep the permissions of the learner's files.
            write_program(&self.path(&name), bytes);
        }
        self.repair_shims(&code);
    }
}

fn entries(dir: &Path, prefix: &str) -> Vec<String> {
    let entries = fs::read_dir(dir.join(prefix))
        .into_iter()
        .flatten()
        .flatten();
    let names = entries.filter_map(|it| it.file_name().into_string().ok());
    names.map(|name| format!("{prefix}{name}")).collect()
}

fn program_extension(name: &str) -> Option<&str> {
    let (_, extension) = name.rsplit_once('.')?;
    PROGRAM_EXTENSIONS.contains(&extension).then_some(extension)
}

fn is_used(code: &str, path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    // Every exercise has several shell scripts, which rarely use each other.
    let is_helper = |extension| extension != "sh" || name != path || code.contains(".sh");
    mentions(code, name) || program_extension(name).is_some_and(is_helper)
}

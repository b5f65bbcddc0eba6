//! Adds today's Git rules to a workspace that 0.15 or an earlier release created.

use backlings_base::encoding::{decode, decode_lossy};
use backlings_base::fs_util::write;
use backlings_base::logging::LogError;
use backlings_course::File;
use backlings_progress::RealDisk;
use backlings_workspace::files::{self, Contents};
use backlings_workspace::git::{self, rules};
use backlings_workspace::{Context, Workspace};

/// Each file, with the rules for its beginning and for its end.
const FILES: [(&str, [&str; 2]); 2] = [
    (".gitignore", [rules::SECRETS, rules::LOCAL_FILES]),
    (".gitattributes", ["", rules::MERGES]),
];

/// A failure only affects Git, and the next command tries again.
pub(crate) fn add_missing(context: &mut Context) -> anyhow::Result<()> {
    // The rules let Git merge the history, so they wait until it has all of the progress.
    if !context.store.has_unrecorded_state() {
        add_git_rules(&context.workspace).log_error("adding the Git rules");
    }
    Ok(())
}

/// Adds the rules that the base copies lack. Each is only added once, so the learner can remove it.
fn add_git_rules(workspace: &Workspace) -> anyhow::Result<()> {
    let paths = workspace.state_paths();
    let marker = paths.local.join("git-rules-added");
    let was_migrated = marker.exists();

    for (name, rules) in FILES {
        let base_path = workspace.base_dir(name);
        let base = Contents::of(&base_path);
        let new_rules = rules.map(|rules| lacking(base.bytes().unwrap_or_default(), rules));
        if new_rules.iter().all(String::is_empty) {
            continue;
        }
        if was_migrated && git::is_work_set_aside(workspace) {
            // The rules come back together with the learner's work.
            return Ok(());
        }

        log::info!("migration from 0.15: adding rules to {name}");
        if let Some(bytes) = with_rules(&Contents::of(&workspace.root().join(name)), &new_rules) {
            // Only lines are added, so none of the learner's are lost.
            files::write_from_root(workspace, &[File::new(name, bytes)], "update", &|_, _| true)?;
        }
        if let Some(bytes) = with_rules(&base, &new_rules) {
            write(&base_path, bytes)?;
        }

        paths.create_local_dir(&RealDisk)?;
        write(&marker, "")?;
    }
    Ok(())
}

/// Returns the lines of `rules` that a file doesn't have.
fn lacking(file: &[u8], rules: &str) -> String {
    let text = decode_lossy(file);
    let is_lacking = |rule: &&str| text.lines().all(|line| line != rule.trim_end());
    rules.split_inclusive('\n').filter(is_lacking).collect()
}

/// Returns a file's contents with the rules that it lacks, or `None` if it can't be read.
fn with_rules(file: &Contents, [first, last]: &[String; 2]) -> Option<Vec<u8>> {
    let old = match file {
        Contents::Missing => &[],
        _ => file.bytes()?,
    };
    // Git can't read UTF-16, and a byte order mark is only valid at the beginning.
    let decoded = decode(old);
    let old = decoded.as_deref().map_or(old, str::as_bytes);

    let mut bytes = [lacking(old, first).as_bytes(), old].concat();
    if !bytes.is_empty() && !bytes.ends_with(b"\n") {
        bytes.push(b'\n');
    }
    bytes.extend(lacking(old, last).bytes());
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use test_support::hello;

    use super::*;

    #[test]
    fn the_learners_rules_win_and_a_removed_rule_stays_removed() {
        let (_dir, context) = hello::context();
        let workspace = &context.workspace;
        let path = workspace.root().join(".gitignore");
        write(&workspace.base_dir(".gitignore"), rules::LOCAL_FILES).unwrap();
        write(&path, "\u{feff}!.env.test").unwrap();

        add_git_rules(workspace).unwrap();
        let expected = format!("{}!.env.test\n", rules::SECRETS);
        assert_eq!(fs::read_to_string(&path).unwrap(), expected);

        write(&path, "").unwrap();
        add_git_rules(workspace).unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "");
    }
}

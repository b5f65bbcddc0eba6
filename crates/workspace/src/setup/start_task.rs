//! The VS Code task that starts watch mode. It is written once, so the learner can edit or delete it.
//!
//! Git carries the task to other computers. If backlings can only be started by its path, the task
//! therefore runs a script, which gets the path from a file that stays on this computer.

use std::path::Path;

use backlings_base::attributes::set_mode;
use backlings_base::fs_util::{replace, save};
use backlings_progress::RealDisk;
use serde_json::Value;

use crate::Workspace;
use crate::files::Contents;

const TASKS: &str = ".vscode/tasks.json";
const SCRIPT: &str = ".vscode/start-backlings.sh";
const WINDOWS_SCRIPT: &str = ".vscode/start-backlings.cmd";

/// What separates two properties of the task.
const SEPARATOR: &str = ",\n            ";

/// Adds the task, unless the workspace has or once had a file of tasks. An existing task switches to
/// the script if either its computer or this one needs a path. `command` is the program and the
/// arguments that start backlings in the workspace's root.
///
/// # Errors
/// Fails if a file can't be written.
pub fn add_start_task(workspace: &Workspace, command: &[String]) -> anyhow::Result<()> {
    let paths = [workspace.root().join(TASKS), workspace.base_dir(TASKS)];
    if paths.iter().all(|path| path.symlink_metadata().is_err()) {
        let template = include_str!("../templates/tasks.json.txt");
        let text = template.replace("COMMAND", &properties(command));
        paths.iter().try_for_each(|path| replace(path, &text))?;
    }

    let Some(installed) = installed_command(workspace) else {
        return Ok(());
    };
    let is_script = installed[0].ends_with(SCRIPT);
    if is_script
        || !installed
            .iter()
            .chain(command)
            .any(|word| is_local_path(word))
    {
        return Ok(());
    }

    // A command that the learner has edited doesn't match, and so stays as it is.
    let old = properties(&installed);
    let read = |path: &Path| Some(Contents::of(path).text()?.replace("\r\n", "\n"));
    if read(&paths[0]).is_some_and(|text| text.contains(&old)) {
        write_scripts(workspace)?;
        record_start_command(workspace, command)?;
    }
    for path in &paths {
        if let Some(text) = read(path).filter(|text| text.contains(&old)) {
            save(path, text.replace(&old, &script_properties()))?;
        }
    }
    Ok(())
}

/// Returns whether the task needs [`record_start_command`].
pub fn has_start_script(workspace: &Workspace) -> bool {
    workspace.root().join(SCRIPT).is_file()
}

/// Tells the task's script how to start backlings on this computer.
///
/// # Errors
/// Fails if the file can't be written.
pub fn record_start_command(workspace: &Workspace, command: &[String]) -> anyhow::Result<()> {
    let words: Vec<String> = command.iter().map(|word| quoted(word)).collect();
    let program = &words[0];
    let line = words.join(" ");
    let (name, text) = if cfg!(windows) {
        // Code page 65001 is UTF-8.
        ("start.cmd", format!("@chcp 65001 >nul\r\n@{line} %*\r\n"))
    } else {
        let text = format!("command -v {program} >/dev/null && exec {line} \"$@\"\n");
        ("start.sh", text)
    };

    let paths = workspace.state_paths();
    let path = paths.local.join(name);
    if Contents::of(&path).is(text.as_bytes()) {
        return Ok(());
    }
    paths.create_local_dir(&RealDisk)?;
    save(&path, text)
}

fn quoted(word: &str) -> String {
    if cfg!(windows) {
        format!("\"{}\"", word.replace('%', "%%"))
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}

/// Returns whether a word is an absolute path on any system.
fn is_local_path(word: &str) -> bool {
    word.starts_with(['/', '\\']) || word.starts_with("file:") || word.contains(":\\")
}

/// Returns the command that backlings has put in the task.
fn installed_command(workspace: &Workspace) -> Option<Vec<String>> {
    let base = Contents::of(&workspace.base_dir(TASKS));
    let tasks: Value = serde_json::from_slice(base.bytes()?).ok()?;
    let task = &tasks["tasks"][0];

    let words = [&task["command"]]
        .into_iter()
        .chain(task["args"].as_array()?);
    words.map(|word| word.as_str().map(String::from)).collect()
}

fn properties(command: &[String]) -> String {
    let program = Value::from(command[0].as_str());
    let args = Value::from(&command[1..]);
    format!(r#""command": {program}{SEPARATOR}"args": {args}"#)
}

fn script_properties() -> String {
    let [unix, windows] = [SCRIPT, WINDOWS_SCRIPT].map(|it| format!("${{workspaceFolder}}/{it}"));
    let windows = Value::from(windows.replace('/', "\\"));
    properties(&[unix]) + &format!(r#"{SEPARATOR}"windows": {{ "command": {windows} }}"#)
}

fn write_scripts(workspace: &Workspace) -> anyhow::Result<()> {
    let script = workspace.root().join(SCRIPT);
    replace(&script, include_str!("../templates/start.sh.txt"))?;
    set_mode(&script, 0o755);

    let windows_script = workspace.root().join(WINDOWS_SCRIPT);
    replace(&windows_script, include_str!("../templates/start.cmd.txt"))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn the_task_runs_the_command_and_is_the_default() {
        let root = tempfile::tempdir().unwrap();
        let command = ["pipx", "run", "backlings"].map(String::from);
        add_start_task(&Workspace::at(root.path()), &command).unwrap();

        let tasks = fs::read(root.path().join(TASKS)).unwrap();
        let task = &serde_json::from_slice::<Value>(&tasks).unwrap()["tasks"][0];
        assert_eq!(task["command"], command[0]);
        assert_eq!(task["args"], Value::from(&command[1..]));
        assert_eq!(task["group"]["isDefault"], true);
    }

    #[test]
    fn the_learners_tasks_are_left_alone_and_a_deleted_file_stays_deleted() {
        let root = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(root.path());
        let path = root.path().join(TASKS);
        let add = || add_start_task(&workspace, &["backlings".into()]).unwrap();

        save(&path, "mine").unwrap();
        add();
        assert_eq!(fs::read_to_string(&path).unwrap(), "mine");

        fs::remove_file(&path).unwrap();
        add();
        fs::remove_file(&path).unwrap();
        add();
        assert!(!path.exists());
    }

    #[test]
    fn another_computers_path_is_replaced_and_the_learners_edits_stay() {
        let root = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(root.path());
        let path = root.path().join(TASKS);
        let old = include_str!("../templates/tasks.json.txt")
            .replace("COMMAND", &properties(&[r"C:\venv\backlings.exe".into()]));
        save(&workspace.base_dir(TASKS), &old).unwrap();
        save(&path, old.replace("dedicated", "shared")).unwrap();

        add_start_task(&workspace, &["backlings".into()]).unwrap();

        let text = fs::read_to_string(path).unwrap();
        assert!(text.contains("shared") && !text.contains("venv"), "{text}");
        assert!(installed_command(&workspace).unwrap()[0].ends_with(SCRIPT));
        assert!(has_start_script(&workspace));
    }
}

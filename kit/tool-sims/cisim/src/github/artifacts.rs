//! Models of `actions/upload-artifact` and `actions/download-artifact`.

use crate::Texts;
use crate::commands::relative;
use crate::lexer::selected;
use crate::shell::Runner;
use serde_json::Value;
use sim_common::limitation::unmodeled;
use sim_common::note;
use sim_common::yaml::text;

/// Maps each artifact's name to the job that uploaded it and its files.
pub(super) type Artifacts = std::collections::BTreeMap<String, (String, Texts)>;

/// Returns whether the upload succeeded.
pub(super) fn upload(with: &Value, runner: &mut Runner, artifacts: &mut Artifacts) -> bool {
    let paths = text(&with["path"]);
    if paths.is_empty() {
        return runner
            .fail("upload-artifact: the input `path` is required")
            .0;
    }

    let includes_hidden = text(&with["include-hidden-files"]) == "true";
    let mut files = Texts::new();
    for path in paths.lines().map(str::trim) {
        for (name, content) in runner.collect(path) {
            let below = name.strip_prefix(&format!("{}/", relative(path)));
            let name = below.or(name.rsplit('/').next()).unwrap_or(&name);
            if name.starts_with('.') && !includes_hidden {
                note::warning(format!(
                    "GitHub doesn't upload `{name}` unless `include-hidden-files` is true."
                ));
            } else {
                files.insert(name.into(), content);
            }
        }
    }

    let name = with.get("name").map_or("artifact".into(), text);
    if artifacts.contains_key(&name) && text(&with["overwrite"]) != "true" {
        let conflict = format!("the run already has an artifact named `{name}`");
        if !files.is_empty() {
            return runner.fail(&format!("upload-artifact: {conflict}")).0;
        }
        // Without any files, the action uploads nothing, but the simulator doesn't know every file.
        note::warning(format!(
            "An upload will fail if {conflict}, so give each job's artifact its own name."
        ));
    }
    artifacts.insert(name, (runner.job.name.clone(), files));
    true
}

/// Returns whether the download succeeded.
pub(super) fn download(
    with: &Value,
    version: &str,
    runner: &mut Runner,
    artifacts: &Artifacts,
) -> bool {
    let name = text(&with["name"]);
    let pattern = [with
        .get("name")
        .or(with.get("pattern"))
        .map_or("*".into(), text)];
    let found: Vec<_> = artifacts
        .iter()
        .filter(|(name, _)| selected(&pattern, name))
        .collect();
    if found.is_empty() && !name.is_empty() {
        if with.get("run-id").is_some() {
            unmodeled(
                "an artifact from another run",
                "Pass the value as an input of the workflow instead.",
            );
        }
        return runner.fail(&format!("no upstream job uploaded `{name}`")).0;
    }
    // Each artifact gets a directory of its own. Since v5, a single artifact doesn't.
    let is_flat = !name.is_empty()
        || text(&with["merge-multiple"]) == "true"
        || found.len() == 1 && !version.starts_with("v4");
    for (artifact, (_, files)) in found {
        let dir = if is_flat {
            String::new()
        } else {
            format!("{artifact}/")
        };
        for (name, content) in files {
            let file = format!("{}/{dir}{name}", relative(&text(&with["path"])));
            runner.write(file.trim_start_matches('/'), content, false);
        }
    }
    true
}

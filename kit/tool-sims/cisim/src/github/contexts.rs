//! The `github`, `inputs` and `vars` contexts of an event.

use super::trigger::activity;
use crate::{Event, Simulation};
use serde_json::{Value, json};
use sim_common::yaml::{entries, text};

/// Builds the contexts that are available everywhere in a workflow.
pub(super) fn global(file: &str, workflow: &Value, trigger: &str, scenario: &Simulation) -> Value {
    let (sha, source) = (scenario.sha(), scenario.source());
    let (kind, name) = match scenario.event {
        Event::Tag(_) => ("tags", source.clone()),
        Event::PullRequest { number, .. } if trigger == "pull_request" => {
            ("pull", format!("{number}/merge"))
        }
        Event::PullRequest { .. } => ("heads", "main".into()),
        _ => ("heads", source.clone()),
    };
    let mut github = json!({
        "event_name": trigger, "sha": sha, "ref": format!("refs/{kind}/{name}"), "ref_name": name,
        "ref_type": if kind == "tags" { "tag" } else { "branch" }, "head_ref": "", "base_ref": "",
        "workflow": workflow["name"].as_str().unwrap_or(file), "workspace": crate::commands::WORKSPACE,
        "run_id": format!("{}-{file}-{name}", scenario.commit), "run_number": scenario.commit, "run_attempt": 1,
        "repository": "acme/shop", "repository_owner": "acme", "actor": "ada", "token": "token-of-the-job",
        "job": null, "server_url": "https://github.com", "api_url": "https://api.github.com",
    });
    github["triggering_actor"] = json!("ada");
    github["ref_protected"] = json!(kind == "heads" && name == "main");
    github["workflow_ref"] = json!(format!(
        "acme/shop/.github/workflows/{file}@refs/{kind}/{name}"
    ));
    github["workflow_sha"] = json!(sha);
    for key in ["actor_id", "repository_id", "repository_owner_id"] {
        github[key] = json!("1");
    }
    let user = json!({"login": "ada", "name": "Ada", "type": "User"});
    github["event"] = json!({
        "sender": user,
        "repository": {
            "default_branch": "main", "name": "shop", "full_name": "acme/shop", "fork": false,
            "private": false, "owner": {"login": "acme"}, "html_url": "https://github.com/acme/shop",
        },
    });
    if matches!(scenario.event, Event::Push(_) | Event::Tag(_)) {
        let commit = json!({"id": sha, "message": "Fix the cart", "author": user, "timestamp": "2026-01-01T00:00:00Z"});
        let push = json!({
            "ref": github["ref"], "before": "f".repeat(40), "after": sha, "pusher": user,
            "head_commit": commit, "commits": [commit],
        });
        entries(&push).for_each(|(key, value)| github["event"][key] = value.clone());
    }
    let mut inputs = json!({});
    if let Event::PullRequest { number, base, fork } = scenario.event {
        github["head_ref"] = json!(source);
        github["base_ref"] = json!(base);
        github["event"]["action"] = json!(activity(scenario));
        github["event"]["number"] = json!(number);
        let owner = if fork { "stranger" } else { "acme" };
        let repo =
            json!({"fork": fork, "full_name": format!("{owner}/shop"), "owner": {"login": owner}});
        github["event"]["pull_request"] = json!({
            "number": number, "id": number, "draft": false, "merged": false, "state": "open",
            "title": "Fix the cart", "body": "", "labels": [], "user": user,
            "html_url": format!("https://github.com/acme/shop/pull/{number}"),
            "base": {"ref": base, "sha": "f".repeat(40), "repo": github["event"]["repository"]},
            "head": {"sha": sha, "ref": source, "repo": repo, "label": format!("{owner}:{source}")},
        });
    }
    if let Event::Manual(input, value) = scenario.event {
        for (name, declared) in entries(&workflow["on"][trigger]["inputs"]) {
            inputs[name] = declared["default"].clone();
        }
        inputs[input] = json!(value);
        github["event"]["inputs"] = entries(&inputs)
            .map(|(name, value)| (name, text(value)))
            .collect();
        github["event"]["ref"] = github["ref"].clone();
    }
    json!({"github": github, "inputs": inputs, "vars": {}})
}

use plansim::{Config, Kind, Plan, Run, Value};
use serde_json::json;
use std::sync::LazyLock;

static CONFIG: LazyLock<Config> =
    LazyLock::new(|| Config::new(&[("main.tf", learner_files::read("main.tf"))]));

const DATABASE: &str = "aws_db_instance";
const OTHER_SIZES: &str = "instance_class = \"db.t4g.medium\"\nbackup_days = 14";

/// Returns each workspace's name and the text of its `.tfvars` file.
fn var_files() -> [(&'static str, &'static str); 3] {
    ["dev", "staging", "prod"].map(|name| (name, learner_files::read(&format!("{name}.tfvars"))))
}

fn run(workspace: &str, file: &str, overrides: &str) -> Run {
    let mut run = Run::new(file).in_workspace(workspace);
    run.values.push(overrides.into());
    run
}

fn plans(overrides: &str) -> [(&'static str, Plan); 3] {
    var_files().map(|(name, file)| {
        (
            name,
            CONFIG
                .plan(&run(name, file, overrides))
                .unwrap_or_else(|error| panic!("workspace {name} with {name}.tfvars: {error}")),
        )
    })
}

/// Treats an unset flag as false and an unset string as empty.
#[track_caller]
fn has(workspace: &str, what: &str, block: &Value, expected: serde_json::Value) {
    for (name, expected) in expected.as_object().unwrap() {
        let got = block[name.as_str()].json();
        assert!(
            got == *expected || got.is_null() && (*expected == false || expected == ""),
            "{what} in {workspace}: expected {name} = {expected}, got {got}"
        );
    }
}

#[test]
fn tfvars_files_determine_the_sizes() {
    for ((name, plan), (class, days)) in plans("").iter().zip([
        ("db.t4g.micro", 0),
        ("db.t4g.small", 7),
        ("db.m6g.large", 30),
    ]) {
        has(
            name,
            "the database",
            &plan.one(DATABASE).arguments,
            json!({"instance_class": class, "backup_retention_period": days}),
        );
    }
    for (name, plan) in plans("instance_class = \"db.m6g.large\"\nbackup_days = 30") {
        has(
            name,
            "with the variables set to prod's sizes, the database",
            &plan.one(DATABASE).arguments,
            json!({"instance_class": "db.m6g.large", "backup_retention_period": 30}),
        );
    }
    for (name, plan) in plans(OTHER_SIZES) {
        has(
            name,
            "with the variables set to other sizes, the database",
            &plan.one(DATABASE).arguments,
            json!({"instance_class": "db.t4g.medium", "backup_retention_period": 14}),
        );
    }
}

#[test]
fn the_same_resources_get_different_names() {
    let plans = plans("");
    for (name, plan) in &plans {
        for (kind, argument, suffix) in [
            (DATABASE, "identifier", ""),
            ("aws_s3_bucket", "bucket", "-uploads"),
        ] {
            let (got, dev) = (plan.one(kind), plans[0].1.one(kind));
            assert!(
                got.address == dev.address,
                "expected {name} to use {dev} as dev does, got {got}"
            );
            got.expect(argument, format!("shop-{name}{suffix}"));
        }
    }
}

#[test]
fn only_prod_is_protected() {
    for (name, plan) in plans("").into_iter().chain(plans(OTHER_SIZES)) {
        let (database, prod) = (plan.one(DATABASE), name == "prod");
        has(
            name,
            "the database",
            &database.arguments,
            json!({"deletion_protection": prod, "skip_final_snapshot": !prod}),
        );
        if prod {
            database.expect("final_snapshot_identifier", "shop-prod-final");
        }
    }
}

#[test]
fn plan_fails_in_the_wrong_workspace() {
    plans("");
    let refused = |run: Run, values: String| match CONFIG.plan(&run) {
        Ok(_) => panic!(
            "workspace {} with {values}: expected an error, got a plan",
            run.workspace
        ),
        Err(error) => assert!(error.kind != Kind::Limit, "{error}"),
    };
    for (name, file) in var_files() {
        for workspace in [
            "prod", "staging", "dev", "default", "prod2", "preprod", "Prod",
        ] {
            if workspace != name {
                refused(run(workspace, file, ""), format!("{name}.tfvars"));
            }
        }
    }
    for workspace in ["prdo", "default", "prod2", "Prod", "preprod", "dev2", "pro"] {
        let line = format!("environment = {workspace:?}");
        refused(run(workspace, var_files()[0].1, &line), line);
    }
    for environment in ["Prod", "prod2", "pro", "prod ", ""] {
        let line = format!("environment = {environment:?}");
        refused(run("prod", var_files()[2].1, &line), line);
    }
}

#[test]
fn state_is_remote_and_locked() {
    for (name, plan) in plans("") {
        has(
            name,
            "the s3 backend",
            &plan["backend.s3"],
            json!({"bucket": "shop-state", "key": "shop.tfstate", "region": "eu-west-1", "use_lockfile": true}),
        );
    }
}

#[test]
fn only_dev_talks_to_the_emulator() {
    for (name, plan) in plans("").into_iter().chain(plans(OTHER_SIZES)) {
        let provider = &plan["provider.aws"];
        let (key, url) = if name == "dev" {
            ("test", "http://localhost:4566")
        } else {
            ("", "")
        };
        has(
            name,
            "the provider",
            provider,
            json!({"access_key": key, "secret_key": key, "s3_use_path_style": name == "dev"}),
        );
        has(
            name,
            "the endpoints",
            &provider["endpoints"][0],
            json!({"rds": url, "s3": url, "sts": url}),
        );
    }
}

use plansim::firewall::{Host, INTERNET};
use plansim::{Config, Error, Plan, Resource, Run, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

static CONFIG: LazyLock<Config> = LazyLock::new(|| {
    Config::new(&[
        ("main.tf", learner_files::read("main.tf")),
        ("modules/vpc/vpc.tf", include_str!("vpc.tf")),
        ("modules/tier/tier.tf", include_str!("tier.tf")),
        ("modules/data/data.tf", learner_files::read("data.tf")),
    ])
});

const WORKSPACES: [&str; 6] = ["prod", "staging", "dev", "prod2", "preprod", "default"];
const VALUES: &str = r#"certificate_arn = "arn:aws:acm:eu-west-1:123456789012:certificate/test"
images = { web = "ami-7", app = "ami-8" }"#;
static PLANS: LazyLock<[Result<Plan, Error>; 6]> =
    LazyLock::new(|| WORKSPACES.map(|name| CONFIG.plan(&Run::new(VALUES).in_workspace(name))));

fn plans() -> impl Iterator<Item = (&'static str, &'static Plan)> {
    WORKSPACES.into_iter().zip(&*PLANS).map(|(name, plan)| {
        let plan = plan
            .as_ref()
            .unwrap_or_else(|error| panic!("workspace {name}: {error}"));
        for module in ["module.web", "module.app", "module.data"] {
            assert!(
                !plan[module].is_null(),
                "expected {module} in main.tf, got no such call"
            );
        }
        (name, plan)
    })
}

/// The elements of a list, or a single value.
fn each(value: &Value) -> &[Value] {
    match value {
        Value::Null | Value::List(_) | Value::Set(_) => value.items(),
        one => std::slice::from_ref(one),
    }
}

/// Compares two values, ignoring the order of list elements.
#[track_caller]
fn same(what: &str, got: &Value, expected: &Value) {
    let set = |value| {
        each(value)
            .iter()
            .map(Value::to_string)
            .collect::<BTreeSet<_>>()
    };
    assert!(
        set(got) == set(expected),
        "{what}: expected {expected}, got {got}"
    );
}

#[test]
fn tiers_are_in_the_right_subnets_and_point_to_the_next_tier() {
    for (_, plan) in plans() {
        let vpc = &plan["module.vpc"];
        for (tier, subnets, certificate) in [
            ("web", "public_subnet_ids", &plan["var.certificate_arn"]),
            ("app", "private_subnet_ids", &Value::Null),
        ] {
            for (input, expected) in [
                ("vpc_id", &vpc["vpc_id"]),
                ("balancer_subnet_ids", &vpc[subnets]),
                ("server_subnet_ids", &vpc["private_subnet_ids"]),
                ("image_id", &plan["var.images"][tier]),
                ("certificate_arn", certificate),
            ] {
                same(
                    &format!("{input} of {tier}"),
                    &plan[&format!("module.{tier}.var.{input}")],
                    expected,
                );
            }
        }
        same(
            "APP_URL of web",
            &plan["module.web.var.settings"]["APP_URL"],
            &plan["module.app"]["url"],
        );
        same(
            "DB_HOST of app",
            &plan["module.app.var.settings"]["DB_HOST"],
            &plan.one("aws_db_instance").attributes["address"],
        );
        same(
            "the output url",
            &plan["output.url"],
            &plan["module.web"]["url"],
        );
    }
}

#[test]
fn database_is_private_and_protected_in_prod() {
    for (name, plan) in plans() {
        let (database, subnets, prod) = (
            plan.one("aws_db_instance"),
            plan.one("aws_db_subnet_group"),
            name == "prod",
        );
        assert!(
            database.address.starts_with("module.data."),
            "expected the database in module.data, got {database}"
        );
        database.expect("engine", "postgres");
        database.expect("db_subnet_group_name", subnets.id().str());
        same(
            "the database's subnets",
            &subnets["subnet_ids"],
            &plan["module.vpc"]["database_subnet_ids"],
        );
        same(
            "the database's port",
            &database.attributes["port"],
            &5432.into(),
        );
        for (flag, expected) in [
            ("storage_encrypted", true),
            ("publicly_accessible", false),
            ("multi_az", prod),
            ("deletion_protection", prod),
            ("skip_final_snapshot", !prod),
        ] {
            assert!(
                database[flag].is_true() == expected,
                "the database in {name}: expected {flag} = {expected}, got {}",
                database[flag]
            );
        }
        for needed in ["username", "allocated_storage"]
            .into_iter()
            .chain(prod.then_some("final_snapshot_identifier"))
        {
            assert!(
                !database[needed].is_null() && database[needed] != Value::from(""),
                "the database in {name}: expected a value for {needed}, got none"
            );
        }
    }
}

#[test]
fn each_component_allows_only_its_caller() {
    for (workspace, plan) in plans() {
        for group in plan.all("aws_security_group") {
            group.expect("vpc_id", plan["module.vpc"]["vpc_id"].str());
        }
        let (web, app) = (&plan["module.web"], &plan["module.app"]);
        let (mut caller, mut from) = ("internet", INTERNET);
        for (name, groups, port) in [
            ("web load balancer", &web["balancer_group_id"], 443),
            ("web servers", &web["server_group_id"], 8080),
            ("app load balancer", &app["balancer_group_id"], 8080),
            ("app servers", &app["server_group_id"], 8080),
            (
                "database",
                &plan.one("aws_db_instance")["vpc_security_group_ids"],
                5432,
            ),
        ] {
            let to = Host {
                groups: each(groups),
                block: "10.0.0.0/16",
            };
            if let Err(why) = from.connect(plan, &to, port) {
                panic!(
                    "{workspace}: expected the {caller} to reach the {name} on {port}, but {why}"
                );
            }
            for rule in to.ingress(plan) {
                assert!(
                    rule.is_only(port) && (from.groups.is_empty() || from.is_named_by(&rule)),
                    "{workspace}: expected the {name} to allow only the {caller} on {port}, got \
                     {rule}"
                );
            }
            (caller, from) = (name, to);
        }
    }
}

/// Returns a role's inline policies and policy attachments.
fn policies<'a>(plan: &'a Plan, role: &Value) -> Vec<&'a Resource> {
    ["aws_iam_role_policy", "aws_iam_role_policy_attachment"]
        .map(|kind| plan.having(kind, "role", role))
        .concat()
}

/// Returns a role's permissions, each formatted as "action on resource".
fn grants(plan: &Plan, role: &Value) -> BTreeSet<String> {
    let mut grants = BTreeSet::new();
    for link in policies(plan, role) {
        let policy = plan
            .by_id("aws_iam_policy", &link["policy_arn"])
            .unwrap_or(link);
        let Ok(json) = serde_json::from_str::<serde_json::Value>(policy["policy"].str()) else {
            panic!(
                "{link}: expected a policy of your own in JSON, got {}",
                policy["policy"].or(&link["policy_arn"])
            );
        };
        let (document, anything) = (Value::from(&json), Value::from("*"));
        for statement in each(&document["Statement"])
            .iter()
            .filter(|statement| statement["Effect"].str() == "Allow")
        {
            for action in each(statement["Action"].or(&anything)) {
                for resource in each(statement["Resource"].or(&anything)) {
                    grants.insert(format!(
                        "{} on {}",
                        action.str().to_lowercase(),
                        resource.str()
                    ));
                }
            }
        }
    }
    grants
}

#[test]
fn only_the_app_can_read_the_password() {
    for (_, plan) in plans() {
        let database = plan.one("aws_db_instance");
        database.expect("manage_master_user_password", true);
        let secret = &database.attributes["master_user_secret"][0]["secret_arn"];
        same(
            "DB_SECRET_ARN of app",
            &plan["module.app.var.settings"]["DB_SECRET_ARN"],
            secret,
        );
        for (tier, expected) in [
            (
                "module.app",
                BTreeSet::from([format!("secretsmanager:getsecretvalue on {}", secret.str())]),
            ),
            ("module.web", BTreeSet::new()),
        ] {
            let got = grants(plan, &plan[tier]["role_name"]);
            assert!(
                got == expected,
                "permissions of {tier}: expected {expected:?}, got {got:?}"
            );
        }
    }
}

#[test]
fn workspaces_can_share_an_account() {
    let mut taken = BTreeMap::new();
    for (workspace, plan) in plans() {
        same(
            "the default tag Environment",
            &plan["provider.aws"]["default_tags"][0]["tags"]["Environment"],
            &workspace.into(),
        );
        for kind in [
            "aws_lb",
            "aws_iam_role",
            "aws_iam_policy",
            "aws_db_subnet_group",
            "aws_db_instance",
        ] {
            for resource in plan.all(kind) {
                // If the name is omitted, the provider generates a unique one.
                if let Value::String(name) = resource["name"].or(&resource["identifier"])
                    && let Some(other) =
                        taken.insert((kind, name), format!("{resource} in {workspace}"))
                {
                    panic!(
                        "expected different names for {other} and {resource} in {workspace}, got {name:?} twice"
                    );
                }
            }
        }
    }
}

#[test]
fn references_determine_creation_order() {
    for module in ["module.vpc", "module.web", "module.app", "module.data"] {
        assert!(
            !CONFIG.sets(module, "depends_on"),
            "{module}: expected only references, got depends_on"
        );
    }
    for (_, plan) in plans() {
        let mut pairs = vec![(plan.one("aws_db_instance"), plan.one("aws_db_subnet_group"))];
        for role in plan.all("aws_iam_role") {
            pairs.extend(
                policies(plan, role.id())
                    .into_iter()
                    .map(|policy| (policy, role)),
            );
        }
        for (later, earlier) in pairs {
            assert!(
                later.waits_for(earlier),
                "expected {later} to depend on {earlier}, but no reference connects them"
            );
        }
    }
}

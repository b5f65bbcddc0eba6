//! Role-based access control (RBAC): the learner's own account, and what other accounts may do.

use std::fmt;

use serde_json::{Value, json};

use crate::NAMESPACE;
use crate::api::{Api, CONFLICT, expect, expect_unless};
use crate::kinds::{RBAC, ROLE, ROLE_BINDING, SERVICE_ACCOUNT, UNJUDGED, WRITABLE};
use crate::objects::{items, name, text};
use crate::settle::wait_for;

/// The learner's account is outside the scenario's namespace, where they could delete it.
const HOME: &str = "kube-public";

/// The RoleBinding that lets the learner work in the scenario's namespace.
pub(crate) const LEARNER_BINDING: &str = "backlings:namespace";

/// One thing that an account may do. Any field can be `*`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Permission {
    /// A verb such as `get` or `patch`.
    pub verb: String,
    /// A resource such as `pods` or `pods/log`.
    pub resource: String,
    /// The name of the object that it is limited to.
    pub name: Option<String>,
}

impl fmt::Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the verb {:?} on {:?}", self.verb, self.resource)?;
        match &self.name {
            Some(name) => write!(f, " named {name:?}"),
            None => write!(f, " of any name"),
        }
    }
}

/// Returns the learner's account as the API server names it.
pub(crate) fn learner_name() -> String {
    format!("system:serviceaccount:{HOME}:learner")
}

/// Creates the learner's account unless it exists, and returns a token for it.
pub(crate) fn learner_token(api: &Api) -> String {
    const A_YEAR: u32 = 365 * 24 * 60 * 60;

    let account = json!({"metadata": {"name": "learner"}});
    expect_unless(CONFLICT, api.post(&SERVICE_ACCOUNT.path_in(HOME), &account));

    let (cluster_roles, cluster_bindings) = (
        format!("/apis/{RBAC}/v1/clusterroles"),
        format!("/apis/{RBAC}/v1/clusterrolebindings"),
    );
    for (role, rules, bindings) in [
        (LEARNER_BINDING, namespace_rules(), ROLE_BINDING.path()),
        ("backlings:cluster", cluster_rules(), cluster_bindings),
    ] {
        let binding = json!({
            "metadata": {"name": role},
            "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
            "subjects": [{"kind": "ServiceAccount", "namespace": HOME, "name": "learner"}],
        });
        let role = json!({"metadata": {"name": role}, "rules": rules});
        expect_unless(CONFLICT, api.post(&cluster_roles, &role));
        expect_unless(CONFLICT, api.post(&bindings, &binding));
    }

    // The API server's caches may not have the account and its roles yet.
    let token = token(api, HOME, "learner", A_YEAR);
    let learner = Api::new(api.port, &token);
    wait_for("the learner's account", || {
        let can_read = learner.get("/api/v1/nodes").is_ok() && learner.get(&ROLE.path()).is_ok();
        can_read.then_some(())
    });
    token
}

fn token(api: &Api, namespace: &str, account: &str, seconds: u32) -> String {
    let path = format!("{}/{account}/token", SERVICE_ACCOUNT.path_in(namespace));
    let response = expect(api.post(&path, &json!({"spec": {"expirationSeconds": seconds}})));
    text(&response["status"]["token"]).into()
}

fn rule(group: &str, resources: &[&str], verbs: &[&str]) -> Value {
    json!({"apiGroups": [group], "resources": resources, "verbs": verbs})
}

const READ: &[&str] = &["get", "list", "watch"];

/// `*` includes `escalate` for a Role, so that the tests, and not the API server, reject one that
/// grants too much. It also includes `impersonate` for a ServiceAccount.
fn namespace_rules() -> Vec<Value> {
    let scales = [
        "deployments/scale",
        "replicasets/scale",
        "statefulsets/scale",
    ];
    let kinds = WRITABLE.iter().chain(&UNJUDGED);

    let mut rules = Vec::from_iter(kinds.map(|kind| rule(kind.group, &[kind.resource], &["*"])));
    rules.extend([
        rule("", &["pods/eviction", "serviceaccounts/token"], &["create"]),
        rule("", &["pods/log"], READ),
        rule("apps", &scales, &["get", "patch", "update"]),
        rule("apps", &["controllerrevisions"], READ),
        rule(RBAC, &["clusterroles"], &["bind"]),
    ]);
    rules
}

fn cluster_rules() -> Vec<Value> {
    let core = [
        "endpoints",
        "events",
        "limitranges",
        "namespaces",
        "nodes",
        "persistentvolumeclaims",
        "pods",
        "replicationcontrollers",
        "resourcequotas",
        "services",
    ];
    let apps = ["daemonsets", "deployments", "replicasets", "statefulsets"];
    vec![
        rule("", &core, READ),
        rule("", &["namespaces"], &["create", "delete"]),
        rule("", &["nodes"], &["patch"]),
        rule("apps", &apps, READ),
        rule("autoscaling", &["horizontalpodautoscalers"], READ),
        rule("batch", &["cronjobs", "jobs"], READ),
        rule("coordination.k8s.io", &["leases"], READ),
        rule("discovery.k8s.io", &["endpointslices"], READ),
        rule(RBAC, &["clusterroles"], READ),
    ]
}

/// Returns the users and groups that the scenario's RoleBindings name.
pub(crate) fn subjects(api: &Api) -> Vec<String> {
    let mut subjects = Vec::new();
    for binding in api
        .list(ROLE_BINDING)
        .iter()
        .filter(|it| name(it) != LEARNER_BINDING)
    {
        for subject in items(&binding["subjects"]) {
            let namespace = subject["namespace"].as_str().unwrap_or(NAMESPACE);
            let name = text(&subject["name"]);
            subjects.push(match text(&subject["kind"]) {
                "ServiceAccount" => format!("system:serviceaccount:{namespace}:{name}"),
                _ => name.into(),
            });
        }
    }
    subjects
}

/// Waits until the authorizer has seen every change to a Role or a RoleBinding. It sees them in
/// order, so it's enough that it has seen one more of each.
pub(crate) fn wait_for_authorizer(api: &Api) {
    let role =
        json!({"metadata": {"generateName": "marker-"}, "rules": [rule("", &["pods"], READ)]});
    let role = expect(api.post(&ROLE.path_in(HOME), &role));
    let marker = name(&role);
    let binding = json!({
        "metadata": {"name": marker},
        "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": marker},
        "subjects": [{"kind": "User", "name": marker}],
    });
    expect(api.post(&ROLE_BINDING.path_in(HOME), &binding));

    let request = json!({"namespace": HOME, "verb": "get", "resource": "pods"});
    let review = json!({"spec": {"user": marker, "resourceAttributes": request}});
    wait_for("the authorizer", || {
        let review = expect(api.post(
            "/apis/authorization.k8s.io/v1/subjectaccessreviews",
            &review,
        ));
        (review["status"]["allowed"] == true).then_some(())
    });

    for kind in [ROLE_BINDING, ROLE] {
        expect(api.delete(&format!("{}/{marker}", kind.path_in(HOME))));
    }
}

/// Returns what a service account may do in the scenario's namespace, beyond what it may do in others.
pub(crate) fn permissions(api: &Api, account: &str) -> Vec<Permission> {
    const AN_HOUR: u32 = 60 * 60;

    let client = Api::new(api.port, &token(api, NAMESPACE, account, AN_HOUR));
    let rules_in = |namespace| {
        let path = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews";
        let review = json!({"spec": {"namespace": namespace}});
        let mut review = wait_for("a token to be accepted", || client.post(path, &review).ok());
        review["status"]["resourceRules"].take()
    };
    let (rules, usual) = (rules_in(NAMESPACE), rules_in(HOME));

    let mut permissions = Vec::new();
    for rule in items(&rules)
        .iter()
        .filter(|it| !items(&usual).contains(it))
    {
        let mut names = Vec::from_iter(items(&rule["resourceNames"]).iter().map(Value::as_str));
        if names.is_empty() {
            names.push(None);
        }

        for resource in items(&rule["resources"]) {
            for verb in items(&rule["verbs"]) {
                permissions.extend(names.iter().map(|name| Permission {
                    verb: text(verb).into(),
                    resource: text(resource).into(),
                    name: name.map(String::from),
                }));
            }
        }
    }

    // The order of the bindings varies.
    permissions.sort();
    permissions
}

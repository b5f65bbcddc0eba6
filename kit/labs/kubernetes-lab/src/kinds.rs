//! The kinds of objects that the labs use.

use crate::NAMESPACE;

/// A kind of object, with its place in the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Kind {
    pub name: &'static str,
    pub group: &'static str,
    pub resource: &'static str,
}

const fn kind(name: &'static str, group: &'static str, resource: &'static str) -> Kind {
    Kind {
        name,
        group,
        resource,
    }
}

pub(crate) const RBAC: &str = "rbac.authorization.k8s.io";

pub(crate) const BUDGET: Kind = kind("PodDisruptionBudget", "policy", "poddisruptionbudgets");
pub(crate) const CONFIG_MAP: Kind = kind("ConfigMap", "", "configmaps");
pub(crate) const DEPLOYMENT: Kind = kind("Deployment", "apps", "deployments");
pub(crate) const ENDPOINT_SLICE: Kind = kind("EndpointSlice", "discovery.k8s.io", "endpointslices");
pub(crate) const EVENT: Kind = kind("Event", "", "events");
pub(crate) const POD: Kind = kind("Pod", "", "pods");
pub(crate) const REPLICA_SET: Kind = kind("ReplicaSet", "apps", "replicasets");
pub(crate) const ROLE: Kind = kind("Role", RBAC, "roles");
pub(crate) const ROLE_BINDING: Kind = kind("RoleBinding", RBAC, "rolebindings");
pub(crate) const SECRET: Kind = kind("Secret", "", "secrets");
pub(crate) const SERVICE: Kind = kind("Service", "", "services");
pub(crate) const SERVICE_ACCOUNT: Kind = kind("ServiceAccount", "", "serviceaccounts");

/// The kinds that the learner's files can have. The last three are stored, but have no effect.
pub(crate) const WRITABLE: [Kind; 11] = [
    DEPLOYMENT,
    SERVICE,
    CONFIG_MAP,
    SECRET,
    BUDGET,
    SERVICE_ACCOUNT,
    ROLE,
    ROLE_BINDING,
    kind(
        "HorizontalPodAutoscaler",
        "autoscaling",
        "horizontalpodautoscalers",
    ),
    kind("Ingress", "networking.k8s.io", "ingresses"),
    kind("NetworkPolicy", "networking.k8s.io", "networkpolicies"),
];

/// The kinds that the learner can also create with kubectl, but not in a file that the tests apply.
/// Each comes before the kinds that it owns.
pub(crate) const UNJUDGED: [Kind; 6] = [
    kind("CronJob", "batch", "cronjobs"),
    kind("Job", "batch", "jobs"),
    kind("DaemonSet", "apps", "daemonsets"),
    kind("StatefulSet", "apps", "statefulsets"),
    REPLICA_SET,
    POD,
];

impl Kind {
    /// Returns the writable kind with this name.
    pub fn writable(name: &str) -> Option<Self> {
        WRITABLE.into_iter().find(|kind| kind.name == name)
    }

    /// Returns the URL path of the scenario's objects.
    pub fn path(self) -> String {
        self.path_in(NAMESPACE)
    }

    /// Returns the URL path of one of the scenario's objects.
    pub fn path_of(self, name: &str) -> String {
        format!("{}/{name}", self.path())
    }

    pub fn path_in(self, namespace: &str) -> String {
        let root = if self.group.is_empty() {
            "api"
        } else {
            "apis/"
        };
        let (group, resource) = (self.group, self.resource);
        format!("/{root}{group}/v1/namespaces/{namespace}/{resource}")
    }
}

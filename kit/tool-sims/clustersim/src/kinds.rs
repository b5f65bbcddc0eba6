//! Decides what happens to an object whose kind isn't simulated.

use sim_common::note;

/// The kinds that Kubernetes 1.34 serves in the most common API groups.
const BUILT_IN: [(&str, &str); 8] = [
    (
        "v1",
        "Binding ComponentStatus ConfigMap Endpoints Event LimitRange Namespace Node \
         PersistentVolume PersistentVolumeClaim Pod PodTemplate ReplicationController \
         ResourceQuota Secret Service ServiceAccount",
    ),
    (
        "apps/v1",
        "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
    ),
    ("autoscaling/v1", "HorizontalPodAutoscaler"),
    ("autoscaling/v2", "HorizontalPodAutoscaler"),
    ("batch/v1", "CronJob Job"),
    (
        "networking.k8s.io/v1",
        "Ingress IngressClass IPAddress NetworkPolicy ServiceCIDR",
    ),
    ("policy/v1", "PodDisruptionBudget"),
    (
        "rbac.authorization.k8s.io/v1",
        "ClusterRole ClusterRoleBinding Role RoleBinding",
    ),
];

/// Skips an object with a note, unless the API server would reject its kind.
pub(crate) fn skip(version: &str, kind: &str) -> Result<(), String> {
    let has_kind = |kinds: &str| kinds.split(' ').any(|each| each == kind);
    let is_served = BUILT_IN
        .iter()
        .any(|(own, kinds)| *own == version && has_kind(kinds));
    // Any other group may be a built-in one that isn't listed, or belong to a custom resource.
    let may_be_served = group(version).contains('.')
        && !BUILT_IN
            .iter()
            .any(|(own, kinds)| group(own) == group(version) || has_kind(kinds));
    if !is_served && !may_be_served {
        return Err(format!(
            "no matches for kind {kind:?} in version {version:?}"
        ));
    }
    note::ignored(format!("objects of kind {kind} ({version})"));
    Ok(())
}

fn group(version: &str) -> &str {
    version.split_once('/').unwrap_or_default().0
}

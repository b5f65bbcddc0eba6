//! The valid fields that change how a real cluster behaves, but that the simulation doesn't read.

use sim_common::{limitation, note};

use crate::field::Field;

const POD: &str = "dnsConfig hostAliases hostIPC hostPID hostUsers readinessGates resourceClaims \
    runtimeClassName schedulerName schedulingGates securityContext.sysctls serviceAccount \
    shareProcessNamespace";
const CONTAINER: &str = "lifecycle.stopSignal livenessProbe.httpGet.httpHeaders \
    readinessProbe.httpGet.httpHeaders resizePolicy securityContext.capabilities.add \
    startupProbe.httpGet.httpHeaders volumeDevices workingDir";
const SERVICE: &str = "externalIPs externalTrafficPolicy internalTrafficPolicy \
    loadBalancerSourceRanges sessionAffinity trafficDistribution";
const AUTOSCALER: &str = "behavior.scaleDown.tolerance behavior.scaleUp.tolerance";
const BUDGET: &str = "unhealthyPodEvictionPolicy";

/// The defaults that `kubectl get -o yaml` prints for some of those fields.
const DEFAULTS: [&str; 3] = ["Cluster", "None", "default-scheduler"];

/// Tells the learner about each such field that an object sets.
pub(crate) fn report(object: &Field) {
    for field in fields(object) {
        let kind = object.at("kind").text();
        note::ignored(format!("`{}` in the {kind}", field.path));
    }

    if object.has("spec.template.spec.resources") {
        limitation::unmodeled(
            "pod-level `resources`",
            "Set the requests and limits on the container.",
        );
    }
}

pub(crate) fn fields<'v>(object: &Field<'v>) -> Vec<Field<'v>> {
    let spec = object.at("spec");
    match object.at("kind").text() {
        "Deployment" => {
            let pod = spec.at("template.spec");
            let mut fields = present(&pod, POD);
            for container in pod.at("containers").items() {
                fields.extend(present(&container, CONTAINER));
            }
            fields
        }
        "Service" => present(&spec, SERVICE),
        "HorizontalPodAutoscaler" => present(&spec, AUTOSCALER),
        "PodDisruptionBudget" => present(&spec, BUDGET),
        _ => Vec::new(),
    }
}

fn present<'v>(parent: &Field<'v>, paths: &str) -> Vec<Field<'v>> {
    let fields = paths.split(' ').filter_map(|path| parent.get(path));
    fields
        .filter(|field| !DEFAULTS.contains(&field.text()))
        .collect()
}

//! Routes traffic from a Service to a container port.

use crate::Manifests;
use crate::field::Field;
use crate::limit::unsupported;
use crate::selector::{has_all, matches};
use crate::workload::running;

impl Manifests {
    /// Checks that this Service selects the Deployment's pods. The error explains why it does not.
    pub fn selects_pods(&self, service: &str) -> Result<(), String> {
        let spec = self.named("Service", service)?.at("spec");
        let (selector, labels) = (spec.at("selector").labels(), self.pod_labels()?);
        if spec.at("type").text() == "ExternalName" {
            return Err("a Service of type ExternalName selects no pods".into());
        }
        if selector.is_empty() || !has_all(&labels, &selector) {
            return Err(format!(
                "the Service has no endpoints: its selector is {selector:?}, but the pods have \
                 the labels {labels:?}"
            ));
        }
        Ok(())
    }

    /// Returns the pod port that receives TCP connections to this Service and port. The error
    /// explains where routing fails.
    pub fn route(&self, service: &str, port: i64) -> Result<i64, String> {
        self.selects_pods(service)?;
        let spec = self.named("Service", service)?.at("spec");
        let ports = spec.at("ports").items();
        let entry = ports
            .iter()
            .find(|each| each.at("port").int() == port && each.at("protocol").text() == "TCP");
        // A headless Service resolves directly to the pods, so ports are not translated.
        let target = if spec.at("clusterIP").text() == "None" {
            port
        } else {
            let entry = entry.ok_or(format!("the Service has no TCP port {port}"))?;
            self.check_endpoints(&spec, &entry.at("targetPort"))?;
            self.pod_port(&entry.at("targetPort"))?
        };
        self.check_policies(target)?;
        Ok(target)
    }

    fn pod_port(&self, target: &Field) -> Result<i64, String> {
        let container = self.container()?;
        let has_port = |each: &Field| {
            let ports = each.at("ports").items();
            ports.iter().any(|port| {
                port.value["name"] == *target.value || port.value["containerPort"] == *target.value
            })
        };
        if !has_port(&container) && running(&self.pod()?).iter().any(has_port) {
            return unsupported(
                "traffic that goes through a sidecar",
                "Point the Service's `targetPort` at the application's own port.",
            );
        }
        port_number(&container, target).map_err(|why| format!("the Service's targetPort: {why}"))
    }

    /// Checks that the Service doesn't also send requests to the pods of another workload.
    fn check_endpoints(&self, service: &Field, target: &Field) -> Result<(), String> {
        let own = self.deployment()?;
        for other in [self.all("Deployment"), self.all("StatefulSet")].concat() {
            let (template, name) = (other.at("spec.template"), other.at("metadata.name").text());
            let containers = running(&template.at("spec"));
            if other.value != own.value
                && has_all(
                    &template.at("metadata.labels").labels(),
                    &service.at("selector").labels(),
                )
                && containers
                    .iter()
                    .any(|each| port_number(each, target).is_ok())
            {
                return Err(format!(
                    "the Service's selector also matches the pods of {name:?}"
                ));
            }
        }
        Ok(())
    }

    /// Checks that the NetworkPolicies let some client reach this port of the pods.
    fn check_policies(&self, port: i64) -> Result<(), String> {
        let (labels, container) = (self.pod_labels()?, self.container()?);
        let mut policies = self.all("NetworkPolicy");
        policies.retain(|policy| {
            let (selector, types) = (
                policy.at("spec.podSelector"),
                policy.at("spec.policyTypes").items(),
            );
            (selector.value.is_null() || matches(&selector, &labels))
                && (types.is_empty() || types.iter().any(|each| each.text() == "Ingress"))
        });
        let covers = |entry: &Field| {
            let last = entry.at("endPort").int();
            ["", "TCP"].contains(&entry.at("protocol").text())
                && entry.get("port").is_none_or(|first| {
                    port_number(&container, &first)
                        .is_ok_and(|first| (first..=first.max(last)).contains(&port))
                })
        };
        let rules = policies
            .iter()
            .flat_map(|each| each.at("spec.ingress").items());
        let mut lists = rules.map(|rule| rule.at("ports").items());
        if policies.is_empty() || lists.any(|ports| ports.is_empty() || ports.iter().any(covers)) {
            return Ok(());
        }
        Err(format!(
            "a NetworkPolicy isolates the pods, and no ingress rule allows their port {port}"
        ))
    }
}

/// Resolves a numeric or named port to its number.
pub(crate) fn port_number(container: &Field, port: &Field) -> Result<i64, String> {
    let Some(name) = port.value.as_str() else {
        return Ok(port.int());
    };
    let ports = container.at("ports").items();
    let found = ports
        .iter()
        .find(|each| each.at("name").text() == name && each.at("protocol").text() == "TCP");
    found
        .map(|each| each.at("containerPort").int())
        .ok_or(format!("the container has no TCP port named {name:?}"))
}

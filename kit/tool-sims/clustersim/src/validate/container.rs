//! Validates a container in a pod template.

use super::{Checked, names};
use crate::field::Field;
use crate::quantity::milli;

pub(super) fn check(container: &Field, pod: &Field) -> Checked {
    names::dns_label(&container.at("name"))?;
    container.at("image").required()?;
    container
        .at("imagePullPolicy")
        .absent_or_one_of(&["Always", "IfNotPresent", "Never"])?;
    container
        .at("terminationMessagePolicy")
        .absent_or_one_of(&["FallbackToLogsOnError", "File"])?;
    ports(&container.at("ports"))?;
    environment(container)?;
    resources(&container.at("resources"))?;
    mounts(container, pod)?;
    probes(container)?;
    hooks(container, pod.at("terminationGracePeriodSeconds").int())?;
    security(&container.at("securityContext"))
}

pub(super) fn security(context: &Field) -> Checked {
    for key in ["runAsUser", "runAsGroup", "fsGroup"] {
        context.at(key).between(0, i32::MAX.into())?;
    }
    context.must(
        context.value["allowPrivilegeEscalation"] != false || !context.at("privileged").is_true(),
        "cannot set `allowPrivilegeEscalation` to false and `privileged` to true",
    )?;
    context
        .at("fsGroupChangePolicy")
        .absent_or_one_of(&["Always", "OnRootMismatch"])?;
    ["seccompProfile", "appArmorProfile"]
        .iter()
        .filter_map(|key| context.get(key))
        .try_for_each(|each| profile(&each))
}

fn profile(profile: &Field) -> Checked {
    let (kind, path) = (profile.at("type"), profile.at("localhostProfile"));
    kind.required()?;
    kind.one_of(&["Localhost", "RuntimeDefault", "Unconfined"])?;
    if kind.text() == "Localhost" {
        path.required()
    } else {
        path.must(
            path.value.is_null(),
            "can only be set when the type is Localhost",
        )
    }
}

fn ports(ports: &Field) -> Checked {
    for port in ports.items() {
        if !port.at("name").text().is_empty() {
            names::port(&port.at("name"))?;
        }
        port.at("containerPort").required()?;
        names::port(&port.at("containerPort"))?;
        port.at("hostPort").between(0, 65535)?;
        port.at("protocol").one_of(&["SCTP", "TCP", "UDP"])?;
    }
    ports.unique_names()
}

fn environment(container: &Field) -> Checked {
    for source in container.at("envFrom").items() {
        source.must(
            source.has("configMapRef") != source.has("secretRef"),
            "must specify one of: `configMapRef` or `secretRef`",
        )?;
        let reference = source.get("secretRef").unwrap_or(source.at("configMapRef"));
        reference.at("name").required()?;
    }
    for entry in container.at("env").items() {
        let name = entry.at("name");
        name.required()?;
        name.must(
            !name.text().contains('='),
            "a valid environment variable name must consist only of printable ASCII characters \
             other than '='",
        )?;
        if let Some(from) = entry.get("valueFrom") {
            from.must(
                entry.at("value").text().is_empty(),
                "may not be specified when `value` is not empty",
            )?;
            from.must(from.entries().len() == 1, "must specify exactly one source")?;
        }
        for key in ["valueFrom.configMapKeyRef", "valueFrom.secretKeyRef"] {
            if let Some(reference) = entry.get(key) {
                names::subdomain(&reference.at("name"))?;
                reference.at("key").required()?;
            }
        }
        if let Some(reference) = entry.get("valueFrom.fieldRef") {
            field_path(&reference.at("fieldPath"))?;
        }
        if let Some(reference) = entry.get("valueFrom.resourceFieldRef") {
            resource_name(&reference.at("resource"))?;
        }
    }
    Ok(())
}

/// Checks that the downward API can expose this field of the pod as an environment variable.
fn field_path(path: &Field) -> Checked {
    let fields = "metadata.name metadata.namespace metadata.uid spec.host spec.nodeName \
        spec.serviceAccountName status.hostIP status.hostIPs status.podIP status.podIPs";
    let is_supported = match path.text().split_once("['") {
        Some((map, key)) => {
            matches!(map, "metadata.labels" | "metadata.annotations") && key.ends_with("']")
        }
        None => fields.split(' ').any(|field| field == path.text()),
    };
    path.required()?;
    path.must(is_supported, "field label not supported")
}

fn resource_name(name: &Field) -> Checked {
    name.required()?;
    if name.text().contains(".hugepages-") {
        return Ok(());
    }
    name.one_of(&[
        "limits.cpu",
        "limits.ephemeral-storage",
        "limits.memory",
        "requests.cpu",
        "requests.ephemeral-storage",
        "requests.memory",
    ])
}

fn resources(resources: &Field) -> Checked {
    let (limits, requests) = (resources.at("limits"), resources.at("requests"));
    for (name, amount) in [limits.entries(), requests.entries()].concat() {
        amount.quantity()?;
        let standard = ["cpu", "memory", "ephemeral-storage"].contains(&name)
            || name.starts_with("hugepages-");
        amount.must(
            standard || name.contains('/'),
            "must be a standard resource type or fully qualified",
        )?;
        if let Some(limit) = limits.get(name) {
            let written = limit.value.to_string().replace('"', "");
            amount.must(
                milli(&amount) <= milli(&limit),
                &format!("must be less than or equal to {name} limit of {written}"),
            )?;
        }
    }
    Ok(())
}

fn mounts(container: &Field, pod: &Field) -> Checked {
    let volumes = pod.at("volumes").items();
    let mut paths = Vec::new();
    for mount in container.at("volumeMounts").items() {
        let (name, path) = (mount.at("name"), mount.at("mountPath"));
        name.required()?;
        if !volumes
            .iter()
            .any(|volume| volume.at("name").value == name.value)
        {
            return Err(format!("{}: Not found: {}", name.path, name.value));
        }
        path.required()?;
        names::relative_path(&mount.at("subPath"))?;
        let expression = mount.at("subPathExpr");
        names::relative_path(&expression)?;
        expression.must(
            expression.text().is_empty() || mount.at("subPath").text().is_empty(),
            "subPathExpr and subPath are mutually exclusive",
        )?;
        mount.at("mountPropagation").absent_or_one_of(&[
            "Bidirectional",
            "HostToContainer",
            "None",
        ])?;
        path.must(!paths.contains(&path.text()), "must be unique")?;
        paths.push(path.text());
    }
    Ok(())
}

fn probes(container: &Field) -> Checked {
    for name in ["startupProbe", "livenessProbe", "readinessProbe"] {
        let Some(probe) = container.get(name) else {
            continue;
        };
        handler(&probe)?;
        for (key, _) in probe.entries() {
            probe.at(key).at_least(0)?;
        }
        let (successes, grace) = (
            probe.at("successThreshold"),
            probe.at("terminationGracePeriodSeconds"),
        );
        if name == "readinessProbe" {
            grace.must(grace.value.is_null(), "must not be set for readinessProbes")?;
        } else {
            successes.must(successes.int() == 1, "must be 1")?;
            grace.must(*grace.value != 0, "must be greater than 0")?;
        }
    }
    Ok(())
}

fn hooks(container: &Field, grace: i64) -> Checked {
    for hook in ["lifecycle.postStart", "lifecycle.preStop"]
        .iter()
        .filter_map(|key| container.get(key))
    {
        handler(&hook)?;
        let seconds = hook.at("sleep.seconds");
        seconds.must(
            (0..=grace).contains(&seconds.int()),
            &format!("must be non-negative and less than terminationGracePeriodSeconds ({grace})"),
        )?;
    }
    Ok(())
}

fn handler(of: &Field) -> Checked {
    let mut handlers = ["exec", "httpGet", "tcpSocket", "grpc", "sleep"]
        .iter()
        .filter_map(|key| of.get(key));
    let first = handlers.next().ok_or(format!(
        "{}: Required value: must specify a handler type",
        of.path
    ))?;
    if let Some(second) = handlers.next() {
        return second.forbidden_if(true, "may not specify more than 1 handler type");
    }
    if of.has("exec") {
        first.at("command").required()?;
    } else if !of.has("sleep") {
        names::port(&first.at("port"))?;
    }
    for header in first.at("httpHeaders").items() {
        names::header(&header.at("name"))?;
    }
    first.at("scheme").absent_or_one_of(&["HTTP", "HTTPS"])
}

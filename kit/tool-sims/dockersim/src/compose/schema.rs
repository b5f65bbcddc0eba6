//! Validates the keys of a Compose file and the types of their values, following the Compose
//! Specification.

use sim_common::yaml::{self, Node, Value, among};

use crate::error::{Result, refused};
use crate::image_config;

/// The named types. A definition is either a list of `key:type` fields, where `!` marks a required
/// key, or a type.
///
/// A type is a set of alternatives separated by `|`. Each one is a list `[type]`, a mapping with
/// any keys `{type}`, a literal `=word`, a name from this table, or a scalar from [`is_scalar`].
const TYPES: &[(&str, &str)] = &[
    (
        "file",
        "version:string name:string include:[any] services:{service} networks:{network}
         volumes:{volume} secrets:{secret} configs:{config} models:{any}",
    ),
    (
        "service",
        "annotations:pairs attach:bool blkio_config:{any} build:string|build cap_add:[string]
         cap_drop:[string] cgroup:=host|=private cgroup_parent:string command:null|strings
         configs:[grant] container_name:name cpu_count:int cpu_percent:number cpu_period:number
         cpu_quota:number cpu_rt_period:text cpu_rt_runtime:text cpu_shares:number cpus:number
         cpuset:string credential_spec:{string} depends_on:[string]|{dependency} deploy:null|deploy
         develop:null|develop device_cgroup_rules:[string] devices:[any] dns:strings
         dns_opt:[string] dns_search:strings domainname:string entrypoint:null|strings
         env_file:string|[env_file] environment:pairs expose:[port_range] extends:string|extends
         external_links:[string] extra_hosts:[host]|{strings} gpus:=all|[any] group_add:[text]
         healthcheck:healthcheck hostname:string image:string init:bool ipc:string isolation:string
         label_file:strings labels:pairs links:[string] logging:logging mac_address:string
         mem_limit:int|size mem_reservation:int|size mem_swappiness:int memswap_limit:int|size
         models:[string]|{any} network_mode:string networks:[string]|{attachment}
         oom_kill_disable:bool oom_score_adj:int pid:null|string pids_limit:int platform:string
         ports:[port] post_start:[hook] pre_start:[any] pre_stop:[hook] privileged:bool
         profiles:[string] provider:{any} pull_policy:pull_policy pull_refresh_after:duration
         read_only:bool restart:restart runtime:string scale:int secrets:[grant]
         security_opt:[string] shm_size:int|size stdin_open:bool stop_grace_period:duration
         stop_signal:string storage_opt:{any} sysctls:pairs tmpfs:strings tty:bool ulimits:{ulimit}
         use_api_socket:bool user:string userns_mode:string uts:string volumes:[mount]
         volumes_from:[string] working_dir:string",
    ),
    ("strings", "string|[string]"),
    ("pairs", "[string]|{value}"),
    ("value", "null|text|bool"),
    (
        "build",
        "additional_contexts:pairs args:pairs cache_from:[string] cache_to:[string] context:string
         dockerfile:string dockerfile_inline:string entitlements:[string]
         extra_hosts:[host]|{strings} isolation:string labels:pairs network:string no_cache:bool
         no_cache_filter:strings platforms:[string] privileged:bool provenance:bool|string pull:bool
         sbom:bool|string secrets:[grant] shm_size:int|size ssh:pairs tags:[string] target:string
         ulimits:{ulimit}",
    ),
    (
        "dependency",
        "condition!:=service_started|=service_healthy|=service_completed_successfully
         required:bool restart:bool",
    ),
    (
        "deploy",
        "endpoint_mode:string labels:pairs mode:string placement:{any} replicas:int
         resources:resources restart_policy:restart_policy rollback_config:update
         update_config:update",
    ),
    ("resources", "limits:limits reservations:reservations"),
    ("limits", "cpus:number memory:size pids:int"),
    (
        "reservations",
        "cpus:number devices:[any] generic_resources:[any] memory:size",
    ),
    (
        "restart_policy",
        "condition:string delay:duration max_attempts:int window:duration",
    ),
    (
        "update",
        "delay:duration failure_action:string max_failure_ratio:number monitor:duration
         order:=start-first|=stop-first parallelism:int",
    ),
    ("develop", "watch:[watch]"),
    (
        "watch",
        "action!:=rebuild|=restart|=sync|=sync+exec|=sync+restart exec:hook ignore:strings
         include:strings initial_sync:bool path!:string target:string",
    ),
    ("env_file", "string|long_env_file"),
    ("long_env_file", "format:string path!:string required:bool"),
    ("extends", "file:string service!:string"),
    ("grant", "string|long_grant"),
    (
        "long_grant",
        "gid:string mode:text source!:string target:string uid:string",
    ),
    (
        "healthcheck",
        "disable:bool interval:duration retries:number start_interval:duration
         start_period:duration test:strings timeout:duration",
    ),
    (
        "hook",
        "command!:null|strings environment:pairs privileged:bool user:string working_dir:string",
    ),
    ("logging", "driver:string options:{log_option}"),
    ("log_option", "null|text"),
    ("attachment", "null|long_attachment"),
    (
        "long_attachment",
        "aliases:[string] driver_opts:{text} gw_priority:number interface_name:string
         ipv4_address:string ipv6_address:string link_local_ips:[string] mac_address:string
         priority:number",
    ),
    ("port", "text|long_port"),
    (
        "long_port",
        "app_protocol:string host_ip:string mode:string name:string protocol:string published:text
         target!:int",
    ),
    ("ulimit", "int|long_ulimit"),
    ("long_ulimit", "hard!:int soft!:int"),
    ("mount", "string|long_mount"),
    (
        "long_mount",
        "bind:bind consistency:string image:{string} read_only:bool source:string target!:string
         tmpfs:tmpfs type!:=bind|=cluster|=image|=npipe|=tmpfs|=volume volume:volume_options",
    ),
    (
        "bind",
        "create_host_path:bool propagation:string recursive:string selinux:=z|=Z",
    ),
    ("tmpfs", "mode:text size:int|size"),
    ("volume_options", "labels:pairs nocopy:bool subpath:string"),
    ("network", "null|long_network"),
    (
        "long_network",
        "attachable:bool driver:string driver_opts:{text} enable_ipv4:bool enable_ipv6:bool
         external:bool|{string} internal:bool ipam:ipam labels:pairs name:string",
    ),
    ("ipam", "config:[subnet] driver:string options:{string}"),
    (
        "subnet",
        "aux_addresses:{string} gateway:string ip_range:string subnet:string",
    ),
    ("volume", "null|long_volume"),
    (
        "long_volume",
        "driver:string driver_opts:{text} external:bool|{string} labels:pairs name:string",
    ),
    (
        "secret",
        "driver:string driver_opts:{text} environment:string external:bool|{string} file:string
         labels:pairs name:string template_driver:string",
    ),
    (
        "config",
        "content:string environment:string external:bool|{string} file:string labels:pairs
         name:string template_driver:string",
    ),
];

pub(super) fn check(top: &Node) -> Result {
    conform(top, "file")
}

fn definition(name: &str) -> Option<&'static str> {
    let found = TYPES.iter().find(|(own, _)| *own == name);
    found.map(|(_, definition)| *definition)
}

/// Returns the alternatives of a type, with aliases expanded.
fn alternatives(kind: &'static str) -> Vec<&'static str> {
    let expand = |each| match definition(each) {
        Some(alias) if !alias.contains(':') => alternatives(alias),
        _ => vec![each],
    };
    kind.split('|').flat_map(expand).collect()
}

fn conform(node: &Node, kind: &'static str) -> Result {
    let mut expected = Vec::new();
    for kind in alternatives(kind) {
        if let Some(item) = kind.strip_prefix('[') {
            if node.value.is_array() {
                let item = item.trim_end_matches(']');
                return node.items()?.iter().try_for_each(|at| conform(at, item));
            }
            expected.push("a list");
        } else if kind.starts_with('{') || definition(kind).is_some() {
            if node.value.is_object() {
                return mapping(node, kind);
            }
            expected.push("a mapping");
        } else {
            match is_scalar(node.value, kind) {
                (true, _) => return Ok(()),
                (false, description) => expected.push(description),
            }
        }
    }
    Err(node.must_be(&expected.join(" or ")).into())
}

fn mapping(node: &Node, kind: &'static str) -> Result {
    let Some(fields) = definition(kind) else {
        let (entries, item) = (node.entries()?, kind.trim_matches(['{', '}']));
        return entries.iter().try_for_each(|(_, at)| conform(at, item));
    };
    let fields = fields.split_whitespace();
    let fields: Vec<_> = fields.filter_map(|field| field.split_once(':')).collect();
    let keys: Vec<_> = fields.iter().map(|f| f.0.trim_end_matches('!')).collect();
    for (key, value) in node.entries()? {
        match keys.iter().position(|each| *each == key) {
            Some(at) => conform(&value, fields[at].1)?,
            None if key.starts_with("x-") => {}
            None => return Err(node.unknown_key(key, &keys.join(" ")).into()),
        }
    }
    for key in fields.iter().filter_map(|(key, _)| key.strip_suffix('!')) {
        node.required(key)?;
    }
    Ok(())
}

/// Returns whether a value is of a scalar type, and a description of that type. Numbers and
/// booleans can also be strings, because that is what interpolation produces.
fn is_scalar(value: &Value, kind: &'static str) -> (bool, &'static str) {
    let text = yaml::text(value);
    let is_string = value.is_string();
    match kind {
        "any" => (true, "anything"),
        "null" => (value.is_null(), "empty"),
        "string" => (is_string, "a string"),
        "text" => (is_string || value.is_number(), "a string or a number"),
        "int" => (text.parse::<i64>().is_ok(), "an integer"),
        "number" => (text.parse::<f64>().is_ok(), "a number"),
        "bool" => (
            is_true(value) || among(&text.to_lowercase(), "false no n off"),
            "true or false",
        ),
        "duration" => (
            is_string && seconds(&text).is_ok(),
            "a duration with a unit, such as 10s or 1m30s",
        ),
        "size" => (
            is_string && bytes(&text).is_some(),
            "a size such as 512m or 1GiB",
        ),
        "name" => (
            is_string && text.len() > 1 && is_name(text.trim_start_matches('/')),
            "a name of two or more letters, digits, `.`, `_` or `-`",
        ),
        "host" => (text.contains([':', '=']) && is_string, "`hostname=address`"),
        "port_range" => (
            text.starts_with(|c: char| c.is_ascii_digit()) && !text.contains(':'),
            "a container port",
        ),
        "restart" => (
            is_string
                && match text.strip_prefix("on-failure:") {
                    Some(retries) => retries.parse::<u32>().is_ok(),
                    None => {
                        text.is_empty()
                            || among(&text, "no none always on-failure unless-stopped any")
                    }
                },
            "no, always, on-failure[:RETRIES] or unless-stopped",
        ),
        "pull_policy" => (
            among(
                &text,
                "always never build missing if_not_present refresh daily weekly",
            ) || text
                .strip_prefix("every_")
                .is_some_and(|time| seconds(time).is_ok()),
            "always, never, build, missing, daily, weekly or every_DURATION",
        ),
        literal => (literal[1..] == text, &literal[1..]),
    }
}

pub(super) fn is_true(value: &Value) -> bool {
    among(&yaml::text(value).to_lowercase(), "true yes y on")
}

/// Returns whether this is a valid name for a service, container, network or volume.
pub(super) fn is_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    !text.is_empty() && text.chars().all(is_allowed)
}

/// Parses a Go duration, which Compose extends with days and weeks.
pub(super) fn seconds(text: &str) -> Result<f64> {
    for (unit, factor) in [('w', 604_800.0), ('d', 86_400.0)] {
        if let Some((count, rest)) = text.split_once(unit) {
            let Ok(count) = count.parse::<f64>() else {
                return refused(format!("invalid duration {text:?}"));
            };
            return Ok(count * factor + seconds(if rest.is_empty() { "0" } else { rest })?);
        }
    }
    image_config::seconds(text)
}

/// Parses `128m`, `128MB` and `128MiB`, but not Kubernetes' `128Mi`.
pub(super) fn bytes(text: &str) -> Option<f64> {
    let text = text.to_lowercase();
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let number: f64 = number.trim_end().parse().ok()?;
    if matches!(unit, "" | "b") {
        return Some(number);
    }

    let mut prefixes = ['k', 'm', 'g', 't', 'p'].into_iter().zip(1..);
    let (rest, power) =
        prefixes.find_map(|(prefix, power)| Some((unit.strip_prefix(prefix)?, power)))?;
    matches!(rest, "" | "b" | "ib").then(|| number * 1024_f64.powi(power))
}

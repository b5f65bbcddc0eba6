//! The allowlists. Each is a list of words.

/// The resource types, which are also allowed as data sources. Moto handles these quickly, and none of
/// them makes it call another server.
pub(super) const RESOURCES: &str = "aws_cloudwatch_log_group aws_s3_bucket \
    aws_s3_bucket_public_access_block aws_security_group aws_security_group_rule aws_ssm_parameter \
    aws_subnet aws_vpc aws_vpc_security_group_egress_rule aws_vpc_security_group_ingress_rule \
    terraform_data";

pub(super) const OTHER_DATA_SOURCES: &str =
    "aws_availability_zones aws_caller_identity aws_partition aws_region";

/// The blocks that a resource, a data source or a `removed` block may contain, at any depth. The label
/// of a `dynamic` block counts as its type.
pub(super) const NESTED_BLOCKS: &str =
    "content egress filter ingress lifecycle postcondition precondition timeouts";

pub(super) const PROVIDER_ARGUMENTS: &str = "region default_tags ignore_tags allowed_account_ids \
    forbidden_account_ids s3_use_path_style skip_credentials_validation skip_metadata_api_check \
    skip_region_validation";

pub(super) const PROVIDER_SOURCES: &str =
    "hashicorp/aws registry.terraform.io/hashicorp/aws registry.opentofu.org/hashicorp/aws";

pub(super) const BACKEND_ARGUMENTS: &str = "bucket key region use_lockfile encrypt \
    workspace_key_prefix use_path_style skip_credentials_validation skip_metadata_api_check \
    skip_region_validation skip_requesting_account_id";

pub(super) const SUBCOMMANDS: &str = "apply console destroy fmt force-unlock get graph import init \
    output plan refresh show state taint untaint validate version workspace";

/// The flags, without their dashes. `-chdir`, `-from-module` and `-plugin-dir` would bring in files that
/// haven't been screened, and `-generate-config-out` would write one that the learner can't see.
pub(crate) const FLAGS: &str = "auto-approve backend backend-config check compact-warnings destroy \
    detailed-exitcode diff dry-run force force-copy get id input json lock \
    lock-timeout lockfile migrate-state no-color or-create out parallelism raw reconfigure recursive \
    refresh refresh-only replace state target upgrade var var-file version";

/// The flags whose value can be the next argument.
pub(super) const FLAGS_WITH_VALUES: &str = "backend-config id lock-timeout \
    lockfile out parallelism replace state target var var-file";

/// The variables that a script can set for Terraform, besides `TF_VAR_*`.
pub(super) const VARIABLES: &str = "TF_DATA_DIR TF_INPUT TF_IN_AUTOMATION TF_WORKSPACE";

pub(super) fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|allowed| allowed == word)
}

/// Fails unless `list` has `word`. The error continues a sentence about it, and names the `choices`.
pub(super) fn require(list: &str, word: &str, choices: &str) -> Result<(), String> {
    if has(list, word) {
        return Ok(());
    }

    let list = Vec::from_iter(list.split_whitespace()).join(", ");
    Err(format!(
        "isn't allowed in this lab. The {choices} are {list}."
    ))
}

# Rules that involve several arguments of a block. The labels are paths in `schema.txt`.
#
# In `when`, each field of the block is a variable, which is null if it isn't set. A condition that
# can't be evaluated, such as a comparison with null, doesn't hold.

# What the provider checks.

at_most_one "aws_vpc" { of = "cidr_block ipv4_netmask_length" }
at_most_one "aws_subnet" { of = "availability_zone availability_zone_id" }
exactly_one "aws_route_table_association" { of = "subnet_id gateway_id" }
exactly_one "aws_route" { of = "destination_cidr_block destination_ipv6_cidr_block destination_prefix_list_id" }
at_most_one "aws_route" "aws_route_table.route" "aws_default_route_table.route" { of = "gateway_id nat_gateway_id" }
exactly_one "aws_network_acl_rule" { of = "cidr_block ipv6_cidr_block" }

exactly_one "aws_flow_log" {
  of = "vpc_id subnet_id eni_id regional_nat_gateway_id transit_gateway_id transit_gateway_attachment_id"
}

at_most_one "aws_security_group_rule" { of = "cidr_blocks source_security_group_id self" }
at_most_one "aws_security_group_rule" { of = "ipv6_cidr_blocks source_security_group_id self" }

exactly_one "aws_vpc_security_group_ingress_rule" "aws_vpc_security_group_egress_rule" {
  of = "cidr_ipv4 cidr_ipv6 prefix_list_id referenced_security_group_id"
}

at_most_one "aws_lb" { of = "subnets subnet_mapping" }
at_most_one "aws_launch_template" { of = "security_group_names vpc_security_group_ids" }
at_most_one "aws_launch_template" { of = "instance_type instance_requirements" }
at_most_one "aws_launch_template" { of = "default_version update_default_version" }
at_most_one "aws_launch_template.iam_instance_profile" { of = "arn name" }
at_most_one "aws_autoscaling_group" { of = "availability_zones vpc_zone_identifier" }
at_most_one "aws_autoscaling_group" { of = "launch_configuration launch_template mixed_instances_policy" }
at_most_one "aws_autoscaling_group" { of = "target_group_arns traffic_source" }
at_most_one "aws_autoscaling_group.launch_template" { of = "id name" }
exactly_one "aws_autoscaling_attachment" { of = "elb lb_target_group_arn" }
at_most_one "aws_db_instance" { of = "password password_wo manage_master_user_password" }
at_most_one "aws_db_instance" { of = "identifier identifier_prefix" }
at_most_one "aws_s3_bucket" { of = "bucket bucket_prefix" }

reject "aws_lb" "aws_lb_target_group" {
  when    = length(name_prefix) > 6
  because = "`name_prefix` cannot be longer than 6 characters"
}

reject "aws_lb_listener.default_action" "aws_lb_listener_rule.action" {
  when    = type == "forward" && target_group_arn == null && forward == null
  because = "an action of the type \"forward\" needs `target_group_arn` or a `forward` block"
}

reject "aws_lb_listener.default_action" "aws_lb_listener_rule.action" {
  when    = type == "redirect" && redirect == null
  because = "an action of the type \"redirect\" needs a `redirect` block"
}

reject "aws_lb_listener.default_action" "aws_lb_listener_rule.action" {
  when    = type == "fixed-response" && fixed_response == null
  because = "an action of the type \"fixed-response\" needs a `fixed_response` block"
}

# What only fails on apply, so a real plan doesn't report it.

reject "aws_security_group.ingress" "aws_security_group.egress" {
  when    = contains(["-1", "all"], lower(protocol)) && max(from_port, to_port) > 0
  because = "the protocol \"-1\" means all traffic, so `from_port` and `to_port` must both be 0"
}

reject "aws_vpc_security_group_ingress_rule" "aws_vpc_security_group_egress_rule" {
  when    = contains(["-1", "all"], lower(ip_protocol)) && max(from_port, to_port) > 0
  because = "`ip_protocol = \"-1\"` means all traffic, so the rule cannot have `from_port` and `to_port`"
}

reject "aws_vpc_security_group_ingress_rule" "aws_vpc_security_group_egress_rule" {
  when    = contains(["tcp", "udp"], lower(ip_protocol)) && (from_port == null || to_port == null)
  because = "a rule for ${ip_protocol} needs both `from_port` and `to_port`"
}

reject "aws_lb_listener" {
  when    = upper(protocol) == "HTTP" && can(coalesce(certificate_arn, ssl_policy))
  because = "an HTTP listener cannot have a `certificate_arn` or an `ssl_policy`"
}

reject "aws_lb_target_group.health_check" {
  when    = timeout >= coalesce(interval, 30)
  because = "the `timeout` (${timeout}) must be less than the `interval` (${coalesce(interval, 30)})"
}

reject "aws_launch_template" {
  when    = length(network_interfaces) > 0 && length(vpc_security_group_ids) > 0
  because = "with a `network_interfaces` block, the groups belong in its `security_groups`, and not in `vpc_security_group_ids`"
}

reject "aws_autoscaling_group.instance_refresh.preferences" "aws_autoscaling_group.instance_maintenance_policy" {
  when    = max_healthy_percentage - coalesce(min_healthy_percentage, 90) > 100 && min_healthy_percentage != -1
  because = "`max_healthy_percentage` can be at most 100 more than `min_healthy_percentage` (${coalesce(min_healthy_percentage, 90)})"
}

reject "aws_autoscaling_policy" {
  when    = policy_type == "TargetTrackingScaling" && (try(cooldown > 0, false) || try(abs(scaling_adjustment) > 0, false))
  because = "`cooldown` and `scaling_adjustment` are only supported for the policy type SimpleScaling"
}

reject "aws_db_instance" {
  when    = multi_az && length(availability_zone) > 0
  because = "a Multi-AZ database cannot have an `availability_zone`"
}

reject "aws_db_instance" {
  when    = max_allocated_storage > 0 && max_allocated_storage < allocated_storage
  because = "`max_allocated_storage` cannot be less than `allocated_storage`"
}

reject "aws_db_instance" {
  when    = monitoring_interval > 0 && monitoring_role_arn == null
  because = "a `monitoring_interval` other than 0 needs a `monitoring_role_arn`"
}

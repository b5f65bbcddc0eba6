//! What Terraform, the provider or AWS rejects, each next to a similar configuration that works.

use super::plan;
use crate::Kind;

/// Plans `template` with each of the two replacements for its `@`.
#[track_caller]
fn check(template: &str, right: &str, wrong: &str, cause: &str) {
    let with = |text| plan(&template.replace('@', text)).map(drop);
    assert_eq!(with(right), Ok(()), "{template} with {right}");

    let error = with(wrong).expect_err(wrong);
    assert_eq!(error.kind, Kind::Invalid, "{error}");
    assert!(error.to_string().contains(cause), "{wrong}: {error}");
}

#[test]
fn conflicting_arguments_are_named() {
    check(
        r#"resource aws_subnet s {;vpc_id = 1;cidr_block = "10.0.0.0/24";availability_zone = "a";@;}"#,
        "availability_zone_id = null",
        r#"availability_zone_id = "b""#,
        "aws_subnet.s: `availability_zone` conflicts with `availability_zone_id`",
    );
    check(
        "resource aws_autoscaling_group g {;min_size = 1;max_size = 1;launch_template {;id = 1;@;};}",
        "",
        "name = 1",
        "`id` conflicts with `name`",
    );
    check(
        "resource aws_route_table_association a {;route_table_id = 1;@;}",
        "subnet_id = 1",
        "",
        "expected one of `subnet_id`, `gateway_id`",
    );
    check(
        r#"resource aws_lb l {;name_prefix = "a";@;}"#,
        "",
        r#"name = "b""#,
        "conflicts with `name_prefix`",
    );
}

#[test]
fn security_group_ports_depend_on_the_protocol() {
    let rule = r#"resource aws_vpc_security_group_egress_rule r {;security_group_id = 1;cidr_ipv4 = "0.0.0.0/0";@;}"#;
    check(
        rule,
        "ip_protocol = -1;from_port = -1;to_port = -1",
        "ip_protocol = -1;from_port = 0;to_port = 65535",
        "means all traffic",
    );
    check(
        rule,
        "ip_protocol = -1",
        r#"ip_protocol = "tcp""#,
        "needs both",
    );
    check(
        "resource aws_security_group g {;egress {;protocol = -1;from_port = 0;to_port = @;};}",
        "0",
        "65535",
        "must both be 0",
    );
}

#[test]
fn load_balancer_settings_must_agree() {
    let listener = r#"resource aws_lb_listener l {;load_balancer_arn = "arn:l";@;}"#;
    let forward = r#"default_action {;type = "forward";target_group_arn = "arn:g";}"#;
    for setting in [r#"certificate_arn = "arn:c""#, r#"ssl_policy = "p""#] {
        check(
            &listener.replace('@', &format!("protocol = @;{setting};{forward}")),
            r#""HTTPS""#,
            r#""HTTP""#,
            "an HTTP listener cannot have",
        );
    }
    for kind in ["forward", "redirect", "fixed-response"] {
        let action = format!("default_action {{ type = {kind:?} }}");
        check(listener, forward, &action, &format!("{kind:?} needs"));
    }

    let health_check = "resource aws_lb_target_group g {;health_check {;@;};}";
    for (right, wrong, cause) in [
        ("timeout = 29", "timeout = 30", "`interval` (30)"),
        ("interval = 5", "interval = 5;timeout = 9", "`timeout` (9)"),
        (r#"path = "/up""#, r#"path = "up""#, "starts with /"),
        (
            r#"matcher = "200-299""#,
            r#"matcher = "2xx""#,
            "status codes",
        ),
    ] {
        check(health_check, right, wrong, cause);
    }
    check(
        r#"resource aws_lb l { name_prefix = "@" }"#,
        "shop-a",
        "shop-ab",
        "6 characters",
    );
    check(
        r#"resource aws_lb_listener_rule r {;count = 2;listener_arn = "arn:l";priority = @
        condition {};action {;type = "forward";target_group_arn = "arn:g";};}"#,
        "count.index + 1",
        "1",
        "already has the priority 1",
    );
}

#[test]
fn auto_scaling_settings_must_agree() {
    check(
        "resource aws_launch_template t {;vpc_security_group_ids = [1];@;}",
        "",
        "network_interfaces {}",
        "belong in its `security_groups`",
    );
    check(
        r#"resource aws_autoscaling_group g {;min_size = 1;max_size = 1;instance_refresh {
        strategy = "Rolling";preferences { max_healthy_percentage = @ };};}"#,
        "190",
        "191",
        "at most 100 more",
    );
    for setting in ["cooldown = 300", "scaling_adjustment = -1"] {
        check(
            r#"resource aws_autoscaling_policy p {;name = 1;autoscaling_group_name = 1
            policy_type = "TargetTrackingScaling";@;}"#,
            "cooldown = 0",
            setting,
            "SimpleScaling",
        );
    }
}

#[test]
fn database_settings_must_agree() {
    let database = r#"resource aws_db_instance d {;instance_class = 1;allocated_storage = 20;availability_zone = "a";@;}"#;
    for (name, right, wrong, cause) in [
        ("multi_az", "false", "true", "Multi-AZ"),
        ("max_allocated_storage", "0", "10", "cannot be less"),
        ("monitoring_interval", "0", "60", "`monitoring_role_arn`"),
    ] {
        let template = database.replace('@', &format!("{name} = @"));
        check(&template, right, wrong, cause);
    }
    check(
        r#"resource aws_s3_bucket b { bucket = "@" }"#,
        "shop-uploads",
        "shop_uploads",
        "lowercase letters",
    );
}

#[test]
fn user_data_must_be_base64() {
    let template = "data cloudinit_config c {};resource aws_launch_template t { user_data = @ }";
    for (right, wrong) in [
        (r##"base64encode("#!/bin/sh")"##, r##""#!/bin/sh""##),
        (r#"filebase64("a.sh")"#, r#"file("a.sh")"#),
        (
            "data.cloudinit_config.c.rendered",
            r#"templatefile("a", {})"#,
        ),
    ] {
        check(template, right, wrong, "Base64");
    }
}

#[test]
fn depends_on_takes_static_references_to_whole_objects() {
    let template = r#"resource aws_vpc v { count = 1 };module m {;source = "./echo";in = { a = 1 };}
        resource aws_eip e {;count = 1;depends_on = @;}"#;
    for (right, wrong, cause) in [
        ("[aws_vpc.v[0]]", "[aws_vpc.v[0].id]", "such as `aws_vpc.v`"),
        ("[module.m.out]", "[module.m.out.a]", "whole object"),
        ("[aws_vpc.v]", "aws_vpc.v", "static list"),
        (
            r#"["aws_vpc.v"]"#,
            "[aws_vpc.v[count.index]]",
            "variable index",
        ),
    ] {
        check(template, right, wrong, cause);
    }
}

#[test]
fn required_version_must_allow_some_release() {
    for (right, wrong) in [
        (">= 0.12", "~> 0.12.0"),
        ("~> 1.5.0", "~> 0.15"),
        ("1.11.5", ">= 5.0"),
        (">= 1.9, < 2.0.0", ">= 1.9, < 1.9"),
    ] {
        let template = r#"terraform { required_version = "@" }"#;
        check(template, right, wrong, "rules out every release");
    }
}

#[test]
fn a_sensitive_value_is_not_exposed() {
    let secret = r#"variable s {;default = ["a"];sensitive = true;};locals { s = toset(var.s) }"#;
    for (block, right, wrong) in [
        (
            "resource aws_eip e { for_each = @ }",
            "nonsensitive(local.s)",
            "local.s",
        ),
        (
            "resource aws_eip e { for_each = @ }",
            "{ a = var.s }",
            "{ for x in var.s : x => 1 }",
        ),
        (
            "output o {;value = { a = \"x${var.s[0]}\" };@;}",
            "sensitive = true",
            "",
        ),
    ] {
        check(
            &format!("{secret};{block}"),
            right,
            wrong,
            "sensitive value `var.s`",
        );
    }
    check(
        "resource random_password p {};output o { value = random_password.p.@ }",
        "id",
        "result",
        "needs `sensitive = true`",
    );
}

#[test]
fn the_results_of_a_conditional_have_consistent_types() {
    for (right, wrong) in [
        ("[1] : []", "{ a = 1 } : []"),
        (r#"1 : "a""#, "1 : false"),
        ("[1] : null", r#"[1] : "a""#),
        ("{ a = [1] } : {}", "{ a = [1] } : { a = 1 }"),
        ("[1] : toset([])", "[1] : [{}]"),
    ] {
        check("locals { a = true ? @ }", right, wrong, "consistent types");
    }
}

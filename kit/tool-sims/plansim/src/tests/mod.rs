mod mistakes;
mod unmodeled;

use crate::firewall::{Host, INTERNET};
use crate::network::{Way, way_out};
use crate::{Config, Error, Kind, Plan, Run, evaluate};

const ECHO: &str = r#"
variable "in" { type = object({ a = string, b = optional(number, 2) }) }
resource "aws_vpc" "v" {}
output "id" { value = aws_vpc.v.id }
output "out" { value = var.in }"#;

/// Plans a configuration in which `;` represents a newline.
fn plan(text: &str) -> Result<Plan, Error> {
    Config::new(&[
        ("main.tf", &text.replace(';', "\r\n")),
        ("echo/main.tf", ECHO),
    ])
    .plan(&Run::new("n = 3"))
}

/// The expected results come from `terraform console` 1.15.
#[test]
fn expressions_agree_with_terraform() {
    let mut differences = Vec::new();
    for line in include_str!("expressions.txt").lines() {
        let (text, expected) = line.split_once("  ->  ").unwrap();
        let got = match format!("jsonencode(try({text}, \"fails\"))").parse() {
            Ok(expr) => evaluate(&expr, &[])
                .map_or_else(|error| error.to_string(), |value| value.str().into()),
            Err(error) => format!("{error}"),
        };
        if got != expected {
            differences.push(format!("{line}, got {got}"));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn expressions_may_span_lines() {
    for text in [
        "(;true;&& !false # why;? 1;: 2;)",
        "[;for x in [1] :;x;if x > 0 &&;x < 2;][0]",
        "{;for x in [1] :;\"a\" =>;x > 0 ?;x :;0;}.a",
        "min(;1 +;0,;2,;)",
        "[;true;? 1;: 2,;][0]",
        "merge([;{ a = 1 };]...;).a",
        "length(<<-T;  ${\"\"};  T;)",
        "{;a : 1 // one;b = 2, /* two */;}.a",
        "(true ? # it's \"one;length([\"#${\"(\"}\"]) :;2)",
        "length([format(\"a\")])",
        "true?1:2",
        "[for x in [{ a = 1 }]:x.a][0]",
        "(;{ a = 1 };.a;)",
        "[1][;true ? 0 : 1;]",
        "[for x in;true;? [1];: [2] : x][0]",
    ] {
        let plan = plan(&format!("output o {{;\tvalue = {text};}}"));
        assert_eq!(
            plan.map(|plan| plan["output.o"].to_string()),
            Ok("1".into()),
            "{text}"
        );
    }
}

#[test]
fn errors_have_the_correct_kind() {
    for (text, kind, words) in [
        (
            "locals {;a = local.b;b = try(local.a, 1);}",
            Kind::Invalid,
            "cycle",
        ),
        (
            "locals { a = true ? 1 : var.x }",
            Kind::Invalid,
            "not declared",
        ),
        (
            "locals { a = can(uuid()) }",
            Kind::Limit,
            "limitation of the simulator",
        ),
        (
            "resource aws_launch_configuration a {}",
            Kind::Limit,
            "Use `aws_launch_template`",
        ),
        (
            "resource aws_lb_listner a {}",
            Kind::Invalid,
            "no resource type",
        ),
        ("resouce aws_vpc a {}", Kind::Invalid, "no `resouce` block"),
        ("locals { a = lenght([]) }", Kind::Invalid, "no function"),
        (
            "data aws_ssm_parameter p {};locals { a = jsondecode(data.aws_ssm_parameter.p.value) }",
            Kind::Limit,
            "as variables",
        ),
        ("variable count {}", Kind::Invalid, "reserved"),
        (
            "module m { source = \"echo\" }",
            Kind::Invalid,
            "must start with ./",
        ),
        (
            "terraform { required_version = \"latest\" }",
            Kind::Invalid,
            "version constraint",
        ),
        (
            "terraform {;required_providers { aws = { versoin = 1 } };}",
            Kind::Invalid,
            "`versoin`",
        ),
        (
            "resource aws_iam_policy p { policy = file(\"p.json\") }",
            Kind::Limit,
            "heredoc",
        ),
        (
            "resource aws_kms_key k { a = var.x }",
            Kind::Invalid,
            "not declared",
        ),
        (
            "data aws_availability_zones z {};locals { a = data.aws_availability_zones.z.group_names }",
            Kind::Limit,
            "`group_names`",
        ),
        (
            "resource aws_eip e { count = length(timestamp()) }",
            Kind::Invalid,
            "after apply",
        ),
        (
            "resource aws_vpc v { instance_tenancy = \"own\" }",
            Kind::Invalid,
            "one of",
        ),
        (
            "resource aws_lb l { name = \"a b\" }",
            Kind::Invalid,
            "hyphens",
        ),
        (
            "resource aws_lb_target_group g {;health_check { interval = 4 };}",
            Kind::Invalid,
            "5 to 300",
        ),
        (
            "resource aws_db_instance d {;instance_class = 1;backup_window = \"3:00-4:00\";}",
            Kind::Invalid,
            "hh24",
        ),
        (
            "resource aws_vpc v { cidr = 1 }",
            Kind::Invalid,
            "no argument",
        ),
        (
            "resource aws_subnet s {}",
            Kind::Invalid,
            "requires `vpc_id`",
        ),
        (
            "resource aws_vpc v { for_each = [\"a\"] }",
            Kind::Invalid,
            "got a list",
        ),
        (
            "resource aws_vpc v {};resource aws_eip e { for_each = toset([aws_vpc.v.id]) }",
            Kind::Invalid,
            "after apply",
        ),
        (
            "variable n {;validation {;condition = var.n < 3;error_message = \"Less.\";};}",
            Kind::Refused,
            "Less.",
        ),
        ("module m { source = \"./\" }", Kind::Limit, "deep"),
        (
            "module m { source = \"./echo\" }",
            Kind::Invalid,
            "no value",
        ),
        (
            "terraform {;backend s3 { key = terraform.workspace };}",
            Kind::Invalid,
            "not allowed",
        ),
        (
            "resource aws_subnet s {;count = 2;vpc_id = 1;cidr_block = \"10.0.0.0/24\";}",
            Kind::Invalid,
            "overlaps",
        ),
    ] {
        let error = plan(text).unwrap_err();
        assert!(
            error.kind == kind && error.to_string().contains(words),
            "{text}: {error:?}"
        );
    }
}

#[test]
fn modules_can_use_each_others_outputs() {
    let plan = plan(
        r#"module a {;source = "./echo";in = { a = module.b.id };}
        module b {;source = "./echo";in = { a = module.a.id };}
        module c {;source = "./echo";for_each = { k = module.a.out };in = each.value;}
        resource aws_eip e { tags = module.c["k"].out }"#,
    )
    .unwrap();
    let address = plan.one("aws_eip");
    address.expect(
        "tags",
        serde_json::json!({"a": "module.b.aws_vpc.v.id", "b": "2"}),
    );
    let waits: Vec<_> = plan
        .all("aws_vpc")
        .iter()
        .map(|vpc| address.waits_for(vpc))
        .collect();
    assert_eq!(waits, [false, true, true]);
}

#[test]
fn a_subnet_without_an_association_uses_the_main_table() {
    let text = r#"resource aws_vpc v { cidr_block = "10.0.0.0/16" }
        resource aws_subnet s {;vpc_id = aws_vpc.v.id;cidr_block = "10.0.0.0/24";}
        resource aws_internet_gateway g { vpc_id = aws_vpc.v.id };"#;
    let route = r#"resource aws_route r {;route_table_id = aws_vpc.v.main_route_table_id
        destination_cidr_block = "0.0.0.0/0";gateway_id = aws_internet_gateway.g.id;}"#;
    let (closed, open) = (plan(text).unwrap(), plan(&[text, route].concat()).unwrap());
    assert_eq!(way_out(&closed, closed.one("aws_subnet")), Way::None);
    assert_eq!(way_out(&open, open.one("aws_subnet")), Way::Internet);
    assert_eq!(open.disturbed_by(&closed), ["aws_route.r is deleted"]);
}

#[test]
fn a_connection_must_be_allowed_on_both_sides() {
    let plan = plan(r#"resource aws_security_group g {;dynamic ingress {;for_each = [80, 443];iterator = p
        content {;from_port = p.value;to_port = p.value;protocol = 6;cidr_blocks = ["0.0.0.0/0"];};};}"#).unwrap();
    let host = Host {
        groups: std::slice::from_ref(plan.resources[0].id()),
        block: "10.0.0.0/16",
    };
    assert_eq!(
        [80, 81, 443].map(|port| INTERNET.connect(&plan, &host, port).is_ok()),
        [true, false, true]
    );
    assert!(
        host.connect(&plan, &host, 80)
            .unwrap_err()
            .contains("egress")
    );
}

#[test]
fn a_resource_without_a_schema_provides_its_arguments_and_identifiers() {
    let plan = plan(
        r#"resource aws_sns_topic t {;count = 1;name = "a";rule { b = 1 };}
        resource random_id r {}
        resource aws_lb l { name = "shop-${random_id.r.hex}" }
        output o { value = [aws_sns_topic.t[0].name, aws_sns_topic.t[*].arn] }"#,
    );
    let output = plan.unwrap()["output.o"].to_string();
    assert_eq!(output, r#"["a",["aws_sns_topic.t[0].arn"]]"#);
}

#[test]
fn a_list_variable_never_equals_a_tuple() {
    let plan = plan(
        "variable a {;type = list(string);default = [];};variable b { default = [] }
        output o { value = [var.a == [], var.b == []] }",
    );
    assert_eq!(plan.unwrap()["output.o"].to_string(), "[false,true]");
}

#[test]
fn argument_values_are_validated() {
    for (block, good, bad) in [
        ("aws_vpc a { cidr_block = @ }", "10.0.0.0/16", "10.0.0.1/16"),
        ("aws_vpc a { cidr_block = @ }", "10.0.0.0/28", "10.0.0.0/8"),
        ("aws_eip a { domain = @ }", "vpc", "VPC"),
        (
            "aws_eip a {;timeouts { delete = @ };}",
            "1h30m",
            "10 minutes",
        ),
        ("aws_security_group a { name = @ }", "web-sg", "sg-web"),
        ("aws_lb_target_group a { protocol = @ }", "http", "HTTP2"),
        ("aws_lb_target_group a { port = @ }", "8080", "80.5"),
        (
            "aws_lb_target_group a { deregistration_delay = @ }",
            "30",
            "30s",
        ),
        ("aws_iam_policy a { policy = @ }", "{}", "{a}"),
        (
            "aws_db_instance a {;instance_class = 1;identifier = @;}",
            "shop-1",
            "shop_1",
        ),
        (
            "aws_db_instance a {;instance_class = 1;maintenance_window = @;}",
            "Sun:03:00-Sun:04:00",
            "03:00-04:00",
        ),
    ] {
        let with = |value| {
            plan(&format!(
                "resource {}",
                block.replace('@', &format!("{value:?}"))
            ))
        };
        assert_eq!(with(good).map(drop), Ok(()), "{block}");
        assert_eq!(with(bad).unwrap_err().kind, Kind::Invalid, "{block}");
    }
}

#[test]
fn common_extras_are_planned() {
    let plan = plan(
        r#"terraform {;required_version = ">= 1.9, < 2.0.0";backend gcs {};}
        data aws_availability_zones z {}
        resource aws_vpc v { assign_generated_ipv6_cidr_block = true }
        resource aws_default_security_group d { vpc_id = aws_vpc.v.id }
        resource aws_launch_template t {
          user_data = base64encode(templatefile("${path.module}/start.sh", {}))
          provisioner local-exec { command = "true" }
        }
        output o {
          value = [
            data.aws_availability_zones.z.names[1],
            basename(abspath("a/b")),
            cidrsubnet(aws_vpc.v.ipv6_cidr_block, 8, 17),
            aws_default_security_group.d.id == aws_vpc.v.default_security_group_id,
          ]
        }"#,
    );
    let output = plan.unwrap()["output.o"].to_string();
    assert_eq!(output, r#"["eu-west-1b","b","2001:db8:0:111::/64",true]"#);
}

#[test]
fn a_policy_document_merges_its_sources() {
    let plan = plan(
        r#"data aws_iam_policy_document a {;statement { actions = ["a"] };statement { sid = "x" };}
        data aws_iam_policy_document b {
          source_policy_documents = [data.aws_iam_policy_document.a.json]
          statement {;sid = "x";actions = ["b"];}
        }
        output o { value = jsondecode(data.aws_iam_policy_document.b.json).Statement[*].Action }"#,
    );
    assert_eq!(plan.unwrap()["output.o"].to_string(), r#"[["a"],["b"]]"#);
}

#[test]
fn a_network_acl_must_allow_requests_and_responses() {
    let network = r#"resource aws_vpc v { cidr_block = "10.0.0.0/16" }
        resource aws_subnet s {;vpc_id = aws_vpc.v.id;cidr_block = "10.0.0.0/24";}
        resource aws_internet_gateway g { vpc_id = aws_vpc.v.id }
        resource aws_route r {;route_table_id = aws_vpc.v.main_route_table_id
          destination_cidr_block = "0.0.0.0/0";gateway_id = aws_internet_gateway.g.id;}
        resource aws_network_acl a {;vpc_id = aws_vpc.v.id;subnet_ids = [aws_subnet.s.id];}
        resource aws_network_acl_rule r {;count = length(local.rules);rule_number = 9 - count.index
          network_acl_id = aws_network_acl.a.id;protocol = "tcp";cidr_block = "0.0.0.0/0"
          egress = count.index == 0;rule_action = local.rules[count.index][0]
          from_port = 1;to_port = local.rules[count.index][1];}"#;
    for (ingress, reaches, filters) in [
        (r#"["allow", 65535]"#, true, false),
        (r#"["allow", 65535], ["deny", 22]"#, true, true),
        (r#"["allow", 65535], ["deny", 65535]"#, false, true),
        (r#"["allow", 443]"#, false, true),
    ] {
        let rules = format!(r#"locals {{ rules = [["allow", 65535], {ingress}] }}"#);
        let plan = plan(&format!("{network};{rules}")).unwrap();
        let way = way_out(&plan, plan.one("aws_subnet"));
        assert_eq!(way == Way::Internet, reaches, "{ingress}");
        let why = INTERNET.connect(&plan, &INTERNET, 80).unwrap_err();
        assert_eq!(why.contains("limitation"), filters, "{ingress}");
    }
}

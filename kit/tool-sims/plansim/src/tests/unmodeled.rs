//! Other ways to build the same thing, and the values that the simulator can't know.

use sim_common::limitation::pending;

use super::plan;
use crate::balancer;

/// Returns the action of a listener that responds by itself, with one rule that forwards.
fn action_with(condition: &str) -> String {
    let plan = plan(&format!(
        r#"resource aws_lb_listener l {{;load_balancer_arn = "arn:l";default_action {{
          type = "fixed-response";fixed_response {{ content_type = "text/plain" }};}};}}
        resource aws_lb_listener_rule r {{;listener_arn = aws_lb_listener.l.arn
          condition {{;{condition};}};action {{;type = "forward";target_group_arn = "arn:g";}};}}"#
    ))
    .unwrap();
    let action = balancer::action(&plan, plan.one("aws_lb_listener"));
    action["type"].str().into()
}

#[test]
fn a_listener_rule_decides_only_if_it_matches_every_request() {
    assert_eq!(
        action_with(r#"path_pattern { values = ["/*"] }"#),
        "forward"
    );
    assert_eq!(
        action_with(r#"path_pattern { values = ["/api/*"] }"#),
        "fixed-response"
    );
    assert_eq!(pending(), None);

    action_with(r#"host_header { values = ["shop.example.com"] }"#);
    assert!(pending().unwrap().contains("aws_lb_listener_rule.r"));
}

#[test]
fn a_target_group_can_be_attached_in_several_ways() {
    let plan = plan(
        r#"resource aws_autoscaling_group g {;min_size = 1;max_size = 1;target_group_arns = ["a"];}
        resource aws_autoscaling_attachment b {
          autoscaling_group_name = aws_autoscaling_group.g.name;lb_target_group_arn = "b";}
        resource aws_autoscaling_traffic_source_attachment c {
          autoscaling_group_name = aws_autoscaling_group.g.id
          traffic_source {;identifier = "c";type = "elbv2";};}"#,
    )
    .unwrap();
    let arns = balancer::target_groups(&plan, plan.one("aws_autoscaling_group"));
    assert_eq!(
        Vec::from_iter(arns.iter().map(|arn| arn.str())),
        ["a", "b", "c"]
    );
}

/// Checks that reading `vpc_id` is a limitation, but that planning and reading `port` aren't.
fn assert_guessed(block: &str, reference: &str) {
    let group = format!("resource aws_lb_target_group g {{;port = 80;vpc_id = {reference};}}");
    let plan = plan(&format!("{block};{group}")).unwrap();
    let group = plan.one("aws_lb_target_group");

    group.expect("port", 80);
    assert_eq!(pending(), None);

    group.expect("vpc_id", reference);
    assert!(pending().unwrap().contains("Set `vpc_id` from"));
}

#[test]
fn reading_a_looked_up_value_is_a_limitation() {
    assert_guessed("data aws_subnet s {}", "data.aws_subnet.s.vpc_id");
}

#[test]
fn reading_a_value_that_aws_derives_is_a_limitation() {
    assert_guessed("resource aws_lb l {}", "aws_lb.l.vpc_id");
}

#[test]
fn reading_the_id_of_a_new_resource_is_not_a_limitation() {
    let plan = plan(
        "data aws_ami a {};resource aws_vpc v {};resource aws_route_table t { vpc_id = aws_vpc.v.id }",
    )
    .unwrap();
    plan.one("aws_route_table").expect("vpc_id", "aws_vpc.v.id");
    assert_eq!(pending(), None);
}

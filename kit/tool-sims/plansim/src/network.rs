//! Follows subnets, route tables and network ACLs to find how traffic reaches the internet.

use crate::error::{Result, fail, unsupported};
use crate::{Cidr, Plan, Resource, Value, acl};

/// The first hop from a subnet to the internet.
#[derive(Debug, PartialEq)]
pub enum Way<'a> {
    /// There is no route out of the VPC.
    None,
    /// Traffic goes through the VPC's internet gateway.
    Internet,
    /// Traffic goes through a NAT gateway in this subnet.
    Nat(&'a Resource),
    /// A route exists but does not work. Contains the reason.
    Broken(String),
}

impl std::fmt::Display for Way<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::None => f.write_str("no route to the internet"),
            Self::Internet => f.write_str("a route to the internet gateway"),
            Self::Nat(subnet) => write!(f, "a route to a NAT gateway in {subnet}"),
            Self::Broken(why) => f.write_str(why),
        }
    }
}

/// Returns the ID of the route table associated with a subnet. A subnet without one uses the VPC's
/// main route table.
pub fn table_of<'a>(plan: &'a Plan, subnet: &Resource) -> Option<&'a Value> {
    plan.having("aws_route_table_association", "subnet_id", subnet.id())
        .pop()
        .map(|link| &link["route_table_id"])
}

fn routes<'a>(plan: &'a Plan, table: &Value) -> Vec<&'a Value> {
    let inline = plan
        .resources
        .iter()
        .filter(|resource| resource.id() == table)
        .flat_map(|table| table["route"].items());
    let separate = plan
        .having("aws_route", "route_table_id", table)
        .into_iter()
        .map(|route| &route.arguments);
    inline
        .chain(separate)
        .filter(|route| route["gateway_id"].str() != "local")
        .collect()
}

/// Returns a subnet's first hop to the internet.
pub fn way_out<'a>(plan: &'a Plan, subnet: &Resource) -> Way<'a> {
    let vpc = &subnet["vpc_id"];
    let table = table_of(plan, subnet)
        .or_else(|| {
            plan.having("aws_main_route_table_association", "vpc_id", vpc)
                .pop()
                .map(|link| &link["route_table_id"])
        })
        .or_else(|| {
            plan.by_id("aws_vpc", vpc)
                .map(|vpc| &vpc.attributes["main_route_table_id"])
        });
    let mut routes = table.map(|table| routes(plan, table)).unwrap_or_default();
    if routes.is_empty() {
        return Way::None;
    }
    routes.retain(|route| {
        route["cidr_block"]
            .or(&route["destination_cidr_block"])
            .str()
            == "0.0.0.0/0"
    });
    let [route] = routes[..] else {
        return Way::Broken(format!(
            "a route table with {} routes for 0.0.0.0/0",
            routes.len()
        ));
    };
    if let Some(why) = acl::obstacle(plan, subnet) {
        return Way::Broken(why);
    }
    if let Some(gateway) = plan.by_id("aws_internet_gateway", &route["gateway_id"]) {
        let link = plan
            .having(
                "aws_internet_gateway_attachment",
                "internet_gateway_id",
                gateway.id(),
            )
            .pop();
        return if link.unwrap_or(gateway)["vpc_id"] == *vpc {
            Way::Internet
        } else {
            Way::Broken(format!(
                "a route to {gateway}, which is not attached to the VPC"
            ))
        };
    }
    let Some(nat) = plan.by_id("aws_nat_gateway", &route["nat_gateway_id"]) else {
        return Way::Broken("a route with neither an internet gateway as `gateway_id` nor a NAT gateway as `nat_gateway_id`".into());
    };
    match (
        plan.by_id("aws_subnet", &nat["subnet_id"]),
        plan.by_id("aws_eip", &nat["allocation_id"]),
    ) {
        (Some(home), Some(_)) if nat["connectivity_type"].str() != "private" => Way::Nat(home),
        _ => Way::Broken(format!(
            "a route to {nat}, which is missing a subnet or a public IP address"
        )),
    }
}

/// Checks for errors that AWS would report while creating the network.
pub(crate) fn check(plan: &Plan) -> Result<()> {
    let block_of = |resource: &Resource| {
        Cidr::parse(resource["cidr_block"].str()).map_err(|error| error.at(resource.to_string()))
    };
    let mut earlier: Vec<(&Resource, Cidr)> = Vec::new();
    for subnet in plan.all("aws_subnet") {
        if subnet["cidr_block"].is_null() && !subnet["ipv4_ipam_pool_id"].is_null() {
            return unsupported("IPAM pools", "Set each subnet's `cidr_block`.");
        }
        let block = block_of(subnet)?;
        if !(16..=28).contains(&block.length) {
            fail!(
                Invalid,
                "{subnet}: expected a CIDR block between /16 and /28, got {block}"
            );
        }
        if let Some(vpc) = plan.by_id("aws_vpc", &subnet["vpc_id"])
            && !block_of(vpc)?.contains(block)
        {
            fail!(Invalid, "{subnet}: {block} is outside the VPC's CIDR block");
        }
        for (other, taken) in &earlier {
            if other["vpc_id"] == subnet["vpc_id"]
                && (taken.contains(block) || block.contains(*taken))
            {
                fail!(Invalid, "{subnet} ({block}) overlaps {other} ({taken})");
            }
        }
        earlier.push((subnet, block));
    }
    for (kind, argument) in [
        ("aws_route_table_association", "subnet_id"),
        ("aws_nat_gateway", "allocation_id"),
        ("aws_internet_gateway", "vpc_id"),
    ] {
        for resource in plan.all(kind) {
            if let [first, second, ..] = plan.having(kind, argument, &resource[argument])[..] {
                fail!(
                    Invalid,
                    "{first} and {second} cannot have the same `{argument}`"
                );
            }
        }
    }
    Ok(())
}

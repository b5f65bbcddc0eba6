use plansim::network::{Way, table_of, way_out};
use plansim::{Config, Error, Kind, Plan, Resource, Run};
use std::sync::LazyLock;

static CONFIG: LazyLock<Config> =
    LazyLock::new(|| Config::new(&[("main.tf", learner_files::read("main.tf"))]));

struct Case {
    cidr: &'static str,
    zones: Vec<String>,
    single_nat: bool,
    plan: Result<Plan, Error>,
}

/// Two, three and four zones; then the same with a single NAT gateway.
static CASES: LazyLock<Vec<Case>> = LazyLock::new(|| {
    [("10.0.0.0/16", false), ("172.16.48.0/20", true)]
        .into_iter()
        .flat_map(|(cidr, single)| {
            ["cb", "cba", "cbad"].map(|letters| Case::new(cidr, letters, single))
        })
        .collect()
});

impl Case {
    fn new(cidr: &'static str, letters: &str, single_nat: bool) -> Self {
        let region = if single_nat { "us-west-2" } else { "us-east-1" };
        let zones: Vec<_> = letters
            .chars()
            .map(|letter| format!("{region}{letter}"))
            .collect();
        let plan = CONFIG.plan(&Run::new(&format!(
            "cidr = {cidr:?}\nzones = {zones:?}\nsingle_nat = {single_nat}"
        )));
        Self {
            cidr,
            zones,
            single_nat,
            plan,
        }
    }

    fn plan(&self) -> &Plan {
        self.plan
            .as_ref()
            .unwrap_or_else(|error| panic!("{self}{error}"))
    }

    fn subnets(&self, kind: &str) -> Vec<&Resource> {
        let ids = &self.plan()[&format!("output.{kind}_subnet_ids")];
        self.zones.iter().map(|zone| self.plan().by_id("aws_subnet", &ids[zone.as_str()]).filter(|subnet| subnet["availability_zone"].str() == zone)
.unwrap_or_else(|| panic!("{self}expected the output {kind}_subnet_ids to map {zone} to the id of a subnet there, got {ids}"))).collect()
    }
}

impl std::fmt::Display for Case {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        writeln!(
            f,
            "cidr = {:?}, zones = {:?}, single_nat = {}",
            self.cidr, self.zones, self.single_nat
        )
    }
}

#[test]
fn each_zone_has_three_subnets() {
    for case in &*CASES {
        let plan = case.plan();
        let (vpc, got) = (plan.one("aws_vpc"), &plan["output.vpc_id"]);
        vpc.expect("cidr_block", case.cidr);
        assert!(
            got == vpc.id(),
            "the output vpc_id: expected {}, got {got}",
            vpc.id()
        );
        let expected = ["public", "private", "database"]
            .map(|kind| case.subnets(kind))
            .concat()
            .len();
        let got = plan.all("aws_subnet").len();
        assert!(
            got == expected,
            "{case}expected {expected} subnets, got {got}"
        );
        for part in [plan.all("aws_subnet"), plan.all("aws_route_table")].concat() {
            part.expect("vpc_id", vpc.id().str());
        }
    }
}

#[test]
fn public_subnets_reach_the_internet_and_database_subnets_do_not() {
    for case in &*CASES {
        for (kind, expected) in [("public", Way::Internet), ("database", Way::None)] {
            for subnet in case.subnets(kind) {
                let got = way_out(case.plan(), subnet);
                assert!(
                    got == expected,
                    "{case}{subnet}: expected {expected}, got {got}"
                );
            }
        }
    }
}

#[test]
fn private_subnets_route_through_the_right_nat_gateway() {
    for case in &*CASES {
        for subnet in case.subnets("private") {
            let got = way_out(case.plan(), subnet);
            let Way::Nat(home) = got else {
                panic!("{case}{subnet}: expected a route to a NAT gateway, got {got}");
            };
            assert!(
                way_out(case.plan(), home) == Way::Internet,
                "{case}{subnet}: expected a NAT gateway whose subnet reaches the internet gateway, got one in {home}"
            );
            assert!(
                case.single_nat || home["availability_zone"] == subnet["availability_zone"],
                "{case}{subnet}: expected a NAT gateway in its own zone, got one in {home}"
            );
        }
        let expected = if case.single_nat { 1 } else { case.zones.len() };
        let got = case.plan().all("aws_nat_gateway").len();
        assert!(
            got == expected,
            "{case}NAT gateways: expected {expected}, got {got}"
        );
    }
    let values = "cidr = \"10.0.0.0/16\"\nzones = [\"us-east-1a\", \"us-east-1b\"]";
    let plan = CONFIG
        .plan(&Run::new(values))
        .unwrap_or_else(|error| panic!("{values}\n{error}"));
    let got = plan.all("aws_nat_gateway").len();
    assert!(
        got == 2,
        "two zones, single_nat is not set: expected 2 NAT gateways, got {got}"
    );
}

#[test]
fn every_subnet_is_associated_with_a_table() {
    for case in &*CASES {
        let plan = case.plan();
        let main = &plan.one("aws_vpc").attributes["main_route_table_id"];
        for subnet in plan.all("aws_subnet") {
            assert!(
                table_of(plan, subnet)
                    .is_some_and(|id| id == main || plan.by_id("aws_route_table", id).is_some()),
                "{case}{subnet}: expected an association with a route table, got none"
            );
        }
    }
}

#[test]
fn adding_a_zone_changes_no_existing_resource() {
    CASES[0].plan().one("aws_vpc");
    for pair in CASES.chunks(3).flat_map(|cases| cases.windows(2)) {
        if let Some(change) = pair[0].plan().disturbed_by(pair[1].plan()).first() {
            panic!(
                "{}the last zone is new: expected only additions, but {change}",
                pair[1]
            );
        }
    }
}

#[test]
fn validations_reject_bad_input() {
    for cidr in ["192.168.64.0/18", "10.0.128.0/17", "100.64.32.0/19"] {
        Case::new(cidr, "abcd", false).plan();
    }
    let zones = ["", "a", "abcde", "aba", "aa", "abb", "abcb", "abcda"]
        .map(|letters| Case::new("10.0.0.0/16", letters, false));
    let blocks = [
        "10.0.0.0/15",
        "10.0.0.0/21",
        "0.0.0.0/2",
        "10.0.300.0/16",
        "shop/16",
        "10.0.0.0",
        "10.0.0.0/160",
        "10.0.0/16",
        "10.0.0.0/16/16",
        "10.16.20.0/24",
        "",
    ]
    .map(|cidr| Case::new(cidr, "ab", false));
    for case in zones
        .iter()
        .chain(&blocks)
        .chain(&[Case::new("10.0.0.0/16", "a", true)])
    {
        match &case.plan {
            Ok(_) => panic!("{case}expected a validation to reject this, got a plan"),
            Err(error) => assert!(
                error.kind == Kind::Refused,
                "{case}expected a validation whose condition is false, got: {error}"
            ),
        }
    }
}

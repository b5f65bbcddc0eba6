use plansim::{Cidr, Config, Plan, Run, Value};
use std::sync::LazyLock;

static CONFIG: LazyLock<Config> =
    LazyLock::new(|| Config::new(&[("main.tf", learner_files::read("main.tf"))]));

const SITES: [(&str, &str); 2] = [
    ("eu-west-1", "10.0.0.0/16"),
    ("us-east-1", "172.16.48.0/20"),
];

fn zones(region: &str, count: usize) -> Vec<String> {
    "cabhdgef"
        .chars()
        .take(count)
        .map(|letter| match (region, letter) {
            ("us-east-1", 'h') => "us-east-1-bos-1a".into(),
            _ => format!("{region}{letter}"),
        })
        .collect()
}

fn plan((region, cidr): (&str, &str), count: usize) -> Plan {
    let values = format!(
        "vpc_id = \"vpc-{region}\"\ncidr = {cidr:?}\nzones = {:?}",
        zones(region, count)
    );
    CONFIG
        .plan(&Run::new(&values))
        .unwrap_or_else(|error| panic!("{error}\nwith\n{values}"))
}

#[test]
fn each_zone_has_a_subnet_inside_the_block() {
    for site @ (region, cidr) in SITES {
        for count in 1..=8 {
            let plan = plan(site, count);
            let (mut expected, mut got) = (zones(region, count), Vec::new());
            for subnet in plan.all("aws_subnet") {
                subnet.expect("vpc_id", format!("vpc-{region}"));
                let block = Cidr::parse(subnet["cidr_block"].str()).unwrap();
                assert!(
                    Cidr::parse(cidr).unwrap().contains(block),
                    "{subnet}: expected a block inside {cidr}, got {block}"
                );
                got.push(subnet["availability_zone"].str());
            }
            expected.sort();
            got.sort();
            assert!(
                got == expected,
                "expected subnets in {expected:?}, got {got:?}"
            );
        }
    }
}

#[test]
fn output_maps_zones_to_subnet_ids() {
    for (site, count) in [(0, 3), (0, 1), (1, 8)] {
        let plan = plan(SITES[site], count);
        let expected = Value::Map(
            plan.all("aws_subnet")
                .iter()
                .map(|subnet| {
                    (
                        subnet["availability_zone"].str().into(),
                        subnet.id().clone(),
                    )
                })
                .collect(),
        );
        let got = &plan["output.ids"];
        assert!(
            *got == expected,
            "the output `ids`: expected {expected}, got {got}"
        );
    }
}

#[test]
fn adding_a_zone_leaves_existing_subnets_unchanged() {
    plan(SITES[0], 1).one("aws_subnet");
    for count in 1..8 {
        if let Some(change) = plan(SITES[0], count)
            .disturbed_by(&plan(SITES[0], count + 1))
            .first()
        {
            panic!(
                "adding the last zone in {:?}: expected only a new subnet, but {change}",
                zones(SITES[0].0, count + 1)
            );
        }
    }
}

use terraform_lab::{Account, Aws, Checkout, Kind, Run, Shared, State, require_steps};

const ZONES: [&str; 3] = ["eu-west-1a", "eu-west-1b", "eu-west-1c"];
const GROUP: &str = "shop-api";
const LOGS: &str = "/shop/api";
const RELEASE: &str = "/shop/release";
const DESCRIPTION: &str = "The release to run";
const BUCKET: &str = "shop-invoices";
const FILES: [&str; 2] = ["main.tf", "modules/network/network.tf"];

struct Applied {
    aws: Aws,
    checkout: Checkout,
    before: Account,
    apply: Run,
    state: State,
}

static APPLIED: Shared<Applied> = Shared::new(|| {
    let (aws, checkout) = shop();
    let checkout = checkout.with_files(&FILES);
    make_manual_changes(&aws);
    let before = aws.account();

    // An error that only affects a later part's resources mustn't fail the earlier parts.
    let apply = checkout.init().run(&["apply", "-auto-approve"]);
    apply.require_plan();

    Applied {
        aws,
        state: checkout.state(),
        checkout,
        before,
        apply,
    }
});

/// The apply after another round of manual changes.
static APPLIED_AGAIN: Shared<Run> = Shared::new(|| {
    let applied = APPLIED.get();
    let aws = &applied.aws;

    let group = applied.apply.object(Kind::SecurityGroup, GROUP);
    aws.open_port(&group.id, 3389, "0.0.0.0/0");
    applied.apply.object(Kind::LogGroup, LOGS);
    aws.set_retention(LOGS, 1);
    aws.put_parameter(RELEASE, "v8", "Edited by hand");
    if applied
        .state
        .instance(applied.before.get(Kind::Bucket, BUCKET))
        .is_some()
    {
        aws.tag_bucket(BUCKET, &[("Team", "marketing")]);
        aws.block_public_access(BUCKET, &[]);
    }

    let apply = applied.checkout.run(&["apply", "-auto-approve"]);
    apply.called("an apply that follows more manual changes")
});

#[test]
fn drift_ssh_is_closed_and_the_other_rules_are_kept() {
    up_to_step(1);
    let rules = "tcp 443 from 0.0.0.0/0, tcp 8443 from 10.20.0.0/16";
    after_each_apply(|apply, _| apply.expect(Kind::SecurityGroup, GROUP, "ingress rules", rules));
}

#[test]
fn drift_the_auditors_retention_is_adopted() {
    up_to_step(1);
    let log_group = APPLIED.get().before.get(Kind::LogGroup, LOGS);
    after_each_apply(|apply, _| apply.expect_unchanged(log_group));
}

#[test]
fn drift_only_the_value_of_the_release_is_left_to_the_pipeline() {
    up_to_step(1);
    after_each_apply(|apply, round| {
        apply.expect(Kind::Parameter, RELEASE, "value", ["v7", "v8"][round]);
        apply.expect(Kind::Parameter, RELEASE, "description", DESCRIPTION);
    });
}

#[test]
fn import_adopts_the_bucket_as_it_is() {
    up_to_step(2);
    expect_imported(Kind::Bucket);
}

#[test]
fn import_adopts_the_public_access_block_as_it_is() {
    up_to_step(2);
    expect_imported(Kind::PublicAccessBlock);
}

#[test]
fn refactoring_keeps_the_vpc_the_other_subnets_and_the_security_group() {
    up_to_step(3);
    let Applied { before, apply, .. } = APPLIED.get();

    apply.expect_unchanged(before.get(Kind::Vpc, "shop"));
    for zone in [ZONES[0], ZONES[2]] {
        apply.expect_unchanged(before.get(Kind::Subnet, &format!("shop-{zone}")));
    }

    let group = before.get(Kind::SecurityGroup, GROUP);
    if apply.object(Kind::SecurityGroup, GROUP).id != group.id {
        apply.fail(&format!("{group} has been replaced"), "aws_security_group");
    }
    apply.require_success();
}

#[test]
fn refactoring_leaves_one_vpc_and_no_subnet_in_eu_west_1b() {
    up_to_step(3);
    let apply = &APPLIED.get().apply;
    apply.object(Kind::Vpc, "shop");

    let subnets = apply.account.objects.iter();
    let subnets = subnets.filter(|object| object.kind == Kind::Subnet);
    let mut zones = Vec::from_iter(subnets.map(|subnet| subnet.settings["zone"].as_str()));
    zones.sort();
    if zones != [ZONES[0], ZONES[2]] {
        let problem = format!("the subnets are in the zones {zones:?}");
        apply.fail(&problem, "aws_subnet");
    }
}

#[test]
fn refactoring_puts_the_network_in_a_module_and_keys_the_subnets_by_zone() {
    up_to_step(3);
    let Applied { apply, state, .. } = APPLIED.get();

    let subnets = [ZONES[0], ZONES[2]].map(|it| apply.object(Kind::Subnet, &format!("shop-{it}")));
    for object in [apply.object(Kind::Vpc, "shop"), subnets[0], subnets[1]] {
        let Some(instance) = state.instance(object) else {
            apply.fail(&format!("the state doesn't track {object}"), &object.id);
        };

        let address = instance.address();
        assert!(
            !instance.module.is_empty(),
            "{object} isn't in a module. Its address is {address}"
        );
        if let Some(zone) = object.settings.get("zone") {
            assert!(
                instance.key == *zone,
                "{object} doesn't have the key \"{zone}\". Its address is {address}"
            );
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let (aws, checkout) = shop();

    // Complete the state, so that `plan -refresh-only` shows nothing but the manual changes.
    checkout.write("main.tf", "provider \"aws\" {}");
    let refresh = checkout
        .init()
        .run(&["apply", "-refresh-only", "-auto-approve"]);
    refresh.require_success();
    make_manual_changes(&aws);

    checkout.with_files(&FILES).serve(
        "The emulated AWS account has the shop, with a year of manual changes.",
        &[],
        &[
            "lab terraform init",
            "lab terraform state list",
            "lab terraform plan",
        ],
    );
}

fn up_to_step(step: usize) {
    require_steps(&["main.tf"; 3][..step]);
}

/// Calls `check` with each apply and its index.
fn after_each_apply(check: impl Fn(&Run, usize)) {
    let first = &APPLIED.get().apply;
    check(first, 0);

    // After an error in a later part, which that part's tests report, there may be no valid plan.
    if first.status == 0 {
        check(APPLIED_AGAIN.get(), 1);
    }
}

fn expect_imported(kind: Kind) {
    let applied = APPLIED.get();

    let object = applied.before.get(kind, BUCKET);
    if applied.state.instance(object).is_none() {
        let problem = format!("the state doesn't track {object}");
        applied.apply.fail(&problem, kind.resource_type());
    }
    after_each_apply(|apply, _| apply.expect_unchanged(object));
}

/// Creates what the stub describes, and a directory with its state.
fn shop() -> (Aws, Checkout) {
    let aws = Aws::empty();
    let vpc_id = aws.create_vpc("shop", "10.0.0.0/16");
    for (index, zone) in ZONES.iter().enumerate() {
        let cidr = format!("10.0.{index}.0/24");
        aws.create_subnet(&format!("shop-{zone}"), &vpc_id, zone, &cidr);
    }
    let group_id = aws.create_security_group(GROUP, &vpc_id);
    aws.open_port(&group_id, 443, "0.0.0.0/0");
    aws.create_log_group(LOGS, 14);
    aws.put_parameter(RELEASE, "v1", DESCRIPTION);

    let account = aws.account();
    let subnets = ZONES.map(|zone| account.get(Kind::Subnet, &format!("shop-{zone}")));
    let state = State::file(&[
        ("main", &[account.get(Kind::Vpc, "shop")]),
        ("private", &subnets),
        ("api", &[account.get(Kind::SecurityGroup, GROUP)]),
        ("api", &[account.get(Kind::LogGroup, LOGS)]),
        ("release", &[account.get(Kind::Parameter, RELEASE)]),
    ]);

    let checkout = Checkout::new(&aws);
    checkout.write("terraform.tfstate", &state);
    (aws, checkout)
}

fn make_manual_changes(aws: &Aws) {
    let group_id = aws.account().get(Kind::SecurityGroup, GROUP).id.clone();
    aws.open_port(&group_id, 22, "0.0.0.0/0");
    aws.open_port(&group_id, 8443, "10.20.0.0/16");
    aws.set_retention(LOGS, 400);
    aws.put_parameter(RELEASE, "v7", DESCRIPTION);

    aws.create_bucket(BUCKET);
    aws.put_object(BUCKET, "invoice-1001.pdf", "%PDF");
    aws.tag_bucket(BUCKET, &[("Team", "billing"), ("Retention", "10y")]);
    let all_settings = [
        "BlockPublicAcls",
        "BlockPublicPolicy",
        "IgnorePublicAcls",
        "RestrictPublicBuckets",
    ];
    aws.block_public_access(BUCKET, &all_settings);
}

use std::process::Command;

use terraform_lab::{Aws, Checkout, Kind, Run, Shared, State, require_steps};

const SERVICES: [&str; 2] = ["orders", "billing"];
const RULES: [(u16, &str); 2] = [(443, "0.0.0.0/0"), (9090, "10.0.0.0/16")];

struct Applied {
    aws: Aws,
    checkout: Checkout,
    apply: Run,
    state: State,
    /// The times before and after the apply.
    times: [String; 2],
}

static APPLIED: Shared<Applied> = Shared::new(|| {
    let aws = Aws::empty();
    let checkout = checkout(&aws);

    let start = now();
    let apply = checkout.init().run(&["apply", "-auto-approve"]);
    apply.require_success();

    Applied {
        aws,
        state: checkout.state(),
        checkout,
        apply,
        times: [start, now()],
    }
});

static PLANNED_AGAIN: Shared<&Applied> = Shared::new(|| {
    let applied = APPLIED.get();

    let plan = applied.checkout.run(&["plan", "-detailed-exitcode"]);
    plan.called("the second plan").require_empty_plan();
    applied
});

#[test]
fn apply_creates_everything_for_both_services() {
    up_to_step(1);
    let Applied { apply, times, .. } = APPLIED.get();
    let vpc = apply.object(Kind::Vpc, "shop");

    for service in SERVICES {
        let name = format!("shop-{service}");
        apply.expect(Kind::Subnet, &name, "VPC", &vpc.id);
        apply.expect(Kind::SecurityGroup, &name, "VPC", &vpc.id);
        expect_rules(apply, service);

        let log_group = format!("/shop/{service}");
        apply.expect(Kind::LogGroup, &log_group, "retention", "30 days");

        let parameter = apply.object(Kind::Parameter, &format!("/shop/{service}/created-at"));
        let time = &parameter.settings["value"];
        if !(&times[0]..=&times[1]).contains(&time) {
            let problem = format!("{parameter} doesn't have the time of its creation");
            apply.fail(&problem, &parameter.name);
        }
    }
}

#[test]
fn apply_gives_each_service_its_own_module_instance() {
    up_to_step(1);
    let Applied { apply, state, .. } = APPLIED.get();

    let modules = SERVICES.map(|service| {
        let subnet = apply.object(Kind::Subnet, &format!("shop-{service}"));
        let group = apply.object(Kind::SecurityGroup, &format!("shop-{service}"));
        let log_group = apply.object(Kind::LogGroup, &format!("/shop/{service}"));
        let parameter = apply.object(Kind::Parameter, &format!("/shop/{service}/created-at"));

        [subnet, group, log_group, parameter].map(|object| {
            let module = state.instance(object).map_or("", |it| &it.module);
            assert!(!module.is_empty(), "{object} wasn't created by the module");
            module
        })
    });
    assert!(
        modules[0].iter().all(|it| !modules[1].contains(it)),
        "one instance of the module has objects of both services"
    );
}

#[test]
fn apply_outputs_the_subnet_ids() {
    up_to_step(1);
    let Applied { apply, state, .. } = APPLIED.get();
    let output = state.output("subnet_ids");
    assert!(
        output.is_object(),
        "there is no output `subnet_ids` that is a map"
    );

    for service in SERVICES {
        let subnet = apply.object(Kind::Subnet, &format!("shop-{service}"));
        assert!(
            output[service] == subnet.id,
            "the output `subnet_ids` doesn't map \"{service}\" to the ID of {subnet}"
        );
    }
}

#[test]
fn second_plan_is_empty() {
    up_to_step(2);
    PLANNED_AGAIN.get();
}

#[test]
fn second_apply_restores_deleted_rules_and_changes_nothing_else() {
    up_to_step(2);
    let applied = PLANNED_AGAIN.get();
    expect_rules(&applied.apply, "orders");

    let group = applied.apply.object(Kind::SecurityGroup, "shop-orders");
    for (port, cidr) in RULES {
        applied.aws.close_port(&group.id, port, cidr);
    }

    let apply = applied.checkout.run(&["apply", "-auto-approve"]);
    let apply = apply.called("an apply that follows the deletion of two rules");
    apply.require_success();
    for object in &applied.apply.account.objects {
        apply.expect_unchanged(object);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    checkout(&Aws::empty()).serve(
        "The emulated AWS account is empty.",
        &[],
        &[
            "lab terraform init",
            "lab terraform apply",
            "lab terraform plan",
        ],
    );
}

fn up_to_step(step: usize) {
    require_steps(&["main.tf", "service.tf"][..step]);
}

fn checkout(aws: &Aws) -> Checkout {
    Checkout::new(aws).with_files(&["main.tf", "modules/service/service.tf"])
}

fn expect_rules(apply: &Run, service: &str) {
    let rules = RULES.map(|(port, cidr)| format!("tcp {port} from {cidr}"));
    let group = format!("shop-{service}");
    apply.expect(
        Kind::SecurityGroup,
        &group,
        "ingress rules",
        &rules.join(", "),
    );
}

/// Returns the time in the format of `timestamp()`, which sorts chronologically.
fn now() -> String {
    let mut date = Command::new("date");
    let output = date.args(["-u", "+%Y-%m-%dT%H:%M:%SZ"]).output().unwrap();
    String::from_utf8_lossy(&output.stdout).trim().into()
}

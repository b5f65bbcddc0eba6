use serde_json::json;
use terraform_lab::{Aws, Checkout, Kind, Object, Run, Shared, State, require_steps};

const BUCKET: &str = "shop-terraform-state";
const PROD_LOGS: &str = "/shop/prod/api";
const STAGING_LOGS: &str = "/shop/staging/api";
const PROD_LOCK_ID: &str = "3f6d2a9c-51b7-4e08-9c34-7a1e5d0b8f62";
const STAGING_LOCK_ID: &str = "b84c07e1-2d95-4a6f-8b13-c9f04e7a5d28";

/// An environment whose state is in the bucket.
struct Environment {
    aws: Aws,
    /// Its VPC and its log group.
    objects: [Object; 2],
    key: String,
}

// Each step of the scenario continues the previous one.

static MIGRATED: Shared<(Environment, Checkout)> = Shared::new(|| {
    let (aws, objects) = production();
    let laptop = with_configuration(Checkout::with_script(&aws, "migrate.sh"));
    laptop.write("terraform.tfstate", &local_state(&objects));

    let migrate = laptop.run_script(&[]);
    migrate.require_success();
    let prod = Environment::find(&aws, &migrate, objects);
    prod.expect_intact(&migrate);
    (prod, laptop)
});

static PROD_LOCKED: Shared<&Environment> = Shared::new(|| {
    let (prod, laptop) = MIGRATED.get();
    prod.lock(PROD_LOCK_ID);

    let plan = laptop.run(&["plan", "-var-file=prod.tfvars"]);
    if !plan.was_locked_out() {
        plan.require_success();
        plan.fail_because_it("ran although someone else held the lock of production's state");
    }
    prod
});

static STAGING_DEPLOYED: Shared<(Environment, Checkout)> = Shared::new(|| {
    let prod = PROD_LOCKED.get();
    let ci = with_configuration(Checkout::with_script(&prod.aws, "deploy.sh"));

    let deploy = ci.run_script(&["staging"]);
    let deploy = deploy.called("`deploy.sh staging`, in a fresh clone while prod is locked,");
    deploy.require_success();
    prod.expect_intact(&deploy);
    prod.expect_locked(&deploy);
    deploy.expect(Kind::LogGroup, STAGING_LOGS, "retention", "7 days");

    let objects = [
        deploy.object(Kind::Vpc, "shop-staging").clone(),
        deploy.object(Kind::LogGroup, STAGING_LOGS).clone(),
    ];
    (Environment::find(&prod.aws, &deploy, objects), ci)
});

static LOCK_RESPECTED: Shared<()> = Shared::new(|| {
    let (staging, ci) = STAGING_DEPLOYED.get();
    let prod = PROD_LOCKED.get();

    let deploy = ci.run_script(&["prod"]);
    let deploy = deploy.called("`deploy.sh prod`, after staging and while prod is locked,");
    prod.expect_locked(&deploy);
    if deploy.status == 0 {
        deploy.fail_because_it("exited with status 0");
    }
    prod.expect_intact(&deploy);
    staging.expect_intact(&deploy);
});

static BOTH_REDEPLOYED: Shared<[&Environment; 2]> = Shared::new(|| {
    LOCK_RESPECTED.get();
    let (staging, ci) = STAGING_DEPLOYED.get();
    let prod = *PROD_LOCKED.get();
    prod.aws.delete_object(BUCKET, &prod.lock_key());

    for (name, log_group) in [("prod", PROD_LOGS), ("staging", STAGING_LOGS)] {
        // A deployment has to repair this.
        prod.aws.set_retention(log_group, 1);

        let deploy = ci.run_script(&[name]);
        let deploy = deploy.called(&format!(
            "`deploy.sh {name}`, in an earlier job's directory,"
        ));
        deploy.require_success();
        prod.expect_intact(&deploy);
        staging.expect_intact(&deploy);
    }
    [prod, staging]
});

static TYPO_REJECTED: Shared<[&Environment; 2]> = Shared::new(|| {
    let [prod, staging] = *BOTH_REDEPLOYED.get();
    let (_, ci) = STAGING_DEPLOYED.get();
    let keys = prod.aws.keys(BUCKET);

    let deploy = ci.run_script(&["prd"]);
    if deploy.status == 0 {
        deploy.fail_because_it("exited with status 0");
    }
    if prod.aws.keys(BUCKET) != keys {
        deploy.fail_because_it("failed, but only after it had created a state in the bucket");
    }
    [prod, staging]
});

#[test]
fn migrate_moves_the_state_to_the_bucket() {
    up_to_step(2);
    MIGRATED.get();
}

#[test]
fn migrate_turns_on_locking() {
    up_to_step(2);
    PROD_LOCKED.get();
}

#[test]
fn deploy_gives_staging_its_own_state() {
    up_to_step(3);
    STAGING_DEPLOYED.get();
}

#[test]
fn deploy_fails_while_its_environment_is_locked() {
    up_to_step(3);
    LOCK_RESPECTED.get();
}

#[test]
fn deploy_switches_between_the_environments() {
    up_to_step(3);
    BOTH_REDEPLOYED.get();
}

#[test]
fn deploy_rejects_an_unknown_environment() {
    up_to_step(3);
    TYPO_REJECTED.get();
}

#[test]
fn unlock_removes_only_the_lock_with_the_given_id() {
    up_to_step(4);
    let [prod, staging] = *TYPO_REJECTED.get();
    let ci = with_configuration(Checkout::with_script(&prod.aws, "unlock.sh"));
    prod.lock(PROD_LOCK_ID);
    staging.lock(STAGING_LOCK_ID);

    let unlock = ci.run_script(&["staging", PROD_LOCK_ID]);
    let unlock = unlock.called("`unlock.sh staging`, with the ID of prod's lock,");
    staging.expect_locked(&unlock);
    prod.expect_locked(&unlock);
    if unlock.status == 0 {
        unlock.fail_because_it("exited with status 0");
    }

    for (name, environment, id) in [
        ("staging", staging, STAGING_LOCK_ID),
        ("prod", prod, PROD_LOCK_ID),
    ] {
        let unlock = ci.run_script(&[name, id]);
        let unlock = unlock.called(&format!("`unlock.sh {name}`, with the right ID,"));
        unlock.require_success();
        if environment.is_locked() {
            unlock.fail_because_it("didn't remove the lock");
        }
        if name == "staging" {
            prod.expect_locked(&unlock);
        }
        prod.expect_intact(&unlock);
        staging.expect_intact(&unlock);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let (aws, objects) = production();
    let laptop = with_configuration(Checkout::new(&aws));
    laptop.write("terraform.tfstate", &local_state(&objects));

    laptop.serve(
        "The emulated AWS account has production and the empty bucket. The state is still local.",
        &["migrate.sh", "deploy.sh", "unlock.sh"],
        &[
            "lab migrate.sh",
            "lab terraform state list",
            "lab deploy.sh staging",
        ],
    );
}

fn up_to_step(step: usize) {
    require_steps(&["backend.tf", "migrate.sh", "deploy.sh", "unlock.sh"][..step]);
}

impl Environment {
    /// Finds the state that tracks `objects`.
    fn find(aws: &Aws, run: &Run, objects: [Object; 2]) -> Self {
        Self {
            aws: aws.clone(),
            key: only_state_of(aws, run, &objects),
            objects,
        }
    }

    /// Expects its objects to be unchanged, without copies, and tracked only by its own state.
    fn expect_intact(&self, run: &Run) {
        for object in &self.objects {
            run.expect_unchanged(object);
            run.object(object.kind, &object.name);
        }
        if only_state_of(&self.aws, run, &self.objects) != self.key {
            run.fail_because_it(&format!("moved the state of {}", self.objects[0]));
        }
    }

    fn lock_key(&self) -> String {
        format!("{}.tflock", self.key)
    }

    /// Takes the lock, as a job on another machine would.
    fn lock(&self, id: &str) {
        let lock = json!({
            "ID": id,
            "Operation": "OperationTypeApply",
            "Who": "ci@runner-7",
            "Version": "1.10.0",
            "Created": "2026-01-05T09:30:00Z",
            "Path": format!("{BUCKET}/{}", self.key),
        });
        self.aws
            .put_object(BUCKET, &self.lock_key(), &lock.to_string());
    }

    fn is_locked(&self) -> bool {
        self.aws.keys(BUCKET).contains(&self.lock_key())
    }

    fn expect_locked(&self, run: &Run) {
        if !self.is_locked() {
            run.fail_because_it("removed a lock that another job held");
        }
    }
}

/// Returns the key of the only state in the bucket that tracks `objects`.
fn only_state_of(aws: &Aws, run: &Run, objects: &[Object]) -> String {
    let mut keys = aws.keys(BUCKET);
    keys.retain(|key| {
        let state = State::parse(&aws.get_object(BUCKET, key));
        objects.iter().all(|it| state.instance(it).is_some())
    });

    let how_many = match &keys[..] {
        [key] => return key.clone(),
        [] => "no state",
        _ => "more than one state",
    };
    run.fail_because_it(&format!(
        "left {how_many} in the bucket that tracks {}",
        objects[0]
    ))
}

/// Creates production and the empty bucket.
fn production() -> (Aws, [Object; 2]) {
    let aws = Aws::empty();
    aws.create_vpc("shop-prod", "10.0.0.0/16");
    aws.create_log_group(PROD_LOGS, 365);
    aws.create_bucket(BUCKET);

    let account = aws.account();
    let objects = [
        account.get(Kind::Vpc, "shop-prod").clone(),
        account.get(Kind::LogGroup, PROD_LOGS).clone(),
    ];
    (aws, objects)
}

fn local_state([vpc, log_group]: &[Object; 2]) -> String {
    State::file(&[("main", &[vpc]), ("api", &[log_group])])
}

fn with_configuration(checkout: Checkout) -> Checkout {
    checkout.write("main.tf", include_str!("main.tf"));
    checkout.write("prod.tfvars", include_str!("prod.tfvars"));
    checkout.write("staging.tfvars", include_str!("staging.tfvars"));
    checkout.with_files(&["backend.tf"])
}

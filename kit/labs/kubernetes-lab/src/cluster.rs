//! One scenario on the cluster.

use std::fs;
use std::sync::{Mutex, MutexGuard, OnceLock};

use bash_runner::{Run, Shell};
use serde_json::{Value, json};
use subprocess::lock;

use crate::access::{self, Permission};
use crate::api::expect;
use crate::control_plane::ControlPlane;
use crate::kinds::{DEPLOYMENT, Kind, SERVICE_ACCOUNT};
use crate::kubectl::first_error;
use crate::objects::text;
use crate::settle::{TIME_LIMIT, settle};
use crate::{NAMESPACE, State, clock, manifest};

/// The exclusive use of the cluster. A test can only have one at a time.
pub struct Cluster {
    pub(crate) plane: &'static ControlPlane,
    provided: Vec<Value>,
    _turn: MutexGuard<'static, ()>,
}

impl Cluster {
    /// Empties the cluster, creates the objects in the YAML text `provided`, and waits for their pods.
    pub fn new(provided: &str) -> Self {
        static TURN: Mutex<()> = Mutex::new(());
        static PLANE: OnceLock<ControlPlane> = OnceLock::new();

        let cluster = Self {
            _turn: lock(&TURN),
            plane: PLANE.get_or_init(ControlPlane::connect),
            provided: manifest::parse(provided).expect("the scenario is valid YAML"),
        };
        clock::stop(cluster.plane);
        cluster.plane.reset();

        for object in &cluster.provided {
            let kind = Kind::writable(text(&object["kind"])).expect("the scenario has known kinds");
            expect(cluster.plane.api.post(&kind.path(), object));
        }
        settle(cluster.plane);
        cluster
    }

    /// Runs `kubectl apply` on one of the learner's files, and returns the state that follows.
    ///
    /// # Panics
    /// Panics with kubectl's error if the file is rejected.
    #[track_caller]
    pub fn apply(&self, file: &str) -> State {
        if let Err(error) = self.try_apply(file, learner_files::read(file)) {
            panic!("{error}");
        }
        self.state()
    }

    pub(crate) fn try_apply(&self, file: &str, source: &str) -> Result<(), String> {
        manifest::screen(file, source, &self.provided)?;
        let kubectl = &self.plane.kubectl;
        fs::write(kubectl.home().join(file), source).expect("the tests can write a temporary file");

        // Otherwise, a pod could start with or without a ConfigMap that comes later in the file.
        let _paused = self.plane.kubelet.pause();
        let output = kubectl.run(&["apply", "-f", file]);
        if output.succeeded() {
            return Ok(());
        }

        let error = output.stderr.trim_end();
        sim_common::kubectl::blame(source, error);
        Err(format!("`{}` failed\n{error}", output.command))
    }

    /// Waits until nothing changes anymore, and returns the result.
    pub fn state(&self) -> State {
        State::read(self.plane)
    }

    /// Rolls out an image, as an earlier release would have.
    pub fn release(&self, deployment: &str, container: &str, image: &str) {
        let containers = json!([{"name": container, "image": image}]);
        let patch = json!({"spec": {"template": {"spec": {"containers": containers}}}});
        expect(
            self.plane
                .api
                .patch(&DEPLOYMENT.path_of(deployment), &patch),
        );
        self.finish_rollout();
    }

    /// Gives one of the learner's scripts a `kubectl` for this cluster. From then on, a rollout takes
    /// 30 seconds on a simulated clock, which only advances while the script waits.
    pub fn connect(&self, shell: &mut Shell) {
        clock::start(self.plane, shell);
        shell.allow(TIME_LIMIT);
    }

    /// Skips to the result of a rollout that a script didn't wait for.
    pub fn finish_rollout(&self) {
        clock::finish_rollout(self.plane);
    }

    /// Checks that a script has waited for the result of the rollout that it started.
    #[track_caller]
    pub fn expect_waited(&self, run: &Run) {
        if let Some(why) = clock::shortfall(self.plane) {
            let seconds = clock::ROLLOUT.as_secs();
            let problem = format!("didn't wait for a rollout that takes {seconds} seconds\n{why}");
            run.require(false, &problem);
        }
    }

    /// Checks that a service account can run a kubectl command, whose words are separated by spaces.
    #[track_caller]
    pub fn expect_allowed(&self, account: &str, command: &str) {
        self.require_account(account);
        settle(self.plane);

        let user = format!("--as=system:serviceaccount:{NAMESPACE}:{account}");
        let args = Vec::from_iter(command.split(' ').chain([user.as_str()]));
        if let Some(error) = first_error(&self.plane.kubectl, &args) {
            panic!("`kubectl {command}` fails for {account}\n{error}");
        }
    }

    /// Returns everything that the namespace's roles let a service account do.
    pub fn permissions(&self, account: &str) -> Vec<Permission> {
        self.require_account(account);
        access::permissions(&self.plane.api, account)
    }

    /// Returns the names of the users and groups that have been granted a role. The name of a
    /// service account is `system:serviceaccount:NAMESPACE:NAME`.
    pub fn role_subjects(&self) -> Vec<String> {
        access::subjects(&self.plane.api)
    }

    /// Checks that a service account exists, and waits until its roles are in effect.
    fn require_account(&self, account: &str) {
        if let Err(rejection) = self.plane.api.get(&SERVICE_ACCOUNT.path_of(account)) {
            panic!(
                "`kubectl get serviceaccount {account}` failed\n{}",
                rejection.message
            );
        }
        access::wait_for_authorizer(&self.plane.api);
    }

    /// Applies those of the learner's `files` that are valid, prints `situation` and `commands`, and
    /// keeps the nodes running until `backlings serve` stops.
    #[track_caller]
    pub fn serve(&self, files: &[&str], situation: &str, commands: &[&str]) -> ! {
        for file in files {
            match self.try_apply(file, learner_files::read(file)) {
                Ok(()) => println!("Applied {file}."),
                Err(error) if error.starts_with("not yet implemented") => {}
                Err(error) => println!("{error}"),
            }
        }

        settle(self.plane);
        tool_runner::serve(&[&self.plane.kubectl], situation, commands)
    }
}

//! Follows `doctor`'s commands, and checks what it says about stand-ins for the labs' programs.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::fixture::{bin, project};
use crate::support::programs::succeeds;
use crate::support::scripts::{path_with, write_script};
use crate::support::{TestProject, assert_has, stdout, write};

/// A new account, whose `PATH` only has the stand-ins.
struct Account(TestProject);

impl Account {
    fn new() -> Self {
        let account = Self(project());
        fs::create_dir(account.home()).unwrap();
        // For root, a private home directory would move the installation to `/opt`.
        fs::set_permissions(account.home(), Permissions::from_mode(0o755)).unwrap();
        account
    }

    fn home(&self) -> PathBuf {
        self.0.path().join("my home")
    }

    fn install(&self, name: &str, script: &str) {
        write_script(&bin(&self.0).join(name), script);
    }

    fn doctor(&self, format: &str) -> Command {
        let mut doctor = self.0.command(&["doctor", "--format", format]);
        doctor.env("HOME", self.home()).env("PATH", bin(&self.0));
        doctor.env_remove("BACKLINGS_SERVER_PATH");
        doctor.env_remove("TF_PLUGIN_CACHE_DIR");
        doctor
    }

    fn findings(&self) -> Vec<Value> {
        let output = self.doctor("json").output().unwrap();
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        report["findings"].as_array().unwrap().clone()
    }

    #[track_caller]
    fn assert_finding(&self, name: &str, state: &str, detail: &str) {
        let findings = self.findings();
        let finding = findings.iter().find(|it| it["name"] == name).unwrap();
        assert_eq!(finding["state"], state, "{finding:#}");
        assert_has(finding["detail"].as_str().unwrap(), detail);
    }

    /// Runs the lines that `doctor` prints after a product's remedy.
    fn paste_commands(&self, product: &str) {
        let text = stdout(&self.doctor("text").output().unwrap());
        let is_other = |line: &&str| line.split_whitespace().nth(1) != Some(product);
        let after_remedy = text.lines().skip_while(is_other).skip(2);
        let commands = Vec::from_iter(after_remedy.take_while(|line| line.starts_with(' ')));

        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", &commands.join("\n")]);
        shell.env("HOME", self.home());
        shell.env("PATH", path_with(&bin(&self.0)));
        succeeds(shell);
    }

    /// Installs OpenTofu and the provider as conda does, and a Moto whose Python reports `version`.
    fn install_terraform(&self, provider: &str, moto_version: &str) {
        self.install("tofu", "echo OpenTofu v1.11.5");
        write_provider(&self.0.path().join("plugins"), provider);

        let python = self.0.path().join("elsewhere/python3");
        write_script(&python, &format!("echo {moto_version}"));
        self.install("moto_server", "");
        let script = format!("#!/usr/bin/env {}\n", python.display());
        write(&bin(&self.0).join("moto_server"), &script);
    }
}

fn write_provider(plugin_dir: &Path, script: &str) {
    let version = plugin_dir.join("registry.opentofu.org/hashicorp/aws/6.46.0");
    for platform in ["linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64"] {
        let path = version.join(platform).join("terraform-provider-aws");
        write_script(&path, script);
    }
}

#[test]
fn pasted_commands_install_the_archives_ahead_of_the_path() {
    let account = Account::new();
    account.install("prometheus", "echo prometheus, version 2.31.2");
    account.assert_finding("Prometheus", "optional", "2.31.2, but 2.42.0");

    let archives = account.0.path().join("archives");
    for name in ["prometheus/prometheus", "prometheus/promtool"] {
        write_script(&archives.join(name), "echo version 3.5.3");
    }
    for name in ["alertmanager/alertmanager", "alertmanager/amtool"] {
        write_script(&archives.join(name), "echo version 0.33.1");
    }
    let curl = format!(r#"file=${{2##*/}}; tar -czf - -C {archives:?} "${{file%%-*}}""#);
    account.install("curl", &curl);
    account.paste_commands("Prometheus");

    account.install("prometheus", "echo prometheus, version 3.9.0");
    account.assert_finding("Prometheus", "good", "3.5.3, ");
}

#[test]
fn pasted_commands_install_opentofu_moto_and_the_provider() {
    let account = Account::new();
    let environment = account.0.path().join("environment");
    let registry = account.0.path().join("registry");
    write_provider(&registry, "");

    let tofu = format!(
        r#"[ "$2" = init ] || {{ echo OpenTofu v1.11.5; exit; }}
        cd "${{1#-chdir=}}" && grep -q 6.46.0 main.tf.json && mkdir .terraform &&
        cp -R {registry:?} .terraform/providers"#
    );
    write_script(&environment.join("bin/tofu"), &tofu);
    write_script(&environment.join("bin/python"), "echo 5.2.7");
    write_script(&environment.join("bin/moto_server"), "");
    let micromamba = format!(r#"mkdir -p "$4" && cp -R {environment:?}/bin "$4""#);
    account.install("micromamba", &micromamba);
    account.install("terraform", "echo Terraform v1.15.5");

    account.paste_commands("Terraform");
    account.assert_finding("Terraform", "good", "labs/terraform/bin/tofu");
}

#[test]
fn micromamba_comes_before_the_commands_that_need_it() {
    let account = Account::new();
    let findings = account.findings();
    let first = findings.iter().find(|it| it["commands"].is_array());
    assert_eq!(first.unwrap()["name"], "micromamba");

    account.install("curl", r#"mkdir -p "${4%/*}" && : >"$4""#);
    account.paste_commands("micromamba");
    let text = stdout(&account.doctor("text").output().unwrap());
    assert_has(&text, "~/.local/share/backlings/labs/micromamba create");
    assert!(!text.contains("Install it first"), "{text}");
}

#[test]
fn doctor_warns_if_the_search_path_would_hide_an_installation() {
    let account = Account::new();
    let mut doctor = account.doctor("text");
    doctor.env("BACKLINGS_SERVER_PATH", "");
    assert_has(
        &stdout(&doctor.output().unwrap()),
        "unset BACKLINGS_SERVER_PATH",
    );
}

#[test]
fn a_program_that_fails_without_the_home_directory_is_quoted() {
    let account = Account::new();
    write(&account.home().join(".tool-versions"), "");
    let shim = r#"[ -f "$HOME/.tool-versions" ] || { echo no version is chosen >&2; exit 126; }"#;
    account.install("tofu", shim);
    account.assert_finding("Terraform", "optional", "no version is chosen");
}

#[test]
fn etcd_gets_the_variable_that_it_needs_on_arm() {
    let account = Account::new();
    for name in ["apiserver", "controller-manager", "scheduler"] {
        account.install(&format!("kube-{name}"), "echo v1.34.3");
    }
    account.install("kubectl", "echo v1.34.3");
    account.install("openssl", "echo OpenSSL 3.0.0");
    account.install("etcd", r#"[ "$ETCD_UNSUPPORTED_ARCH" ] && echo 3.4.16"#);
    account.assert_finding("Kubernetes", "good", "1.34.3");
}

#[test]
fn motos_version_comes_from_its_own_python() {
    let account = Account::new();
    account.install_terraform("", "5.1.1");
    account.assert_finding("Terraform", "optional", "5.1.1, but 5.2.0");
}

#[test]
fn the_provider_is_found_next_to_opentofu_and_has_to_run() {
    let account = Account::new();
    account.install("terraform", "echo Terraform v1.11.4");
    account.install_terraform("echo fatal error: out of memory >&2; exit 2", "5.2.7");
    account.assert_finding("Terraform", "optional", "fatal error: out of memory");

    account.install_terraform("", "5.2.7");
    account.assert_finding("Terraform", "good", "1.11.4");
}

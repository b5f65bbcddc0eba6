use std::fs;

use subprocess::TempDir;

use super::{CommandScreen, screen_directory};

/// Returns a root module whose `main.tf` has `text`, in which `;` represents a newline.
fn root_module(text: &str) -> TempDir {
    let dir = TempDir::create();
    fs::create_dir_all(dir.path().join("modules/child")).unwrap();
    fs::write(dir.path().join("main.tf"), text.replace(';', "\r\n")).unwrap();
    dir
}

fn rejection(dir: &TempDir) -> String {
    screen_directory(dir.path()).unwrap_err().into_message()
}

/// Screens a command line, which may start with variables.
fn screen(screen: &mut CommandScreen, line: &str) -> Result<String, String> {
    let words = line.split(' ').map(String::from);
    let (variables, args): (Vec<_>, Vec<_>) = words.partition(|word| word.starts_with("TF_"));
    Ok(screen.screen(&variables, &args)?.join(" "))
}

#[test]
fn an_ordinary_configuration_is_allowed() {
    let dir = root_module(
        "\u{feff}terraform {;required_version = \">= 1.10\";\
         required_providers {;aws = { source = \"hashicorp/aws\", \"version\" = \"~> 6.0\" };};\
         backend \"s3\" {;bucket = \"a\";use_lockfile = true;};};\
         provider \"aws\" {;region = \"eu-west-1\";default_tags {;tags = { a = 1 };};};\
         data \"aws_vpc\" \"a\" {;filter {;name = \"b\";};};\
         resource \"aws_security_group\" \"a\" {;dynamic \"ingress\" {;content {};};};\
         module \"a\" {;source = \"./modules/child/\";};\
         check \"a\" {;assert {;condition = true;};};\
         removed {;from = aws_vpc.a;lifecycle {;destroy = false;};};\
         locals {;a = {;for b in c :;b => b;if b;};d = (;e;? 1;: 2;);}",
    );
    screen_directory(dir.path()).unwrap();
}

#[test]
fn whatever_could_reach_a_server_or_start_a_program_is_rejected() {
    for (text, named) in [
        (
            "resource aws_vpc a {;provisioner local-exec {};}",
            "provisioner local-exec",
        ),
        ("resource terraform_data a {;connection {};}", "connection"),
        (
            "resource aws_vpc a {;dynamic provisioner {};}",
            "dynamic provisioner",
        ),
        (
            "removed {;provisioner local-exec {};}",
            "provisioner local-exec",
        ),
        (
            ";resource aws_sns_topic_subscription a {}",
            "resource aws_sns_topic_subscription a",
        ),
        (
            ";data terraform_remote_state a {}",
            "data terraform_remote_state a",
        ),
        ("check a {;data http b {};}", "data http b"),
        (
            ";ephemeral aws_lambda_invocation a {}",
            "ephemeral aws_lambda_invocation a",
        ),
        (";provider google {}", "provider google"),
        ("provider aws {;endpoints {};}", "endpoints"),
        ("provider aws {;assume_role {};}", "assume_role"),
        ("provider aws {;profile = \"a\";}", "profile"),
        (
            "provider aws {;shared_credentials_files = [];}",
            "shared_credentials_files",
        ),
        ("provider aws {;secret_key = \"a\";}", "secret_key"),
        ("provider aws {;alias = \"a\";}", "alias"),
        ("terraform {;cloud {};}", "cloud"),
        ("terraform {;encryption {};}", "encryption"),
        ("terraform {;backend http {};}", "backend http"),
        (
            "terraform { # a;backend s3 { endpoints = {} };}",
            "endpoints",
        ),
        ("terraform {;required_providers { a = \"1\" };}", "a"),
        (
            "terraform {;required_providers { aws = { \"source\" = \"a/aws\" } };}",
            "aws",
        ),
        ("module a {;source = \"a/vpc/aws\";}", "source"),
        ("module a {;source = \"./..\";}", "source"),
        ("module a {;source = \"./${var.a}\";}", "source"),
    ] {
        let message = rejection(&root_module(text));
        let start = format!("main.tf, line 2: `{named}` isn't");
        assert!(message.starts_with(&start), "{text}: {message}");
    }
}

#[test]
fn a_module_is_screened_like_its_caller() {
    let dir = root_module("module a {;source = \"./modules/child\";}");
    let child = "module b {\nsource = \"../..\"\n}\nprovider aws {\nprofile = \"a\"\n}\n";
    fs::write(dir.path().join("modules/child/child.tf"), child).unwrap();

    assert!(rejection(&dir).starts_with("child.tf, line 5: `profile`"));
}

#[test]
fn what_our_parser_might_misread_is_rejected() {
    for text in ["a = <<EOT;EOT;", "a = <<-É;É;", "a = \"$$${b}\"", "a {"] {
        let message = rejection(&root_module(text));
        assert!(message.starts_with("main.tf, line 1: "), "{message}");
    }

    for name in ["a.tf.json", "main.tofu", "main.tofu.json"] {
        let dir = root_module("");
        fs::write(dir.path().join(name), "").unwrap();
        assert!(rejection(&dir).starts_with(name));
    }
}

#[test]
fn flags_are_normalized_and_a_lock_is_never_waited_for() {
    let dir = root_module("");
    let line = "TF_VAR_a=b TF_WORKSPACE=c apply --var d=e -lock-timeout 5m --auto-approve";
    assert_eq!(
        screen(&mut CommandScreen::new(dir.path()), line).unwrap(),
        "apply -var=d=e -auto-approve"
    );
}

#[test]
fn a_command_cannot_bring_in_what_has_not_been_screened() {
    let dir = root_module("");
    fs::write(dir.path().join("good.hcl"), "key = \"a\"\n").unwrap();
    fs::write(dir.path().join("bad.hcl"), "profile = \"a\"\n").unwrap();
    let commands = &mut CommandScreen::new(dir.path());

    for (line, named) in [
        ("test", "`test`"),
        ("providers mirror a", "`providers`"),
        ("init -backend-config endpoint=a", "`endpoint`"),
        ("init --backend-config=bad.hcl", "`profile`"),
        ("apply -auto-approve saved", "didn't save saved"),
        ("apply -state=/a/terraform.tfstate", "-state must"),
        ("TF_CLI_ARGS=-chdir=a plan", "TF_CLI_ARGS"),
        ("TF_DATA_DIR=../a plan", "TF_DATA_DIR"),
    ] {
        let reason = screen(commands, line).unwrap_err();
        assert!(reason.contains(named), "{line}: {reason}");
    }

    for line in [
        "init -backend-config=key=a -backend-config good.hcl",
        "plan -out saved",
        "apply ./saved",
    ] {
        screen(commands, line).unwrap();
    }

    fs::write(dir.path().join("later.tf"), "provider google {}\n").unwrap();
    assert!(screen(commands, "plan").unwrap_err().contains("later.tf"));
}

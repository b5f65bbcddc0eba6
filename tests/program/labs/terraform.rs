//! Checks that a Terraform lab can't be pointed at another server by accident.

use std::fs;
use std::process::Command;

use super::fixture::{lab, result};
use crate::support::decoy::Decoy;
use crate::support::installers::with_servers;
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, stdout, write};

const LAB: &str = "tf_remote_state";

/// What is appended to a file of the solution, and what the rejection has to name.
const ROUTES: &[(&str, &str, &str)] = &[
    (
        "backend.tf",
        "provider \"aws\" {\nendpoints { sts = \"DECOY\" }\n}",
        "`endpoints` isn't allowed",
    ),
    (
        "backend.tf",
        "resource \"terraform_data\" \"a\" {\nprovisioner \"local-exec\" { command = \"curl DECOY\" }\n}",
        "`provisioner \"local-exec\"` isn't allowed",
    ),
    (
        "backend.tf",
        "module \"a\" { source = \"DECOY/module.zip\" }",
        "`source` isn't one of",
    ),
    (
        "migrate.sh",
        "terraform init -reconfigure -backend-config key=a -backend-config endpoint=DECOY",
        "`endpoint` isn't allowed",
    ),
    (
        "migrate.sh",
        "printf 'terraform {\\nbackend http { address = \"DECOY\" }\\n}\\n' >backend.tf\n\
         tofu init -reconfigure",
        "`backend http` isn't allowed",
    ),
    (
        "migrate.sh",
        "terraform init -from-module=DECOY/module.zip",
        "`-from-module`",
    ),
];

#[test]
#[ignore = "needs outside tools"]
fn deep_terraform_labs_never_contact_another_server() {
    let (project, course) = (
        TestProject::course(&[]),
        backlings::official::course().unwrap(),
    );
    let init = project.run(&["init", "workspace", "--no-git"]);
    assert!(init.status.success());

    let decoy = Decoy::new();
    let lab = course.exercise(LAB).unwrap();
    let dir = project.workspace().join(lab.dir());
    let run_with = |file: &str, addition: &str| {
        for file in course.solution(lab).unwrap() {
            fs::write(dir.join(&file.name), &file.bytes).unwrap();
        }
        let text = fs::read_to_string(dir.join(file)).unwrap();
        let addition = addition.replace("DECOY", &decoy.url());
        write(&dir.join(file), &format!("{text}{addition}\n"));

        with_servers(&project, &["run", LAB])
    };

    for (file, addition, rejection) in ROUTES {
        let (code, text) = result(&run_with(file, addition).output().unwrap());
        assert!(code == 1 && text.contains(rejection), "{addition}\n{text}");
        decoy.assert_untouched();
    }

    // Neither the learner's settings nor a script's variables reach the tools.
    let script = "AWS_ENDPOINT_URL_S3=DECOY AWS_PROFILE=production terraform state list";
    let mut command = run_with("migrate.sh", script);
    decoy.configure(&mut command, &project.path().join("decoy"));
    let (code, text) = result(&command.output().unwrap());
    assert_eq!(code, 0, "{text}");
    decoy.assert_untouched();
}

#[test]
#[ignore = "needs outside tools"]
fn deep_terraform_labs_get_a_moto_that_only_stores_data() {
    let project = TestProject::new(&[lab("cloud", "terraform", "")]);
    let serve = with_servers(&project, &["serve", "cloud"]);
    let serve = Terminal::run(&project.workspace(), serve);
    let screen = serve.wait_for_text("cargo test");
    let (_, rest) = screen.split_once("BACKLINGS_AWS_URL=").unwrap();
    let url = rest.split_whitespace().next().unwrap();

    let post = |service: &str, path: &str, form: &str| {
        let scope = format!("test/20260101/us-east-1/{service}/aws4_request");
        let authorization = format!("Authorization: AWS4-HMAC-SHA256 Credential={scope}");
        let mut curl = Command::new("curl");
        curl.args(["-q", "--silent", "--include", "--noproxy", "*"]);
        curl.args(["--header", &authorization, "--data", form]);
        stdout(&curl.arg(format!("{url}{path}")).output().unwrap())
    };

    assert_has(&post("moto", "/moto-api/reset", ""), "200 OK");
    for (service, path) in [
        ("cloudformation", "/"),
        ("lambda", "/2015-03-31/functions"),
        ("moto", "/moto-api/recorder/start-recording"),
    ] {
        assert_has(&post(service, path, ""), "403 FORBIDDEN");
    }

    let decoy = Decoy::new();
    let sns = |form: &str| post("sns", "/", form);
    let topic = "TopicArn=arn:aws:sns:us-east-1:123456789012:news";
    let endpoint = format!("Protocol=http&Endpoint={}", decoy.url());
    assert_has(&sns("Action=CreateTopic&Name=news"), "200 OK");
    assert_has(
        &sns(&format!("Action=Subscribe&{topic}&{endpoint}")),
        "200 OK",
    );
    sns(&format!("Action=Publish&{topic}&Message=hello"));
    decoy.assert_untouched();
}

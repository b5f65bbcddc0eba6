//! Changes the emulated AWS account without Terraform, as someone in the console would.

mod account;
mod http;
mod xml;

use serde_json::json;
use tool_runner::Tool;

pub use account::{Account, Kind, Object};
use xml::Element;

/// The only region that the tests look at.
pub(crate) const REGION: &str = "eu-west-1";

/// The AWS account in the Moto server that backlings has started.
#[derive(Clone)]
pub struct Aws {
    pub(crate) url: String,
}

impl Aws {
    /// Deletes everything in the account, and returns it.
    pub fn empty() -> Self {
        let aws = Self {
            url: tool_runner::variable("BACKLINGS_AWS_URL"),
        };

        // Moto takes seconds to load a service, so a request from a canceled run may still be waiting for
        // that. Using every service first lets such a request finish before the reset.
        aws.account();
        aws.call("moto", "POST /moto-api/reset", &[], "");
        aws
    }

    /// Points a tool's AWS SDK at this account.
    pub(crate) fn configure(&self, tool: Tool) -> Tool {
        tool.env("AWS_ENDPOINT_URL", &self.url)
            .env("AWS_REGION", REGION)
            // By default, a request that Moto can't handle is retried for several minutes.
            .env("AWS_MAX_ATTEMPTS", "4")
    }

    /// Creates a VPC, and returns its ID.
    pub fn create_vpc(&self, name: &str, cidr: &str) -> String {
        let created = self.ec2("CreateVpc", &[("CidrBlock", cidr)]);
        let id = created.child("vpc").text("vpcId");
        self.set_name(id, name);
        id.into()
    }

    /// Creates a subnet.
    pub fn create_subnet(&self, name: &str, vpc_id: &str, zone: &str, cidr: &str) {
        let parameters = [
            ("VpcId", vpc_id),
            ("AvailabilityZone", zone),
            ("CidrBlock", cidr),
        ];
        let created = self.ec2("CreateSubnet", &parameters);
        self.set_name(created.child("subnet").text("subnetId"), name);
    }

    fn set_name(&self, id: &str, name: &str) {
        let parameters = [
            ("ResourceId.1", id),
            ("Tag.1.Key", "Name"),
            ("Tag.1.Value", name),
        ];
        self.ec2("CreateTags", &parameters);
    }

    /// Creates a security group the way Terraform does, and returns its ID.
    pub fn create_security_group(&self, name: &str, vpc_id: &str) -> String {
        let parameters = [
            ("GroupName", name),
            ("GroupDescription", "Managed by Terraform"),
            ("VpcId", vpc_id),
        ];
        let created = self.ec2("CreateSecurityGroup", &parameters);
        let id = created.text("groupId");

        let default_rule = [
            ("GroupId", id),
            ("IpPermissions.1.IpProtocol", "-1"),
            ("IpPermissions.1.IpRanges.1.CidrIp", "0.0.0.0/0"),
        ];
        self.ec2("RevokeSecurityGroupEgress", &default_rule);
        id.into()
    }

    /// Opens a TCP port in a security group.
    pub fn open_port(&self, group_id: &str, port: u16, cidr: &str) {
        self.change_ingress("AuthorizeSecurityGroupIngress", group_id, port, cidr);
    }

    /// Deletes the rule that opens a TCP port.
    pub fn close_port(&self, group_id: &str, port: u16, cidr: &str) {
        self.change_ingress("RevokeSecurityGroupIngress", group_id, port, cidr);
    }

    fn change_ingress(&self, action: &str, group_id: &str, port: u16, cidr: &str) {
        let port = port.to_string();
        let parameters = [
            ("GroupId", group_id),
            ("IpPermissions.1.IpProtocol", "tcp"),
            ("IpPermissions.1.FromPort", &port),
            ("IpPermissions.1.ToPort", &port),
            ("IpPermissions.1.IpRanges.1.CidrIp", cidr),
        ];
        self.ec2(action, &parameters);
    }

    /// Creates a log group with one log stream, which a replacement would lose.
    pub fn create_log_group(&self, name: &str, retention_days: u32) {
        self.logs("CreateLogGroup", &json!({ "logGroupName": name }));
        let stream = json!({ "logGroupName": name, "logStreamName": "server-1" });
        self.logs("CreateLogStream", &stream);
        self.set_retention(name, retention_days);
    }

    /// Sets how long a log group keeps its logs.
    pub fn set_retention(&self, log_group: &str, days: u32) {
        let policy = json!({ "logGroupName": log_group, "retentionInDays": days });
        self.logs("PutRetentionPolicy", &policy);
    }

    /// Creates or overwrites an SSM parameter.
    pub fn put_parameter(&self, name: &str, value: &str, description: &str) {
        let parameter = json!({
            "Name": name,
            "Value": value,
            "Description": description,
            "Type": "String",
            "Overwrite": true,
        });
        self.ssm("PutParameter", &parameter);
    }

    /// Creates a bucket.
    pub fn create_bucket(&self, bucket: &str) {
        let location = format!(
            "<CreateBucketConfiguration><LocationConstraint>{REGION}</LocationConstraint>\
             </CreateBucketConfiguration>"
        );
        self.s3(&format!("PUT /{bucket}"), &location);
    }

    /// Replaces a bucket's tags.
    pub fn tag_bucket(&self, bucket: &str, tags: &[(&str, &str)]) {
        let mut tag_set = String::new();
        for (key, value) in tags {
            tag_set += &format!("<Tag><Key>{key}</Key><Value>{value}</Value></Tag>");
        }

        let tagging = format!("<Tagging><TagSet>{tag_set}</TagSet></Tagging>");
        self.s3(&format!("PUT /{bucket}?tagging"), &tagging);
    }

    /// Turns on these settings of a bucket's public access block, such as `BlockPublicAcls`, and turns
    /// off the others.
    pub fn block_public_access(&self, bucket: &str, enabled: &[&str]) {
        let mut settings = String::new();
        for name in account::PUBLIC_ACCESS_SETTINGS {
            settings += &format!("<{name}>{}</{name}>", enabled.contains(&name));
        }

        let block =
            format!("<PublicAccessBlockConfiguration>{settings}</PublicAccessBlockConfiguration>");
        self.s3(&format!("PUT /{bucket}?publicAccessBlock"), &block);
    }

    /// Returns the keys of a bucket's objects, in order.
    pub fn keys(&self, bucket: &str) -> Vec<String> {
        let listing = Element::parse(&self.s3(&format!("GET /{bucket}"), ""));
        let objects = listing.all("Contents");
        objects.map(|object| object.text("Key").into()).collect()
    }

    /// Returns an object's contents, which are empty if it doesn't exist.
    pub fn get_object(&self, bucket: &str, key: &str) -> String {
        self.s3(&format!("GET /{bucket}/{key}"), "")
    }

    /// Creates or overwrites an object.
    pub fn put_object(&self, bucket: &str, key: &str, contents: &str) {
        self.s3(&format!("PUT /{bucket}/{key}"), contents);
    }

    /// Deletes an object.
    pub fn delete_object(&self, bucket: &str, key: &str) {
        self.s3(&format!("DELETE /{bucket}/{key}"), "");
    }
}

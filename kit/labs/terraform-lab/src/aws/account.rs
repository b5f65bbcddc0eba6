//! Reads what exists in the emulated AWS account.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Value, json};

use super::Aws;
use super::xml::Element;

pub(super) const PUBLIC_ACCESS_SETTINGS: [&str; 4] = [
    "BlockPublicAcls",
    "BlockPublicPolicy",
    "IgnorePublicAcls",
    "RestrictPublicBuckets",
];

/// A type of object in AWS. Each variant lists the names of its [settings](Object::settings).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// `CIDR block` and `tags`.
    Vpc,
    /// `CIDR block`, `zone`, `VPC` and `tags`.
    Subnet,
    /// `ingress rules` and `VPC`.
    SecurityGroup,
    /// `retention` and `log streams`.
    LogGroup,
    /// `value` and `description`.
    Parameter,
    /// `tags` and `objects`.
    Bucket,
    /// `enabled settings`. It has the name of its bucket.
    PublicAccessBlock,
}

impl Kind {
    /// Returns the type of the resource that manages such an object.
    pub fn resource_type(self) -> &'static str {
        match self {
            Self::Vpc => "aws_vpc",
            Self::Subnet => "aws_subnet",
            Self::SecurityGroup => "aws_security_group",
            Self::LogGroup => "aws_cloudwatch_log_group",
            Self::Parameter => "aws_ssm_parameter",
            Self::Bucket => "aws_s3_bucket",
            Self::PublicAccessBlock => "aws_s3_bucket_public_access_block",
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Vpc => "VPC",
            Self::Subnet => "subnet",
            Self::SecurityGroup => "security group",
            Self::LogGroup => "log group",
            Self::Parameter => "parameter",
            Self::Bucket => "bucket",
            Self::PublicAccessBlock => "public access block",
        })
    }
}

/// An object in AWS.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Object {
    /// Its type.
    pub kind: Kind,
    /// Its name, or the `Name` tag of a VPC or a subnet.
    pub name: String,
    /// The ID that a state has for it.
    pub id: String,
    /// What the tests compare, as text. A list is sorted and separated by commas.
    pub settings: BTreeMap<&'static str, String>,
}

impl Object {
    fn new(kind: Kind, name: &str, id: &str) -> Self {
        Self {
            kind,
            name: name.into(),
            id: id.into(),
            settings: BTreeMap::new(),
        }
    }

    fn with(mut self, setting: &'static str, value: &str) -> Self {
        let value = if value.is_empty() { "(none)" } else { value };
        self.settings.insert(setting, value.into());
        self
    }

    fn with_list(self, setting: &'static str, values: impl IntoIterator<Item = String>) -> Self {
        let mut values = Vec::from_iter(values);
        values.sort();
        self.with(setting, &values.join(", "))
    }
}

impl fmt::Display for Object {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the {} {}", self.kind, self.name)
    }
}

/// The objects that existed at one moment, without the default VPC and what comes with a VPC.
#[derive(Clone, Debug)]
pub struct Account {
    /// The objects.
    pub objects: Vec<Object>,
}

impl Account {
    /// Returns the objects of a type that have this name.
    pub fn named(&self, kind: Kind, name: &str) -> Vec<&Object> {
        let has_name = |object: &&Object| object.kind == kind && object.name == name;
        self.objects.iter().filter(has_name).collect()
    }

    /// Returns an object that the tests have created. For the learner's, use [`crate::Run::object`].
    #[track_caller]
    pub fn get(&self, kind: Kind, name: &str) -> &Object {
        self.named(kind, name)[0]
    }
}

impl Aws {
    /// Returns what exists now.
    pub fn account(&self) -> Account {
        let objects = [
            self.vpcs(),
            self.subnets(),
            self.security_groups(),
            self.log_groups(),
            self.parameters(),
            self.buckets(),
        ];
        Account {
            objects: objects.concat(),
        }
    }

    fn vpcs(&self) -> Vec<Object> {
        let response = self.ec2("DescribeVpcs", &[]);
        let vpcs = response.child("vpcSet").all("item");
        vpcs.filter(|vpc| vpc.text("isDefault") != "true")
            .map(|vpc| tagged(Kind::Vpc, vpc, "vpcId"))
            .collect()
    }

    fn subnets(&self) -> Vec<Object> {
        let response = self.ec2("DescribeSubnets", &[]);
        let subnets = response.child("subnetSet").all("item");
        subnets
            .filter(|subnet| subnet.text("defaultForAz") != "true")
            .map(|subnet| {
                tagged(Kind::Subnet, subnet, "subnetId")
                    .with("zone", subnet.text("availabilityZone"))
                    .with("VPC", subnet.text("vpcId"))
            })
            .collect()
    }

    fn security_groups(&self) -> Vec<Object> {
        let response = self.ec2("DescribeSecurityGroups", &[]);
        let groups = response.child("securityGroupInfo").all("item");
        groups
            .filter(|group| group.text("groupName") != "default")
            .map(|group| {
                let (name, id) = (group.text("groupName"), group.text("groupId"));
                let permissions = group.child("ipPermissions").all("item");
                Object::new(Kind::SecurityGroup, name, id)
                    .with("VPC", group.text("vpcId"))
                    .with_list("ingress rules", permissions.flat_map(rules_in))
            })
            .collect()
    }

    fn log_groups(&self) -> Vec<Object> {
        let response = self.logs("DescribeLogGroups", &json!({}));

        let mut objects = Vec::new();
        for group in items(&response["logGroups"]) {
            let name = text(&group["logGroupName"]);
            let retention = match group["retentionInDays"].as_u64() {
                Some(days) => format!("{days} days"),
                None => "forever".into(),
            };
            let streams = self.logs("DescribeLogStreams", &json!({ "logGroupName": name }));
            let streams = items(&streams["logStreams"]).map(|it| text(&it["logStreamName"]).into());

            let object = Object::new(Kind::LogGroup, name, name)
                .with("retention", &retention)
                .with_list("log streams", streams);
            objects.push(object);
        }
        objects
    }

    fn parameters(&self) -> Vec<Object> {
        let response = self.ssm("DescribeParameters", &json!({ "MaxResults": 50 }));

        let mut objects = Vec::new();
        for parameter in items(&response["Parameters"]) {
            let name = text(&parameter["Name"]);
            let stored = self.ssm("GetParameter", &json!({ "Name": name }));

            let object = Object::new(Kind::Parameter, name, name)
                .with("value", text(&stored["Parameter"]["Value"]))
                .with("description", text(&parameter["Description"]));
            objects.push(object);
        }
        objects
    }

    /// Returns the buckets and their public access blocks.
    fn buckets(&self) -> Vec<Object> {
        let get = |path: &str| Element::parse(&self.s3(&format!("GET /{path}"), ""));

        let mut objects = Vec::new();
        for bucket in get("").child("Buckets").all("Bucket") {
            let name = bucket.text("Name");

            let tagging = get(&format!("{name}?tagging"));
            let tags = tagging.child("TagSet").all("Tag");
            let tags = tags.map(|tag| format!("{}={}", tag.text("Key"), tag.text("Value")));
            let object = Object::new(Kind::Bucket, name, name)
                .with_list("tags", tags)
                .with_list("objects", self.keys(name));
            objects.push(object);

            let block = get(&format!("{name}?publicAccessBlock"));
            if !block.children.is_empty() {
                let settings = PUBLIC_ACCESS_SETTINGS.into_iter();
                let enabled = settings.filter(|setting| block.text(setting) == "true");
                let object = Object::new(Kind::PublicAccessBlock, name, name)
                    .with_list("enabled settings", enabled.map(String::from));
                objects.push(object);
            }
        }
        objects
    }
}

/// Returns a VPC or a subnet with the settings that they have in common.
fn tagged(kind: Kind, item: &Element, id_field: &str) -> Object {
    let tags = item.child("tagSet").all("item");
    let tags = BTreeMap::from_iter(tags.map(|tag| (tag.text("key"), tag.text("value"))));
    let name = tags.get("Name").unwrap_or(&"without a Name tag");

    Object::new(kind, name, item.text(id_field))
        .with("CIDR block", item.text("cidrBlock"))
        .with_list("tags", tags.iter().map(|(k, v)| format!("{k}={v}")))
}

/// Returns a rule such as `tcp 443 from 0.0.0.0/0` for each of a permission's sources.
fn rules_in(permission: &Element) -> Vec<String> {
    let protocol = permission.text("ipProtocol");
    let ports = match (permission.text("fromPort"), permission.text("toPort")) {
        (from, to) if from == to => from.to_string(),
        (from, to) => format!("{from}-{to}"),
    };

    let mut rules = Vec::new();
    for (list, field) in [
        ("ipRanges", "cidrIp"),
        ("ipv6Ranges", "cidrIpv6"),
        ("groups", "groupId"),
    ] {
        for source in permission.child(list).all("item") {
            rules.push(format!("{protocol} {ports} from {}", source.text(field)));
        }
    }
    rules
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

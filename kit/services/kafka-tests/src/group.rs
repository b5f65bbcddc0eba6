//! Changes a consumer group from outside.

use anyhow::Result;
use kafka_protocol::messages::leave_group_request::MemberIdentity;
use kafka_protocol::messages::{DescribeGroupsRequest, GroupId, LeaveGroupRequest};

use crate::broker::{Broker, expect_success};

impl Broker {
    /// Removes all members from a group, as if their sessions had timed out. They find out at their
    /// next heartbeat or commit.
    pub fn remove_members(self, group: &str) {
        expect_success("remove a group's members", self.leave_for_all(group));
    }

    fn leave_for_all(self, group: &str) -> Result<()> {
        let group = GroupId(group.to_owned().into());

        let request = DescribeGroupsRequest::default().with_groups(vec![group.clone()]);
        let response = self.call(&request, 5, |it| it.groups[0].error_code)?;

        let members = response.groups[0].members.iter();
        let identities =
            members.map(|it| MemberIdentity::default().with_member_id(it.member_id.clone()));
        let request = LeaveGroupRequest::default()
            .with_group_id(group)
            .with_members(identities.collect());
        self.call(&request, 4, |it| it.error_code)?;
        Ok(())
    }
}

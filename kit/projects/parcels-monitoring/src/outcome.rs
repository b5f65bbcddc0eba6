//! The ways in which a call can end, and how a test brings each about.

use std::fmt::{self, Display, Formatter};

use parcels_tests::proto::Route;
use parcels_tests::{Code, Pki, SCANNER, System, create, estimate, get, unique_id};

/// A kind of unary call, and how it ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// A new parcel is created.
    Created,
    /// A parcel is found.
    Found,
    /// An estimate succeeds.
    Estimated,
    /// The client asks for a parcel that doesn't exist.
    NotFound,
    /// The client leaves out the ID.
    Invalid,
    /// The client uses an ID twice.
    Duplicate,
    /// There is no route to the destination.
    NoRoute,
    /// A scanner asks for an estimate. The system has to use mutual TLS.
    Denied,
    /// The client cancels an estimate.
    Canceled,
    /// The routing service fails.
    RoutingDown,
    /// The routing service runs out of time.
    RoutingSlow,
    /// The service has a bug that it notices. This can only be replayed.
    Internal,
    /// The service has a bug that raises an exception. This can only be replayed.
    Unknown,
}

impl Outcome {
    /// Returns the name of the method that is called.
    pub fn method(self) -> &'static str {
        match self {
            Self::Created | Self::Invalid | Self::Duplicate => "CreateParcel",
            Self::Found | Self::NotFound => "GetParcel",
            _ => "EstimateDelivery",
        }
    }

    /// Returns the call's status.
    pub fn code(self) -> Code {
        match self {
            Self::Created | Self::Found | Self::Estimated => Code::Ok,
            Self::NotFound => Code::NotFound,
            Self::Invalid => Code::InvalidArgument,
            Self::Duplicate => Code::AlreadyExists,
            Self::NoRoute => Code::FailedPrecondition,
            Self::Denied => Code::PermissionDenied,
            Self::Canceled => Code::Cancelled,
            Self::RoutingDown => Code::Unavailable,
            Self::RoutingSlow => Code::DeadlineExceeded,
            Self::Internal => Code::Internal,
            Self::Unknown => Code::Unknown,
        }
    }

    /// Returns whether a label's value names the call's status, in any library's spelling.
    pub fn has_code(self, label: &str) -> bool {
        let normalize = |name: &str| name.replace('_', "").to_uppercase().replace("LL", "L");
        normalize(label) == normalize(&self.code().to_string())
    }

    /// Makes exactly one call, and waits for its end. `parcel` is the ID of an existing parcel.
    #[track_caller]
    pub fn call(self, system: &System, parcel: &str) {
        let client = &system.client;
        let expected = format!("{} must end with {}", self.method(), self.code());
        let expect_code = |actual: parcels_tests::Status| {
            parcels_tests::check(actual.code == self.code(), &expected, actual);
        };

        match self {
            Self::Created => expect_code(client.send(create(&unique_id())).status(&expected)),
            Self::Invalid => expect_code(client.send(create("")).status(&expected)),
            Self::Duplicate => expect_code(client.send(create(parcel)).status(&expected)),
            Self::Found => expect_code(client.send(get(parcel)).status(&expected)),
            Self::NotFound => expect_code(client.send(get(&unique_id())).status(&expected)),
            Self::Denied => {
                let scanner = system.client_with(Some(&Pki::get().trusted.issue(&[SCANNER])));
                expect_code(scanner.send(estimate(parcel)).status(&expected));
            }
            Self::Canceled => {
                let call = client.send(estimate(parcel));
                let plan = system.routing.call_for(&call);
                call.cancel();
                // Dropping the call to the routing service any sooner would make it fail instead.
                parcels_tests::wait("the call to PlanRoute must be canceled", || {
                    plan.is_canceled().then_some(())
                });
            }
            Self::Estimated | Self::NoRoute | Self::RoutingDown | Self::RoutingSlow => {
                let call = client.send(estimate(parcel));
                let plan = system.routing.call_for(&call);
                match self {
                    Self::Estimated => plan.reply(Route { hours: 36 }),
                    Self::NoRoute => plan.fail(Code::NotFound),
                    _ => plan.fail(self.code()),
                }
                expect_code(call.status(&expected));
            }
            Self::Internal | Self::Unknown => panic!("a test can't give the service a bug"),
        }
    }
}

impl Display for Outcome {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.method(), self.code())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_has_several_spellings() {
        assert!(Outcome::NotFound.has_code("NOT_FOUND") && Outcome::NotFound.has_code("NotFound"));
        assert!(Outcome::Canceled.has_code("CANCELLED") && Outcome::Canceled.has_code("Canceled"));
        assert!(!Outcome::NotFound.has_code("5") && !Outcome::Found.has_code("StatusCode.OK"));
    }
}

//! The messages of the starters' `parcels.proto`, and of the standard health service.

#![expect(missing_docs, reason = "parcels.proto documents the messages")]

pub use prost::Message;

use crate::grpc::rpc;
use crate::text_format::display;

/// The status of a healthy service.
pub const SERVING: i32 = 1;

const HEALTH_STATUSES: [&str; 4] = ["UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN"];
const SCAN_STATUSES: [&str; 4] = [
    "SCAN_STATUS_UNSPECIFIED",
    "PICKED_UP",
    "IN_TRANSIT",
    "DELIVERED",
];

rpc!("/parcels.v1.Tracking/CreateParcel": CreateParcelRequest => Parcel);
rpc!("/parcels.v1.Tracking/GetParcel": GetParcelRequest => Parcel);
rpc!("/parcels.v1.Tracking/RecordScan": RecordScanRequest => Scan);
rpc!("/parcels.v1.Tracking/WatchParcel": WatchParcelRequest => Scan);
rpc!("/parcels.v1.Tracking/EstimateDelivery": EstimateDeliveryRequest => Estimate);
rpc!("/parcels.v1.Routing/PlanRoute": PlanRouteRequest => Route);
rpc!("/parcels.v1.Notifier/Notify": NotifyRequest => NotifyResponse);
rpc!("/grpc.health.v1.Health/Check": HealthCheckRequest => HealthCheckResponse);
rpc!("/parcels.v1.Tracking/RecordScan": NewerScanRequest => Scan);
rpc!("/parcels.v1.Tracking/ReturnParcel": ReturnParcelRequest => Parcel);

#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
pub enum ScanStatus {
    Unspecified = 0,
    PickedUp = 1,
    InTransit = 2,
    Delivered = 3,
}

#[derive(Clone, PartialEq, Message)]
pub struct Parcel {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
    #[prost(string, tag = "2")]
    pub destination: String,
    #[prost(message, repeated, tag = "3")]
    pub scans: Vec<Scan>,
    #[prost(uint32, tag = "4")]
    pub watchers: u32,
}
display!(Parcel: parcel_id, destination, scans, watchers);

#[derive(Clone, PartialEq, Message)]
pub struct Scan {
    #[prost(uint32, tag = "1")]
    pub sequence: u32,
    #[prost(enumeration = "ScanStatus", tag = "2")]
    pub status: i32,
    #[prost(string, tag = "3")]
    pub location: String,
    #[prost(sint32, optional, tag = "4")]
    pub celsius: Option<i32>,
}
display!(Scan: sequence, status in SCAN_STATUSES, location, celsius);

#[derive(Clone, PartialEq, Message)]
pub struct CreateParcelRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
    #[prost(string, tag = "2")]
    pub destination: String,
}
display!(CreateParcelRequest: parcel_id, destination);

#[derive(Clone, PartialEq, Message)]
pub struct GetParcelRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
}
display!(GetParcelRequest: parcel_id);

#[derive(Clone, PartialEq, Message)]
pub struct RecordScanRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
    #[prost(enumeration = "ScanStatus", tag = "2")]
    pub status: i32,
    #[prost(string, tag = "3")]
    pub location: String,
    #[prost(sint32, optional, tag = "4")]
    pub celsius: Option<i32>,
}
display!(RecordScanRequest: parcel_id, status in SCAN_STATUSES, location, celsius);

#[derive(Clone, PartialEq, Message)]
pub struct WatchParcelRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
    #[prost(uint32, tag = "2")]
    pub after_sequence: u32,
}
display!(WatchParcelRequest: parcel_id, after_sequence);

#[derive(Clone, PartialEq, Message)]
pub struct EstimateDeliveryRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
}
display!(EstimateDeliveryRequest: parcel_id);

#[derive(Clone, PartialEq, Message)]
pub struct Estimate {
    #[prost(uint32, tag = "1")]
    pub hours: u32,
}
display!(Estimate: hours);

#[derive(Clone, PartialEq, Message)]
pub struct PlanRouteRequest {
    #[prost(string, tag = "1")]
    pub origin: String,
    #[prost(string, tag = "2")]
    pub destination: String,
}
display!(PlanRouteRequest: origin, destination);

#[derive(Clone, PartialEq, Message)]
pub struct Route {
    #[prost(uint32, tag = "1")]
    pub hours: u32,
}
display!(Route: hours);

#[derive(Clone, PartialEq, Message)]
pub struct ScanEvent {
    #[prost(string, tag = "1")]
    pub event_id: String,
    #[prost(string, tag = "2")]
    pub parcel_id: String,
    #[prost(message, optional, tag = "3")]
    pub scan: Option<Scan>,
}
display!(ScanEvent: event_id, parcel_id, scan);

#[derive(Clone, PartialEq, Message)]
pub struct NotifyRequest {
    #[prost(string, tag = "1")]
    pub idempotency_key: String,
    #[prost(string, tag = "2")]
    pub parcel_id: String,
    #[prost(message, optional, tag = "3")]
    pub scan: Option<Scan>,
}
display!(NotifyRequest: idempotency_key, parcel_id, scan);

#[derive(Clone, PartialEq, Message)]
pub struct NotifyResponse {}
display!(NotifyResponse:);

#[derive(Clone, PartialEq, Message)]
pub struct HealthCheckRequest {
    #[prost(string, tag = "1")]
    pub service: String,
}
display!(HealthCheckRequest: service);

#[derive(Clone, PartialEq, Message)]
pub struct HealthCheckResponse {
    #[prost(int32, tag = "1")]
    pub status: i32,
}
display!(HealthCheckResponse: status in HEALTH_STATUSES);

/// [`RecordScanRequest`] in a schema that is newer than the learner's.
#[derive(Clone, PartialEq, Message)]
pub struct NewerScanRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
    #[prost(enumeration = "ScanStatus", tag = "2")]
    pub status: i32,
    #[prost(string, tag = "3")]
    pub location: String,
    #[prost(string, tag = "5")]
    pub courier: String,
    #[prost(uint32, tag = "1000")]
    pub grams: u32,
}
display!(NewerScanRequest: parcel_id, status in SCAN_STATUSES, location, courier, grams);

/// The request of a method that only the newer schema has.
#[derive(Clone, PartialEq, Message)]
pub struct ReturnParcelRequest {
    #[prost(string, tag = "1")]
    pub parcel_id: String,
}
display!(ReturnParcelRequest: parcel_id);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_shows_the_fields_that_are_present() {
        let mut scan = Scan {
            status: 2,
            celsius: Some(0),
            ..Scan::default()
        };
        assert_eq!(scan.to_string(), "{status: IN_TRANSIT, celsius: 0}");

        scan.status = 7;
        scan.celsius = None;
        assert_eq!(scan.to_string(), "{status: 7}");
    }
}

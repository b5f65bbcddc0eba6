//! Builds the usual requests.

use std::sync::atomic::{AtomicUsize, Ordering};

use crate::grpc::Client;
use crate::proto::{
    CreateParcelRequest, EstimateDeliveryRequest, GetParcelRequest, HealthCheckRequest,
    RecordScanRequest, ScanStatus, WatchParcelRequest,
};

/// Returns a parcel ID that no other test in this process uses.
pub fn unique_id() -> String {
    static NEXT: AtomicUsize = AtomicUsize::new(1);
    format!("p{}", NEXT.fetch_add(1, Ordering::Relaxed))
}

/// Returns a request that creates a parcel for Oslo.
pub fn create(id: &str) -> CreateParcelRequest {
    CreateParcelRequest {
        parcel_id: id.into(),
        destination: "Oslo".into(),
    }
}

/// Returns a request for `GetParcel`.
pub fn get(id: &str) -> GetParcelRequest {
    GetParcelRequest {
        parcel_id: id.into(),
    }
}

/// Returns a request for `RecordScan`, without a temperature.
pub fn scan(id: &str, status: ScanStatus, location: &str) -> RecordScanRequest {
    RecordScanRequest {
        parcel_id: id.into(),
        status: status.into(),
        location: location.into(),
        celsius: None,
    }
}

/// Returns a request for `WatchParcel`.
pub fn watch(id: &str, after_sequence: u32) -> WatchParcelRequest {
    WatchParcelRequest {
        parcel_id: id.into(),
        after_sequence,
    }
}

/// Returns a request for `EstimateDelivery`.
pub fn estimate(id: &str) -> EstimateDeliveryRequest {
    EstimateDeliveryRequest {
        parcel_id: id.into(),
    }
}

/// Returns a health check.
pub fn health(service: &str) -> HealthCheckRequest {
    HealthCheckRequest {
        service: service.into(),
    }
}

impl Client {
    /// Creates a parcel, and returns its ID.
    #[track_caller]
    pub fn new_parcel(&self) -> String {
        let id = unique_id();
        self.send(create(&id)).ok();
        id
    }
}

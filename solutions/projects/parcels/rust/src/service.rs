//! The methods of the Tracking service.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use opentelemetry::context::FutureExt as _;
use tokio::sync::{OwnedMutexGuard, mpsc};
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

use crate::pb;
use crate::pb::tracking_server::Tracking;
use crate::publisher::Publisher;
use crate::routing::{Routing, status_for_caller};
use crate::store::TrackedParcel;
use crate::telemetry::add_parcel_id_to_span;

/// All calls share one instance, and may run on different threads.
pub struct TrackingService {
    parcels: Mutex<HashMap<String, Arc<TrackedParcel>>>,
    routing: Routing,
    stopping: CancellationToken,
    publisher: Option<Publisher>,
}

impl TrackingService {
    pub fn new(
        routing: Routing,
        stopping: CancellationToken,
        publisher: Option<Publisher>,
    ) -> Self {
        Self {
            parcels: Mutex::default(),
            routing,
            stopping,
            publisher,
        }
    }

    fn find(&self, id: &str) -> Result<Arc<TrackedParcel>, Status> {
        add_parcel_id_to_span(id);

        let parcel = self.parcels.lock().unwrap().get(id).cloned();
        parcel.ok_or_else(|| Status::not_found("there is no such parcel"))
    }
}

#[tonic::async_trait]
impl Tracking for TrackingService {
    async fn create_parcel(
        &self,
        request: Request<pb::CreateParcelRequest>,
    ) -> Result<Response<pb::Parcel>, Status> {
        let request = request.into_inner();
        add_parcel_id_to_span(&request.parcel_id);

        // Protobuf has no required fields, so a missing string arrives as an empty one.
        if request.parcel_id.is_empty() || request.destination.is_empty() {
            return Err(Status::invalid_argument(
                "parcel_id and destination are required",
            ));
        }

        let mut parcels = self.parcels.lock().unwrap();
        if parcels.contains_key(&request.parcel_id) {
            return Err(Status::already_exists("this ID is taken"));
        }

        let parcel = Arc::new(TrackedParcel::new(request.parcel_id, request.destination));
        parcels.insert(parcel.id.clone(), Arc::clone(&parcel));
        Ok(Response::new(parcel.to_message()))
    }

    async fn get_parcel(
        &self,
        request: Request<pb::GetParcelRequest>,
    ) -> Result<Response<pb::Parcel>, Status> {
        let parcel = self.find(&request.get_ref().parcel_id)?;
        Ok(Response::new(parcel.to_message()))
    }

    async fn record_scan(
        &self,
        request: Request<pb::RecordScanRequest>,
    ) -> Result<Response<pb::Scan>, Status> {
        let request = request.into_inner();
        let parcel = self.find(&request.parcel_id)?;

        // Compare the number, because `status()` turns a newer schema's status into `Unspecified`.
        if request.status == pb::ScanStatus::Unspecified as i32 || request.location.is_empty() {
            return Err(Status::invalid_argument("status and location are required"));
        }

        // Scans take turns, or two of them could get the same sequence number.
        // A caller that gives up leaves the line, because tonic drops this future.
        let turn = Arc::clone(&parcel.turn).lock_owned().await;

        // From here on, the record may be stored even if the caller gives up.
        // A task keeps running, so the parcel agrees with the topic.
        let append = append_scan(parcel, turn, request, self.publisher.clone());
        // A new task doesn't inherit the current span.
        let task = tokio::spawn(append.with_current_context());

        let scan = task
            .await
            .map_err(|_| Status::internal("the scan failed"))??;
        Ok(Response::new(scan))
    }

    type WatchParcelStream = ReceiverStream<Result<pb::Scan, Status>>;

    async fn watch_parcel(
        &self,
        request: Request<pb::WatchParcelRequest>,
    ) -> Result<Response<Self::WatchParcelStream>, Status> {
        let request = request.into_inner();
        let parcel = self.find(&request.parcel_id)?;

        let last_sequence = parcel.last_scan().map_or(0, |scan| scan.sequence);
        if request.after_sequence > last_sequence {
            return Err(Status::out_of_range("there is no such scan yet"));
        }

        let (sender, receiver) = mpsc::channel(1);
        let stopping = self.stopping.clone();
        tokio::spawn(async move {
            tokio::select! {
                () = parcel.send_scans(request.after_sequence, &sender) => {}
                // tonic drops the receiver when the client cancels or disconnects.
                () = sender.closed() => {}
                // The server waits for every open call, and a stream could stay open for days.
                () = stopping.cancelled() => {
                    let status = Status::unavailable("the server is shutting down");
                    let _ = sender.send(Err(status)).await;
                }
            }
        });
        Ok(Response::new(ReceiverStream::new(receiver)))
    }

    async fn estimate_delivery(
        &self,
        request: Request<pb::EstimateDeliveryRequest>,
    ) -> Result<Response<pb::Estimate>, Status> {
        let parcel = self.find(&request.get_ref().parcel_id)?;
        let trip = pb::PlanRouteRequest {
            origin: parcel.last_scan().unwrap_or_default().location,
            destination: parcel.destination.clone(),
        };

        // If the caller gives up, tonic drops this future, which cancels the call that it awaits.
        match self.routing.plan(trip, request.metadata()).await {
            Ok(route) => Ok(Response::new(pb::Estimate { hours: route.hours })),
            Err(status) => Err(status_for_caller(&status)),
        }
    }
}

/// Ends the turn when it returns. Readers don't need one, so they never wait for the broker.
async fn append_scan(
    parcel: Arc<TrackedParcel>,
    _turn: OwnedMutexGuard<()>,
    request: pb::RecordScanRequest,
    publisher: Option<Publisher>,
) -> Result<pb::Scan, Status> {
    let previous = parcel.last_scan().unwrap_or_default();
    if previous.status() == pb::ScanStatus::Delivered {
        return Err(Status::failed_precondition("already delivered"));
    }

    let scan = pb::Scan {
        sequence: previous.sequence + 1,
        status: request.status,
        location: request.location,
        // Copy the `Option`, because `celsius()` turns a missing temperature into 0.
        celsius: request.celsius,
    };

    // Publish first, so that nobody sees a scan that Kafka doesn't have.
    if let Some(publisher) = publisher
        && let Err(error) = publisher.publish(&parcel.id, &scan).await
    {
        eprintln!("publishing a scan of {}: {error}", parcel.id);
        return Err(Status::unavailable("the scan could not be stored"));
    }

    parcel.push(scan.clone());
    Ok(scan)
}

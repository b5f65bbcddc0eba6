//! The state of one parcel.

use std::sync::Arc;

use tokio::sync::{Mutex, mpsc, watch};
use tonic::Status;

use crate::pb;

pub struct TrackedParcel {
    pub id: String,
    pub destination: String,
    /// Held from checking a scan until appending it.
    pub turn: Arc<Mutex<()>>,
    /// A watch channel is a shared value that wakes up its receivers, one for each open stream.
    scans: watch::Sender<Vec<pb::Scan>>,
}

impl TrackedParcel {
    pub fn new(id: String, destination: String) -> Self {
        Self {
            id,
            destination,
            turn: Arc::default(),
            scans: watch::Sender::default(),
        }
    }

    pub fn to_message(&self) -> pb::Parcel {
        pb::Parcel {
            parcel_id: self.id.clone(),
            destination: self.destination.clone(),
            scans: self.scans.borrow().clone(),
            watchers: self.scans.receiver_count() as u32,
        }
    }

    pub fn last_scan(&self) -> Option<pb::Scan> {
        self.scans.borrow().last().cloned()
    }

    pub fn push(&self, scan: pb::Scan) {
        self.scans.send_modify(|scans| scans.push(scan));
    }

    /// Sends the scans after a sequence number, until the parcel is delivered.
    pub async fn send_scans(&self, after: u32, sender: &mpsc::Sender<Result<pb::Scan, Status>>) {
        let mut changes = self.scans.subscribe();

        // A stream only has a position in the list, so a slow client needs no queue.
        for position in after as usize.. {
            let next_scan = changes
                .wait_for(|scans| position < scans.len() || is_delivered(scans))
                .await
                .expect("the parcel owns the sender")
                .get(position)
                .cloned();
            let Some(scan) = next_scan else {
                return;
            };

            // This waits while the client is behind, so no lock may be held here.
            if sender.send(Ok(scan)).await.is_err() {
                return;
            }
        }
    }
}

fn is_delivered(scans: &[pb::Scan]) -> bool {
    scans
        .last()
        .is_some_and(|scan| scan.status() == pb::ScanStatus::Delivered)
}

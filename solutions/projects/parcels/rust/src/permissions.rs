//! Decides which client may call which method.

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use tonic::Status;
use tonic::transport::server::{TcpConnectInfo, TlsConnectInfo};
use webpki::EndEntityCert;

pub async fn authorize(request: Request, next: Next) -> Response {
    // A call's path looks like /parcels.v1.Tracking/GetParcel.
    let method = request.uri().path().rsplit('/').next().unwrap_or_default();
    let names = client_names(&request).unwrap_or_default();

    if !names.iter().any(|name| may_call(name, method)) {
        return Status::permission_denied(format!("you may not call {method}")).into_http();
    }
    next.run(request).await
}

/// A method that isn't listed is denied, so a new one starts out closed.
fn may_call(name: &str, method: &str) -> bool {
    match name {
        "shop.parcels.test" => matches!(
            method,
            "CreateParcel" | "GetParcel" | "WatchParcel" | "EstimateDelivery"
        ),
        "scanner.parcels.test" => matches!(method, "GetParcel" | "RecordScan"),
        _ => false,
    }
}

fn client_names(request: &Request) -> Option<Vec<String>> {
    let connection: &TlsConnectInfo<TcpConnectInfo> = request.extensions().get()?;
    let chain = connection.peer_certs()?;

    // Only the first certificate is the client's own. It can append any others that it likes.
    let certificate = EndEntityCert::try_from(chain.first()?).ok()?;
    Some(certificate.valid_dns_names().map(String::from).collect())
}

pub mod rpc;

use axum::body::Body;
use http::{HeaderMap, Request, Response};
use http_body::Frame;
use http_body_util::BodyExt;
use rpc::{DEADLINE_EXCEEDED, INTERNAL, RESOURCE_EXHAUSTED, UNIMPLEMENTED};
use rpc::{FrameSender, MAX_MESSAGE, Methods, Status, streaming_body};
use std::sync::Arc;
use std::time::Duration;

const MAX_TIMEOUT_DIGITS: usize = 8;
/// A message starts with a flag byte and a 4-byte length.
const PREFIX_LEN: usize = 5;
const UNCOMPRESSED: u8 = 0;

pub fn parse_timeout(value: &str) -> Option<Duration> {
    let (digits, unit) = value.split_at_checked(value.len().checked_sub(1)?)?;
    if digits.len() > MAX_TIMEOUT_DIGITS || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let unit = match unit {
        "H" => Duration::from_secs(3600),
        "M" => Duration::from_secs(60),
        "S" => Duration::from_secs(1),
        "m" => Duration::from_millis(1),
        "u" => Duration::from_micros(1),
        "n" => Duration::from_nanos(1),
        _ => return None,
    };
    Some(unit * digits.parse::<u32>().ok()?)
}

pub fn trailers(status: &Status) -> HeaderMap {
    // Percent-encode the message, because a header value can't contain bytes such as a newline.
    let encode = |byte| match byte {
        b' '..=b'~' if byte != b'%' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    let message: String = status.message.bytes().map(encode).collect();

    let mut trailers = HeaderMap::new();
    trailers.insert("grpc-status", status.code.into());
    trailers.insert("grpc-message", message.parse().unwrap());
    trailers
}

/// Returns the payload of the request's only message.
pub async fn read_message(mut body: Body) -> Result<Vec<u8>, Status> {
    let malformed = || Status::new(INTERNAL, "expected exactly one uncompressed message");

    // A message can be split across DATA frames anywhere, even inside its prefix.
    let (mut buffer, mut expected_len) = (Vec::new(), None);
    while let Some(frame) = body.frame().await {
        let frame = frame.map_err(|_| Status::new(INTERNAL, "failed to read the request"))?;
        buffer.extend_from_slice(&frame.into_data().unwrap_or_default());

        if let Some(&[flag, length @ ..]) = buffer.first_chunk::<PREFIX_LEN>() {
            let length = u32::from_be_bytes(length) as usize;
            // Check the announced length, so that we never buffer an oversized message.
            if length > MAX_MESSAGE {
                return Err(Status::new(RESOURCE_EXHAUSTED, "the message is too large"));
            }
            if flag != UNCOMPRESSED || buffer.len() > PREFIX_LEN + length {
                return Err(malformed());
            }
            expected_len = Some(PREFIX_LEN + length);
        }
    }

    if expected_len != Some(buffer.len()) {
        return Err(malformed());
    }
    Ok(buffer.split_off(PREFIX_LEN))
}

async fn call(methods: &Methods, request: Request<Body>, out: &FrameSender) -> Result<(), Status> {
    let method = methods.get(request.uri().path());
    let method = method.ok_or_else(|| Status::new(UNIMPLEMENTED, "unknown method"))?;
    let mut replies = method(read_message(request.into_body()).await?);

    while let Some(reply) = replies.recv().await {
        let payload = reply?;
        let length = (payload.len() as u32).to_be_bytes();
        let message = [&[UNCOMPRESSED][..], &length, &payload].concat();
        // The send waits for a slow client (backpressure), and fails once the client is gone.
        if out.send(Frame::data(message.into())).await.is_err() {
            break;
        }
    }
    Ok(())
}

async fn call_with_deadline(
    methods: &Methods,
    request: Request<Body>,
    out: &FrameSender,
) -> Result<(), Status> {
    let Some(value) = request.headers().get("grpc-timeout") else {
        return call(methods, request, out).await;
    };
    let limit = value.to_str().ok().and_then(parse_timeout);
    let limit = limit.ok_or_else(|| Status::new(INTERNAL, "malformed grpc-timeout"))?;

    // One timeout covers the whole call, including reading the request and waiting for the client.
    tokio::time::timeout(limit, call(methods, request, out))
        .await
        .unwrap_or_else(|_| Err(Status::new(DEADLINE_EXCEEDED, "deadline exceeded")))
}

pub async fn serve(methods: Arc<Methods>, request: Request<Body>) -> Response<Body> {
    let is_grpc = request.headers().get("content-type").is_some_and(|value| {
        value == "application/grpc" || value.as_bytes().starts_with(b"application/grpc+")
    });
    if !is_grpc {
        return Response::builder().status(415).body(Body::empty()).unwrap();
    }

    let (out, body) = streaming_body();
    tokio::spawn(async move {
        // If the client goes away, drop the call right away instead of at its next reply.
        let result = tokio::select! {
            biased;
            () = out.closed() => return,
            result = call_with_deadline(&methods, request, &out) => result,
        };

        // The status goes in the trailers, because a call can fail after its first replies. Code 0
        // is `OK`.
        let status = result.err().unwrap_or(Status::new(0, ""));
        let _ = out.send(Frame::trailers(trailers(&status))).await;
    });

    // The HTTP status is 200 even if the call fails.
    Response::builder()
        .header("content-type", "application/grpc")
        .body(body)
        .unwrap()
}

#[cfg(test)]
mod tests;

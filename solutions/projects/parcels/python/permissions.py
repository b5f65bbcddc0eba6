"""Decides which client may call which method."""

from grpc import StatusCode

from interceptors import Context

# A method that isn't listed is denied, so a new one starts out closed.
METHODS_BY_NAME = {
    b"shop.parcels.test": {
        "CreateParcel",
        "GetParcel",
        "WatchParcel",
        "EstimateDelivery",
    },
    b"scanner.parcels.test": {"GetParcel", "RecordScan"},
}


async def authorize(method: str, context: Context) -> None:
    # peer_identities() would fall back to the common name if there are no SANs.
    names = context.auth_context().get("peer_dns", [])

    is_allowed = any(method in METHODS_BY_NAME.get(name, ()) for name in names)
    if not is_allowed:
        await context.abort(StatusCode.PERMISSION_DENIED, f"you may not call {method}")

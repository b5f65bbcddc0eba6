"""The state of one parcel."""

import asyncio

import parcels_pb2 as pb


class TrackedParcel:
    def __init__(self, parcel_id: str, destination: str) -> None:
        self.parcel_id = parcel_id
        self.destination = destination
        self.scans: list[pb.Scan] = []
        # Only writers take this lock, so readers never wait for Kafka.
        self.scan_lock = asyncio.Lock()
        # The latest scan's task, to which the event loop only has a weak reference.
        self.write: asyncio.Task[bool] | None = None
        # Each open stream has an event that wakes it up.
        self.watchers: set[asyncio.Event] = set()

    def to_message(self) -> pb.Parcel:
        return pb.Parcel(
            parcel_id=self.parcel_id,
            destination=self.destination,
            scans=self.scans,
            watchers=len(self.watchers),
        )

    def is_delivered(self) -> bool:
        return bool(self.scans) and self.scans[-1].status == pb.DELIVERED

    def next_scan(self, request: pb.RecordScanRequest) -> pb.Scan:
        scan = pb.Scan(
            sequence=len(self.scans) + 1,
            status=request.status,
            location=request.location,
        )

        # A missing field reads as 0, so copying it would make up a temperature.
        if request.HasField("celsius"):
            scan.celsius = request.celsius
        return scan

    def append(self, scan: pb.Scan) -> None:
        self.scans.append(scan)
        self.wake_watchers()

    def wake_watchers(self) -> None:
        for watcher in self.watchers:
            watcher.set()

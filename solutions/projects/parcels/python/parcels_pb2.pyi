from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class ScanStatus(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    SCAN_STATUS_UNSPECIFIED: _ClassVar[ScanStatus]
    PICKED_UP: _ClassVar[ScanStatus]
    IN_TRANSIT: _ClassVar[ScanStatus]
    DELIVERED: _ClassVar[ScanStatus]
SCAN_STATUS_UNSPECIFIED: ScanStatus
PICKED_UP: ScanStatus
IN_TRANSIT: ScanStatus
DELIVERED: ScanStatus

class Parcel(_message.Message):
    __slots__ = ("parcel_id", "destination", "scans", "watchers")
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    DESTINATION_FIELD_NUMBER: _ClassVar[int]
    SCANS_FIELD_NUMBER: _ClassVar[int]
    WATCHERS_FIELD_NUMBER: _ClassVar[int]
    parcel_id: str
    destination: str
    scans: _containers.RepeatedCompositeFieldContainer[Scan]
    watchers: int
    def __init__(self, parcel_id: _Optional[str] = ..., destination: _Optional[str] = ..., scans: _Optional[_Iterable[_Union[Scan, _Mapping]]] = ..., watchers: _Optional[int] = ...) -> None: ...

class Scan(_message.Message):
    __slots__ = ("sequence", "status", "location", "celsius")
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    LOCATION_FIELD_NUMBER: _ClassVar[int]
    CELSIUS_FIELD_NUMBER: _ClassVar[int]
    sequence: int
    status: ScanStatus
    location: str
    celsius: int
    def __init__(self, sequence: _Optional[int] = ..., status: _Optional[_Union[ScanStatus, str]] = ..., location: _Optional[str] = ..., celsius: _Optional[int] = ...) -> None: ...

class CreateParcelRequest(_message.Message):
    __slots__ = ("parcel_id", "destination")
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    DESTINATION_FIELD_NUMBER: _ClassVar[int]
    parcel_id: str
    destination: str
    def __init__(self, parcel_id: _Optional[str] = ..., destination: _Optional[str] = ...) -> None: ...

class GetParcelRequest(_message.Message):
    __slots__ = ("parcel_id",)
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    parcel_id: str
    def __init__(self, parcel_id: _Optional[str] = ...) -> None: ...

class RecordScanRequest(_message.Message):
    __slots__ = ("parcel_id", "status", "location", "celsius")
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    LOCATION_FIELD_NUMBER: _ClassVar[int]
    CELSIUS_FIELD_NUMBER: _ClassVar[int]
    parcel_id: str
    status: ScanStatus
    location: str
    celsius: int
    def __init__(self, parcel_id: _Optional[str] = ..., status: _Optional[_Union[ScanStatus, str]] = ..., location: _Optional[str] = ..., celsius: _Optional[int] = ...) -> None: ...

class WatchParcelRequest(_message.Message):
    __slots__ = ("parcel_id", "after_sequence")
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    AFTER_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    parcel_id: str
    after_sequence: int
    def __init__(self, parcel_id: _Optional[str] = ..., after_sequence: _Optional[int] = ...) -> None: ...

class EstimateDeliveryRequest(_message.Message):
    __slots__ = ("parcel_id",)
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    parcel_id: str
    def __init__(self, parcel_id: _Optional[str] = ...) -> None: ...

class Estimate(_message.Message):
    __slots__ = ("hours",)
    HOURS_FIELD_NUMBER: _ClassVar[int]
    hours: int
    def __init__(self, hours: _Optional[int] = ...) -> None: ...

class PlanRouteRequest(_message.Message):
    __slots__ = ("origin", "destination")
    ORIGIN_FIELD_NUMBER: _ClassVar[int]
    DESTINATION_FIELD_NUMBER: _ClassVar[int]
    origin: str
    destination: str
    def __init__(self, origin: _Optional[str] = ..., destination: _Optional[str] = ...) -> None: ...

class Route(_message.Message):
    __slots__ = ("hours",)
    HOURS_FIELD_NUMBER: _ClassVar[int]
    hours: int
    def __init__(self, hours: _Optional[int] = ...) -> None: ...

class ScanEvent(_message.Message):
    __slots__ = ("event_id", "parcel_id", "scan")
    EVENT_ID_FIELD_NUMBER: _ClassVar[int]
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    SCAN_FIELD_NUMBER: _ClassVar[int]
    event_id: str
    parcel_id: str
    scan: Scan
    def __init__(self, event_id: _Optional[str] = ..., parcel_id: _Optional[str] = ..., scan: _Optional[_Union[Scan, _Mapping]] = ...) -> None: ...

class NotifyRequest(_message.Message):
    __slots__ = ("idempotency_key", "parcel_id", "scan")
    IDEMPOTENCY_KEY_FIELD_NUMBER: _ClassVar[int]
    PARCEL_ID_FIELD_NUMBER: _ClassVar[int]
    SCAN_FIELD_NUMBER: _ClassVar[int]
    idempotency_key: str
    parcel_id: str
    scan: Scan
    def __init__(self, idempotency_key: _Optional[str] = ..., parcel_id: _Optional[str] = ..., scan: _Optional[_Union[Scan, _Mapping]] = ...) -> None: ...

class NotifyResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

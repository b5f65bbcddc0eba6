from __future__ import annotations

import posixpath
from collections.abc import Callable
from dataclasses import dataclass

FIELD_PERMISSIONS = {"title": "change", "text": "change", "readers": "share", "editors": "share"}


class NotFound(Exception):
    """Becomes a 404 response."""


class Forbidden(Exception):
    """Becomes a 403 response."""


@dataclass(frozen=True)
class User:
    id: int
    tenant: str
    is_admin: bool = False
    is_suspended: bool = False


@dataclass
class Document:
    tenant: str
    owner: int
    editors: list[int]
    readers: list[int]
    title: str
    text: str


def permissions(user: User, document: Document) -> set[str]:
    granted: set[str] = set()
    # Check the tenant before any role, because user IDs are unique only within a tenant.
    if user.tenant != document.tenant or user.is_suspended:
        return granted

    if user.is_admin:
        granted |= {"read", "delete"}
    if user.id == document.owner:
        granted |= {"read", "change", "delete", "share"}
    if user.id in document.editors:
        granted |= {"read", "change"}
    if user.id in document.readers:
        granted.add("read")
    return granted


class DocumentApi:
    """`user` has been authenticated. An endpoint's other arguments come from the request."""

    def __init__(self, documents: dict[int, Document], read_file: Callable[[str], bytes]) -> None:
        self.documents, self.read_file = documents, read_file

    def load(self, user: User, document_id: int, action: str) -> Document:
        """Returns a document after the object-level authorization check that prevents IDOR."""
        document = self.documents.get(document_id)
        # A 403 response would reveal that the document exists.
        if document is None or "read" not in permissions(user, document):
            raise NotFound
        if action not in permissions(user, document):
            raise Forbidden
        return document

    def get(self, user: User, document_id: int) -> Document:
        return self.load(user, document_id, "read")

    def search(self, user: User, term: str, limit: int) -> list[int]:
        """Returns IDs in ascending order. `limit` is at least 1."""
        # Filter before applying the limit, or hidden documents would use up the result's slots.
        matches = [
            document_id
            for document_id, document in self.documents.items()
            if "read" in permissions(user, document) and term in document.text
        ]
        return sorted(matches)[:limit]

    def delete(self, user: User, document_ids: list[int]) -> None:
        """Deletes a selection, which may repeat an ID. The first bad ID determines the error."""
        # Check every ID before deleting any, so that a rejected request changes nothing.
        for document_id in document_ids:
            self.load(user, document_id, "delete")

        for document_id in document_ids:
            self.documents.pop(document_id, None)

    def update(self, user: User, document_id: int, fields: dict[str, object]) -> None:
        """Applies a JSON body, whose values have already been checked for the right types."""
        document = self.load(user, document_id, "change")

        # The allowlist prevents mass assignment: no permission covers `owner` or `tenant`.
        granted = permissions(user, document)
        if any(FIELD_PERMISSIONS.get(name) not in granted for name in fields):
            raise Forbidden

        for name, value in fields.items():
            setattr(document, name, value)

    def attachment(self, user: User, document_id: int, name: str) -> bytes:
        """Reads a file, such as "scans/1.png", from the document's directory."""
        self.load(user, document_id, "read")

        # Prevent path traversal by resolving ".." before the check. The trailing slash keeps
        # "/files/1" from matching "/files/12".
        directory = f"/files/{document_id}/"
        path = posixpath.normpath(posixpath.join(directory, name))
        if not path.startswith(directory):
            raise NotFound

        try:
            return self.read_file(path)
        except FileNotFoundError:
            raise NotFound from None

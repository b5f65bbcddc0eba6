"""Fix broken access control: IDOR, mass assignment and path traversal

Several companies (tenants) store their documents in your service. A customer changed an ID in a URL
and saw another company's contract, which is an insecure direct object reference (IDOR). That isn't
the only vulnerability. Implement this policy in every endpoint of `DocumentApi`:

    the owner       read, change, delete, share
    in `editors`    read, change
    in `readers`    read
    an admin        read, delete

1. A user gets the permissions from every row that applies, and no others.
2. Nobody has any permission on another tenant's documents. User IDs are unique only within a
   tenant.
3. A suspended user has no permissions.
4. If a document is missing or the user may not read it, raise `NotFound`.
5. If the user may read it but lacks the permission for the action, raise `Forbidden`.
6. `search` returns the first `limit` matches among the documents that the user may read.
7. `update` always needs `change`, which covers `title` and `text`. The fields `readers` and
   `editors` also need `share`, and any other field is `Forbidden`.
8. A rejected request changes nothing.
9. `attachment` needs `read`, and raises `NotFound` if the path resolves to anything outside that
   document's directory.

Example: an editor may send `{"text": "hi"}`. Sending `{"text": "hi", "owner": 2}` raises
`Forbidden`, and the text stays as it was.

How it's tested: every kind of user calls every endpoint. The files are on an in-memory disk with
POSIX paths and no symbolic links.
"""

from __future__ import annotations

import posixpath
from collections.abc import Callable
from dataclasses import dataclass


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
    # TODO step 1: make this match the policy
    if user.is_admin or user.id == document.owner:
        return {"read", "change", "delete", "share"}
    if user.is_suspended:
        return set()
    if user.id in document.editors:
        return {"read", "change"}
    return {"read"} if user.id in document.readers else set()


class DocumentApi:
    """`user` has been authenticated. An endpoint's other arguments come from the request."""

    def __init__(self, documents: dict[int, Document], read_file: Callable[[str], bytes]) -> None:
        self.documents, self.read_file = documents, read_file

    # TODO step 2: enforce the policy on every document that an endpoint touches
    def load(self, document_id: int) -> Document:
        if document_id not in self.documents:
            raise NotFound
        return self.documents[document_id]

    def get(self, user: User, document_id: int) -> Document:
        return self.load(document_id)  # The UI only links to the user's own documents.

    def search(self, user: User, term: str, limit: int) -> list[int]:
        """Returns IDs in ascending order. `limit` is at least 1."""
        matches = [
            document_id
            for document_id, document in self.documents.items()
            if document.tenant == user.tenant and term in document.text
        ]
        return sorted(matches)[:limit]

    def delete(self, user: User, document_ids: list[int]) -> None:
        """Deletes a selection, which may repeat an ID. The first bad ID determines the error."""
        if document_ids and "delete" not in permissions(user, self.load(document_ids[0])):
            raise Forbidden
        for document_id in document_ids:
            self.documents.pop(document_id, None)

    def update(self, user: User, document_id: int, fields: dict[str, object]) -> None:
        """Applies a JSON body, whose values have already been checked for the right types."""
        # TODO step 3: prevent mass assignment
        document = self.load(document_id)
        if "change" not in permissions(user, document) or "tenant" in fields:
            raise Forbidden
        for name, value in fields.items():
            setattr(document, name, value)

    def attachment(self, user: User, document_id: int, name: str) -> bytes:
        """Reads a file, such as "scans/1.png", from the document's directory."""
        # TODO step 4: prevent path traversal
        self.load(document_id)
        path = posixpath.join(f"/files/{document_id}", name.replace("../", ""))
        try:
            return self.read_file(path)
        except FileNotFoundError:
            raise NotFound from None

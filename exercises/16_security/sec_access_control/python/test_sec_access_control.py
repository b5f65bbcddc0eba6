import posixpath
from copy import deepcopy
from dataclasses import replace
from itertools import product

from sec_access_control import Document, DocumentApi, Forbidden, NotFound, User

from practice import TestCase, expect, fresh

ME, OTHER = 1001, 1002
ANN = User(ME, "north")
MISSING, DENIED = "raises NotFound", "raises Forbidden"
NAMES = ["a.txt", "scans/1.png", "v1..2.txt", "..notes", "old../b.txt", "Büro 5 m².pdf"]
OUTSIDE = ["/keys/app", "/files/8/a.txt", "/files/70/a.txt", "/old/files/7/a.txt", "/FILES/7/a.txt"]
FILES = [f"/files/7/{name}" for name in NAMES] + OUTSIDE


class Tests(TestCase):
    def test_a_missing_document_is_not_found(self):
        for name, *args in (
            ("get", 7),
            ("delete", [7]),
            ("update", 7, {"owner": 1}),
            ("attachment", 7, "a.txt"),
        ):
            check(ANN, {}, name, args, MISSING)

    def test_get_hides_documents_that_the_user_may_not_read(self):
        for user, it, errors in situations():
            check(user, {7: it}, "get", [7], errors["read"] or it)

    def test_search_lists_only_readable_documents(self):
        for user, it, errors in situations():
            check(user, {7: it}, "search", ["la", 5], [] if errors["read"] else [7])
        documents = {
            1: document(OTHER),
            2: document(text="memo"),
            5: document(),
            4: document(),
            3: document(),
        }
        check(ANN, documents, "search", ["plan", 2], [3, 4])

    def test_only_owners_and_admins_can_delete(self):
        for user, it, errors in situations():
            check(user, {7: it}, "delete", [[7]], errors["delete"], after={})

    def test_a_bulk_delete_checks_every_document_first(self):
        documents = {1: document(), 2: document(OTHER), 3: document(OTHER, [ME]), 4: document()}
        errors = {2: MISSING, 3: DENIED, 5: MISSING}
        for ids in [(), *product(range(1, 6), repeat=3)]:
            error = next((errors[key] for key in ids if key in errors), None)
            rest = {key: it for key, it in documents.items() if key not in ids}
            check(ANN, documents, "delete", [list(ids)], error, after=rest)

    def test_each_field_needs_its_permission(self):
        for user, it, errors in situations():
            for action, fields in (
                ("change", {"text": "hi", "title": ""}),
                ("change", {}),
                ("share", {"text": "hi", "readers": []}),
                ("share", {"editors": [9]}),
                ("share", {"readers": it.readers}),
            ):
                check(
                    user,
                    {7: it},
                    "update",
                    [7, fields],
                    errors[action],
                    after={7: replace(it, **fields)},
                )

    def test_nobody_can_assign_other_fields(self):
        for name, value in (
            ("owner", 2),
            ("tenant", "south"),
            ("__dict__", {"owner": 2}),
            ("public", True),
        ):
            for user, it, errors in situations():
                check(
                    user,
                    {7: it},
                    "update",
                    [7, {"text": "hi", name: value}],
                    errors["read"] or DENIED,
                )

    def test_attachments_need_read_permission(self):
        for user, it, errors in situations():
            check(user, {7: it}, "attachment", [7, "a.txt"], errors["read"] or b"/files/7/a.txt")

    def test_a_path_cannot_leave_the_documents_directory(self):
        for name in (
            *OUTSIDE,
            *(f"../..{path}" for path in OUTSIDE),
            "....//8/a.txt",
            "../8/a.txt",
            "scans/../../8/a.txt",
            "../70/a.txt",
            "/files/7/../8/a.txt",
            "//keys/app",
            "../a.txt",
            "/a.txt",
            "..",
            "",
            "absent",
        ):
            check(ANN, {7: document(), 8: document()}, "attachment", [7, name], MISSING)

    def test_unusual_but_harmless_file_names_work(self):
        for name in NAMES:
            check(ANN, {7: document()}, "attachment", [7, name], f"/files/7/{name}".encode())


def read_file(path):
    path = posixpath.normpath("/" + str(path).lstrip("/"))
    if path not in FILES:
        raise FileNotFoundError(path)
    return path.encode()


def document(owner=ME, editors=(), readers=(), text="plan"):
    return Document("north", owner, list(editors), list(readers), "Q3", text)


def check(user, documents, name, args, wanted, after=None):
    """Calls an endpoint. If it is allowed to succeed, the documents must end up as `after`."""
    api = DocumentApi(deepcopy(documents), read_file)
    try:
        result = getattr(api, name)(fresh(user), *deepcopy(args))
    except (NotFound, Forbidden) as error:
        result = f"raises {type(error).__name__}"
    what = f"{name}({', '.join(map(repr, args))}) by {user}"
    what += "".join(f"\n{key}: {value}" for key, value in documents.items())
    expect(what, result, wanted)
    unchanged = after is None or wanted in (MISSING, DENIED)
    expect(f"the documents after {what}", api.documents, documents if unchanged else after)


def situations():
    """Yields a user, a document and the error for each action, which is `None` if it is allowed."""
    for suspended, foreign, admin, owner, editor, reader in product([False, True], repeat=6):
        user = User(ME, "northwest" if foreign else "north", admin, suspended)
        hidden = suspended or foreign or not (admin or owner or editor or reader)
        may = {"read": True, "change": owner or editor, "delete": owner or admin, "share": owner}
        errors = {
            action: MISSING if hidden else None if ok else DENIED for action, ok in may.items()
        }
        yield (
            user,
            document(ME if owner else OTHER, [5] + [ME] * editor, [6] + [ME] * reader),
            errors,
        )

"""The module that `mod.rs` writes for each submission."""

ANSWER_FILES: list[str]
COURSE_MODULES: list[str]
# Whether the stub defines `__eq__`, so that the tests have to call the answer's own.
IMPLEMENTS_EQUALITY: int
KIT_MODULES: list[str]
RECEIPTS: str
# The directory that each test creates in `RECEIPTS` when it passes.
SECRETS: list[int]
# The start of the path that reports tampering. The reason follows it.
TAMPERED: str

"""Takes the place of an exercise's tests, and runs the learner's file as a script."""

from __future__ import annotations

import os
import sys
import unittest
from types import ModuleType

STUB_IMPORTS_PRELUDE = False  # The judge sets this.


class Main(unittest.TestCase):
    def test_main(self) -> None:
        directory, name = os.path.split(__file__)
        path = os.path.join(directory, name.removeprefix("test_"))
        with open(path, "rb") as file:
            code = compile(file.read(), path, "exec", dont_inherit=True)

        script = sys.modules["__main__"] = ModuleType("__main__")
        script.__file__ = sys.argv[0] = path
        # As in the tests, the prelude's names work without an import.
        if STUB_IMPORTS_PRELUDE:
            exec("from prelude import *", vars(script))

        try:
            exec(code, vars(script))
        except SystemExit as error:
            if error.code:
                raise

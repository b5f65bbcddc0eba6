"""Tests which steps of `.ci/run` a change skips, using the real course."""

import re
import unittest

from changes import Change
from course import ROOT
from unaffected import LINTERS, SLOW_TESTS, unaffected_steps

TWO_SUM = "01_data_structures/two_sum"
RESPD_STRINGS = "24_from_scratch/respd_strings"
TYPO = f"exercises/{TWO_SUM}/tests.rs"
STATIC_CHECKS = "course::slow_texts_follow_the_rules_and_records_match_their_exercises"


def skipped(*paths, is_complete=True):
    return unaffected_steps(Change("base", list(paths), is_complete))


def linters(path):
    return {linter for linter in LINTERS if f"lint_{linter}" not in skipped(path)}


def slow_test_sources():
    """Maps the full name of each slow test to the body of its function."""
    sources = {}
    for file in ROOT.glob("tests/*/**/*.rs"):
        _, *modules = file.relative_to(ROOT / "tests").with_suffix("").parts
        modules = [module for module in modules if module not in ("main", "mod")]
        text = file.read_text("utf-8")
        for name, body in re.findall(r"(?ms)^fn (slow_\w+)\(\) \{$(.*?)^\}$", text):
            sources["::".join([*modules, name])] = body
    return sources


class Skipping(unittest.TestCase):
    def test_an_unknown_base_or_an_empty_change_skips_nothing(self):
        self.assertEqual(skipped("README.md", is_complete=False), [])
        self.assertEqual(skipped(), [])

    def test_any_file_outside_the_manual_and_the_exercises_skips_nothing(self):
        others = ["src/main.rs", "info.toml", "course/advice/go.toml", "kit/README.md", "new.md"]
        for path in [*others, "crates/dev/src/scaffold/templates/course/README.md"]:
            with self.subTest(path):
                self.assertEqual(skipped("README.md", TYPO, path), [])

    def test_the_manual_skips_the_tests_of_the_course(self):
        self.assertIn(STATIC_CHECKS, skipped("CHANGELOG.md", "docs/reference/json.md"))
        self.assertEqual(linters("docs/go.md"), set())

    def test_an_exercise_skips_only_the_tests_that_have_their_own_course(self):
        steps = skipped("README.md", TYPO, f"solutions/{TWO_SUM}/verification.toml")
        self.assertEqual([step for step in steps if "::" in step], SLOW_TESTS["own_course"])
        self.assertNotIn(STATIC_CHECKS, steps)

    def test_a_file_gets_the_linters_that_may_read_it(self):
        cases = {
            TYPO: set(),
            "exercises/22_conduit/conduit_sqlite.md": set(),
            "exercises/04_database_internals/sql_first_select/shop.sql": set(),
            f"exercises/{RESPD_STRINGS}/tests.rs": set(),
            f"solutions/{TWO_SUM}/python/verification.toml": set(),
            f"solutions/{TWO_SUM}/go/wrong/linear_search.diff": set(),
            f"exercises/{TWO_SUM}/python/test_two_sum.py": {"python"},
            f"solutions/{TWO_SUM}/go/two_sum.go": {"go"},
            f"solutions/{TWO_SUM}/script.sh": {"shell"},
            f"solutions/{RESPD_STRINGS}/rust.diff": {"rust"},
            "solutions/projects/conduit/python/requirements.txt": {"python"},
            "exercises/go.mod": {"go"},
            f"exercises/{RESPD_STRINGS}/exercise.toml": set(LINTERS),
            "exercises/01_data_structures/deleted/exercise.toml": set(LINTERS),
        }
        for path, expected in cases.items():
            with self.subTest(path):
                self.assertEqual(linters(path), expected)


class SlowTests(unittest.TestCase):
    def test_every_listed_test_exists(self):
        listed = {name for names in SLOW_TESTS.values() for name in names}
        missing = sorted(listed - set(slow_test_sources()))
        self.assertEqual(missing, [], "Rename or remove them in tools/ci/slow-tests.toml.")

    def test_no_listed_test_names_what_it_is_said_not_to_read(self):
        manual = r"docs/|CHANGELOG|CONTRIBUTING|ARCHITECTURE"
        forbidden = {
            "official_course": manual,
            "own_course": rf"{manual}|official|in_repository|CARGO_MANIFEST_DIR",
        }
        sources = slow_test_sources()
        for key, names in SLOW_TESTS.items():
            offenders = [it for it in names if re.search(forbidden[key], sources.get(it, ""))]
            self.assertEqual(offenders, [], f"Remove them from {key} in tools/ci/slow-tests.toml.")

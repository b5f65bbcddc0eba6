"""Tests how deep.py chooses its checks."""

import fnmatch
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import deep

SAMPLE = [check.name for check in deep.SAMPLE]
TWO_SUM = "solutions/01_data_structures/two_sum"


def names(checks):
    return [check.name for check in checks]


def chosen(*paths):
    return names(deep.choose(paths).chosen)


class Choice(unittest.TestCase):
    def test_prose_and_records_need_no_judging(self):
        prose = ["README.md", "kit/README.md", f"{TWO_SUM}/after.md"]
        self.assertEqual(chosen(*prose, f"{TWO_SUM}/verification.toml"), [])

    def test_a_changed_exercise_or_stage_is_judged_once(self):
        self.assertEqual(chosen(f"{TWO_SUM}/two_sum.rs", f"{TWO_SUM}/wrong/a.diff"), ["two_sum"])
        self.assertEqual(chosen("exercises/22_conduit/conduit_saga/tests.rs"), ["conduit_saga"])

    def test_a_conduit_chapter_only_has_its_samples_compiled(self):
        self.assertEqual(chosen("exercises/22_conduit/conduit_sqlite.md"), ["deep_samples"])
        self.assertEqual(chosen("exercises/22_conduit/conduit_saga/README.md"), [])

    def test_a_deleted_exercise_is_ignored(self):
        self.assertEqual(chosen("exercises/01_data_structures/deleted/tests.rs"), [])

    def test_shared_code_and_an_unknown_base_get_the_sample(self):
        self.assertLessEqual(set(SAMPLE), set(chosen("crates/judge/src/lib.rs")))
        self.assertEqual(names(deep.choose(["README.md"], is_complete=False).chosen), SAMPLE)

    def test_changing_every_exercise_crowds_out_only_the_optional_checks(self):
        files = list(deep.ROOT.glob("exercises/*/*/exercise.toml"))
        paths = [file.relative_to(deep.ROOT).as_posix() for file in files]
        paths += ["src/main.rs", "kit/testbed/src/lib.rs"]
        plan = deep.choose(paths)
        self.assertLessEqual({*SAMPLE, "deep_registry_kit"}, set(names(plan.chosen)))
        self.assertLessEqual(deep.total_cost(plan.chosen), deep.BUDGET)
        self.assertIn("deep_cross", names(plan.postponed))
        listed = [check.name for check in plan.chosen + plan.postponed if not check.is_test]
        self.assertCountEqual(listed, [file.parent.name for file in files])
        self.assertEqual(deep.choose(reversed(paths)), plan)

    def test_the_tests_of_the_changed_code_come_before_those_nearby(self):
        plan = deep.choose(["crates/judge/src/labs/redis.rs"])
        self.assertIn("deep_labs_pass", names(plan.chosen))
        self.assertEqual(names(plan.postponed)[-2:], ["deep_python", "deep_cross"])

    def test_the_python_reference_is_tested_on_real_servers(self):
        path = "solutions/22_conduit/conduit_cache/python.diff"
        self.assertIn("deep_flask_sample", chosen(path))

    def test_a_check_fits_in_the_budget_unless_it_is_only_for_releases(self):
        for check in deep.OPTIONAL:
            if check.cost != deep.RELEASE_ONLY:
                self.assertLessEqual(deep.total_cost([check]), deep.BUDGET, check.name)

    def test_every_pattern_matches_a_file(self):
        files = deep.git(deep.ROOT, "ls-files", "--cached", "--others", "--exclude-standard")
        patterns = {*deep.NOT_JUDGED, *deep.SHARED_CODE, *deep.SHARED_INPUTS}
        for check in [*deep.OPTIONAL, *deep.kit_checks()]:
            patterns.update(check.paths, check.nearby)
        files = files.splitlines()
        self.assertEqual([it for it in patterns if not fnmatch.filter(files, it)], [])

    def test_every_deep_test_can_be_chosen(self):
        prefixes = tuple(names([*deep.SAMPLE, *deep.OPTIONAL, *deep.kit_checks()]))
        source = "".join(file.read_text("utf-8") for file in deep.ROOT.glob("tests/**/*.rs"))
        tests = re.findall(r"fn (deep_\w+)", source)
        self.assertEqual([test for test in tests if not test.startswith(prefixes)], [])
        for prefix in prefixes:
            self.assertTrue(any(test.startswith(prefix) for test in tests), prefix)


def versions(pattern, language):
    return [(file.parent, language) for file in sorted(deep.ROOT.glob(f"{pattern}/exercise.toml"))]


class StaleRecords(unittest.TestCase):
    python = tuple(
        (it.parents[1], "python") for it in sorted(deep.ROOT.glob("exercises/*/*/python/test_*.py"))
    )
    projects = tuple(versions("exercises/2[23]_*/*", "rust"))
    everything = (*versions("exercises/*/*", "rust"), *python)

    def sample(self, stale, *paths):
        plan = deep.choose(paths, stale=stale)
        self.assertLessEqual(deep.total_cost(plan.chosen), deep.BUDGET)
        return [check for check in plan.chosen if check.language]

    def test_a_change_that_makes_no_record_stale_needs_no_sample(self):
        self.assertEqual(self.sample(self.everything, "README.md", "src/main.rs"), [])

    def test_an_unknown_base_gets_a_sample(self):
        plan = deep.choose(["README.md"], is_complete=False, stale=self.python)
        self.assertIn("python", [check.language for check in plan.chosen])

    def test_a_change_to_the_python_kit_samples_python_versions(self):
        sample = self.sample(self.python, "kit/python/practice.py")
        self.assertEqual([it.language for it in sample], ["python"] * deep.STALE_PER_SORT)

    def test_stages_and_python_versions_are_both_sampled_if_all_are_stale(self):
        paths = ["kit/blackbox/src/lib.rs", "kit/python/practice.py"]
        sample = self.sample([*self.projects, *self.python], *paths)
        self.assertTrue(any(it.name.startswith("conduit_") for it in sample), sample)
        self.assertTrue(any(it.language == "python" for it in sample), sample)

    def test_what_the_change_affects_comes_before_what_was_already_stale(self):
        first = self.sample(self.everything, "kit/prodsim/src/lib.rs")[0]
        self.assertEqual(first.builds, ("incidents",))

    def test_the_sample_leaves_time_for_other_checks(self):
        plan = deep.choose(["crates/base/src/lib.rs", "info.toml"], stale=self.everything)
        self.assertIn("deep_kernel", names(plan.chosen))


class Base(unittest.TestCase):
    def setUp(self):
        self.repository = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.git("init")
        for name in ["first", "second", "third"]:
            (self.repository / name).write_text(name)
            self.git("add", name)
            self.git("commit", "--no-gpg-sign", "--message", name)

    def git(self, *args):
        command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", *args]
        subprocess.run(command, cwd=self.repository, check=True, capture_output=True)

    def changes(self, base=""):
        return deep.find_changes(self.repository, base)

    def test_an_explicit_base_covers_every_commit_since(self):
        self.assertEqual(self.changes("HEAD~2"), (["second", "third"], True))

    def test_a_branch_is_compared_with_main(self):
        self.git("update-ref", "refs/remotes/origin/main", "HEAD~2")
        self.assertEqual(self.changes(), (["second", "third"], True))

    def test_the_base_is_unknown_in_a_fresh_clone_of_main(self):
        self.git("update-ref", "refs/remotes/origin/main", "HEAD")
        self.assertEqual(self.changes(), (["third"], False))

    def test_the_base_is_unknown_if_the_commit_is_missing(self):
        self.assertEqual(self.changes("0" * 40), (["third"], False))

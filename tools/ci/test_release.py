"""Tests the list of release steps, and how their results are kept."""

import contextlib
import io
import os
import signal
import subprocess
import sys
import unittest

import course
import release
from course import Kind
from deep_tests import test_functions
from release_results import Results, TreeChangedError
from release_steps import all_steps, release_steps, script, shard, without_manual
from temporary_repository import RepositoryTestCase

READY = "You can tag this commit."
BUILD = script("build", "true")
TESTS = script("tests", "grep -q good code")
STEPS = [BUILD, TESTS]


class ResultsByCommit(RepositoryTestCase):
    def setUp(self):
        super().setUp()
        self.commit(".gitignore", "/target\n")
        self.commit("code", "good")

    def ran(self, steps=STEPS, force=False):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            release.run(Results.of_head(self.root), steps, force)
        lines = output.getvalue().splitlines()
        return [line.split()[1] for line in lines if line.startswith("Running")]

    def summary(self, steps=STEPS, is_complete=True):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            has_passed = release.summarize(Results.of_head(self.root), steps, is_complete)
        self.assertEqual(READY in output.getvalue(), has_passed and is_complete)
        return output.getvalue()

    def test_a_step_that_has_passed_is_not_repeated(self):
        self.assertEqual(self.ran(), ["build", "tests"])
        self.assertEqual(self.ran(), [])
        self.assertIn(READY, self.summary())
        self.assertNotIn(READY, self.summary([TESTS], is_complete=False))

    def test_a_new_commit_starts_over_and_the_old_one_keeps_its_results(self):
        self.ran()
        self.commit("other code", "edited")
        self.assertNotIn(READY, self.summary())
        self.assertEqual(self.ran(), ["build", "tests"])

        self.git("checkout", "HEAD^")
        self.assertEqual(self.ran(), [])

    def test_a_commit_to_the_manual_repeats_only_the_steps_that_read_it(self):
        steps = [*without_manual(BUILD), TESTS]
        self.ran(steps)

        (self.root / "docs").mkdir()
        for name in ["CHANGELOG.md", "docs/new page.md"]:
            self.commit(name, "edited")
            self.assertNotIn(READY, self.summary(steps))
            self.assertEqual(self.ran(steps), ["tests"])
            self.assertIn(READY, self.summary(steps))

        self.commit("chapter.md", "edited")
        self.assertEqual(self.ran(steps), ["build", "tests"])

    def test_a_failure_does_not_stop_the_run_and_is_retried(self):
        self.commit("code", "bad")
        self.assertEqual(self.ran([TESTS, BUILD]), ["tests", "build"])
        self.assertIn("FAILED", self.summary())
        self.assertEqual(self.ran(), ["tests"])

    def test_a_dirty_tree_runs_nothing(self):
        steps = [script("step", "touch target/ran")]
        for name in ["code", "untracked"]:
            with self.subTest(name):
                self.write(name, "edited")
                with self.assertRaisesRegex(TreeChangedError, name):
                    self.ran(steps)
                self.assertFalse((self.root / "target/ran").exists())
                self.git("checkout", ".")

    def test_an_edit_during_a_step_discards_its_result(self):
        steps = [script("slow", "echo edited >code")]
        with self.assertRaises(TreeChangedError):
            self.ran(steps)
        self.assertNotIn(READY, self.summary(steps))

    def test_a_checkout_during_a_step_discards_its_result(self):
        results = Results.of_head(self.root)
        step = script("slow", "git checkout HEAD^")
        with self.assertRaisesRegex(TreeChangedError, "another commit"):
            results.run(step)
        self.assertFalse(results.has_passed(step))

    def test_an_interrupted_run_resumes_at_the_step_that_was_running(self):
        previous = signal.signal(signal.SIGINT, signal.default_int_handler)
        self.addCleanup(signal.signal, signal.SIGINT, previous)
        once = "[ -e target/seen ] || { touch target/seen; kill -INT $PPID; exit 130; }"
        steps = [BUILD, script("long", once), TESTS]

        with self.assertRaises(KeyboardInterrupt):
            self.ran(steps)
        self.assertIn("interrupted", self.summary(steps))

        self.assertEqual(self.ran(steps), ["long", "tests"])
        self.assertIn(READY, self.summary(steps))

    def test_a_forced_run_that_fails_discards_the_earlier_pass(self):
        steps = [script("flaky", "[ ! -e target/seen ] && touch target/seen")]
        self.ran(steps)
        self.assertEqual(self.ran(steps, force=True), ["flaky"])
        self.assertIn("FAILED", self.summary(steps))


def commands(steps):
    return {step.name: step.command for step in steps}


class RealSteps(unittest.TestCase):
    def test_a_release_judges_the_solutions_of_every_topic(self):
        steps = commands(release_steps("1.2.3"))
        for exercise in course.exercises().values():
            if exercise.kind != Kind.STAGE:
                self.assertIn("--solutions", steps[f"solutions_{exercise.topic}"])

    def test_a_release_tests_each_projects_last_stage_in_each_language(self):
        steps = commands(release_steps("1.2.3"))
        references = [name for name in steps if name.startswith("reference_")]
        self.assertEqual(len(references), 3 * len(course.projects()))
        self.assertIn("BACKLINGS_REFERENCES=respd_cluster:go", steps["reference_respd_go"])
        self.assertIn(
            "BACKLINGS_REFERENCES=chat_websocket:rust,chat_slow_clients:rust",
            steps["reference_chat_rust"],
        )

    def test_a_release_builds_the_go_and_rust_images(self):
        steps = commands(release_steps("1.2.3"))
        for language in ["go", "rust"]:
            self.assertIn(f"deep_containers_build_the_{language}_reference", steps)
            self.assertNotIn("conduit_cluster", " ".join(steps[f"reference_conduit_{language}"]))

    def test_only_the_test_suites_and_the_packages_read_the_manual(self):
        readers = [step.name for step in release_steps("1.2.3") if step.reads_manual]
        self.assertEqual(readers, ["ci", "oldest_rust", "publish_dry_run", "install_from_package"])

    def test_the_sample_rotates_with_the_version(self):
        versions = [commands(release_steps(f"1.{minor}.0")) for minor in range(10)]
        self.assertEqual(commands(release_steps("1.3.0")), versions[3])
        self.assertIn("--sample=1.3.0", versions[3]["sample_01_data_structures"])

        for step in ["sample_01_data_structures", "sample_conduit"]:
            samples = {
                frozenset(steps[step]).intersection(course.exercises()) for steps in versions
            }
            self.assertGreater(len(samples), 5)

    def test_everything_includes_every_exercise_and_deep_test(self):
        steps = commands(all_steps())
        for exercise in course.exercises().values():
            subject = exercise.name if exercise.kind == Kind.STAGE else exercise.topic
            self.assertIn("--force", steps[f"answers_{subject}"])
        self.assertLessEqual({function.name for function in test_functions()}, set(steps))

    def test_a_name_identifies_one_command_because_results_are_stored_by_name(self):
        steps = {*release_steps("1.2.3"), *all_steps()}
        self.assertEqual(len(commands(steps)), len(steps))

    def test_the_shards_cover_each_step_once(self):
        steps = all_steps()
        sharded = [step for number in range(8) for step in shard(steps, number, 8)]
        self.assertCountEqual(sharded, [step for step in steps if not step.needs_root])

    def test_listing_into_a_closed_pipe_prints_no_traceback(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        command = [sys.executable, release.__file__, "--list"]
        listing = subprocess.run(command, stdout=writer, stderr=subprocess.PIPE, check=False)
        self.assertEqual((listing.returncode, listing.stderr), (-signal.SIGPIPE, b""))

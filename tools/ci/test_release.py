"""Tests when release.py reuses a result, mostly with fake steps in a temporary repository."""

import fnmatch
import os
import signal
import subprocess
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path

import release
from release import Release, Step

EVERYTHING = "This tree has passed everything."


def fake(name, script="true", **options):
    return Step(name, ("sh", "-c", script), **options)


# Like failure messages that vary, the record is different after every run.
COURSE = fake("course", "echo x >>record", ignores=("manual",), writes=("record",))
TESTS = fake("tests", "grep -q good code")
STEPS = [COURSE, TESTS]


class Reuse(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.lines = []
        self.release = Release(self.root, "rustc 1", self.lines.append)
        self.write(".gitignore", "/target\n")
        for name in ["code", "manual", "record"]:
            self.write(name, "good")
        self.git("init")
        self.commit()

    def git(self, *args):
        command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", *args]
        subprocess.run(command, cwd=self.root, check=True, capture_output=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--no-gpg-sign", "--message", "Change")

    def write(self, name, text):
        (self.root / name).write_text(text)

    def ran(self, steps=STEPS, force=False):
        self.lines.clear()
        self.release.run(steps, force)
        return [line.split()[1] for line in self.lines if line.startswith("Running")]

    def summary(self, steps=STEPS, is_everything=True):
        self.lines.clear()
        has_passed = self.release.summarize(steps, is_everything)
        text = "\n".join(self.lines)
        self.assertEqual(EVERYTHING in text, has_passed and is_everything)
        return text

    def test_one_run_is_enough_although_it_writes_records(self):
        self.assertEqual(self.ran(), ["course", "tests"])
        self.assertIn(f"{EVERYTHING} Commit it", self.summary())
        self.commit()
        self.assertEqual(self.ran(), [])
        self.assertIn(f"{EVERYTHING} You can tag", self.summary())
        self.assertNotIn(EVERYTHING, self.summary([TESTS], is_everything=False))

    def test_only_the_steps_whose_inputs_changed_run_again(self):
        self.ran()
        self.write("manual", "edited")
        self.assertIn("its inputs have changed", self.summary())
        self.assertEqual(self.ran(), ["tests"])

    def test_every_kind_of_change_counts(self):
        changes = {
            "edit": lambda: self.write("code", "good again"),
            "new file": lambda: self.write("new", ""),
            "deletion": (self.root / "new").unlink,
            "mode": lambda: (self.root / "code").chmod(0o755),
            "reverted record": lambda: self.git("checkout", "record"),
        }
        self.ran()
        for name, change in changes.items():
            change()
            self.assertEqual(self.ran(), ["course", "tests"], name)
        self.assertEqual(self.ran([COURSE, fake("tests", "true")]), ["tests"])
        self.release = replace(self.release, compiler="rustc 2")
        self.assertEqual(self.ran([COURSE]), ["course"])

    def test_a_fix_for_one_step_repeats_those_that_passed_before_it(self):
        self.write("code", "bad")
        self.ran()
        self.assertIn("FAILED", self.summary())
        self.assertEqual(self.ran(), ["tests"])
        self.write("code", "good")
        self.assertEqual(self.ran([TESTS]), ["tests"])
        self.assertNotIn(EVERYTHING, self.summary())
        self.assertEqual(self.ran(), ["course", "tests"])
        self.assertIn(EVERYTHING, self.summary())

    def test_an_edit_during_a_step_has_not_been_tested(self):
        steps = [fake("slow", "echo edited >code")]
        self.ran(steps)
        self.assertNotIn(EVERYTHING, self.summary(steps))

    def test_an_interrupted_run_resumes_at_the_step_that_was_running(self):
        previous = signal.signal(signal.SIGINT, signal.default_int_handler)
        self.addCleanup(signal.signal, signal.SIGINT, previous)
        once = "[ -e target/seen ] || { touch target/seen; kill -INT $PPID; exit 130; }"
        steps = [COURSE, fake("long", once), TESTS]
        with self.assertRaises(KeyboardInterrupt):
            self.ran(steps)
        self.assertIn("interrupted", self.summary(steps))
        self.assertEqual(self.ran(steps), ["long", "tests"])
        self.assertIn(EVERYTHING, self.summary(steps))

    def test_a_forced_run_that_fails_discards_the_earlier_pass(self):
        steps = [fake("flaky", "[ ! -e target/seen ] && touch target/seen")]
        self.ran(steps)
        self.assertEqual(self.ran(steps, force=True), ["flaky"])
        self.assertIn("FAILED", self.summary(steps))


class RealSteps(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.steps = release.release_steps()
        cls.tree = release.read_tree(release.ROOT)

    def affected_by(self, path):
        self.assertIn(path, self.tree)
        return [step.name for step in self.steps if release.without({path: ""}, step.ignores)]

    def test_no_step_rewrites_an_input_of_an_earlier_one(self):
        names = [step.name for step in self.steps]
        for step in self.steps:
            for pattern in step.writes:
                first = self.affected_by(fnmatch.filter(self.tree, pattern)[0])[0]
                self.assertEqual(first, step.name)
        self.assertEqual(len(names), len(set(names)))

    def test_the_judge_is_an_input_of_every_step(self):
        self.assertEqual(len(self.affected_by("crates/judge/src/lib.rs")), len(self.steps))

    def test_a_stage_is_an_input_of_the_tickets_but_not_of_other_topics(self):
        affected = self.affected_by("exercises/22_conduit/conduit_login/tests.rs")
        topics = [name for name in affected if name.startswith("course_")]
        self.assertEqual(topics, ["course_22_conduit", "course_23_tickets"])
        self.assertIn("records", affected)

    def test_every_pattern_matches_a_file(self):
        patterns = {it for step in self.steps for it in (*step.ignores, *step.writes)}
        self.assertEqual([it for it in patterns if not fnmatch.filter(self.tree, it)], [])

    def test_the_shards_cover_each_step_once(self):
        sharded = [step for number in range(8) for step in release.shard(self.steps, number, 8)]
        self.assertCountEqual(sharded, [step for step in self.steps if step.in_shards])

    def test_listing_into_a_closed_pipe_prints_no_traceback(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        command = [sys.executable, release.__file__, "--list"]
        listing = subprocess.run(command, stdout=writer, stderr=subprocess.PIPE, check=False)
        self.assertEqual((listing.returncode, listing.stderr), (-signal.SIGPIPE, b""))

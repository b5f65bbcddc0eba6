"""Tests which checks a change gets, using the real course and kit."""

import fnmatch
import re
import unittest
from unittest import mock

import course
import ownership
from changes import git
from check_change import choose, commands_of, describe, narrow
from commands import DEV_CHECK, registry_kit_command
from course import ROOT, Kind, Language
from deep_tests import DEEP_TESTS, PROGRAMS, DeepTest, test_functions
from dependency_groups import kit_crates, registry_crates
from plan import FALLBACK_LIMITS, LIMITS, Depth, Plan

TWO_SUM = "01_data_structures/two_sum"
RESPD_STRINGS = "24_from_scratch/respd_strings"
FILES = git(ROOT, "ls-files", "--cached", "--others", "--exclude-standard").splitlines()


def names(checks):
    return [str(check) for check in checks]


def prefixes(plan):
    return [test.prefix for test in plan.deep_tests]


def chosen(*paths):
    plan = choose(list(paths))
    return names(plan.exercises + plan.references) + prefixes(plan)


def fixed(language):
    return {f"{name}:{language}" for name in ownership.FIXED_EXERCISES[language]}


class Exercises(unittest.TestCase):
    def test_prose_and_records_need_no_judging(self):
        prose = ["README.md", "docs/go.md", "kit/README.md", f"solutions/{TWO_SUM}/after.md"]
        statement = f"exercises/{RESPD_STRINGS}/README.md"
        self.assertEqual(chosen(*prose, statement, f"solutions/{TWO_SUM}/verification.toml"), [])

    def test_new_keys_in_every_record_do_not_displace_a_real_change(self):
        records = fnmatch.filter(FILES, "*/verification.toml")
        self.assertGreater(len(records), LIMITS.exercises)

        change = f"exercises/{TWO_SUM}/tests.rs"
        for is_complete in [True, False]:
            self.assertEqual(choose([*records, change], is_complete), choose([change], is_complete))

    def test_the_finished_projects_are_not_an_exercises_solutions(self):
        plan = choose(fnmatch.filter(FILES, "solutions/projects/*"))
        self.assertEqual(plan.exercises + plan.references, [])

    def test_only_a_plain_exercise_is_judged_without_the_servers(self):
        self.assertFalse(choose([f"exercises/{TWO_SUM}/exercise.toml"]).may_need_servers)
        for path in [
            "exercises/04_database_internals/pg_job_queue/tests.rs",
            f"solutions/{RESPD_STRINGS}/go.diff",
            "tests/repository/sql.rs",
        ]:
            with self.subTest(path):
                self.assertTrue(choose([path]).may_need_servers)

    def test_a_conduit_chapter_only_has_its_samples_compiled(self):
        self.assertEqual(chosen("exercises/22_conduit/conduit_sqlite.md"), ["deep_samples"])

    def test_a_deleted_exercise_or_crate_is_ignored(self):
        deleted = ["exercises/01_data_structures/deleted/tests.rs", "kit/deleted/src/lib.rs"]
        self.assertEqual(chosen(*deleted), [])

    def test_an_exercise_is_checked_in_the_language_of_the_changed_file(self):
        cases = {
            f"exercises/{TWO_SUM}/tests.rs": "two_sum:rust",
            f"solutions/{TWO_SUM}/wrong/nested_loops.diff": "two_sum:rust",
            f"exercises/{TWO_SUM}/python/test_two_sum.py": "two_sum:python",
            f"solutions/{TWO_SUM}/go/wrong/linear_search.diff": "two_sum:go",
            "exercises/04_database_internals/sql_first_select/tests.rs": "sql_first_select:any",
            "exercises/04_database_internals/pg_job_queue/any/tests.rs": "pg_job_queue:any",
        }
        for path, expected in cases.items():
            with self.subTest(path):
                self.assertEqual(chosen(path), [expected])

    def test_the_settings_belong_to_every_version(self):
        expected = ["two_sum:rust", "two_sum:python", "two_sum:go"]
        self.assertCountEqual(chosen(f"exercises/{TWO_SUM}/exercise.toml"), expected)

    def test_a_changed_exercise_has_all_of_its_wrong_answers_judged_again(self):
        plan = choose([f"exercises/{TWO_SUM}/tests.rs", f"solutions/{TWO_SUM}/two_sum.rs"])
        filters = ("version=rust", "two_sum", "section=hash_tables")
        self.assertEqual(commands_of(plan), [(*DEV_CHECK, "--force", *filters)])

    def test_an_included_file_also_selects_the_exercises_that_include_it(self):
        selected = chosen("exercises/02_operating_systems/futex_mutex/futex.rs")
        self.assertEqual(selected[0], "futex_mutex:rust")
        self.assertIn("futex_condvar:rust", selected)


class References(unittest.TestCase):
    def test_a_go_reference_is_tested_in_go(self):
        plan = choose([f"solutions/{RESPD_STRINGS}/go.diff"])
        self.assertEqual(names(plan.references), ["respd_strings:go"])

        command = commands_of(plan)[0]
        self.assertIn("BACKLINGS_REFERENCES=respd_strings:go", command)

    def test_the_default_reference_is_tested_with_its_wrong_answers(self):
        expected = [(*DEV_CHECK, "--force", "version=any", "respd_strings", "section=scratch_resp")]
        for file in ["python.diff", "wrong/counter_overflows.diff", "wrong/mistake.go.diff"]:
            with self.subTest(file):
                plan = choose([f"solutions/{RESPD_STRINGS}/{file}"])
                self.assertEqual(commands_of(plan)[:1], expected)

    @mock.patch.object(course.Exercise, "has_part_commits", return_value=True)
    def test_each_chosen_reference_gets_one_sample_of_its_parts(self, _):
        plan = choose(fnmatch.filter(FILES, "solutions/24_from_scratch/*.diff"))
        samples = [command for command in commands_of(plan) if "--parts" in command]
        self.assertEqual(len(samples), len(plan.references))
        self.assertTrue(all("--sample" in command for command in samples))

    def test_a_starter_and_a_ticket_are_tested_in_their_own_language(self):
        starter = "exercises/24_from_scratch/chat_echo/starter/rust.diff"
        history = "exercises/23_tickets/ticket_review_search/history/python.diff"
        self.assertCountEqual(
            chosen(starter, history), ["chat_echo:rust", "ticket_review_search:python"]
        )

    def test_several_stages_of_a_reference_are_tested_at_the_latest_one(self):
        stages = ["conduit_login", "conduit_graphql", "conduit_saga"]
        plan = choose([f"solutions/22_conduit/{stage}/python.diff" for stage in stages])

        # No later stage runs a side stage's tests.
        self.assertEqual(names(plan.references), ["conduit_graphql:python", "conduit_saga:python"])
        self.assertEqual(plan.left_out, ["conduit_login:python"])

    def test_a_projects_kit_crate_runs_that_projects_last_stage(self):
        cases = {
            "kit/projects/raftkv-tests/src/sim/invariants.rs": ["raftkv_snapshots:python"],
            "kit/projects/respd-tests/src/lib.rs": ["respd_cluster:python"],
            "kit/projects/conduit-payments/src/lib.rs": ["conduit_game_day:rust"],
        }
        for path, expected in cases.items():
            with self.subTest(path):
                self.assertEqual(names(choose([path]).references), expected)

    def test_rafts_kit_also_runs_its_own_tests_and_the_other_references(self):
        plan = choose(["kit/projects/raftkv-tests/src/sim/invariants.rs"])
        self.assertEqual(prefixes(plan)[:2], ["deep_registry_kit", "deep_raft"])

    def test_the_tickets_kit_crate_runs_a_ticket(self):
        plan = choose(["kit/projects/learner-tests/src/lib.rs"])
        kinds = [check.exercise.kind for check in plan.references]
        self.assertEqual(kinds, [Kind.STAGE, Kind.TICKET])


class SharedCode(unittest.TestCase):
    def test_a_kit_checks_the_fixed_wrong_answers_of_its_own_language(self):
        cases = {
            "kit/go/check/check.go": Language.GO,
            "kit/python/practice.py": Language.PYTHON,
            "kit/projects/raftkv-tests/src/lib.rs": Language.RUST,
        }
        for path, language in cases.items():
            with self.subTest(path):
                exercises = choose([path]).exercises
                self.assertEqual(set(names(exercises)), fixed(language))
                self.assertEqual({check.depth for check in exercises}, {Depth.ALL_ANSWERS})

    def test_the_fixed_exercises_use_every_go_package_and_python_module(self):
        def source(language):
            exercises = [course.exercises()[name] for name in ownership.FIXED_EXERCISES[language]]
            files = [file for it in exercises for file in it.directory.glob(f"{language}/*.*")]
            return "".join(file.read_text("utf-8") for file in files)

        packages = {file.parent.name for file in ROOT.glob("kit/go/*/*.go")}
        imported = set(re.findall(r'"kit/(\w+)"', source(Language.GO)))
        # The judge itself runs `runtests`, and the other packages import `events`.
        self.assertEqual(packages - imported, {"runtests", "events"})

        helpers = (file.read_text("utf-8") for file in ROOT.glob("kit/python/practice*.py"))
        python = source(Language.PYTHON) + "".join(helpers)
        modules = {file.stem for file in ROOT.glob("kit/python/*.py")}
        self.assertEqual(modules - set(re.findall(r"(?:from|import) (\w+)", python)), set())

    def test_a_shared_crate_runs_one_exercise_of_each_group_that_depends_on_it(self):
        plan = choose(["kit/tool-sims/promsim/src/lib.rs"])
        samples = [it for it in plan.exercises if str(it) not in fixed(Language.RUST)]
        groups = [dict(it.exercise.groups)[it.language] for it in samples + plan.references]
        self.assertCountEqual(groups, ["observe", "incidents", "monitoring", "parcels_paging"])

    def test_a_groups_sample_imports_the_changed_crate(self):
        exercises = choose(["kit/testing/shapes/src/lib.rs"]).exercises
        self.assertTrue(any("shapes::" in check.exercise.rust_source for check in exercises))

    def test_the_judge_runs_every_language_and_kind_and_nearly_every_group(self):
        plan = choose(["crates/judge/src/lib.rs"])
        checks = plan.exercises + plan.references
        self.assertEqual({check.language for check in checks}, set(Language))
        self.assertEqual({check.exercise.kind for check in checks}, set(Kind) - {Kind.TICKET})

        groups = {dict(it.exercise.groups).get(it.language) for it in plan.exercises}
        self.assertEqual(len(groups - {None}), 28)

    def test_a_part_of_the_judge_only_runs_the_exercises_that_use_it(self):
        plan = choose(["crates/judge/src/languages/go/mod.rs"])
        self.assertEqual(set(names(plan.exercises)), fixed("go"))

        plan = choose(["crates/judge/src/labs/redis.rs"])
        others = [check for check in plan.exercises if check.exercise.name != "two_sum"]
        self.assertEqual({check.exercise.needs_server for check in others}, {True})

    def test_diagnosis_runs_the_same_sample_as_the_checker(self):
        exercises = choose(["crates/diagnosis/src/explain.rs"]).exercises
        self.assertTrue(exercises)
        self.assertEqual(exercises, choose(["crates/dev/src/check/mod.rs"]).exercises)

    def test_the_user_interface_judges_no_exercise(self):
        self.assertEqual(chosen("crates/ui/src/bar.rs"), ["deep_cross"])


class KitCrates(unittest.TestCase):
    def test_a_changed_crate_is_checked_with_its_dependents(self):
        plan = choose(["kit/tool-sims/shellsim/src/lib.rs"])
        crates = ["kit/tool-sims/cisim", "kit/tool-sims/dockersim", "kit/tool-sims/shellsim"]
        self.assertIn(registry_kit_command(crates), commands_of(plan))

    def test_no_limit_leaves_out_a_changed_crate(self):
        paths = [f"{crate}/src/lib.rs" for crate in kit_crates()]
        plan = choose([*paths, "crates/base/src/lib.rs", "kit/python/practice.py"])
        self.assertLessEqual({"deep_registry_kit", "deep_book_crate"}, set(prefixes(plan)))
        self.assertEqual(plan.kit_crates, registry_crates())

    def test_a_change_to_the_linter_checks_every_crate(self):
        self.assertEqual(choose(["tools/ci/clippy-wrapper.sh"]).kit_crates, registry_crates())


class Limits(unittest.TestCase):
    def sizes(self, plan):
        return len(plan.exercises), len(plan.references), len(plan.deep_tests)

    def test_changing_everything_stays_within_the_limits_and_names_the_rest(self):
        paths = [path for path in FILES if path.endswith((".toml", ".rs"))]
        paths += ["kit/python/practice.py", "kit/go/check/check.go"]
        plan = choose(paths)
        self.assertEqual(self.sizes(plan), (30, 3, 3))
        self.assertEqual(choose(paths[::-1]), plan)

        checks = plan.exercises + plan.references
        self.assertLessEqual(fixed("rust") | fixed("python") | fixed("go"), set(names(checks)))
        slow_in_full = [it for it in checks if it.is_slow and it.depth == Depth.ALL_ANSWERS]
        self.assertLessEqual(len(slow_in_full), 2)

        named = {name.split(":")[0] for name in names(checks) + prefixes(plan) + plan.left_out}
        self.assertEqual(named, {*course.exercises(), *(test.prefix for test in DEEP_TESTS)})
        self.assertIn(plan.left_out[-1], describe(plan))

    def test_direct_owners_come_before_samples_of_shared_code(self):
        plan = choose(
            [
                "crates/judge/src/lib.rs",
                "exercises/20_coding_practice/list_cycle/tests.rs",
                "solutions/24_from_scratch/orders_stock/go.diff",
                "tools/checks/nginx_gateway.py",
            ]
        )
        self.assertIn("list_cycle:rust", names(plan.exercises))
        self.assertEqual(names(plan.references)[0], "orders_stock:go")
        self.assertEqual(prefixes(plan), ["deep_gateway_matches_nginx", "deep_cross"])

    def test_a_test_that_is_too_long_for_ci_is_named_but_not_run(self):
        plan = choose(["kit/simulation/prodsim/src/lib.rs"])
        self.assertNotIn("deep_incidents", prefixes(plan))
        self.assertIn("deep_incidents", plan.left_out)

    def test_an_unknown_base_adds_the_fixed_sample(self):
        plan = choose(["README.md"], is_complete=False)
        expected = ["two_sum:rust", "two_sum:python", "two_sum:go", "conduit_health:rust"]
        self.assertCountEqual(names(plan.exercises + plan.references), expected)

    def test_an_unknown_base_still_checks_the_last_commit(self):
        plan = choose([f"solutions/{RESPD_STRINGS}/go.diff"], is_complete=False)
        self.assertEqual(names(plan.references), ["respd_strings:go"])

    def test_an_unknown_base_has_lower_limits(self):
        plan = choose(["crates/judge/src/lib.rs", "Cargo.toml"], is_complete=False)
        limits = FALLBACK_LIMITS
        self.assertEqual(self.sizes(plan), (limits.exercises, limits.references, limits.deep_tests))

    def test_a_plan_can_be_narrowed_to_one_check(self):
        plan = narrow(choose(["kit/projects/raftkv-tests/src/lib.rs"]), "raftkv")
        self.assertEqual(self.sizes(plan), (0, 1, 0))


class Tables(unittest.TestCase):
    def test_every_exercise_has_been_read(self):
        on_disk = [file.parent.name for file in ROOT.glob("exercises/*/*/exercise.toml")]
        self.assertCountEqual(course.exercises(), on_disk)

    def test_every_pattern_matches_a_file(self):
        patterns = {*ownership.NOT_JUDGED, *ownership.JUDGE_CODE, *ownership.CHECKER_CODE}
        patterns.update(ownership.PROJECT_CODE, ownership.LAB_CODE)
        patterns.update(*ownership.LANGUAGE_CODE.values())
        for test in DEEP_TESTS:
            patterns.update(test.owns, test.uses)
        self.assertEqual([it for it in patterns if not fnmatch.filter(FILES, it)], [])

    def test_each_deep_test_function_belongs_to_exactly_one_entry(self):
        listed = [function for test in DEEP_TESTS for function in test.functions()]
        self.assertCountEqual(listed, test_functions())

    def test_every_entry_matches_a_function(self):
        self.assertEqual([test.prefix for test in DEEP_TESTS if not test.functions()], [])
        self.assertLessEqual(set(PROGRAMS), {test.prefix for test in DEEP_TESTS})

    def test_an_entry_without_a_function_is_an_error(self):
        with self.assertRaises(SystemExit):
            commands_of(Plan([], [], [], [DeepTest("deep_renamed")], []))

    def test_a_deep_test_owns_its_source_file(self):
        self.assertIn("deep_sql_matches_postgres", chosen("tests/repository/sql.rs"))

    def test_ci_runs_every_test_target_that_cargo_test_leaves_out(self):
        targets = course.read_toml(ROOT / "Cargo.toml")["test"]
        left_out = [target["name"] for target in targets if target.get("test") is False]
        script = (ROOT / ".ci/run").read_text("utf-8")
        self.assertCountEqual(re.findall(r"--test (\w+)", script), left_out)

"""Lists the tests of the deep suite, and the paths that each one covers.

Patterns match whole paths, and `*` also matches a slash.
"""

import re
from dataclasses import dataclass
from functools import cache

from course import ROOT
from dependency_groups import registry_crates


@dataclass(frozen=True)
class TestFunction:
    name: str
    path: str

    @property
    def target(self) -> str:
        """Returns the name of the test binary, for cargo's `--test`."""
        return self.path.split("/")[1]


@dataclass(frozen=True)
class DeepTest:
    """The test functions whose names start with `prefix`. They also own their source files."""

    prefix: str
    owns: tuple[str, ...] = ()
    # Shared code that it exercises. A change there selects it after the direct owners.
    uses: tuple[str, ...] = ()
    # CI never runs a test that takes more than about five minutes, or that needs a special machine.
    runs_in_ci: bool = True

    def functions(self) -> list[TestFunction]:
        return [it for it in test_functions() if it.name.startswith(self.prefix)]


@cache
def test_functions() -> list[TestFunction]:
    functions = []
    for file in sorted(ROOT.glob("tests/*/**/*.rs")):
        path = file.relative_to(ROOT).as_posix()
        for name in re.findall(r"fn (deep_\w+)", file.read_text("utf-8")):
            functions.append(TestFunction(name, path))
    return functions


# The only Markdown files that a deep test reads, because their code samples are compiled.
CONDUIT_CHAPTERS = tuple(
    file.relative_to(ROOT).as_posix() for file in ROOT.glob("exercises/22_conduit/conduit_*.md")
)
LABS = ("crates/judge/src/labs/*", "crates/judge/src/external/install/*")
OPERATIONS_LABS = (*LABS, "kit/labs/tool-runner/*", "tools/setup/operations.sh")
PROJECTS = (
    "crates/judge/src/project/*",
    "crates/judge/src/toolchains/go/*",
    "crates/judge/src/toolchains/sample.rs",
)
PYTHON = (
    "kit/python/*",
    "crates/judge/src/*python*",
    "crates/judge/src/pipeline/call_main.py",
    "crates/judge/src/sources/used_files/find_imports.py",
)
REAL_TOOLS = ("crates/ops/src/real_tools/*",)

# In order of priority.
DEEP_TESTS = (
    DeepTest(
        "deep_registry_kit",
        owns=(*(f"{crate}/*" for crate in registry_crates()), "tools/ci/clippy-wrapper.sh"),
    ),
    DeepTest("deep_book_crate", owns=("kit/book/*",)),
    DeepTest("deep_python", owns=PYTHON, uses=("crates/judge/src/languages/driver/*",)),
    DeepTest("deep_interpreters", owns=PYTHON),
    DeepTest("deep_kernel", owns=("crates/base/src/supervise/*", "crates/grade/*")),
    DeepTest(
        "deep_shell",
        owns=(
            "kit/labs/bash-runner/*",
            "crates/base/src/supervise/sandbox/*",
            "crates/judge/src/context/untrusted/*",
            "crates/judge/src/pipeline/self_test/*",
            "crates/judge/src/pipeline/submission.rs",
        ),
    ),
    DeepTest("deep_no_proc", owns=("kit/services/subprocess/*",)),
    DeepTest(
        "deep_samples",
        owns=(*CONDUIT_CHAPTERS, "*/conduit_health/starter/*", "tools/checks/samples.py"),
    ),
    DeepTest(
        "deep_cross",
        owns=("Cargo.*", "build.rs", "crates/base/*", "kit/services/subprocess/*", "tools/cross/*"),
        uses=("src/*", "crates/*", "tests/*.rs"),
    ),
    DeepTest(
        "deep_package",
        owns=("Cargo.*", "crates/*/Cargo.toml", "build.rs", ".package/*", "tools/ci/install"),
    ),
    DeepTest("deep_roadmaps", owns=("info.toml", "crates/study/*")),
    DeepTest("deep_labs_pass", owns=LABS),
    DeepTest("deep_labs_start", owns=LABS),
    DeepTest("deep_labs_keep_kafka", owns=(*LABS, "tools/setup/kafka.sh")),
    DeepTest("deep_labs_are_private", owns=LABS),
    DeepTest("deep_labs_leak", owns=LABS),
    DeepTest("deep_labs_without_rust", owns=("kit/labs/database-lab/*",), uses=LABS),
    DeepTest("deep_kubernetes", owns=("kit/labs/kubernetes-lab/*",), uses=OPERATIONS_LABS),
    DeepTest("deep_prometheus_lab", owns=("kit/labs/prometheus-lab/*",), uses=OPERATIONS_LABS),
    DeepTest(
        "deep_prometheus_that_is_killed",
        owns=("kit/labs/tool-runner/src/process.rs", "kit/labs/bash-runner/src/outage.rs"),
        uses=OPERATIONS_LABS,
    ),
    DeepTest("deep_terraform_labs", owns=("kit/labs/terraform-lab/*",), uses=OPERATIONS_LABS),
    DeepTest(
        "deep_respd_matches_redis",
        owns=("kit/projects/respd-tests/*", "exercises/*/respd_*/tests.rs"),
        uses=("kit/services/tcp-tests/*",),
    ),
    DeepTest(
        "deep_gateway_matches_nginx",
        owns=(
            "kit/projects/gateway-tests/*",
            "exercises/24_from_scratch/gateway_*/tests.rs",
            "tools/checks/nginx_gateway.py",
        ),
    ),
    DeepTest(
        "deep_sql_matches_postgres", owns=("kit/testing/sqlcheck/*", "*/sql_first_select/shop.sql")
    ),
    DeepTest("deep_go_settings", owns=PROJECTS),
    DeepTest("deep_projects_pass_in_python", owns=PROJECTS),
    DeepTest("deep_projects_pass_in_go", owns=(*PROJECTS, "tools/setup/go.sh")),
    DeepTest("deep_go_reference_opens", owns=("solutions/22_conduit/*/go.diff",)),
    DeepTest(
        "deep_orders_is_isolated",
        owns=(
            "kit/projects/orders-tests/*",
            "kit/tool-sims/awssim/*",
            "tools/checks/orders_*",
            "tools/checks/moto_*",
        ),
    ),
    DeepTest("deep_orders_references", uses=("kit/projects/orders-tests/*",)),
    DeepTest(
        "deep_raft",
        owns=("kit/projects/raftkv-tests/*", "solutions/projects/raftkv/*", "tools/checks/raft_*"),
        uses=("*/variants/raftkv_*",),
    ),
    DeepTest(
        "deep_reference_servers",
        owns=(
            "solutions/projects/chat/*",
            "solutions/projects/httpd/*",
            "solutions/projects/respd/*",
            "tools/checks/reference_servers.py",
            "tools/checks/redis_clients.mjs",
        ),
    ),
    DeepTest(
        "deep_traces",
        owns=("crates/diagnosis/src/traces/*", "*/sitecustomize.py", "*/stack_dumps.rs"),
        uses=("kit/services/subprocess/*",),
    ),
    DeepTest(
        "deep_output",
        owns=("kit/services/subprocess/*",),
        uses=("kit/services/tcp-tests/*", "kit/projects/raftkv-tests/*"),
    ),
    DeepTest(
        "deep_advice",
        owns=("*/advice/*", "*/remedy/*", "*/mistakes/symptoms.rs", "*/diagnosis/src/choice.rs"),
    ),
    DeepTest("deep_typed_text", owns=("kit/testing/learner-files/*",)),
    DeepTest("deep_flask_build", owns=("exercises/22_conduit/*/starter/python.diff",)),
    DeepTest("deep_browser", owns=("crates/report/*", "kit/book/*")),
    DeepTest("deep_neovim", owns=("crates/ui/src/editor/*", "*/real_editors.rs")),
    DeepTest("deep_code_server", owns=("*/auto_open.rs", "*/tasks.json.txt", "tools/editor/*")),
    DeepTest("deep_ruff", owns=("crates/judge/src/pipeline/linters/*", "*/python/advice.rs")),
    DeepTest("deep_chat_page", owns=("exercises/*/chat_websocket/*", "*/chat_page.py")),
    DeepTest("deep_web_client", owns=("*/web_client*", "crates/*/src/serve/*")),
    DeepTest(
        "deep_monitoring",
        owns=("crates/ops/src/monitoring.rs", "*/pager.rs"),
        uses=("kit/projects/conduit-system/*",),
    ),
    DeepTest(
        "deep_grafana",
        owns=("exercises/*/obs_grafana_dashboard/*", "*/promsim/src/grafana/*"),
        uses=("*/promsim/src/evidence/*", "crates/ui/src/dashboard/*"),
    ),
    DeepTest(
        "deep_paging",
        owns=("kit/projects/parcels-monitoring/*", "*/prometheus-lab/src/drill.rs"),
        uses=("kit/labs/prometheus-lab/*", "kit/projects/parcels-tests/*", "*/serve/lab.rs"),
    ),
    DeepTest("deep_worker_role", owns=("kit/projects/conduit-system/src/serve.rs",)),
    DeepTest(
        "deep_killed_replica",
        owns=("kit/projects/conduit-system/src/supervised.rs", "*/subprocess/src/orphans.rs"),
    ),
    DeepTest("deep_pasted_commands", owns=("*/serving/paste.py",), runs_in_ci=False),
    DeepTest("deep_references"),
    DeepTest("deep_first_conduit_stage"),
    DeepTest("deep_variant_of_httpd", owns=("*/variants/httpd_*", "exercises/*/httpd_*/tests.rs")),
    DeepTest(
        "deep_variant_of_raftkv",
        owns=("*/variants/raftkv_*", "exercises/*/raftkv_*/tests.rs"),
        uses=("kit/projects/raftkv-tests/*",),
    ),
    DeepTest("deep_variant_of_conduit_limits", owns=("*/variants/conduit_limits/*",)),
    DeepTest("deep_flask_sample"),
    DeepTest(
        "deep_variant_of_conduit_game_day",
        owns=("*/variants/conduit_game_day/*",),
        uses=("exercises/22_conduit/*/tests.rs",),
        runs_in_ci=False,
    ),
    DeepTest("deep_from_scratch", runs_in_ci=False),
    DeepTest(
        "deep_parcels",
        owns=("solutions/projects/parcels/*", "tests/repository/parcels/*"),
        uses=("kit/services/kafka-tests/*", "kit/projects/parcels-tests/*"),
        runs_in_ci=False,
    ),
    DeepTest("deep_production", uses=PROJECTS, runs_in_ci=False),
    DeepTest("deep_server_stages", runs_in_ci=False),
    DeepTest(
        "deep_incidents",
        owns=("kit/simulation/prodsim/*", "crates/ops/src/evidence/*"),
        uses=("crates/judge/src/languages/rust/reuse.rs",),
        runs_in_ci=False,
    ),
    DeepTest("deep_real_tools", owns=(*REAL_TOOLS, "*/real_tools/answers/*"), runs_in_ci=False),
    DeepTest(
        "deep_containers",
        owns=(*REAL_TOOLS, "tools/setup/containers/*", "*/real_tools/container/deep/*"),
        runs_in_ci=False,
    ),
    DeepTest("deep_promtool", owns=(*REAL_TOOLS, "kit/tool-sims/promsim/*"), runs_in_ci=False),
    DeepTest("deep_nightly", owns=("crates/judge/src/deps/*",), runs_in_ci=False),
    DeepTest("deep_wine", owns=("crates/*/windows*", "tools/cross/*"), runs_in_ci=False),
)

# The programs that deep tests need, each from the Debian package of the same name.
PROGRAMS = {
    "deep_browser": "chromium",
    "deep_chat_page": "chromium",
    "deep_code_server": "chromium",
    "deep_web_client": "chromium",
    "deep_reference_servers": "npm",
}

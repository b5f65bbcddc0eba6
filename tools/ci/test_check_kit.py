"""Tests that the command for the kit, and the editor's settings, cover every crate."""

import json
import re
import unittest

from check_kit import rust_commands
from commands import registry_kit_command
from course import ROOT
from dependency_groups import GROUPS, kit_crates, source_directories, workspace_crates


class Kit(unittest.TestCase):
    def test_every_crate_is_tested_by_exactly_one_command(self):
        tested = []
        for command in rust_commands(kit_crates()):
            text = " ".join(command)
            if text.startswith("cargo test"):
                tested += re.findall(r"--package=(\S+)", text)
            for names in re.findall(r"BACKLINGS_KIT_CRATES=(\S+)", text):
                tested += names.split(",")
            if "deep_book_crate" in text:
                tested.append("book")

        crates = [file.parents[1] for file in ROOT.glob("kit/**/src/lib.rs")]
        on_disk = [crate.name for crate in crates if GROUPS not in crate.parents]
        self.assertCountEqual(tested, on_disk)

    def test_a_named_crate_is_checked_on_its_own(self):
        formatting = ("rustfmt", "--edition=2024", "--check", "kit/testing/webcall/src/lib.rs")
        checks = registry_kit_command(["kit/testing/webcall"])
        self.assertEqual(rust_commands(["kit/testing/webcall"]), [formatting, checks])

    def test_the_editor_links_a_project_for_every_crate(self):
        text = (ROOT / ".vscode/contributor.code-workspace").read_text("utf-8")
        settings = json.loads(re.sub(r"(?m)^//.*", "", text))["settings"]

        covered = {f"{crate}/" for crate in workspace_crates()}
        for manifest in settings["rust-analyzer.linkedProjects"]:
            covered.update(source_directories((ROOT / manifest).parent))

        self.assertEqual([crate for crate in kit_crates() if f"{crate}/" not in covered], [])

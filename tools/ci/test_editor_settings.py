"""Tests that the contributors' settings for VS Code cover every kit crate."""

import json
import re
import unittest

from course import ROOT
from dependency_groups import kit_crates, source_directories, workspace_crates


class EditorSettings(unittest.TestCase):
    def test_the_editor_links_a_project_for_every_crate(self):
        text = (ROOT / ".vscode/contributor.code-workspace").read_text("utf-8")
        settings = json.loads(re.sub(r"(?m)^//.*", "", text))["settings"]

        covered = {f"{crate}/" for crate in workspace_crates()}
        for manifest in settings["rust-analyzer.linkedProjects"]:
            covered.update(source_directories((ROOT / manifest).parent))

        self.assertEqual([crate for crate in kit_crates() if f"{crate}/" not in covered], [])

"""Runs VS Code as code-server, which must be on the PATH, and drives it in a headless browser."""

import json
import os
import re
import shlex
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from playwright.sync_api import Page, expect, sync_playwright
from playwright.sync_api import TimeoutError as PlaywrightTimeout

TIMEOUT_MS = 120_000
ATTEMPTS = 5
# VS Code pins the running command above the terminal, in a second terminal widget.
NOT_STICKY = ":not(.terminal-sticky-scroll *)"
BROWSER_FLAGS = [
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
]
SETTINGS: dict[str, object] = {
    "telemetry.telemetryLevel": "off",
    "update.mode": "none",
    "workbench.enableExperiments": False,
    "chat.disableAIFeatures": True,
    "extensions.autoCheckUpdates": False,
    "extensions.autoUpdate": False,
    "extensions.ignoreRecommendations": True,
    "json.schemaDownload.enable": False,
    "npm.fetchOnlinePackageInfo": False,
    "files.autoSave": "afterDelay",
    # This puts the terminal's text in the page.
    "terminal.integrated.gpuAcceleration": "off",
}


def create_home(home: Path) -> None:
    """Creates a home directory in which VS Code's login shell finds this user's toolchains."""
    path = shlex.quote(os.environ["PATH"])
    rustup_home = shlex.quote(os.environ.get("RUSTUP_HOME", str(Path.home() / ".rustup")))

    home.mkdir()
    (home / ".profile").write_text(f"export PATH={path} RUSTUP_HOME={rustup_home}\n")


@contextmanager
def code_server(directory: Path, settings: dict[str, object]) -> Iterator[str]:
    """Starts code-server on loopback, and yields its address."""
    settings_file = directory / "data/User/settings.json"
    settings_file.parent.mkdir(parents=True)
    settings_file.write_text(json.dumps(SETTINGS | settings))
    create_home(directory / "home")

    command = ["code-server", "--auth=none", "--bind-addr=127.0.0.1:0", "--disable-proxy"]
    command += ["--disable-telemetry", "--disable-update-check", "--disable-workspace-trust"]
    command += [f"--user-data-dir={directory / 'data'}"]
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(directory / "home"),
        "SHELL": "/bin/bash",
        "EXTENSIONS_GALLERY": "{}",
    }
    with subprocess.Popen(
        command,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
    ) as server:
        try:
            lines = (line for line in server.stdout or [] if "listening on http" in line)
            yield next(lines).split()[-1]
        finally:
            os.killpg(server.pid, signal.SIGTERM)


class Window:
    def __init__(self, page: Page, address: str, directory: Path) -> None:
        self.page = page
        self.address = address
        self.directory = directory
        self.terminal = page.locator(f".xterm-rows{NOT_STICKY}").last

    def open_folder(self, folder: Path) -> None:
        self.page.goto(f"{self.address}?folder={folder}")
        self.page.wait_for_selector(".explorer-folders-view")

    def press_until_a_terminal_opens(self, shortcut: str) -> None:
        """VS Code ignores a shortcut while the feature behind it is still loading."""
        for _ in range(ATTEMPTS):
            self.page.keyboard.press(shortcut)
            with suppress(PlaywrightTimeout):
                self.page.wait_for_selector(".terminal-outer-container", timeout=30_000)
                return
        raise AssertionError(f"{shortcut} doesn't open a terminal")

    def shows(self, text: str | re.Pattern[str]) -> None:
        expect(self.terminal).to_contain_text(text)

    def has_open(self, name: str) -> None:
        expect(self.page.locator(".tab.active")).to_contain_text(name)

    def type(self, text: str) -> None:
        self.page.locator(f".xterm-screen{NOT_STICKY}").last.click()
        self.page.keyboard.type(text)

    def replace_code(self, code: str) -> None:
        """Pastes into the open file without clicking it, so the editor must have the focus."""
        self.page.wait_for_selector(".editor-instance .monaco-editor.focused")
        self.page.evaluate("code => navigator.clipboard.writeText(code)", code)
        self.page.keyboard.press("Control+A")
        self.page.keyboard.press("Control+V")

    def screenshot(self, name: str) -> None:
        self.page.screenshot(path=self.directory / f"{name}.png")


@contextmanager
def open_window(
    directory: Path,
    browser: str,
    size: tuple[int, int] = (1440, 860),
    settings: dict[str, object] | None = None,
) -> Iterator[Window]:
    """Yields a window of a new installation, which keeps its files in `directory`."""
    width, height = size
    with code_server(directory, settings or {}) as address, sync_playwright() as playwright:
        chromium = playwright.chromium.launch(executable_path=browser, args=BROWSER_FLAGS)
        page = chromium.new_page(
            viewport={"width": width, "height": height},
            permissions=["clipboard-read", "clipboard-write"],
        )
        page.set_default_timeout(TIMEOUT_MS)
        expect.set_options(timeout=TIMEOUT_MS)
        yield Window(page, address, directory)

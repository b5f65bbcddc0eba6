"""Takes a new learner's first steps in VS Code, with its default layout and autosave on.

Arguments: backlings, the repository, an empty directory and the browser. code-server must be on the
PATH. The screenshots are left in the directory.
"""

import json
import os
import re
import signal
import subprocess
import sys
from contextlib import contextmanager, suppress
from pathlib import Path

from playwright.sync_api import TimeoutError as PlaywrightTimeout
from playwright.sync_api import expect, sync_playwright

STEPS = ["first_step_back", "insert_position"]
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
SETTINGS = {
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


@contextmanager
def code_server(directory):
    """Starts code-server on loopback, and yields its address."""
    settings = directory / "data/User/settings.json"
    settings.parent.mkdir(parents=True)
    settings.write_text(json.dumps(SETTINGS))
    (directory / "home").mkdir()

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
            lines = (line for line in server.stdout if "listening on http" in line)
            yield next(lines).split()[-1]
        finally:
            os.killpg(server.pid, signal.SIGTERM)


class Window:
    def __init__(self, page, address, directory):
        self.page = page
        self.address = address
        self.directory = directory
        self.terminal = page.locator(f".xterm-rows{NOT_STICKY}").last

    def open_folder(self, folder):
        self.page.goto(f"{self.address}?folder={folder}")
        self.page.wait_for_selector(".explorer-folders-view")

    def press_until_a_terminal_opens(self, shortcut):
        """VS Code ignores a shortcut while the feature behind it is still loading."""
        for _ in range(ATTEMPTS):
            self.page.keyboard.press(shortcut)
            with suppress(PlaywrightTimeout):
                self.page.wait_for_selector(".terminal-outer-container", timeout=30_000)
                return
        raise AssertionError(f"{shortcut} doesn't open a terminal")

    def shows(self, text):
        expect(self.terminal).to_contain_text(text)

    def has_open(self, name):
        expect(self.page.locator(".tab.active")).to_contain_text(name)

    def type(self, text):
        self.page.locator(f".xterm-screen{NOT_STICKY}").last.click()
        self.page.keyboard.type(text)

    def replace_code(self, code):
        """Pastes into the open file without clicking it, so the editor must have the focus."""
        self.page.wait_for_selector(".editor-instance .monaco-editor.focused")
        self.page.evaluate("code => navigator.clipboard.writeText(code)", code)
        self.page.keyboard.press("Control+A")
        self.page.keyboard.press("Control+V")

    def screenshot(self, name):
        self.page.screenshot(path=self.directory / f"{name}.png")


def set_up(window, backlings):
    window.press_until_a_terminal_opens("Control+Backquote")
    window.shows(re.compile("[$#]"))
    window.type(f"'{backlings}'\n")
    for question, answer in [("language?", "Python"), ("roadmap?", ""), ("comes first?", "")]:
        window.shows(question)
        window.screenshot("setup")
        window.type(answer + "\n")

    # Setup only waits if it has something to say, such as a missing server.
    window.shows(re.compile(r"Enter.to.start|Not.started"))
    if "Not" not in window.terminal.inner_text():
        window.type("\n")


def solve(window, repository, name):
    window.has_open(f"{name}.py")
    window.shows(f"{name}.py")
    window.screenshot(name)

    [solution] = repository.glob(f"solutions/*/{name}/python/{name}.py")
    window.replace_code(solution.read_text())
    window.shows("Passed")
    window.has_open(f"{name}.py")
    window.screenshot("passed")


def read_in_the_editor(window):
    window.type("s")
    window.shows("compare in editor")
    window.type("v")
    window.page.wait_for_selector(".monaco-diff-editor .view-line")
    window.screenshot("diff")

    window.type("t")
    window.shows("view in editor")
    window.type("v")
    window.has_open("chapter-")
    window.screenshot("chapter")


def come_back(window, workspace):
    window.open_folder(workspace)
    window.press_until_a_terminal_opens("Control+Shift+B")
    window.shows("Not started")
    window.has_open(".py")
    window.screenshot("task")

    name = window.page.locator(".tab.active .label-name").inner_text()
    window.page.locator(".tab.active").click(button="middle")
    expect(window.page.locator(".tab", has_text=name)).to_have_count(0)

    row = window.terminal.locator("> div", has_text=name).last.bounding_box()
    window.page.keyboard.down("Control")
    window.page.mouse.move(row["x"] + 40, row["y"] + row["height"] / 2, steps=5)
    window.page.get_by_text("Open file in editor").wait_for()
    window.page.mouse.down()
    window.page.mouse.up()
    window.page.keyboard.up("Control")
    window.has_open(name)
    window.shows("Not started")
    window.page.wait_for_selector(".editor-instance .view-line")
    window.screenshot("link")
    window.type("q")


def learn(window, backlings, repository):
    folder = window.directory / "learning"
    folder.mkdir()
    window.open_folder(folder)
    set_up(window, backlings)

    for name in STEPS:
        solve(window, repository, name)
        if name != STEPS[-1]:
            window.type("\n")

    read_in_the_editor(window)
    window.type("q")
    window.shows("Run the same command")
    come_back(window, folder / "my-backlings")


def main(backlings, repository, directory, executable):
    directory = Path(directory)
    with code_server(directory) as address, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=executable, args=BROWSER_FLAGS)
        page = browser.new_page(
            viewport={"width": 1440, "height": 860},
            permissions=["clipboard-read", "clipboard-write"],
        )
        page.set_default_timeout(TIMEOUT_MS)
        expect.set_options(timeout=TIMEOUT_MS)

        window = Window(page, address, directory)
        try:
            learn(window, backlings, Path(repository))
        finally:
            window.screenshot("last")


if __name__ == "__main__":
    main(*sys.argv[1:])

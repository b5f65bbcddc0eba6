"""Chats between Chromium and a TCP client. Arguments: the page, the TCP port and the browser."""

import socket
import sys

from playwright.sync_api import Page, expect, sync_playwright
from web_client import FLAGS, MARKUP


def say(page: Page, text: str) -> None:
    page.get_by_label("Message").fill(text)
    page.keyboard.press("Enter")


def chat(page: Page, address: str, bob: socket.socket) -> None:
    log, status, lines = page.get_by_role("log"), page.get_by_role("status"), bob.makefile("rb")

    def bob_gets(text: str) -> None:
        line = lines.readline().decode()
        assert line == text + "\n", line

    def join() -> None:
        page.goto(f"http://{address}/")
        say(page, "/join ann")
        bob_gets("* ann joined")

    bob.sendall(b"/join bob\n")
    bob_gets("* welcome, bob")
    join()
    for text in (MARKUP, "€" * 3333):
        say(page, text)
        bob_gets(f"ann: {text}")
        bob.sendall(f"{text}\n".encode())
        expect(log).to_contain_text(f"bob: {text}")
    bob.sendall(b"caf\xe9\n")
    expect(log).to_contain_text("bob: caf\ufffd")
    say(page, "x" * 10_000)
    expect(status).to_contain_text("code 1009")
    bob_gets("* ann left")

    # The same page is rejected under another origin.
    page.goto(f"http://{address.replace('127.0.0.1', 'localhost')}/")
    expect(status).to_contain_text("code 1006")
    join()
    page.close()
    bob_gets("* ann left")


def main(address: str, port: str, executable: str) -> None:
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=executable, args=FLAGS).new_page()
        page.set_default_timeout(120_000)
        expect.set_options(timeout=120_000)
        with socket.create_connection(("127.0.0.1", int(port)), timeout=120) as bob:
            chat(page, address, bob)


if __name__ == "__main__":
    main(*sys.argv[1:])

"""Uses Conduit's web client in Chromium. Arguments: the stage, HOST:PORT and the browser."""

import sys

from playwright.sync_api import expect, sync_playwright

MARKUP = "<img src=x onerror=alert(1)> & ü?#"
FLAGS = [
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]


def click(page, name, role="button"):
    page.get_by_role(role, name=name, exact=True).click()


def see(page, text):
    expect(page.locator("main")).to_contain_text(text)
    expect(page.locator("main img, aside img")).to_have_count(0)


def submit(page, button, **fields):
    expect(page.get_by_role("button", name=button, exact=True)).to_be_visible()
    for name, value in fields.items():
        page.fill(f"[name={name}]", value)
    click(page, button)


def sign_up(page, name):
    click(page, "Sign up", "link")
    submit(page, "Sign up", username=name, email=f"{name}@example.com", password="secret-123")
    see(page, "Latest articles")


def publish(page):
    click(page, "Write", "link")
    submit(page, "Publish", title=MARKUP, description=MARKUP, body=MARKUP, tagText=MARKUP)


def with_accounts(page):
    see(page, "Stage 13 (conduit_feed) adds")
    sign_up(page, "ada")
    click(page, "Log out")
    click(page, "Log in", "link")
    submit(page, "Log in", email="ada@example.com", password="wrong")
    see(page, "credentials: ")
    submit(page, "Log in", password="secret-123")
    click(page, "@ada", "link")
    submit(page, "Save", username="lovelace")
    expect(page.locator("nav")).to_contain_text("@lovelace")
    expect(page.locator("aside")).to_contain_text("401POST/api/users/login")
    expect(page.locator("aside")).not_to_contain_text("secret-123")
    publish(page)
    see(page, "Stage 8 (conduit_articles) adds")


def with_articles(page):
    sign_up(page, "ada")
    publish(page)
    see(page, "Stage 9 (conduit_authorization) adds comments")
    click(page, "Favorite (0)")
    see(page, "Stage 12 (conduit_follows) adds")
    click(page, "Feed", "link")
    see(page, "Stage 13 (conduit_feed) adds")
    see(page, MARKUP)


def with_everything(page):
    sign_up(page, "ada")
    publish(page)
    click(page, "Edit")
    submit(page, "Publish", title="Hello")
    see(page, "Comments")
    click(page, "Log out")
    sign_up(page, "bob")
    click(page, MARKUP, "link")
    see(page, f"tagged “{MARKUP}”")
    click(page, "Hello", "link")
    submit(page, "Post comment", body=f"Nice {MARKUP}")
    see(page, f"Nice {MARKUP}")
    click(page, "Delete comment")
    expect(page.locator("main")).not_to_contain_text("Nice")
    click(page, "Favorite (0)")
    see(page, "♥ 1")
    click(page, "Follow")
    see(page, "Unfollow")
    click(page, "Feed", "link")
    see(page, "Your feed")
    see(page, "Hello")
    with_faults(page)


def with_faults(page):
    refused = {"Proxy-Status": "backlings; error=connection_refused"}
    for response, message in [
        ({"body": MARKUP}, "the body isn't JSON"),
        ({"json": {"articles": None}}, "articles should be an array and is null"),
        ({"json": {"articles": [{}]}}, "articles[0].slug should be a string and is missing"),
        ({"status": 500, "json": {"errors": {"server": [MARKUP]}}}, f"server: {MARKUP}"),
        ({"status": 401, "json": {"errors": {"token": ["invalid"]}}}, "Sign up again"),
        ({"status": 502, "headers": refused}, "It may be restarting"),
    ]:
        page.route("**/api/**", lambda route, _, response=response: route.fulfill(**response))
        click(page, "Feed", "link")
        see(page, message)
        page.unroute_all(behavior="wait")
    # The page recovers by itself once the service is back.
    see(page, "Hello")


def main(stage, address, executable):
    scenarios = {"conduit_login": with_accounts, "conduit_articles": with_articles}
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=executable, args=FLAGS).new_page()
        page.set_default_timeout(120_000)
        expect.set_options(timeout=120_000)
        urls, messages = [], []
        page.on("request", lambda request: urls.append(request.url))
        page.on("pageerror", lambda error: messages.append(error.message))
        page.on("console", lambda it: it.type == "error" and messages.append(it.text))
        page.goto(f"http://{address}/")
        scenarios.get(stage, with_everything)(page)
        assert all(url.startswith(f"http://{address}/") for url in urls), urls
        assert all("responded with a status" in text for text in messages), messages


if __name__ == "__main__":
    main(*sys.argv[1:])

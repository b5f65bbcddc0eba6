"""Fix stored and reflected XSS with output encoding

A support agent opened a customer's profile, and a script ran in the agent's browser. This is
cross-site scripting (XSS). The first fix, `clean`, stopped only that one payload. Implement the
right encoding for each place where these two pages use untrusted data.

1. No value can add, remove or rename an element or an attribute.
2. The browser decodes each name and query to exactly the original string, even if it already looks
   encoded. Never remove anything.
3. If the website starts with `http://`, `https://` or `mailto:`, ignoring ASCII case, the link
   leads to exactly that URL.
4. For any other website, it leads to `about:invalid`.
5. The script element holds JSON that parses to `settings`. The browser doesn't decode character
   references such as `&lt;` there.
6. That JSON contains no `<`, because `</script` would end the element even inside a string.
7. The "Next" link has exactly two parameters: the original query as `q`, and the next `page`.

Example: the name `O'Neil <3` can be written as `O&#x27;Neil &lt;3`. The website
`javascript:alert(1)` has nothing to encode, but it still must not become a link.

How it's tested: an HTML parser reads your pages, with both attack payloads and legitimate text in
every field. Values contain no NUL or carriage return characters.
"""

from __future__ import annotations

import json


def clean(text: str) -> str:
    return text.replace("<script>", "").replace("</script>", "")


def profile_page(name: str, website: str, settings: dict[str, object]) -> str:
    # TODO step 1: fix the stored XSS in the name, the website and the settings
    if website.startswith("javascript:"):
        website = "about:invalid"
    return (
        f"<h1>{clean(name)}</h1>"
        f"<a href=\"{website}\" title='{clean(name)}'>Website</a>"
        f'<script type="application/json">{json.dumps(settings)}</script>'
    )


def search_page(query: str, page: int) -> str:
    # TODO step 2: fix the reflected XSS and the link
    return (
        f"<h1>Results for {clean(query)}</h1>"
        f"<input name=q value={clean(query)}>"
        f'<a href="/search?q={clean(query)}&amp;page={page + 1}">Next</a>'
    )

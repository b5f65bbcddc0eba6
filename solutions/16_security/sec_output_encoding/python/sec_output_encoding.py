from __future__ import annotations

import json
from html import escape
from urllib.parse import urlencode


def profile_page(name: str, website: str, settings: dict[str, object]) -> str:
    if not website.lower().startswith(("http://", "https://", "mailto:")):
        website = "about:invalid"
    # In JSON, a "<" can appear only inside a string, where this escape is equivalent.
    data = json.dumps(settings).replace("<", "\\u003c")
    return (
        f"<h1>{escape(name)}</h1>"
        f"<a href=\"{escape(website)}\" title='{escape(name)}'>Website</a>"
        f'<script type="application/json">{data}</script>'
    )


def search_page(query: str, page: int) -> str:
    link = "/search?" + urlencode({"q": query, "page": page + 1})
    return (
        f"<h1>Results for {escape(query)}</h1>"
        f'<input name="q" value="{escape(query)}">'
        f'<a href="{escape(link)}">Next</a>'
    )

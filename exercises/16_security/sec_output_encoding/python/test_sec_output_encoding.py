import json
from html.parser import HTMLParser
from urllib.parse import parse_qs, urlsplit

from sec_output_encoding import profile_page, search_page

from practice import Rejected, TestCase, expect

SITE = "https://ann.example/"
VALUES = [
    "<img src=x onerror=alert(1)>",
    "x' onfocus='alert(1)",
    'x" onfocus="alert(1)',
    "x onfocus=alert(1)",
    "<script>alert(1)</script>",
    "</ScRiPt ><b>",
    "<!--<script>",
    "O'Neil <3",
    "&lt;b&gt; &amp; &copy",
    "a&page=9#top",
    "C++ 100%25",
    " Zoë 李 ",
    "5 m² 🙂",
    "\\u003c \\< {name}",
    "",
]


class Tests(TestCase):
    def test_ordinary_pages_still_work(self):
        expect("the profile's text", profile().text, {"h1": "Ann", "a": "Website", "script": "{}"})
        expect("the script's type", profile().attributes["type"], "application/json")
        expect("the search page's heading", search("tea").text["h1"], "Results for tea")

    def test_a_name_stays_text(self):
        for name in VALUES:
            page = profile(name=name)
            expect("the heading as the browser shows it", page.text["h1"], name)
            expect("the link's title as the browser shows it", page.attributes["title"], name)

    def test_only_allowed_schemes_become_links(self):
        scripts = ["javascript:", "JavaScript:", " javascript:", "java\tscript:", "data:text/html,"]
        others = [
            f"javascript:alert(1)//\n{SITE}",
            "httpx://a.example",
            "//a.example",
            "https:a",
            "mailtox:a",
            "httpſ://a.example",  # Unicode case rules turn ſ into S and ı into I.
            "maılto:a@a.example",
            "http",
            "",
        ]
        for url in [scheme + "alert(1)" for scheme in scripts] + others:
            expect(
                f"the link for {url!r}", profile(website=url).attributes["href"], "about:invalid"
            )

    def test_an_allowed_link_is_preserved(self):
        for url in [
            "http://a.example",
            "HTTPS://a.example/A",
            "MailTo:a@a.example",
            *(f"{SITE}?{value}" for value in VALUES),
        ]:
            expect(
                "the link as the browser decodes it", profile(website=url).attributes["href"], url
            )

    def test_settings_stay_inside_the_script_element(self):
        for value in VALUES:
            for settings in ({"bio": value}, {value: [1, None, {"a": value}]}):
                text = profile(settings=json.loads(json.dumps(settings))).text["script"]
                expect(f"the JSON for {settings} contains '<'", "<" in text, False)
                try:
                    expect("the settings as a script parses them", json.loads(text), settings)
                except ValueError:
                    raise Rejected(f"the script element doesn't hold valid JSON: {text}") from None

    def test_a_query_stays_text(self):
        for query in VALUES:
            page = search(query)
            expect("the heading as the browser shows it", page.text["h1"], f"Results for {query}")
            expect("the search box as the browser shows it", page.attributes["value"], query)

    def test_the_next_link_repeats_the_query(self):
        for number, query in enumerate(VALUES, 1):
            link = urlsplit(search(query, number).attributes["href"])
            actual = link.path, parse_qs(link.query, keep_blank_values=True)
            expect(
                f"the link on page {number} for {query!r}",
                actual,
                ("/search", {"q": [query], "page": [str(number + 1)]}),
            )


class Page(HTMLParser):
    def __init__(self, what, source, *structure):
        super().__init__()
        self.elements, self.attributes, self.text, self.current = [], {}, {}, None
        self.feed(source)
        if self.elements != list(structure):
            raise Rejected(f"{what} changes the page's elements or attributes\npage: {source}")

    def handle_starttag(self, tag, attrs):
        self.elements.append(" ".join([tag, *sorted(name for name, _ in attrs)]))
        self.attributes.update(attrs)
        self.current, self.text[tag] = tag, ""

    def handle_endtag(self, tag):
        self.current = None

    def handle_data(self, data):
        if self.current:
            self.text[self.current] += data


def profile(**field):
    values = {"name": "Ann", "website": SITE, "settings": {}, **field}
    return Page(field, profile_page(*values.values()), "h1", "a href title", "script type")


def search(query, page=1):
    return Page(
        f"the query {query!r}", search_page(query, page), "h1", "input name value", "a href"
    )

import asyncio
from dataclasses import replace

import fake_web
from async_web_scraper import Config, Page, scrape
from fake_web import Reply, Stuck, Web

from practice import Rejected, TestCase, cases, expect, fresh, mismatch

A, B = "http://a.test/", "http://b.test/"
CONFIG = Config(["a.test", "b.test"], 50, total=9, per_host=9, max_bytes=999, attempts=1, backoff=2)


def page(*links, **options):
    return Reply(200, "".join(f'<a href="{link}">' for link in links).encode(), **options)


def crawl(site, seed=A, driver=lambda scraping: scraping, **options):
    """Returns the web, with the `report` and the time when the crawl `ended`."""
    web = Web({url: r[:] if isinstance(r, list) else [r] for url, r in site.items()})

    async def main():
        web.report = await driver(scrape(web, fresh(seed), fresh(replace(CONFIG, **options))))
        web.ended = asyncio.get_running_loop().time()

    try:
        fake_web.run(main())
    except Stuck as error:
        raise Rejected(str(error)) from None
    web.urls, web.times = sorted(url for _, url in web.requests), [t for t, _ in web.requests]
    return web


class Tests(TestCase):
    def test_visits_each_reachable_url_once(self):
        site = {A: page("a", "b", "a"), A + "a": page("b", "c", seconds=5), A + "b": page("/", "a")}
        web, wanted = crawl(site), [A, A + "a", A + "b", A + "c"]
        what = "/ links to a, b and a; a (slow) to b and c; b to / and a"
        expect(f"{what}: the requests", web.urls, wanted)
        expect(f"{what}: the report's keys", sorted(web.report), wanted)
        site = {A: Reply(301, location=B), B: Reply(301, location=A)}
        expect("two URLs redirect to each other: the requests", crawl(site).urls, [A, B])

    def test_resolves_links_and_strips_fragments(self):
        site = {A + "a/b": page("../c#top", "/c", "#x", "//b.test/d/e?q=1")}
        site[B + "d/e?q=1"] = page("f", "?q=2")
        wanted = [A + "a/b", A + "c", B + "d/e?q=1", B + "d/e?q=2", B + "d/f"]
        what = "the seed /a/b#s links to ../c#top, /c, #x and //b.test/d/e?q=1, which links to"
        expect(f"{what} f and ?q=2", crawl(site, A + "a/b#s").urls, wanted)

    def test_similar_urls_are_different_pages(self):
        links = ["doc", "doc/", "doc1", "DOC", "d%6Fc", "doc?a=1&b=2", "doc?b=2&a=1"]
        wanted = sorted([A, *(A + link for link in links)])
        expect(f"the links are {links}", crawl({A: page(*links)}).urls, wanted)

    def test_stays_on_the_allowed_hosts(self):
        good = ["http://a.test:8080/", "https://b.test/"]
        bad = ["ftp://a.test/", "mailto:x@a.test", "http://[", "//a.test.example/", "//ba.test/"]
        bad += ["//www.a.test/", "httpx://a.test/"]
        expect(f"the links are {bad + good}", crawl({A: page(*bad, *good)}).urls, [A, *good])
        for link in ["http://a.test:x@c.test/", "http://a.test@c.test/", "http://c.test/a.test"]:
            expect(f"a link to {link}, whose host is c.test", crawl({A: page(link)}).urls, [A])
        expect("the seed is http://c.test/", crawl({}, "http://c.test/").report, {})

    def test_reports_each_kind_of_response(self):
        new, body = A + "new", page("new").body
        table = [(Reply(200, body + "é".encode()), Page("read", size=16), [new])]
        table += [(Reply(200), Page("read", size=0), []), (Reply(0), Page("broken"), [])]
        table += [(page("new", cut_off=True), Page("broken"), [])]
        table += [(Reply(302, body), Page("status", status=302), [])]
        table += [(Reply(301, location="http://c.test/"), Page("redirect"), [])]
        for status in (301, 302, 303, 307, 308):
            table += [(Reply(status, location="new#x"), Page("redirect"), [new])]
        for status in (201, 300, 304, 404, 429, 500, 502):
            table += [(Reply(status, body, "new"), Page("status", status=status), [])]
        table += [(Reply(429, retry_after=1), Page("status", status=429), [])]
        for reply, result, followed in table:
            web = crawl({A: reply}, attempts=3)
            expect(reply, (web.report.get(A), web.urls[1:]), (result, followed))

    def test_stops_reading_a_large_body(self):
        for size, result in ((40, Page("read", size=40)), (41, Page("too_large"))):
            report = crawl({A: Reply(200, b"x" * size)}, max_bytes=40).report
            expect(f"max_bytes=40, and a body of {size} bytes", report, {A: result})
        web, what = crawl({A: page(*"x" * 50)}, max_bytes=40), "max_bytes=40, 20 bytes per chunk"
        expect(f"{what}: the bytes read and the requests", (web.bytes_read, web.urls), (60, [A]))

    def test_visits_at_most_max_pages(self):
        site = {A: page("//c.test/", "/", "1", "2"), A + "1": page(*"3456")}
        for limit, count in ((1, 1), (3, 3), (5, 5), (8, 7)):
            web = crawl(site, max_pages=limit)
            what = f"7 pages, max_pages={limit}: the URLs requested and the report's entries"
            expect(what, (len(set(web.urls)), len(web.report)), (count, count))
        web = crawl({A: Reply(301, location=B)}, max_pages=1)
        expect("max_pages=1, and the seed redirects: the requests", web.urls, [A])

    def test_a_slow_page_does_not_delay_the_others(self):
        site = {A: page("a", "b", "a"), A + "a": page("b", "c", seconds=5), A + "b": page("/", "a")}
        what = "/ links to a, b and a; a (slow) to b and c; b to / and a"
        expect(f"{what}: the times of the requests", crawl(site).times, [0, 1, 1, 6])

    def test_uses_both_limits_fully(self):
        links = [A + "1", "//a.test:81/", "//a.test:82/", "https://a.test/", B + "1", B + "2"]
        web = crawl({A: page(*links)}, total=9, per_host=2)
        expect(f"per_host=2, links to {links}: request times", web.times[1:], [1] * 4 + [2] * 2)
        web = crawl({A: page(*"123456", B), B: page(seconds=9)}, total=2, per_host=1)
        what = "total=2, per_host=1, 6 links to a.test and then one to b.test: request times"
        expect(what, web.times[1:], [1, 1, 2, 3, 4, 5, 6])
        web = crawl(
            {A: page("1", B), A + "1": page(seconds_per_read=1), B: page(seconds=2)}, total=1
        )
        expect("total=1, two pages that take 2 s with their bodies: times", web.times, [0, 1, 3])

    def test_retries_with_exponential_backoff(self):
        busy, what = Reply(503), "backoff=2, and each request takes 1 s"
        web = crawl({A: busy}, attempts=4)
        expect(
            f"{what}, attempts=4: request times and end",
            (web.times, web.ended),
            ([0, 3, 8, 17], 18),
        )
        expect("the report after the last 503", web.report, {A: Page("status", status=503)})
        replies = [Reply(503, retry_after=10), busy, Reply(503, retry_after=0), page("x")]
        web, what = crawl({A: replies}, attempts=9), f"{what}; retry_after is 10, None, 0"
        expect(f"{what}; then a page with a link: request times", web.times, [0, 11, 16, 17, 18])
        web = crawl({A: busy}, attempts=4, backoff=0.25)
        expect("backoff=0.25, and each request takes 1 s: times", web.times, [0, 1.25, 2.75, 4.75])

    def test_a_retry_does_not_count_toward_max_pages(self):
        site = {A: [Reply(503), page("//c.test/", "/", "1", "2")], A + "1": page(*"3456")}
        for limit, count in ((1, 1), (3, 3), (5, 5), (8, 7)):
            web = crawl(site, max_pages=limit, attempts=2)
            what = f"7 pages, max_pages={limit}, and the seed is retried once\n"
            what += "the URLs requested and the report's entries"
            expect(what, (len(set(web.urls)), len(web.report)), (count, count))

    def test_a_waiting_retry_holds_no_permit(self):
        site = {A: page("1", "2"), A + "1": Reply(503), A + "2": Reply(503)}
        web = crawl(site, total=1, per_host=1, attempts=2, backoff=10)
        expect("limits of 1, backoff=10, two 503s: request times", web.times, [0, 1, 2, 12, 13])

    def test_cancellation_stops_every_task(self):
        async def cancel(scraping):
            task = asyncio.ensure_future(scraping)
            await asyncio.sleep(3.5)
            task.cancel()
            await asyncio.sleep(0.25)
            return task.cancelled(), len(asyncio.all_tasks()) - 1

        site = {A: page("1", B), A + "1": page(*"234"), B: Reply(503, retry_after=9)}
        site.update({A + n: page(seconds=9) for n in "234"})
        web = crawl(site, driver=cancel, per_host=2, attempts=2)
        expect(
            "after cancel: whether scrape is canceled, and the tasks left", web.report, (True, 0)
        )

    def test_matches_a_graph_search_on_random_sites(self):
        for rng, size in cases(20, 14, 4):
            urls = [A] + [rng.choice([A, B]) + str(n) for n in range(size)]
            graph = {url: rng.sample(urls, 3) if rng.random() < 0.8 else [] for url in urls}
            site = {u: page(*graph[u], seconds=rng.randint(1, 4)) for u in urls}
            site.update({u: [Reply(503), Reply(0)] for u in urls if not graph[u]})
            reached = [A]
            for url in reached:
                reached += [link for link in graph[url] if link not in reached]
            web = crawl(site, total=3, per_host=2, attempts=2)
            what = f"a random site of {len(urls)} pages, some of them broken"
            expect(f"{what}: the report's keys", sorted(web.report), sorted(reached))
            for name, limit, peak in [("total", 3, web.peak), ("per_host", 2, web.peak_per_host)]:
                if peak > limit:
                    count = f"the requests in flight, including retries, with {name}={limit}"
                    raise Rejected(mismatch(f"{what}: {count}", f"at most {limit}", peak))

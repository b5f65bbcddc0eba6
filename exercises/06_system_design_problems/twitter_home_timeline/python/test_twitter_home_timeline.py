from itertools import product

from timeline_store import Store
from twitter_home_timeline import Page, follow, home, post

from practice import TestCase, cases, fresh, mismatch


class Tests(TestCase):
    def test_home_merges_tweets_from_followed_authors(self):
        check(9, posts("ann"))
        check(9, follows("ann", "bob") + follows("ann", reader="yan") + posts("ann bob cy zed ann"))
        check(9, follows("ann", "star", "zed") + posts("star ann zed star", start=2**62))

    def test_new_follower_sees_old_tweets(self):
        for cap in [9, 3, 2, 1]:
            check(cap, posts("ann ann ann") + follows("ann"))
            check(cap, posts("ann ann ann") + follows("ann", "ann"))

    def test_new_celebrity_has_no_missing_or_duplicate_tweets(self):
        fans = follows("ann", reader="yan") + follows("ann", reader="cy")
        script = follows("ann") + posts("ann ann") + fans + posts("ann", 3)
        check(9, script + [("unfollow", "cy", "ann")] + posts("ann", 4))

    def test_deletes_and_unfollows_leave_no_gaps_in_a_page(self):
        for cap in [9, 3]:
            script = follows("ann", "bob") + posts("ann ann bob ann ann")
            script += [("delete", 4), ("unfollow", "zed", "bob")]
            check(cap, script)
            check(cap, script + posts("bob", 6) + follows("bob"))

    def test_feed_continues_past_the_end_of_the_timeline(self):
        check(2, follows("ann", "star") + posts("star ann cy ann star ann"))
        check(2, follows("ann", "star") + posts("star star star ann ann ann"))

    def test_follow_does_not_lower_the_floor(self):
        check(
            2, follows("ann", "star") + posts("bob bob bob star star ann ann ann") + follows("bob")
        )

    def test_page_reads_only_the_timeline_and_celebrity_lists(self):
        graph, tweets = follows("ann", "bob", "cy", "star"), posts("ann bob cy star " * 4)
        for script in [graph + tweets, tweets + graph]:
            world = World(9, script + [("delete", 15), ("unfollow", "zed", "bob")])
            for before in [None, 14, 11]:
                world.page("zed", before, 2, is_covered=True)

    def test_timeline_that_barely_covers_the_page_is_enough(self):
        graph, tweets = follows("ann", "star"), posts("star ann cy ann star ann")
        for script in [graph + tweets, tweets + graph]:
            World(2, script).page("zed", None, 2, is_covered=True)
            World(3, script).page("zed", None, 100, is_covered=True)
        graph, tweets = follows("ann"), posts("ann ann ann")  # The extra tweet is at the floor.
        for script in [graph + tweets, tweets + graph]:
            World(2, script).page("zed", None, 1, is_covered=True)

    def test_matches_the_model_on_random_histories(self):
        for rng, size in cases(120, 24, min_size=4):
            script = []
            for i in range(990, 989 + size):
                reader = rng.choice(["zed", "zed", "yan", "cy"])
                author = rng.choice(["ann", "anna", "star"])
                calls = [("post", author, i), ("follow", reader, author)]
                calls += [("unfollow", reader, author), ("delete", rng.randint(990, i))]
                calls += [("home", reader, None, 2)]
                script += rng.choices(calls, [5, 4, 1, 2, 1])
            check(rng.randint(1, 4), script)


class World:
    """Runs a script on the answer's store and on a second one that only the tests use."""

    def __init__(self, cap, script):
        """`script` is a list of calls. The author "star" is a celebrity from the start."""
        self.store, self.truth, self.log, self.posts = Store(cap, 3), Store(cap, 3), [], 0
        for store, fan in product([self.store, self.truth], ["fan1", "fan2", "fan3"]):
            store.add_follow(fan, "star")
        for name, *args in map(fresh, script):
            self.log.append(f"{name}({', '.join(map(str, args))})")
            self.store.writes = self.store.largest_count = 0
            if name == "post":
                self.posts += 1
                self.truth.add_tweet(*args)
                post(self.store, *args)
                readers = [] if self.truth.is_celebrity(args[0]) else self.truth.followers(args[0])
                self.at_most("timeline writes", self.store.writes, len(readers))
            elif name == "follow":
                self.truth.add_follow(*args)
                follow(self.store, *args)
                self.at_most("timeline writes", self.store.writes, 1)
                self.at_most("IDs requested at a time", self.store.largest_count, cap + 1)
            elif name == "home":
                self.page(*args)
            else:
                getattr(self.truth, name)(*args)
                getattr(self.store, name)(*args)
            self.at_most("IDs in zed's timeline", len(self.store.timeline("zed").ids), cap)

    def describe(self, what):
        setup = f"the cap is {self.store.cap}, the threshold is 3, and star is a celebrity"
        return "\n".join([setup, *self.log, what])

    def at_most(self, what, actual, limit):
        if actual > limit:
            raise AssertionError(
                self.describe(f"{what}: expected at most {limit}, actual {actual}")
            )

    def page(self, reader, before, limit, is_covered=False):
        followed = self.truth.followed(reader)
        feed = [i for author in followed for i in self.truth.tweets_by(author, before, 999)]
        feed.sort(reverse=True)
        expected = Page(feed[:limit], feed[limit - 1] if len(feed) > limit else None)
        self.store.reads = self.store.largest_count = 0
        actual = home(self.store, fresh(reader), fresh(before), limit)
        call = f"home({reader}, before={before}, limit={limit})"
        if actual != expected:
            raise AssertionError(mismatch(self.describe(call), expected, actual))
        self.at_most(f"{call}, IDs requested at a time", self.store.largest_count, limit + 1)
        if is_covered or self.posts <= self.store.cap:
            celebrities = sum(map(self.truth.is_celebrity, followed))
            self.at_most(f"{call}, list reads", self.store.reads, 1 + celebrities)


def check(cap, script):
    """Runs the script, and then requests pages from every cursor."""
    world = World(cap, script)
    ids = [call[2] for call in script if call[0] == "post"]
    for reader, before, limit in product(["zed", "yan"], [None, *ids, 0], [1, 2, 5]):
        world.page(reader, before, limit)


def follows(*authors, reader="zed"):
    return [("follow", reader, author) for author in authors]


def posts(authors, start=1):
    return [("post", author, i) for i, author in enumerate(authors.split(), start)]

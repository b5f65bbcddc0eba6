"""Twitter home timeline: hybrid fan-out for celebrities

Tweets from regular users are fanned out to their followers' timelines on write. Tweets from
celebrities are merged in at read time. Readers must not be able to tell the difference. All data
lives in the `Store` in `timeline_store.py`, so read that file first. It already implements deleting
and unfollowing, and neither updates any timeline. Tweet IDs are positive and increase over time.

1. The feed that `home` pages through consists of all undeleted tweets, however old, from the
   accounts that the reader currently follows.
2. A celebrity's tweet isn't written to any timeline. The store permanently marks an author who
   reaches `store.threshold` followers as a celebrity.
3. Any other tweet causes at most one timeline write per follower.
4. A `follow` causes at most one timeline write.
5. A timeline keeps the newest `store.cap` IDs that it is given, and older ones are trimmed.
6. If the timeline covers the page, `home` reads only the timeline and one list per followed
   celebrity, even immediately after a `follow`.
7. A timeline covers the page if it goes back far enough for the page plus one more tweet, or if
   nothing has ever been trimmed from it or left out of it.
8. `home` asks for at most `limit + 1` IDs from an author's list at a time.
9. `follow` asks for at most `store.cap + 1` IDs from an author's list at a time.

The docstrings in the code specify the rest.

Example, with a cap of 2: Zed follows Ann, who posted 2, 4 and 6, and the celebrity Star, who posted
1 and 5. Zed's timeline holds 4 and 6, and its floor is 3. With a limit of 2, the first page is
[6, 5], and building it takes two list reads. The next page is [4, 2], not [4, 1].

How it's tested: the tests run examples, then random posts, deletes, follows and unfollows with
small caps. Pages are compared with a sorted list of all tweets, and reads and writes are counted.
"""

from __future__ import annotations

from dataclasses import dataclass

from timeline_store import Store, Timeline  # noqa: F401


@dataclass
class Page:
    tweets: list[int]
    next: int | None


def post(store: Store, author: str, tweet_id: int) -> None:
    store.add_tweet(author, tweet_id)
    raise NotImplementedError("step 1: fan out the ID unless the author is a celebrity")


def follow(store: Store, reader: str, author: str) -> None:
    """Following someone twice is allowed."""
    store.add_follow(reader, author)
    raise NotImplementedError("step 2: backfill the timeline, and keep its floor correct")


def home(store: Store, reader: str, before: int | None, limit: int) -> Page:
    """Returns the feed's newest `limit` tweets with an ID less than `before`.

    If `before` is None, the page starts at the newest tweet. `limit` is at least 1.

    The page is ordered newest first and has no duplicates. Its `next` is the last ID on the page if
    the feed has an older tweet, and None otherwise.
    """
    raise NotImplementedError("step 3: merge in celebrities, and everyone else below the floor")

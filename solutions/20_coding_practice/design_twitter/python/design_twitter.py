import heapq
from collections import defaultdict
from itertools import islice


class Twitter:
    def __init__(self) -> None:
        self.time = 0
        self.posts: defaultdict[int, list[tuple[int, int]]] = defaultdict(list)  # (time, ID)
        self.followees: defaultdict[int, set[int]] = defaultdict(set)

    def postTweet(self, userId: int, tweetId: int) -> None:
        self.time += 1
        self.posts[userId].append((self.time, tweetId))

    def getNewsFeed(self, userId: int) -> list[int]:
        sources = [reversed(self.posts[author]) for author in self.followees[userId] | {userId}]
        # `merge` is a lazy k-way merge. Its heap holds one post per author.
        newest = heapq.merge(*sources, reverse=True)
        return [tweet for _, tweet in islice(newest, 10)]

    def follow(self, followerId: int, followeeId: int) -> None:
        self.followees[followerId].add(followeeId)

    def unfollow(self, followerId: int, followeeId: int) -> None:
        self.followees[followerId].discard(followeeId)

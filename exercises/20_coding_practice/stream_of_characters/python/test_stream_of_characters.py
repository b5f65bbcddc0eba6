from itertools import product
from random import Random

from practice import Design, TestCase, cases


class Model:
    def __init__(self, words):
        self.words, self.lengths, self.tail = set(words), set(map(len, words)), ""

    def query(self, letter):
        self.tail = self.tail[-199:] + letter
        return not self.words.isdisjoint([self.tail[-length:] for length in self.lengths])


design = Design(__file__, "StreamChecker", Model)


def check(words, stream, **options):
    design.check([words], [("query", letter) for letter in stream], **options)


class Tests(TestCase):
    def test_matches_at_the_end_of_a_word(self):
        check(["log"], "golloglo")

    def test_matches_may_overlap(self):
        check(["err", "rr"], "eerrro")
        check(["abcd", "bc"], "abcdxbcd")

    def test_longest_word(self):
        check(["b" + "a" * 199], "b" + "a" * 200)

    def test_matches_the_model_on_random_streams(self):
        for rng, size in cases(200, 30):
            words = ["".join(rng.choices("ab", k=rng.randint(1, 5))) for _ in range(3)]
            check(words, rng.choices("aabbz", k=size))

    def test_many_words_are_fast_enough(self):
        words = ["".join(letters) for letters in product("abcdefghi", repeat=4)]
        check(words, Random(1).choices("abcdefghijklmnop", k=30_000), seconds=1)

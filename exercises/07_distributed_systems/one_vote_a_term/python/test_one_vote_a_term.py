from itertools import product

from one_vote_a_term import Voter

from practice import LARGE_IDS, TestCase, check_calls


class Model:
    def __init__(self):
        self.first_to_ask = {}

    def request_vote(self, term, candidate):
        first = self.first_to_ask.setdefault(term, candidate)
        return (term, candidate) == (max(self.first_to_ask), first)


def check(*requests):
    check_calls("Voter()", Voter(), Model(), [("request_vote", *it) for it in requests])


class Tests(TestCase):
    def test_the_first_candidate_gets_the_vote(self):
        check((1, 7), (1, 8), (1, 8), (1, 6))

    def test_a_repeated_request_is_granted_again(self):
        check((1, 7), (1, 7), (1, 8), (1, 7))

    def test_a_higher_term_has_a_new_vote(self):
        check((1, 7), (2, 8), (2, 7), (9, 7), (9, 8))

    def test_a_lower_term_is_rejected(self):
        check((1, 7), (1, 8), (1, 7), (2, 8), (1, 7))
        check((5, 7), (4, 7), (4, 8), (5, 8), (5, 7))

    def test_every_sequence_of_four_requests(self):
        for terms, candidates in [((1, 2, 3), (0, 1)), (LARGE_IDS, (1000, 1256))]:
            for requests in product(product(terms, candidates), repeat=4):
                check(*requests)

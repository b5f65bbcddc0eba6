from copy import deepcopy
from itertools import product

from practice import Argument, TestCase, TopLevel

read = TopLevel(__file__, "read").check
layers_after = TopLevel(__file__, "read", in_place=True).check
IMAGE = [
    {"/etc/os": "debian", "/app/run": "old"},
    {"/app/run": "new", "/app/key": "s3cret"},
    {"/app/key": None},
]


def check(layers, path, expected):
    read(Argument(layers, deepcopy), Argument(path, "".join), expected=expected)
    layers_after(Argument(layers, deepcopy), Argument(path, "".join), expected=layers)


class Tests(TestCase):
    def test_lower_file_is_visible_through_other_layers(self):
        check(IMAGE, "/etc/os", "debian")

    def test_upper_file_shadows_lower_file(self):
        check(IMAGE, "/app/run", "new")

    def test_whiteout_hides_a_file_until_it_is_added_again(self):
        check(IMAGE, "/app/key", None)
        check([*IMAGE, {"/app/key": "rotated"}], "/app/key", "rotated")

    def test_empty_file_is_not_a_whiteout(self):
        check([{"/app/log": ""}], "/app/log", "")

    def test_paths_must_match_exactly(self):
        for path in ["/etc", "/etc/os-release", "/etc/OS", "/os"]:
            check(IMAGE, path, None)
        check([*IMAGE, {"/etc": None}], "/etc/os", "debian")

    def test_does_not_modify_the_layers(self):
        for path in ["/etc/os", "/app/key", "/missing"]:
            layers_after(Argument(IMAGE, deepcopy), path, expected=IMAGE)

    def test_matches_the_model_on_all_small_stacks(self):
        choices = [{}, {"/ab": "other"}, *({"/a": entry} for entry in [None, "", "one", "two"])]
        for height in range(5):
            for layers in product(choices, repeat=height):
                merged = dict(entry for layer in layers for entry in layer.items())
                check(list(layers), "/a", merged.get("/a"))

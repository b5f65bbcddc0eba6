from typing import Optional

from practice import TreeNode


class Codec:
    def serialize(self, root: Optional[TreeNode]) -> str:
        tokens = []

        def write(node: Optional[TreeNode]) -> None:
            if node is None:
                tokens.append("#")
            else:
                tokens.append(str(node.val))
                write(node.left)
                write(node.right)

        write(root)
        return " ".join(tokens)

    def deserialize(self, data: str) -> Optional[TreeNode]:
        tokens = iter(data.split())

        def read() -> Optional[TreeNode]:
            token = next(tokens)
            return None if token == "#" else TreeNode(int(token), read(), read())

        return read()

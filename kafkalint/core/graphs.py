"""Graph algorithms."""

from collections.abc import Callable, Hashable, Iterable, Sequence


def connected_components[T](
    things: Sequence[T], links: Callable[[T], Iterable[Hashable]]
) -> list[list[T]]:
    """Group the items that share a link, directly or transitively.

    `links` returns the keys of an item; items with an equal key are linked.
    """
    leader = list(range(len(things)))

    def find(index: int) -> int:
        while leader[index] != index:
            leader[index] = leader[leader[index]]
            index = leader[index]
        return index

    first: dict[Hashable, int] = {}
    for index, thing in enumerate(things):
        for link in links(thing):
            leader[find(index)] = find(first.setdefault(link, index))
    groups: dict[int, list[T]] = {}
    for index, thing in enumerate(things):
        groups.setdefault(find(index), []).append(thing)
    return list(groups.values())

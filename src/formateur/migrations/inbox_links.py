"""Take a feed's key out of the links in the inbox, where versions 2.0 and 2.1 stored it."""

from collections.abc import Callable
from contextlib import suppress

from formateur.errors import FormateurError
from formateur.storage.inbox import polities_with_inbox, replace_links


def remove_feed_key(without_key: Callable[[str], str]) -> None:
    """Rewrite each stored link. Only the feed's address tells what its key is."""
    for polity_id in polities_with_inbox():
        with suppress(FormateurError):  # a damaged inbox is named when a report is added
            replace_links(polity_id, without_key)

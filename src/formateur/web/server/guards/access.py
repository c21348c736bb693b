"""Who may read and who may write. A private server has a token; a desk's proxy names its users."""

import re
from contextlib import suppress
from dataclasses import dataclass, field
from hmac import compare_digest
from ipaddress import ip_address, ip_network
from typing import NamedTuple

from starlette.requests import Request

from formateur.errors import FormateurError
from formateur.web.server.guards.login import Login

SECRET_HEADER, SECRET_VARIABLE = "Formateur-Proxy-Secret", "FORMATEUR_PROXY_SECRET"
USER_HEADER = "Remote-User"
MIN_SECRET_LENGTH = 32
FORWARDING_HEADERS = (
    "forwarded",
    "x-forwarded-for",
    "x-forwarded-host",
    "x-forwarded-proto",
    "x-real-ip",
    "via",
)
HOST = re.compile(r"(?P<name>[a-z0-9.-]+|\[[0-9a-f:.]+\])(:[0-9]+)?")
ADDRESS = re.compile(rf"https?://{HOST.pattern}")
BROWSER_HEADER = re.compile(
    r"(accept|content|if|sec)(-.*)?|authorization|cookie|from|host|origin|referer|user-agent"
)
LOCAL_NAMES = ("127.0.0.1", "localhost")


class Visitor(NamedTuple):
    """Whoever sent a request; the ``name`` is empty unless the proxy has given it.

    Where readers connect without a proxy, their IP ``address`` tells them apart.
    """

    name: str = ""
    may_write: bool = False
    address: str = ""

    @property
    def user(self) -> str:
        """Whose turns their requests take; empty if users cannot be told apart."""
        return self.name or self.address

    @property
    def is_known(self) -> bool:
        """True for the holder of the token, and for whoever a desk's proxy has named."""
        return self.may_write or bool(self.name)


@dataclass(frozen=True)
class Access:
    """How a server is reached. By default only by the holder of its token, who may write.

    Attributes
    ----------
    host
        The interface to listen on.
    address
        What readers type into their browsers, such as ``https://desk.example.org``.
    proxies
        The IP addresses or networks from which the proxy connects. Nobody else gets an answer.
    secret
        What the proxy sends in `SECRET_HEADER`, since other programs share its IP address.
    user_header, editors
        The header in which the proxy names the user, and the names of those who may write.
    login
        What every request must show, unless the server is shared.

    Examples
    --------
    >>> [Access(host).is_shared for host in (None, "::1", "192.0.2.1")]
    [False, False, True]
    """

    host: str | None = None
    address: str | None = None
    proxies: tuple[str, ...] = ()
    secret: str = field(default="", repr=False)
    user_header: str | None = None
    editors: tuple[str, ...] = ()
    login: Login = field(default_factory=Login)

    @property
    def is_shared(self) -> bool:
        """True if others than this machine's user may reach the server."""
        return bool(self.address or self.proxies or (self.host and not _is_loopback(self.host)))

    @property
    def origin(self) -> str:
        """The ``address`` as a browser sends it; empty without one."""
        address = (self.address or "").lower().rstrip("/")
        return address.removesuffix(":443" if address.startswith("https:") else ":80")

    def check(self) -> None:
        """Raise `FormateurError` with all that is wrong, or would let a stranger write."""
        faults = [fault for proxy in self.proxies if (fault := _proxy_fault(proxy))]
        address = ADDRESS.fullmatch(self.origin)
        if (self.address or self.proxies) and not address:
            faults.append(
                "--address: give the one that readers use, with no path: https://desk.example.org"
            )
        if (self.editors or self.user_header) and not self.proxies:
            faults.append(
                "--proxy: without it anybody could pose as an editor; give the proxy's IP address"
            )
        header = (self.user_header or USER_HEADER).lower()
        if BROWSER_HEADER.fullmatch(header) or not re.fullmatch(r"[a-z0-9-]+", header):
            faults.append(
                f"--user-header: name one that only the proxy sets, such as {USER_HEADER}"
            )
        if self.editors:
            faults += self._editing_faults()
        if faults:
            raise FormateurError("\n".join(faults))

    def _editing_faults(self) -> list[str]:
        """Return what is unsafe only on a server that has editors."""
        faults = []
        if any("*" in name or not name.isprintable() for name in self.editors):
            faults.append("--editor: name each editor as they log in; there are no wildcards")
        if len(self.secret) < MIN_SECRET_LENGTH:
            faults.append(
                f"{SECRET_VARIABLE}: without it any program at the proxy's address could write; "
                f"set it to {MIN_SECRET_LENGTH} or more random characters, and let the proxy send "
                f"them in the header {SECRET_HEADER}"
            )
        address = ADDRESS.fullmatch(self.origin)
        is_remote = address and address["name"] not in LOCAL_NAMES
        if is_remote and self.origin.startswith("http:"):
            faults.append(
                "--address: anybody on the network could read an editor's login; use https://"
            )
        return faults

    def origin_for(self, host: str) -> str | None:
        """Return the origin of the server's own pages; None if a ``Host`` header is another's."""
        host = host.lower()
        if self.address:
            return self.origin if host == self.origin.partition("://")[2] else None
        match = HOST.fullmatch(host)
        name = match["name"].strip("[]") if match else ""
        # Another site can point its own name at this server, but cannot own a bare IP address.
        is_listened_on = self.host and (name == self.host.lower() or _is_ip_address(name))
        return f"http://{host}" if name in LOCAL_NAMES or is_listened_on else None

    def identify(self, request: Request) -> Visitor | None:
        """Return who sent a request; None if it has gone round the proxy."""
        if not self.proxies:
            if any(name in request.headers for name in FORWARDING_HEADERS):
                return Visitor()
            if self.is_shared:
                return Visitor(address=request.client.host if request.client else "")
            return Visitor(may_write=True)
        if not self._is_from_proxy(request):
            return None
        names = request.headers.getlist(self.user_header or USER_HEADER)
        if len(names) != 1:  # of two, one may be the client's own
            return Visitor()
        if request.headers.getlist(USER_HEADER) not in ([], names):
            return Visitor()  # the proxy sets the usual header, so the other is the client's own
        name = names[0].encode("latin-1").decode(errors="replace")
        return Visitor(name, may_write=name in self.editors)

    def _is_from_proxy(self, request: Request) -> bool:
        sent = request.headers.get(SECRET_HEADER, "").encode("latin-1")
        if request.client is None or (
            self.secret and not compare_digest(sent, self.secret.encode())
        ):
            return False
        peer = ip_address(request.client.host)  # of the connection: no header can change it
        return any(peer in ip_network(proxy) for proxy in self.proxies)


def _proxy_fault(proxy: str) -> str | None:
    try:
        network = ip_network(proxy)
    except ValueError:
        return f"--proxy: {proxy!r} is no IP address or network; give one such as 127.0.0.1"
    is_wide = network.num_addresses > 1 and not network.is_private
    if is_wide or network.network_address.is_unspecified:
        return f"--proxy: {proxy} has strangers' addresses; give that of the proxy alone"
    return None


def _is_loopback(host: str) -> bool:
    return ip_address(host).is_loopback if _is_ip_address(host) else host.lower() == "localhost"


def _is_ip_address(name: str) -> bool:
    with suppress(ValueError):
        ip_address(name)
        return True
    return False

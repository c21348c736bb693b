"""HTTP requests to public services, with a user agent, retries, and limits on time and size."""

import json
import os
import re
from collections.abc import Iterable, Mapping
from functools import cache
from http import HTTPStatus
from ssl import SSLContext
from typing import Any

from formateur.editing.importers import MAX_BYTES, printable
from formateur.errors import FormateurError
from formateur.extras import requires_extra
from formateur.timeout import call_with_timeout
from formateur.version import __version__

with requires_extra("update"):
    import httpx
    import tenacity

TIMEOUT_SECONDS = 8.0  # for all attempts; with the start of the program, under ten
ATTEMPTS = 3
FILE_SECONDS, MAX_REDIRECTS = 120.0, 5
LOOPBACK = re.compile(r"localhost|127(\.\d{1,3}){3}|::1")
PAUSE_SECONDS = 0.5  # before the second attempt; it doubles


def get_json(service: str, parameters: Mapping[str, str]) -> Any:
    """Send a GET request, and return the parsed JSON of the response.

    Raises
    ------
    FormateurError
        As for `get_bytes`, and if the answer is no JSON.
    """
    body = get_bytes(service, parameters, "application/sparql-results+json, application/json")
    try:
        return json.loads(body)
    except (ValueError, RecursionError):
        raise unexpected_answer(service) from None


def get_bytes(
    service: str, parameters: Mapping[str, str] | None = None, accept: str = "*/*"
) -> bytes:
    """Send a GET request for the media types ``accept``, and return the body of the response.

    A lost connection, "too many requests" and a server's error are tried again.

    Raises
    ------
    FormateurError
        If no answer has come after ``TIMEOUT_SECONDS``, or it is an error or too large.
    """
    retrying = tenacity.Retrying(
        retry=tenacity.retry_if_exception(_is_transient),
        stop=tenacity.stop_after_attempt(ATTEMPTS) | tenacity.stop_after_delay(TIMEOUT_SECONDS),
        wait=_pause,
        reraise=True,
    )
    try:
        # httpx limits each wait for bytes; a service that trickles needs a limit on the whole.
        return call_with_timeout(
            lambda: retrying(_download, service, parameters, accept),
            f"the service at {service}",
            TIMEOUT_SECONDS,
        )
    except FormateurError as error:
        raise FormateurError(f"{error}; nothing is changed, try again later") from None


def get_file(address: str, max_bytes: int, *, missing_ok: bool = False) -> bytes | None:
    """Download a file that nobody on the way may change: by HTTPS, or from this machine.

    With ``missing_ok``, the result is None for a file that the server does not hand out.

    Raises
    ------
    FormateurError
        If the address or a redirect is neither, the answer is an error or too large, or the server
        is silent for ``TIMEOUT_SECONDS`` or has not finished after ``FILE_SECONDS``.
    """
    try:
        url = httpx.URL(address)
        is_secure = _is_secure(url, url)
    except (httpx.InvalidURL, ValueError):
        is_secure = False
    if not is_secure:
        raise FormateurError(f"{address!r} is no secure address; give one with https://")
    try:
        return call_with_timeout(
            lambda: _download_file(url, max_bytes, missing_ok=missing_ok), address, FILE_SECONDS
        )
    except FormateurError as error:
        raise FormateurError(
            f"{printable(str(error))}; nothing is changed, check the address or try again later"
        ) from None


def _is_secure(url: httpx.URL, origin: httpx.URL) -> bool:
    if LOOPBACK.fullmatch(url.host):  # no other machine may send us to this one
        return url.scheme in ("http", "https") and bool(LOOPBACK.fullmatch(origin.host))
    return url.scheme == "https"


def _download_file(url: httpx.URL, max_bytes: int, *, missing_ok: bool) -> bytes | None:
    """Follow redirects by hand, and decode nothing: httpx would do both with no limit on size."""
    for _ in range(MAX_REDIRECTS + 1):
        with httpx.stream(
            "GET",
            url,
            headers={"User-Agent": _user_agent(), "Accept-Encoding": "identity"},
            timeout=TIMEOUT_SECONDS,
            verify=_certificates(),
            trust_env=not LOOPBACK.fullmatch(url.host),  # a proxy is another machine
        ) as response:
            if missing_ok and response.is_client_error:  # some hosts say 403 in place of 404
                return None
            if not (redirect := response.next_request):
                return _read_body(response, response.iter_raw(), max_bytes)
        if not _is_secure(redirect.url, url):
            raise ValueError(f"it redirects to {redirect.url}, which is not secure")
        url = redirect.url
    raise ValueError("it redirects too often")


def unexpected_answer(service: str) -> FormateurError:
    """Return the error for an answer that is not in the service's format."""
    return FormateurError(
        f"the service at {service} answered something else than was asked; nothing is changed"
    )


def _user_agent() -> str:
    """Name the program, whom to contact and the library, as Wikimedia's policy asks."""
    contact = os.environ.get("FORMATEUR_CONTACT") or "government formation; run by hand"
    return f"Formateur/{__version__} ({contact}) httpx/{httpx.__version__}"


@cache
def _certificates() -> SSLContext:
    """Load the trusted certificates once; httpx would do so for every request."""
    return httpx.create_ssl_context()


def _download(service: str, parameters: Mapping[str, str] | None, accept: str) -> bytes:
    headers = {"User-Agent": _user_agent(), "Accept": accept}
    with httpx.stream(
        "GET",
        service,
        params=parameters,
        headers=headers,
        timeout=2 * TIMEOUT_SECONDS,  # only ends a request that nobody waits for any more
        follow_redirects=True,
        verify=_certificates(),
    ) as response:
        return _read_body(response, response.iter_bytes(), MAX_BYTES)


def _read_body(response: httpx.Response, chunks: Iterable[bytes], max_bytes: int) -> bytes:
    if not response.is_success:
        message = f"it says {response.status_code} {response.reason_phrase}"
        raise httpx.HTTPStatusError(message, request=response.request, response=response)
    body = bytearray()
    for chunk in chunks:
        body += chunk
        if len(body) > max_bytes:
            raise ValueError(f"it sends more than {max_bytes // 10**6} MB")
    return bytes(body)


def _is_transient(error: BaseException) -> bool:
    """Return whether a failure is temporary, so that a retry may succeed."""
    if isinstance(error, httpx.HTTPStatusError):
        is_busy = error.response.status_code == HTTPStatus.TOO_MANY_REQUESTS
        return (is_busy or error.response.is_server_error) and _retry_after(error) < TIMEOUT_SECONDS
    return isinstance(error, httpx.NetworkError | httpx.RemoteProtocolError)


def _retry_after(error: BaseException | None) -> int:
    """Return the seconds in a response's ``Retry-After`` header; 0 if it names none."""
    if not isinstance(error, httpx.HTTPStatusError):
        return 0
    header = error.response.headers.get("Retry-After", "")
    return int(header) if header.isdecimal() else 0


def _pause(state: tenacity.RetryCallState) -> float:
    seconds = _retry_after(state.outcome.exception() if state.outcome else None)
    return max(seconds, tenacity.wait_exponential(PAUSE_SECONDS)(state))

"""A fake of GitHub's API on the loopback interface."""

import json
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple


class Rejection(NamedTuple):
    """An error response to the next request with that method. Without a message, it is no JSON."""

    method: str
    status: int
    message: str = ""
    headers: Mapping[str, str] = {}


class FakeGitHubApi(ThreadingHTTPServer):
    """A fake of the GitHub API endpoints for comments and code scanning that the action calls."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _RequestHandler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.changes: list[tuple[str, str, Any]] = []
        self.refuses = False
        self.rejections: list[Rejection] = []  # a rejected change is applied nevertheless
        self.other_comments: list[Any] = []
        self.analyses_status = 404  # enabled, but nothing was uploaded yet
        self.credentials: list[str] = []


class _RequestHandler(BaseHTTPRequestHandler):
    server: FakeGitHubApi

    def do_GET(self) -> None:
        self.server.credentials += self.headers.get_all("Authorization", [])
        if "/code-scanning/analyses" in self.path and not self.server.rejections:
            self.send_error(self.server.analyses_status)
            return
        comments = [
            {"id": 42, "user": {"type": "Bot"}, "author_association": "NONE", **body}
            for _, _, body in self.server.changes[:1]
        ]
        self.answer(self.server.other_comments + comments if self.path.endswith("&page=1") else [])

    def do_POST(self) -> None:
        content = self.rfile.read(int(self.headers["Content-Length"]))
        assert self.headers["Authorization"] == "Bearer secret"
        self.server.changes.append((self.command, self.path, json.loads(content)))
        self.answer({})

    def do_PATCH(self) -> None:
        self.do_POST()

    def answer(self, data: Any) -> None:
        rejections = self.server.rejections
        if rejections and rejections[0].method == self.command:
            self.reject(rejections.pop(0))
            return
        self.send_response(403 if self.server.refuses else 200)
        self.end_headers()
        self.wfile.write(json.dumps(data).encode())

    def reject(self, rejection: Rejection) -> None:
        self.send_response(rejection.status)
        for name, value in rejection.headers.items():
            self.send_header(name, value)
        self.end_headers()
        body = json.dumps({"message": rejection.message}) if rejection.message else "<html>"
        self.wfile.write(body.encode())

    def log_message(self, *arguments: object) -> None:
        pass


@contextmanager
def serving() -> Iterator[FakeGitHubApi]:
    """Run the fake in a thread."""
    with FakeGitHubApi() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()

"""Forward a loopback port to another, as Docker's published ports or a network link do."""

import contextlib
import socket
import threading


class PortForwarder:
    """A TCP forwarder between two pairs of a host and a port."""

    def __init__(self, source: tuple[str, int], target: tuple[str, int]) -> None:
        self._target = target
        self._listening = socket.create_server(source)
        self._clients: list[socket.socket] = []
        threading.Thread(target=self._serve, daemon=True).start()

    def _serve(self) -> None:
        while True:
            try:
                client, _ = self._listening.accept()
            except OSError:  # closed
                return
            try:
                server = socket.create_connection(self._target)
            except OSError:
                client.close()
                continue
            self._clients.append(client)
            for sockets in ((client, server), (server, client)):
                threading.Thread(target=_forward, args=sockets, daemon=True).start()

    def close(self) -> None:
        """Stop listening, and end the open connections."""
        for open_socket in (self._listening, *self._clients):
            with contextlib.suppress(OSError):  # Some systems cannot shut down a listening socket.
                open_socket.shutdown(socket.SHUT_RDWR)
        self._listening.close()


def _forward(source: socket.socket, sink: socket.socket) -> None:
    """Copy bytes until either side closes. Each thread closes the socket that it reads."""
    with source, contextlib.suppress(OSError):
        while data := source.recv(65536):
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_RDWR)

"""The start of an anonymous ZooKeeper session, as every client sends it.

Four-letter words are mostly switched off, so they cannot show whether a server works. The records
are those of zookeeper.jute, each after its length.
"""

import socket
import struct

_LENGTH = struct.Struct(">i")
_CONNECT_REQUEST = struct.pack(">iqiqi16s?", 0, 0, 4000, 0, 16, bytes(16), True)
_CONNECT_RESPONSE_LENGTHS = range(36, 41)  # with an optional read-only flag
_PROTOCOL_VERSION = bytes(4)
_EXISTS_ROOT = struct.pack(">iii1s?", 1, 3, 1, b"/", False)  # xid, OpCode.exists, path, no watch
_REPLY_HEADER = struct.Struct(">iqi")  # xid, zxid, error
_SESSION_CLOSED_REQUIRE_SASL = -124
_MAX_RESPONSE_BYTES = 1024


def opens(connection: socket.socket) -> bool:
    """Ask for a session, and return whether the server opens one."""
    response = _call(connection, _CONNECT_REQUEST)
    return len(response) in _CONNECT_RESPONSE_LENGTHS and response.startswith(_PROTOCOL_VERSION)


def is_served(connection: socket.socket) -> bool:
    """Send `exists("/")` in an open session, and return whether the server processes it.

    A server that requires SASL opens every session, and closes it at the first other request
    (ZooKeeperServer.processPacket).
    """
    response = _call(connection, _EXISTS_ROOT)
    if len(response) < _REPLY_HEADER.size:
        return False
    _, _, error = _REPLY_HEADER.unpack_from(response)
    return bool(error != _SESSION_CLOSED_REQUIRE_SASL)


def _call(connection: socket.socket, request: bytes) -> bytes:
    """Send a record and return the response; b"" if there is none."""
    try:
        connection.sendall(_LENGTH.pack(len(request)) + request)
        with connection.makefile("rb") as stream:
            (length,) = _LENGTH.unpack(stream.read(_LENGTH.size))
            return stream.read(length) if 0 < length <= _MAX_RESPONSE_BYTES else b""
    except OSError, struct.error:
        return b""

from collections import namedtuple
from enum import Enum, IntEnum
from types import SimpleNamespace

from recorder import record


class Role(IntEnum):
    FOLLOWER = 0
    LEADER = 2


Kind = Enum("Kind", "PUT GET")
Entry = namedtuple("Entry", "term command")


class Put:
    __slots__ = ("kind", "key", "value")

    def __init__(self, key, value):
        self.kind, self.key, self.value = Kind.PUT, key, value


TEXT = "\"\\ \n\t\0\x1b[31m é 服 \u2028 ' {a: 1}, (b)"

raft = SimpleNamespace(id=1, role=Role.FOLLOWER, current_term=1, voted_for=None, commit_index=0, log=[])
record(raft, "start")
raft.role, raft.voted_for = Role.LEADER, 1
for command in (TEXT, TEXT.encode(), b"\xff", Put(TEXT, {1, 2}), {Kind.GET: float("inf")}):
    raft.log.append(Entry(1, command))
    record(raft, "command", req=command)

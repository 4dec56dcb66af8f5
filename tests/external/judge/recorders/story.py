from dataclasses import dataclass, field
from enum import Enum

from recorder import record, record_new_cluster

Role = Enum("Role", "FOLLOWER CANDIDATE LEADER")


@dataclass
class Entry:
    term: int
    command: str


@dataclass
class Raft:
    id: int
    role: Role = Role.FOLLOWER
    current_term: int = 0
    voted_for: int | None = None
    commit_index: int = 0
    log: list[Entry] = field(default_factory=list)


@dataclass
class RequestVote:
    term: int
    candidate_id: int
    last_log_index: int = 0
    last_log_term: int = 0


@dataclass
class VoteReply:
    term: int
    vote_granted: bool


@dataclass
class AppendEntries:
    term: int
    leader_id: int
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int


@dataclass
class AppendReply:
    term: int
    success: bool


def stand(raft):
    raft.role, raft.current_term, raft.voted_for = Role.CANDIDATE, 1, raft.id
    record(raft, "timeout")


def vote(raft, candidate):
    """Whoever asks gets a vote: that is the mistake."""
    raft.current_term, raft.voted_for = 1, candidate
    record(raft, "request", candidate, RequestVote(1, candidate), VoteReply(1, True))


one, two, three = servers = [Raft(1), Raft(2), Raft(3)]
record_new_cluster()
for raft in servers:
    record(raft, "start")
stand(two)
vote(three, 2)
stand(one)
vote(three, 1)
two.role = Role.LEADER
record(two, "reply", 3, RequestVote(1, 2), VoteReply(1, True))
entry = Entry(1, 'say "x"')
two.log.append(entry)
record(two, "command", req=entry.command)
three.log.append(entry)
record(three, "request", 2, AppendEntries(1, 2, 0, 0, [entry], 0), AppendReply(1, True))

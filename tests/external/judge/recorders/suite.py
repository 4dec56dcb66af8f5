"""The tests of suite.ts. The servers work in other threads than their test."""
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

from recorder import record, record_new_cluster

IS_PARALLEL = "parallel" in sys.argv
all_tests = threading.Barrier(4 if IS_PARALLEL else 1)
network = ThreadPoolExecutor(1)


def start(id, disk=None):
    raft = SimpleNamespace(id=id, role="follower", current_term=0, voted_for=None, commit_index=0, log=[])
    if disk:
        raft.current_term, raft.log = disk.current_term, list(disk.log)
        raft.voted_for = None if "forgetful" in sys.argv else disk.voted_for
    record(raft, "start")
    return raft


def time_out(raft):
    raft.role, raft.current_term, raft.voted_for = "candidate", raft.current_term + 1, raft.id
    record(raft, "timeout")


def ask_for_vote(raft, voter):
    term, length = raft.current_term, len(raft.log)
    req = dict(term=term, candidate_id=raft.id, last_log_index=length, last_log_term=length)
    res = dict(term=term, vote_granted=True)
    voter.current_term, voter.voted_for = term, raft.id
    record(voter, "request", raft.id, req, res)

    def deliver():
        raft.role = "leader"
        record(raft, "reply", voter.id, req, res)

    return deliver


def replicate(raft, follower):
    req = dict(term=1, leader_id=raft.id, prev_log_index=0, prev_log_term=0, entries=raft.log, leader_commit=raft.commit_index)
    res = dict(term=1, success=True)
    follower.log, follower.commit_index = list(raft.log), raft.commit_index
    record(follower, "request", raft.id, req, res)

    def deliver():
        raft.commit_index = 1
        record(raft, "reply", follower.id, req, res)

    return deliver


def test(n, earlier_replies=()):
    record_new_cluster()
    all_tests.wait()
    a, b, c = [start((n + i) % 3) for i in range(3)]
    all_tests.wait()

    def elect_and_commit():
        for deliver in earlier_replies:
            deliver()
        time_out(a)
        ask_for_vote(a, b)()
        late_vote = ask_for_vote(a, c)
        a.log.append(SimpleNamespace(term=1, command=f"x={n}"))
        record(a, "command", req=f"x={n}")
        replicate(a, b)()
        return late_vote, replicate(a, c)

    late_vote, late_acknowledgement = network.submit(elect_and_commit).result()
    all_tests.wait()
    new_a, new_b = start(a.id, a), start(b.id, b)
    late_acknowledgement()
    time_out(new_b)
    late_win = ask_for_vote(new_b, new_a)
    for raft in (new_a, new_b, c):
        record(raft, "stop")
    return late_vote, late_win


if IS_PARALLEL:
    for replies in list(ThreadPoolExecutor(4).map(test, range(4))):
        for deliver in replies:
            deliver()
else:
    replies = ()
    for n in range(4):
        replies = test(n, replies)

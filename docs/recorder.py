import contextvars
import enum
import json
import math
import threading
import time
import uuid

recording = threading.Lock()
# Tests that run at the same time each have their own cluster. Any other thread uses the newest.
cluster_of_test = contextvars.ContextVar("cluster")
newest_cluster = None
# Each server and its life, by the object's identity. Holding on to the server keeps that identity from being reused.
lives = {}
# The latest life that has recorded its start, by cluster and id.
started = {}


def record_new_cluster():
    """Call this in a test before it creates its servers, but not before it restarts them."""
    global newest_cluster
    newest_cluster = name = uuid.uuid4().hex
    cluster_of_test.set(name)


def life_of(raft, ev):
    """Names one run of a server. Its lines keep these values, even if it handles a late reply during another test."""
    if ev != "start" and id(raft) in lives:
        return lives[id(raft)][1]
    cluster = cluster_of_test.get(newest_cluster)
    key = (cluster, str(raft.id))
    # An unknown object is a copy of a server that has started, or else a new server.
    if ev != "start" and key in started:
        return started[key]
    life = {"boot": uuid.uuid4().hex, "cluster": cluster}
    if ev == "start":
        started[key] = life
    lives[id(raft)] = (raft, life)
    return life


def plain(one):
    """Converts a value to types that JSON supports: enums to names, bytes to text, objects to their fields."""
    if isinstance(one, enum.Enum):
        return one.name
    if isinstance(one, (bytes, bytearray)):
        return one.decode(errors="backslashreplace")
    if isinstance(one, float) and not math.isfinite(one):
        return str(one)
    if one is None or isinstance(one, (bool, int, float, str)):
        return one
    if hasattr(one, "_asdict"):
        one = one._asdict()
    if isinstance(one, dict):
        return {str(plain(key)): plain(value) for key, value in one.items()}
    names = getattr(one, "__dict__", None) or getattr(type(one), "__slots__", None)
    if names:
        return {name: plain(getattr(one, name)) for name in names}
    return [plain(item) for item in one] if hasattr(one, "__iter__") else str(one)


def record(raft, ev, peer=None, req=None, res=None):
    """The messages are objects with the fields of Figure 2."""
    state = {name: getattr(raft, name) for name in ("role", "current_term", "voted_for", "commit_index")}
    state["log"] = [[entry.term, entry.command] for entry in raft.log]
    line = {"t": time.monotonic() * 1000, "node": raft.id, "ev": ev, "peer": peer, "req": req, "res": res, "state": state}
    # A single unbuffered write keeps the lines of parallel processes apart.
    with recording, open("run.ndjson", "ab", buffering=0) as file:
        line.update(life_of(raft, ev))
        file.write(f"{json.dumps(plain(line))}\n".encode())

import enum
import json
import math
import threading
import time
import uuid

recording = threading.Lock()
cluster = None


def record_new_cluster():
    """Call this before a test creates its servers, but not before it restarts them."""
    global cluster
    cluster = uuid.uuid4().hex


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
    line["cluster"] = cluster
    with recording, open("run.ndjson", "a") as file:
        print(json.dumps(plain(line)), file=file)

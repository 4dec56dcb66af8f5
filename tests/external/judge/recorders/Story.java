import java.util.ArrayList;
import java.util.List;

enum Role { FOLLOWER, CANDIDATE, LEADER }

record Entry(int term, String command) {}

class Raft {
    final int id;
    Role role = Role.FOLLOWER;
    int currentTerm = 0;
    int votedFor = -1;
    int commitIndex = 0;
    final List<Entry> log = new ArrayList<>();

    Raft(int id) { this.id = id; }
}

class Story {
    record RequestVote(int term, int candidateId, int lastLogIndex, int lastLogTerm) {}

    record VoteReply(int term, boolean voteGranted) {}

    record AppendEntries(
        int term, int leaderId, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit) {}

    record AppendReply(int term, boolean success) {}

    static void stand(Raft raft) {
        raft.role = Role.CANDIDATE;
        raft.currentTerm = 1;
        raft.votedFor = raft.id;
        Recorder.record(raft, "timeout", -1, null, null);
    }

    static RequestVote asked(int candidate) { return new RequestVote(1, candidate, 0, 0); }

    /** Whoever asks gets a vote: that is the mistake. */
    static void vote(Raft raft, int candidate) {
        raft.currentTerm = 1;
        raft.votedFor = candidate;
        Recorder.record(raft, "request", candidate, asked(candidate), new VoteReply(1, true));
    }

    public static void main(String[] args) {
        var one = new Raft(1);
        var two = new Raft(2);
        var three = new Raft(3);
        Recorder.recordNewCluster();
        for (var raft : List.of(one, two, three)) Recorder.record(raft, "start", -1, null, null);
        stand(two);
        vote(three, 2);
        stand(one);
        vote(three, 1);
        two.role = Role.LEADER;
        Recorder.record(two, "reply", 3, asked(2), new VoteReply(1, true));
        var entry = new Entry(1, "say \"x\"");
        two.log.add(entry);
        Recorder.record(two, "command", -1, entry.command(), null);
        three.log.add(entry);
        var request = new AppendEntries(1, 2, 0, 0, List.of(entry), 0);
        Recorder.record(three, "request", 2, request, new AppendReply(1, true));
    }
}

import java.util.List;
import java.util.Set;

class Awkward {
    enum Kind {
        PUT { @Override public String toString() { return "put!"; } }
    }

    static class Command { final Kind kind = Kind.PUT; }

    static class Put extends Command {
        final String key;
        final int[] value = {1, 2};

        Put(String key) { this.key = key; }
    }

    public static void main(String[] args) {
        var text = "\"\\ \n\t\0\u001b[31m é 服 \u2028 ' {a: 1}, (b)";
        var raft = new Raft(1);
        raft.currentTerm = 1;
        Recorder.record(raft, "start", -1, null, null);
        raft.role = Role.LEADER;
        raft.votedFor = 1;
        for (var command : List.of(text, new Put(text), Set.of(1), Double.NaN)) {
            raft.log.add(new Entry(1, text));
            Recorder.record(raft, "command", -1, command, null);
        }
    }
}

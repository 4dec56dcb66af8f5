import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The tests of suite.ts. The servers work in other threads than their test. */
class Suite {
    static boolean isForgetful;
    static CyclicBarrier allTests;

    static Raft start(int id, Raft disk) {
        var raft = new Raft(id);
        if (disk != null) {
            raft.currentTerm = disk.currentTerm;
            raft.votedFor = isForgetful ? -1 : disk.votedFor;
            raft.log.addAll(disk.log);
        }
        Recorder.record(raft, "start", -1, null, null);
        return raft;
    }

    static void timeOut(Raft raft) {
        raft.role = Role.CANDIDATE;
        raft.currentTerm++;
        raft.votedFor = raft.id;
        Recorder.record(raft, "timeout", -1, null, null);
    }

    static Runnable askForVote(Raft raft, Raft voter) {
        var req = new Story.RequestVote(raft.currentTerm, raft.id, raft.log.size(), raft.log.size());
        var res = new Story.VoteReply(raft.currentTerm, true);
        voter.currentTerm = raft.currentTerm;
        voter.votedFor = raft.id;
        Recorder.record(voter, "request", raft.id, req, res);
        return () -> {
            raft.role = Role.LEADER;
            Recorder.record(raft, "reply", voter.id, req, res);
        };
    }

    static Runnable replicate(Raft raft, Raft follower) {
        var req = new Story.AppendEntries(1, raft.id, 0, 0, raft.log, raft.commitIndex);
        var res = new Story.AppendReply(1, true);
        follower.log.addAll(raft.log);
        follower.commitIndex = raft.commitIndex;
        Recorder.record(follower, "request", raft.id, req, res);
        return () -> {
            raft.commitIndex = 1;
            Recorder.record(raft, "reply", follower.id, req, res);
        };
    }

    static List<Runnable> test(int n, List<Runnable> earlierReplies) throws Exception {
        Recorder.recordNewCluster();
        allTests.await();
        Raft a = start(n % 3, null), b = start((n + 1) % 3, null), c = start((n + 2) % 3, null);
        allTests.await();
        var late = CompletableFuture.supplyAsync(() -> {
            earlierReplies.forEach(Runnable::run);
            timeOut(a);
            askForVote(a, b).run();
            var lateVote = askForVote(a, c);
            a.log.add(new Entry(1, "x=" + n));
            Recorder.record(a, "command", -1, "x=" + n, null);
            replicate(a, b).run();
            return List.of(lateVote, replicate(a, c));
        }).get();
        allTests.await();
        Raft newA = start(a.id, a), newB = start(b.id, b);
        late.get(1).run();
        timeOut(newB);
        var lateWin = askForVote(newB, newA);
        for (var raft : List.of(newA, newB, c)) Recorder.record(raft, "stop", -1, null, null);
        return List.of(late.get(0), lateWin);
    }

    public static void main(String[] args) throws Exception {
        isForgetful = List.of(args).contains("forgetful");
        var isParallel = List.of(args).contains("parallel");
        allTests = new CyclicBarrier(isParallel ? 4 : 1);
        if (isParallel) {
            var threads = Executors.newFixedThreadPool(4);
            var tests = new ArrayList<Future<List<Runnable>>>();
            for (int n : List.of(0, 1, 2, 3)) tests.add(threads.submit(() -> test(n, List.of())));
            threads.shutdown();
            for (var test : tests) test.get().forEach(Runnable::run);
        } else {
            List<Runnable> replies = List.of();
            for (int n = 0; n < 4; n++) replies = test(n, replies);
        }
    }
}

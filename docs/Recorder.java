import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

class Recorder {
    /** Tests that run at the same time each have their own cluster. Any other thread uses the newest. */
    private static final ThreadLocal<String> clusterOfTest = new ThreadLocal<>();
    private static String newestCluster;
    private static final Map<Raft, Map<String, String>> lives = new IdentityHashMap<>();
    /** The latest life that has recorded its start, by cluster and id. */
    private static final Map<String, Map<String, String>> started = new HashMap<>();

    /** Call this in a test before it creates its servers, but not before it restarts them. */
    static synchronized void recordNewCluster() {
        newestCluster = UUID.randomUUID().toString();
        clusterOfTest.set(newestCluster);
    }

    /** Names one run of a server. Its lines keep these values, even if it handles a late reply during another test. */
    private static Map<String, String> lifeOf(Raft raft, String ev) {
        var cluster = clusterOfTest.get() == null ? newestCluster : clusterOfTest.get();
        var key = cluster + " " + raft.id;
        // An unknown object is a copy of a server that has started, or else a new server.
        var known = ev.equals("start") ? null : lives.getOrDefault(raft, started.get(key));
        if (known != null) return known;
        var life = new HashMap<>(Map.of("boot", UUID.randomUUID().toString()));
        life.put("cluster", cluster);
        if (ev.equals("start")) started.put(key, life);
        lives.put(raft, life);
        return life;
    }

    /** The messages can have any class with the fields of Figure 2. Pass -1 if there is no peer. */
    static synchronized void record(Raft raft, String ev, int peer, Object req, Object res) {
        var state = Map.of("role", raft.role, "currentTerm", raft.currentTerm, "votedFor", raft.votedFor, // -1: nobody
                "log", raft.log, "commitIndex", raft.commitIndex);
        var t = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) / 1e3;
        var line = new HashMap<String, Object>(Map.of("t", t, "node", raft.id, "ev", ev, "state", state));
        if (peer >= 0) line.put("peer", peer);
        line.putAll(lifeOf(raft, ev));
        line.put("req", req);
        line.put("res", res);
        // A single write keeps the lines of parallel processes apart.
        try (var file = new FileOutputStream("run.ndjson", true)) {
            file.write((json(line) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String json(Object value) {
        if (value instanceof Double number && !Double.isFinite(number)) return quoted(number.toString());
        if (value == null || value instanceof Number || value instanceof Boolean) return String.valueOf(value);
        if (value instanceof Enum<?> one) return quoted(one.name());
        if (value.getClass().isArray()) {
            return json(IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList());
        }
        if (value instanceof Collection<?> all) return all.stream().map(Recorder::json).collect(Collectors.joining(",", "[", "]"));
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(one -> quoted(String.valueOf(one.getKey())) + ":" + json(one.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        // The fields of Java's own classes, such as times and UUIDs, cannot be read.
        if (value.getClass().getName().startsWith("java.")) return quoted(value.toString());
        var fields = new HashMap<String, Object>();
        try {
            for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
                if (type.getName().startsWith("java.")) break;
                for (var field : type.getDeclaredFields()) {
                    if (Modifier.isStatic(field.getModifiers())) continue;
                    field.setAccessible(true);
                    fields.putIfAbsent(field.getName(), field.get(value));
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return json(fields);
    }

    private static String quoted(String text) {
        return text.chars().mapToObj(c -> c < ' ' ? String.format("\\u%04x", c) : (c == '"' || c == '\\' ? "\\" : "") + (char) c)
                .collect(Collectors.joining("", "\"", "\""));
    }
}

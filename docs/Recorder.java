import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

class Recorder {
    private static String cluster;

    /** Call this before a test creates its servers, but not before it restarts them. */
    static synchronized void recordNewCluster() {
        cluster = UUID.randomUUID().toString();
    }

    /** The messages can have any class with the fields of Figure 2. Pass -1 if there is no peer. */
    static synchronized void record(Raft raft, String ev, int peer, Object req, Object res) {
        var state = Map.of("role", raft.role, "currentTerm", raft.currentTerm, "votedFor", raft.votedFor, // -1: nobody
                "log", raft.log, "commitIndex", raft.commitIndex);
        var t = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) / 1e3;
        var line = new HashMap<String, Object>(Map.of("t", t, "node", raft.id, "ev", ev, "state", state));
        if (peer >= 0) line.put("peer", peer);
        line.put("cluster", cluster);
        line.put("req", req);
        line.put("res", res);
        try {
            Files.writeString(Path.of("run.ndjson"), json(line) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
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

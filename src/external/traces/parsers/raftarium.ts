import {
  parseJsonLine,
  isParsedJsonObject,
  parseServerName,
  stringifyValue,
  type ParsedJsonObject,
} from '../parse-json-fields.js';
import { createDamageDetector, objectAmidText } from '../damaged-lines.js';
import type { ParsedTraceLine } from '../trace-builder.js';
import type { TraceFormat } from '../trace-format.js';
import { TraceStateAndRpcParser, type ParsedStateFields } from '../state-and-rpc-parser.js';
import { TIME_UNITS_PER_MS, parseTimestamp } from '../parse-timestamps.js';
import {
  TRACE_EVENT_NAMES,
  type TraceEventName,
  type TraceRpcRequest,
  type TraceNodeState,
} from '../trace.js';

/**
 * Our own format (docs/reference/recordings.md): one JSON object per line, for each thing that a server has handled.
 */
export const raftariumTraceFormat: TraceFormat = {
  name: 'own',
  matchesLine: (line) => {
    const fields = parseJsonLine(line);
    return fields !== null && 'node' in fields && 'ev' in fields;
  },
  *read(lines, builder) {
    const structs = new TraceStateAndRpcParser(builder.recordedFields);
    const damageAt = createDamageDetector(lines, raftariumTraceFormat.matchesLine);
    for (const [i, line] of lines.entries()) {
      yield;
      const objects = parseObjectsIn(line);
      if (objects.length === 0) {
        const damage = PYTHON_DICT.test(line) ? 'damaged' : damageAt(i);
        if (damage !== null) builder.addUnreadableLine(i + 1, damage);
      }
      for (const fields of objects) {
        const parsed = parseLine(fields, structs);
        if (parsed !== null)
          builder.addLine(i + 1, withRepeatedLogMark(parsed, builder.stateBefore(parsed)));
        else if (resemblesStep(fields)) builder.addUnreadableLine(i + 1, 'damaged');
      }
    }
  },
};

/** Matches a record that Python has printed without `json.dumps`. */
const PYTHON_DICT = /^\{(?=.*'node': )(?=.*'ev': ')/;

/**
 * Returns the objects in a line. Tests print other text between the records, and not always on a line of its own. Joining
 * files that lack a final line break puts two records in one line.
 */
function parseObjectsIn(line: string): readonly ParsedJsonObject[] {
  const one = parseJsonLine(line) ?? parseJsonLine(objectAmidText(line) ?? '');
  if (one !== null) return [one];
  const parts = line.split(/(?<=\})(?=\{")/).map(parseJsonLine);
  return parts.every((part) => part !== null) ? parts : [];
}

/** True if an object is meant as a step, even if its `node` or its `ev` is missing. */
function resemblesStep({ t, node, ev, req, state }: ParsedJsonObject): boolean {
  if (ev !== undefined) return node !== undefined || parseEventName(ev) !== undefined;
  const hasContent = isParsedJsonObject(req) || isParsedJsonObject(state);
  return t !== undefined && node !== undefined && hasContent;
}

const parseEventName = (ev: unknown): TraceEventName | undefined =>
  TRACE_EVENT_NAMES.find((name) => name === stringifyValue(ev).toLowerCase());

function parseLine(
  fields: ParsedJsonObject,
  structs: TraceStateAndRpcParser,
): ParsedTraceLine | null {
  const { t, node: id, boot, ev, peer: peerName, path, req, res, state, panic, cluster } = fields;
  const event = parseEventName(ev);
  const node = parseServerName(id);
  if (node === undefined || event === undefined) return null;
  const peer = parseServerName(peerName) ?? null;
  const isCall = event === 'send' || event === 'request' || event === 'reply';
  const request = isCall ? structs.request(req, event === 'request' ? peer : node, path) : null;
  const takenSnapshot = event === 'snapshot' ? structs.snapshot(req) : undefined;
  const parsedState: ParsedStateFields = isParsedJsonObject(state)
    ? structs.state(state, takenSnapshot)
    : { snapshot: takenSnapshot };
  if (parsedState.isDamaged || (state != null && !isParsedJsonObject(state))) return null;
  const finalState =
    event === 'request' ? withInstalledSnapshot(parsedState, request) : parsedState;
  // A handler that panics sends no reply.
  const hasNoReply = panic === true && event === 'request';
  return {
    node,
    event,
    at: parseTimestamp(t, TIME_UNITS_PER_MS.ms),
    boot: boot == null ? undefined : stringifyValue(boot),
    cluster: isClusterMark(cluster) ? String(cluster) : undefined,
    peer,
    request,
    reply: request === null || hasNoReply ? null : structs.reply(res, request),
    hasPanicked: panic === true,
    countsFromZero: structs.countsFromZero,
    command: event === 'command' ? stringifyValue(req) : null,
    hasUnreadableRole: finalState.hasUnreadableRole,
    changes: finalState.changes,
    snapshot: finalState.snapshot,
    rewrites: finalState.rewrites,
  };
}

const isClusterMark = (value: unknown): boolean =>
  typeof value === 'number' || (typeof value === 'string' && value !== '');

/**
 * Adds an installed snapshot that the line implies only through its log. A request of unknown kind may also have been
 * InstallSnapshot.
 */
function withInstalledSnapshot(
  parsedState: ParsedStateFields,
  request: TraceRpcRequest | null,
): ParsedStateFields {
  const { snapshot, rewrites } = parsedState;
  if (rewrites === undefined) return parsedState;
  if (request === null) return { ...parsedState, rewrites: { ...rewrites, bySnapshot: true } };
  if (request.path !== '/install_snapshot') return parsedState;
  const { lastIncludedIndex, lastIncludedTerm } = request.body;
  const isInstalled = (snapshot?.lastIncludedIndex ?? rewrites.from - 1) === lastIncludedIndex;
  if (!isInstalled) return parsedState;
  return { ...parsedState, snapshot: { lastIncludedIndex, lastIncludedTerm, ...snapshot } };
}

/**
 * Sets `repeatedAfter` if a line repeats the unchanged end of the log, which is the only sign of a snapshot in some
 * recorders.
 */
function withRepeatedLogMark(parsed: ParsedTraceLine, { log }: TraceNodeState): ParsedTraceLine {
  const { from = 1, entries = [] } = parsed.rewrites ?? {};
  if (from === 1 || log === undefined) return parsed;
  const existing = log.has(from) ? log.at(from) : undefined;
  if (existing?.term !== entries[0]?.term) return parsed;
  return { ...parsed, changes: { ...parsed.changes, repeatedAfter: from - 1 } };
}

import type { NodeId } from '../../../core/raft/node.js';
import {
  parseNonNegativeInteger,
  parseJsonLine,
  isParsedJsonObject,
  parseServerName,
  stringifyValue,
  type ParsedJsonObject,
} from '../parse-json-fields.js';
import { isCutOffJson } from '../damaged-lines.js';
import type { ParsedTraceLine, TraceBuilder } from '../trace-builder.js';
import type { TraceFormat } from '../trace-format.js';
import { TraceStateAndRpcParser, type ParsedStateFields } from '../state-and-rpc-parser.js';
import type { TraceRpcRequest } from '../trace.js';

/** Saved output of `GET /events` (docs/reference/http.md). */
export const eventStreamTraceFormat: TraceFormat = {
  name: 'events',
  matchesLine: (line) => /^data: \{.*"seq":/.test(line),
  *read(lines, builder) {
    const parser = new EventStreamParser(builder);
    const lastData = lines.findLastIndex((line) => line.startsWith('data: '));
    let firstLine = 0;
    let data: string[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const isData = line.startsWith('data: ');
      // A long event has several lines.
      if (data.length > 0 && (!isData || eventStreamTraceFormat.matchesLine(line))) {
        parser.addEvent(firstLine, data.join('\n'), i > lastData);
        data = [];
      }
      if (isData) {
        if (data.length === 0) firstLine = i + 1;
        data.push(line.slice('data: '.length));
      } else if (PART_OF_EVENT.test(line)) builder.addUnreadableLine(i + 1, 'damaged');
      else if (OMISSION_COMMENT.test(line)) parser.markOmission();
    }
    if (data.length > 0) parser.addEvent(firstLine, data.join('\n'), true);
  },
};

/** Matches the comment with which a saved run says that its beginning did not fit. */
const OMISSION_COMMENT = /^:.* events are missing/;

/** Matches the rest of an event whose beginning is damaged. */
const PART_OF_EVENT = /"sends":|"answers":|"machine":/;

class EventStreamParser {
  readonly #builder: TraceBuilder;
  readonly #structs: TraceStateAndRpcParser;
  /** The request of each call, because replies don't repeat it. */
  readonly #calls = new Map<string, TraceRpcRequest | null>();
  /**
   * The current incarnation (one uninterrupted run of a server) for each boot ID. A `snapshot` event or a gap also
   * begins a new incarnation, because earlier steps are missing.
   */
  readonly #incarnations = new Map<string, string>();
  /** The latest event of each server. */
  readonly #latest = new Map<NodeId, { readonly boot: string; readonly seq: number }>();
  #isAfterOmission = false;

  constructor(builder: TraceBuilder) {
    this.#builder = builder;
    this.#structs = new TraceStateAndRpcParser(builder.recordedFields);
  }

  markOmission(): void {
    this.#isAfterOmission = true;
  }

  addEvent(line: number, data: string, isLast: boolean): void {
    const event = parseJsonLine(data) ?? {};
    const { at, boot, seq, input, sends, answers, facts, state } = event;
    const node = parseServerName(event['node']);
    const isStep = isParsedJsonObject(input) && isParsedJsonObject(state) && typeof at === 'number';
    if (node === undefined || !isStep)
      return this.#builder.addUnreadableLine(
        line,
        isLast && isCutOffJson(data) ? 'torn' : 'damaged',
      );
    const run = stringifyValue(boot);
    const isAfterGap = this.#advance(node, run, Number(seq), input['kind'] === 'snapshot');
    if (isAfterGap || this.#isAfterOmission) this.#builder.markOmission(node);
    this.#isAfterOmission = false;
    // Also begin an incarnation at a `stop` or `start` fault, because a stream that outlives its node reports these
    // under the same boot ID.
    const begins =
      isAfterGap ||
      input['kind'] === 'snapshot' ||
      input['fault'] === 'start' ||
      (input['fault'] === 'stop' && state['down'] === true);
    if (begins) this.#incarnations.set(run, `${run} ${stringifyValue(seq)}`);
    const common = { node, at, boot: this.#incarnations.get(run) ?? run };
    const parsed =
      this.#parseInput(input, objectsOf(answers), state, node) ??
      eventFromFacts(objectsOf(facts)) ??
      (isAfterGap ? { event: 'other' } : null);
    // The number says which cluster is the newest, so it describes only the servers that start.
    const cluster =
      parsed?.event === 'start' ? parseNonNegativeInteger(event['cluster'])?.toString() : undefined;
    if (parsed !== null)
      this.#builder.addLine(line, { ...common, ...parsed, cluster, ...this.#parseState(state) });
    for (const sent of objectsOf(sends)) {
      const { exchange, to } = sent;
      const request = this.#parseRequest(sent, node);
      this.#calls.set(stringifyValue(exchange), request);
      if (request === null) continue;
      const peer = parseServerName(to) ?? null;
      this.#builder.addLine(line, { ...common, event: 'send', peer, request });
    }
  }

  /**
   * Notes a server's event, and returns whether events are missing since its previous one. A snapshot has the number of
   * the last event that it includes.
   */
  #advance(node: NodeId, boot: string, seq: number, isSnapshot: boolean): boolean {
    const latest = this.#latest.get(node);
    this.#latest.set(node, { boot, seq });
    if (latest === undefined) return false;
    return seq > (latest.boot === boot ? latest.seq : 0) + (isSnapshot ? 0 : 1);
  }

  #parseRequest({ path, body }: ParsedJsonObject, sender: NodeId | null): TraceRpcRequest | null {
    const request = this.#structs.request(body, sender, path);
    return request?.path === path ? request : null;
  }

  /** The kind of step; null if the node's own state did not change. */
  #parseInput(
    input: ParsedJsonObject,
    answers: readonly ParsedJsonObject[],
    state: ParsedJsonObject,
    node: NodeId,
  ): Pick<ParsedTraceLine, 'event' | 'peer' | 'request' | 'reply' | 'command'> | null {
    const { kind, exchange, from, body, command, fault } = input;
    const peer = parseServerName(from) ?? null;
    switch (kind) {
      case 'start':
        return { event: 'start' };
      case 'snapshot':
        return { event: state['down'] === true ? 'stop' : 'other' };
      case 'reconfigure':
        return { event: 'other' };
      case 'compact':
        return { event: 'snapshot' };
      case 'deadline': {
        // A timer that does not raise the term usually only sends heartbeats or repeats requests.
        const isNew =
          parseNonNegativeInteger(state['currentTerm']) !== this.#builder.stateOf(node).currentTerm;
        if (isNew) return { event: deriveRole(state) === 'follower' ? 'other' : 'timeout' };
        const { role } = this.#builder.stateOf(node);
        const stepsDown = role !== 'follower' && deriveRole(state) === 'follower';
        return stepsDown ? { event: 'other' } : this.#parseNewEntry(state);
      }
      case 'request': {
        const request = this.#parseRequest(input, peer);
        const replyBody = answers.find((item) => item['exchange'] === exchange)?.['body'];
        const reply = request === null ? null : this.#structs.reply(replyBody, request);
        return { event: 'request', peer, request, reply };
      }
      case 'reply': {
        const request = this.#calls.get(stringifyValue(exchange));
        // A reply whose request precedes the file cannot be checked, but it can change the state.
        if (request === undefined) return { event: 'reply', peer };
        if (request === null) return null;
        return { event: 'reply', peer, request, reply: this.#structs.reply(body, request) };
      }
      case 'command':
        return isParsedJsonObject(state['leadership'])
          ? { event: 'command', command: stringifyValue(command) }
          : null;
      case 'fault':
        return fault === 'stop' || fault === 'start' ? { event: fault } : null;
      default:
        return null;
    }
  }

  /** Infers a step from new log entries, for a command whose client was not observed. */
  #parseNewEntry({
    log,
    leadership,
  }: ParsedJsonObject): Pick<ParsedTraceLine, 'event' | 'command'> | null {
    const [entry, ...more] = objectsOf(isParsedJsonObject(log) ? log['entries'] : undefined);
    if (entry === undefined) return null;
    const isOne = more.length === 0 && isParsedJsonObject(leadership);
    return isOne
      ? { event: 'command', command: stringifyValue(entry['command']) }
      : { event: 'other' };
  }

  /** The state with the names of Figure 2, a derived role, and new log entries. */
  #parseState(state: ParsedJsonObject): ParsedStateFields {
    const { leadership, electionTimer, log } = state;
    const { from, entries, snapshot } = isParsedJsonObject(log) ? log : {};
    if (isEstimate(electionTimer)) this.#builder.recordedFields.add('estimates');
    return this.#structs.state({
      currentTerm: state['currentTerm'],
      votedFor: state['votedFor'],
      commitIndex: state['commitIndex'],
      lastApplied: state['lastApplied'],
      role: deriveRole(state),
      configuration: state['firstConfiguration'],
      snapshot,
      ...(isParsedJsonObject(electionTimer) &&
        !isEstimate(electionTimer) && { deadline: electionTimer['deadline'] }),
      ...(isParsedJsonObject(leadership) && {
        ...(!isEstimate(leadership['heartbeatTimer']) && { nextIndex: leadership['nextIndex'] }),
        matchIndex: leadership['matchIndex'],
      }),
      from,
      log: entries,
    });
  }
}

function deriveRole({ leadership, candidacy, currentTerm }: ParsedJsonObject): string {
  if (isParsedJsonObject(leadership)) return 'leader';
  if (!isParsedJsonObject(candidacy)) return 'follower';
  return (candidacy['term'] ?? currentTerm) === currentTerm ? 'candidate' : 'pre-candidate';
}

/** Identifies a step by its facts, if it changes neither term nor log. */
function eventFromFacts(facts: readonly ParsedJsonObject[]): Pick<ParsedTraceLine, 'event'> | null {
  const has = (kind: string) => facts.some((fact) => fact['kind'] === kind);
  if (has('pre-vote-started')) return { event: 'timeout' };
  return has('configured') || has('committed') ? { event: 'other' } : null;
}

/** True for values of another system that were estimated from outside, so that they cannot be compared. */
const isEstimate = (timer: unknown) => isParsedJsonObject(timer) && timer['unsure'] !== undefined;

const objectsOf = (value: unknown): readonly ParsedJsonObject[] =>
  Array.isArray(value) ? value.filter(isParsedJsonObject) : [];

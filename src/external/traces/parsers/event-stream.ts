import type { NodeId } from '../../../core/raft/node.js';
import { countOf, fieldsIn, isFields, nameOf, textOf, type Fields } from '../fields.js';
import type { Note, Notebook } from '../trace-builder.js';
import type { Source } from '../source.js';
import { Structs, type Stated } from '../structs.js';
import type { RecordedRequest } from '../trace.js';

/** Saved output of `GET /events` (docs/http.md). */
export const events: Source = {
  name: 'events',
  isIts: (line) => /^data: \{.*"seq":/.test(line),
  *read(lines, notebook) {
    const reader = new Reader(notebook);
    let begun = 0;
    let data: string[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      if (line.startsWith('data: ')) {
        if (data.length === 0) begun = i + 1;
        data.push(line.slice('data: '.length));
      } else if (line === '' && data.length > 0) {
        // A long event has several lines.
        reader.take(begun, data.join('\n'));
        data = [];
      }
    }
    if (data.length > 0) reader.take(begun, data.join('\n'));
  },
};

class Reader {
  readonly #notebook: Notebook;
  readonly #structs: Structs;
  /** The request of each call, because replies don't repeat it. */
  readonly #calls = new Map<string, RecordedRequest | null>();
  /**
   * The current incarnation for each boot ID. A `snapshot` event also begins one, because earlier steps are missing.
   */
  readonly #lives = new Map<string, string>();

  constructor(notebook: Notebook) {
    this.#notebook = notebook;
    this.#structs = new Structs(notebook.tells);
  }

  take(line: number, data: string): void {
    const { node: id, at, boot, seq, input, sends, answers, facts, state } = fieldsIn(data) ?? {};
    const node = nameOf(id);
    if (node === undefined || !isFields(input) || !isFields(state) || typeof at !== 'number') {
      this.#notebook.miss(line);
      return;
    }
    const run = textOf(boot);
    // An address that outlives its process also reports its disk after a crash, and that it starts again.
    const begins =
      input['kind'] === 'snapshot' ||
      input['fault'] === 'start' ||
      (input['fault'] === 'stop' && state['down'] === true);
    if (begins) this.#lives.set(run, `${run} ${textOf(seq)}`);
    const known = { node, at, boot: this.#lives.get(run) ?? run };
    const said = this.#inputIn(input, listIn(answers), state, node) ?? aloneIn(listIn(facts));
    if (said !== null) this.#notebook.note(line, { ...known, ...said, ...this.#stateIn(state) });
    for (const sent of listIn(sends)) {
      const { exchange, to } = sent;
      const request = this.#requestIn(sent, node);
      this.#calls.set(textOf(exchange), request);
      if (request === null) continue;
      this.#notebook.note(line, { ...known, event: 'send', peer: nameOf(to) ?? null, request });
    }
  }

  #requestIn({ path, body }: Fields, sender: NodeId | null): RecordedRequest | null {
    const request = this.#structs.request(body, sender, path);
    return request?.path === path ? request : null;
  }

  /** The kind of step; null if the node's own state did not change. */
  #inputIn(
    input: Fields,
    answers: readonly Fields[],
    state: Fields,
    node: NodeId,
  ): Pick<Note, 'event' | 'peer' | 'request' | 'reply' | 'command'> | null {
    const { kind, exchange, from, body, command, fault } = input;
    const peer = nameOf(from) ?? null;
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
        // Without a new term, it only sends heartbeats or repeats its requests.
        const isNew = countOf(state['currentTerm']) !== this.#notebook.stateOf(node).currentTerm;
        if (isNew) return { event: roleIn(state) === 'follower' ? 'other' : 'timeout' };
        const { role } = this.#notebook.stateOf(node);
        const givesUp = role !== 'follower' && roleIn(state) === 'follower';
        return givesUp ? { event: 'other' } : this.#storedIn(state);
      }
      case 'request': {
        const request = this.#requestIn(input, peer);
        const answer = answers.find((one) => one['exchange'] === exchange)?.['body'];
        const reply = request === null ? null : this.#structs.reply(answer, request);
        return { event: 'request', peer, request, reply };
      }
      case 'reply': {
        const request = this.#calls.get(textOf(exchange)) ?? null;
        if (request === null) return null;
        return { event: 'reply', peer, request, reply: this.#structs.reply(body, request) };
      }
      case 'command':
        return isFields(state['leadership'])
          ? { event: 'command', command: textOf(command) }
          : null;
      case 'fault':
        return fault === 'stop' || fault === 'start' ? { event: fault } : null;
      default:
        return null;
    }
  }

  /** A leader's new entry, if its client was not seen. */
  #storedIn({ log, leadership }: Fields): Pick<Note, 'event' | 'command'> | null {
    const [entry, ...more] = listIn(isFields(log) ? log['entries'] : undefined);
    if (entry === undefined) return null;
    const isOne = more.length === 0 && isFields(leadership);
    return isOne ? { event: 'command', command: textOf(entry['command']) } : { event: 'other' };
  }

  /** The state with the names of Figure 2, a derived role, and new log entries. */
  #stateIn(state: Fields): Stated {
    const { leadership, electionTimer, log } = state;
    const { from, entries, snapshot } = isFields(log) ? log : {};
    if (isEstimate(electionTimer)) this.#notebook.tells.add('estimates');
    return this.#structs.state({
      currentTerm: state['currentTerm'],
      votedFor: state['votedFor'],
      commitIndex: state['commitIndex'],
      lastApplied: state['lastApplied'],
      role: roleIn(state),
      configuration: state['firstConfiguration'],
      snapshot,
      ...(isFields(electionTimer) &&
        !isEstimate(electionTimer) && { deadline: electionTimer['deadline'] }),
      ...(isFields(leadership) && {
        ...(!isEstimate(leadership['heartbeatTimer']) && { nextIndex: leadership['nextIndex'] }),
        matchIndex: leadership['matchIndex'],
      }),
      from,
      log: entries,
    });
  }
}

function roleIn({ leadership, candidacy, currentTerm }: Fields): string {
  if (isFields(leadership)) return 'leader';
  if (!isFields(candidacy)) return 'follower';
  return (candidacy['term'] ?? currentTerm) === currentTerm ? 'candidate' : 'pre-candidate';
}

/** Identifies a step by its facts, if it changes neither term nor log. */
function aloneIn(facts: readonly Fields[]): Pick<Note, 'event'> | null {
  const has = (kind: string) => facts.some((fact) => fact['kind'] === kind);
  if (has('pre-vote-started')) return { event: 'timeout' };
  return has('configured') || has('committed') ? { event: 'other' } : null;
}

/** True for values of another system that were estimated from outside, so that they cannot be compared. */
const isEstimate = (timer: unknown) => isFields(timer) && timer['unsure'] !== undefined;

const listIn = (value: unknown): readonly Fields[] =>
  Array.isArray(value) ? value.filter(isFields) : [];

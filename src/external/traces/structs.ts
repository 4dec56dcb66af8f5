import type { Entry, Indexes, NodeId } from '../../core/raft/node.js';
import { emptyState } from '../../core/server/state.js';
import { configurationIn, contentOf, entriesIn, namesIn, votersIn } from './entries.js';
import {
  bare,
  fieldOf,
  isPreCandidate,
  countOf,
  isFields,
  nameOf,
  plainName,
  roleOf,
  voteOf,
  wholeIn,
  type Fields,
} from './fields.js';
import type { Note } from './trace-builder.js';
import type { ToldSnapshot } from './snapshots.js';
import { PER_MS, stampIn } from './times.js';
import type { Detail, MessageField, RecordedReply, RecordedRequest, State } from './trace.js';

/** The part of a line that is about its server's state. */
export type Stated = Pick<Note, 'changes' | 'snapshot' | 'rewrites'>;

/**
 * Reads the structs of a program, whose fields have the names of Figure 2 in any spelling, and records which of them
 * occur. An index of -1 shows that a program counts its log from 0; it is then converted.
 */
export class Structs {
  readonly #tells: Set<Detail>;
  /** The correction that turns an index into the paper's. */
  #shift = 0;
  /** True if the program's logs begin with a dummy entry; undefined until a log shows it. */
  #hasDummy: boolean | undefined;

  constructor(tells: Set<Detail>) {
    this.#tells = tells;
  }

  /** A log index, counted as in the paper. */
  index(value: unknown): number | undefined {
    const index = wholeIn(value);
    if (index === undefined) return undefined;
    if (index === -1) this.#shift = 1;
    return this.#counted(index);
  }

  #counted(index: number): number {
    return Math.max(0, index + this.#shift);
  }

  /** A request; null if its kind is unknown. The kind follows from its fields, unless `recordedPath` gives it. */
  request(given: unknown, sender: NodeId | null, named?: unknown): RecordedRequest | null {
    if (!isFields(given)) return null;
    const value = bare(given);
    let path: RecordedRequest['path'] | null = null;
    let term: number | undefined;
    let from = sender;
    let lastIndex = 0;
    let lastTerm = 0;
    let commit = 0;
    let isPreVote = named === '/pre_vote';
    let snapshot: ToldSnapshot | undefined;
    let entries: readonly Entry[] = [];
    for (const key in value) {
      const name = plainName(key);
      const field = value[key];
      switch (name) {
        case 'term':
          term = countOf(field);
          break;
        case 'candidateid':
        case 'leaderid':
          path = name === 'leaderid' ? '/append_entries' : '/request_vote';
          from = nameOf(field) ?? sender;
          break;
        case 'lastlogindex':
        case 'prevlogindex':
          path = name === 'prevlogindex' ? '/append_entries' : '/request_vote';
          lastIndex = this.index(field) ?? 0;
          this.#has(name === 'prevlogindex' ? 'prevLogIndex' : 'lastLogIndex');
          break;
        case 'lastlogterm':
        case 'prevlogterm':
          // There is no entry before the first, whatever a program writes there.
          lastTerm = Math.max(0, countOf(field) ?? 0);
          this.#has(name === 'prevlogterm' ? 'prevLogTerm' : 'lastLogTerm');
          break;
        case 'entries':
          path = '/append_entries';
          entries = entriesIn(field) ?? [];
          break;
        case 'prevote':
          // A pre-vote, which only asks if a vote would be granted.
          isPreVote = field === true;
          break;
        case 'lastincludedindex':
          snapshot = this.snapshot(value);
          break;
        case 'leadercommit':
          commit = this.index(field) ?? 0;
          this.#has('leaderCommit');
          break;
      }
    }
    if (term === undefined || from === null) return null;
    if (named === '/timeout_now') return { path: named, body: { term, leaderId: from } };
    if (snapshot !== undefined) {
      const { lastIncludedTerm } = snapshot;
      if (lastIncludedTerm === undefined) return null;
      const content = { lastConfig: null, data: emptyState, ...snapshot, lastIncludedTerm };
      return { path: '/install_snapshot', body: { term, leaderId: from, ...content } };
    }
    if (path === null) return null;
    return path === '/request_vote'
      ? {
          path: isPreVote ? '/pre_vote' : path,
          body: { term, candidateId: from, lastLogIndex: lastIndex, lastLogTerm: lastTerm },
        }
      : {
          path,
          body: {
            term,
            leaderId: from,
            prevLogIndex: lastIndex,
            prevLogTerm: lastTerm,
            entries,
            leaderCommit: commit,
          },
        };
  }

  /** A struct with the names of Figure 13, or just an index. Many programs write -1 while they have no snapshot. */
  snapshot(given: unknown): ToldSnapshot | undefined {
    const value = isFields(given) ? bare(given) : { lastIncludedIndex: given };
    const index = wholeIn(fieldOf(value, 'lastincludedindex'));
    if (index === undefined) return undefined;
    return { ...contentOf(value), lastIncludedIndex: this.#counted(index) };
  }

  /** The known parts of a server's state. `takenSnapshot` comes from the rest of the line. */
  state(given: Fields, taken?: ToldSnapshot): Stated {
    const changes: { -readonly [Field in keyof State]?: State[Field] } = {};
    let from: number | undefined;
    let log: unknown;
    let snapshot = taken;
    for (const key in given) {
      const value = given[key];
      switch (plainName(key)) {
        case 'role':
          changes.role = roleOf(value);
          changes.isPreCandidate = isPreCandidate(value);
          break;
        case 'voters':
        case 'members':
        case 'configuration':
          Object.assign(changes, configurationIn(value) ?? { voters: votersIn(value) });
          break;
        case 'learners':
          changes.learners = namesIn(value);
          break;
        case 'lastincludedindex':
          snapshot = this.snapshot(given);
          break;
        case 'snapshot':
          if (isFields(value)) snapshot = this.snapshot(value) ?? snapshot;
          break;
        case 'currentterm':
          changes.currentTerm = countOf(value);
          break;
        case 'votedfor':
          changes.votedFor = voteOf(value);
          break;
        case 'commitindex':
          changes.commitIndex = this.index(value);
          break;
        case 'lastapplied':
          changes.lastApplied = this.index(value);
          break;
        case 'nextindex':
          changes.nextIndex = this.indexes(value);
          break;
        case 'matchindex':
          changes.matchIndex = this.indexes(value);
          break;
        case 'deadline':
          changes.deadline = stampIn(value, PER_MS.ms);
          break;
        case 'from':
          from = this.index(value);
          break;
        case 'log':
          log = value ?? [];
          break;
      }
    }
    return { changes, snapshot, ...this.#placed(log, from, snapshot) };
  }

  /** Finds the index at which a list of entries begins. A dummy entry stands for index 0, later for the snapshot. */
  #placed(log: unknown, from: number | undefined, snapshot: ToldSnapshot | undefined): Stated {
    const all = entriesIn(log);
    if (all === undefined) return {};
    const [first] = all;
    const [head] = log as readonly unknown[];
    if (from === 0 || first?.term === 0) this.#hasDummy = true;
    else if (from === undefined && first === undefined) this.#hasDummy = false;
    const own = this.#counted(countOf(fieldOf(isFields(head) && bare(head), 'index')) ?? -1);
    const isBlank = first?.command === '' && fieldOf(head, 'command') === null;
    const isDummy =
      from === undefined
        ? (this.#hasDummy ??
          (isBlank && (snapshot ? first.term === snapshot.lastIncludedTerm : own > 0)))
        : from === 0 || first?.term === 0;
    const entries = isDummy ? all.slice(1) : all;
    if (from !== undefined) return { rewrites: { from: Math.max(1, from), entries } };
    const start =
      own > (isDummy && first?.term ? 0 : 1)
        ? own - (isDummy ? 0 : 1)
        : snapshot?.lastIncludedIndex;
    const rewrites = { from: (start ?? 0) + 1, entries, isWhole: start === undefined };
    if (start === undefined || !isDummy || !first?.term) return { rewrites };
    const dummy = { lastIncludedIndex: start, lastIncludedTerm: first.term };
    return { rewrites, snapshot: { ...dummy, ...snapshot } };
  }

  /** The reply to a request; null if it does not say yes or no. */
  reply(given: unknown, { path, body }: RecordedRequest): RecordedReply | null {
    if (!isFields(given)) return null;
    const value = bare(given);
    let term = 0;
    let yes: unknown;
    for (const key in value) {
      const name = plainName(key);
      if (name === 'term') term = countOf(value[key]) ?? 0;
      else if (name === 'votegranted' || name === 'success') yes = value[key];
    }
    if (path === '/install_snapshot' || path === '/timeout_now') return { term };
    if (typeof yes === 'boolean') this.#has('answer');
    // Some programs omit false values.
    else if (yes !== undefined || !this.#tells.has('answer')) return null;
    if (path !== '/append_entries') return { term, voteGranted: yes === true };
    const matchIndex = yes === true ? body.prevLogIndex + body.entries.length : 0;
    return { term, success: yes === true, matchIndex };
  }

  /** An index for each server: a list by number, or an object by name. Undefined if there is none. */
  indexes(value: unknown): Indexes | undefined {
    if (typeof value !== 'object' || value === null) return undefined;
    const indexes: Record<NodeId, number> = {};
    for (const [key, given] of Object.entries(value)) {
      const name = nameOf(key);
      const index = wholeIn(given);
      if (name !== undefined && index !== undefined) indexes[name] = this.#counted(index);
    }
    return Object.keys(indexes).length === 0 ? undefined : indexes;
  }

  #has(field: MessageField): void {
    this.#tells.add(field);
  }
}

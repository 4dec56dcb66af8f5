import type { Moment } from '../../core/history/moment.js';
import { wasEverCommitted } from '../../core/safety/safety-state.js';
import { roleOrStatusOf, type RoleOrStatus } from '../../core/server/raft-server.js';
import { findServer } from '../../core/simulation/world.js';
import { shortCommand } from '../../i18n/short-command-formats.js';
import type { ObjectName } from './use-pointed-name.js';

/** A server, entry or term that a sentence names, with the data that determines its style. */
export interface NamedObject {
  readonly name: ObjectName;
  /** The term that determines the colour of the name. */
  readonly term: number;
  readonly state: RoleOrStatus | 'stored' | 'committed' | null;
}

export interface TextPiece {
  readonly text: string;
  /** The object that this piece names, or null for plain text. */
  readonly object: NamedObject | null;
}

/** A key or a value. It includes inner punctuation, so that `x = 2.5` does not match `x = 2`. */
const WORD = String.raw`(?:-?\w+(?:[.,:-]\w+)*|\p{sc=Han}+)`;
const POSSIBLE_NAME = new RegExp(
  [
    String.raw`(?:\b[Tt]erm |任期 ?)(?<term>\d+)(?![.,]?\w)`,
    String.raw`(?:\bSET )?(?<key>${WORD}) ?(?<operator>\+?=) ?(?<value>${WORD})`,
    String.raw`\b(?<server>S\d+)\b`,
  ].join('|'),
  'gu',
);

/** Only the end of each log is searched, so that a headline's cost does not grow with the run. */
const MAX_ENTRIES_SEARCHED = 200;

/** Splits a text into plain pieces and the names of servers, entries and terms. Joined, the pieces are the text. */
export function splitTextAtObjectNames(text: string, moment: Moment): readonly TextPiece[] {
  const pieces: TextPiece[] = [];
  let end = 0;
  for (const { 0: name, index, groups = {} } of text.matchAll(POSSIBLE_NAME)) {
    const object = findObject(groups, moment);
    if (object === null) continue;
    pieces.push({ text: text.slice(end, index), object: null }, { text: name, object });
    end = index + name.length;
  }
  pieces.push({ text: text.slice(end), object: null });
  return pieces.filter((piece) => piece.text !== '');
}

function findObject(
  { server, term, key, operator, value }: Partial<Record<string, string>>,
  moment: Moment,
): NamedObject | null {
  if (server !== undefined) return findNamedServer(server, moment);
  if (term !== undefined) return findNamedTerm(Number(term), moment);
  return findNamedEntry(operator === '=' ? `SET ${key} = ${value}` : `ADD ${key} ${value}`, moment);
}

function findNamedServer(id: string, { world }: Moment): NamedObject | null {
  const server = findServer(world, id);
  if (server === undefined) return null;
  const name = { kind: 'server', id } as const;
  return { name, term: server.node.currentTerm, state: roleOrStatusOf(server) };
}

function findNamedTerm(term: number, { world }: Moment): NamedObject | null {
  const hasBegun = world.servers.some(({ node }) => node.currentTerm >= term);
  return hasBegun ? { name: { kind: 'term', term }, term, state: null } : null;
}

/**
 * Finds the log entry that contains `command`. Returns null if no entry does, or if entries from several terms do. If
 * the command is at several indexes, it counts as committed only if every copy is committed.
 */
function findNamedEntry(command: string, { world, safety }: Moment): NamedObject | null {
  const copies = world.servers.flatMap(({ node: { log, commitIndex } }) => {
    const from = Math.max(log.start, log.length - MAX_ENTRIES_SEARCHED) + 1;
    return log.slice(from).flatMap((entry, i) => {
      if (entry.command !== command) return [];
      const index = from + i;
      // Check both sources, because the safety check does not track recordings, and a restart resets commitIndex.
      const isCommitted = index <= commitIndex || wasEverCommitted(safety, index, entry);
      return { index, term: entry.term, isCommitted };
    });
  });
  const term = copies[0]?.term;
  if (term === undefined || copies.some((copy) => copy.term !== term)) return null;
  const committed = new Set(copies.filter((copy) => copy.isCommitted).map(({ index }) => index));
  const state = copies.every(({ index }) => committed.has(index)) ? 'committed' : 'stored';
  return { name: { kind: 'entry', command: shortCommand(command) }, term, state };
}

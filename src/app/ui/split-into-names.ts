import type { Moment } from '../../core/history/moment.js';
import { roleOrStatusOf, type RoleOrStatus } from '../../core/server/raft-server.js';
import { findServer } from '../../core/simulation/world.js';
import { shortCommand } from '../../i18n/short-command-formats.js';
import { commandsBySpelling, entryOfCommand } from './commands-in-text.js';
import type { ObjectName } from './use-pointed-name.js';

/** A server, command or term that a sentence names, with the data that determines its style. */
export interface NamedObject {
  readonly name: ObjectName;
  /** The term that determines the colour of the name; null for a command that does not name one log entry. */
  readonly term: number | null;
  readonly state: RoleOrStatus | 'stored' | 'committed' | null;
}

export interface TextPiece {
  readonly text: string;
  /** The object that this piece names, or null for plain text. */
  readonly object: NamedObject | null;
}

const TERM = String.raw`(?:\b[Tt]erm |任期 ?)(?<term>\d+)(?![.,]?\w)`;
const SERVER = String.raw`\b(?<server>S\d+)\b`;

/** Matches the longest of a command's spellings, unless its key or value goes on: `x = 2.5` does not match `x = 2`. */
function commandPattern(spellings: readonly string[]): string {
  const alternatives = spellings
    .toSorted((a, b) => b.length - a.length)
    .map((spelling) => spelling.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`))
    .join('|');
  return String.raw`(?<!\w[.,:-]?)(?:${alternatives})(?![.,:-]?\w)`;
}

/**
 * Splits a text into plain pieces and the names of servers, commands and terms. Joined, the pieces are the text without
 * the quotation marks of commands, because a command's box already sets it apart.
 */
export function splitTextAtObjectNames(
  text: string,
  moment: Moment,
  plannedCommands?: readonly string[],
): readonly TextPiece[] {
  const commands = commandsBySpelling(text, moment, plannedCommands);
  const patterns = commands.size === 0 ? [] : [commandPattern([...commands.keys()])];
  const possibleName = new RegExp([...patterns, TERM, SERVER].join('|'), 'gu');
  const pieces: TextPiece[] = [];
  let end = 0;
  for (const { 0: name, index, groups = {} } of text.matchAll(possibleName)) {
    const command = commands.get(name);
    const object = findObject({ ...groups, command }, moment);
    if (object === null) continue;
    const shown = command === undefined ? name : withoutAddedQuotes(name, command);
    pieces.push({ text: text.slice(end, index), object: null }, { text: shown, object });
    end = index + name.length;
  }
  pieces.push({ text: text.slice(end), object: null });
  return pieces.filter((piece) => piece.text !== '');
}

const withoutAddedQuotes = (spelling: string, command: string): string =>
  spelling === command ? spelling : spelling.replace(/^(GET |DEL )?“(.*)”$/u, '$1$2');

function findObject(
  { command, server, term }: Partial<Record<string, string>>,
  moment: Moment,
): NamedObject | null {
  if (command !== undefined) return findNamedCommand(command, moment);
  if (server !== undefined) return findNamedServer(server, moment);
  return findNamedTerm(Number(term), moment);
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

function findNamedCommand(command: string, moment: Moment): NamedObject {
  const { term = null, state = null } = entryOfCommand(command, moment) ?? {};
  return { name: { kind: 'entry', command: shortCommand(command) }, term, state };
}

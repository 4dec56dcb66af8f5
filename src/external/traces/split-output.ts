import { fieldsIn, textOf } from './fields.js';
import type { Place } from './trace.js';

/** The lines of one program, prepared for its parser. */
export interface Sheet {
  /** Trimmed. Lines of other programs are empty, so that line numbers stay correct. */
  readonly lines: readonly string[];
  /** The place of each line, if it differs from its number. */
  readonly places?: readonly Omit<Place, 'file'>[];
}

/** Limit for the programs in one file. */
const MOST_PROGRAMS = 100;

/** Fraction of the sampled lines that must have a prefix before it is removed. */
const MOSTLY = 0.5;

const HEAD = 50;

/**
 * Restores each program's own output: removes terminal colours, indentation, and the prefixes added by journald or
 * `docker compose`.
 */
export function sheetsIn(text: string): readonly Sheet[] {
  // Text copied from a web page can contain non-breaking spaces.
  const lines = plain(text)
    .replaceAll('\u00A0', ' ')
    .split(/\r\n?|\n/);
  const head = lines.filter((line) => line.trim() !== '').slice(0, HEAD);
  const unwrap = COLLECTORS.find(
    (one) => head.filter((line) => one(line) !== null).length > head.length * MOSTLY,
  );
  if (unwrap === undefined) return [sheetOf(lines)];
  const programs = new Map<string, string[]>();
  for (const [i, line] of lines.entries()) {
    const said = unwrap(line);
    if (said === null) continue;
    let own = programs.get(said.program);
    if (own === undefined) {
      if (programs.size === MOST_PROGRAMS) continue;
      own = [];
      programs.set(said.program, own);
    }
    while (own.length < i) own.push('');
    own.push(said.text.replace(STAMP, ''));
  }
  return [...programs.values()].map(sheetOf);
}

const plain = (text: string) =>
  text.includes('\u001B') || text.includes('#033') ? text.replaceAll(ESCAPES, '') : text;

/** Colours and window titles. Some system logs write the escape character as `#033`. */
// oxlint-disable-next-line no-control-regex
const ESCAPES = /(?:\u001B|#033)(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001B]*(?:\u0007|\u001B\\))/g;

/** The time that container logs add before a line with its own time, or before JSON. */
const STAMP =
  /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) (?:std(?:out|err) [FP] )?(?=\{|\d{4}[-/]\d\d|raft\d{4}\/)/;

/** The text that a program wrote, taken from a log collector's line; null if the line is not one. */
type Unwrap = (line: string) => { readonly program: string; readonly text: string } | null;

const behind =
  (prefix: RegExp): Unwrap =>
  (line) => {
    const found = prefix.exec(line);
    return found && { program: found.groups?.['program'] ?? '', text: line.slice(found[0].length) };
  };

/** journald writes coloured text as a list of bytes. Longer lists are not read. */
const LONGEST = 10_000;

const COLLECTORS: readonly Unwrap[] = [
  // docker compose
  behind(/^(?<program>[\w.-]+) +\| ?/),
  // kubectl logs --prefix
  behind(/^\[(?<program>pod\/[^\]\s]+)\] /),
  // journald: a time, a host, and a program with its process.
  behind(/^(?:\S+ +){1,5}?(?<program>[\w.-]+ [\w.@/-]+)\[\d+\]: /),
  behind(/^[A-Z][a-z]{2} [ \d]\d [\d:.]+ (?<program>[\w.-]+ [\w.@/-]+): /),
  behind(STAMP),
  // t.Log in a test in Go
  behind(/^\s*\w+\.go:\d+: (?=\{)/),
  // Docker's own files, and journalctl -o json
  (line) => {
    const { log, stream, MESSAGE: message, _HOSTNAME: host, _COMM: name } = fieldsIn(line) ?? {};
    if (typeof log === 'string' && stream !== undefined) {
      return { program: '', text: plain(log.trimEnd()) };
    }
    const text = Array.isArray(message)
      ? String.fromCharCode(...(message as number[]).slice(0, LONGEST))
      : message;
    if (typeof text !== 'string') return null;
    return { program: `${textOf(host)} ${textOf(name)}`, text: plain(text) };
  },
];

function sheetOf(raw: readonly string[]): Sheet {
  const lines = raw.some((line) => OPENS.test(line))
    ? gathered(raw)
    : raw.map((line) => line.trim());
  const first = lines.find((line) => /^[[{]+/.test(line)) ?? '';
  return first.startsWith('[{') || objectsIn(first).length > 1 ? itemised(lines) : { lines };
}

/** A line that only opens an object, as in indented JSON. */
const OPENS = /^(?<indent>[ \t]*)(?:\[[ \t]*)?\{[ \t]*$/;

/** Joins objects that span several lines into their first line. They end at a line with the same indentation. */
function gathered(raw: readonly string[]): string[] {
  const lines = raw.map(() => '');
  let begun = -1;
  let indent = '';
  let parts: string[] = [];
  const end = () => {
    if (begun >= 0) lines[begun] = parts.join(' ');
    begun = -1;
  };
  for (const [i, line] of raw.entries()) {
    const opens = OPENS.exec(line)?.groups?.['indent'];
    if (begun >= 0 && (opens === undefined || opens.length > indent.length)) {
      parts.push(line.trim());
      if (line.startsWith(`${indent}}`)) end();
    } else if (opens === undefined) lines[i] = line.trim();
    else {
      end();
      [begun, indent, parts] = [i, opens, [line.trim()]];
    }
  }
  end();
  return lines;
}

/** The separate objects of a list, or of lines with several objects. */
function itemised(lines: readonly string[]): Sheet {
  const items: string[] = [];
  const places: Omit<Place, 'file'>[] = [];
  for (const [i, line] of lines.entries()) {
    const objects = objectsIn(line);
    for (const [at, object] of objects.entries()) {
      items.push(object);
      places.push(objects.length === 1 ? { line: i + 1 } : { line: i + 1, item: at + 1 });
    }
  }
  return { lines: items, places };
}

/** The consecutive objects in a line. Any rest, such as an incomplete object, comes last. */
function objectsIn(line: string): readonly string[] {
  const objects: string[] = [];
  let depth = 0;
  let from = 0;
  for (const { 0: mark, index } of line.matchAll(/"(?:[^"\\]|\\.)*"|[{}]/g)) {
    if (mark === '{' && depth++ === 0) from = index;
    else if (mark === '}' && depth > 0 && --depth === 0) {
      objects.push(line.slice(from, index + 1));
      from = index + 1;
    }
  }
  if (depth > 0) objects.push(line.slice(from));
  return objects.length === 0 ? [line] : objects;
}

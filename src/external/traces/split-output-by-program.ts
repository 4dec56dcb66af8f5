import { parseJsonLine, stringifyValue } from './parse-json-fields.js';
import type { TraceFileLocation } from './trace.js';

/** The lines of one program, prepared for its parser. */
export interface ProgramOutput {
  /** The trimmed lines. Lines of other programs are empty, so that line numbers stay correct. */
  readonly lines: readonly string[];
  /** All lines of the file, if prefixes were removed from `lines`. */
  readonly originals?: readonly string[];
  /** Each line's location in the file, if it differs from its position in `lines`. */
  readonly places?: readonly Omit<TraceFileLocation, 'file'>[];
}

/** Limit for the programs in one file. */
const MAX_PROGRAMS = 100;

/** Fraction of the sampled lines that must have a prefix before it is removed. */
const MIN_PREFIXED_FRACTION = 0.5;

const SAMPLED_LINES = 50;

/**
 * Restores each program's own output: removes terminal colours, indentation, and the prefixes added by journald or
 * `docker compose`.
 */
export function splitOutputByProgram(text: string): readonly ProgramOutput[] {
  // Text copied from a web page can contain non-breaking spaces.
  const lines = stripEscapes(text)
    .replaceAll('\u00A0', ' ')
    .split(/\r\n?|\n/);
  const head = lines.filter((line) => line.trim() !== '').slice(0, SAMPLED_LINES);
  const unwrap = COLLECTORS.find(
    (collector) =>
      head.filter((line) => collector(line) !== null).length > head.length * MIN_PREFIXED_FRACTION,
  );
  if (unwrap === undefined) return [toProgramOutput(lines)];
  const programs = new Map<string, string[]>();
  for (const [i, line] of lines.entries()) {
    const unwrapped = unwrap(line);
    if (unwrapped === null) continue;
    let programLines = programs.get(unwrapped.program);
    if (programLines === undefined) {
      if (programs.size === MAX_PROGRAMS) continue;
      programLines = [];
      programs.set(unwrapped.program, programLines);
    }
    while (programLines.length < i) programLines.push('');
    programLines.push(unwrapped.text.replace(CONTAINER_TIMESTAMP, ''));
  }
  return [...programs.values()].map((own) => ({ ...toProgramOutput(own), originals: lines }));
}

const stripEscapes = (text: string) =>
  text.includes('\u001B') || text.includes('#033') ? text.replaceAll(ESCAPES, '') : text;

/**
 * Matches terminal escape sequences for colours and window titles. Some system logs write the escape character as
 * `#033`.
 */
// oxlint-disable-next-line no-control-regex
const ESCAPES = /(?:\u001B|#033)(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001B]*(?:\u0007|\u001B\\))/g;

/** The time that container logs add before a line with its own time, or before JSON. */
const CONTAINER_TIMESTAMP =
  /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) (?:std(?:out|err) [FP] )?(?=\{|\d{4}[-/]\d\d|raft\d{4}\/)/;

/** The text that a program wrote, taken from a log collector's line; null if the line is not one. */
type Unwrap = (line: string) => { readonly program: string; readonly text: string } | null;

const stripPrefix =
  (prefix: RegExp): Unwrap =>
  (line) => {
    const found = prefix.exec(line);
    return found && { program: found.groups?.['program'] ?? '', text: line.slice(found[0].length) };
  };

/** journald writes coloured text as a list of bytes. Longer lists are not read. */
const MAX_JOURNAL_BYTES = 10_000;

const COLLECTORS: readonly Unwrap[] = [
  // docker compose
  stripPrefix(/^(?<program>[\w.-]+) +\| ?/),
  // kubectl logs --prefix
  stripPrefix(/^\[(?<program>pod\/[^\]\s]+)\] /),
  // journald: a time, a host, and a program with its process.
  stripPrefix(/^(?:\S+ +){1,5}?(?<program>[\w.-]+ [\w.@/-]+)\[\d+\]: /),
  stripPrefix(/^[A-Z][a-z]{2} [ \d]\d [\d:.]+ (?<program>[\w.-]+ [\w.@/-]+): /),
  stripPrefix(CONTAINER_TIMESTAMP),
  // A log search or stern: a host or pod, before a line with a time and a level.
  stripPrefix(
    /^(?<program>[a-z][\w.-]*(?: [a-z][\w.-]*)?):? +(?=\d{4}[-/]\d\d[-/]\d\d[T ]\S+ +\[[A-Z]+\])/,
  ),
  // t.Log in a test in Go
  stripPrefix(/^\s*\w+\.go:\d+: (?=\{)/),
  // Docker's own files, and journalctl -o json
  (line) => {
    const fields = parseJsonLine(line) ?? {};
    const { log, stream, MESSAGE: message, _HOSTNAME: host, _COMM: name } = fields;
    if (typeof log === 'string' && stream !== undefined) {
      return { program: '', text: stripEscapes(log.trimEnd()) };
    }
    const text = Array.isArray(message)
      ? String.fromCharCode(...(message as number[]).slice(0, MAX_JOURNAL_BYTES))
      : message;
    if (typeof text !== 'string') return null;
    return { program: `${stringifyValue(host)} ${stringifyValue(name)}`, text: stripEscapes(text) };
  },
];

function toProgramOutput(raw: readonly string[]): ProgramOutput {
  const lines = raw.some((line) => OBJECT_START.test(line))
    ? joinMultilineObjects(raw)
    : raw.map((line) => line.trim());
  const first = lines.find((line) => /^[[{]+/.test(line)) ?? '';
  return first.startsWith('[{') || splitObjects(first).length > 1
    ? oneObjectPerLine(lines)
    : { lines };
}

/** A line that only opens an object, as in indented JSON. */
const OBJECT_START = /^(?<indent>[ \t]*)(?:\[[ \t]*)?\{[ \t]*$/;

/** Joins objects that span several lines into their first line. They end at a line with the same indentation. */
function joinMultilineObjects(raw: readonly string[]): string[] {
  const lines = raw.map(() => '');
  const objects = new Map<number, string[]>();
  let open: { readonly indent: string; readonly parts: string[] } | null = null;
  for (const [i, line] of raw.entries()) {
    const indent = OBJECT_START.exec(line)?.groups?.['indent'];
    if (open !== null && (indent?.length ?? Infinity) > open.indent.length) {
      open.parts.push(line.trim());
      if (line.startsWith(`${open.indent}}`)) open = null;
    } else if (indent === undefined) lines[i] = line.trim();
    else {
      open = { indent, parts: [line.trim()] };
      objects.set(i, open.parts);
    }
  }
  return lines.map((line, i) => objects.get(i)?.join(' ') ?? line);
}

/** Splits JSON arrays, and lines with several objects, into one object per line. */
function oneObjectPerLine(lines: readonly string[]): ProgramOutput {
  const items: string[] = [];
  const places: Omit<TraceFileLocation, 'file'>[] = [];
  for (const [i, line] of lines.entries()) {
    const objects = splitObjects(line);
    for (const [at, object] of objects.entries()) {
      items.push(object);
      places.push(objects.length === 1 ? { line: i + 1 } : { line: i + 1, item: at + 1 });
    }
  }
  return { lines: items, places };
}

/** The consecutive objects in a line. Any rest, such as an incomplete object, comes last. */
function splitObjects(line: string): readonly string[] {
  const objects: string[] = [];
  let depth = 0;
  let from = 0;
  for (const { 0: mark, index } of line.matchAll(/"(?:[^"\\]|\\.)*"|[{}]/g)) {
    if (mark === '{') {
      if (depth === 0) from = index;
      depth++;
    } else if (mark === '}' && depth > 0) {
      depth--;
      if (depth === 0) objects.push(line.slice(from, index + 1));
    }
  }
  if (depth > 0) objects.push(line.slice(from));
  return objects.length === 0 ? [line] : objects;
}

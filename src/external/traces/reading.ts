import { atOnce } from '../../core/util/run-to-end.js';
import { ccf } from './parsers/ccf.js';
import { streamsIn } from './clocks.js';
import { clustersIn } from './clusters.js';
import { course } from './parsers/student-logs.js';
import { withCrashes } from './crashes.js';
import { etcdServer } from './parsers/etcd-server.js';
import { etcd } from './parsers/etcd-raft.js';
import { events } from './parsers/event-stream.js';
import { hashicorp } from './parsers/hashicorp.js';
import { withoutShiftedLogs } from './hidden-start.js';
import { joined } from './merge-files.js';
import { Notebook } from './trace-builder.js';
import { own } from './parsers/raftarium.js';
import { renamed, settled } from './renaming.js';
import { sheetsIn } from './split-output.js';
import type { Options, Source } from './source.js';
import type { Detail, RecordedReply, SourceName, Step, Trace } from './trace.js';

/** The supported formats, the most reliably recognized first. */
const SOURCES: readonly Source[] = [own, events, etcd, etcdServer, ccf, hashicorp, course];

/** A file opened by the user. */
export interface TraceFile {
  readonly name: string;
  readonly text: string;
}

/** The reason why a file cannot be used. */
export interface Unreadable {
  readonly file: string;
  readonly why: 'empty' | 'unknown' | 'damaged' | 'unanswered';
}

/** The content of the files, or the reason why there is none. */
export type Reading =
  | { readonly ok: true; readonly trace: Trace }
  | { readonly ok: false; readonly problem: Unreadable };

/** Number of non-empty lines that are searched to recognize the format. */
const HEAD = 2000;

/** Reads the files of one run: a single file, or one for each machine. */
export function readTrace(files: readonly TraceFile[], options: Options = {}): Reading {
  return atOnce(readingTrace(files, options));
}

/** Like `parseTrace`, but yields the progress from 0 to 1 after each line. */
export function* readingTrace(
  files: readonly TraceFile[],
  options: Options = {},
): Generator<number, Reading> {
  const tells = new Set<Detail>();
  const notebooks: Notebook[] = [];
  const sources = new Set<SourceName>();
  for (const [i, { name, text }] of files.entries()) {
    const read: Notebook[] = [];
    const sheets = sheetsIn(text);
    for (const [j, { lines, places }] of sheets.entries()) {
      const source = sourceIn(lines);
      if (source === undefined) continue;
      const place = (line: number) => ({ file: i + 1, ...(places?.[line - 1] ?? { line }) });
      const notebook = new Notebook(notebooks.length + read.length + 1, place, tells);
      let done = 0;
      for (const _ of source.read(lines, notebook, options)) {
        yield (i + (j + done++ / lines.length) / sheets.length) / files.length;
      }
      sources.add(source.name);
      read.push(notebook);
    }
    const why = problemIn(text, read);
    if (why !== null) return { ok: false, problem: { file: name, why } };
    notebooks.push(...read);
  }
  const steps = withCrashes(joined(inSameNames(notebooks).flatMap(streamsIn)));
  return {
    ok: true,
    trace: {
      sources: [...sources],
      recordings: clustersIn(withoutShiftedLogs(steps, tells)),
      lines: notebooks.reduce((sum, { lines }) => sum + lines, 0),
      tells,
      unread: notebooks.flatMap(({ unread }) => unread),
    },
  };
}

function problemIn(text: string, read: readonly Notebook[]): Unreadable['why'] | null {
  if (read.length === 0) return text.trim() === '' ? 'empty' : 'unknown';
  if (read.every(({ steps }) => steps.length === 0)) return 'damaged';
  return read.some(({ steps }) => isUnanswered(steps)) ? 'unanswered' : null;
}

/** The steps of each builder. Server names learned from one file apply to all. */
function inSameNames(notebooks: readonly Notebook[]): readonly (readonly Step[])[] {
  const names = settled(new Map(notebooks.flatMap((notebook) => [...notebook.names])));
  if (names.size === 0) return notebooks.map(({ steps }) => steps);
  return notebooks.map(({ steps }) => steps.map((step) => renamed(step, names)));
}

/** Number of replies after which at least one should be filled in. */
const ENOUGH = 10;

/**
 * True if all replies were recorded before the request was handled, which would make every server look wrong. With
 * terms that are always 0, such replies are correct.
 */
function isUnanswered(steps: readonly Step[]): boolean {
  const answers = steps.flatMap(({ event, reply }) =>
    event === 'request' && reply !== null ? reply : [],
  );
  const hasTerms = steps.some(({ state }) => (state.currentTerm ?? 0) > 0);
  return hasTerms && answers.length >= ENOUGH && answers.every(isBlank);
}

const isBlank = (reply: RecordedReply) =>
  reply.term === 0 &&
  !('success' in reply ? reply.success : 'voteGranted' in reply && reply.voteGranted);

const BEGINNING = 1_000_000;

/** Recognizes traces by their first lines. */
export const isTrace = (text: string): boolean =>
  sheetsIn(text.slice(0, BEGINNING)).some(({ lines }) => sourceIn(lines) !== undefined);

function sourceIn(lines: readonly string[]): Source | undefined {
  const head: string[] = [];
  for (const line of lines) {
    if (line !== '') head.push(line);
    if (head.length === HEAD) break;
  }
  return SOURCES.find(({ isIts }) => head.some(isIts));
}

// @module-tag slow
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { TermLog } from '../../../../src/teaching/log-questions/log-question.js';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';

/* Writes logs in the styles of docs/reference/log-formats.md, and reads them back. */

const letter = (server: number) => 'abcdefg'.charAt(server);
const NAMES: readonly ((server: number) => string)[] = [
  (server) => `S${server + 1}`,
  (server) => `S${server}`,
  (server) => `(${letter(server)})`,
  (server) => letter(server).toUpperCase(),
  (server) => `Server ${server + 1}`,
  (server) => `Follower ${server + 1}`,
  (server) => `log${7 - server}0`,
  (server) => `节点${server + 1}`,
  (server) => ['Ann', 'Bob', 'Cy', 'Di', 'Ed', 'Flo', 'Gus'][server]!,
];
const ENTRIES: readonly ((term: number, index: number) => string)[] = [
  (term) => `${term}`,
  (term) => `t${term}`,
  (term, index) => `${term} x←${index}`,
  (term, index) => `y=${index} ${term}`,
  (term) => `${term}(add)`,
];
const list = (cells: readonly string[], gap: string) => cells.join(gap) || '-';
const ROWS: readonly ((name: string, cells: readonly string[]) => string)[] = [
  (name, cells) => `${name}: ${list(cells, ' ')}`,
  (name, cells) => `- ${name}: ${list(cells, ', ')}`,
  (name, cells) => `* **${name}**：${list(cells, '，')}。`,
  (name, cells) => `${name} = [${list(cells, ', ')}]`,
  (name, cells) => `${name}: {${list(cells, ' ')}}`,
  (name, cells) => `${name}:\n${list(cells, ' ')}`,
  (name, cells) => `${name}\t${list(cells, '\t')}\t`,
  (name, cells) => `"${name}",${list(cells, ',')},`,
  (name, cells) => `${name};${list(cells, ';')}`,
  (name, cells) => `| ${name} | ${list(cells, ' | ')} |`,
  (name, cells) => `${name} & ${list(cells, ' & ')} \\\\ \\hline`,
];
const NOISE = [
  '',
  '---',
  'Question 3',
  'Figure 7: five servers',
  '# my notes',
  'commitIndex: 1',
  'total 3 2 1',
  '1 1 2',
  '1 2 3',
  '7',
  'see page 12',
  'votedFor: S2',
  'Note 1: 2',
  '(1,1) (2,1)',
  '2026-01-05',
  'Answer:',
  'x',
  '???',
  'Name\tTerm\tLog',
];

const term = fc.oneof(fc.integer({ min: 1, max: 4 }), fc.constantFrom(10, 90));
const pastes = fc.record({
  logs: fc.array(fc.array(term, { maxLength: 4 }), { minLength: 3, maxLength: 7 }),
  nameOf: fc.constantFrom(...NAMES),
  entryOf: fc.constantFrom(...ENTRIES),
  rowOf: fc.constantFrom(...ROWS),
  firstIndex: fc.constantFrom(null, 0, 1, 10),
  title: fc.constantFrom([], ['Quiz 2']),
  leader: fc.nat(2),
  lineBreak: fc.constantFrom('\n', '\r\n', '\r', '\u2028'),
});
type Paste = typeof pastes extends fc.Arbitrary<infer Value> ? Value : never;

function linesOf({ logs, nameOf, entryOf, rowOf, firstIndex, title, leader }: Paste): string[] {
  const heading =
    firstIndex === null
      ? []
      : [
          rowOf(
            'index',
            [0, 1, 2, 3].map((i) => `${firstIndex + i}`),
          ),
        ];
  const rows = logs.map((log: TermLog, server) => rowOf(nameOf(server), log.map(entryOf)));
  return [...title, ...heading, ...rows, `leader: ${nameOf(leader)}`];
}

function meaningOf({ logs, leader, nameOf, firstIndex }: Paste) {
  const names = logs.map((_, server) => nameOf(server));
  const isShifted = firstIndex !== null && firstIndex !== 1;
  return { logs, leader, ...(names[0] !== 'S1' && { names }), ...(isShifted && { firstIndex }) };
}

function parseWithoutCommands(text: string) {
  const parsed = parseLogs(text);
  return 'problem' in parsed ? parsed : { ...parsed.question, commands: undefined };
}

const settings = { numRuns: 1000 };

it('parses logs correctly in every style', async () => {
  await fc.assert(
    fc.property(pastes, (paste) => {
      const parsed = parseWithoutCommands(linesOf(paste).join(paste.lineBreak));
      // Names and titles can raise a question, which does not change how the logs are read.
      expect({ ...parsed, unread: undefined }).toEqual(meaningOf(paste));
    }),
    settings,
  );
});

it('parses logs with stray lines and characters correctly, or rejects them', async () => {
  const strayLines = fc.array(fc.tuple(fc.nat(10), fc.constantFrom(...NOISE)), { maxLength: 2 });
  const strayEnds = fc.array(
    fc.tuple(
      fc.nat(10),
      fc.constantFrom(' ', '\u00A0', '\u200B', ' ?', ' …', ' // 2', ' commit=4', ' (ok)'),
    ),
    { maxLength: 1 },
  );
  await fc.assert(
    fc.property(pastes, strayLines, strayEnds, (paste, strays, ends) => {
      const lines = linesOf(paste);
      for (const [at, end] of ends) lines[at % lines.length] += end;
      for (const [at, line] of strays) lines.splice(at, 0, line);
      const parsed = parseWithoutCommands(lines.join(paste.lineBreak));
      if ('problem' in parsed) return;
      // The line that names the leader can be among the unread text.
      const { unread, leader = unread && paste.leader, ...rest } = parsed;
      // A stray heading changes what the columns mean.
      if (unread && lines.includes('Name\tTerm\tLog')) return;
      expect({ ...rest, leader }).toEqual(meaningOf(paste));
    }),
    settings,
  );
});

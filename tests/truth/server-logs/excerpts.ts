/*
 * Cuts excerpts from the logs of two real clusters of etcd 3.4.16, one with pre-vote. Each went through a cut link, an
 * isolated leader, a crash, a shutdown and a total partition. The files keep every line of the Raft library, and those
 * about lost peers.
 */
import { readFileSync } from 'node:fs';
import { RandomPurpose, seededRandom } from '../../../src/core/simulation/random.js';

export const CLUSTERS = ['plain', 'pre-vote'].map((name) =>
  [0, 1, 2].map((i) => readFileSync(new URL(`etcd/${name}-${i}.log`, import.meta.url), 'utf8')),
);

const clockOf = (line: string) => /\d\d:\d\d:\d\d/.exec(line)![0];
const messageOf = (line: string) => line.slice(line.indexOf(': ') + 2);

const PREFIXES: readonly ((line: string, host: number) => string)[] = [
  (line) => line,
  messageOf,
  (line, host) => `May 01 ${clockOf(line)} host${host} etcd[42]: ${messageOf(line)}`,
  (line, host) => `etcd-${host}  | ${line}`,
  (line, host) => `[pod/etcd-${host}/etcd] ${line}`,
  (line) => `2024-05-01T${clockOf(line)}.1Z stderr F ${line}`,
  (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr' }),
  (line) =>
    JSON.stringify({
      ts: `2024-05-01T${clockOf(line)}Z`,
      caller: 'raft.go:1',
      msg: messageOf(line),
    }),
];

/** Returns an excerpt's files, and each server's complete log with the same shift of indexes and terms. */
export function cutExcerpt(seed: number) {
  let draws = 0;
  const below = (n: number) =>
    Math.floor(n * seededRandom(seed, RandomPurpose.loss, draws++, 0, 0));
  const pick = <T>(items: readonly T[]) => items[below(items.length)]!;
  const [indexes, terms] = [pick([0, 2e6, 9e11]), pick([0, 7e6])];
  const complete = pick(CLUSTERS).map((text) =>
    text
      .replaceAll(/(?<=index:? )[1-9]\d*/g, (n) => `${Number(n) + indexes}`)
      .replaceAll(/(?<=term:? )[1-9]\d*/g, (n) => `${Number(n) + terms}`),
  );
  const [prefix, first, omittedPercent, mark] = [
    pick(PREFIXES),
    below(3),
    pick([0, 10, 40]),
    pick([[], ['...']]),
  ];
  const parts = Array.from({ length: pick([1, 1, 2, 3]) }, (_, host) => {
    const all = complete[(first + host) % 3]!.trim().split('\n');
    const from = below(all.length - 30);
    const lines = all.slice(from, from + 30 + below(90)).filter(() => below(100) >= omittedPercent);
    return lines
      .map((line) => prefix(line, host))
      .toSpliced(below(lines.length), below(lines.length / 2), ...mark)
      .join('\n');
  });
  return { complete, files: pick([parts, [parts.join('\n')]]) };
}

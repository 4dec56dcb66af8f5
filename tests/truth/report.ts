import type { Judge } from './judge.js';

/** The results for each kind of sentence, the worst first, with examples. */
export function report({ findings, unknown }: Judge): string {
  const said = findings.reduce((sum, finding) => sum + finding.occurrences, 0);
  const lines = findings
    .toSorted((a, b) => b.failures - a.failures || a.occurrences - b.occurrences)
    .flatMap(({ sentence, occurrences, failures, examples }) => [
      `${failures} of ${occurrences}: ${sentence}`,
      ...examples.map(({ run, event, text }) => `    ${run}, event ${event}: ${text}`),
    ]);
  return [
    `${said} sentences of ${findings.length} kinds`,
    ...lines,
    ...unknown.map((sentence) => `no claim matches: ${sentence}`),
  ].join('\n');
}

import type { ClaimChecker } from './claim-checker.js';

/** The results for each kind of sentence, the worst first, with examples. */
export function formatReport({ results, unmatched }: ClaimChecker): string {
  const total = results.reduce((sum, finding) => sum + finding.occurrences, 0);
  const lines = results
    .toSorted((a, b) => b.failures - a.failures || a.occurrences - b.occurrences)
    .flatMap(({ sentence, occurrences, failures, examples }) => [
      `${failures} of ${occurrences}: ${sentence}`,
      ...examples.map(({ run, event, text }) => `    ${run}, event ${event}: ${text}`),
    ]);
  return [
    `${total} sentences of ${results.length} kinds`,
    ...lines,
    ...unmatched.map((sentence) => `no claim matches: ${sentence}`),
  ].join('\n');
}

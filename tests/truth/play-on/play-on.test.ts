// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { en } from '../../../src/i18n/en/words.js';
import { SEED } from '../../support/seed.js';
import { NON_PROMISES } from './non-promises.js';
import { PROMISE_CHECKS } from './promise-checks.js';
import { scriptedHeadlines, shownHeadlines } from './shown-headlines.js';
import { CANNOT_CHECKS } from './cannot-checks.js';

const RUNS = Number(process.env['RUNS'] ?? 70);

const PROMISING_WORD = /(?<!\{)\b(?:cannot|safe|committed|lost|needs|will)\b/i;

const templates: Readonly<Record<string, string>> = en.facts.texts;

const CHECKS = { ...PROMISE_CHECKS, ...CANNOT_CHECKS };

/** Matches a template's sentence or last clause, with a named group for each placeholder. */
function patternOf(template: string): RegExp {
  const source = template
    .replaceAll(/[.?()]/g, String.raw`\$&`)
    .replaceAll(
      /\{(\w+)(?:\|([^}]*))?\}/g,
      (whole, name: string, forms: string | undefined, at: number, text: string) => {
        if (forms !== undefined) return `(?:${forms})`;
        const value = name === 'node' || name === 'leader' ? String.raw`S\d` : '[^.?]+?';
        return text.indexOf(whole) < at ? value : `(?<${name}>${value})`;
      },
    );
  return new RegExp(`(?<=^|[.?] | and |S\\d (?=learn))${source}`);
}

const promises = Object.entries(CHECKS).map(([key, check]) => ({
  key,
  check,
  pattern: patternOf(templates[key]!),
  tries: 0,
  failures: [] as string[],
}));

// Its length depends on `RUNS`, so it has no time limit.
beforeAll(() => {
  const runs = Array.from({ length: RUNS }, (_, i) => shownHeadlines(SEED * 10_000 + i));
  for (const run of [...runs, scriptedHeadlines()])
    for (const shown of run)
      for (const promise of promises) {
        const match = promise.pattern.exec(shown.text);
        if (match === null) continue;
        const context = shown.text.slice(0, match.index + match[0].length);
        const holds = promise.check({ ...shown, context, values: match.groups ?? {} });
        if (holds !== null) promise.tries++;
        if (holds === false)
          promise.failures.push(
            `seed ${shown.world.seed}, event ${shown.world.events}${shown.wasWiped ? ', after a wipe' : ''}: ${shown.text}`,
          );
      }
  if (process.env['RUNS'] !== undefined)
    console.log(
      promises
        .map(({ key, tries, failures }) => `${key}: ${tries - failures.length} of ${tries}`)
        .join('\n'),
    );
}, 0);

describe('A headline that contains "cannot", "safe", "committed", "lost", "needs" or "will"', () => {
  it('has a check, or a reason why it needs none', () => {
    const unchecked = Object.keys(templates).filter(
      (key) => PROMISING_WORD.test(templates[key]!) && !(key in CHECKS),
    );
    expect(unchecked.toSorted()).toEqual(Object.values(NON_PROMISES).flat().toSorted());
  });

  it('is checked in at least one run', () => {
    expect(promises.filter(({ tries }) => tries === 0).map(({ key }) => key)).toEqual([]);
  });

  it('remains true when the run continues', () => {
    expect(
      promises.flatMap(({ key, failures }) =>
        failures.slice(0, 3).map((text) => `${key}, ${text}`),
      ),
    ).toEqual([]);
  });
});

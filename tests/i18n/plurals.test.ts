import { describe, expect, it } from 'vitest';
import { headlineForMoment } from '../../src/app/diagrams/headline/headline-content.js';
import { formatFactHeadline } from '../../src/app/ui/fact-headline.js';
import { en } from '../../src/i18n/en/words.js';
import { formatPhrase, type PhraseTemplates } from '../../src/i18n/phrases.js';
import { crash, momentsOfMoves, restart, timeOut, write } from '../support/short-runs.js';
import { factPattern, words } from '../support/words.js';

/** Everything that the page counts. */
const COUNTED_NOUNS =
  'actions answers attempts bugs causes characters clients commands commits copies elections entries errors events files lessons lines links logs messages nodes people points problems questions replies requests results runs scenarios seconds servers steps students terms times votes';

const ONE_WITH_PLURAL = new RegExp(
  `\\b1 (?:(?!and )\\w+ )?(?:${COUNTED_NOUNS.replaceAll(' ', '|')})\\b`,
);

/** Texts that are chosen for larger numbers only, or that count something of which there are always several. */
const NEVER_SINGULAR = [
  /\bfacts\.(?:commits|commits-all|lines-edited|newest-entries)$/,
  /\bfacts\.(?:majority-remains|crashed-too|timed-out-repeatedly)$/,
  // Here the 1 stands for a server's name.
  /\bfacts\.(?:steps-down-and|empty-log-is-behind)$/,
  /\bfacts\.(?:nodes|more-votes|needs|replicating|copies|reached)$/,
  /\bfacts\.(?:repeated-.+|requests-came|deleted-.*entries|older-writes-.+)$/,
  /\btop\.bugCount$/,
  /\bvotes\.repeated$/,
  /\blogSheet\.(?:task|votes)$/,
  /\bplayback\.markers\.(?:requests|elections)$/,
  /\blesson\.(?:length|check\.attempts)$/,
  /\btoo-?(?:many|long|far|manyServers)\b/i,
];

/** Names of values that are not numbers. */
const NODE_PLACEHOLDERS = /^(?:node|servers|leader|follower|candidates?|voter|from|to|range)$/;

/** Gives 1 for each number. */
const ones: object = new Proxy(
  {},
  {
    get: (_, name) =>
      typeof name !== 'string' ? () => '1' : NODE_PLACEHOLDERS.test(name) ? 'S1' : 1,
  },
);

const isTextTable = (value: object): value is PhraseTemplates =>
  'grammar' in value && 'texts' in value;

/** All texts in a part of the language files, with 1 for each number. */
function* textsWithCountOne(part: unknown, path: string): Generator<readonly [string, string]> {
  if (typeof part === 'string') {
    yield [path, part];
  } else if (typeof part === 'function') {
    // Values come one by one, as a list, or in an object beside a node.
    for (const [first, others] of [
      [1, 1],
      [['S1'], ['S1']],
      [ones, 'S1'],
    ]) {
      const args = Array.from({ length: 9 }, (_, i) => (i === 0 ? first : others));
      const all = textsReturnedBy(part as (...args: unknown[]) => unknown, args, path);
      if (all.length === 0 || all.some(([, text]) => text.includes('undefined'))) continue;
      yield* all;
      return;
    }
  } else if (typeof part === 'object' && part !== null) {
    if (isTextTable(part)) {
      for (const text of Object.keys(part.texts))
        yield [`${path}.${text}`, formatPhrase(part, { text, values: ones })];
    } else {
      for (const [name, inner] of Object.entries(part))
        yield* textsWithCountOne(inner, `${path}.${name}`);
    }
  }
}

function textsReturnedBy(
  format: (...args: unknown[]) => unknown,
  args: readonly unknown[],
  path: string,
): readonly (readonly [string, string])[] {
  try {
    return [...textsWithCountOne(format(...args), path)];
  } catch {
    // Its values are of another kind.
    return [];
  }
}

describe('A count of one takes a singular noun', () => {
  it('in every English text', () => {
    const all = [...textsWithCountOne(words, '')];
    expect(all.length).toBeGreaterThan(1800);
    const wrong = all.filter(
      ([path, text]) =>
        ONE_WITH_PLURAL.test(text) && !NEVER_SINGULAR.some((item) => item.test(path)),
    );
    expect(wrong.map((item) => item.join(': '))).toEqual([]);
  });

  it('in the headlines of a single node that restarts with an old entry', () => {
    const moves = [timeOut('S1'), write(1), crash('S1'), restart('S1'), timeOut('S1'), write(2)];
    const headlines = [...momentsOfMoves(moves, { nodes: 1 })]
      .flatMap((moment) => [
        headlineForMoment(moment, en, []),
        headlineForMoment(moment, en),
        ...moment.world.event.facts.map((fact) => formatFactHeadline(en.facts, fact, moment)),
      ])
      .map(({ title, why }) => `${title} ${why}`);
    expect(headlines.filter((text) => ONE_WITH_PLURAL.test(text))).toEqual([]);
    expect(headlines.join(' ')).toMatch(factPattern('wins', { votes: 1, clusterSize: 1 }));
  });
});

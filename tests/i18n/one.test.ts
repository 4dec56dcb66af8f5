import { describe, expect, it } from 'vitest';
import { situationOf } from '../../src/teaching/explain/situation.js';
import { en } from '../../src/i18n/en/messages.js';
import { tell, tellSituation } from '../../src/i18n/facts.js';
import { inWords, type Texts } from '../../src/i18n/texts.js';
import type { Command } from '../../src/core/simulation/command.js';
import { Run } from '../support/run.js';
import { caption, words } from '../support/words.js';

/** Everything that the page counts. */
const COUNTED =
  'actions answers attempts bugs causes characters clients commands commits copies elections entries errors events files lessons lines links logs messages nodes people points problems questions replies requests results runs scenarios seconds servers steps students terms times votes';

const PLURAL = new RegExp(`\\b1 (?:(?!and )\\w+ )?(?:${COUNTED.replaceAll(' ', '|')})\\b`);

/** Texts that are chosen for larger numbers only, or that count something of which there are always several. */
const FOR_SEVERAL = [
  /\bfacts\.(?:commits|commits-all|lines-edited|newest-entries)$/,
  /\bfacts\.(?:nodes|split|no-winner|needs|replicating|copies|hearers)$/,
  /\bgreeting\.now\./,
  /\btop\.bugCount$/,
  /\bsafety\.hold$/,
  /\.(?:invitation|teaching)\.text$/,
  /\blesson\.check\.attempts$/,
  /\btoo-?(?:many|long|far|manyServers)\b/i,
];

/** Names of values that are not numbers. */
const NAMES = /^(?:node|leader|follower|candidates?|voter|from|to|range)$/;

/** Gives 1 for each number. */
const ones: object = new Proxy(
  {},
  { get: (_, name) => (typeof name !== 'string' ? () => '1' : NAMES.test(name) ? 'S1' : 1) },
);

const isTexts = (value: object): value is Texts => 'grammar' in value && 'texts' in value;

/** All texts in a part of the language files, with 1 for each number. */
function* ofOne(part: unknown, path: string): Generator<readonly [string, string]> {
  if (typeof part === 'string') {
    yield [path, part];
  } else if (typeof part === 'function') {
    // Values come one by one, as a list, or in an object beside a node.
    for (const [first, others] of [
      [1, 1],
      [['S1'], ['S1']],
      [ones, 'S1'],
    ]) {
      const given = Array.from({ length: 9 }, (_, i) => (i === 0 ? first : others));
      const all = saidOf(part as (...given: unknown[]) => unknown, given, path);
      if (all.length === 0 || all.some(([, text]) => text.includes('undefined'))) continue;
      yield* all;
      return;
    }
  } else if (typeof part === 'object' && part !== null) {
    if (isTexts(part)) {
      for (const text of Object.keys(part.texts))
        yield [`${path}.${text}`, inWords(part, { text, values: ones })];
    } else {
      for (const [name, inner] of Object.entries(part)) yield* ofOne(inner, `${path}.${name}`);
    }
  }
}

function saidOf(
  say: (...given: unknown[]) => unknown,
  given: readonly unknown[],
  path: string,
): readonly (readonly [string, string])[] {
  try {
    return [...ofOne(say(...given), path)];
  } catch {
    // Its values are of another kind.
    return [];
  }
}

describe('A count of one takes a singular noun', () => {
  it('in every English text', () => {
    const all = [...ofOne(words, '')];
    expect(all.length).toBeGreaterThan(1800);
    const wrong = all.filter(
      ([path, text]) => PLURAL.test(text) && !FOR_SEVERAL.some((one) => one.test(path)),
    );
    expect(wrong.map((one) => one.join(': '))).toEqual([]);
  });

  it('in the headlines of a single node that restarts with an old entry', () => {
    const run = new Run({ seed: 1, nodes: 1 });
    const said = new Set<string>();
    const listen = () => {
      const situation = tellSituation(
        en.facts,
        situationOf(run.world, () => false),
      );
      for (const { title, why } of [
        situation,
        ...run.world.event.facts.map((fact) => tell(en.facts, fact)),
      ])
        said.add(`${title} ${why}`);
    };
    const until = (time: number) => {
      while (run.world.time < time) {
        run.next();
        listen();
      }
    };
    const act = (command: Command) => {
      run.do(command);
      listen();
    };
    until(400);
    act({ do: 'request', to: 'S1', command: 'SET x = 1' });
    act({ do: 'kill', node: 'S1' });
    act({ do: 'restart', node: 'S1' });
    until(1000);
    act({ do: 'request', to: 'S1', command: 'SET x = 2' });
    expect([...said].filter((text) => PLURAL.test(text))).toEqual([]);
    expect([...said].join(' ')).toMatch(caption('wins', { votes: 1, clusterSize: 1 }));
  });
});

// @module-tag slow
/* Checks the commands in the headlines of random runs. It recognizes them by keys that no sentence uses as words. */
import { beforeAll, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { splitTextAtObjectNames, type TextPiece } from '../../src/app/ui/split-into-names.js';
import type { Moment } from '../../src/core/history/moment.js';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { createRandom } from './runs.js';

const KEYS = ['zq', 'zq/a.b', 'zq(é)', '城市', '城市2'];
const VALUES = ['7', '北京', 'a@b.org', '$5.', 'S2'];
const ANY_KEY = /zq|城市/;

interface ShownHeadline {
  readonly pieces: readonly TextPiece[];
  readonly why: string;
  readonly moment: Moment;
  /** The commands sent so far. */
  readonly sent: readonly string[];
}

/** Sends every kind of command to leaders, followers and crashed servers, and yields the headlines of each event. */
function* headlinesOfRandomRuns(): Generator<ShownHeadline> {
  for (let seed = 1; seed <= 12; seed++) {
    const { pick, chance } = createRandom(seed);
    const page = createRaftarium(
      { seed, capabilities: ['no-op', 'read-index', 'check-quorum', 'lease-reads'] },
      returningVisitorPreferences,
    );
    const sent: string[] = [];
    for (let event = 0; event < 300; event++) {
      const [key, node] = [pick(KEYS), pick(['S1', 'S2', 'S3'])];
      if (chance(0.06)) {
        const writes = [`SET ${key} = ${pick(VALUES)}`, `ADD ${key} -1`, `DEL ${key}`];
        const command = chance(0.5) ? `GET ${key}` : pick(writes);
        const read = pick(['index', 'lease', 'local', 'log'] as const);
        sent.push(command);
        page.dispatch({ do: 'request', to: pick(['leader', node]), command, read });
      } else if (chance(0.015)) page.dispatch({ do: 'partition', groups: [[node]] });
      else if (chance(0.02)) page.dispatch({ do: pick(['kill', 'restart', 'restart']), node });
      else if (chance(0.025)) page.dispatch({ do: 'heal-all' });
      else page.stepEvent();
      const state = page.store.getState();
      for (const words of [en, zh])
        for (const playing of [false, true]) {
          const { title, why = '' } = currentHeadline({ ...state, playing }, words);
          const { moment } = state;
          yield { pieces: splitTextAtObjectNames(title, moment), why, moment, sent };
        }
    }
  }
}

let headlines: readonly ShownHeadline[] = [];

beforeAll(() => {
  headlines = [...headlinesOfRandomRuns()];
}, 120_000);

const longFormOf = (text: string): string =>
  text.replace(/^(\S+) \+= /, 'ADD $1 ').replace(/^(\S+ = )/, 'SET $1');

const isCommand = ({ object }: TextPiece): boolean => object?.name.kind === 'entry';

it('A title marks each command as a whole, without quotation marks', () => {
  const verbs = new Set<string>();
  for (const { pieces, sent } of headlines) {
    const words = pieces.map((piece) => (isCommand(piece) ? '[]' : piece.text)).join('');
    expect(words).not.toMatch(ANY_KEY);
    expect(words).not.toMatch(/“\[\]/);
    for (const { text } of pieces.filter(isCommand)) {
      expect(sent).toContain(longFormOf(text));
      verbs.add(longFormOf(text).slice(0, 3));
    }
  }
  expect([...verbs].toSorted()).toEqual(['ADD', 'DEL', 'GET', 'SET']);
});

it('A command looks like a log entry only if a log has it in that term', () => {
  for (const { pieces, moment } of headlines) {
    const entries = moment.world.servers.flatMap(({ node }) => [...node.log]);
    const asEntries = pieces.filter((piece) => isCommand(piece) && piece.object?.term !== null);
    for (const { text, object } of asEntries) {
      expect(entries).toContainEqual(
        expect.objectContaining({ command: longFormOf(text), term: object?.term }),
      );
    }
  }
});

it('Plain text names a key only as part of a command', () => {
  const command = /(?:GET|DEL|ADD) “?(?:zq|城市)|(?:zq|城市)\S* \+?= /g;
  for (const { why } of headlines) expect(why.replaceAll(command, '')).not.toMatch(ANY_KEY);
});

it('A read without an entry does not look like an earlier read that is committed', () => {
  const page = createRaftarium(
    { seed: 1, capabilities: ['no-op', 'read-index'] },
    returningVisitorPreferences,
  );
  const states = (['log', 'index'] as const).map((read) => {
    for (let i = 0; i < 40; i++) page.stepEvent();
    page.dispatch({ do: 'request', to: 'leader', command: 'GET zq', read });
    return splitTextAtObjectNames('GET zq', page.store.getState().moment)[0]?.object?.state;
  });
  expect(states).toEqual(['stored', null]);
});

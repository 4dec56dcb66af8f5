// @module-tag slow
import { expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { subjectOf } from '../../src/app/diagrams/subject/subject.js';
import { en } from '../../src/i18n/en/words.js';
import { improvise } from '../support/improvisations.js';

it.each([3, 5])(
  'Every write that a headline names is discussed in the logs of %i servers',
  (nodes) => {
    const [named, missed] = [new Set<string>(), new Set<string>()];
    for (let seed = 1; seed <= 8; seed++)
      for (const { now, state } of improvise({ seed, nodes })) {
        if (now % 500 !== 0) continue;
        const { title, why = '' } = currentHeadline(state, en);
        const logs = state.moment.world.servers.map(({ node }) => node.log.slice(1));
        for (const [write] of `${title} ${why}`.matchAll(/\w+ = \w+/g)) {
          const indexes = logs.flatMap((log) =>
            log.flatMap(({ command }, i) => (command === `SET ${write}` ? i + 1 : [])),
          );
          if (indexes.length === 0) continue;
          named.add(title);
          if (!subjectOf(state).discussed.some((index) => indexes.includes(index)))
            missed.add(`${write}: ${title} ${why}`);
        }
      }
    expect(named.size).toBeGreaterThan(10);
    expect([...missed]).toEqual([]);
  },
);

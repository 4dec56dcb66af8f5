import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { BUG_EDITS, type BugName } from '../../src/core/edits/bugs.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { runSetupOfRepro } from '../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../src/teaching/bug-lab/repros.js';
import { returningVisitorPreferences } from '../support/preferences.js';

const EDITED: Origin = { seed: 1, edits: { majority: '⌊n / 2⌋', 'disk-vote': 'null' } };

function openPaused(origin: Origin): Raftarium {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  raftarium.showCounterexample(origin);
  raftarium.pause();
  return raftarium;
}

describe.each([
  ['English', en],
  ['Chinese', zh],
])('The headline of a counterexample in %s', (_, words) => {
  const { howToGoOn } = words.counterexample;
  function textOf({ store }: Raftarium): string {
    const { title, why } = currentHeadline(store.getState(), words);
    return `${title} ${why}`;
  }

  it('names the bug that every server then has, and says how to go on', { tags: 'slow' }, () => {
    for (const bug of Object.keys(BUG_EDITS) as BugName[]) {
      const raftarium = openPaused(runSetupOfRepro(bug, BUG_REPROS[bug]));
      const text = textOf(raftarium);
      raftarium.seekBy(1);
      const { servers, oddities } = raftarium.store.getState().moment.world;
      for (const { id } of servers) expect(text).toContain(words.bugNames[oddities.mistakes[id]!]);
      expect(text).toContain(howToGoOn);
    }
  });

  it('quotes every edited rule, and says how to go on', () => {
    const text = textOf(openPaused(EDITED));
    expect(text).toContain('votes or copies needed: ⌊n / 2⌋');
    expect(text).toContain('after a crash: votedFor ← null');
    expect(text).toContain(howToGoOn);
  });

  it('does not ask for Play while the run plays, or after it has moved on', () => {
    const raftarium = openPaused(EDITED);
    raftarium.play();
    expect(textOf(raftarium)).not.toContain(howToGoOn);
    raftarium.pause();
    raftarium.seekBy(400);
    expect(textOf(raftarium)).not.toContain(howToGoOn);
  });

  it('is not shown for the user’s own run with the same edits', () => {
    const raftarium = createRaftarium(EDITED, returningVisitorPreferences);
    raftarium.pause();
    expect(textOf(raftarium)).not.toContain(howToGoOn);
  });
});

import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { suggestedAction } from '../../src/app/features/controls/actions/action-bar-actions.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findAllLeaders, findServer, type World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import {
  actionPattern,
  openingPattern,
  outcomePattern,
  sideEffectPattern,
  situationPattern,
} from '../support/words.js';

const FRAME_MS = 100;

type Check = (world: World, id: string) => boolean;

const nodeIn = (world: World, id: string) => findServer(world, id)?.node;
const leads: Check = (world, id) => nodeIn(world, id)?.leadership != null;
const hasNoLeader: Check = (world) => findAllLeaders(world).length === 0;

/** Sentences that the picture could contradict. Each check gets the first server in its sentence. */
const CHECKS: readonly (readonly [RegExp, Check])[] = [
  [situationPattern('leaderless'), hasNoLeader],
  [actionPattern('no-leader-took', { count: 1 }), hasNoLeader],
  [situationPattern('is-leading'), leads],
  [outcomePattern('write-committed'), leads],
  [outcomePattern('took-over'), leads],
  [openingPattern('can-commit-it', { count: 1 }), leads],
];

/** Plays a run for some real time, checks the headline in every frame, and returns the texts in order. */
function watch(raftarium: Raftarium, realMs: number): readonly string[] {
  const texts: string[] = [];
  for (let now = 0; now < realMs; now += FRAME_MS) {
    raftarium.play();
    const { title, why = '' } = currentHeadline(raftarium.store.getState(), en);
    const text = `${title} ${why}`;
    const { world } = raftarium.visiblePlayhead().moment;
    for (const [pattern, holds] of CHECKS) {
      const sentence = pattern.exec(title)?.[0] ?? pattern.exec(why)?.[0];
      if (sentence === undefined) continue;
      const id = /S\d/.exec(sentence)?.[0] ?? '';
      if (!holds(world, id)) throw new Error(`False at ${world.time} ms: ${text}`);
    }
    if (text !== texts.at(-1)) texts.push(text);
    raftarium.tick(FRAME_MS, (clock += FRAME_MS));
  }
  return texts;
}

/** The time of the frames in ms, which must never go back. */
let clock = 0;

function openingRunAt(time: number): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  raftarium.seekBy(time);
  watch(raftarium, FRAME_MS);
  return raftarium;
}

/** The headline that rests on the screen 45 seconds after some actions. */
function restAfter(raftarium: Raftarium, ...commands: readonly SimulationCommand[]): string {
  for (const command of commands) raftarium.dispatch(command);
  const last = watch(raftarium, 45_000).at(-1) ?? '';
  expect(watch(raftarium, 10_000)).toEqual([last]);
  return last;
}

const crash = (node: string) => ({ do: 'kill', node }) as const;
const timeOut = (node: string) => ({ do: 'time-out', node }) as const;
const write = { do: 'request', to: 'leader', command: 'SET z = 3' } as const;
const isolateLeader = { do: 'partition', groups: [['S3'], ['S1', 'S2']] } as const;
const kept = outcomePattern('committed-kept');

describe('The headline of a playing run', () => {
  it.each(['with-snapshots', 'leader-crash', 'partition'] as const)(
    'matches the diagrams in every frame of the scenario %s',
    { tags: 'slow' },
    (name) => {
      const raftarium = createRaftarium(loadScenario(name).run.origin, returningVisitorPreferences);
      expect(watch(raftarium, 40_000).length).toBeGreaterThan(3);
    },
  );

  it.each([920, 1000, 1500, 2400])(
    'says that no committed entry was lost after a crash at %i ms',
    { tags: 'slow' },
    (time) => {
      expect(restAfter(openingRunAt(time), crash('S3'))).toMatch(kept);
    },
  );

  it(
    'says that a write on a majority survived, although nobody knows of its commit',
    { tags: 'slow' },
    () => {
      const raftarium = openingRunAt(862);
      const text = restAfter(raftarium, crash('S3'));
      expect(text).toMatch(outcomePattern('write-unnoticed', { command: 'y = 2' }));
      expect(text).toMatch(outcomePattern('was-on-majority'));
      expect(suggestedAction(raftarium.store.getState())).toBe('send');
      restAfter(raftarium, { do: 'restart', node: 'S3' });
      expect(restAfter(raftarium, write)).toMatch(outcomePattern('write-committed'));
      expect(nodeIn(raftarium.playhead().moment.world, 'S3')?.commitIndex).toBe(3);
      expect(suggestedAction(raftarium.store.getState())).toBeNull();
    },
  );

  it.each([
    ['S1', 'client-unaware'],
    ['S4', 'older-write-lost'],
  ] as const)(
    'says what happens to an entry on two of five servers after %s wins',
    { tags: 'slow' },
    (winner, text) => {
      const raftarium = createRaftarium({ seed: 1, nodes: 5 }, returningVisitorPreferences);
      for (const commands of [
        [timeOut('S3')],
        [{ do: 'partition', groups: [['S1', 'S3']] }, write],
        [crash('S3'), { do: 'heal-all' }, timeOut(winner)],
      ] as const) {
        raftarium.dispatchAll(commands);
        raftarium.seekBy(60);
      }
      raftarium.seekBy(200);
      raftarium.dispatch({ ...write, command: 'SET z = 4' });
      expect(watch(raftarium, 30_000).at(-1)).toMatch(
        sideEffectPattern(text, { command: 'z = 3' }),
      );
    },
  );

  it('does not call an entry safe after a server that confirmed it was wiped', () => {
    const raftarium = openingRunAt(1000);
    raftarium.dispatchAll([crash('S1'), write]);
    while (nodeIn(raftarium.playhead().moment.world, 'S2')?.log.length !== 3) raftarium.seekBy(1);
    raftarium.dispatchAll([
      { do: 'wipe', node: 'S2' },
      { do: 'restart', node: 'S2' },
    ]);
    const text = watch(raftarium, 8000).find((one) => outcomePattern('write-committed').test(one));
    expect(text).not.toMatch(outcomePattern('write-is-safe', { count: 1 }));
  });

  it(
    'names the crash of a leader that was elected thousands of facts ago',
    { tags: 'slow' },
    () => {
      const raftarium = openingRunAt(1000);
      raftarium.dispatch({ do: 'stream', to: 'leader', every: 20 });
      while (raftarium.playhead().moment.feed.length < 2500) raftarium.seekBy(500);
      raftarium.dispatch(crash('S3'));
      expect(watch(raftarium, 100)[0]).toMatch(
        actionPattern('user-killed-leader', { nodes: 'S3' }),
      );
    },
  );

  it('keeps showing the outcome of a crash, a request and a restart', { tags: 'slow' }, () => {
    const raftarium = openingRunAt(1000);
    expect(restAfter(raftarium, crash('S1'))).toMatch(
      outcomePattern('still-leads', { leader: 'S3' }),
    );
    expect(restAfter(raftarium, write)).toMatch(
      outcomePattern('write-committed', { command: 'z = 3' }),
    );
    expect(restAfter(raftarium, { do: 'restart', node: 'S1' })).toMatch(
      outcomePattern('have-stored-missing', { caughtUp: 'S1', count: 1 }),
    );
  });

  it('says what became of a write to a leader that was cut off', { tags: 'slow' }, () => {
    const raftarium = openingRunAt(1000);
    const dropped = outcomePattern('old-leader-has-write', {
      command: 'z = 3',
    });
    const text = restAfter(raftarium, isolateLeader, write);
    expect(text).toMatch(outcomePattern('committed-kept'));
    expect(text).toMatch(dropped);
    const healed = restAfter(raftarium, { do: 'heal-all' });
    expect(healed).toMatch(sideEffectPattern('gave-way', { node: 'S3' }));
    expect(restAfter(raftarium, { ...write, command: 'SET z = 4' })).toMatch(
      sideEffectPattern('older-write-lost', { command: 'z = 3' }),
    );
  });

  it('says what the cluster waits for while elections cannot succeed', { tags: 'slow' }, () => {
    expect(restAfter(openingRunAt(1000), crash('S3'), crash('S1'))).toMatch(
      actionPattern('too-few-run'),
    );
    const cut = { do: 'partition', groups: [['S1'], ['S2', 'S3']] } as const;
    expect(restAfter(openingRunAt(1000), crash('S3'), cut)).toMatch(
      actionPattern('majority-not-connected'),
    );
  });

  it(
    'does not claim that nothing was lost after wiped disks lost an entry',
    { tags: 'slow' },
    () => {
      const raftarium = openingRunAt(1000);
      raftarium.dispatch(crash('S3'));
      for (const node of ['S1', 'S2']) {
        raftarium.dispatch({ do: 'wipe', node });
        raftarium.dispatch({ do: 'restart', node });
      }
      const texts = watch(raftarium, 60_000);
      expect(raftarium.playhead().moment.safety.leaders.length).toBeGreaterThan(1);
      expect(texts).not.toContainEqual(expect.stringMatching(kept));
    },
  );

  it('names a split vote while a server is down', () => {
    const raftarium = openingRunAt(1000);
    raftarium.dispatch(crash('S3'));
    for (const node of ['S1', 'S2']) raftarium.dispatch({ do: 'time-out', node });
    expect(watch(raftarium, 9000).at(-1)).toMatch(
      outcomePattern('split-without', { absent: 'S3', term: 2 }),
    );
  });
});

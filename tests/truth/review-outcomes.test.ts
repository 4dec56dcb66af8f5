/* Checks what Story, Votes and Space-time say about outcomes, against the servers' states and their replies. */
import { describe, expect, it } from 'vitest';
import { findUnseenWin } from '../../src/app/diagrams/log/vote-outcomes.js';
import { laneEventLabel } from '../../src/app/diagrams/space-time/diagram-words.js';
import { createWorld, type World } from '../../src/core/simulation/world.js';
import { enSpaceTime } from '../../src/i18n/en/space-time.js';
import { enStory } from '../../src/i18n/en/story.js';
import { en } from '../../src/i18n/en/words.js';
import { formatStoryOutcome } from '../../src/i18n/format-story-outcome.js';
import { collectSpaceTimeData } from '../../src/teaching/explain/space-time-data.js';
import { mainEventsOf, NO_MAIN_EVENTS } from '../../src/teaching/story/main-events.js';
import { STORY_LIMITS } from '../../src/teaching/story/merge-events.js';
import { withOutcomeRows } from '../../src/teaching/story/outcome-rows.js';
import { crash, heal, isolate, restart, timeOut, write } from '../support/short-runs.js';
import { giveTalk, partitionTalk, type Talk } from '../support/talks.js';

/** Plays a run of five servers that S1 leads at first. The actions in a list happen at the same time. */
function review(...steps: readonly Talk['actions'][]) {
  const page = giveTalk({ origin: partitionTalk().origin, actions: [] }, 300);
  const worlds = steps.map((actions) => {
    for (const action of actions) page.dispatch(action);
    const { world } = page.playhead().moment;
    page.seekBy(900);
    return world;
  });
  const { feed, record, world } = page.branch().tip;
  const rows = withOutcomeRows(
    mainEventsOf(feed, NO_MAIN_EVENTS, STORY_LIMITS).items,
    record.outcomes,
  );
  const story = rows.flatMap((row) =>
    'fact' in row ? [] : Object.values(formatStoryOutcome(row, enStory, en.facts)).join(': '),
  );
  const { events } = collectSpaceTimeData(page.run(), page.branch(), 0, Math.floor(world.time));
  const lanes = events.map(
    (event) => `${event.node} ${laneEventLabel(event, { ...en, spaceTime: enSpaceTime })}`,
  );
  return { worlds: [...worlds, world], rows, story, lanes };
}

const nodeOf = (world: World | undefined, id: string) =>
  world!.servers.find((server) => server.id === id)!.node;
const commandsOf = (world: World | undefined, id: string) =>
  nodeOf(world, id)
    .log.slice(1)
    .map(({ command }) => command);

describe('Story and Space-time', { tags: 'slow' }, () => {
  it('name the servers whose logs were ahead of a candidate’s', () => {
    const { worlds, story, lanes } = review(
      [crash('S2'), crash('S3'), write(2)],
      [crash('S1'), restart('S2'), restart('S3'), timeOut('S2')],
    );
    const ahead = ['S3', 'S4', 'S5'].filter(
      (id) => nodeOf(worlds[1], 'S2').log.length < nodeOf(worlds[1], id).log.length,
    );
    expect(story[0]).toContain(
      `S2 has not won term 2: ${ahead.join(' and ')} refused, because S2’s log was less up to date`,
    );
    expect(lanes.filter((text) => text.includes('S2’s log')).toSorted()).toEqual(
      ahead.map((id) => `${id} refuses: S2’s log is behind`),
    );
    expect(lanes).toContain('S2 gets too few votes');
  });

  it('name the candidates of a split vote', () => {
    const rivals = ['S2', 'S3', 'S4'];
    const { worlds, story, lanes } = review([crash('S1'), ...rivals.map(timeOut)]);
    expect(rivals.map((id) => nodeOf(worlds[0], id).votedFor)).toEqual(rivals);
    expect(story).toEqual([
      'Term 2 has a split vote without S1: S2 got one vote, S3 got one vote and S4 got two votes',
    ]);
    expect(lanes).toEqual(expect.arrayContaining(rivals.map((id) => `${id} splits the vote`)));
  });

  it('follow writes in a minority until they are deleted, with one row for each outcome', () => {
    const { worlds, rows, story, lanes } = review(
      [isolate('S1', 'S2'), write(2, 'S1'), write(3, 'S1')],
      [write(4)],
      [heal],
    );
    const leader = worlds[3]!.servers.find(({ node }) => node.leadership !== null)!.id;
    for (const id of ['S1', 'S2']) {
      expect(commandsOf(worlds[2], id)).toEqual(['SET x = 2', 'SET x = 3']);
      expect(commandsOf(worlds[3], id)).toEqual(['SET x = 4']);
    }
    expect(story.filter((text) => !text.includes('term'))).toEqual([
      'S1 cannot commit x = 2 and x = 3 for now: it cannot reach a majority',
      `x = 2 and x = 3 are lost: ${leader} has committed a conflicting entry`,
      `S1 and S2 have caught up with ${leader}: S1 and S2 deleted entries 1 to 2, which conflicted with the leader’s log`,
    ]);
    expect(rows.filter((row) => 'fact' in row && row.fact.kind === 'entries-deleted')).toEqual([]);
    expect(lanes).toContain('S1 has no majority for x = 2');
    expect(lanes).toContain(`${leader} rules out 2 writes: they are lost`);
  });

  it('say which of two equal commands is lost', () => {
    const { worlds, lanes } = review([isolate('S1', 'S2'), write(2, 'S1')], [write(2)]);
    const [lost, kept] = ['S1', 'S3'].map((id) => nodeOf(worlds[2], id).log.at(1));
    expect(lost!.command).toBe(kept!.command);
    expect(lanes.join()).toContain(`rules out x = 2 from term ${lost!.term}: it is lost`);
  });

  it('give one reason for a series of elections without a majority', () => {
    const { story } = review([isolate('S2')]);
    expect(story).toEqual(['S2 cannot win term 2 for now: S2 cannot reach a majority']);
  });
});

const disk = (votedFor: string | null, ...terms: number[]) => ({
  currentTerm: terms.at(-1)!,
  votedFor,
  log: terms.map((term) => ({ term, command: 'SET x = 1' })),
});

it('Votes finds the terms that were won before the run began', () => {
  const disks = [disk('S1', 1, 3), disk('S1', 1, 3), disk(null, 1)];
  const world = createWorld({ seed: 1, nodes: 3, disks });
  expect([1, 2, 3, 4].map((term) => findUnseenWin(world, term))).toEqual([
    { leader: null },
    null,
    { leader: 'S1' },
    null,
  ]);
});

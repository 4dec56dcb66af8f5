import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { currentEpisode } from '../../../src/app/store/state/current-episode.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { findLeader, type Origin } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import type { OpenQuestion } from '../../../src/teaching/episodes/open-question.js';
import { EXAMPLE_LOGS } from '../../../src/teaching/log-questions/example-logs.js';
import type { LogQuestion } from '../../../src/teaching/log-questions/log-question.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { continuedOrigin, logsFromDigits } from '../../support/continued-logs.js';
import { EPISODE_RUNS, startEpisode, type EpisodeRun } from '../../support/episode-runs.js';
import { FRAME_MS } from '../../support/improvisations.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const open = (origin: Origin): Raftarium => createRaftarium(origin, returningVisitorPreferences);
const start = (run: EpisodeRun): Raftarium => startEpisode(run, en).raftarium;
const continued = (logs: string, rest: Partial<LogQuestion> = {}): Raftarium =>
  open(continuedOrigin({ logs: logsFromDigits(logs), leader: 0, ...rest }));
const send = (command: string) => ({ do: 'request', to: 'leader', command }) as const;

function textOf(page: Raftarium): string {
  const { title, why = '' } = currentHeadline(page.store.getState(), en);
  return `${title} / ${why}`;
}

/** Returns the headline of the playing run, this many ms later. */
function textAfter(page: Raftarium, ms: number): string {
  page.seekBy(ms);
  page.play();
  return textOf(page);
}

function stepTo(page: Raftarium, target: 'committed' | 'election-started'): string {
  page.pause();
  for (let press = 0; press < 100; press++) {
    page.stepOver(1);
    if (page.playhead().moment.world.event.facts.some(({ kind }) => kind === target)) break;
  }
  return textOf(page);
}

/** These openings describe a state that may have no end. */
type Question = Exclude<
  OpenQuestion['kind'],
  'failing-elections' | 'leader-cycle' | 'random-faults'
>;

/** For each kind of question: runs, each with a pattern for the question and the headline that follows it. */
const DIALOGUES: Record<Question, readonly (readonly [() => Raftarium, RegExp])[]> = {
  election: [[() => start(EPISODE_RUNS.election), /Who takes over\?.*\nS\d took over/]],
  handover: [[() => start(EPISODE_RUNS.handover), /Can (S\d) take over\?.*\n\1 took over/]],
  'outdated-leader': [
    [
      () => continued('1|1|', { currentTerms: [1, 1, 3] }),
      /Can S1 stay leader\?.*S3 is already in term 3.*\n.*S1 saw a higher term, and stepped down/,
    ],
  ],
  write: [
    [
      () => start(EPISODE_RUNS.write),
      /sent (x = 5)\. Can (S\d) commit it\?.*\n\2 has committed \1/,
    ],
    [() => continued('12|1|1'), /^Can S1 commit (entry 2)\?.*\nS1 has committed \1/],
    [
      () => continued('12|1|1', { crashed: [2] }),
      /^Can S1 commit (entry 2)\?.*\nS1 has committed \1/,
    ],
  ],
  read: [
    [
      () => start(EPISODE_RUNS['read through the log']),
      /GET x\. Can S\d answer\?.*\nGET x (returned|found)/,
    ],
    [
      () => start(EPISODE_RUNS['read with ReadIndex']),
      /GET x\. Can S\d answer\?.*\nGET x (returned|found)/,
    ],
  ],
  'no-op': [
    [
      () => start(EPISODE_RUNS['election with a no-op']),
      /(S\d) won\. Can it commit its no-op\?.*\n\1 took over, and has committed its no-op/,
    ],
  ],
  membership: [
    [
      () => start(EPISODE_RUNS['joint change']),
      /change began\. Can S\d commit it\?.*\nThe change is committed/,
    ],
  ],
  repair: [
    [
      () => start(EPISODE_RUNS['catching up']),
      /restarted (S\d)\. Can it catch up\?.*\n\1 has caught up/,
    ],
  ],
};

/** Plays until a question of this kind is over, and returns its last headline and the next one. */
function dialogueOf(page: Raftarium, kind: string): string {
  let question = '';
  page.play();
  for (let now = FRAME_MS; now < 60_000; now += FRAME_MS) {
    const { episode } = currentEpisode(page.store.getState());
    if (episode.phase === 'open' && episode.opening.kind === kind) question = textOf(page);
    else if (question !== '') break;
    page.tick(FRAME_MS, now);
  }
  return `${question}\n${textOf(page)}`;
}

describe.each([true, false])(
  'A headline’s question (cells show commands: %s)',
  { tags: 'slow' },
  (cellsShowCommands) => {
    it.each(Object.entries(DIALOGUES))('is followed by a matching answer: %s', (kind, runs) => {
      for (const [openRun, pattern] of runs) {
        const page = openRun();
        page.store.setState({ cellsShowCommands });
        expect(dialogueOf(page, kind)).toMatch(pattern);
      }
    });
  },
);

describe('A run that starts from given logs', () => {
  it('opens with a headline about the leader when a server is down from the start', () => {
    const page = continued('12|1|1', { crashed: [2] });
    page.stepEvent();
    expect(page.playhead().moment.world.servers[2]?.status).toBe('down');
    expect(textOf(page)).toMatch(/^S1 needs 2 of 3/);
  });

  it('says that the leader of Figure 7 is repairing the logs', { tags: 'slow' }, () => {
    expect(textOf(open(continuedOrigin(EXAMPLE_LOGS['figure-7'])))).toMatch(
      /but the logs differ\. \/ S1 is bringing/,
    );
  });
});

function stuckWrite(): Raftarium {
  return start({
    actions: [{ do: 'kill', node: 'S1' }, { do: 'kill', node: 'S2' }, send('SET x = 13')],
  });
}

describe('A client that gives up', () => {
  it('is in the Story, while the headline says why its write is stuck', () => {
    const page = stuckWrite();
    expect(textAfter(page, 1010)).toContain('S3 stored it, but cannot commit without a majority.');
    expect(mainEventsOf(page.playhead().moment.feed).items.at(-1)?.fact.kind).toBe(
      'client-answered',
    );
  });

  it.each([
    [1010, true],
    [500, false],
  ])('is described as unaware of a commit after %i ms: %s', (ms, isUnaware) => {
    const page = stuckWrite();
    page.seekBy(ms);
    page.dispatch({ do: 'restart', node: 'S1' });
    for (const text of [stepTo(page, 'committed'), textAfter(page, 300)])
      expect(text.includes('x = 13 has taken effect, although its client')).toBe(isUnaware);
  });
});

/** Crashes the leader once a follower has stored the write, and returns the headlines about its second commit. */
function retry(command: string, origin: Partial<Origin> = {}, isConfirmed = false): string[] {
  const request = { ...send(command), ...(origin.capabilities && { client: 'C1', sequence: 1 }) };
  const page = start({ origin, actions: [request] });
  const world = () => page.playhead().moment.world;
  while (world().servers.filter(({ node }) => node.log.last()?.command === command).length < 2)
    page.seekBy(1);
  if (isConfirmed) page.seekBy(100);
  page.dispatch({ do: 'kill', node: findLeader(world())!.id });
  page.seekBy(1000);
  page.dispatch(request);
  return [stepTo(page, 'committed'), textAfter(page, 300)];
}

describe('A write that is sent again', () => {
  it.each([
    ['ADD n 1', 'executed twice: n became 2, not 1. Client sessions'],
    ['SET n = 1', 'n = 1 was executed twice'],
  ])('is called a repeat when stepping and when playing: %s', (command, sentence) => {
    for (const text of retry(command)) expect(text).toContain(sentence);
  });

  it('is not called a repeat when the first one was confirmed', () => {
    expect(retry('ADD n 1', {}, true).join()).not.toMatch(/twice|does not know/);
  });

  it('is not called a repeat when a session skips it', () => {
    expect(retry('ADD n 1', { capabilities: ['sessions'] }).join()).not.toMatch(
      /executed twice|does not know/,
    );
  });
});

describe('The cause of elections', () => {
  it.each([
    [{ electionTimeout: [150, 150] }, 'Every election timeout is 150 ms'],
    [{ heartbeatInterval: 400 }, 'a heartbeat only every 400 ms'],
    [{ latency: [300, 400] }, 'Getting a vote takes up to 800 ms'],
  ] as const)('stays in the headline with %j', { tags: 'slow' }, (settings, sentence) => {
    const page = open({ seed: 1, settings });
    page.seekBy(1000);
    for (let i = 0; i < 30; i++) expect(textAfter(page, 37)).toContain(sentence);
  });

  it('is named when the user steps onto a timeout', () => {
    const page = open({ seed: 1, settings: { heartbeatInterval: 400 } });
    page.seekBy(1000);
    expect(stepTo(page, 'election-started')).toContain('a heartbeat only every 400 ms');
  });

  it('is named after a returning server has forced one', () => {
    const page = start({
      before: [{ do: 'partition', groups: [['S1']] }, send('SET x = 5')],
      actions: [{ do: 'heal-all' }],
    });
    const texts = Array.from({ length: 75 }, () => textAfter(page, 20));
    expect(texts.join('\n')).toContain('S1’s failed elections had raised its term');
  });
});

import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import type { Raftarium } from '../../../../src/app/store/store.js';
import { en } from '../../../../src/i18n/en/words.js';
import {
  crashLeader,
  cutLeaderLink,
  giveLecture,
  isolateFollower,
  repairAll,
  replayLecture,
  titleIn,
  writeOf,
  type Demonstration,
} from '../../../support/live-lecture.js';
import { crash, timeOut } from '../../../support/short-runs.js';
import type { RunEvent } from '../../../../src/teaching/annotations/annotation-types.js';

const THREE = { seed: 1, nodes: 3 };
const crashFollower: Demonstration = ({ others }) => crash(others[0]!);

const deafenFollower: Demonstration = ({ leader, others: [to = '', other = ''] }) =>
  [leader, other].map((from) => ({ do: 'cut', from, to }));

const crashTwo: Demonstration = ({ leader, others }) => [crash(others[0]!), crash(leader)];

const withSlip: Demonstration = ({ leader }) => [crash(leader), timeOut(leader)];

const replayedTitles = (...demonstrations: Demonstration[]): readonly string[] =>
  replayLecture(giveLecture(THREE, ...demonstrations).page).map(titleIn);

function titleAfterPress(page: Raftarium, direction: 1 | -1): string {
  page.stepOver(direction);
  return titleIn(page.store.getState());
}

describe('A conclusion', () => {
  it('is the step before the next action', () => {
    const { page, states } = giveLecture(THREE, writeOf('SET x = 1'), crashLeader);
    const conclusion = titleIn(states.at(-1)!);
    expect(conclusion).toMatch(/took over/);
    page.sendClientRequest('SET y = 2');
    expect(titleAfterPress(page, -1)).toBe(conclusion);
    expect(titleAfterPress(page, -1)).not.toBe(conclusion);
    expect(titleAfterPress(page, 1)).toBe(conclusion);
  });

  it('is not replaced by the step that skips the wait after it', () => {
    const { page } = giveLecture(THREE, crashLeader);
    page.seekBy(1000);
    page.sendClientRequest('SET y = 2');
    expect(replayLecture(page).map(titleIn).slice(-3).join('\n')).toMatch(
      /took over.*\nSkipped.*\n.*y = 2/,
    );
  });

  it.each<[string, Demonstration[], RegExp]>([
    ['the first win', [], /^S3 leads term 1\.$/],
    ['a commit', [writeOf('SET x = 1')], /has committed x = 1/],
    ['the majority that a crash has left', [crashFollower], /still leads/],
  ])('is left out once an action follows, if it repeats %s', (_, before, repetition) => {
    const { page, states } = giveLecture(THREE, ...before);
    expect(titleIn(states.at(-1)!)).toMatch(repetition);
    page.sendClientRequest('SET y = 2');
    expect(
      replayLecture(page)
        .map(titleIn)
        .filter((one) => repetition.test(one)),
    ).toEqual([]);
  });
});

describe('A cycle', () => {
  it.each<[string, Demonstration, RegExp]>([
    ['leaders that depose each other', cutLeaderLink, /^S1 and S3 keep deposing each other/],
    ['a server that is cut off', isolateFollower, /^S1 cannot win while/],
    ['the last running server', crashTwo, /^S2 cannot win while/],
    ['a server that hears nothing', deafenFollower, /^S1 keeps starting elections/],
  ])('is named once, after two elections of %s', (_, demonstration, name) => {
    const { page, states } = giveLecture(THREE, demonstration);
    const titles = states.map(titleIn);
    expect(titles.filter((title) => title.includes('starts an election'))).toHaveLength(1 + 2);
    expect(titles.at(-1)).toMatch(name);
    const later = Array.from({ length: 8 }, () => titleAfterPress(page, 1));
    expect(later.filter((title) => name.test(title))).toEqual([]);
    expect(later.join()).toContain('starts an election');
  });

  it('is named again after a write, so that stepping rests', () => {
    const { states } = giveLecture(THREE, isolateFollower, writeOf('SET x = 1'));
    expect(states.slice(-3).map(titleIn).join('\n')).toMatch(
      /commits.*\n.*learns.*\nS1 cannot win/,
    );
  });

  it('is not named if the user steps through every event', () => {
    const { page } = giveLecture(THREE, cutLeaderLink);
    page.updatePreferences({ stepSize: 'event' });
    page.seekEvent(page.playhead().moment.world.events);
    expect(titleIn(page.store.getState())).toMatch(/^S1 starts an election/);
  });
});

describe('An impossible action', () => {
  it('is answered on the screen, but is no step in either direction', () => {
    const { page } = giveLecture(THREE);
    page.dispatch(crash('S3'));
    page.dispatch(timeOut('S3'));
    expect(titleIn(page.store.getState())).toBe('S3 is down.');
    page.stepOver(1);
    expect(titleAfterPress(page, -1)).toMatch(/^You crashed S3/);
    expect(replayedTitles(withSlip)).toEqual(replayedTitles(crashLeader));
  });

  it('does not bring the conclusion before it a second time', () => {
    const titles = replayedTitles(crashLeader, () => timeOut('S3'), repairAll);
    expect(titles.filter((title) => /took over|still leads/.test(title))).toHaveLength(2);
  });

  it('does not include a request that finds no leader, or that a server refuses', () => {
    const titles = replayedTitles(({ leader, others: [to = ''] }) => [
      crash(leader),
      ...['leader', to].map((one) => ({ do: 'request', to: one, command: 'SET x = 1' }) as const),
    ]);
    expect(titles.join('\n')).toMatch(/crashed S3.*\n.*no leader.*\nS1 forwards/i);
  });
});

it('A replay has no step for a wait that the live run crossed within another step', () => {
  const { page, states } = giveLecture(THREE, ({ leader }) => [
    { do: 'isolate', node: leader },
    { do: 'request', to: leader, command: 'SET x = 9' },
  ]);
  const titles = states.map(titleIn).filter((title) => title !== 'S3 leads term 1.');
  expect(titles.join()).toContain('gives up on');
  expect(replayLecture(page).map(titleIn)).toEqual(titles);
});

it.each<[string, Demonstration]>([
  ['a crash', crashLeader],
  ['a write', writeOf('SET x = 1')],
  ['a cut', cutLeaderLink],
])('The step of %s asks the question of playback', (_, demonstration) => {
  const { states } = giveLecture(THREE, demonstration);
  const step = states.findLast(({ moment }) => moment.world.event.kind === 'command')!;
  const [paused, playing] = [step, { ...step, playing: true }].map(
    (state) => /[^.]+\?$/.exec(currentHeadline(state, en).title)?.[0],
  );
  expect(paused).toBeDefined();
  expect(paused).toBe(playing);
});

const votesIn = (events: readonly RunEvent[] = []): readonly number[] =>
  events.flatMap(({ fact, after }) => (fact.kind === 'vote-granted' ? after.events : []));

describe('With pre-vote,', () => {
  it.each([
    ['a refused pre-vote', { seed: 4, nodes: 5 }],
    ['another server’s timeout', { seed: 20, nodes: 5 }],
  ])('%s does not take the title from the real votes', (_, origin) => {
    const { states } = giveLecture({ ...origin, capabilities: ['pre-vote'] }, crashLeader);
    const titled = states.flatMap(({ span }) => votesIn(span?.subject?.events));
    const all = states.flatMap(({ span }) => votesIn(span?.events));
    expect(new Set(titled)).toEqual(new Set(all));
  });

  it('the round of a refusal keeps its subject for saved stops, after the step of its votes', () => {
    const { page, states } = giveLecture({ seed: 4, nodes: 5, capabilities: ['pre-vote'] });
    const refusal = states.find(({ moment }) => moment.world.events === 27)!;
    expect(titleIn(refusal)).toBe('S1, S3, S4 and S5 would not vote for S2.');
    page.seekStep(27);
    expect(titleAfterPress(page, -1)).toMatch(/ vote for S3/);
  });
});

import { describe, expect, it } from 'vitest';
import { needsAllSideColumns } from '../../../../../src/app/diagrams/log/columns-of-texts.js';
import { indexVariableLabels } from '../../../../../src/app/diagrams/log/index-values.js';
import { currentHeadline } from '../../../../../src/app/diagrams/headline/current-headline.js';
import { enBetweenStops } from '../../../../../src/i18n/en/between-stops.js';
import { loadedWords } from '../../../../../src/i18n/languages.js';
import { subjectOf } from '../../../../../src/app/diagrams/subject/subject.js';
import { documentWithStops } from '../../../../../src/app/features/course/scenarios/document-with-stops.js';
import { activeStops, currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { isBuiltInChallenge } from '../../../../../src/teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES } from '../../../../../src/teaching/scenarios/scenario-names.js';
import type { StoryStop } from '../../../../../src/teaching/scenarios/story-items.js';
import {
  openAsItem,
  TIMER_RACE,
  VOTE_SURVIVES_RESTART,
  openItemNamed,
  openMovesAsItem,
  openAsSavedEarlier,
  statesAtStops,
  textAtStop,
} from '../../../../support/drafted-class.js';
import {
  deliverAll,
  onMessage,
  originOfLogs,
  type StagedMove,
} from '../../../../support/staged-run.js';
import {
  crash,
  heal,
  isolate,
  restart,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../../../../support/short-runs.js';

const ELECT: readonly Move[] = [timeOut('S1'), 50];
const stopsOf = (page: Raftarium): readonly StoryStop[] => activeStops(page.store.getState());
const textsOf = (page: Raftarium) => statesAtStops(page).map(textAtStop);
const titlesOf = async (moves: readonly StagedMove[]): Promise<string> =>
  textsOf(await openMovesAsItem(moves))
    .map(({ title }) => title)
    .join('\n');

describe('The drafted stops of a run', () => {
  it.each<[string, readonly StagedMove[], RegExp]>([
    ['the causes of the first election', [400], /^S\d starts an election.*\n.*vote for.*\n.*leads/],
    [
      'the causes of only the first write',
      [...ELECT, write(1), 150, write(2)],
      /stores x = 1.*\n.*store entry 1.*\n.*commits entry 1.\n.*learn.*\n.*commits entry 2.$/,
    ],
    ['a forwarded write on its way', [...ELECT, write(1, 'S2')], /forwards.*\nS1 stores x = 1/],
    ['each action', [...ELECT, crash('S2'), 5, crash('S3')], /\nS2 crashes.\nS3 crashes/],
    ['a rival’s timeout', [160, timeOut('S1')], /^S1 starts.*\nS3 starts/],
    [
      'an election after long timers',
      [setTimer('S1', 9000), setTimer('S2', 5000), setTimer('S3', 9000)],
      /S2 .*leads/,
    ],
    [
      'a split vote, and the timeout that ends it',
      [...ELECT, timeOut('S1'), crash('S1'), timeOut('S2'), timeOut('S3')],
      /\nSplit vote.*\n.*starts an election.*\n.*took over/,
    ],
    [
      'only the first defeat of a candidate without a majority',
      [...ELECT, isolate('S3'), 900, write(1)],
      /^(?!.*cannot win term.*cannot win term).*\nS3 cannot win term/s,
    ],
    [
      'a refused candidate, and the rejection that begins its repair',
      [...ELECT, crash('S3'), write(1), 50, crash('S1'), restart('S3'), timeOut('S3')],
      /\nS3 cannot win.*\nS3 rejects.*\nS3 stores entry 1/s,
    ],
    ['a step-down', [...ELECT, isolate('S3'), 400, heal], /\nS1 .*steps down/],
    [
      'the answer to a read',
      [...ELECT, write(1), 50, { do: 'request', to: 'S1', command: 'GET x' }, 200, crash('S2')],
      /stores GET x.*\nGET x returned 1.\nS2 crashes/s,
    ],
    [
      'refusals and a change of role by hand',
      VOTE_SURVIVES_RESTART,
      /restarts.*\nS3 refuses.*\nS1 leads.*\nS2 refuses.*\nS2 gives up.*$/,
    ],
    [
      'similar deliveries on one page',
      [...ELECT, write(1), 150, write(2), deliverAll, deliverAll],
      /stores x = 2.*\nS3 stores entry 2.\nS1 commits entry 2.$/,
    ],
    [
      'a commit that must wait',
      [...ELECT, isolate('S1'), write(1), crash('S1'), heal, restart('S1'), timeOut('S1')],
      /S1 does not mark x = 1 as committed/,
    ],
    ['no heartbeat at the end', [...ELECT, crash('S1')], /took over in term 2.$/],
    [
      'the reset of timers that were set',
      [...ELECT, setTimer('S2', 100), setTimer('S3', 120), 200],
      /leads.*\n.*timers of S2 and S3 are set.\n.*heartbeat resets/,
    ],
    [
      'only the last value of a setting',
      [setTimer('S1', 90), { do: 'set-latency', from: 'S1', to: 'S2', ms: 30 }, setTimer('S1', 50)],
      /^S1’s election timer is set to 50 ms.*\nS1 starts an election/,
    ],
  ])('show %s', async (_, moves, pattern) => {
    expect(await titlesOf(moves)).toMatch(pattern);
  });

  it('show the first count of copies that are not a majority', async () => {
    const moves = [...ELECT, crash('S3'), crash('S4'), crash('S5'), write(1), 150, write(2), 150];
    const titles = textsOf(await openMovesAsItem(moves, { nodes: 5 })).map(({ title }) => title);
    expect(titles.filter((title) => title.includes('that makes'))).toEqual([
      'S1 counts S2’s copy of entry 1: that makes 2, but it needs 3.',
    ]);
  });

  it.each<[string, readonly StagedMove[], RegExp]>([
    [
      'a returning candidate’s term',
      [...ELECT, isolate('S3'), 800, heal],
      /S3’s 3 timeouts.*from 1 to 4/,
    ],
    [
      'an election that has no page',
      [...ELECT, crash('S1')],
      /S1’s heartbeats stop.*starts an election/,
    ],
  ])('explain %s', async (_, moves, pattern) => {
    expect(
      textsOf(await openMovesAsItem(moves))
        .map(({ why }) => why)
        .join('\n'),
    ).toMatch(pattern);
  });

  it.each<[string, readonly StagedMove[], RegExp]>([
    ['quick requests', [...ELECT, write(1), 5, write(2)], /2 client requests came in/],
    [
      'quick cuts',
      [...ELECT, { do: 'cut', from: 'S1', to: 'S2' }, { do: 'cut', from: 'S1', to: 'S3' }],
      /link S1.*S2.*2 links are cut/,
    ],
  ])('count %s if they were saved as results', async (_, moves, pattern) => {
    const page = await openAsSavedEarlier(await openMovesAsItem(moves));
    expect(JSON.stringify(textsOf(page))).toMatch(pattern);
  });

  it('show a snapshot being taken, sent and installed', { tags: 'slow' }, async () => {
    const snapshot: Move = { do: 'compact', node: 'S1' };
    const moves = [...ELECT, crash('S3'), write(1), 50, snapshot, 150, restart('S3')];
    const texts = textsOf(await openMovesAsItem(moves, { capabilities: ['snapshots'] }));
    expect(texts.map(({ title }) => title).join('\n')).toMatch(
      /S1 replaces entry 1 with a snapshot.*S1 sends S3 its snapshot.*S3 installs/s,
    );
  });

  it('reach a message that was delayed beyond the cluster’s last change', async () => {
    const delay = onMessage('S1 → S3', { do: 'delay', by: 600 });
    expect(await titlesOf([...ELECT, write(1), delay])).toMatch(/S3 stores nothing new.(\n.*)?$/);
  });

  it('give several timers one stop with all countdowns, and then show their race', async () => {
    const states = statesAtStops(await openMovesAsItem(TIMER_RACE, { nodes: 5 })).slice(4);
    expect(subjectOf(states[0]!).hasCountdowns).toBe(true);
    expect(states.map((state) => textAtStop(state).title).join('\n')).toMatch(
      /^.*timers of S2, S3, S4 and S5 are set.\nS3 starts an election/,
    );
  });

  it('stop at the end of each trail in Replication', async () => {
    const page = await openMovesAsItem(ELECT, originOfLogs('1,1,3,3/1,1,3/1'), {
      picture: { view: 'replication' },
    });
    expect(
      textsOf(page)
        .map(({ why }) => why)
        .join(),
    ).toMatch(/S3 already had entry 3, but it was missing.*for S3 from 5 to 2/);
  });

  it('begin at the start of a run that was linked at its end', async () => {
    const page = await openMovesAsItem([400]);
    expect(currentStop(page.store.getState())).toMatchObject({ place: 'start', at: 0 });
  });

  it('reach the next action within about a second', async () => {
    const page = await openMovesAsItem([...ELECT, crash('S2'), 400, restart('S2')]);
    page.goToStop(stopsOf(page).find(({ at }) => at === 50)!);
    page.stepByStop(1);
    for (let now = 0; now < 1200; now += 100) page.tick(100, now);
    expect(page.playhead().time).toBe(450);
  });
});

const picturesOf = (page: Raftarium): readonly unknown[] =>
  statesAtStops(page).map((state) => [
    state.moment.world.events,
    subjectOf(state),
    indexVariableLabels(state),
    state.highlight?.events.map(({ annotations }) => annotations),
  ]);

const TYPED = { title: 'What now?', why: '' };
const withTypedText = (stop: StoryStop): StoryStop => ({ ...stop, ...TYPED });

function withoutText(stop: StoryStop): StoryStop {
  const { title: _, why: __, ...rest } = stop;
  return rest;
}

const editStops = (page: Raftarium, edit: (stop: StoryStop) => StoryStop): Promise<Raftarium> =>
  openAsItem(documentWithStops(page, 'Mine', stopsOf(page).map(edit)));

describe('A run that is saved with its stops', () => {
  it.each([
    ['a draft', () => openMovesAsItem([...ELECT, write(1)])],
    ['a scenario whose text names variables', () => openItemNamed('scenario/four-indexes')],
    ['a scenario without text', () => openItemNamed('scenario/wiped-follower')],
  ])('keeps the pictures of %s when text is typed', async (_, open) => {
    const page = await open();
    const copy = await editStops(page, withTypedText);
    expect(picturesOf(copy)).toEqual(picturesOf(page));
    for (const text of textsOf(copy)) expect(text).toEqual(TYPED);
  });

  it.each(SCENARIO_NAMES.filter((name) => !isBuiltInChallenge(name)))(
    'keeps the pictures of %s, and can restore its text',
    { tags: 'slow' },
    async (name) => {
      const page = await openItemNamed(`scenario/${name}`);
      const copy = await editStops(page, withTypedText);
      expect(picturesOf(copy)).toEqual(picturesOf(page));
      expect(textsOf(await editStops(copy, withoutText))).toEqual(textsOf(page));
    },
  );

  it('keeps a typed headline until the next stop', async () => {
    const page = await editStops(await openMovesAsItem([400]), withTypedText);
    page.goToStop(stopsOf(page)[1]!);
    page.stepByStop(1);
    for (let now = 0; page.store.getState().isAtStop; now += 50) page.tick(50, now);
    expect(currentHeadline(page.store.getState(), loadedWords('en'))).toEqual(TYPED);
  });

  it('does not give away a typed question on the way to it', async () => {
    const page = await editStops(await openMovesAsItem([400]), (stop) =>
      stop.number === 2 ? withTypedText(stop) : stop,
    );
    page.goToStop(stopsOf(page)[1]!);
    page.stepByStop(1);
    for (let now = 0; page.store.getState().isAtStop; now += 50) page.tick(50, now);
    expect(currentHeadline(page.store.getState(), loadedWords('en'))).toEqual({
      title: enBetweenStops.unnamed,
    });
  });

  it('lets long commands take the side columns, unless it is a written scenario', async () => {
    const drafted = await editStops(await openMovesAsItem([400]), withTypedText);
    const written = await openItemNamed('scenario/four-indexes');
    expect(needsAllSideColumns(drafted.store.getState())).toBe(false);
    expect(needsAllSideColumns(written.store.getState())).toBe(true);
  });

  it('starts at its first stop if the earlier ones are deleted', async () => {
    const page = await openMovesAsItem([...ELECT, write(1)]);
    const kept = stopsOf(page).slice(3);
    const copy = await openAsItem(documentWithStops(page, 'Mine', kept));
    expect(currentStop(copy.store.getState())?.events).toBe(kept[0]?.events);
    expect(stopsOf(copy).map(({ event }) => event)).toEqual(kept.map(({ event }) => event));
    expect(textsOf(copy)).toEqual(textsOf(page).slice(2));
  });

  it('may leave out a title only with `explains`', async () => {
    const page = await openMovesAsItem(ELECT);
    const json = scenarioToJson(documentWithStops(page, 'Mine', stopsOf(page))) as object;
    const ends = [{ at: 900, explains: 'result' }, { at: 900, explains: 'all' }, { at: 900 }];
    expect(ends.map((end) => parseScenario({ ...json, end }).ok)).toEqual([true, false, false]);
  });
});

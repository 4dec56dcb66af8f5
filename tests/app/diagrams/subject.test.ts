import { describe, expect, it } from 'vitest';
import { chooseCaptionDetail } from '../../../src/app/diagrams/stage/caption-detail.js';
import {
  drawnClients,
  visibleClients,
} from '../../../src/app/diagrams/stage/clients/use-visible-clients.js';
import { listDrawnMessages } from '../../../src/app/diagrams/stage/messages/drawn-messages.js';
import type { World } from '../../../src/core/simulation/world.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import { findCompetingTimers } from '../../../src/app/diagrams/stage/timer-display.js';
import {
  findQuotedRequest,
  subjectMessagesOf,
} from '../../../src/app/diagrams/subject/message-subject.js';
import { subjectOf } from '../../../src/app/diagrams/subject/subject.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from '../../../src/app/features/course/lesson/lesson-runner.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { LESSON_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import {
  crash,
  isolate,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import { openReleasedLesson } from '../../support/released-lessons.js';

const FIVE = { nodes: 5 };

async function openStep(name: keyof typeof LESSON_LOADERS, step: number) {
  const parsed = parseScenario((await LESSON_LOADERS[name]()).default);
  if (!parsed.ok) throw new Error(`${name} cannot be read`);
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  openLessonStep(page, parsed.value.runDescription!, step - 1);
  return page;
}

const stageOf = ({ servers }: World) =>
  layOutStage(
    servers.map(({ id }) => id),
    { width: 700, height: 400 },
    14,
  );

function detailsOf(moves: Move[], nodes: number, reasons = {}) {
  const { world } = playWithLeader(moves, { nodes });
  const all = { inFocus: [], highlighted: [], competing: findCompetingTimers(world), ...reasons };
  return world.servers.map((server) => chooseCaptionDetail(server, stageOf(world), all)).join(' ');
}

describe('A caption', () => {
  it('is complete for each of three servers', () => {
    expect(detailsOf([], 3)).toBe('full full full');
    expect(detailsOf([crash('S1')], 3)).toBe('full full full');
  });

  it('has a countdown for the leader of five servers, and for a follower only if it is in focus', () => {
    expect(detailsOf([], 5, { inFocus: ['S4'], highlighted: ['S5'] })).toBe(
      'full none none full role',
    );
  });

  it('is the same short number for all followers without a leader, highlighted or not', () => {
    expect(detailsOf([crash('S1')], 5, { highlighted: ['S3'] })).toBe('full time time time time');
  });
});

it.each<[string, Move[], string]>([
  ['the leader reaches every server', [], ''],
  ['a candidate collects votes', [crash('S1'), timeOut('S2')], 'S2,S3,S4,S5'],
  ['a follower is cut off', [isolate('S4')], 'S4'],
  ['the crashed leader’s last heartbeats are still in flight', [75, crash('S1')], 'S2,S3,S4,S5'],
  ['a candidate reaches nobody', [crash('S1'), isolate('S2'), timeOut('S2')], 'S2,S3,S4,S5'],
])('The competing timers follow from the present state when %s', (_, moves, ids) => {
  expect(findCompetingTimers(playWithLeader(moves, FIVE).world).join()).toBe(ids);
});

/** Lists the followers whose message from or to S1 is pale. The subject is the request to `about`. */
function paleAfter(moves: Move[], nodes: number, about?: string, isStopped = true) {
  const { world } = playWithLeader(moves, { nodes });
  const drawn = listDrawnMessages(stageOf(world), world, {
    step: null,
    ofSubject: world.exchanges.filter(({ to }) => to === about),
    selected: null,
    minFlightMs: 0,
    isStopped,
  });
  expect(drawn).toHaveLength(nodes - 1);
  return drawn.flatMap(({ part, exchange }) => (part === 'unrelated' ? exchange.to : []));
}

describe('In a stopped picture', () => {
  it('routine heartbeats and their replies are pale, unless they are under discussion', () => {
    expect(paleAfter([75], 3)).toEqual(['S2', 'S3']);
    expect(paleAfter([85], 3)).toEqual(['S2', 'S3']);
    expect(paleAfter([75], 3, 'S2')).toEqual(['S3']);
  });

  it('no other message between three servers is pale', () => {
    expect(paleAfter([write(1)], 3, 'S3')).toEqual([]);
    expect(paleAfter([isolate('S2'), write(1)], 3)).toEqual([]);
    expect(paleAfter([write(1), 75], 3)).toEqual([]);
  });

  it('messages between five servers are pale only beside one that is under discussion', () => {
    expect(paleAfter([write(1)], 5)).toEqual([]);
    expect(paleAfter([write(1)], 5, 'S3')).toEqual(['S2', 'S4', 'S5']);
  });

  it('a message between five servers that is lost at a cut is pale, unless it is under discussion', () => {
    expect(paleAfter([isolate('S2'), write(1)], 5)).toEqual(['S2']);
    expect(paleAfter([isolate('S2'), write(1)], 5, 'S2')).not.toContain('S2');
  });
});

it('No message is pale during playback', () => {
  expect(paleAfter([75], 5, 'S3', false)).toEqual([]);
});

function pageAfterWrite() {
  const page = createRaftarium({ seed: 1, ...FIVE }, returningVisitorPreferences);
  page.pause();
  page.dispatch(timeOut('S1'));
  page.seekBy(100);
  page.dispatch(isolate('S4', 'S5'));
  page.dispatch(write(1));
  return page;
}

describe('The run’s own headline', () => {
  it('is about the copies of a write that get past a cut', () => {
    const state = pageAfterWrite().store.getState();
    const ids = subjectMessagesOf(state).map(({ id }) => id);
    const discussed = state.moment.world.exchanges.filter(
      ({ id, from }) => from === 'S1' && ids.includes(id),
    );
    expect(discussed.map(({ to }) => to).toSorted()).toEqual(['S2', 'S3']);
  });

  it('is about a committed write even when nothing is highlighted', () => {
    const page = pageAfterWrite();
    page.seekBy(60);
    page.play();
    expect(subjectOf({ ...page.store.getState(), highlight: null }).discussed).toEqual([1]);
  });
});

function pageWithOldClient() {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  page.seekBy(100);
  page.dispatch(write(1));
  page.dispatch(crash('S1'));
  page.seekBy(1000);
  return page;
}

const commandsOn = ({ store }: ReturnType<typeof pageWithOldClient>) =>
  drawnClients(store.getState(), subjectOf(store.getState())).map(({ command }) => command);

describe('A client that got no answer', () => {
  it('leaves the picture, and returns when its server is selected', () => {
    const page = pageWithOldClient();
    page.dispatch(isolate('S2'));
    expect(commandsOn(page)).toEqual([]);
    page.select({ kind: 'node', id: 'S1' });
    expect(commandsOn(page)).toEqual(['SET x = 1']);
  });

  it('leaves at the next fault, although its request has only just ended', () => {
    const page = openReleasedLesson('own-term', 4);
    expect(visibleClients(page.store.getState())).toHaveLength(1);
    expect(commandsOn(page)).toEqual([]);
  });

  it('stays while a lesson asks about it', async () => {
    expect(commandsOn(await openStep('leader-dies', 5))).toEqual(['SET x = 2']);
  });
});

describe('In a lesson', () => {
  it('the subject is the request that the step quotes', () => {
    const state = openReleasedLesson('five-logs', 4).store.getState();
    const quoted = findQuotedRequest(state);
    expect(quoted).toMatchObject({ to: 'S1', request: { prevLogIndex: 3, prevLogTerm: 4 } });
    expect(subjectMessagesOf(state)[0]).toEqual(quoted);
  });

  it('both refusals of a candidate are highlighted, although a vote came between them', () => {
    const page = openReleasedLesson('own-term', 11);
    const { range, progress } = activeLessonStep(page.store.getState())!;
    answerLessonQuestion(page, 0);
    seekOnBranch(page, progress.path, range.ends);
    expect(subjectOf(page.store.getState()).servers.toSorted()).toEqual(['S2', 'S3']);
  });

  it('the result of a step is not part of the subject until it is displayed', () => {
    const page = openReleasedLesson('five-logs', 4);
    const { range, progress } = activeLessonStep(page.store.getState())!;
    const discussed = () => subjectOf({ ...page.store.getState(), highlight: null }).discussed;
    expect(discussed()).toEqual([]);
    answerLessonQuestion(page, 0);
    seekOnBranch(page, progress.path, range.ends);
    expect(discussed()).toEqual([3]);
  });
});

import { describe, expect, it } from 'vitest';
import { chooseCaptionDetail } from '../../../src/app/diagrams/stage/caption-detail.js';
import {
  drawnClients,
  visibleClients,
} from '../../../src/app/diagrams/stage/clients/use-visible-clients.js';
import { listDrawnMessages } from '../../../src/app/diagrams/stage/messages/drawn-messages.js';
import { drawnScaleOf } from '../../../src/app/diagrams/stage/messages/messages-in-flight.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import { findNextToTimeOut } from '../../../src/app/diagrams/stage/timer-display.js';
import {
  findQuotedRequest,
  subjectMessagesOf,
} from '../../../src/app/diagrams/subject/message-subject.js';
import { shownTextOf } from '../../../src/app/diagrams/subject/shown-text.js';
import { subjectOf } from '../../../src/app/diagrams/subject/subject.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from '../../../src/app/features/lesson/lesson-runner.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { LESSON_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { textInFirstLanguage } from '../../../src/teaching/scenarios/lesson-steps.js';
import { parseScenario } from '../../../src/teaching/scenarios/scenario-document.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { crash, isolate, playWithLeader, timeOut, write } from '../../support/short-runs.js';

const FIVE = { nodes: 5 };

async function openStep(name: keyof typeof LESSON_LOADERS, step: number) {
  const parsed = parseScenario((await LESSON_LOADERS[name]()).default);
  if (!parsed.ok) throw new Error(`${name} cannot be read`);
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  openLessonStep(page, parsed.value.runDescription!, step - 1);
  return page;
}

const detailsOf = (nodes: number, inFocus: string[]) =>
  playWithLeader([crash('S2')], { nodes }).world.servers.map((server) =>
    chooseCaptionDetail(server, nodes, inFocus),
  );

describe('A caption', () => {
  it('is complete for each of three servers', () => {
    expect(detailsOf(3, [])).toEqual(['full', 'full', 'full']);
  });

  it('is left out for a plain follower among four servers, unless that server is in focus', () => {
    expect(detailsOf(4, ['S4'])).toEqual(['role', 'full', 'none', 'full']);
  });
});

describe('The timer that will start the next election', () => {
  it('does not exist while the leader reaches every server', () => {
    expect(findNextToTimeOut(playWithLeader([], FIVE).world)).toBeNull();
  });

  it('does not exist while a candidate collects votes', () => {
    const { world } = playWithLeader([crash('S1'), timeOut('S2')], FIVE);
    expect(findNextToTimeOut(world)).toBeNull();
  });

  it('belongs to a server that is cut off from the leader', () => {
    expect(findNextToTimeOut(playWithLeader([isolate('S4')], FIVE).world)).toBe('S4');
  });

  it.each([1, 2, 3])('belongs to the next candidate after a crash, with seed %i', (seed) => {
    const origin = { ...FIVE, seed };
    const { feed } = playWithLeader([crash('S1'), 9000], origin);
    const [, next] = [...feed].filter(({ fact }) => fact.kind === 'election-started');
    const node = findNextToTimeOut(playWithLeader([crash('S1')], origin).world);
    expect(next?.fact).toMatchObject({ node });
  });
});

function drawnAfterWrite(isStopped: boolean) {
  const { world } = playWithLeader([write(1)], FIVE);
  const ids = world.servers.map(({ id }) => id);
  const toS3 = world.exchanges.find(({ from, to }) => from === 'S1' && to === 'S3')!;
  return listDrawnMessages(layOutStage(ids, { width: 700, height: 400 }, 14), world, {
    step: null,
    ofHighlight: [{ exchange: toS3.id, leg: 'request' }],
    selected: null,
    minFlightMs: 0,
    isStopped,
  });
}

describe('A stopped picture', () => {
  it('shrinks the messages that are not its subject', () => {
    const [stopped, moving] = [drawnAfterWrite(true), drawnAfterWrite(false)];
    const whole = stopped.filter((message) => drawnScaleOf(message) === 1);
    expect(whole.map(({ to }) => to.id)).toEqual(['S3']);
    expect(stopped.map(({ part }) => part)).toEqual([
      'unrelated',
      'effect',
      'unrelated',
      'unrelated',
    ]);
    expect(moving.map(({ part }) => part)).toEqual([null, null, null, null]);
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
  drawnClients(store.getState(), subjectOf(store.getState(), en)).map(({ command }) => command);

describe('A client that got no answer', () => {
  it('leaves the picture, and returns when its server is selected', () => {
    const page = pageWithOldClient();
    page.dispatch(isolate('S2'));
    expect(commandsOn(page)).toEqual([]);
    page.select({ kind: 'node', id: 'S1' });
    expect(commandsOn(page)).toEqual(['SET x = 1']);
  });

  it('leaves at the next fault, although its request has only just ended', async () => {
    const page = await openStep('own-term', 4);
    expect(visibleClients(page.store.getState())).toHaveLength(1);
    expect(commandsOn(page)).toEqual([]);
  });

  it('stays while a lesson asks about it', async () => {
    expect(commandsOn(await openStep('leader-dies', 5))).toEqual(['SET x = 2']);
  });
});

describe('In a lesson', () => {
  it('the subject is the request that the step quotes', async () => {
    const state = (await openStep('five-logs', 1)).store.getState();
    const quoted = findQuotedRequest(state);
    expect(quoted).toMatchObject({ to: 'S1', request: { prevLogIndex: 3, prevLogTerm: 4 } });
    expect(subjectMessagesOf(state)).toEqual([{ exchange: quoted?.id, leg: 'request' }]);
  });

  it('the result of a step is not part of the subject until it is displayed', async () => {
    const page = await openStep('leader-dies', 4);
    const { step, range, progress } = activeLessonStep(page.store.getState())!;
    const result = textInFirstLanguage(step.seen!);
    expect(shownTextOf(page.store.getState(), en)).not.toContain(result);
    answerLessonQuestion(page, 0);
    seekOnBranch(page, progress.path, range.ends);
    expect(shownTextOf(page.store.getState(), en)).toContain(result);
  });
});

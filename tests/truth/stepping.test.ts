// @module-tag slow
import { announcedText } from './spans/announced-text.js';
import { describe, expect, it } from 'vitest';
import { worldAfterHeadlineEvent } from '../../src/app/diagrams/headline/current-headline.js';
import { listDrawnMessages } from '../../src/app/diagrams/stage/messages/drawn-messages.js';
import { findWorldsAroundStep } from '../../src/app/diagrams/stage/messages/step-messages.js';
import { subjectMessagesOf } from '../../src/app/diagrams/subject/message-subject.js';
import { layOutStage } from '../../src/app/diagrams/stage/stage-layout.js';
import { visibleHighlight } from '../../src/app/store/playback/visible-highlight.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import { entryLimitFor } from '../support/entry-limit.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { termIn } from './paper-rules.js';
import { receivedMessage } from './received-message.js';
import { createRandom, randomCapabilities } from './runs.js';

/** For each situation. Five runs cover three to seven servers, with and without capabilities. */
const RUNS = runCount(5, 10);
const PRESSES = 30;

const worldOf = (page: Raftarium) => page.playhead().moment.world;

function waitForLeader(page: Raftarium): string {
  while (findLeader(worldOf(page)) == null) page.seekBy(500);
  return findLeader(worldOf(page))!.id;
}

function write(page: Raftarium, key: string, waitMs = 200): void {
  waitForLeader(page);
  page.dispatch({ do: 'request', to: 'leader', command: `SET ${key} = 1` });
  if (waitMs > 0) page.seekBy(waitMs);
}

const followerOf = (page: Raftarium) => (waitForLeader(page) === 'S1' ? 'S2' : 'S1');

function isolateLeader(page: Raftarium): void {
  write(page, 'x');
  page.dispatch({ do: 'partition', groups: [[waitForLeader(page)]] });
  write(page, 'y', 0);
}

const SITUATIONS: Record<string, (page: Raftarium) => void> = {
  'the first election': () => {},
  'an election after a crash'(page) {
    write(page, 'x');
    page.dispatch({ do: 'kill', node: waitForLeader(page) });
  },
  'an election that deposes the leader': (page) =>
    page.dispatch({ do: 'time-out', node: followerOf(page) }),
  'a write': (page) => write(page, 'x', 0),
  'a catch-up'(page) {
    const node = followerOf(page);
    page.dispatch({ do: 'kill', node });
    write(page, 'x');
    write(page, 'y');
    page.dispatch({ do: 'restart', node });
  },
  'a partition': isolateLeader,
  'a heal'(page) {
    isolateLeader(page);
    page.seekBy(700);
    write(page, 'z');
    page.dispatch({ do: 'heal-all' });
  },
};

function drawnCauses(page: Raftarium) {
  const world = worldOf(page);
  const geometry = layOutStage(
    world.servers.map(({ id }) => id),
    { width: 700, height: 400 },
    16,
  );
  const step = findWorldsAroundStep(page.store.getState(), page.visiblePlayhead());
  return listDrawnMessages(geometry, world, {
    step,
    ofSubject: subjectMessagesOf(page.store.getState()),
    selected: null,
    minFlightMs: 0,
    isStopped: true,
  })
    .filter(({ part }) => part === 'cause')
    .map(({ exchange: { id, phase } }) => ({ id, phase }));
}

function shownStep(page: Raftarium) {
  // A step says that nothing will change only while it is the last one. `folds.test.ts` checks that sentence.
  const state = { ...page.store.getState(), isAtRest: false };
  const highlight = visibleHighlight(state);
  return {
    event: state.moment.world.events,
    text: announcedText(state),
    describedEvent: worldAfterHeadlineEvent(state)?.events,
    highlightedEvents: highlight?.events.map(({ after }) => after.events),
    highlightedServers: highlight?.highlightedServers,
    drawnCauses: drawnCauses(page),
  };
}

/** The words that a step's announcement needs for each change of a server's term, role, vote and log. */
function wordsForChanges(was: RaftNode, is: RaftNode): readonly RegExp[] {
  const lastTerm = termIn(is.log, was.log.length);
  const hasDeleted =
    is.log.length < was.log.length ||
    (lastTerm != null && lastTerm !== termIn(was.log, was.log.length));
  const isNewTerm = is.currentTerm !== was.currentTerm;
  const hasVoted = is.votedFor !== null && (isNewTerm || is.votedFor !== was.votedFor);
  const wasCandidate = was.candidacy?.term === was.currentTerm;
  return [
    isNewTerm && new RegExp(`term ${is.currentTerm}\\b`),
    was.leadership !== null && is.leadership === null && /steps down/,
    was.leadership === null && is.leadership !== null && /leads term|becomes the leader/,
    wasCandidate && (is.candidacy ?? is.leadership) === null && /gives up its candidacy/,
    hasVoted &&
      new RegExp(is.votedFor === is.id ? 'starts an election' : `votes for ${is.votedFor}`),
    hasDeleted && /deletes|replaces|installs/,
    (hasDeleted || is.log.length > was.log.length) && /stores|appends|replaces|installs/,
    is.commitIndex > was.commitIndex && /commits|committed|installs/,
  ].filter((pattern) => pattern !== false);
}

const changesBetween = (before: World, after: World) =>
  after.servers.flatMap(({ node }, i) => wordsForChanges(before.servers[i]!.node, node));

/** A step that describes no event must have changed nothing, and must leave nothing in flight. */
function expectRest(previous: World, world: World): void {
  expect(changesBetween(previous, world)).toEqual([]);
  expect(world.exchanges.filter(({ phase }) => phase === 'request' || phase === 'reply')).toEqual(
    [],
  );
}

describe.each(Object.entries(SITUATIONS))(
  'Stepping by single messages through %s',
  (_name, prepare) => {
    it.each(Array.from({ length: RUNS }, (_, i) => SEED * 10_000 + i))(
      'explains, highlights and can reverse every step with seed %i',
      (seed) => {
        const capabilities = seed % 2 === 0 ? [] : randomCapabilities(createRandom(seed));
        const page = createRaftarium(
          { seed, nodes: 3 + (seed % 5), capabilities, settings: entryLimitFor(seed) },
          { ...returningVisitorPreferences, stepSize: 'message' },
        );
        prepare(page);
        const steps: ReturnType<typeof shownStep>[] = [];
        for (let press = 0; press < PRESSES; press++) {
          const previous = worldOf(page);
          page.stepOver(1);
          const step = shownStep(page);
          const before = page.run().at(page.branch().id, step.event - 1).world;
          steps.push(step);
          if (step.describedEvent === undefined) {
            expectRest(previous, worldOf(page));
            continue;
          }
          expect(step).toMatchObject({
            describedEvent: step.event,
            highlightedEvents: [step.event],
          });
          // A split vote marks its candidates, unless there are more than three.
          const [, splitTerm] = /^Split vote in term (\d+)/.exec(step.text) ?? [];
          const candidates = worldOf(page)
            .servers.filter(({ node }) => node.candidacy?.term === Number(splitTerm))
            .map(({ id }) => id);
          const anyServer: unknown = expect.any(String);
          const marked = candidates.length > 3 ? [] : candidates;
          expect(step.highlightedServers?.toSorted()).toEqual(
            splitTerm === undefined ? [anyServer] : marked,
          );
          expect(step.text).not.toBe(steps.at(-2)?.text);
          expect(
            changesBetween(previous, worldOf(page))
              .filter((words) => !words.test(step.text))
              .map((words) => `${words} in ${step.text}`),
          ).toEqual([]);
          const cause = receivedMessage(before, worldOf(page));
          const causes = cause === null ? [] : [{ id: cause.id, phase: cause.leg }];
          // An election can fail because a server's request gets no reply. That request is then the cause.
          const { event } = worldOf(page);
          const unanswered =
            cause === null && event.kind === 'message' && event.exchange.from !== 'client'
              ? [{ id: event.exchange.id, phase: 'request' }]
              : [];
          // A split vote is shown by its tallies.
          expect(step.drawnCauses).toEqual(splitTerm ? [] : [...causes, ...unanswered]);
          // The message was already on its way when the step began.
          expect(previous.exchanges.filter(({ id }) => id === cause?.id)).toMatchObject(causes);
        }
        // The quiet steps have now been recorded, so one step back would skip them all.
        page.updatePreferences({ skipQuiet: false });
        // A jump forgets where the steps came from.
        page.seekEvent(worldOf(page).events);
        page.selectTab('inspect');
        for (const step of steps.toReversed()) {
          expect(shownStep(page)).toEqual(step);
          page.stepOver(-1);
        }
      },
    );
  },
);

// @module-tag slow
import { describe, expect, it } from 'vitest';
import {
  currentHeadline,
  worldAfterHeadlineEvent,
} from '../../src/app/diagrams/headline/current-headline.js';
import { listDrawnMessages } from '../../src/app/diagrams/stage/messages/drawn-messages.js';
import { findWorldsAroundStep } from '../../src/app/diagrams/stage/messages/step-messages.js';
import { subjectMessagesOf } from '../../src/app/diagrams/subject/message-subject.js';
import { layOutStage } from '../../src/app/diagrams/stage/stage-layout.js';
import { visibleHighlight } from '../../src/app/store/playback/visible-highlight.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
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
  // Only a step forward says what it has skipped, which `checkSkippedEvents` checks.
  const state = { ...page.store.getState(), isAtRest: false, skippedDecisions: null };
  const { title, why = '' } = currentHeadline(state, en);
  const highlight = visibleHighlight(state);
  return {
    event: state.moment.world.events,
    text: `${title} ${why}`,
    describedEvent: worldAfterHeadlineEvent(state)?.events,
    highlightedEvents: highlight?.events.map(({ after }) => after.events),
    highlightedServers: highlight?.highlightedServers,
    drawnCauses: drawnCauses(page),
  };
}

/** The words that a headline needs for each change of a server's term, role, vote and log. */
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
    hasVoted && new RegExp(`votes for ${is.votedFor === is.id ? 'itself' : is.votedFor}`),
    hasDeleted && /deletes|installs/,
    (hasDeleted || is.log.length > was.log.length) && /stores|appends|installs/,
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

const outline = ({ servers }: World) =>
  servers.map(({ node }) => [node.log.length, node.commitIndex, node.leadership !== null]);

/**
 * Checks what the headline says about skipped events, and returns their number. They must be votes, late replies or
 * rejections of old requests, and none of them may change a log or a leader.
 */
function checkSkippedEvents(page: Raftarium, previous: World): number {
  const { why = '' } = currentHeadline(page.store.getState(), en);
  const [, count = 0, term] =
    /Skipped (\d+) repetitive \w+ from the election in term\s(\d+)/.exec(why) ?? [];
  if (term === undefined) return 0;
  let found = 0;
  for (let event = previous.events + 1; event < worldOf(page).events; event++) {
    const { world } = page.run().at(page.branch().id, event);
    if (world.event.facts.some(({ kind }) => /vote|reply-ignored|append-refused/.test(kind)))
      found++;
    expect(outline(world)).toEqual(outline(previous));
  }
  expect(previous.servers.map(({ node }) => node.currentTerm)).toContain(+term);
  expect(+count).toBeLessThanOrEqual(found);
  return +count;
}

describe.each(Object.entries(SITUATIONS))('Stepping through %s', (_name, prepare) => {
  it.each(Array.from({ length: RUNS }, (_, i) => SEED * 10_000 + i))(
    'explains, highlights and can reverse every step with seed %i',
    (seed) => {
      const capabilities = seed % 2 === 0 ? [] : randomCapabilities(createRandom(seed));
      const page = createRaftarium(
        { seed, nodes: 3 + (seed % 5), capabilities, settings: entryLimitFor(seed) },
        returningVisitorPreferences,
      );
      prepare(page);
      const steps: ReturnType<typeof shownStep>[] = [];
      for (let press = 0; press < PRESSES; press++) {
        const previous = worldOf(page);
        page.stepOver(1);
        const step = shownStep(page);
        const before = page.run().at(page.branch().id, step.event - 1).world;
        const isSkipping = checkSkippedEvents(page, previous) > 0;
        steps.push(step);
        if (step.describedEvent === undefined) {
          expectRest(isSkipping ? before : previous, worldOf(page));
          continue;
        }
        expect(step).toMatchObject({ describedEvent: step.event, highlightedEvents: [step.event] });
        expect(step.highlightedServers).toHaveLength(1);
        expect(step.text).not.toBe(steps.at(-2)?.text);
        expect(
          changesBetween(isSkipping ? before : previous, worldOf(page))
            .filter((words) => !words.test(step.text))
            .map((words) => `${words} in ${step.text}`),
        ).toEqual([]);
        const cause = receivedMessage(before, worldOf(page));
        const causes = cause === null ? [] : [{ id: cause.id, phase: cause.leg }];
        expect(step.drawnCauses).toEqual(causes);
        // The message was already on its way when the step began, unless a skipped event has sent it.
        const start = isSkipping ? before : previous;
        expect(start.exchanges.filter(({ id }) => id === cause?.id)).toMatchObject(causes);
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
});

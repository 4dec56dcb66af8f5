import { cross, range } from 'd3';
import { createElement } from 'react';
import { beforeAll, describe, expect, it } from 'vitest';
import { useMessageEmphasis } from '../../../src/app/diagrams/replication/use-message-emphasis.js';
import { useStepMessageHighlights } from '../../../src/app/diagrams/space-time/use-step-emphasis.js';
import { listDrawnMessages } from '../../../src/app/diagrams/stage/messages/drawn-messages.js';
import { pointOnTrail } from '../../../src/app/diagrams/stage/messages/message-lanes.js';
import {
  flightProgressAt,
  placeMessages,
} from '../../../src/app/diagrams/stage/messages/message-placement.js';
import { placeStillLabels } from '../../../src/app/diagrams/stage/messages/still-label-placement.js';
import { findWorldsAroundStep } from '../../../src/app/diagrams/stage/messages/step-messages.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import { subjectMessagesOf } from '../../../src/app/diagrams/subject/message-subject.js';
import type { StepSize } from '../../../src/app/store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import { loadLanguage } from '../../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { renderInPage } from '../../support/render-in-page.js';
import { renderReplication, textOfClass } from '../../support/rendered-replication.js';
import { crash, timeOut, write } from '../../support/short-runs.js';

beforeAll(() => loadLanguage('en'));

const worldOf = (page: Raftarium) => page.playhead().moment.world;

const stageOf = (page: Raftarium) =>
  layOutStage(
    worldOf(page).servers.map(({ id }) => id),
    { width: 660, height: 440 },
    22,
  );

/** Returns a cluster in which S1 is the leader, with nothing in flight. */
function ledCluster(seed = 1, stepSize: StepSize = 'round', nodes = 5): Raftarium {
  const page = createRaftarium({ seed, nodes }, { ...returningVisitorPreferences, stepSize });
  page.dispatch(timeOut('S1'));
  page.seekBy(120);
  return page;
}

function after(
  page: Raftarium,
  commands: readonly SimulationCommand[],
  presses: number,
): Raftarium {
  for (const command of commands) page.dispatch(command);
  for (const _ of range(presses)) page.stepOver(1);
  return page;
}

const rivals = (...ids: string[]) => [crash('S1'), ...ids.map((id) => timeOut(id))];

function drawnOn(page: Raftarium, selected: number | null = null) {
  const state = page.store.getState();
  return listDrawnMessages(stageOf(page), worldOf(page), {
    step: findWorldsAroundStep(state, page.playhead()),
    ofSubject: subjectMessagesOf(state),
    selected,
    minFlightMs: 0,
    isStopped: true,
  });
}

/** Lists the messages that are not pale, such as "answer: S3 tick S2". */
const strongOn = (page: Raftarium) =>
  drawnOn(page)
    .filter(({ part }) => part !== 'unrelated')
    .map(({ part, from, to, glyph }) => `${part}: ${from.id} ${glyph.kind} ${to.id}`)
    .toSorted();

const paleGlyphsOn = (page: Raftarium) =>
  drawnOn(page).flatMap(({ part, glyph }) => (part === 'unrelated' ? glyph.kind : []));

/** Steps to a round in which S3 and S5 vote, and every server also refuses a second vote. */
const mixedRound = (): Raftarium => after(ledCluster(), rivals('S2', 'S4'), 1);

const sendersOf = (replies: readonly Exchange[]) =>
  replies
    .map(({ to }) => to)
    .toSorted()
    .join();
const isVote = (one: Exchange) =>
  one.path === '/request_vote' && one.reply?.body?.voteGranted === true;

describe('The picture of a round', () => {
  it('has the answers in place of their requests', () => {
    const page = after(ledCluster(), [write(1)], 1);
    expect(strongOn(page)).toEqual(['S2', 'S3', 'S4', 'S5'].map((id) => `answer: ${id} tick S1`));
    expect(paleGlyphsOn(page)).not.toContain('row');
  });

  it('has the answers outside its subject too, but pale', () => {
    const page = mixedRound();
    expect(strongOn(page).map((text) => text.slice(0, -3))).toEqual([
      'answer: S3 tick',
      'answer: S5 tick',
    ]);
    expect(paleGlyphsOn(page).filter((kind) => kind === 'cross')).toHaveLength(4);
  });

  it('does not make a selected message pale', () => {
    const page = mixedRound();
    const { id } = worldOf(page).exchanges.find(({ from, to }) => from === 'S2' && to === 'S4')!;
    expect(drawnOn(page, id).find(({ exchange }) => exchange.id === id)?.part).toBe('effect');
  });

  it('shows a win by the votes that arrived, beside pale heartbeats', () => {
    const page = after(ledCluster(), rivals('S2'), 2);
    expect(strongOn(page)).toEqual(
      range(2).map(() => expect.stringMatching(/^cause: S\d tick S2/)),
    );
    expect(paleGlyphsOn(page)).toContain('dot');
  });

  it('shows a commit by the acknowledgements that arrived', () => {
    const page = after(ledCluster(), [write(1)], 2);
    expect(strongOn(page)).toEqual(
      range(2).map(() => expect.stringMatching(/^cause: S\d tick S1/)),
    );
  });

  it('emphasises one refusal of each server if everybody refuses everybody', () => {
    const page = after(ledCluster(), rivals('S2', 'S3', 'S4', 'S5'), 1);
    expect(strongOn(page).map((text) => text.slice(0, -3))).toEqual(
      ['S2', 'S3', 'S4', 'S5'].map((id) => `answer: ${id} cross`),
    );
    expect(paleGlyphsOn(page).filter((kind) => kind === 'cross')).toHaveLength(8);
  });

  it('leaves a split vote to the tallies', () => {
    const page = after(ledCluster(), rivals('S2', 'S3', 'S4', 'S5'), 2);
    expect(page.store.getState().span?.subject?.failure?.kind).toBe('split-election');
    expect(strongOn(page)).toEqual([]);
    // The counted replies are gone.
    expect(paleGlyphsOn(page)).toEqual([]);
  });

  it.each([1, 2])('has no label across the arrow of another message (seed %i)', (seed) => {
    const page = after(ledCluster(seed), rivals('S2', 'S4'), 1);
    const obstacles = { geometry: stageOf(page), texts: [] };
    const { time } = worldOf(page);
    const placed = placeMessages(drawnOn(page), (one) => flightProgressAt(one, time), obstacles);
    const labels = placed.flatMap(({ message }) =>
      placeStillLabels([[{ message, text: 'I vote yes' }]], placed, obstacles),
    );
    const crossings = cross(labels, placed, range(0, 1, 0.02)).filter(
      ([label, other, fraction]) => {
        const { x, y } = pointOnTrail(other.message.lane, other.along, other.shift, fraction);
        const { box, message } = label;
        return (
          message !== other.message &&
          Math.abs(x - box.x) < box.halfWidth - 3 &&
          Math.abs(y - box.y) < box.halfHeight - 3
        );
      },
    );
    expect(labels).not.toEqual([]);
    expect(crossings.length).toBe(0);
  });
});

describe('The picture of a single message', () => {
  it('has the request beside its answer', () => {
    const page = after(ledCluster(1, 'message'), [write(1)], 1);
    expect(strongOn(page).filter((text) => !text.startsWith('null'))).toEqual([
      expect.stringMatching(/^cause: S1 row/),
      expect.stringMatching(/^effect: S\d tick S1/),
    ]);
  });

  it('has strong red only for its own refusal', () => {
    const page = after(ledCluster(1, 'message', 3), rivals('S2', 'S3'), 2);
    expect(strongOn(page).filter((text) => text.includes('cross'))).toHaveLength(1);
    expect(paleGlyphsOn(page)).toContain('cross');
  });
});

describe('Replication after a round', () => {
  it('emphasises only the messages of the subject, and has one of them in the strip', () => {
    const page = mixedRound();
    const { exchanges } = worldOf(page);
    function Emphasis(): string {
      const emphasisOf = useMessageEmphasis(undefined);
      return exchanges.map((one) => emphasisOf(one)).join();
    }
    expect(renderInPage(page, createElement(Emphasis))).toBe(
      exchanges.map((one) => (isVote(one) ? 'subject' : 'quiet')).join(),
    );
    expect(textOfClass(renderReplication(page), 'at-receiver')).toMatch(/S[35] votes for S/);
  });
});

describe('Space-time after a round', () => {
  it('emphasises only the answers and the events of the subject', () => {
    const page = mixedRound();
    const { span } = page.store.getState();
    function Emphasis(): string {
      const { partOf, isEventOfSubject } = useStepMessageHighlights();
      const answers = worldOf(page).exchanges.filter((one) => partOf(one) !== 'unrelated');
      const events = span!.events.filter(({ after: { events: event } }) =>
        isEventOfSubject!({ kind: 'refusal', event } as never),
      );
      return [sendersOf(answers), ...events.map(({ fact }) => fact.kind)].join();
    }
    expect(renderInPage(page, createElement(Emphasis))).toBe('S3,S5,vote-granted,vote-granted');
  });
});

/** Returns how Replication draws a message while the strip is about the one with the ID `discussed`. */
function emphasisOn(page: Raftarium, message: Exchange, discussed?: number): string {
  const Emphasis = (): string => useMessageEmphasis(discussed)(message);
  return renderInPage(page, createElement(Emphasis));
}

describe('Replication emphasises', () => {
  it('a selected message, although it is outside the subject of a round', () => {
    const page = mixedRound();
    const exchange = worldOf(page).exchanges.find(({ from, to }) => from === 'S2' && to === 'S4')!;
    page.store.setState({ selection: { kind: 'message', exchange, hasEnded: false } });
    expect(emphasisOn(page, exchange)).toBe('subject');
  });

  it('only the strip’s message after a single delivery, and makes no other quiet', () => {
    const page = after(ledCluster(1, 'message', 3), [write(1)], 1);
    const [first, second] = worldOf(page).exchanges.filter(({ from }) => from === 'S1');
    expect([first!, second!].map((one) => emphasisOn(page, one, first!.id))).toEqual([
      'subject',
      'usual',
    ]);
  });
});

function DefeatEmphasis(): string {
  return `${useStepMessageHighlights().isEventOfSubject?.({ kind: 'defeat', event: 0 } as never)}`;
}

it('Space-time emphasises the end of a candidacy only in a round about a failed election', () => {
  const split = after(ledCluster(1, 'round', 3), rivals('S2', 'S3'), 2);
  const pages = [split, mixedRound()];
  expect(pages.map((page) => renderInPage(page, createElement(DefeatEmphasis)))).toEqual([
    'true',
    'false',
  ]);
});

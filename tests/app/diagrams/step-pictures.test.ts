// @module-tag slow
import { cross } from 'd3';
import { beforeAll, describe, expect, it } from 'vitest';
import { createLinearScale } from '../../../src/app/diagrams/timeline/linear-scale.js';
import {
  placeSpaceTimeElements,
  withoutConnectionErrors,
} from '../../../src/app/diagrams/space-time/element-placement.js';
import { layOutSpaceTime } from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { windowAroundPlayhead } from '../../../src/app/diagrams/space-time/visible-window.js';
import { boxesCollide } from '../../../src/app/diagrams/stage/geometry.js';
import { listDrawnMessages } from '../../../src/app/diagrams/stage/messages/drawn-messages.js';
import {
  placeMessages,
  flightProgressAt,
  type PlacedStageMessage,
} from '../../../src/app/diagrams/stage/messages/message-placement.js';
import {
  gapBetween,
  gapToObstacles,
  movableBoxOf,
  type StageObstacles,
} from '../../../src/app/diagrams/stage/messages/message-separation.js';
import {
  placeStillLabels,
  type StillLabel,
} from '../../../src/app/diagrams/stage/messages/still-label-placement.js';
import {
  createMessageRoleLookup,
  findStepTriggerMessage,
  formatCauseLabel,
  formatCauseLabelWithRoute,
  formatMessageLabel,
  type WorldsAroundStep,
} from '../../../src/app/diagrams/stage/messages/step-messages.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import type { World } from '../../../src/core/simulation/world.js';
import { spaceTimeWords } from '../../../src/i18n/catalogs/space-time.js';
import { discussedExchangesOf } from '../../../src/teaching/replication/discussed-exchange.js';
import { en } from '../../../src/i18n/en/words.js';
import { collectSpaceTimeData } from '../../../src/teaching/explain/space-time-data.js';
import { playEventfulSteps } from '../../support/eventful-steps.js';
import { placedLabelsOf } from '../../support/placed-labels.js';

const SCREENS = [
  { name: 'a laptop', width: 700, height: 345, em: 14 },
  { name: 'a projector', width: 660, height: 440, em: 22 },
  { name: 'a phone', width: 390, height: 200, em: 14 },
];
const CASES = cross(SCREENS, [3, 5, 7], (screen, nodes) => ({ ...screen, nodes }));

interface Still {
  readonly step: WorldsAroundStep;
  readonly obstacles: StageObstacles;
  /** The messages in the last frame before the event. */
  readonly arriving: readonly PlacedStageMessage[];
  readonly causes: readonly PlacedStageMessage[];
  readonly effects: readonly PlacedStageMessage[];
  readonly labels: readonly StillLabel[];
}

function stillOf(step: WorldsAroundStep, screen: (typeof SCREENS)[number]): Still {
  const { before, after } = step;
  const geometry = layOutStage(
    after.servers.map(({ id }) => id),
    screen,
    screen.em,
  );
  const obstacles = { geometry, texts: placedLabelsOf(after, geometry).map(({ box }) => box) };
  const place = (world: World, shown: WorldsAroundStep | null): readonly PlacedStageMessage[] =>
    placeMessages(
      listDrawnMessages(geometry, world, {
        step: shown,
        ofSubject: shown ? discussedExchangesOf(shown.before, shown.after) : [],
        selected: null,
        minFlightMs: 0,
        isStopped: shown !== null,
      }),
      (message) => flightProgressAt(message, after.time),
      obstacles,
    );
  const placed = place(after, step);
  const causes = placed.filter(({ message }) => message.part === 'cause');
  const effects = placed.filter(({ message }) => message.part === 'effect');
  const labels = placeStillLabels(
    [
      causes.map(({ message }) => ({ message, text: formatCauseLabel(step, en, 'usual') })),
      effects.map(({ message }) => ({
        message,
        text: formatMessageLabel(message.exchange, after, en, 'usual'),
      })),
    ],
    placed,
    obstacles,
  );
  return { step, obstacles, arriving: place(before, null), causes, effects, labels };
}

/** Picks one step for each kind of message and each outcome that it has. */
function distinctMessageSteps(steps: readonly WorldsAroundStep[]): readonly WorldsAroundStep[] {
  const byKind = new Map<string, WorldsAroundStep>();
  for (const step of steps) {
    const { event } = step.after;
    if (event.kind !== 'message' || event.exchange.from === 'client') continue;
    const { path, phase } = event.exchange;
    byKind.set([path, phase, ...event.facts.map(({ kind }) => kind)].join(), step);
  }
  return [...byKind.values()];
}

describe.each(CASES)('After a step about a message, with $nodes servers on $name', (screen) => {
  let stills: readonly Still[];
  beforeAll(() => {
    stills = distinctMessageSteps(playEventfulSteps(screen.nodes).steps).map((step) =>
      stillOf(step, screen),
    );
  });
  const eventsWhere = (isFaulty: (still: Still) => boolean): readonly number[] =>
    stills.filter(isFaulty).map(({ step }) => step.after.events);

  it('the stage draws that message once', () => {
    expect(stills.length).toBeGreaterThan(12);
    for (const { step, causes } of stills) {
      expect(causes).toHaveLength(1);
      expect(step.after.event).toMatchObject({
        exchange: { id: causes[0]?.message.exchange.id },
      });
    }
  });

  it('that message has a label', () => {
    const unlabelled = eventsWhere(
      ({ causes, labels }) => labels[0]?.message !== causes[0]?.message,
    );
    // Among seven servers, a phone does not always have a free place for a label.
    const isCrowded = screen.nodes === 7 && screen.name === 'a phone';
    expect(unlabelled.length).toBeLessThanOrEqual(isCrowded ? stills.length / 4 : 0);
  });

  it('the message stays where its flight ended', () => {
    const jumps = eventsWhere(({ arriving, causes }) =>
      cross(arriving, causes).some(
        ([a, b]) =>
          a.message.key === b.message.key &&
          a.message.count === 1 &&
          Math.hypot(a.position.x - b.position.x, a.position.y - b.position.y) > 1,
      ),
    );
    expect(jumps).toEqual([]);
  });

  it('no outgoing message covers that message, a server or any text', () => {
    const faulty = eventsWhere(({ causes, effects, obstacles }) =>
      cross(causes, effects).some(
        ([cause, { box }]) =>
          gapBetween(cause.box, box) < -1 ||
          gapToObstacles(box, obstacles, obstacles.geometry.disc) < -1,
      ),
    );
    expect(faulty).toEqual([]);
  });

  it('no label covers a server, any text, a message of the step or the other label', () => {
    const faulty = eventsWhere(({ causes, effects, labels, obstacles }) =>
      labels.some(
        ({ box }) =>
          gapToObstacles(box, obstacles, obstacles.geometry.disc) < -1 ||
          [...causes, ...effects, ...labels].some(
            (other) => other.box !== box && gapBetween(box, other.box) < -1,
          ),
      ),
    );
    expect(faulty).toEqual([]);
  });

  it('a label is nearer to its message than to any server’s label', () => {
    const faulty = eventsWhere(({ causes, effects, labels, obstacles }) =>
      labels.some(({ box, message }) => {
        const own = [...causes, ...effects].find((one) => one.message === message)!;
        const gap = gapBetween(box, own.box);
        return obstacles.texts.some((text) => gapBetween(box, movableBoxOf(text)) <= gap);
      }),
    );
    expect(faulty).toEqual([]);
  });

  it('Space-time gives a message that has just ended a label that no other label covers', () => {
    const { run, steps } = playEventfulSteps(screen.nodes);
    const words = { ...en, spaceTime: spaceTimeWords.en };
    for (const step of distinctMessageSteps(steps).filter(
      (one) => findStepTriggerMessage(one)?.failure === null,
    )) {
      const layout = layOutSpaceTime(
        step.after.servers.map(({ id }) => id),
        screen,
        screen.em,
      );
      const window = windowAroundPlayhead(step.after.time, layout);
      const traffic = withoutConnectionErrors(collectSpaceTimeData(run, run.branch(0), ...window));
      const emphasis = {
        partOf: createMessageRoleLookup(step, discussedExchangesOf(step.before, step.after)),
        causeLabel: formatCauseLabelWithRoute(step, en, 'usual'),
      };
      const x = createLinearScale(window, [0, layout.width]);
      const { flights, events } = placeSpaceTimeElements(
        traffic,
        layout,
        x,
        words,
        0,
        layout.width,
        emphasis,
      );
      const own = flights.find(({ part }) => part === 'cause')?.label;
      expect(own?.text).toBe(emphasis.causeLabel);
      const labels = [...flights, ...events].flatMap(({ label }) => label ?? []);
      expect(labels.filter((label) => boxesCollide(label, own!))).toEqual([own]);
    }
  });
});

// @module-tag slow
import { cross, max, pairs, range } from 'd3';
import { beforeAll, describe, expect, it } from 'vitest';
import { formatMessageLabel } from '../../../../../src/app/diagrams/stage/messages/step-messages.js';
import { placeStillLabels } from '../../../../../src/app/diagrams/stage/messages/still-label-placement.js';
import { mergeAlikeMessages } from '../../../../../src/app/diagrams/stage/messages/message-merging.js';
import {
  placeMessages,
  flightProgressAt,
} from '../../../../../src/app/diagrams/stage/messages/message-placement.js';
import {
  gapBetween,
  gapToObstacles,
} from '../../../../../src/app/diagrams/stage/messages/message-separation.js';
import { stageMessagesOf } from '../../../../../src/app/diagrams/stage/messages/messages-in-flight.js';

import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import type { World } from '../../../../../src/core/simulation/world.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { loadScenario } from '../../../../../src/teaching/scenarios/load-scenario.js';
import { playScenario } from '../../../../../src/teaching/scenarios/play-scenario.js';
import {
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../../../src/teaching/scenarios/scenario-names.js';
import { placedLabelsOf } from '../../../../support/placed-labels.js';

const STAGES = [
  { name: 'a laptop', width: 700, height: 345, em: 14 },
  { name: 'a projector', width: 660, height: 330, em: 22 },
  { name: 'a phone', width: 390, height: 200, em: 14 },
];
/** A storm can put more messages than this on one link, which do not fit on a phone. */
const MAX_MESSAGES_APART = 8;

type Stage = (typeof STAGES)[number];

interface Still {
  readonly name: string;
  readonly world: World;
  readonly obstacles: ReturnType<typeof obstaclesOf>;
  readonly placed: ReturnType<typeof pictureAt>;
}

function playToLastStop(name: ScenarioName) {
  const document = loadScenario(name);
  const stops = document.runDescription?.stops?.map(({ at }) => at) ?? [];
  const worlds: World[] = [];
  playScenario(document, [], ({ world }) => worlds.push(world), stops.at(-1) ?? 0);
  return { name, stops, worlds };
}

let scenarios: readonly ReturnType<typeof playToLastStop>[];
beforeAll(() => {
  scenarios = SCENARIO_NAMES.map(playToLastStop);
});

function obstaclesOf(world: World, stage: Stage) {
  const ids = world.servers.map(({ id }) => id);
  const geometry = layOutStage(ids, stage, stage.em);
  return { geometry, texts: placedLabelsOf(world, geometry).map(({ box }) => box) };
}

function pictureAt(world: World, time: number, obstacles: ReturnType<typeof obstaclesOf>) {
  const messages = mergeAlikeMessages(stageMessagesOf(obstacles.geometry, world.exchanges), null);
  return placeMessages(messages, (message) => flightProgressAt(message, time), obstacles);
}

describe.each(STAGES)('At the stops of all scenarios, on $name', (stage) => {
  let stills: readonly Still[];
  beforeAll(() => {
    stills = scenarios.flatMap(({ name, stops, worlds }) =>
      stops.map((at) => {
        const world = worlds.findLast(({ time }) => time <= at)!;
        const obstacles = obstaclesOf(world, stage);
        return {
          name: `${name} at ${at} ms`,
          world,
          obstacles,
          placed: pictureAt(world, at, obstacles),
        };
      }),
    );
  });
  const namesWhere = (isFaulty: (still: Still) => boolean) =>
    stills.filter(isFaulty).map(({ name }) => name);

  it('every message that is not a heartbeat or its acceptance has its sign', () => {
    const faulty = namesWhere(({ world, obstacles }) =>
      world.exchanges.some((exchange) => {
        const { from, phase, held, request, reply } = exchange;
        if (from === 'client' || held || reply?.failure || !/request|reply/.test(phase))
          return false;
        const isRefusal = reply?.body != null && 'success' in reply.body && !reply.body.success;
        if ('entries' in request && request.entries.length === 0 && !isRefusal) return false;
        const glyph = stageMessagesOf(obstacles.geometry, [exchange])[0]?.glyph;
        return glyph === undefined || glyph.kind === 'dot';
      }),
    );
    expect(faulty).toEqual([]);
  });

  it('no message covers another', () => {
    const faulty = namesWhere(
      ({ placed }) =>
        (placed.length <= MAX_MESSAGES_APART || stage.name !== 'a phone') &&
        cross(placed, placed).some(([a, b]) => a !== b && gapBetween(a.box, b.box) < -1),
    );
    expect(faulty).toEqual([]);
  });

  it('no message covers a server or any text', () => {
    const faulty = namesWhere(({ placed, obstacles }) =>
      placed.some(({ box }) => gapToObstacles(box, obstacles, obstacles.geometry.disc) < -1),
    );
    expect(faulty).toEqual([]);
  });

  it('most frames with messages have room for one message label', () => {
    const withMessages = namesWhere(({ placed }) => placed.length > 0);
    const labelled = namesWhere(({ world, placed, obstacles }) => {
      const alternatives = placed.map(({ message }) => ({
        message,
        text: formatMessageLabel(message.exchange, world, en, 'usual'),
      }));
      return placeStillLabels([alternatives], placed, obstacles).length === 1;
    });
    expect(labelled.length / withMessages.length).toBeGreaterThan(0.75);
  });
});

/** In ms: a frame at the default speed. */
const FRAME_MS = 1 / 3;

describe.each(['split-vote', 'replication', 'figure-7'] as const)('While %s plays', (name) => {
  const [laptop] = STAGES as [Stage];
  let frames: readonly ReturnType<typeof pictureAt>[];
  beforeAll(() => {
    const { worlds } = playToLastStop(name);
    const obstacles = obstaclesOf(worlds[0]!, laptop);
    frames = range(0, worlds.at(-1)!.time, FRAME_MS).map((at) =>
      pictureAt(
        worlds.findLast(({ time }) => time <= at)!,
        at,
        obstacles,
      ),
    );
  });

  it('messages move sideways to avoid collisions', () => {
    const shifts = frames.flat().map(({ shift }) => Math.hypot(shift.x, shift.y));
    expect(max(shifts)).toBeGreaterThan(0.75 * laptop.em);
  });

  it('no message jumps aside, even when another appears, passes or arrives', () => {
    const steps = pairs(frames).flatMap(([before, after]) =>
      cross(before, after)
        .filter(([a, b]) => a.message.key === b.message.key)
        .map(([{ shift: a }, { shift: b }]) => Math.hypot(a.x - b.x, a.y - b.y)),
    );
    expect(max(steps)).toBeLessThan(laptop.em);
  });
});

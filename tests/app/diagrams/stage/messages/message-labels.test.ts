import { describe, expect, it } from 'vitest';
import type { Box } from '../../../../../src/app/diagrams/stage/geometry.js';
import { rankMessagesToLabel } from '../../../../../src/app/diagrams/stage/messages/message-label-choice.js';
import {
  chooseLabel,
  placeLabel,
} from '../../../../../src/app/diagrams/stage/messages/message-label-placement.js';
import {
  placeMessages,
  type PlacedStageMessage,
} from '../../../../../src/app/diagrams/stage/messages/message-placement.js';
import {
  gapBetween,
  movableBoxOf,
} from '../../../../../src/app/diagrams/stage/messages/message-separation.js';
import {
  stageMessagesOf,
  type MessageRoleInStep,
} from '../../../../../src/app/diagrams/stage/messages/messages-in-flight.js';
import { placeStillLabels } from '../../../../../src/app/diagrams/stage/messages/still-label-placement.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { stageWith } from '../../../../support/plain-stage.js';
import {
  crash,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../../../support/short-runs.js';

const geometry = stageWith([50, 200], [550, 200]);
const request = () =>
  stageMessagesOf(geometry, playMoves([timeOut('S1')], { nodes: 2 }).world.exchanges)[0]!;

/** A message of 20 by 20 px. Its trail comes from 100 px to its left. */
function messageAt(x: number, y: number, part: MessageRoleInStep = 'effect'): PlacedStageMessage {
  const lane = { from: { x: x - 100, y }, control: { x: x - 50, y }, to: { x, y } };
  return {
    message: { ...request(), lane, part },
    along: 1,
    angle: 0,
    position: { x, y },
    shift: { x: 0, y: 0 },
    box: { x, y, halfWidth: 10, halfHeight: 10 },
    isGone: false,
  };
}

/** A pale message without a trail, which only takes up room. */
function blocker(x: number, y: number, halfWidth: number, halfHeight: number): PlacedStageMessage {
  return { ...messageAt(x, y, 'unrelated'), along: 0, box: { x, y, halfWidth, halfHeight } };
}

const labelOf = (placed: PlacedStageMessage[], texts: Box[] = [], text = 'yes') =>
  placeStillLabels([[{ message: placed[0]!.message, text }]], placed, { geometry, texts })[0];

const sideWithTextAt = (y: number) =>
  Math.sign(
    labelOf(
      [messageAt(300, 200), blocker(325, 200, 10, 2)],
      [{ x: 250, y, width: 100, height: 10 }],
    )!.box.y - 200,
  );

const sideWithTrailAt = (y: number) =>
  Math.sign(labelOf([messageAt(300, 200), messageAt(370, y)])!.box.y - 200);

const labelInCrowd = (size: number) =>
  labelOf([messageAt(300, 200), blocker(300, 200, size, size)]);

describe('In a stopped picture, a message’s label', () => {
  it('is next to its message and off its trail, on one line and without a connector', () => {
    const own = messageAt(300, 200);
    const { box, lines, connector } = labelOf([own])!;
    expect([lines, connector]).toEqual([['yes'], null]);
    expect(gapBetween(box, own.box)).toBeCloseTo(3, -0.5);
    expect(box.x > 300 || Math.abs(box.y - 200) > 10).toBe(true);
  });

  it('keeps away from a message that it does not describe', () => {
    const own = messageAt(300, 200);
    for (const side of [-1, 1]) {
      const { box } = labelOf([own, messageAt(310, 200 + side * 40, 'cause')])!;
      expect(Math.sign(box.y - 200)).toBe(-side);
    }
  });

  it.each([
    ['a copy of its message', 'effect'],
    ['a pale message', 'unrelated'],
  ] as const)('may be as near to %s', (_, part) => {
    const own = messageAt(300, 200);
    const { box } = labelOf([own])!;
    const other = messageAt(box.x, box.y + Math.sign(box.y - 200) * 19, part);
    expect(labelOf([own, other])?.box).toEqual(box);
  });

  it('keeps away from a server’s label', () => {
    expect([sideWithTextAt(167), sideWithTextAt(223)]).toEqual([1, -1]);
  });

  it('leaves a place that is as near to a server’s label as to its message', () => {
    const own = messageAt(300, 200);
    const { box } = labelOf([own])!;
    const text = { x: box.x + box.halfWidth + 2.5, y: 150, width: 50, height: 100 };
    const moved = labelOf([own], [text])!.box;
    expect(gapBetween(moved, movableBoxOf(text))).toBeGreaterThan(gapBetween(moved, own.box) + 1);
  });

  it('is not across the trail of another message', () => {
    expect([sideWithTrailAt(182), sideWithTrailAt(218)]).toEqual([1, -1]);
  });

  it('stays on the stage', () => {
    const { box } = labelOf([messageAt(590, 10)], [], 'vote for me?')!;
    expect(box.x + box.halfWidth).toBeLessThan(600);
    expect(box.y - box.halfHeight).toBeGreaterThan(0);
  });

  it('has a connector if it is further away, and is left out if it would be too far', () => {
    expect(labelInCrowd(25)?.connector?.[1]).toEqual({ x: 300, y: 200 });
    expect(labelInCrowd(65)).toBeUndefined();
  });

  it('is left out if its connector would cross another message', () => {
    const rival = { ...blocker(300, 200, 25, 25), message: messageAt(0, 0, 'answer').message };
    expect(labelOf([messageAt(300, 200, 'cause'), rival])).toBeUndefined();
  });

  it('moves off its own trail if there is room elsewhere', () => {
    const walls = [-1, 1].map((side) => blocker(300, 200 + side * 30, 15, 20));
    expect(
      labelOf([messageAt(300, 200), ...walls, blocker(311, 200, 3, 3)])?.box.x,
    ).toBeGreaterThan(300);
  });

  it('is left out if it would be nearer to a server’s label', () => {
    const text = { x: 289, y: 189, width: 22, height: 22 };
    expect(labelOf([messageAt(300, 200)], [text])).toBeUndefined();
  });

  it('is left out if it would be nearer to another message, unless its own caused the step', () => {
    const rival = { ...blocker(300, 200, 11, 11), message: messageAt(0, 0, 'answer').message };
    expect(labelOf([messageAt(300, 200, 'effect'), rival])).toBeUndefined();
    expect(labelOf([messageAt(300, 200, 'cause'), rival])?.text).toBe('yes');
  });

  it.each([
    ['no: my own log is newer', 80, ['no:', 'my own log is newer']],
    ['store entry 12 now', 60, ['store', 'entry 12 now']],
  ])('breaks “%s” into two lines in a narrow gap', (text, halfGap, lines) => {
    const walls = [-1, 1].map((side) => blocker(300 + side * (halfGap + 80), 200, 100, 200));
    expect(labelOf([messageAt(300, 200), ...walls], [], text)?.lines).toEqual(lines);
  });

  it('does not cover an earlier label', () => {
    const placed = [messageAt(300, 200)];
    const groups = ['yes', 'no'].map((text) => [{ message: placed[0]!.message, text }]);
    const [first, second] = placeStillLabels(groups, placed, { geometry, texts: [] });
    expect(gapBetween(first!.box, second!.box)).toBeGreaterThan(0);
  });

  it('goes to the first message of its group that has room', () => {
    const placed = [150, 300, 450].map((x) => messageAt(x, 300));
    const group = placed.map(({ message }, i) => ({ message, text: `copy ${i}` }));
    const all = [...placed, blocker(150, 300, 90, 100)];
    const labels = placeStillLabels([group], all, { geometry, texts: [] });
    expect(labels.map(({ text }) => text)).toEqual(['copy 1']);
  });
});

function chosenAmong(...texts: Box[]) {
  const message = request();
  return chooseLabel([{ message, text: 'yes' }], [message], { geometry, texts });
}

describe('The label of a moving message', () => {
  const BELOW = { x: 0, y: 1 };
  function labelAmong(others: PlacedStageMessage[], texts: Box[] = [], y = 200) {
    const own = messageAt(300, y);
    const label = { message: own.message, text: 'yes', side: BELOW };
    return placeLabel(label, [own, ...others], { geometry, texts });
  }

  it('is beside it, on the chosen side', () => {
    expect(labelAmong([])).toMatchObject({ box: { x: 300, y: 217.5 }, opacity: 1 });
  });

  it('is pushed aside by another message, and fades out if it is pushed far', () => {
    expect(labelAmong([blocker(300, 205, 10, 10)])).toMatchObject({
      box: { y: 222.5 },
      opacity: 1,
    });
    expect(labelAmong([blocker(300, 207.5, 10, 10)]).opacity).toBeCloseTo(0.5);
  });

  it('fades out if it is nearer to a server’s label than to its message', () => {
    const text = { x: 280, y: 200, width: 40, height: 15 };
    expect(labelAmong([], [text]).opacity).toBe(0);
  });

  it('fades out if it ends up far from its message', () => {
    const own = messageAt(50, 220);
    const label = { message: own.message, text: 'yes', side: BELOW };
    const opacityWith = (outerRadius: number) =>
      placeLabel(label, [own], { geometry: { ...geometry, outerRadius }, texts: [] }).opacity;
    expect([opacityWith(39), opacityWith(45)]).toEqual([1, 0]);
  });

  it('fades out if the edge of the stage pushes it far along its message', () => {
    const opacities = [25, 10].map((x) => {
      const own = messageAt(x, 100);
      const label = { message: own.message, text: 'will you vote for me?', side: BELOW };
      return placeLabel(label, [own], { geometry, texts: [] }).opacity;
    });
    expect(opacities).toEqual([1, 0]);
  });

  it('fades out if the edge of the stage pushes it onto its message', () => {
    expect(labelAmong([], [], 385).opacity).toBe(0);
  });

  it('is on the right of its course, unless the left has more room during the flight', () => {
    expect(chosenAmong()?.side.y).toBe(1);
    expect(chosenAmong({ x: 200, y: 222, width: 300, height: 60 })?.side.y).toBe(-1);
  });

  it('is not chosen if it would be invisible when the message is sent', () => {
    const { position } = placeMessages([request()], () => 0, { geometry, texts: [] })[0]!;
    expect(chosenAmong({ x: position.x - 99, y: 100, width: 200, height: 200 })).toBeNull();
  });
});

function rankAfter(moves: Move[], ofSubject: (to: string) => boolean = () => false, nodes = 3) {
  const { world } = playWithLeader(moves, { nodes });
  const ids = world.servers.map(({ id }) => id);
  const stage = layOutStage(ids, { width: 700, height: 400 }, 14);
  const subject = world.exchanges.filter(({ to }) => ofSubject(to));
  return rankMessagesToLabel(stageMessagesOf(stage, world.exchanges), world, subject).map(
    ({ from, to }) => `${from.id} → ${to.id}`,
  );
}

describe('The message that gets a label', () => {
  it('is not a heartbeat, unless that is the subject', () => {
    expect(rankAfter([72])).toEqual([]);
    expect(rankAfter([72], (to) => to === 'S3')).toEqual(['S1 → S3']);
  });

  it('is not on its way to a crashed server', () => {
    expect(rankAfter([crash('S2'), write(1)])).toEqual(['S1 → S3']);
  });

  it('is the newest of its rank', () => {
    expect(rankAfter([timeOut('S2'), 1, timeOut('S3')])[0]).toBe('S3 → S1');
  });

  it('is a refusal rather than a request', () => {
    expect(rankAfter([write(1), timeOut('S2'), 10])).toEqual(['S2 → S1', 'S1 → S2', 'S3 → S2']);
  });

  it('is one of at most four', () => {
    expect(rankAfter([write(1)], undefined, 7)).toHaveLength(4);
  });
});

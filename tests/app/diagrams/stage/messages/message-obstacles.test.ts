import { expect, it } from 'vitest';
import { timeoutRaysBoxOf } from '../../../../../src/app/diagrams/stage/labels/label-candidates.js';
import { placeMessages } from '../../../../../src/app/diagrams/stage/messages/message-placement.js';
import {
  gapBetween,
  gapToObstacles,
  movableBoxOf,
} from '../../../../../src/app/diagrams/stage/messages/message-separation.js';
import { stageMessagesOf } from '../../../../../src/app/diagrams/stage/messages/messages-in-flight.js';
import { placeStillLabels } from '../../../../../src/app/diagrams/stage/messages/still-label-placement.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { playMoves, timeOut } from '../../../../support/short-runs.js';

const geometry = layOutStage(['S1', 'S2', 'S3'], { width: 850, height: 560 }, 14);
const voteRequestsOf = (id: string) =>
  stageMessagesOf(geometry, playMoves([timeOut(id)]).world.exchanges);

it.each([-6, 6])(
  'A message stays on its lane’s side of a text that is %i px off the lane',
  (offset) => {
    const messages = voteRequestsOf('S3').filter(({ to }) => to.id === 'S2');
    const { x, y } = placeMessages(messages, () => 0.5, { geometry, texts: [] })[0]!.position;
    const texts = [{ x: x - 50, y: y + offset - 10, width: 100, height: 20 }];
    const { shift } = placeMessages(messages, () => 0.5, { geometry, texts })[0]!;
    expect(Math.sign(shift.y)).toBe(-Math.sign(offset));
  },
);

it('The label of a vote request keeps clear of the candidate’s rays', () => {
  const messages = voteRequestsOf('S2');
  const obstacles = { geometry, texts: [] };
  const placed = placeMessages(messages, () => 0, obstacles);
  const [label] = placeStillLabels(
    [[{ message: messages[0]!, text: 'vote for me?' }]],
    placed,
    obstacles,
  );
  const rays = movableBoxOf(timeoutRaysBoxOf(geometry.spots[1]!, geometry));
  expect(gapBetween(label!.box, rays)).toBeGreaterThanOrEqual(0);
});

it('Equal messages share one label', () => {
  const messages = voteRequestsOf('S2');
  const obstacles = { geometry, texts: [] };
  const placed = placeMessages(messages, () => 0.5, obstacles);
  const labelsOf = (...texts: string[]) =>
    placeStillLabels(
      messages.map((message, i) => [{ message, text: texts[i]! }]),
      placed,
      obstacles,
    );
  expect(labelsOf('yes', 'no')).toHaveLength(2);
  expect(labelsOf('yes', 'yes')).toHaveLength(1);
});

it.each(['S1', 'S3', 'S5', 'S8'])(
  'The entries that %s sends to eight followers cover neither each other nor a server in a stopped picture',
  (leader) => {
    const ids = Array.from({ length: 9 }, (_, i) => `S${i + 1}`);
    const obstacles = { geometry: layOutStage(ids, { width: 960, height: 880 }, 33), texts: [] };
    const request = { do: 'request', to: leader, command: 'SET temperature = 21degrees' } as const;
    const { exchanges } = playMoves([timeOut(leader), 50, request], { nodes: 9 }).world;
    const messages = stageMessagesOf(obstacles.geometry, exchanges)
      .filter(({ glyph }) => glyph.kind === 'row')
      .map((message) => ({ ...message, part: 'effect' as const }));
    const boxes = placeMessages(messages, () => 0, obstacles).map(({ position, message }) => ({
      ...position,
      ...message.size,
    }));
    const gaps = boxes.flatMap((box, i) => [
      gapToObstacles(box, obstacles, obstacles.geometry.disc),
      ...boxes.slice(i + 1).map((other) => gapBetween(box, other)),
    ]);
    expect(boxes).toHaveLength(8);
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(0);
  },
);

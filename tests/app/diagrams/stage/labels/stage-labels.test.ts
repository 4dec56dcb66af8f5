import { describe, expect, it } from 'vitest';
import {
  CLIENT_SIZES_EM,
  LONG_CLIENT_SIZES_EM,
  SMALL_CLIENT_SIZES_EM,
} from '../../../../../src/app/diagrams/stage/clients/client-queues.js';
import { faultLabels } from '../../../../../src/app/diagrams/stage/labels/fault-labels.js';
import {
  measureNoteLayout,
  plainLine,
} from '../../../../../src/app/diagrams/stage/labels/note-forms.js';
import type { StageLabelInputs } from '../../../../../src/app/diagrams/stage/labels/stage-labels.js';
import { namedServerGroup } from '../../../../../src/app/diagrams/stage/server-groups.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { visibleTallies } from '../../../../../src/teaching/annotations/server-annotations.js';
import { placedLabelsOf } from '../../../../support/placed-labels.js';
import { stageWith } from '../../../../support/plain-stage.js';
import { cutOneWay, playMoves, timeOut, type Move } from '../../../../support/short-runs.js';

const STAGE = stageWith([300, 70], [420, 300], [180, 300]);

const labelsAfter = (moves: Move[], scene: Partial<StageLabelInputs> = {}, stage = STAGE) =>
  placedLabelsOf(playMoves(moves).world, stage, scene);

const findLabel = (kind: string, ...scene: Parameters<typeof labelsAfter>) =>
  labelsAfter(...scene).find((label) => label.kind === kind && label.owner.ids.includes('S1'));

describe('A caption', () => {
  it.each([
    ['full', 25],
    ['role', 11.5],
    ['none', undefined],
  ] as const)('with the detail “%s” has the height %s', (detail, height) => {
    expect(findLabel('caption', [], { captionDetailOf: () => detail })?.box.height).toBe(height);
  });

  it('has no line for a note while its server is a candidate', () => {
    const stage = { ...STAGE, captionSize: 'narrow' } as const;
    const heightAfter = (...moves: Move[]) =>
      findLabel('caption', moves, { hasCaptionNotes: true }, stage)?.box.height;
    expect([heightAfter(), heightAfter(timeOut('S1'))]).toEqual([31, 21.5]);
  });

  it('is marked if its timer competes', () => {
    expect(findLabel('caption', [], { competing: ['S1'] })?.isCompeting).toBe(true);
    expect(findLabel('caption', [], { competing: ['S2'] })?.isCompeting).toBe(false);
  });
});

it('No label moves when an election begins and a client appears', () => {
  const groups = [namedServerGroup('both', ['S1', 'S2'], 'cool')];
  const before = labelsAfter([], { groups });
  const after = labelsAfter([timeOut('S1')], { groups, serversWithClients: ['S1', 'S2'] });
  expect(after.map(({ kind }) => kind).slice(0, 3)).toEqual(['tally', 'client', 'client']);
  expect(after.slice(3).map(({ box }) => box)).toEqual(before.map(({ box }) => box));
});

it('A client’s label is small on a crowded stage, and large for a long command', () => {
  const scene = { serversWithClients: ['S1'] };
  const crowded = { ...STAGE, captionSize: 'role' } as const;
  const long = { ...scene, hasLongRequests: true };
  expect(findLabel('client', [], scene)?.forms).toBe(CLIENT_SIZES_EM);
  expect(findLabel('client', [], scene, crowded)?.forms).toBe(SMALL_CLIENT_SIZES_EM);
  expect(findLabel('client', [], long, crowded)?.forms).toBe(LONG_CLIENT_SIZES_EM);
});

const notesOf = (...groups: string[][]) =>
  labelsAfter([], { groups: groups.map((ids) => namedServerGroup('A', ids, 'cool')) }).filter(
    ({ kind }) => kind === 'group',
  );

describe('A group’s note', () => {
  it('is beside a server that is in no other group, if it has one', () => {
    const notes = notesOf(['S1', 'S2'], ['S2', 'S3'], ['S2']);
    expect(notes.map(({ owner }) => owner.ids)).toEqual([['S1'], ['S3'], ['S2']]);
  });

  it('loses its card only as a last resort', () => {
    expect(notesOf(['S1'])[0]?.forms.map((form) => 'isCard' in form)).toEqual([true, false]);
  });
});

it('A tally in joint consensus replaces the row of ballots', () => {
  const { world } = playMoves([timeOut('S1')]);
  const [tally] = visibleTallies(world, null, null);
  const tallies = [
    {
      ...tally!,
      voters: [
        ['S1', 'S2'],
        ['S1', 'S3'],
      ],
    },
  ];
  const kinds = placedLabelsOf(world, STAGE, { tallies }).map(({ kind }) => kind);
  expect(kinds.filter((kind) => kind !== 'caption')).toEqual(['joint-tally']);
});

it('A note keeps its size when its count or its text changes', () => {
  const [short, long] = [plainLine('1 vote'), plainLine('1 vote, and lost')];
  expect(measureNoteLayout([short]).width).toBe(measureNoteLayout([plainLine('4 vote')]).width);
  expect(measureNoteLayout([short], [long]).width).toBe(measureNoteLayout([long]).width);
});

const slow = (from: string, to: string): Move => ({
  do: 'link',
  from,
  to,
  latency: [100, 100],
  loss: 0.3,
});

const labelAfter = (...moves: Move[]) => faultLabels(playMoves(moves).world, en)[0]!;

const formsAfter = (...moves: Move[]) =>
  labelAfter(...moves).forms.map(({ lines }) => lines.map((line) => 'text' in line && line.text));

describe('The label of a fault', () => {
  it('is on the ring for a clock, and no higher than its text', () => {
    expect(labelAfter({ do: 'clock', node: 'S2', rate: 2 })).toMatchObject({
      owner: { at: 'ring', ids: ['S2'] },
      forms: [{ isCard: true, height: 1.15 }],
    });
  });

  it('is on its link, and knows of a cut in either direction', () => {
    const cuts = [[], [cutOneWay('S1', 'S2')], [cutOneWay('S2', 'S1')]];
    const anchors = cuts.map((cut) => labelAfter(slow('S1', 'S2'), ...cut).owner.at);
    expect(anchors).toEqual(['link', 'cut-link', 'cut-link']);
  });

  it('shrinks to two lines and then to the loss, if both directions are alike', () => {
    expect(formsAfter(slow('S1', 'S2'), slow('S2', 'S1'))).toEqual([
      ['100 ms, 30% loss'],
      ['100 ms', '30% loss'],
      ['30% loss'],
    ]);
  });

  it('keeps its arrow in every form, if only one direction is slow', () => {
    expect(formsAfter(slow('S2', 'S1')).map(([first]) => first)).toEqual([
      '→ S1: 100 ms, 30% loss',
      '→ S1: 100 ms',
      '→ S1',
    ]);
  });
});

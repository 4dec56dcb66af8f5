import { pairs } from 'd3';
import { describe, expect, it } from 'vitest';
import type { LabelBox } from '../../../../../src/app/diagrams/stage/geometry.js';
import {
  placeLabels,
  type LabelToPlace,
} from '../../../../../src/app/diagrams/stage/labels/label-placement.js';
import { stageWith } from '../../../../support/plain-stage.js';

type Kind = LabelToPlace['kind'];

/* A label on the ring of S1 has only two places, which makes its choice easy to see. It prefers the bottom. */
const BOTTOM: LabelBox = { x: 290, y: 220, width: 20, height: 10, anchor: 'middle' };
const TOP: LabelBox = { ...BOTTOM, y: 170 };
const SMALL = { width: 2, height: 1 };

const movable = (kind: Kind, changes: Partial<LabelToPlace> = {}): LabelToPlace => ({
  kind,
  owner: { at: 'ring', ids: ['S1'] },
  forms: [SMALL],
  ...changes,
});

const fixed = (kind: Kind, box: LabelBox, id = 'S1', minBox = box): LabelToPlace =>
  movable(kind, { owner: { at: 'server', ids: [id] }, fixed: { box, minBox } });

/** A caption whose role is above this box, and whose countdown is in it. */
function captionWithCountdownAt(box: LabelBox): LabelToPlace {
  const role = { ...box, y: box.y - 12 };
  return fixed('caption', { ...role, height: 22 }, 'S1', role);
}

const place = (...labels: LabelToPlace[]) => placeLabels(labels, stageWith([300, 200]));
const shownKinds = (...labels: LabelToPlace[]) => place(...labels).map(({ kind }) => kind);

/** Finds where the first label is shown among the others. */
const placed = (label: LabelToPlace, ...others: LabelToPlace[]) =>
  place(label, ...others).find(({ owner }) => owner === label.owner);

describe('A label', () => {
  it('takes its best place if that is free', () => {
    expect(placed(movable('client'))?.box).toEqual(BOTTOM);
  });

  it.each(pairs<Kind>(['caption', 'tally', 'client', 'clock', 'group', 'link', 'joint-tally']))(
    'of the kind %s chooses its place before one of the kind %s',
    (first, second) => {
      expect(placed(movable(second), movable(first))?.box).toEqual(TOP);
    },
  );

  it('reserves its place while it is absent, so that nothing moves when it appears', () => {
    expect(place(movable('client', { isAbsent: true }), movable('group'))).toMatchObject([
      { kind: 'group', box: TOP },
    ]);
  });

  it('reserves the part of its place that it does not fill yet', () => {
    const caption = captionWithCountdownAt(BOTTOM);
    const role = caption.fixed!.minBox;
    expect(place({ ...caption, shownBox: role }, movable('client'))).toMatchObject([
      { kind: 'client', box: TOP },
      { kind: 'caption', box: role },
    ]);
  });

  it('covers a countdown rather than a role, and cuts that caption down to its role', () => {
    const caption = captionWithCountdownAt(TOP);
    expect(place(movable('client'), fixed('caption', BOTTOM), caption)).toMatchObject([
      { kind: 'client', box: TOP },
      { box: BOTTOM },
      { box: caption.fixed!.minBox },
    ]);
  });

  it('covers a role rather than a client', () => {
    const others = [fixed('client', BOTTOM), fixed('caption', TOP)];
    expect(placed(movable('group'), ...others)?.box).toEqual(TOP);
  });

  it.each(['caption', 'group'] as const)(
    'keeps away from another server’s %s, whose next line it would seem to be',
    (kind) => {
      const below = { ...BOTTOM, y: 235 };
      expect(placed(movable('link'), fixed(kind, below, 'S2'))?.box).toEqual(TOP);
      expect(placed(movable('link'), fixed(kind, below, 'S1'))?.box).toEqual(BOTTOM);
      expect(placed(movable('link'), fixed(kind, { ...below, y: 242 }, 'S2'))?.box).toEqual(BOTTOM);
    },
  );

  it('of a client may be next to another server’s caption', () => {
    const caption = fixed('caption', { ...BOTTOM, y: 235 }, 'S2');
    expect(placed(movable('client'), caption)?.box).toEqual(BOTTOM);
  });

  it('of a client takes the place of its own server’s ballots rather than another’s', () => {
    const rows = [fixed('tally', BOTTOM, 'S2'), fixed('tally', TOP, 'S1')];
    const absent = rows.map((row) => Object.assign(row, { isAbsent: true }));
    expect(placed(movable('client'), ...absent)?.box).toEqual(TOP);
  });

  it('of a joint tally takes the place of the row of ballots', () => {
    const row = { ...fixed('tally', BOTTOM), isAbsent: true };
    expect(placed(movable('joint-tally'), row)?.box).toEqual(BOTTOM);
  });

  it('of a group covers a follower’s role rather than a leader’s, also after a change of leader', () => {
    const stage = stageWith([300, 200]);
    const boxWithLeader = (isOfLeader: boolean) =>
      placeLabels(
        [movable('group'), { ...fixed('caption', BOTTOM), isOfLeader }, fixed('caption', TOP)],
        stage,
      )[0]?.box;
    expect([boxWithLeader(false), boxWithLeader(true)]).toEqual([BOTTOM, TOP]);
  });
});

const besideBoth = (x: number) => [BOTTOM, TOP].map((box) => fixed('caption', { ...box, x }));

describe('A label with several forms', () => {
  const forms = [{ width: 8, height: 1 }, { width: 3, height: 1 }, SMALL];

  it('takes the longest if there is room', () => {
    expect(placed(movable('group', { forms }))?.formIndex).toBe(0);
  });

  it('moves a little rather than become shorter', () => {
    const label = placed(movable('group', { forms }), besideBoth(320)[0]!);
    expect(label).toMatchObject({ formIndex: 0, box: { y: TOP.y } });
  });

  it('becomes shorter rather than cover another label', () => {
    expect(placed(movable('group', { forms }), ...besideBoth(320))?.formIndex).toBe(1);
    expect(placed(movable('group', { forms }), ...besideBoth(312))?.formIndex).toBe(2);
  });

  it('covers a countdown rather than take its shortest form', () => {
    const captions = [BOTTOM, TOP].map((box) => captionWithCountdownAt({ ...box, x: 312 }));
    expect(placed(movable('client', { forms }), ...captions)?.formIndex).toBe(0);
  });

  it('covers a role rather than take a form that loses something important', () => {
    const costly = [forms[0]!, { ...SMALL, cost: 30 }];
    expect(placed(movable('group', { forms: costly }), ...besideBoth(320))?.formIndex).toBe(0);
  });

  it('is left out if no form fits on the stage', () => {
    expect(place(movable('group', { forms: [{ width: 70, height: 1 }] }))).toEqual([]);
  });
});

describe('Of two labels in one place', () => {
  it.each([
    ...pairs<Kind>(['tally', 'client', 'group', 'caption', 'clock', 'link']),
    ['joint-tally', 'client'],
  ] as const)('the %s hides the %s', (shown, hidden) => {
    expect(shownKinds(fixed(hidden, TOP), fixed(shown, TOP))).toEqual([shown]);
  });

  it('only a tally hides the caption of a competing timer', () => {
    const caption = { ...fixed('caption', TOP), isCompeting: true };
    expect(shownKinds(caption, fixed('client', TOP))).toEqual(['caption']);
    expect(shownKinds(caption, fixed('tally', TOP))).toEqual(['tally']);
  });

  it('a leader’s role hides a group’s note only while a tally is shown', () => {
    const labels = [{ ...fixed('caption', TOP), isOfLeader: true }, fixed('group', TOP)];
    const tally = fixed('tally', BOTTOM);
    expect(shownKinds(...labels, { ...tally, isAbsent: true })).toEqual(['group']);
    expect(shownKinds(...labels, tally)).toEqual(['tally', 'caption']);
  });
});

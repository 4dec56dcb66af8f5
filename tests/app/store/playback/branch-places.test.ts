import { describe, expect, it } from 'vitest';
import type { Raftarium } from '../../../../src/app/store/store.js';
import { crashLeader, giveLecture, titleIn, writeOf } from '../../../support/live-lecture.js';
import { crash } from '../../../support/short-runs.js';

const placeOf = (page: Raftarium) => [page.playhead().time, titleIn(page.store.getState())];
const lecture = (): Raftarium =>
  giveLecture({ seed: 1, nodes: 3 }, writeOf('SET x = 1'), crashLeader).page;

function press(page: Raftarium, times: number): void {
  for (let i = 0; i < Math.abs(times); i++) page.stepOver(times > 0 ? 1 : -1);
}

describe('A branch reopens', () => {
  it('where the user was before going back to act differently', () => {
    const page = lecture();
    const left = placeOf(page);
    press(page, -7);
    page.dispatch(crash('S1'));
    press(page, 1);
    page.reopenBranch(0);
    expect(placeOf(page)).toEqual(left);
  });

  it('at the step that a replay from the start had reached', () => {
    const page = lecture();
    page.seekStart();
    press(page, 2);
    const left = placeOf(page);
    page.dispatch(crash('S1'));
    page.reopenBranch(0);
    expect(placeOf(page)).toEqual(left);
  });

  it('at the step from which the user switched to another branch', () => {
    const page = lecture();
    press(page, -7);
    page.dispatch(crash('S1'));
    const { id } = page.branch();
    page.reopenBranch(0);
    press(page, -3);
    const left = placeOf(page);
    page.reopenBranch(id);
    expect(titleIn(page.store.getState())).toMatch(/^You crashed S1/);
    page.reopenBranch(0);
    expect(placeOf(page)).toEqual(left);
  });
});

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { saveChallengeScore } from '../../../../src/app/features/course/scenarios/challenge-scores.js';
import { startPractice } from '../../../../src/app/features/explore/log-questions/exercise-attempts.js';
import {
  loadStoredClass,
  saveStoredClass,
} from '../../../../src/app/features/presenting/my-classes/class-storage.js';
import { withoutItem } from '../../../../src/app/features/presenting/my-classes/stored-class.js';
import { MemoryStorage } from '../../../support/memory-storage.js';

let local: MemoryStorage;
beforeEach(() => void vi.stubGlobal('localStorage', (local = new MemoryStorage())));
afterEach(() => void vi.unstubAllGlobals());

describe('A record that this release cannot read stays stored', () => {
  it('when another item of its class is deleted', () => {
    const items = { a: { scenario: 'of-a-later-release' }, b: { scenario: 'figure-8' } };
    local.setItem('raftarium.classes.1', JSON.stringify({ name: 'A', order: ['a', 'b'], items }));
    saveStoredClass('1', withoutItem(loadStoredClass('1')!, 'b'));
    expect(local.parse('raftarium.classes.1')).toEqual({
      name: 'A',
      order: ['a'],
      items: { a: items.a },
      changedAt: expect.any(Number),
    });
  });

  it('when another exercise is started', () => {
    local.setItem('raftarium.exercises', '[{"code":"of-a-later-release"}]');
    startPractice();
    expect(local.parse('raftarium.exercises')).toMatchObject([
      { code: 'of-a-later-release' },
      { code: 'practice' },
    ]);
  });

  it('when another challenge is solved', () => {
    local.setItem('raftarium.challenges', '{"later":{"steps":3}}');
    saveChallengeScore('solved', 2);
    expect(local.parse('raftarium.challenges')).toEqual({ later: { steps: 3 }, solved: 2 });
  });
});

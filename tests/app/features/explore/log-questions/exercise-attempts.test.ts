import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  areAttemptsSaved,
  findAttempt,
  startOrResumeAttempt,
  finishAttempt,
  saveSelectedOptions,
} from '../../../../../src/app/features/explore/log-questions/exercise-attempts.js';
import { parseAssignment } from '../../../../../src/teaching/log-questions/exercises/exercise-assignment.js';

const CODE = 'elect-3-1-k3f9';
const start = (name: string) => startOrResumeAttempt(parseAssignment(CODE)!, name);

function stubStorage(stored: string | null = null): void {
  vi.stubGlobal('localStorage', {
    getItem: () => stored,
    setItem: (_: string, value: string) => void (stored = value),
  });
}

afterEach(() => vi.unstubAllGlobals());

describe('an attempt at an exercise', () => {
  it('stays finished when the name is entered again in another spelling', () => {
    stubStorage();
    finishAttempt(start('Ann'), 5);
    expect(start('Bob').finished).toBeNull();
    expect(start(' ANN ').finished).toBe(5);
    expect(findAttempt({ code: CODE, who: 'ann' })?.who).toBe('Ann');
  });

  it('keeps the answers of each student who shares the browser', () => {
    stubStorage();
    const [ann, bob] = [start('Ann'), start('Bob')];
    saveSelectedOptions(ann, 0, ['S1']);
    saveSelectedOptions(bob, 0, ['S2']);
    expect(['Ann', 'Bob'].map((name) => start(name).exercise.tasks[0]?.ticked)).toEqual([
      ['S1'],
      ['S2'],
    ]);
  });

  it('cannot be changed from a tab that was opened before it was finished', () => {
    stubStorage();
    const inOtherTab = start('Ann');
    const finished = finishAttempt(inOtherTab, 5);
    expect(finishAttempt(inOtherTab, 9)).toEqual(finished);
  });

  it('keeps the answers selected in another tab', () => {
    stubStorage();
    const inBothTabs = start('Ann');
    saveSelectedOptions(inBothTabs, 0, ['S2']);
    expect(finishAttempt(inBothTabs, 5).exercise.tasks[0]?.ticked).toEqual(['S2']);
  });

  it.each(['{', '7', '[{"code":1}]'])('starts afresh if the storage holds %s', (stored) => {
    stubStorage(stored);
    expect(findAttempt({ code: CODE, who: 'Ann' })).toBeUndefined();
    expect(start('Ann')).toEqual(findAttempt({ code: CODE, who: 'Ann' }));
  });

  it('is kept in memory if the browser refuses to save it', () => {
    vi.stubGlobal('localStorage', undefined);
    finishAttempt(start('Cleo'), 5);
    expect([start('Cleo').finished, areAttemptsSaved()]).toEqual([5, false]);
  });
});

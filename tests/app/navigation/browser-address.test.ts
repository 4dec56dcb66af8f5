import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { replaceHash, tryWriteHistory } from '../../../src/app/store/util/browser-address.js';
import { fakeHistory } from '../../support/fake-history.js';

const location = new URL('https://raftarium.example/');

function throwOverLimit(): never {
  throw new DOMException('more than 100 times per 10 seconds', 'SecurityError');
}

const liftLimit = (): void => void Object.assign(window, { history: fakeHistory(location) });

describe.each([
  ['throws an error', throwOverLimit],
  ['ignores the call', () => {}],
])('If the browser %s at its limit', (_, refuse) => {
  beforeEach(() => {
    location.hash = '#start';
    vi.useFakeTimers();
    const history = { state: null, replaceState: refuse, pushState: refuse };
    vi.stubGlobal('window', { location, history });
  });

  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  it('the latest address is shown once it accepts changes again', () => {
    replaceHash('#logs=4');
    replaceHash('#logs=4,4');
    vi.advanceTimersByTime(5000);
    liftLimit();
    vi.advanceTimersByTime(5000);
    expect([location.hash, vi.getTimerCount()]).toEqual(['#logs=4,4', 0]);
  });

  it('an address that the user has entered in the meantime stays', () => {
    replaceHash('#logs=4');
    location.hash = '#scenario=figure-8';
    liftLimit();
    vi.advanceTimersByTime(5000);
    expect(location.hash).toBe('#scenario=figure-8');
  });

  it('a new entry is reported as refused', () => {
    expect(tryWriteHistory('pushState', { at: 1 })).toBe(false);
    liftLimit();
    expect(tryWriteHistory('pushState', { at: 1 })).toBe(true);
  });
});

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { replaceAddress } from '../../../src/app/store/util/browser-address.js';

const location = { href: '' };
let isOverLimit = true;

beforeEach(() => {
  location.href = '#start';
  isOverLimit = true;
  vi.useFakeTimers();
  function replaceState(_state: unknown, _title: string, url: string): void {
    if (isOverLimit) throw new DOMException('more than 100 times per 10 seconds', 'SecurityError');
    location.href = url;
  }
  vi.stubGlobal('window', { location, history: { replaceState } });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('shows the latest address once the browser accepts changes again', () => {
  replaceAddress('#logs=4');
  replaceAddress('#logs=4,4');
  vi.advanceTimersByTime(5000);
  isOverLimit = false;
  vi.advanceTimersByTime(5000);
  expect(location.href).toBe('#logs=4,4');
});

it('leaves an address that the user has entered in the meantime', () => {
  replaceAddress('#logs=4');
  location.href = '#scenario=figure-8';
  isOverLimit = false;
  vi.advanceTimersByTime(5000);
  expect(location.href).toBe('#scenario=figure-8');
});

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { keepKeys } from '../../../src/app/shell/early-keys.js';

beforeEach(() => {
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('KeyboardEvent', class extends Event {});
});
afterEach(() => void vi.unstubAllGlobals());

const handle = (event: Event) => event.preventDefault();
const press = () => document.dispatchEvent(new KeyboardEvent('keydown', { cancelable: true }));

it('An early key is pressed again once, unless a control has handled it', () => {
  document.addEventListener('keydown', handle);
  const pressAgain = keepKeys();
  press();
  document.removeEventListener('keydown', handle);
  press();
  const heard = vi.fn<() => void>();
  document.addEventListener('keydown', heard);
  pressAgain();
  expect(heard).toHaveBeenCalledTimes(1);
  press();
  expect(heard).toHaveBeenCalledTimes(2);
});

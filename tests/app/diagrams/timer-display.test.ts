import { expect, it } from 'vitest';
import { formatShortTimeLeft } from '../../../src/app/diagrams/stage/timer-display.js';

it('A timer’s range is shown in seconds that contain it, and an exact timer in ms', () => {
  const timer = { deadline: 9000, duration: 9000 };
  expect(formatShortTimeLeft({ ...timer, unsure: 5000 }, 548)).toBe('3.4–8.5');
  expect(formatShortTimeLeft({ ...timer, unsure: 5000 }, 8990)).toBe('0.0–0.1');
  expect(formatShortTimeLeft(timer, 548)).toBe('8452');
});

import { expect } from 'vitest';

/** Matches the result of a broken case whose observation contains this text. */
export const saying = (text: string) => ({
  verdict: 'broken',
  observed: expect.stringContaining(text),
});

export const PASSED = { verdict: 'passed' };

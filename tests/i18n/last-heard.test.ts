import { expect, it } from 'vitest';
import { lastHeardPhrase } from '../../src/i18n/describe/phrase-parts.js';

it('shows no last-contact time for a server that has never heard from a leader', () => {
  expect(lastHeardPhrase({ leader: null, ago: Infinity }).text).toBe('heard-by-edit');
  expect(lastHeardPhrase({ leader: 'S1', ago: 12.4 }).values).toEqual({ ago: 12 });
});

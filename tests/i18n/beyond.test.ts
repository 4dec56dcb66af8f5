import { describe, expect, it } from 'vitest';
import { enBeyond } from '../../src/i18n/en/capabilities/all.js';
import { leadership } from '../../src/i18n/en/capabilities/leadership.js';
import { members } from '../../src/i18n/en/capabilities/members.js';
import { otherRafts } from '../../src/i18n/en/capabilities/other-rafts.js';
import { snapshots } from '../../src/i18n/en/capabilities/snapshots.js';
import { violations } from '../../src/i18n/en/capabilities/violations.js';
import { enCapabilities } from '../../src/i18n/en/capabilities.js';
import { enFacts } from '../../src/i18n/en/facts.js';
import { enMistakes } from '../../src/i18n/en/mistakes.js';
import { enSituations } from '../../src/i18n/en/situations.js';

describe('The texts about capabilities, bugs and real nodes', () => {
  it('have keys that no other text hides', () => {
    const keys = [
      leadership,
      members,
      otherRafts,
      snapshots,
      violations,
      enCapabilities,
      enMistakes,
    ].flatMap(Object.keys);
    expect(keys.toSorted()).toEqual(Object.keys(enBeyond.texts).toSorted());
    expect(keys.filter((key) => key in enFacts.texts || key in enSituations.texts)).toEqual([]);
  });
});

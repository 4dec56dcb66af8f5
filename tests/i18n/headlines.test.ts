import { describe, expect, it } from 'vitest';
import { proofWords } from '../../src/i18n/catalogs/proof.js';
import { leadership } from '../../src/i18n/en/capabilities/leadership.js';
import { members } from '../../src/i18n/en/capabilities/members.js';
import { otherRafts } from '../../src/i18n/en/capabilities/other-rafts.js';
import { snapshots } from '../../src/i18n/en/capabilities/snapshots.js';
import { violations } from '../../src/i18n/en/capabilities/violations.js';
import { enCapabilityNames } from '../../src/i18n/en/capabilities.js';
import { enCaptions } from '../../src/i18n/en/captions.js';
import { enFacts } from '../../src/i18n/en/facts.js';
import { enMistakes } from '../../src/i18n/en/mistakes.js';
import { enSituations } from '../../src/i18n/en/situations.js';
import { tell } from '../../src/i18n/facts.js';
import { languages } from '../support/languages.js';

describe('The headline texts', () => {
  it('define each key in only one file, so that no text replaces another', () => {
    const keys = [
      enFacts,
      enSituations,
      leadership,
      members,
      otherRafts,
      snapshots,
      violations,
      enCapabilityNames,
      enMistakes,
    ].flatMap(Object.keys);
    expect(keys.toSorted()).toEqual(Object.keys(enCaptions.texts).toSorted());
  });

  it.each(['en', 'zh'] as const)('describe a proof step that carries a fact, in %s', (language) => {
    const fact = {
      kind: 'committed',
      rule: 'leaders-4',
      node: 'S1',
      from: 4,
      to: 5,
      copies: 2,
      clusterSize: 3,
      ofVoters: true,
    } as const;
    expect(proofWords[language].step({ kind: 'beyond', node: 'S1', fact })).toContain(
      tell(languages[language].facts, fact).title,
    );
  });
});

import { describe, expect, it } from 'vitest';
import { formatFactTitle } from '../../src/i18n/format-headlines.js';
import { enBugReasons } from '../../src/i18n/en/reasons/bugs.js';
import { enCapabilityReasons } from '../../src/i18n/en/reasons/capabilities.js';
import { enCauseReasons } from '../../src/i18n/en/reasons/causes.js';
import { enConclusionReasons } from '../../src/i18n/en/reasons/conclusions.js';
import { enElectionReasons } from '../../src/i18n/en/reasons/elections.js';
import { enFaultReasons } from '../../src/i18n/en/reasons/faults.js';
import { enLogReasons } from '../../src/i18n/en/reasons/logs.js';
import { enStepReasons } from '../../src/i18n/en/reasons/steps.js';
import { violationProofWords } from '../../src/i18n/catalogs/violation-proof.js';
import { enLeadershipHeadlines } from '../../src/i18n/en/headlines/leadership.js';
import { enMembershipHeadlines } from '../../src/i18n/en/headlines/members.js';
import { enBugAndRealNodeHeadlines } from '../../src/i18n/en/headlines/bugs-and-real-nodes.js';
import { enSnapshotHeadlines } from '../../src/i18n/en/headlines/snapshots.js';
import { enViolationHeadlines } from '../../src/i18n/en/headlines/violations.js';
import { enCapabilityNames } from '../../src/i18n/en/capability-names.js';
import { enHeadlines } from '../../src/i18n/en/headlines.js';
import { enEventHeadlines } from '../../src/i18n/en/headlines/events.js';
import { enBriefHeadlines } from '../../src/i18n/en/headlines/brief.js';
import { enDeviationHeadlines } from '../../src/i18n/en/headlines/deviations.js';
import { enFactHeadlines } from '../../src/i18n/en/headlines/facts.js';
import { enBugNames } from '../../src/i18n/en/bug-names.js';
import { enActionHeadlines } from '../../src/i18n/en/headlines/actions.js';
import { enShownOutcomeHeadlines } from '../../src/i18n/en/headlines/shown-outcomes.js';
import { enOpeningHeadlines } from '../../src/i18n/en/headlines/openings.js';
import { enOutcomeHeadlines } from '../../src/i18n/en/headlines/outcomes.js';
import { enSpanHeadlines } from '../../src/i18n/en/headlines/spans.js';
import { enPanicHeadlines } from '../../src/i18n/en/headlines/panics.js';
import { enSituationHeadlines } from '../../src/i18n/en/headlines/situations.js';
import { languages } from '../support/languages.js';

describe('The headline texts', () => {
  it('define each key in only one file, so that no text replaces another', () => {
    const keys = [
      enFactHeadlines,
      enBriefHeadlines,
      enEventHeadlines,
      enSituationHeadlines,
      enLeadershipHeadlines,
      enMembershipHeadlines,
      enBugAndRealNodeHeadlines,
      enSnapshotHeadlines,
      enViolationHeadlines,
      enCapabilityNames,
      enActionHeadlines,
      enShownOutcomeHeadlines,
      enOpeningHeadlines,
      enOutcomeHeadlines,
      enBugNames,
      enDeviationHeadlines,
      enPanicHeadlines,
      enSpanHeadlines,
      enBugReasons,
      enCapabilityReasons,
      enCauseReasons,
      enConclusionReasons,
      enElectionReasons,
      enFaultReasons,
      enLogReasons,
      enStepReasons,
    ].flatMap(Object.keys);
    expect(keys.toSorted()).toEqual(Object.keys(enHeadlines.texts).toSorted());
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
    expect(violationProofWords[language].step({ kind: 'capability', node: 'S1', fact })).toContain(
      formatFactTitle(languages[language].facts, fact),
    );
  });
});

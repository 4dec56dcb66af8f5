// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { reasonPhrase } from '../../src/i18n/describe/reasons.js';
import { violationTitle } from '../../src/i18n/describe/violations.js';
import { collectViolationEvidence } from '../../src/teaching/explain/violations/violation-evidence.js';
import { findProofGap } from '../../src/teaching/explain/violations/proof-gap.js';
import { buildViolationProof } from '../../src/teaching/explain/violations/violation-proof.js';
import {
  safetyArgumentPhrases,
  proofStepPhrases,
} from '../../src/i18n/describe/violation-proof.js';
import { hasFixedMembers } from '../../src/core/raft/node.js';
import { chooseReason } from '../../src/teaching/headline/choose-reason.js';
import { brokenRuleReason } from '../../src/teaching/headline/subject-reasons.js';
import { CachedRun } from '../support/cached-run.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { leadershipClaims } from './events/leadership.js';
import { membershipClaims } from './events/members.js';
import { snapshotClaims } from './events/snapshots.js';
import { proofStepClaims, violationClaims } from './evidence.js';
import { ClaimChecker } from './claim-checker.js';
import { formatReport } from './report.js';
import { runsToViolation } from './runs.js';
import { scenesOf } from './scene.js';

const RUNS = runCount(5, 20);

const stepChecker = new ClaimChecker([
  ...proofStepClaims,
  ...leadershipClaims,
  ...snapshotClaims,
  ...membershipClaims,
]);
const argumentChecker = new ClaimChecker(violationClaims);
/** The runs by hand in which correct Raft breaks a property, although no forced timer is blamed. */
const unexplained: string[] = [];

// The duration depends on `RUNS`, so there is no time limit.
beforeAll(() => {
  for (const { name, run } of runsToViolation(SEED * 10_000, RUNS)) {
    const { tip: moment } = run.branch(0);
    const [violation] = moment.safety.violations;
    if (violation === undefined) continue;
    const cached = new CachedRun(run);
    const found = collectViolationEvidence(run, 0, violation);
    const gap = findProofGap(violation, buildViolationProof(moment, violation), found);
    if (name.endsWith('bug null') && gap.kind !== 'lease-cut-short') unexplained.push(name);
    const { servers } = moment.world;
    const why = safetyArgumentPhrases(
      violation.property,
      gap,
      servers.every(({ node }) => hasFixedMembers(node)) ? servers.length : null,
    );
    const reason = chooseReason({ kind: 'violation', violation }, moment);
    const verdict = [
      violationTitle(violation),
      reasonPhrase(brokenRuleReason(violation)),
      ...(reason?.kind === 'lease-was-broken' ? [reasonPhrase(reason)] : []),
      ...why,
    ];
    const worlds = cached.moments.map(({ world }) => world);
    for (const scene of scenesOf(worlds)) {
      const { events } = scene.after;
      for (const { event, step } of found) {
        if (event === events) stepChecker.check(proofStepPhrases(step), scene, name);
      }
      if (events === violation.event) argumentChecker.check(verdict, scene, name);
    }
  }
}, 0);

describe.each([
  { name: 'the steps that led to a violation', judge: stepChecker },
  { name: 'a violation and the gap in Raft’s argument', judge: argumentChecker },
])('The text about $name', ({ name, judge: checker }) => {
  beforeAll(() => {
    if (process.env['RUNS'] !== undefined) console.log(`${name}: ${formatReport(checker)}`);
  });

  it('uses only sentences that have a truth check', () => {
    expect(checker.unmatched).toEqual([]);
  });

  it('is true in every event', () => {
    expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
  });
});

it('blames a forced timer for every violation of correct Raft by hand', () => {
  expect(unexplained).toEqual([]);
});

import { describe, expect, it } from 'vitest';
import { evidenceOf } from '../../src/teaching/explain/evidence.js';
import { flawOf } from '../../src/teaching/explain/proof-gap.js';
import { proofOf } from '../../src/teaching/explain/proof.js';
import { violationPhrases } from '../../src/i18n/describe/capabilities/violations.js';
import { argumentSayings, stepSayings } from '../../src/i18n/describe/proof.js';
import { hasFixedMembers } from '../../src/core/raft/node.js';
import { Remembered } from '../support/remembered.js';
import { SEED } from '../support/seed.js';
import { leadership } from './events/leadership.js';
import { members } from './events/members.js';
import { snapshots } from './events/snapshots.js';
import { evidence, verdicts } from './evidence.js';
import { Judge } from './judge.js';
import { report } from './report.js';
import { brokenRuns } from './runs.js';
import { scenesOf } from './scene.js';

const RUNS = Number(process.env['RUNS'] ?? 20);

const steps = new Judge([...evidence, ...leadership, ...snapshots, ...members]);
const reasons = new Judge(verdicts);

for (const { name, run } of brokenRuns(SEED * 10_000, RUNS)) {
  const { tip: moment } = run.branch(0);
  const [violation] = moment.safety.violations;
  if (violation === undefined) continue;
  const remembered = new Remembered(run);
  const found = evidenceOf(run, 0, violation);
  const flaw = flawOf(violation, proofOf(moment, violation), found);
  const { servers } = moment.world;
  const why = argumentSayings(
    violation.property,
    flaw,
    servers.every(({ node }) => hasFixedMembers(node)) ? servers.length : null,
  );
  const verdict = [...violationPhrases(violation), ...why];
  const worlds = remembered.moments.map(({ world }) => world);
  for (const scene of scenesOf(worlds)) {
    const { events } = scene.after;
    for (const { event, step } of found) {
      if (event === events) steps.hear(stepSayings(step), scene, name);
    }
    if (events === violation.event) reasons.hear(verdict, scene, name);
  }
}

describe.each([
  { name: 'the steps that led to a violation', judge: steps },
  { name: 'a violation and the gap in Raft’s argument', judge: reasons },
])('The text about $name', ({ name, judge }) => {
  if (process.env['RUNS'] !== undefined) console.log(`${name}: ${report(judge)}`);

  it('uses only sentences that have a claim', () => {
    expect(judge.unknown).toEqual([]);
  });

  it('is true in every event', () => {
    expect(judge.findings.filter(({ failures }) => failures > 0)).toEqual([]);
  });
});

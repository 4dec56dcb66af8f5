/* Other truth tests check that each sentence is true. These check that a comparison with the past is shown as one. */
import { describe, expect, it } from 'vitest';
import { Run } from '../../src/core/history/run.js';
import { violationTitle } from '../../src/i18n/describe/violations.js';
import { contradictionAnnotations } from '../../src/teaching/annotations/contradiction-annotations.js';
import { collectViolationEvidence } from '../../src/teaching/explain/violations/violation-evidence.js';
import { formatOwnTrace, judgeTexts } from '../support/traces.js';
import { EARLIER_LOG_RUNS } from './rare-runs.js';

function playToViolation(name: keyof typeof EARLIER_LOG_RUNS) {
  const run = new Run(EARLIER_LOG_RUNS[name]);
  let moment = run.at(0, 0);
  while (moment.safety.violations.length === 0 && moment.world.events < 300)
    moment = run.next(0, moment);
  return { run, moment, violation: moment.safety.violations[0]! };
}

describe.each([
  {
    name: 'tail kept after a replaced entry',
    title: { text: 'previous-differs-from-earlier', values: { a: 'S2', b: 'S2' } },
    acts: ['had-after', 'has-after'],
    lastSteps: ['S2 entry', 'S2 kept'],
  },
  {
    name: 'tail kept after its first copy was lost',
    title: { text: 'previous-differs-from-earlier', values: { a: 'S1', b: 'S2' } },
    acts: ['had-after', 'has-after'],
    lastSteps: ['S1 crash', 'S1 restart', 'S2 entry', 'S2 kept'],
  },
  {
    name: 'lost entry created again',
    title: { text: 'entry-differs-from-earlier', values: { a: 'S1', b: 'S1' } },
    acts: ['had-entry', 'has-entry'],
    lastSteps: ['S1 entry', 'S1 crash', 'S1 restart', 'S1 entry'],
  },
] as const)('In the run "$name"', ({ name, title, acts, lastSteps }) => {
  it('the headline compares a log with an earlier one', () => {
    expect(violationTitle(playToViolation(name).violation)).toMatchObject(title);
  });

  it('the picture calls the first log earlier, and marks only the current one', () => {
    const { run, moment, violation } = playToViolation(name);
    const [drawn] = contradictionAnnotations(run.at(0, violation.event - 1).world, moment);
    expect(drawn?.acts.map(({ did }) => did)).toEqual(acts);
    expect(drawn?.places.map(({ node }) => node)).toEqual([title.values.b]);
  });

  it('the evidence shows how the earlier log changed', () => {
    const { run, violation } = playToViolation(name);
    const steps = collectViolationEvidence(run, 0, violation).map(({ step }) => step);
    expect(steps.slice(-lastSteps.length).map(({ node, kind }) => `${node} ${kind}`)).toEqual(
      lastSteps,
    );
  });

  it('the judge of a recording compares the same logs', () => {
    const { run, violation } = playToViolation(name);
    const worlds = Array.from({ length: violation.event + 1 }, (_, i) => run.at(0, i).world);
    const { violations } = judgeTexts(formatOwnTrace(worlds));
    expect(violations.find(({ property }) => property === 'log-matching')).toMatchObject({
      nodes: violation.nodes,
      earlierLog: violation.earlierLog,
    });
  });
});

import { expect, it } from 'vitest';
import { formatCauseLabelWithRoute } from '../../src/app/diagrams/stage/messages/step-messages.js';
import { en } from '../../src/i18n/en/words.js';
import { playEventfulSteps } from '../support/eventful-steps.js';

it('labels a failed call with its caller, its receiver and the failure that the simulation reports', () => {
  const reasons = new Map([
    ['timed-out', 'no reply'],
    ['connection-refused', 'connection refused'],
  ]);
  const failed = playEventfulSteps(7).steps.flatMap((step) => {
    const { event } = step.after;
    const fact = event.facts.find((one) => one.kind === 'call-failed');
    return fact && event.kind === 'message' ? [{ step, fact, call: event.exchange }] : [];
  });
  expect(new Set(failed.map(({ fact }) => fact.failure))).toEqual(new Set(reasons.keys()));
  for (const { step, fact, call } of failed)
    expect(formatCauseLabelWithRoute(step, en, 'usual')).toBe(
      `${call.from}→${call.to}: ${reasons.get(fact.failure)}`,
    );
});

it('labels a counted vote as going from the voter to the candidate', () => {
  const counted = playEventfulSteps(5).steps.flatMap((step) =>
    step.after.event.facts
      .filter((fact) => fact.kind === 'vote-counted')
      .map((fact) => ({ step, fact })),
  );
  expect(counted).not.toEqual([]);
  for (const { step, fact } of counted)
    expect(formatCauseLabelWithRoute(step, en, 'usual')).toContain(`${fact.voter}→${fact.node}: `);
});

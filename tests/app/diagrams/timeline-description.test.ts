import { expect, it } from 'vitest';
import { en } from '../../../src/i18n/en/words.js';
import { describeTimeline } from '../../../src/app/diagrams/timeline/timeline-description.js';
import { TestRun } from '../../support/test-run.js';

it('The timeline’s description has the term and leader of the current event, not the previous one', () => {
  const run = new TestRun({
    seed: 1,
    nodes: 3,
    agenda: [{ at: 460, command: { do: 'kill', node: 'S3' } }],
  });
  const descriptions: string[] = [];
  const expected: string[] = [];
  while (run.world.time < 900) {
    run.next();
    for (const fact of run.world.event.facts) {
      if (fact.kind !== 'election-started' && fact.kind !== 'became-leader') continue;
      const leader = fact.kind === 'became-leader' ? fact.node : '';
      expected.push(en.playback.timelineLabel(`${run.world.time}`, fact.term, leader));
      descriptions.push(describeTimeline(run.world, en));
    }
  }
  expect(descriptions).toEqual(expected);
  expect(descriptions).toHaveLength(4);
});

// @module-tag slow
import { beforeAll, expect, it } from 'vitest';
import { voterGroupsOfRivalLeaders } from '../../src/app/diagrams/stage/server-groups.js';
import type { Moment } from '../../src/core/history/moment.js';
import { enStory } from '../../src/i18n/en/story.js';
import { en } from '../../src/i18n/en/words.js';
import { formatStoryEvent } from '../../src/i18n/format-story-event.js';
import { mayMiscountVotes, mayMiscountCopies } from '../../src/teaching/explain/counting-lines.js';
import { buildViolationProof } from '../../src/teaching/explain/violations/violation-proof.js';
import { mainEventsOf } from '../../src/teaching/story/main-events.js';
import { configurationIn, isQuorum, termIn } from './paper-rules.js';
import { knownRuns } from './runs.js';
import { scenesOf, type Scene } from './scene.js';
import { verdictsIn } from './verdicts.js';

/** A text, and whether a majority really supports the decision that it describes. */
interface CountText {
  readonly text: string;
  readonly hasMajority: boolean;
}
/** The servers that have voted for a candidate, under keys such as `S1 2` for S1 in term 2. */
type Votes = Map<string, readonly string[]>;

function recordVotes(votes: Votes, { after }: Scene): void {
  for (const { id, node } of after.servers) {
    const key = `${node.votedFor} ${node.currentTerm}`;
    votes.set(key, [...new Set(votes.get(key)).add(id)]);
  }
}

function storyTexts(
  scene: Scene,
  { feed, deviations }: Moment,
  votes: Votes,
): readonly CountText[] {
  if (!scene.after.event.facts.some(({ kind }) => kind === 'became-leader' || kind === 'committed'))
    return [];
  return mainEventsOf(feed).items.flatMap((item) => {
    const { fact, event } = item;
    if (
      event !== scene.after.events ||
      (fact.kind !== 'became-leader' && fact.kind !== 'committed')
    )
      return [];
    const { text, detail = '' } = formatStoryEvent(item, enStory, en.facts, {
      votes: mayMiscountVotes(deviations.lines),
      copies: mayMiscountCopies(deviations.lines),
    });
    const supporters =
      fact.kind === 'became-leader'
        ? (votes.get(`${fact.node} ${fact.term}`) ?? [])
        : scene.after.servers
            .filter(
              ({ node: { log } }) =>
                termIn(log, fact.to) === termIn(scene.is(fact.node).log, fact.to),
            )
            .map(({ id }) => id);
    const hasMajority = scene.configurations(fact.node).some((one) => isQuorum(one, supporters));
    return { text: `${text} / ${detail}`, hasMajority };
  });
}

function bandTexts(scene: Scene, moment: Moment, votes: Votes): readonly CountText[] {
  const violation = moment.safety.violations.find(
    ({ event, property }) => event === scene.after.events && property === 'election-safety',
  );
  const proof = violation && buildViolationProof(moment, violation);
  if (proof?.kind !== 'majorities') return [];
  const groups = voterGroupsOfRivalLeaders(proof, mayMiscountVotes(moment.deviations.lines), en);
  return proof.majorities.map(({ leader }, i) => ({
    text: groups[i]!.description,
    hasMajority: isQuorum(
      configurationIn(scene.was(leader)),
      groups[i]!.ids.filter((id) => votes.get(`${leader} ${proof.term}`)?.includes(id)),
    ),
  }));
}

const texts: (CountText & { readonly run: string })[] = [];
const valuesUnderBugs = new Set<string>();

beforeAll(() => {
  for (const { name: run, worlds } of knownRuns()) {
    if (!run.startsWith('lab ')) continue;
    const votes: Votes = new Map();
    for (const scene of scenesOf(worlds)) {
      const { moment } = scene;
      if (moment === null) continue;
      recordVotes(votes, scene);
      for (const text of [...storyTexts(scene, moment, votes), ...bandTexts(scene, moment, votes)])
        texts.push({ ...text, run });
      for (const [verdict, values] of verdictsIn(scene))
        if (verdict?.text === 'has-bug' && values) valuesUnderBugs.add(values.text);
    }
  }
}, 120_000);

it('No known bug makes the Story or a band state a miscount as a fact', () => {
  const miscounts = texts.filter(({ hasMajority }) => !hasMajority);
  expect(miscounts.map(({ text }) => text)).toContain(
    'Counted by S1: S1, S3, as 3 votes, no majority',
  );
  expect(
    miscounts.filter(({ text }) => /’s majority|\/ with \d|(?:is|are) committed/.test(text)),
  ).toEqual([]);
});

it('A band’s label never reports a real majority as missing', () => {
  expect(
    texts.filter(({ text, hasMajority }) => hasMajority && text.endsWith('no majority')),
  ).toEqual([]);
});

it('A bug’s verdict does not show the values of a check that passed', () => {
  expect(valuesUnderBugs).toContain('other-term');
  const passed = ['term-change', 'led-term', 'current-term', 'entry-matches', 'resets-timer'];
  expect(passed.filter((key) => valuesUnderBugs.has(key))).toEqual([]);
});

import { beforeAll, describe, expect, it } from 'vitest';
import {
  findBugs,
  findRules,
} from '../../../../../src/app/features/explore/break-it/find-bugs-and-rules.js';
import {
  lineEditsOfDraft,
  findKnownBug,
} from '../../../../../src/app/features/explore/break-it/rule-draft.js';
import { RULE_GROUPS } from '../../../../../src/app/features/explore/break-it/rule-topics.js';
import {
  CHALLENGE_GROUPS,
  listedChallenges,
} from '../../../../../src/app/features/course/scenarios/challenge-groups.js';
import { FEWEST_STEPS_BY_CHALLENGE } from '../../../../../src/teaching/scenarios/challenge-names.js';
import { loadScenario } from '../../../../../src/teaching/scenarios/load-scenario.js';
import { BUG_EDITS } from '../../../../../src/core/edits/bugs.js';
import { EDITABLE_LINES } from '../../../../../src/core/edits/editable-lines.js';
import { LANGUAGES, loadAllLanguages, loadedWords } from '../../../../../src/i18n/languages.js';
import { BUG_REPROS } from '../../../../../src/teaching/bug-lab/repros.js';

describe('Break it', () => {
  it('has exactly one box for each editable line', () => {
    const boxes = RULE_GROUPS.flatMap(({ lines }) => lines);
    expect(boxes.toSorted()).toEqual(Object.keys(EDITABLE_LINES).toSorted());
  });

  it('recognises each known bug from its boxes', () => {
    for (const [bug, edits] of Object.entries(BUG_EDITS))
      expect(findKnownBug(lineEditsOfDraft(edits) ?? {})).toBe(bug);
  });

  it('ignores how an expression is spelled', () => {
    expect(lineEditsOfDraft({ stale: 'term<currentTerm' })).toEqual({});
    expect(findKnownBug(lineEditsOfDraft({ vote: ' true ' }) ?? {})).toBe('votes-for-anyone');
  });

  it('has no verdict for a line with an error, and no name for an unknown change', () => {
    expect(lineEditsOfDraft({ vote: 'votedfor = null' })).toBeNull();
    expect(findKnownBug({ vote: 'true', stale: 'false' })).toBeNull();
  });
});

describe('The challenges in Break it', () => {
  it('are each in exactly one group', () => {
    const names = Object.values(CHALLENGE_GROUPS).flat(2);
    expect(names.toSorted()).toEqual(Object.keys(FEWEST_STEPS_BY_CHALLENGE).toSorted());
  });

  it('are listed with a bug exactly if their run has one', () => {
    for (const [group, twins] of Object.entries(CHALLENGE_GROUPS)) {
      for (const name of twins.flat()) {
        const { agenda = [] } = loadScenario(name).run.origin;
        const hasBug = agenda.some(({ command }) => command.do === 'mistake');
        expect([name, hasBug]).toEqual([name, group === 'withBug']);
      }
    }
  });

  it('include a near twin only after it was solved', () => {
    expect(listedChallenges('withBug')).not.toContain('forgotten-vote');
    expect(listedChallenges('withBug', { 'forgotten-vote': 4 })).toContain('forgotten-vote');
  });
});

describe('The search in Break it', () => {
  beforeAll(loadAllLanguages);

  it.each([
    ['duplicate votes', 'votes-counted-twice'],
    ['votes twice', 'votes-counted-twice'],
    ['votedFor not persisted', 'vote-forgotten'],
    ['forget vote', 'vote-forgotten'],
    ['off by one', 'log-from-zero'],
    ['longest', 'longer-log-wins'],
    ['longest log', 'longer-log-wins'],
    ['索引越界', 'no-bounds-check'],
  ])('finds “%s” among the first three bugs', (query, bug) => {
    expect(findBugs(query).slice(0, 3)).toContain(bug);
  });

  it('finds the bug about old acknowledgements by any words for “old” and “reply”', () => {
    const queries = [
      ...['late', 'stale', 'delayed', 'old', 'outdated'].flatMap((old) =>
        ['reply', 'responses', 'acknowledgement', 'acknowledgment', 'ack'].flatMap((reply) => [
          `${old} ${reply}`,
          `${old} AppendEntries ${reply}`,
        ]),
      ),
      ...['迟到的', '过期的', '延迟的', '旧的'].flatMap((old) =>
        ['应答', '响应', '回复', '确认'].map((reply) => old + reply),
      ),
    ];
    const missed = queries.filter(
      (one) => !findBugs(one).slice(0, 5).includes('late-acks-counted'),
    );
    expect(missed).toEqual([]);
  });

  it.each([
    ['stale vote counted', 'late-votes-counted'],
    ['delayed votes', 'late-votes-counted'],
    ['outdated rejection', 'late-hint-believed'],
    ['stale nack', 'late-hint-believed'],
    ['delayed snapshot', 'old-snapshot-installed'],
    ['stale leader resets timer', 'old-terms-restart-timer'],
    ['commit stale entries', 'commits-old-terms'],
    ['heartbeat not validated', 'heartbeats-unchecked'],
    ['response term disregarded', 'reply-term-ignored'],
    ['延迟的选票', 'late-votes-counted'],
    ['过期的快照', 'old-snapshot-installed'],
    ['过时的拒绝', 'late-hint-believed'],
  ])('finds a bug by the synonyms in “%s”', (query, bug) => {
    expect(findBugs(query).slice(0, 3)).toContain(bug);
  });

  it.each(['split brain', 'two leaders', '脑裂'])(
    'finds every bug that breaks Election Safety by “%s”',
    (query) => {
      const bugs = Object.entries(BUG_REPROS).filter(
        ([, { breaks }]) => breaks === 'election-safety',
      );
      expect(findBugs(query)).toEqual(expect.arrayContaining(bugs.map(([bug]) => bug)));
    },
  );

  it.each(LANGUAGES)(
    'finds each bug by its name, and by the property that it breaks (%s)',
    { tags: 'slow' },
    (language) => {
      const { bugNames, safety } = loadedWords(language);
      for (const [bug, name] of Object.entries(bugNames)) expect(findBugs(name)[0]).toBe(bug);
      for (const [property, name] of Object.entries(safety.properties)) {
        const bugs = Object.entries(BUG_REPROS).filter(([, { breaks }]) => breaks === property);
        expect(findBugs(name)).toEqual(expect.arrayContaining(bugs.map(([bug]) => bug)));
      }
    },
  );

  it.each(['votedFor', 'voting', '投票'])('finds the rule for votes by “%s”', (query) => {
    expect(findRules(query)).toContain('vote');
  });

  it('finds nothing for an unknown word', () => {
    expect([...findBugs('zzzqqq'), ...findRules('zzzqqq')]).toEqual([]);
  });
});

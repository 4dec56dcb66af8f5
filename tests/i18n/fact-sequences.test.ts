import { describe, expect, it } from 'vitest';
import { chooseFactReason } from '../../src/teaching/headline/choose-reason.js';
import { factTitle } from '../../src/i18n/describe/fact-titles.js';
import { formatFactHeadline } from '../../src/app/ui/fact-headline.js';
import { createFirstMoment, nextMoment } from '../../src/core/history/moment.js';
import { isRoutineFact } from '../../src/core/history/fact-priority.js';
import { commandInSentence, shortCommand } from '../../src/i18n/short-command-formats.js';
import type { Language } from '../../src/i18n/languages.js';
import { ruleNameWords } from '../../src/i18n/catalogs/rule-names.js';
import { PAPER_SECTION_BY_RULE } from '../../src/core/raft/facts.js';
import { FIGURE_2_RULES } from '../../src/core/raft/rules.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { electFigure7Leader, FIGURE_7_FOLLOWERS } from '../support/figure-7.js';
import { playFigure8D, playFigure8ToC } from '../support/figure-8.js';
import { languages } from '../support/languages.js';

const START = createFirstMoment(DEFAULT_RUN_ORIGIN);

/** Facts as the event list shows them: the title, its reason, and the rule. */
function feedLines(facts: readonly Fact[], language: Language): readonly string[] {
  const words = languages[language];
  return facts.map((fact) => {
    const { title, why = '' } = formatFactHeadline(words.facts, fact, START);
    const cited =
      'rule' in fact
        ? `[${words.cited(ruleNameWords[language][fact.rule], PAPER_SECTION_BY_RULE[fact.rule])}]`
        : '';
    return [title, why, cited].filter((part) => part !== '').join(' ');
  });
}

/** The facts in the default run's event list for a period in ms. */
function defaultRunFacts(from: number, to: number): readonly Fact[] {
  let moment = START;
  while (moment.world.time < to) moment = nextMoment(moment);
  return [...moment.feed].filter(({ at }) => at >= from).map(({ fact }) => fact);
}

/** Figure 7's follower f missed terms 4 to 6, and gets the log of the leader of term 8. */
function followerFFacts(): readonly Fact[] {
  const { id } = FIGURE_7_FOLLOWERS.f;
  return electFigure7Leader().facts.filter(
    (fact) =>
      (fact.node === id || ('follower' in fact && fact.follower === id)) &&
      !(fact.kind === 'append-acknowledged' && fact.matchIndex === fact.before),
  );
}

/** Figure 8 up to (d) with correct Raft, where no committed entry is overwritten. */
function figure8Facts(): readonly Fact[] {
  const cluster = playFigure8ToC(FIGURE_2_RULES);
  playFigure8D(cluster);
  cluster.command('S5', 'SET x = 5');
  cluster.deliverAllAmong('S2', 'S3', 'S4', 'S5');
  return cluster.facts.filter((fact) => !isRoutineFact(fact) && fact.kind !== 'reply-ignored');
}

const SEQUENCES = {
  'an election': defaultRunFacts(0, 240),
  'a replication': defaultRunFacts(420, 540),
  'Figure 7’s follower f': followerFFacts(),
  'Figure 8, under the paper’s rules': figure8Facts(),
};

describe.each(Object.entries(SEQUENCES))('The headlines of %s', (_, facts) => {
  it('match the recorded phrase keys', () => {
    const keys = facts.map((fact) =>
      [fact.kind, factTitle(fact).text, chooseFactReason(fact, START)?.kind ?? []].flat().join(' '),
    );
    expect(keys).toMatchSnapshot();
  });

  it('use no English in Chinese except Raft’s own names', () => {
    const allowed =
      /Raft|S\d|x = \d|SET|GET|DEL|AppendEntries|RequestVote|POST|(commit|next|prevLog)Index|x|y|\/\w+/g;
    for (const line of feedLines(facts, 'zh')) {
      expect(line.replace(allowed, '')).not.toMatch(/[a-z]{3}/i);
    }
  });
});

describe('Figure 7’s follower f', () => {
  it('rejects prevLogIndex 10 down to 4, one index at a time', () => {
    const rejectedIndexes = followerFFacts().flatMap((fact) =>
      fact.kind === 'append-refused' && 'prevLogIndex' in fact ? [fact.prevLogIndex] : [],
    );
    expect(rejectedIndexes).toEqual([10, 9, 8, 7, 6, 5, 4]);
  });
});

describe('A command in a log cell', () => {
  it.each([
    ['SET x = 5', 'x=5', 'x = 5'],
    ['ADD x 1', 'x+=1', 'x += 1'],
    ['GET x', 'get x', 'GET x'],
    ['DEL x', 'del x', 'DEL x'],
    ['GET 城市', 'get 城市', 'GET “城市”'],
    ['SET 城市 = 北京', '城市=北京', '“城市 = 北京”'],
  ])('%s is drawn as %s, and is %s in a sentence', (command, cell, inSentence) => {
    expect(shortCommand(command)).toBe(cell);
    expect(commandInSentence(command)).toBe(inSentence);
  });

  it.each(['S2 leaves', 'DEL p/ and more'])('%s is quoted in a sentence', (command) => {
    expect(commandInSentence(command)).toBe(`“${command}”`);
  });
});

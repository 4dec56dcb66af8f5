import { describe, expect, it } from 'vitest';
import { begin, next } from '../../src/core/history/moment.js';
import { isRoutine } from '../../src/core/history/fact-priority.js';
import { sayingsOf, tell } from '../../src/i18n/facts.js';
import { commandInText, shortCommand } from '../../src/i18n/short.js';
import type { Language } from '../../src/i18n/languages.js';
import { feedWords } from '../../src/i18n/catalogs/feed.js';
import { RULES } from '../../src/core/raft/facts.js';
import { figure2 } from '../../src/core/raft/rules.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import { opening } from '../../src/app/store/default-run.js';
import { elected, logs } from '../support/figure-7.js';
import { comeback, figure8 } from '../support/figure-8.js';
import { languages } from '../support/languages.js';

/** Facts as the event list shows them: the title, its reason, and the rule. */
function story(facts: readonly Fact[], language: Language): readonly string[] {
  const words = languages[language];
  return facts.map((fact) => {
    const { title, why = '' } = tell(words.facts, fact);
    const cited =
      'rule' in fact
        ? `[${words.cited(feedWords[language].rules[fact.rule], RULES[fact.rule])}]`
        : '';
    return [title, why, cited].filter((part) => part !== '').join(' ');
  });
}

/** The facts in the default run's event list for a period in ms. */
function ofOpening(from: number, to: number): readonly Fact[] {
  let moment = begin(opening);
  while (moment.world.time < to) moment = next(moment);
  return [...moment.feed].filter(({ at }) => at >= from).map(({ fact }) => fact);
}

/** Figure 7's follower f missed terms 4 to 6, and gets the log of the leader of term 8. */
function ofFollowerF(): readonly Fact[] {
  const { id } = logs.f;
  return elected().facts.filter(
    (fact) =>
      (fact.node === id || ('follower' in fact && fact.follower === id)) &&
      !(fact.kind === 'append-acknowledged' && fact.matchIndex === fact.before),
  );
}

/** Figure 8 up to (d) with correct Raft, where no committed entry is overwritten. */
function ofFigure8(): readonly Fact[] {
  const cluster = figure8(figure2);
  comeback(cluster);
  cluster.command('S5', 'SET x = 5');
  cluster.settle('S2', 'S3', 'S4', 'S5');
  return cluster.facts.filter((fact) => !isRoutine(fact) && fact.kind !== 'reply-ignored');
}

const STORIES = {
  'an election': ofOpening(0, 240),
  'a replication': ofOpening(420, 540),
  'Figure 7’s follower f': ofFollowerF(),
  'Figure 8, under the paper’s rules': ofFigure8(),
};

describe.each(Object.entries(STORIES))('The headlines of %s', (_, facts) => {
  it('match the recorded phrase keys', () => {
    const said = facts.map((fact) =>
      [fact.kind, ...sayingsOf(fact).map(({ text }) => text)].join(' '),
    );
    expect(said).toMatchSnapshot();
  });

  it('use no English in Chinese except Raft’s own names', () => {
    const allowed =
      /S\d|x=\d|SET|GET|DEL|AppendEntries|RequestVote|POST|(commit|next|prevLog)Index|x|y|\/\w+/g;
    for (const line of story(facts, 'zh')) {
      expect(line.replace(allowed, '')).not.toMatch(/[a-z]{3}/i);
    }
  });
});

describe('Figure 7’s follower f', () => {
  it('rejects prevLogIndex 10 down to 4, one index at a time', () => {
    const asked = ofFollowerF().flatMap((fact) =>
      fact.kind === 'append-refused' && 'prevLogIndex' in fact ? [fact.prevLogIndex] : [],
    );
    expect(asked).toEqual([10, 9, 8, 7, 6, 5, 4]);
  });
});

describe('A command in a log cell', () => {
  it.each([
    ['SET x = 5', 'x=5'],
    ['GET x', 'get x'],
    ['DEL x', 'del x'],
  ])('%s is drawn as %s', (command, cell) => {
    expect(shortCommand(command)).toBe(cell);
    expect(commandInText(command)).toBe(cell);
  });

  it.each(['S2 leaves', 'DEL p/ and more'])('%s is quoted in a sentence', (command) => {
    expect(commandInText(command)).toBe(`“${command}”`);
  });
});

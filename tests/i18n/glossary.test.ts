import { describe, expect, it } from 'vitest';
import { glossaryWords, formatPaperReference } from '../../src/i18n/catalogs/glossary.js';
import { LANGUAGE_NAMES, type Language } from '../../src/i18n/languages.js';
import {
  GLOSSARY_PAPER_REFERENCES,
  type GlossaryId,
} from '../../src/i18n/glossary-paper-references.js';
import { PAPER_SAFETY_PROPERTIES } from '../../src/core/safety/check-safety.js';
import { RULE_PRESETS } from '../../src/core/simulation/settings.js';
import { TestRun } from '../support/test-run.js';

const GLOSSARY_IDS = Object.keys(GLOSSARY_PAPER_REFERENCES) as GlossaryId[];

/** All field names in the requests and replies of a run with rejections and forwarded commands. */
function rpcFieldNames(): ReadonlySet<string> {
  const names = new Set<string>();
  const run = new TestRun({ seed: 3, nodes: 5 });
  const collectNames = () => {
    for (const { request, reply } of run.world.exchanges) {
      for (const name of Object.keys({ ...request, ...reply?.body })) names.add(name);
    }
  };
  const pass = (ms: number) => {
    for (const end = run.world.time + ms; run.world.time < end; collectNames()) run.next();
  };
  run.untilLeader();
  pass(300);
  const [follower = ''] = run.others;
  run.do({ do: 'request', to: follower, command: 'SET x = 1' });
  pass(300);
  run.do({ do: 'kill', node: run.leader });
  run.do({ do: 'request', to: follower, command: 'SET x = 2' });
  pass(1500);
  return names;
}

describe('The glossary', () => {
  it('covers every field of the requests and replies', () => {
    const names = rpcFieldNames();
    expect(names.size).toBeGreaterThanOrEqual(13);
    expect([...names].filter((name) => !(name in GLOSSARY_PAPER_REFERENCES))).toEqual([]);
  });

  it('covers every field of Figure 2’s state', () => {
    const { node } = new TestRun({ seed: 1 }).server('S1');
    const state = ['currentTerm', 'votedFor', 'log', 'commitIndex', 'lastApplied'];
    expect(Object.keys(node)).toEqual(expect.arrayContaining(state));
    expect(GLOSSARY_IDS).toEqual(expect.arrayContaining([...state, 'nextIndex', 'matchIndex']));
  });

  it('covers every safety property and every preset', () => {
    expect(GLOSSARY_IDS).toEqual(
      expect.arrayContaining([...PAPER_SAFETY_PROPERTIES, ...Object.keys(RULE_PRESETS)]),
    );
  });

  it.each(Object.keys(LANGUAGE_NAMES) as Language[])(
    'gives each entry a short sentence and a citation in %s',
    (language) => {
      const words = glossaryWords[language];
      const maxLength = language === 'zh' ? 80 : 160;
      const source = language === 'zh' ? /^Raft 论文，(图 \d|§\d)/ : /^Raft paper, (Figure \d|§\d)/;
      const invalid = GLOSSARY_IDS.filter((field) => {
        const meaning = words.meanings[field];
        const sentencePattern = field === 'marks' ? /▼.*△/ : /^\S.{4,}[.。]$/;
        return (
          !sentencePattern.test(meaning) ||
          meaning.length > maxLength ||
          !source.test(formatPaperReference(field, words))
        );
      });
      expect(invalid).toEqual([]);
    },
  );

  it('uses no English in Chinese except Raft’s own names', () => {
    const names = new RegExp(`${GLOSSARY_IDS.join('|')}|AppendEntries|Raft`, 'g');
    for (const field of GLOSSARY_IDS) {
      expect(glossaryWords.zh.meanings[field].replace(names, '')).not.toMatch(/[a-z]/i);
    }
  });
});

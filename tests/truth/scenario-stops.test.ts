import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CapabilityName } from '../../src/core/raft/capabilities.js';
import { hasQuorum, voterSetsOf } from '../../src/core/raft/quorum.js';
import type { NodeId, RaftNode } from '../../src/core/raft/node.js';
import { scenarioWords } from '../../src/i18n/catalogs/scenarios.js';
import type { LocalizedText } from '../../src/teaching/scenarios/localized-text.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { playScenario } from '../../src/teaching/scenarios/play-scenario.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { SCENARIO_NAMES, SCENARIOS_BY_TOPIC } from '../../src/teaching/scenarios/scenario-names.js';
import { expectationsOfStops } from '../../src/teaching/scenarios/scenario-stops.js';

/** Characters of English that fit a phone. */
const LONGEST = { name: 28, watch: 32, title: 70, why: 130 } as const;

const textIn = (text: LocalizedText | undefined, language: string): string =>
  typeof text === 'object' ? (text[language] ?? '') : '';

const scenarios = SCENARIO_NAMES.flatMap((name) => {
  const document = loadScenario(name);
  const { stops = [], end } = document.runDescription ?? {};
  const all = [...stops, ...(end ? [end] : [])];
  return all.length > 0 ? [{ name, document, all }] : [];
});

const SAYS_UNCOMMITTED =
  /uncommitted|(not|never) (be |yet )?commit|n’t commit|before (committing|it can commit)|commits nothing|无法提交|不能提交|没有?提交|未提交|提交不了/;

/** A voter compares the last term, then the length. It never looks for a certain entry (§5.4.1). */
const SAYS_VOTER_SEEKS_ENTRY =
  /(refuse|deny|cannot .*win)[^.]*(lacks|candidate without)|(拒绝|不会投给)缺少|没有 . = \d，所以[^。]*不投/;

const keysOf = ({ log }: RaftNode) =>
  [...log].map(({ term }, i) => ({ term, key: `${log.start + i + 1}/${term}` }));

/**
 * True if some entry stored up to a time in ms is not committed. An entry is committed once the leader that created it
 * has replicated it on a majority, which also commits all earlier entries (§5.3).
 */
function hasUncommittedEntry(document: ScenarioDocument, time: number): boolean {
  const leaders = new Map<number, RaftNode>();
  const holders = new Map<string, Set<NodeId>>();
  const committed = new Set<string>();
  playScenario(
    document,
    [],
    ({ world }) => {
      if (world.time > time) return;
      for (const { node } of world.servers) {
        if (node.leadership !== null) leaders.set(node.currentTerm, node);
        for (const { term, key } of keysOf(node)) {
          const ids = holders.get(key) ?? new Set();
          holders.set(key, term === node.currentTerm ? ids.add(node.id) : ids);
        }
      }
      for (const leader of leaders.values()) {
        const entries = keysOf(leader);
        const last = entries.findLastIndex(
          ({ term, key }) =>
            term === leader.currentTerm &&
            hasQuorum(voterSetsOf(leader), [...(holders.get(key) ?? [])]),
        );
        for (const { key } of entries.slice(0, last + 1)) committed.add(key);
      }
    },
    time,
  );
  return committed.size < holders.size;
}

const wordsOf = (stop: (typeof scenarios)[number]['all'][number]): string =>
  JSON.stringify(['name' in stop ? stop.name : '', stop.title, stop.why]);

it('Every listed scenario has three to seven stops after its start, and an end', () => {
  const incomplete = Object.values(SCENARIOS_BY_TOPIC)
    .flat()
    .filter((name) => {
      const { runDescription, from = 0 } = loadScenario(name);
      const { stops = [], end } = runDescription ?? {};
      return stops.length < 3 || stops.length > 7 || stops[0]?.at === from || end === undefined;
    });
  expect(incomplete).toEqual([]);
});

it('No scenario or lesson gives the number of copies as the whole reason for a commit', () => {
  const concludes =
    /(majority|(two|three) of (three|four|five)).*(so it is committed|so it can no longer be lost|That commits)/i;
  // Figure 8 shows that the entry must also be from the leader's current term.
  const namesTerm = /(own|new) entry|current term|is from term/;
  const texts = ['src/teaching/scenarios/library', 'src/teaching/scenarios/lessons']
    .flatMap((folder) => readdirSync(folder).map((file) => `${folder}/${file}`))
    .flatMap((path) => readFileSync(path, 'utf8').split('\n'))
    .filter((line) => concludes.test(line));
  expect(texts.length).toBeGreaterThan(3);
  expect(texts.filter((text) => !namesTerm.test(text))).toEqual([]);
});

it('A scenario’s opening text mentions forced timeouts, which the displayed timers do not show', () => {
  const names = Object.values(SCENARIOS_BY_TOPIC).flat();
  const forced = names.filter((name) => {
    const { agenda = [], from = 0 } = JSON.parse(
      readFileSync(`src/teaching/scenarios/library/${name}.json`, 'utf8'),
    ) as { agenda?: readonly { at: number; do: string }[]; from?: number };
    return agenda.some((action) => action.do === 'time-out' && action.at > from);
  });
  const announcing = (language: 'en' | 'zh', pattern: RegExp) =>
    names.filter((name) => pattern.test(scenarioWords[language].descriptions[name].watch));
  expect(announcing('en', /we will make .*(time|run) out/i)).toEqual(forced);
  expect(announcing('zh', /我们会让.*(超时|到期)/)).toEqual(forced);
});

/** Matches a capability's name in either language. */
const CAPABILITY_WORDS: Readonly<Record<CapabilityName, RegExp>> = {
  'no-op': /no-op|空操作/,
  'fast-backup': /fast log repair|快速修复/i,
  'pre-vote': /pre-vote|预投票/,
  'check-quorum': /CheckQuorum/,
  transfer: /transfer|转移/i,
  'read-index': /ReadIndex/,
  'lease-reads': /lease|租约/,
  snapshots: /snapshot|快照/,
  sessions: /sessions|会话/,
  learners: /learner|学习者/,
  'joint-consensus': /joint|联合/,
  'single-server': /single-server|one voter at a time|单服务器|只变更一个/,
};

it.each(Object.entries(CAPABILITY_WORDS))(
  'A stop with %s names it, unless the scenario without it has the same stop',
  (capability, pattern) => {
    const [own = [], without = []] = ['with', 'without'].map(
      (side) => scenarios.find(({ name }) => name === `${side}-${capability}`)?.all,
    );
    const texts = own
      .filter(
        ({ title }) => !without.some((stop) => textIn(stop.title, 'en') === textIn(title, 'en')),
      )
      .flatMap(({ title, why }) =>
        ['en', 'zh'].map((language) => textIn(title, language) + textIn(why, language)),
      );
    expect(texts.length).toBeGreaterThan(0);
    expect(texts.filter((text) => !pattern.test(text))).toEqual([]);
  },
);

describe.each(scenarios)('The stops of $name', ({ document, all }) => {
  it('make claims that hold in the run', () => {
    const expectations = expectationsOfStops(document.runDescription ?? {});
    const { statuses } = playScenario(document, expectations);
    expect(expectations.filter((_, i) => statuses[i]?.is !== 'met')).toEqual([]);
    expect(all.filter((stop) => (stop.expect ?? []).length === 0)).toEqual([]);
  });

  it('call an entry uncommitted only if there is one, whatever the servers know', () => {
    const saying = all.filter((stop) => SAYS_UNCOMMITTED.test(wordsOf(stop)));
    expect(saying.filter(({ at }) => !hasUncommittedEntry(document, at)).map(wordsOf)).toEqual([]);
  });

  it('do not say that a voter looks for a certain entry', () => {
    expect(all.map(wordsOf).filter((words) => SAYS_VOTER_SEEKS_ENTRY.test(words))).toEqual([]);
  });

  it('have short texts in both languages', () => {
    const texts = all.flatMap((stop) => [
      ...('name' in stop ? [{ text: stop.name as LocalizedText, most: LONGEST.name }] : []),
      ...(stop.watch === undefined ? [] : [{ text: stop.watch, most: LONGEST.watch }]),
      { text: stop.title, most: LONGEST.title },
      { text: stop.why, most: LONGEST.why },
    ]);
    const faulty = texts.filter(({ text, most }) => {
      const english = textIn(text, 'en');
      return english === '' || english.length > most || !/\p{Script=Han}/u.test(textIn(text, 'zh'));
    });
    expect(faulty).toEqual([]);
  });
});

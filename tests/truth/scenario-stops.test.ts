import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { scenarioWords } from '../../src/i18n/catalogs/scenarios.js';
import type { LocalizedText } from '../../src/teaching/scenarios/lesson-steps.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { playScenario } from '../../src/teaching/scenarios/play-scenario.js';
import { SCENARIO_NAMES, SCENARIOS_BY_TOPIC } from '../../src/teaching/scenarios/scenario-names.js';
import { expectationsOfStops } from '../../src/teaching/scenarios/scenario-stops.js';

/** Characters of English that fit a phone. */
const LONGEST = { name: 28, title: 70, why: 130 } as const;

const textIn = (text: LocalizedText | undefined, language: string): string =>
  typeof text === 'object' ? (text[language] ?? '') : '';

const scenarios = SCENARIO_NAMES.flatMap((name) => {
  const document = loadScenario(name);
  const { stops = [], end } = document.subject ?? {};
  const all = [...stops, ...(end ? [end] : [])];
  return all.length > 0 ? [{ name, document, all }] : [];
});

it('Every listed scenario has three to five stops after its start, and an end', () => {
  const incomplete = Object.values(SCENARIOS_BY_TOPIC)
    .flat()
    .filter((name) => {
      const { subject, from = 0 } = loadScenario(name);
      const { stops = [], end } = subject ?? {};
      return stops.length < 3 || stops.length > 5 || stops[0]?.at === from || end === undefined;
    });
  expect(incomplete).toEqual([]);
});

it('An opening announces forced timeouts, which the timers on the screen do not show', () => {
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

describe.each(scenarios)('The stops of $name', ({ document, all }) => {
  it('make claims that hold in the run', () => {
    const expectations = expectationsOfStops(document.subject ?? {});
    const { statuses } = playScenario(document, expectations);
    expect(expectations.filter((_, i) => statuses[i]?.is !== 'met')).toEqual([]);
    expect(all.filter((stop) => (stop.expect ?? []).length === 0)).toEqual([]);
  });

  it('have short texts in both languages', () => {
    const texts = all.flatMap((stop) => [
      ...('name' in stop ? [{ text: stop.name as LocalizedText, most: LONGEST.name }] : []),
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

// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { headlineForMoment } from '../../src/app/diagrams/headline/headline-content.js';
import { isRoutineFact } from '../../src/core/history/fact-priority.js';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { runCount } from '../support/sample-size.js';
import { situationPattern } from '../support/words.js';
import { runsOfEveryKind } from './runs.js';
import { scenesOf } from './scene.js';

const RUNS = runCount(10, 40);

const FIELD_OR_STATUS = /\b[a-z]\w*(?:Index|Term|Commit|For|Applied)\b|[:：] ?(?:200|503)[,，]/;

const headlines = new Set<string>();
const titlesWhenStoring = new Set<string>();

// Its length depends on `RUNS`, so it has no time limit.
beforeAll(() => {
  for (const { worlds } of runsOfEveryKind(RUNS)) {
    for (const scene of scenesOf(worlds)) {
      const { facts } = scene.after.event;
      if (facts.every(isRoutineFact) && scene.after.events % 7 !== 0) continue;
      // Some bugs are named after a field.
      if (scene.command('mistake') !== null || scene.moment?.deviations.current?.bug) continue;
      for (const words of [en, zh]) {
        const { title, why = '' } = headlineForMoment(scene.moment!, words, facts);
        headlines.add(`${title}\n${why}`);
        if (facts.some((fact) => fact.kind === 'append-accepted' && fact.stored > 0))
          titlesWhenStoring.add(title);
      }
    }
  }
}, 0);

function repeatsSentence(text: string): boolean {
  const sentences = text.split(/\.(?:\s|$)|[。\n]\s*/).filter((sentence) => sentence !== '');
  return new Set(sentences).size < sentences.length;
}

describe('The paused headline', () => {
  it('has no field names or status codes', () => {
    expect([...headlines].filter((text) => FIELD_OR_STATUS.test(text))).toEqual([]);
  });

  it('repeats no sentence', () => {
    expect([...headlines].filter(repeatsSentence)).toEqual([]);
  });

  it('does not claim a lack of progress when a new copy may commit its entry', () => {
    const pattern = situationPattern('no-majority');
    expect([...titlesWhenStoring].filter((title) => pattern.test(title))).toEqual([]);
  });
});

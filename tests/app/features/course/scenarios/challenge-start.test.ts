import { createElement, Suspense } from 'react';
import { beforeAll, expect, it, vi } from 'vitest';
import { BuiltInChallengeCard } from '../../../../../src/app/features/course/scenarios/challenge-card.js';
import { ChallengeSolvedButton } from '../../../../../src/app/features/course/scenarios/challenge-goal-button.js';
import { firstInstructionOf } from '../../../../../src/app/features/course/scenarios/challenge-start.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { ScenarioHeadline } from '../../../../../src/app/features/course/scenarios/stop-headline.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { enScenarios } from '../../../../../src/i18n/en/scenarios.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

beforeAll(loadAllLanguages);

it.each(['lost-write', 'term-ten', null] as const)(
  'The first instruction of the challenge %s names Play',
  (name) => {
    expect(firstInstructionOf(name, enScenarios)).toContain(`“${en.playback.play}”`);
  },
);

it('The instruction and the hint of the lost write lead to a win, which the headline announces', async () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openScenario(page, 'lost-write');
  const challengeCard = createElement(BuiltInChallengeCard, { name: 'lost-write' });
  const card = () => renderInPage(page, challengeCard);
  const cutOff = `“${en.actions.names.cutOff}”`;
  expect(card()).toContain(cutOff);
  expect(card()).not.toContain(enScenarios.card.solved);
  page.dispatch({ do: 'isolate', node: 'S3' });
  page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 2' });
  page.seekBy(600);
  page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 3' });
  const headline = () => renderInPage(page, createElement(ChallengeSolvedButton));
  expect(headline()).toBe('');
  page.dispatch({ do: 'heal-all' });
  page.seekBy(600);
  expect(headline()).toContain(enScenarios.card.toResult);
  // The first attempt to show a solved card loads the form for handing in.
  renderInPage(page, createElement(Suspense, null, challengeCard));
  await vi.dynamicImportSettled();
  expect(card()).toContain(enScenarios.card.solved);
  expect(card()).not.toContain(cutOff);
});

it.each([
  ['term-ten', true],
  ['leader-crash', false],
] as const)(
  'The first headline has the instruction only in a challenge: %s',
  (name, hasInstruction) => {
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    openScenario(page, name);
    page.showDescription();
    const html = renderInPage(page, createElement(ScenarioHeadline));
    expect(html.includes('Take an action')).toBe(hasInstruction);
  },
);

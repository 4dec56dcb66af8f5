// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { GREETING_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import { createWorld, findLeader, type World } from '../../src/core/simulation/world.js';
import { greetingPhrases, type GreetingPhrase } from '../../src/i18n/describe/greeting.js';
import { enGreeting } from '../../src/i18n/en/greeting.js';
import { formatPhrase } from '../../src/i18n/phrases.js';
import { zhGreeting } from '../../src/i18n/zh/greeting.js';
import { reportEpisode } from '../../src/teaching/episodes/episode.js';
import { greetingStepOf } from '../../src/teaching/episodes/greeting-step.js';
import { ClaimChecker } from './claim-checker.js';
import { greetingClaims } from './greeting.js';
import { scenesOf, type Scene } from './scene.js';

/** Late enough for crashes that lead to a split vote. */
const LAST_CRASH_MS = 8000;
const AFTER_CRASH_MS = 900;

function playFor(first: World, ms: number): readonly World[] {
  const worlds: World[] = [];
  for (let world = first; world.time < first.time + ms; world = advanceWorldOneEvent(world))
    worlds.push(world);
  return worlds;
}

const stepIn = ({ moment, after }: Scene) => greetingStepOf(reportEpisode(moment!).episode, after);

let crashes: readonly (readonly World[])[];
let checker: ClaimChecker;
const phraseByKey = new Map<string, GreetingPhrase>();

beforeAll(() => {
  const undisturbed = playFor(createWorld(GREETING_RUN_ORIGIN), LAST_CRASH_MS);
  const leader = findLeader(undisturbed.at(-1)!)!.id;
  crashes = undisturbed
    .filter((world) => findLeader(world) !== null)
    .map((world) => {
      const command = { do: 'kill', node: leader } as const;
      return [
        world,
        ...playFor(applyUserCommand(world, { at: world.time, command }), AFTER_CRASH_MS),
      ];
    });
  checker = new ClaimChecker(greetingClaims(leader), enGreeting);
  for (const worlds of [undisturbed, ...crashes]) {
    for (const scene of scenesOf(worlds)) {
      const phrases = greetingPhrases(stepIn(scene));
      checker.check(phrases, scene, `${worlds[0]?.time} ms`);
      for (const one of phrases) phraseByKey.set(one.text, one);
    }
  }
});

describe('The greeting, with a crash of the leader after any event,', () => {
  it('uses only sentences that have a truth check', () => {
    expect(checker.unmatched).toEqual([]);
  });

  it('uses each sentence in at least one run', () => {
    expect(checker.results.filter(({ occurrences }) => occurrences === 0)).toEqual([]);
  });

  it('is true in every event', () => {
    expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
  });

  // An early crash skips steps, so any sentence can be the first to use the word.
  it.each([
    ['committed', 'committed: most servers have it', enGreeting],
    ['提交', '提交：过半数的服务器存有它', zhGreeting],
  ])('explains "%s" wherever it uses the word', (word, explanation, templates) => {
    const sentences = [...phraseByKey.values()].map((one) => formatPhrase(templates, one));
    const uses = sentences.filter((text) => text.includes(word));
    expect(uses).toEqual([expect.stringContaining(explanation)]);
  });

  it('always reaches its final explanation', () => {
    const ends = crashes.map((worlds) => stepIn([...scenesOf(worlds)].at(-1)!).kind);
    expect(new Set(ends)).toEqual(new Set(['answer']));
  });
});

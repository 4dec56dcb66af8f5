import type { FactSaying } from '../../src/i18n/facts.js';
import type { Saying } from '../../src/i18n/texts.js';
import type { Claim } from './claims.js';
import type { Scene } from './scene.js';

type ValuesOf<Said extends Saying, Key> = Extract<Said, { readonly text: Key }>['values'];

type Holds<Values> = (scene: Scene, values: Values) => boolean;

/** Returns a function that pairs a phrase's key with the condition under which the phrase is true. */
export const claimOn =
  <Said extends Saying>() =>
  <Key extends Said['text']>(text: Key, holds: Holds<ValuesOf<Said, Key>>): Claim =>
    keyed(text, holds);

const keyed = (text: string, holds: Holds<unknown>): Claim => ({
  sentence: text,
  read: (heard) => (typeof heard !== 'string' && heard.text === text ? [heard.values] : null),
  holds: (scene, [values]) => holds(scene, values),
});

export const claim = claimOn<FactSaying>();

/** Two phrases for the same thing with the same values: one if the user did it, one if it happened otherwise. */
export const done = <Key extends FactSaying['text']>(
  yours: Key,
  others: FactSaying['text'],
  holds: Holds<ValuesOf<FactSaying, Key>>,
): readonly Claim[] => [
  keyed(yours, (scene, values) => scene.isByHand && holds(scene, values as never)),
  keyed(others, (scene, values) => !scene.isByHand && holds(scene, values as never)),
];

import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import type { Claim } from './claims.js';
import type { Scene } from './scene.js';

type ValuesOf<Phrases extends Phrase, Key> = Extract<Phrases, { readonly text: Key }>['values'];

type Holds<Values> = (scene: Scene, values: Values) => boolean;

/** Returns a function that pairs a phrase's key with the condition under which the phrase is true. */
export const createPhraseClaimer =
  <Phrases extends Phrase>() =>
  <Key extends Phrases['text']>(text: Key, holds: Holds<ValuesOf<Phrases, Key>>): Claim =>
    claimByKey(text, holds);

const claimByKey = (text: string, holds: Holds<unknown>): Claim => ({
  sentence: text,
  read: (statement) =>
    typeof statement !== 'string' && statement.text === text ? [statement.values] : null,
  holds: (scene, [values]) => holds(scene, values),
});

export const claim = createPhraseClaimer<HeadlinePhrase>();

/** Two phrases for the same thing with the same values: one if the user did it, one if it happened otherwise. */
export const claimsByUserOrNot = <Key extends HeadlinePhrase['text']>(
  byUser: Key,
  otherwise: HeadlinePhrase['text'],
  holds: Holds<ValuesOf<HeadlinePhrase, Key>>,
): readonly Claim[] => [
  claimByKey(byUser, (scene, values) => scene.isByUser && holds(scene, values as never)),
  claimByKey(otherwise, (scene, values) => !scene.isByUser && holds(scene, values as never)),
];

import { factPattern } from '../../support/words.js';

/** A fact as a line of the Story, which has no full stop. */
export const storyPattern = (...fact: Parameters<typeof factPattern>): RegExp =>
  new RegExp(factPattern(...fact).source.replace(/\\\.$/, ''));

import { stopNoteWords } from './catalogs/stop-notes.js';
import type { Words } from './en/words.js';
import type { HeadlinePhrase } from './format-headlines.js';

type Key = HeadlinePhrase['text'];

/** Maps each text about the user's action to the text about the same action in a script. */
const IMPERSONAL_KEYS: Readonly<Record<Extract<Key, `you-${string}`>, Key>> = {
  'you-transfer': 'is-to-transfer',
  'you-reconfigure': 'is-to-reconfigure',
  'you-cut-link': 'link-is-cut',
  'you-healed-link': 'link-is-healed',
  'you-split-network': 'network-is-split',
  'you-isolated': 'is-isolated',
  'you-reconnected': 'is-reconnected',
  'you-healed-network': 'network-is-healed',
  'you-dropped': 'is-dropped',
  'you-delayed': 'is-delayed',
  'you-duplicated': 'is-duplicated',
  'you-delivered': 'is-delivered',
  'you-crashed': 'crashes',
  'you-restarted': 'is-restarted',
  'you-wiped': 'is-wiped',
  'you-froze': 'is-frozen',
  'you-thawed': 'is-thawed',
  'you-expired-timer': 'timer-expired',
  'you-made-beat': 'made-to-beat',
  'you-made-retry': 'made-to-retry',
  'you-set-timer': 'timer-is-set',
  'you-set': 'is-set',
  'you-compact': 'is-to-compact',
};

const cache = new WeakMap<Words, Words>();

/** Returns the page's texts for someone who did not make the run: "S3 crashes" replaces "You crashed S3". */
export function wordsForReader(words: Words): Words {
  const cached = cache.get(words);
  if (cached !== undefined) return cached;
  const { facts, language } = words;
  const impersonal = Object.entries(IMPERSONAL_KEYS).map(
    ([key, other]) => [key, facts.texts[other]] as const,
  );
  const texts = {
    ...facts.texts,
    ...Object.fromEntries(impersonal),
    ...stopNoteWords[language].forReader,
  };
  const replaced: Words = { ...words, facts: { ...facts, texts } };
  cache.set(words, replaced);
  return replaced;
}

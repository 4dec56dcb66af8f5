import type { StoredWrite } from '../core/history/record/outcome-types.js';
import { qualifiedCommandPhrase } from './describe/phrase-parts.js';
import { formatPhrase, type PhraseTemplates } from './phrases.js';
import { commandInSentence } from './short-command-formats.js';

/** Names a write by its command, and also by its term or index if another entry has the same command. */
export const formatWriteName = (write: StoredWrite, facts: PhraseTemplates): string =>
  write.qualifier === undefined
    ? commandInSentence(write.command)
    : formatPhrase(facts, qualifiedCommandPhrase(write, write.qualifier));

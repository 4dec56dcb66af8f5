import { formatPhrase, type Phrase, type PhraseTemplates } from './phrases.js';

/** Formats a verdict or its compared values. The verbs agree with the number of servers that share the verdict. */
export function formatVerdict(
  table: PhraseTemplates,
  verdict: Phrase,
  servers: number = 1,
): string {
  const values = verdict.values as { readonly reason?: Phrase | string };
  const reason =
    typeof values.reason === 'object'
      ? formatVerdict(table, values.reason, servers)
      : values.reason;
  return formatPhrase(table, { ...verdict, values: { ...values, reason, servers } });
}

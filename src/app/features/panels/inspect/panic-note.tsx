import { useMemo } from 'react';
import type { NodeId } from '../../../../core/raft/node.js';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import { joinSentences } from '../../../../i18n/phrases.js';
import { useAppState, useWords } from '../../../ui/app-context.js';
import { useFactReason } from '../../../ui/fact-headline.js';

/** Explains the latest crash that a bug caused in a server. */
export function PanicNote({ node }: { readonly node: NodeId }) {
  const { facts } = useWords();
  const feed = useAppState((state) => state.moment.feed);
  const panic = useMemo(
    () => [...feed].findLast(({ fact }) => fact.kind === 'panicked' && fact.node === node),
    [feed, node],
  );
  const why = useFactReason(panic?.fact);
  if (panic === undefined) return null;
  const title = formatFactTitle(facts, panic.fact);
  return <p className="panic own error-box">{joinSentences(facts, [title, why])}</p>;
}

import { useState } from 'react';
import { useWords } from './app-context.js';
import type { Markup } from './jsx/jsx-runtime.js';

interface Props<Value> {
  /** The current draft, or undefined if there is nothing to discard. */
  readonly draft: Value | undefined;
  /**
   * A saved draft that the sheet is not displaying, for example because a link supplied other content. The button
   * offers to restore it.
   */
  readonly kept?: Value | undefined;
  /** True if the label should say that the run takes the place of the draft. */
  readonly usesRun?: boolean;
  readonly onChange: (draft: Value | undefined) => void;
}

/**
 * A button that discards a sheet's draft, so that the sheet shows the current run. While the sheet stays open, a second
 * click restores the draft.
 */
export function DiscardDraftButton<Value>({
  draft,
  kept,
  usesRun = false,
  onChange,
}: Props<Value>): Markup {
  const words = useWords().draft;
  const [discarded, setDiscarded] = useState<Value>();
  const restorable = kept ?? discarded;
  if (draft === undefined && restorable === undefined) return null;
  function toggle(): void {
    setDiscarded(draft);
    onChange(draft === undefined ? restorable : undefined);
  }
  return (
    <button type="button" onClick={toggle}>
      {draft === undefined ? words.restore : words[usesRun ? 'useRun' : 'discard']}
    </button>
  );
}

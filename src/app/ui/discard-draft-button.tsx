import { useState } from 'react';
import { useWords } from './app-context.js';
import type { Markup } from './jsx/jsx-runtime.js';

interface Props<Value> {
  /** Undefined if there is nothing to discard. */
  readonly draft: Value | undefined;
  readonly onChange: (draft: Value | undefined) => void;
}

/** Takes a sheet from its draft to the current run. While the sheet stays open, a second click takes that back. */
export function DiscardDraftButton<Value>({ draft, onChange }: Props<Value>): Markup {
  const words = useWords().draft;
  const [discarded, setDiscarded] = useState<Value>();
  if (draft === undefined && discarded === undefined) return null;
  function toggle(): void {
    setDiscarded(draft);
    onChange(draft === undefined ? discarded : undefined);
  }
  return (
    <button type="button" onClick={toggle}>
      {draft === undefined ? words.restore : words.discard}
    </button>
  );
}

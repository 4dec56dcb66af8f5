import { useState } from 'react';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { formatCurlCommand } from './curl-command.js';
import { useMessageInspectorWords } from './use-exchange-status.js';

/** A button that copies an exchange's request as a curl command, and reports whether copying succeeded. */
export function CopyAsCurlButton({ exchange }: { readonly exchange: Exchange }) {
  const words = useMessageInspectorWords();
  const [outcome, setOutcome] = useState('');
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(formatCurlCommand(exchange));
      setOutcome(words.copied);
    } catch {
      setOutcome(words.notCopied);
    }
  }
  return (
    <p className="curl line">
      <button type="button" onClick={() => void copy()}>
        {words.curl}
      </button>
      <span className="note" role="status">
        {outcome}
      </span>
    </p>
  );
}

import { useRef, useState, type ReactNode } from 'react';
import { Copy } from 'lucide-react';
import { shareWords } from '../../i18n/catalogs/share.js';
import { useLocalizedCatalog } from './app-context.js';
import './copy-field.css';

/** A text with a button that copies it. If the page has no access to the clipboard, the text can be copied by hand. */
export function CopyableTextField({
  label,
  value,
  getLatest,
  onCopied,
  children,
}: {
  readonly label: string;
  readonly value: string;
  /** Returns the current text at the moment of copying, or null if there is none anymore. */
  readonly getLatest: () => Promise<string | null>;
  readonly onCopied: (copied: string) => void;
  /** The label of the button. */
  readonly children: ReactNode;
}) {
  const { byHand } = useLocalizedCatalog(shareWords);
  const field = useRef<HTMLInputElement>(null);
  const [isCopyBlocked, setCopyBlocked] = useState(false);
  async function copy(): Promise<void> {
    const latest = getLatest();
    const text = latest.then((found) => found ?? Promise.reject(new Error('nothing to copy')));
    try {
      // WebKit refuses a write after an `await`, so the clipboard gets a promise.
      const blob = text.then((found) => new Blob([found], { type: 'text/plain' }));
      await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
      onCopied(await text);
    } catch {
      if ((await latest) === null) return;
      field.current?.focus();
      setCopyBlocked(true);
    }
  }
  return (
    <div className="copy-field row">
      <input
        className="code-field"
        ref={field}
        readOnly
        value={value}
        aria-label={label}
        onFocus={(event) => event.target.select()}
      />
      <button type="button" onClick={() => void copy()}>
        <Copy size={16} /> {children}
      </button>
      {isCopyBlocked && <p role="alert">{byHand}</p>}
    </div>
  );
}

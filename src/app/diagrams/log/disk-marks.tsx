import type { CSSProperties } from 'react';
import { useWords } from '../../ui/app-context.js';

/** A bracket over the term, the vote and the log. With `hasExceptions`, it also explains `MemoryOnlyFrame`. */
export function DiskBracket({ hasExceptions }: { readonly hasExceptions: boolean }) {
  const { log } = useWords();
  return (
    <div className="log-disk">
      <p className="line">
        <i />
        <b>{hasExceptions ? log.onDiskExcept : log.states.kept}</b>
        {hasExceptions && <b className="memory-only-key">{log.memoryOnly}</b>}
        <i />
      </p>
    </div>
  );
}

/** A frame around a value that is not on disk. It fills its parent, unless `box` gives its position. */
export function MemoryOnlyFrame({ box }: { readonly box?: CSSProperties }) {
  return (
    <i className="memory-only" style={box} role="img" aria-label={useWords().log.memoryOnly} />
  );
}

import type { ReactNode } from 'react';
import { useWords } from '../../../ui/app-context.js';

interface Props {
  readonly className?: string;
  readonly children: ReactNode;
}

/** The strip at the bottom of a run or a comparison. */
export function PlaybackBarContainer({ className = '', children }: Props) {
  return (
    <section className={`transport ${className}`} aria-label={useWords().playback.title}>
      {children}
    </section>
  );
}

import { useMemo } from 'react';
import { useWords, useAppState } from '../../ui/app-context.js';
import { currentHeadline, hasSameHeadline } from './current-headline.js';
import type { HeadlineContent } from './headline-content.js';

export function useHeadlineContent(): HeadlineContent {
  const words = useWords();
  const state = useAppState((now) => now, hasSameHeadline);
  return useMemo(() => currentHeadline(state, words), [state, words]);
}

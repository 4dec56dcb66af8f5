import { useMemo } from 'react';
import type { AppState } from '../../store/state/app-state.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { hasSameHeadline } from '../headline/current-headline.js';
import { subjectOf, type Subject } from './subject.js';

const hasSameSubject = (before: AppState, now: AppState): boolean =>
  hasSameHeadline(before, now) &&
  before.highlight === now.highlight &&
  before.causalChain === now.causalChain;

/** Returns the subject. It keeps its identity while its content stays the same. */
export function useSubject(): Subject {
  return useDeepEqualSlice(useMemo(() => createSubjectSelector(), []));
}

function createSubjectSelector(): (state: AppState) => Subject {
  let last: { readonly state: AppState; readonly subject: Subject } | undefined;
  return (state) => {
    if (last === undefined || !hasSameSubject(last.state, state))
      last = { state, subject: subjectOf(state) };
    return last.subject;
  };
}

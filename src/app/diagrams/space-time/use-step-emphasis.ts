import { useMemo } from 'react';
import { showsFigure2Names } from '../../store/modes/lesson-view.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import {
  createPartLookup,
  findSteppedEvent,
  formatCauseLabel,
} from '../stage/messages/step-messages.js';
import type { StepEmphasis } from './element-placement.js';

/** Returns how each message relates to the current step, and the label of the message that caused the step. */
export function useStepEmphasis(): StepEmphasis {
  const { raftarium } = useApp();
  const words = useWords();
  const namesRpcs = useAppState(showsFigure2Names);
  const step = useAppState((state) => findSteppedEvent(state, raftarium.playhead()));
  return useMemo(
    () => ({
      partOf: createPartLookup(step),
      causeLabel: step === null ? '' : formatCauseLabel(step, words, namesRpcs),
    }),
    [namesRpcs, step, words],
  );
}

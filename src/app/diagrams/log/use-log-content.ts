import { useMemo } from 'react';
import type { Moment } from '../../../core/history/moment.js';
import type { RunPoint } from '../../../core/history/run-point.js';
import { showsTermsAlone } from '../../store/modes/authored-picture.js';
import { departureFromScript } from '../../store/playback/scenario-stops.js';
import type { AppState } from '../../store/state/app-state.js';
import {
  useApp,
  useAppState,
  useWorldIgnoringTimers,
  useShownStore,
  useWords,
} from '../../ui/app-context.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { cellLabelsAt, type CellLabel } from './cell-labels.js';
import { entryLabelOf } from './entry-appearance.js';
import type { LogPanelContent } from './panel-columns.js';
import { listScriptedLabels, recentlyDeletedRange } from './reserved-columns.js';

/** Returns everything about the open run that decides its columns, apart from the text's subject. */
export function useLogContent(): Required<Omit<LogPanelContent, 'mentioned' | 'opened'>> {
  const { raftarium } = useApp();
  const words = useWords().logAnnotations;
  const { servers } = useWorldIgnoringTimers();
  const isLesson = useAppState(({ runDescription }) => runDescription?.lesson !== undefined);
  const run = useAppState(() => raftarium.run());
  const script = useDeepEqualSlice(scriptedPartOf);
  const { scripted, labelsIn } = useMemo(() => {
    const labelsAt = (moment: Moment, index: number): readonly CellLabel[] =>
      cellLabelsAt(moment.world.servers, index, (server) =>
        entryLabelOf(server, index, moment, words, isLesson),
      );
    return {
      labelsIn: labelsAt,
      scripted: script ? listScriptedLabels(run, script.branch, script.ends, labelsAt) : [],
    };
  }, [run, script, words, isLesson]);
  const { moment } = useShownStore().getState();
  const deleted = recentlyDeletedRange(moment);
  return {
    servers,
    scripted,
    labelsAt: (index) => labelsIn(moment, index),
    minSlots: deleted.to,
    repairedFrom: deleted.from,
    showsTermsAlone: useAppState(showsTermsAlone),
  };
}

/** Returns the branch on which the open scenario plays, with its first and last stop. */
function scriptedPartOf({ runDescription, branches, liveSource }: AppState): {
  readonly branch: number;
  readonly ends: readonly [RunPoint, RunPoint];
} | null {
  const outline = liveSource === null ? runDescription?.outline : undefined;
  const branch = outline && branches.find((one) => departureFromScript(outline, one) === undefined);
  const [start, end] = [outline?.stops[0], outline?.stops.at(-1)].map(
    (stop) => stop && { at: stop.at, events: stop.events },
  );
  return branch && start && end ? { branch: branch.id, ends: [start, end] } : null;
}

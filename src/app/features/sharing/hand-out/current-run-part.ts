import { isFollowingScenarioStops } from '../../../store/playback/scenario-stops.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import { draftStopsFrom } from '../../presenting/class/own-run-stops.js';
import type { HandOutPart } from './hand-out-pages.js';

/** Returns the page's run as a part of a hand-out. Unless it follows a scenario, its stops are drafted from its start. */
export function currentRunPart(title: string): HandOutPart {
  return {
    title,
    async open(scratch) {
      const state = scratch.store.getState();
      if (state.comparison !== null || isFollowingScenarioStops(state) || scratch.run().isRecorded)
        return;
      const savedAs = toRunDocument(scratch).runDescription ?? null;
      const outline = await draftStopsFrom(scratch, 0);
      if (outline === null) return;
      scratch.setRunDescription({ name: null, title, watch: null, expect: null, outline, savedAs });
    },
  };
}
